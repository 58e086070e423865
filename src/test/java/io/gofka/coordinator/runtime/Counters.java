package io.gofka.coordinator.runtime;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.platform.bus.Address;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** A small coordinator: counters that keep their values in a topic, and are forgotten when idle. */
final class Counters implements StateMachine<CounterRecord> {
  /** Adds to a counter; answered with its new value. */
  record Add(String name, long delta) {}

  /** Takes from one counter what another one gets; answered with the new value of the first. */
  record Move(String from, String to, long amount) {}

  /** A counter that is kept elsewhere is given this value. */
  record Set(String name, long value) {}

  /**
   * Gives a counter that is kept elsewhere the value of the one here; answered with the value when
   * that is done. Doing it twice is harmless.
   *
   * @param to where a {@link Set} is answered
   */
  record Copy(String name, Address<Set, Long> to) {}

  /** A value in the log that the code can't cope with. */
  static final long UNEXPECTED = -1;

  private final Map<String, Long> values = new TreeMap<>();
  private final Deadlines<String> idle = new Deadlines<>();
  private final long idleMs;

  Counters(long idleMs) {
    this.idleMs = idleMs;
  }

  @Override
  public void replay(CounterRecord record) {
    record
        .value()
        .ifPresentOrElse(
            value -> values.put(record.name(), value), () -> values.remove(record.name()));
  }

  @Override
  public void onLoaded(Step<CounterRecord> step) {
    if (values.containsValue(UNEXPECTED)) {
      throw new IllegalStateException("a test wants this");
    }
    values.keySet().forEach(name -> idle.arm(name, step.nowMs() + idleMs));
  }

  void get(Step<CounterRecord> step, long requestId, String name) {
    step.commit(requestId, List.of(), value(name));
  }

  void add(Step<CounterRecord> step, long requestId, Add add) {
    CounterRecord changed = changed(step, add.name, add.delta);
    step.commit(requestId, List.of(changed), changed.value().orElseThrow());
  }

  void move(Step<CounterRecord> step, long requestId, Move move) {
    CounterRecord from = changed(step, move.from, -move.amount);
    CounterRecord to = changed(step, move.to, move.amount);
    step.commit(requestId, List.of(from, to), from.value().orElseThrow());
  }

  /** Elsewhere they must not know what isn't committed here. */
  void copy(Step<CounterRecord> step, long requestId, Copy copy) {
    Set message = new Set(copy.name, value(copy.name));
    step.commit(
        List.of(),
        committed ->
            committed.ask(
                copy.to,
                message,
                new Step.Reply<CounterRecord, Long>() {
                  @Override
                  public void answered(Step<CounterRecord> later, Long value) {
                    later.answer(requestId, value);
                  }

                  @Override
                  public void failed(Step<CounterRecord> later, ErrorCode error) {
                    later.refuse(requestId, new ApiException(error, "it may not have arrived"));
                  }
                }));
  }

  private CounterRecord changed(Step<CounterRecord> step, String name, long delta) {
    long value = value(name) + delta;
    if (value < 0) {
      throw new ApiException(ErrorCode.INVALID_REQUEST, name + " would be " + value);
    }
    idle.arm(name, step.nowMs() + idleMs);
    return CounterRecord.of(name, value);
  }

  private long value(String name) {
    return values.getOrDefault(name, 0L);
  }

  Map<String, Long> all() {
    return Map.copyOf(values);
  }

  @Override
  public OptionalLong nextDeadlineMs() {
    return idle.next();
  }

  @Override
  public void onTick(Step<CounterRecord> step) {
    idle.allowForStandstill(step.nowMs());
    Optional<String> name = idle.pollDue(step.nowMs());
    while (name.isPresent()) {
      String forgotten = name.get();
      step.commit(
          List.of(CounterRecord.tombstone(forgotten)),
          committed -> committed.report("Counter " + forgotten + " is forgotten"));
      name = idle.pollDue(step.nowMs());
    }
  }
}
