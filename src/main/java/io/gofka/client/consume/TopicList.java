package io.gofka.client.consume;

import io.gofka.client.KafkaRecord;
import io.gofka.client.Topic;
import io.gofka.client.consume.order.Task;
import io.gofka.client.value.CodecWaits;
import io.gofka.client.value.StoredRecord;
import io.gofka.client.value.TypedRecord;
import io.gofka.client.value.TypedTopic;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** The topics of one consumer: each record is decoded by the codecs of its topic. */
final class TopicList<K, V> implements Items<KafkaRecord<K, V>> {
  private final Map<String, TypedTopic<K, V>> byName = new HashMap<>();
  private final boolean prepares;

  @SuppressWarnings("unchecked") // The codecs only decode, which gives subtypes of K and V.
  TopicList(Collection<? extends Topic<? extends K, ? extends V>> topics) {
    for (Topic<? extends K, ? extends V> topic : topics) {
      TypedTopic<K, V> typed = (TypedTopic<K, V>) TypedTopic.of(topic);
      if (byName.put(typed.name(), typed) != null) {
        throw new IllegalArgumentException(
            "the topic " + typed.name() + " is in the list twice; name it once");
      }
    }
    if (byName.isEmpty()) {
      throw new IllegalArgumentException("a consumer needs at least one topic; the list is empty");
    }
    prepares = byName.values().stream().anyMatch(it -> CodecWaits.prepares(it.key(), it.value()));
  }

  Set<String> names() {
    return byName.keySet();
  }

  @Override
  public KafkaRecord<K, V> of(List<StoredRecord> records) {
    TypedTopic<K, V> topic = byName.get(records.get(0).topic());
    return new TypedRecord<>(records.get(0), topic.key(), topic.value());
  }

  @Override
  public CompletableFuture<?> prepare(Task task) {
    if (!prepares) {
      return CodecWaits.NONE;
    }
    return CompletableFuture.allOf(
        task.stored().stream().collect(Collectors.groupingBy(StoredRecord::topic)).values().stream()
            .map(this::prepare)
            .toArray(CompletableFuture[]::new));
  }

  private CompletableFuture<?> prepare(List<StoredRecord> ofOneTopic) {
    TypedTopic<K, V> topic = byName.get(ofOneTopic.get(0).topic());
    return CodecWaits.prepare(topic.key(), topic.value(), ofOneTopic);
  }
}
