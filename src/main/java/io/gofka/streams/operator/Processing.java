package io.gofka.streams.operator;

import io.gofka.client.Codec;
import io.gofka.streams.KeyContext;
import io.gofka.streams.Processor;
import io.gofka.streams.StateMap;
import io.gofka.streams.state.EntryKind;
import io.gofka.streams.state.TimedEntry;
import io.gofka.streams.state.TimedKey;
import io.gofka.streams.state.TimedState;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** Calls a user's {@link Processor}. Its first output has what that emits, the second its state. */
public final class Processing<K, V, S, R> implements Operator<K, V> {
  public static final int STATE_OUTPUT = 1;

  private final OperatorContext context;
  private final TimedState state;
  private final TableView<K, S, S> table;
  private final StoredTable<K, S> rows;
  private final Processor<K, ? super V, S, R> processor;

  public Processing(
      OperatorContext context, TableView<K, S, S> table, Processor<K, ? super V, S, R> processor) {
    this.context = context;
    this.state = context.timedState();
    this.table = table;
    this.rows = new StoredTable<>(context, table, STATE_OUTPUT);
    this.processor = processor;
  }

  @Override
  public void onRecord(Element<K, V> record) {
    if (context.hasKey(record)) {
      new OneCall(record).run(call -> processor.onRecord(record.value(), call));
    }
  }

  /** A timer is due as soon as time has reached it. */
  @Override
  public List<Expiry> expiries() {
    return List.of(new Expiry(EntryKind.TIMER, -1, this::fire, this::forget));
  }

  private void forget(TimedEntry timer) {
    state.delete(timer.key().as(EntryKind.TIMER_NAME));
  }

  private void fire(TimedEntry timer) {
    forget(timer);
    TimedKey key = timer.key();
    String name = new String(key.rest(), StandardCharsets.UTF_8);
    long timestampMs = Math.max(0, Math.max(key.timeMs(), context.timeMs()));
    new OneCall(Element.byTime(Datum.stored(key.key(), table.keyCodec()), name, timestampMs))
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
        row().store(Datum.stored(newState, table.storedCodec()), cause);
      }
      emitted.forEach(value -> context.emitIfAny(cause, value));
    }

    private StoredTable<K, S>.Row row() {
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
      return isSet ? Datum.valueOf(Datum.stored(newState, table.storedCodec())) : row().value();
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
    public void setTimer(String name, Instant at) {
      long atMs = Times.of(Objects.requireNonNull(at, "at"));
      cancelTimer(name);
      TimedKey timer =
          new TimedKey(EntryKind.TIMER, key, atMs, name.getBytes(StandardCharsets.UTF_8));
      state.put(timer, new byte[0], true);
      state.put(timer.as(EntryKind.TIMER_NAME), Codec.int64().encode(atMs), true);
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
        state.delete(new TimedKey(EntryKind.TIMER, key, Codec.int64().decode(atMs), named.rest()));
      }
    }

    @Override
    public void emit(R value) {
      requireRunning();
      emitted.add(value);
    }
  }
}
