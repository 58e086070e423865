package io.gofka.streams.task;

import io.gofka.client.Codec;
import io.gofka.client.value.StoredRecord;
import io.gofka.streams.Origin;
import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.Element;
import io.gofka.streams.operator.Fields;
import io.gofka.streams.operator.PlacedCodec;
import io.gofka.streams.operator.PlainValues;
import io.gofka.streams.operator.Times;
import io.gofka.streams.topology.JoinPlan;
import io.gofka.streams.topology.StreamCodecs;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The branch of a stream that waits for a join, while another branch computes what the join needs.
 *
 * <p>The content of an item is the timestamp (8 bytes), and then origin, key, value and headers as
 * {@link Fields}. In a queue from before the stream had a codec, the codec's values begin with
 * {@link #BY_CODEC}.
 */
final class DelayedStream<K, V> extends DelayedLane {
  /** No plain value begins with this byte. */
  private static final byte BY_CODEC = -1;

  private final Codec<K> keyCodec;
  private final Codec<V> codec;
  private final PlainValues<V> plainValues;
  private final boolean canHoldInput;

  /** Stamps reach the awaited lanes without a {@link StampRelay}. */
  private final boolean isDirect;

  private final Optional<StreamCodecs.Input<V>> inputTopic;
  private Datum<?> chosenKey;

  /** By the stage where it begins: the identity of the last held step whose wait has ended. */
  private final Map<Stage, Object> passing = new HashMap<>();

  /** The {@code mapAsync} stages between the origins and this lane. */
  private final List<Stage> callers = new ArrayList<>(0);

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
    this.plainValues = way.plainValues();
    this.canHoldInput = task.layout().topology().joins().canHoldInput(way);
    this.isDirect = task.layout().topology().joins().awaitsOnlyDirectResults(way);
  }

  @Override
  boolean add(Element<?, ?> record, long timeMs) {
    if (hasWaited()) {
      return false;
    }
    try {
      byte[] content = contentOf(record);
      if (task.setup.hasPauses()) {
        enqueue(record, timeMs, content);
        return true;
      }
    } catch (PlainValues.NotPlainException unstorable) {
      if (!goesFirst(record) && (task.setup.hasPauses() || !wouldPassInAnInstance())) {
        throw HeldRecord.hold(this, record, unstorable.getMessage());
      }
    }
    return false;
  }

  private boolean hasWaited() {
    if (hasBacklog()) {
      return false;
    }
    return task.step instanceof CallQueue.Entry
        ? task.heldBeforeCalls.containsKey(way)
        : !passing.isEmpty() && task.step.identity().equals(passing.get(task.step.stage()));
  }

  /** As the results of wall-clock timers do. */
  private boolean goesFirst(Element<?, ?> record) {
    return !hasBacklog() && task.placeOf(record.timestampMs()).orderMs() == Times.NONE;
  }

  @Override
  void addCaller(Stage caller) {
    super.addCaller(caller);
    JoinPlan plan = task.layout().topology().joins();
    if (plan.origins(way).containsAll(plan.lanesBefore(caller.node))) {
      callers.add(caller);
      caller.calls.delayedBehind.add(this);
    }
  }

  /** Holds a record in place of its call's result, once such a result couldn't be stored. */
  void beforeCall(Element<?, ?> record) {
    if (!task.heldBeforeCalls.isEmpty()
        && task.heldBeforeCalls.containsKey(way)
        && !(task.step instanceof CallQueue.Entry)
        && !hasWaited()
        && !goesFirst(record)) {
      throw HeldRecord.hold(this, record, task.heldBeforeCalls.get(way));
    }
  }

  boolean couldHoldBeforeCalls() {
    return task.setup.hasPauses() && canHoldInput && !task.heldBeforeCalls.containsKey(way);
  }

  boolean hasOpenCalls() {
    return callers.stream().anyMatch(caller -> !caller.calls.isEmpty());
  }

  boolean hasOpenCallsUpTo(Stage last) {
    return callers.stream()
        .anyMatch(
            caller ->
                !caller.calls.isEmpty() && (caller == last || caller.reaches.get(last.node.id())));
  }

  /** The test driver holds no record, and stops where an instance would hold it in vain. */
  private boolean wouldPassInAnInstance() {
    return canHoldInput || (isDirect && task.step instanceof Input<?, ?>.Head);
  }

  /**
   * Whether a held record goes on as soon as brokers and senders work. A stored record with a later
   * timestamp would wait for input that lies behind the held record.
   */
  boolean willReach(Place held) {
    return canHoldInput && isDirect && (next == null || next.orderMs() <= held.orderMs());
  }

  /** The results of that step need no more waiting. */
  void letPass(Step step) {
    passing.put(step.stage(), step.identity());
  }

  /** {@code null} without a record that is held for this lane. */
  private HeldRecord firstHeld() {
    return task.held.isEmpty()
        ? null
        : task.held.stream()
            .filter(held -> held.stream == this)
            .min(Comparator.comparingLong(held -> held.place.orderMs()))
            .orElse(null);
  }

  @Override
  Step look() {
    super.look();
    HeldRecord held = next == null ? firstHeld() : null;
    // The results of open calls come first.
    if (held != null && !hasOpenCalls()) {
      next = held.place;
    }
    return null;
  }

  private boolean hasPlainItems() {
    return !storedName.equals(name);
  }

  @SuppressWarnings("unchecked") // The description has checked the types.
  private byte[] contentOf(Element<?, ?> record) {
    var typed = (Element<K, V>) record;
    byte[] content =
        new Fields.Writer()
            .number(record.timestampMs())
            .bytes(new Fields.Writer().origin(task.step.input()).done())
            .bytes(typed.key() == null ? null : typed.key().bytes(keyCodec))
            .bytes(bytesOf(typed))
            .headers(record.headers())
            .done();
    if (codec instanceof PlainValues && !task.fits(changelog, content.length)) {
      throw new PlainValues.NotPlainException(
          "a value takes %s bytes, too many for %s".formatted(content.length, changelog));
    }
    return content;
  }

  /** An input's codec may be unable to write, or may write less than it has read. */
  private byte[] bytesOf(Element<K, V> record) {
    V value = record.value();
    if (codec instanceof PlainValues) {
      return codec.encode(value);
    }
    if (hasPlainItems() && inputTopic.isEmpty()) {
      return new Fields.Writer()
          .rest(new byte[] {BY_CODEC})
          .rest(Datum.encode(value, codec))
          .done();
    }
    return inputTopic.isPresent()
        ? PlacedCodec.withIdsInData(task.step.origin(), inputTopic.get().topic()).value()
        : Datum.encode(value, codec);
  }

  /** {@code null} for a tombstone that only an earlier version of the application has wanted. */
  private V valueOf(StoredRecord stored) {
    if (inputTopic.isPresent()) {
      return inputTopic.get().decode().apply(stored);
    }
    byte[] bytes = stored.value();
    if (hasPlainItems() && bytes[0] != BY_CODEC) {
      return Datum.decode(bytes, plainValues);
    }
    return Datum.decode(
        hasPlainItems() ? Arrays.copyOfRange(bytes, 1, bytes.length) : bytes,
        PlacedCodec.withHeaders(codec, stored.headers()));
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
    if (!hasBacklog()) {
      HeldRecord held = firstHeld();
      chosenKey = held.key;
      return held;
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
