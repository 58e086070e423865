package io.gofka.streams.simulation;

import static io.gofka.simulation.World.MILLIS;

import io.gofka.simulation.World;

/**
 * How bad network, threads and brokers are at the moment. Each seed has its own mix, since a fault
 * that is always there hides those that need a quiet cluster.
 */
final class Faults {
  private final World world;
  private double lossRate;
  private double delayRate;
  private double callFailureRate;
  private long markerMicros = MILLIS;
  private int recordsPerFetch = 100;

  /** None, until they {@link #begin}. */
  Faults(World world) {
    this.world = world;
  }

  void begin() {
    lossRate = oneOf(0, 0.001, 0.01);
    delayRate = oneOf(0, 0.005, 0.05);
    callFailureRate = oneOf(0, 0.05);
    markerMicros = (long) (oneOf(1, 10, 100) * MILLIS);
    recordsPerFetch = (int) oneOf(1, 5, 100);
  }

  void end() {
    lossRate = 0;
    delayRate = 0;
    callFailureRate = 0;
    markerMicros = MILLIS;
    recordsPerFetch = 100;
  }

  private double oneOf(double... values) {
    return values[world.random().nextInt(values.length)];
  }

  /** Of one message, or of one hand-over between threads. */
  long delayMicros() {
    return world.about(world.chance(delayRate) ? 200 * MILLIS : MILLIS);
  }

  boolean losesMessage() {
    return world.chance(lossRate);
  }

  boolean failsCall() {
    return world.chance(callFailureRate);
  }

  /** From the decision about a transaction until one of its partitions has the marker. */
  long markerMicros() {
    return world.about(markerMicros);
  }

  int recordsPerFetch() {
    return recordsPerFetch;
  }
}
