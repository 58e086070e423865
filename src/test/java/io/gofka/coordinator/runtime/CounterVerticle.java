package io.gofka.coordinator.runtime;

import io.gofka.common.Clock;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.LogShards;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Bus;
import io.gofka.protocol.record.compression.Codec;
import java.util.List;
import java.util.Map;

/** Serves {@link Counters}: all that a coordinator needs beside its state machine. */
final class CounterVerticle extends CoordinatorVerticle<CounterRecord, Counters> {
  static final String TOPIC = "__counters";
  static final Address<String, Long> GET = new Address<>("counter.get");
  static final Address<Counters.Add, Long> ADD = new Address<>("counter.add");
  static final Address<Counters.Move, Long> MOVE = new Address<>("counter.move");
  static final Address<Counters.Copy, Long> COPY = new Address<>("counter.copy");

  /** A request that a bug keeps from being answered. */
  static final Address<String, Long> BUG = new Address<>("counter.bug");

  static final Address<String, List<Map<String, Long>>> ALL = new Address<>("counter.all");

  private final long idleMs;

  CounterVerticle(Bus bus, int brokerId, CoordinatorSettings settings, long idleMs) {
    super(bus, brokerId, new LogShards(1), settings, new CounterRecord.Codec(), Clock.SYSTEM);
    this.idleMs = idleMs;
  }

  static CoordinatorSettings settings(int commitTimeoutMs) {
    return new CoordinatorSettings(TOPIC, commitTimeoutMs, 1 << 20, Codec.NONE);
  }

  @Override
  protected Counters newStateMachine(TopicIdPartition partition, int coordinatorEpoch) {
    return new Counters(idleMs);
  }

  @Override
  protected void serveRequests() {
    serveConfirmed(GET, name -> name, Counters::get);
    serve(ADD, Counters.Add::name, Counters::add);
    serve(MOVE, Counters.Move::from, Counters::move);
    serve(COPY, Counters.Copy::name, Counters::copy);
    serve(
        BUG,
        name -> name,
        (counters, step, id, name) -> {
          throw new IllegalStateException("a test wants this");
        });
    serveAll(ALL, (counters, asked) -> counters.all(), all -> all);
  }
}
