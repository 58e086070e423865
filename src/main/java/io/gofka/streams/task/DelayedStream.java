package io.gofka.streams.task;

import io.gofka.client.Codec;
import io.gofka.client.value.StoredRecord;
import io.gofka.streams.Origin;
import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.Element;
import io.gofka.streams.operator.Fields;
import io.gofka.streams.operator.PlacedCodec;
import io.gofka.streams.topology.JoinPlan;
import io.gofka.streams.topology.StreamCodecs;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The branch of a stream that waits for a join, while another branch computes what the join needs.
 *
 * <p>The content of an item is the timestamp (8 bytes), and then origin, key, value and headers as
 * {@link Fields}.
 */
final class DelayedStream<K, V> extends DelayedLane {
  private final Codec<K> keyCodec;
  private final Codec<V> codec;
  private final Optional<StreamCodecs.Input<V>> inputTopic;
  private Datum<K> chosenKey;

  DelayedStream(
      JoinPlan.Delayed way,
      StreamCodecs<K, V> codecs,
      Stage stage,
      Stage keeper,
      TaskContext task) {
    super(way, stage, keeper, task);
    this.keyCodec = codecs.key();
    this.inputTopic = codecs.input();
    this.codec = PlacedCodec.value(codecs.value(), changelog + "." + name);
  }

  @Override
  @SuppressWarnings("unchecked") // The description has checked the types.
  void add(Element<?, ?> record, long timeMs) {
    var typed = (Element<K, V>) record;
    enqueue(
        record,
        timeMs,
        new Fields.Writer()
            .number(record.timestampMs())
            .bytes(new Fields.Writer().origin(task.step.input()).done())
            .bytes(typed.key() == null ? null : typed.key().bytes(keyCodec))
            .bytes(bytesOf(typed.value()))
            .headers(record.headers())
            .done());
  }

  /** An input's codec may be unable to write, or may write less than it has read. */
  private byte[] bytesOf(V value) {
    return inputTopic.isPresent()
        ? PlacedCodec.withIdsInData(task.step.origin(), inputTopic.get().topic()).value()
        : Datum.encode(value, codec);
  }

  /** {@code null} for a tombstone that only an earlier version of the application has wanted. */
  private V valueOf(StoredRecord stored) {
    return inputTopic.isPresent()
        ? inputTopic.get().decode().apply(stored)
        : Datum.decode(stored.value(), PlacedCodec.withHeaders(codec, stored.headers()));
  }

  @Override
  Datum<?> key() {
    return chosenKey;
  }

  @Override
  Step choose() {
    if (stage.calls != null && stage.calls.isFull()) {
      return null;
    }
    ByteBuffer in = firstContent();
    long timestampMs = in.getLong();
    Origin input = Fields.origin(ByteBuffer.wrap(Fields.bytes(in)));
    var stored =
        new StoredRecord(
            changelog,
            task.id.partition(),
            -1,
            timestampMs,
            Fields.bytes(in),
            Fields.bytes(in),
            Fields.headers(in));
    Datum<K> key = Datum.storedKey(stored.key(), keyCodec);
    chosenKey = key;
    return new Release() {
      @Override
      public void run() {
        V value = valueOf(stored);
        if (value != null) {
          stage.accept(way.port(), new Element<>(key, value, timestampMs, stored.headers()));
        }
        queue.removeFirst();
      }

      @Override
      public StoredRecord origin() {
        return stored;
      }

      @Override
      public Origin input() {
        return input;
      }
    };
  }
}
