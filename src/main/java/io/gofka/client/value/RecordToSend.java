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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.IntUnaryOperator;
import java.util.function.ToIntBiFunction;

/** A {@link NewRecord}. Encoded where it is sent, by {@link #encode}. */
public final class RecordToSend<K, V> implements NewRecord {
  private static final int ANY_PARTITION = -1;
  private static final long NOW = Long.MIN_VALUE;
  private static final Instant LAST_TIME = Instant.ofEpochMilli(Long.MAX_VALUE);

  /** Of one record, whose codec may be made of several that need a schema. */
  private static final int MAX_DRAFTS = 10;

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
    if (more.isEmpty()) {
      return this;
    }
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

  public List<Header> headers() {
    return headers;
  }

  /** With these headers in place of its own. */
  public RecordToSend<K, V> withHeaders(List<Header> all) {
    return new RecordToSend<>(topic, key, value, all, partition, timestampMs);
  }

  public String topic() {
    return topic.name();
  }

  /**
   * The record in bytes.
   *
   * @param nowMs wall clock, the timestamp of records that have none
   * @throws GofkaException.BadData when a codec or the partitioner fails, or for a dead letter that
   *     would go back without its value
   * @throws GofkaException.Unavailable when a codec can't work now
   */
  public EncodedRecord encode(long nowMs) {
    return encode(nowMs, 0);
  }

  /** The same, but a codec that would have to wait leaves a draft: see {@link EncodedRecord}. */
  public EncodedRecord encodeOrDraft(long nowMs) {
    return encode(nowMs, MAX_DRAFTS);
  }

  private EncodedRecord encode(long nowMs, int draftsLeft) {
    if (!topic.usesContext()) {
      return encoded(
          encode(true, topic.key(), key, null),
          encode(false, topic.value(), value, null),
          headers,
          nowMs);
    }
    var ofKey = new RecordContext(topic.name(), true, headers).allowingDraft(draftsLeft > 0);
    byte[] keyBytes = encode(true, topic.key(), key, ofKey);
    var ofValue =
        new RecordContext(topic.name(), false, ofKey.headersToSend()).allowingDraft(draftsLeft > 0);
    byte[] valueBytes = encode(false, topic.value(), value, ofValue);
    EncodedRecord encoded = encoded(keyBytes, valueBytes, ofValue.headersToSend(), nowMs);
    return ofKey.hasDraft() || ofValue.hasDraft()
        ? draft(encoded, ofKey, ofValue, draftsLeft - 1)
        : encoded;
  }

  private EncodedRecord encoded(byte[] keyBytes, byte[] valueBytes, List<Header> all, long nowMs) {
    LetterHeaders.refuseIncomplete(topic.name(), valueBytes, all);
    return new EncodedRecord(
        topic.name(),
        keyBytes,
        valueBytes,
        all,
        partition,
        key == null ? Optional.empty() : topic.partitioner().map(this::partitionOf),
        timestampMs == NOW ? nowMs : timestampMs);
  }

  /** Encodes again only if it must, since the sender may have changed its objects by then. */
  private EncodedRecord draft(
      EncodedRecord draft, RecordContext ofKey, RecordContext ofValue, int draftsLeft) {
    CompletableFuture<EncodedRecord> finished =
        finished(ofKey, draft.key())
            .thenCombine(
                finished(ofValue, draft.value()),
                (keyBytes, valueBytes) -> draft.with(keyBytes, valueBytes, Optional.empty()));
    if (ofKey.isMadeOfDraft(draft.key())
        || ofValue.isMadeOfDraft(draft.value())
        || !draft.headers().equals(headers)) {
      finished = finished.thenCompose(any -> encodeAgain(draft.timestampMs(), draftsLeft));
    }
    return draft.with(draft.key(), draft.value(), Optional.of(finished));
  }

  private CompletableFuture<EncodedRecord> encodeAgain(long nowMs, int draftsLeft) {
    if (draftsLeft == 0) {
      throw new GofkaException.BadData(
          "a codec of "
              + topic.name()
              + " needs another schema each time: make the codecs inside it once",
          null);
    }
    EncodedRecord again = encode(nowMs, draftsLeft);
    return again.finished().orElseGet(() -> CompletableFuture.completedFuture(again));
  }

  private CompletableFuture<byte[]> finished(RecordContext context, byte[] returned) {
    return context
        .finished(returned)
        .exceptionally(
            failure -> {
              throw failure(
                  context.isKey(),
                  failure instanceof CompletionException ? failure.getCause() : failure);
            });
  }

  /**
   * @param context null for a codec that uses none
   */
  private <T> byte[] encode(boolean isKey, Codec<T> codec, T item, RecordContext context) {
    if (item == null) {
      return null;
    }
    try {
      return Objects.requireNonNull(
          context == null ? codec.encode(item) : codec.encodeFor(context, item),
          "the codec has returned null");
    } catch (Throwable failure) { // Also a failed assertion: the sender waits for an answer.
      throw failure(isKey, failure);
    }
  }

  private GofkaException failure(boolean isKey, Throwable thrown) {
    String what = isKey ? "key" : "value";
    return CodecFailures.toUser(
        "the " + what + " of a record for " + topic.name() + " can't be encoded", thrown);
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
   * @param finished only of a draft, which is never sent: the record that takes its place
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  public record EncodedRecord(
      String topic,
      byte[] key,
      byte[] value,
      List<Header> headers,
      int partition,
      Optional<IntUnaryOperator> partitioner,
      long timestampMs,
      Optional<CompletableFuture<EncodedRecord>> finished) {
    public EncodedRecord(
        String topic,
        byte[] key,
        byte[] value,
        List<Header> headers,
        int partition,
        Optional<IntUnaryOperator> partitioner,
        long timestampMs) {
      this(topic, key, value, headers, partition, partitioner, timestampMs, Optional.empty());
    }

    public EncodedRecord withHeaders(List<Header> all) {
      return new EncodedRecord(
          topic, key, value, all, partition, partitioner, timestampMs, finished);
    }

    private EncodedRecord with(
        byte[] newKey, byte[] newValue, Optional<CompletableFuture<EncodedRecord>> later) {
      return new EncodedRecord(
          topic, newKey, newValue, headers, partition, partitioner, timestampMs, later);
    }
  }
}
