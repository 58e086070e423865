package io.gofka.streams.operator;

import io.gofka.client.Codec;
import io.gofka.streams.GlobalTable;
import io.gofka.streams.KeyContext;
import io.gofka.streams.Processor;
import io.gofka.streams.StateMap;
import io.gofka.streams.Table;
import io.gofka.streams.state.EntryKind;
import io.gofka.streams.state.TimedEntry;
import io.gofka.streams.state.TimedKey;
import io.gofka.streams.state.TimedState;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** Calls a user's {@link Processor}. Its first output has what that emits, the second its state. */
public final class Processing<K, V, S, R> implements Operator<K, V> {
  /** Finds the rows that a processor asks for. A missing row is {@code null}. */
  public interface Lookups<K> {
    <T> T row(OperatorContext context, Table<K, T> table, Element<K, ?> cause);

    <G, T> T row(OperatorContext context, GlobalTable<G, T> table, G key);
  }

  public static final int STATE_OUTPUT = 1;

  /** Follows the time in the entry with a timer's name. */
  private static final byte[] BY_WALL_CLOCK = {1};

  private final OperatorContext context;
  private final TimedState state;
  private final TableView<K, S, S> table;
  private final StoredTable<K, S> rows;
  private final Processor<K, ? super V, S, R> processor;
  private final Lookups<K> lookups;

  public Processing(
      OperatorContext context,
      TableView<K, S, S> table,
      Processor<K, ? super V, S, R> processor,
      Lookups<K> lookups) {
    this.context = context;
    this.state = context.timedState();
    this.table = table;
    this.rows = new StoredTable<>(context, table, STATE_OUTPUT);
    this.processor = processor;
    this.lookups = lookups;
  }

  @Override
  public void onRecord(Element<K, V> record) {
    record.requireKey();
    new OneCall(record).run(call -> processor.onRecord(record.value(), call));
  }

  /** A timer is due as soon as time has reached it. */
  @Override
  public List<Expiry> expiries() {
    return List.of(
        new Expiry(EntryKind.TIMER, -1, timer -> fire(timer, timer.key().timeMs()), this::forget));
  }

  @Override
  public Optional<Expiry> wallClockExpiry() {
    return Optional.of(
        new Expiry(
            EntryKind.WALL_CLOCK_TIMER,
            -1,
            timer -> fire(timer, context.wallClockMs()),
            this::forget));
  }

  private void forget(TimedEntry timer) {
    state.delete(timer.key().as(EntryKind.TIMER_NAME));
  }

  private void fire(TimedEntry timer, long atMs) {
    forget(timer);
    TimedKey key = timer.key();
    String name = new String(key.rest(), StandardCharsets.UTF_8);
    long timestampMs = Math.max(0, Math.max(atMs, context.timeMs()));
    new OneCall(Element.byTime(Datum.storedKey(key.key(), table.keyCodec()), name, timestampMs))
        .run(call -> processor.onTimer(name, call));
  }

  private final class OneCall implements KeyContext<K, S, R> {
    private final Element<K, ?> cause;
    private final byte[] key;
    private final List<R> emitted = new ArrayList<>();
    private StoredTable<K, S>.Row row;
    private boolean isSet;
    private byte[] newState;
    private boolean isOver;

    OneCall(Element<K, ?> cause) {
      this.cause = cause;
      this.key = cause.key().bytes(table.keyCodec());
    }

    void run(Consumer<KeyContext<K, S, R>> call) {
      try {
        call.accept(this);
      } finally {
        isOver = true;
      }
      if (isSet) {
        ownRow().store(Datum.stored(newState, table.storedCodec()), cause);
      }
      emitted.forEach(value -> context.emitIfAny(cause, value));
    }

    private StoredTable<K, S>.Row ownRow() {
      if (row == null) {
        row = rows.row(cause.key());
      }
      return row;
    }

    private void requireRunning() {
      if (isOver) {
        throw new IllegalStateException(
            "a KeyContext and its maps can only be used during the call that got them");
      }
    }

    @Override
    public K key() {
      return cause.keyValue();
    }

    @Override
    public Instant timestamp() {
      return Instant.ofEpochMilli(cause.timestampMs());
    }

    @Override
    public S state() {
      requireRunning();
      return isSet ? Datum.valueOf(Datum.stored(newState, table.storedCodec())) : ownRow().value();
    }

    @Override
    public void setState(S value) {
      requireRunning();
      newState = Datum.bytesOf(Datum.of(value, table.storedCodec()));
      isSet = true;
    }

    @Override
    public <M, T> StateMap<M, T> map(String name, Codec<M> keyCodec, Codec<T> valueCodec) {
      return new StoredMap<>(
          () -> {
            requireRunning();
            return state;
          },
          key,
          name,
          PlacedCodec.key(Objects.requireNonNull(keyCodec, "key"), table.changelog()),
          PlacedCodec.value(Objects.requireNonNull(valueCodec, "value"), table.changelog()));
    }

    @Override
    public <T> T row(Table<K, T> other) {
      requireRunning();
      return lookups.row(context, other, cause);
    }

    @Override
    public <G, T> T row(GlobalTable<G, T> other, G ofKey) {
      requireRunning();
      return lookups.row(context, other, ofKey);
    }

    @Override
    public void setTimer(String name, Instant at) {
      putTimer(EntryKind.TIMER, name, Times.of(Objects.requireNonNull(at, "at")));
    }

    @Override
    public void setWallClockTimer(String name, Duration delay) {
      putTimer(
          EntryKind.WALL_CLOCK_TIMER,
          name,
          context.wallClockMs() + Times.of(delay, 1, "the delay of a timer"));
    }

    private void putTimer(EntryKind kind, String name, long atMs) {
      cancelTimer(name);
      TimedKey timer = new TimedKey(kind, key, atMs, name.getBytes(StandardCharsets.UTF_8));
      state.put(timer, new byte[0], true);
      Fields.Writer time = new Fields.Writer().number(atMs);
      state.put(
          timer.as(EntryKind.TIMER_NAME),
          (kind == EntryKind.TIMER ? time : time.rest(BY_WALL_CLOCK)).done(),
          true);
    }

    @Override
    public void cancelTimer(String name) {
      requireRunning();
      TimedKey named =
          TimedKey.of(
              EntryKind.TIMER_NAME,
              key,
              Objects.requireNonNull(name, "name").getBytes(StandardCharsets.UTF_8));
      byte[] atMs = state.get(named);
      if (atMs != null) {
        state.delete(named);
        EntryKind kind = atMs.length == Long.BYTES ? EntryKind.TIMER : EntryKind.WALL_CLOCK_TIMER;
        state.delete(new TimedKey(kind, key, ByteBuffer.wrap(atMs).getLong(), named.rest()));
      }
    }

    @Override
    public void emit(R value) {
      requireRunning();
      emitted.add(value);
    }
  }
}
