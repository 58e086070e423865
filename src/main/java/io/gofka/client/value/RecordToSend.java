package io.gofka.client.value;

import io.gofka.client.Codec;
import io.gofka.client.GofkaException;
import io.gofka.client.Header;
import io.gofka.client.NewRecord;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.function.ToIntBiFunction;

/** A {@link NewRecord}. Encoded where it is sent, by {@link #encode}. */
public final class RecordToSend<K, V> implements NewRecord {
  private static final int ANY_PARTITION = -1;
  private static final long NOW = Long.MIN_VALUE;
  private static final Instant LAST_TIME = Instant.ofEpochMilli(Long.MAX_VALUE);

  private final TypedTopic<K, V> topic;
  private final K key;
  private final V value;
  private final List<Header> headers;
  private final int partition;
  private final long timestampMs;

  private RecordToSend(
      TypedTopic<K, V> topic,
      K key,
      V value,
      List<Header> headers,
      int partition,
      long timestampMs) {
    this.topic = topic;
    this.key = key;
    this.value = value;
    this.headers = headers;
    this.partition = partition;
    this.timestampMs = timestampMs;
  }

  static <K, V> RecordToSend<K, V> of(TypedTopic<K, V> topic, K key, V value) {
    return new RecordToSend<>(topic, key, value, List.of(), ANY_PARTITION, NOW);
  }

  /** What the rest of the client needs to know of a record that it is given. */
  public static RecordToSend<?, ?> of(NewRecord made) {
    if (Objects.requireNonNull(made, "record") instanceof RecordToSend<?, ?> ours) {
      return ours;
    }
    throw OwnTypes.refuse("NewRecord", "Topic.record");
  }

  @Override
  public NewRecord header(String name, String text) {
    Objects.requireNonNull(text, "value of the header");
    return headers(List.of(new Header(name, text.getBytes(StandardCharsets.UTF_8))));
  }

  @Override
  public NewRecord headers(List<Header> more) {
    List<Header> all = new ArrayList<>(headers.size() + more.size());
    all.addAll(headers);
    all.addAll(more);
    return new RecordToSend<>(topic, key, value, List.copyOf(all), partition, timestampMs);
  }

  @Override
  public NewRecord partition(int number) {
    if (number < 0) {
      throw new IllegalArgumentException("partitions begin at 0, not at " + number);
    }
    return new RecordToSend<>(topic, key, value, headers, number, timestampMs);
  }

  @Override
  public NewRecord timestamp(Instant timestamp) {
    if (timestamp.isBefore(Instant.EPOCH) || timestamp.isAfter(LAST_TIME)) {
      throw new IllegalArgumentException("no record can have the time " + timestamp);
    }
    return new RecordToSend<>(topic, key, value, headers, partition, timestamp.toEpochMilli());
  }

  /** Whether the record was given a timestamp, and another one than this. */
  public boolean hasOtherTimestamp(Instant timestamp) {
    return timestampMs != NOW && timestampMs != timestamp.toEpochMilli();
  }

  public String topic() {
    return topic.name();
  }

  /**
   * The record in bytes.
   *
   * @param nowMs wall clock, the timestamp of records that have none
   * @throws GofkaException.BadData when a codec or the partitioner fails
   * @throws GofkaException.Unavailable when a codec can't work now
   */
  public EncodedRecord encode(long nowMs) {
    return new EncodedRecord(
        topic.name(),
        encode("key", topic.key(), key),
        encode("value", topic.value(), value),
        headers,
        partition,
        key == null ? Optional.empty() : topic.partitioner().map(this::partitionOf),
        timestampMs == NOW ? nowMs : timestampMs);
  }

  private <T> byte[] encode(String what, Codec<T> codec, T item) {
    if (item == null) {
      return null;
    }
    try {
      return Objects.requireNonNull(codec.encode(item), "the codec has returned null");
    } catch (Throwable failure) { // Also a failed assertion: the sender waits for an answer.
      throw CodecFailures.toUser(
          "the " + what + " of a record for " + topic.name() + " can't be encoded", failure);
    }
  }

  private IntUnaryOperator partitionOf(ToIntBiFunction<K, Integer> partitioner) {
    return partitions -> {
      int chosen;
      try {
        chosen = partitioner.applyAsInt(key, partitions);
      } catch (Throwable failure) {
        throw new GofkaException.BadData(
            "the partitioner of " + topic.name() + " has failed: " + failure, failure);
      }
      if (chosen < 0 || chosen >= partitions) {
        throw new GofkaException.BadData(
            "the partitioner of "
                + topic.name()
                + " has chosen partition "
                + chosen
                + " of "
                + partitions,
            null);
      }
      return chosen;
    };
  }

  @Override
  public String toString() {
    return topic.name() + " " + (key == null ? "" : key + ": ") + value;
  }

  /**
   * A record as it is sent.
   *
   * @param key null when there is none
   * @param value null for a tombstone
   * @param partition -1 when it isn't given
   * @param partitioner of the topic: chooses from the number of partitions; empty when the topic
   *     has none, or the record no key
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  public record EncodedRecord(
      String topic,
      byte[] key,
      byte[] value,
      List<Header> headers,
      int partition,
      Optional<IntUnaryOperator> partitioner,
      long timestampMs) {}
}
