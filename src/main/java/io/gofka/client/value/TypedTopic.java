package io.gofka.client.value;

import io.gofka.client.Codec;
import io.gofka.client.NewRecord;
import io.gofka.client.Topic;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToIntBiFunction;

/**
 * A {@link Topic}.
 *
 * @param partitioner empty for the choice of Kafka's clients
 * @param usesContext whether one of its codecs does; if not, none is made for each record
 */
public record TypedTopic<K, V>(
    String name,
    Codec<K> key,
    Codec<V> value,
    Optional<ToIntBiFunction<K, Integer>> partitioner,
    boolean usesContext)
    implements Topic<K, V> {
  public TypedTopic {
    TopicNames.check(name);
  }

  public TypedTopic(
      String name,
      Codec<K> key,
      Codec<V> value,
      Optional<ToIntBiFunction<K, Integer>> partitioner) {
    this(
        name,
        Objects.requireNonNull(key, "key"),
        Objects.requireNonNull(value, "value"),
        partitioner,
        Codecs.usesContext(key) || Codecs.usesContext(value));
  }

  /** What the rest of the client needs to know of a topic that it is given. */
  public static <K, V> TypedTopic<K, V> of(Topic<K, V> topic) {
    if (Objects.requireNonNull(topic, "topic") instanceof TypedTopic<K, V> typed) {
      return typed;
    }
    throw OwnTypes.refuse("Topic", "Topic.of");
  }

  @Override
  public Topic<K, V> partitionedBy(ToIntBiFunction<K, Integer> function) {
    return new TypedTopic<>(
        name, key, value, Optional.of(Objects.requireNonNull(function, "partitioner")));
  }

  @Override
  public NewRecord record(K keyOfRecord, V valueOfRecord) {
    return RecordToSend.of(this, keyOfRecord, valueOfRecord);
  }

  @Override
  public NewRecord record(V valueOfRecord) {
    return RecordToSend.of(this, null, valueOfRecord);
  }

  @Override
  public NewRecord tombstone(K keyOfRecord) {
    return RecordToSend.of(this, Objects.requireNonNull(keyOfRecord, "key"), null);
  }

  @Override
  public String toString() {
    return name;
  }
}
