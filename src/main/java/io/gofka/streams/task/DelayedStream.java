package io.gofka.streams.task;

import io.gofka.client.Codec;
import io.gofka.client.value.StoredRecord;
import io.gofka.streams.Origin;
import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.Element;
import io.gofka.streams.operator.Fields;
import io.gofka.streams.operator.PlacedCodec;
import io.gofka.streams.operator.PlainValues;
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
  /** The step has to be undone, and repeated after the records that are {@link #isOverdue}. */
  static final class OverdueRecordsException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    OverdueRecordsException() {
      super(null, null, false, false);
    }
  }

  private final Codec<K> keyCodec;
  private final Codec<V> codec;
  private final Optional<StreamCodecs.Input<V>> inputTopic;
  private Datum<K> chosenKey;

  /** A value without a codec could not be stored. The branch keeps its order, and doesn't wait. */
  private boolean hasStoppedWaiting;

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
  boolean add(Element<?, ?> record, long timeMs) {
    if (!hasStoppedWaiting) {
      try {
        enqueue(record, timeMs, contentOf(record));
        return true;
      } catch (PlainValues.NotPlainException unstorable) {
        hasStoppedWaiting = true;
        task.warnOfDisorder(
            "Its records have to wait in state, and have no codec (%s): add .withCodec(…) between %s and %s"
                .formatted(unstorable.getMessage(), way.input().node(), way.node()));
      }
    }
    if (hasBacklog()) {
      throw new OverdueRecordsException();
    }
    return false;
  }

  /** Whether records are stored that wait for no lane, because later records can't be stored. */
  boolean isOverdue() {
    return hasStoppedWaiting && hasBacklog();
  }

  @SuppressWarnings("unchecked") // The description has checked the types.
  private byte[] contentOf(Element<?, ?> record) {
    var typed = (Element<K, V>) record;
    byte[] content =
        new Fields.Writer()
            .number(record.timestampMs())
            .bytes(new Fields.Writer().origin(task.step.input()).done())
            .bytes(typed.key() == null ? null : typed.key().bytes(keyCodec))
            .bytes(bytesOf(typed.value()))
            .headers(record.headers())
            .done();
    if (codec instanceof PlainValues && !task.fits(changelog, content.length)) {
      throw new PlainValues.NotPlainException(
          "a value takes %s bytes, too many for %s".formatted(content.length, changelog));
    }
    return content;
  }

  /** An input's codec may be unable to write, or may write less than it has read. */
  private byte[] bytesOf(V value) {
    if (codec instanceof PlainValues) {
      return codec.encode(value);
    }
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
    if (stage.isFull()) {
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
