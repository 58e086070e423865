package io.gofka.simulation.group;

import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Virtual time, randomness and the brokers, as the clients see them. Times are in ms. */
public interface Surroundings {
  /** A broker at the moment when a request arrives. */
  record Broker(int id, Bus bus) {}

  long nowMs();

  void after(long delayMs, Runnable action);

  boolean chance(double probability);

  /** Both limits are included. */
  int between(int low, int high);

  /** Whether the faults have ended. */
  boolean isHealed();

  /** As the controllers have committed it. */
  TopicImage topic(String name);

  /** The first offset that is not committed. */
  long endOffset(String topic, int partition);

  /** The leader's id as some broker knows it, which may be outdated. */
  Optional<Integer> findLeader(String topic, int partition);

  /** The request may be lost or handled after its timeout, and the answer may be lost or late. */
  <R> Future<R> ask(int brokerId, Function<Broker, Future<R>> request);

  void trace(Supplier<String> line);

  /** Counts the event, and mixes it into the hash of the run. */
  void count(Tally event);

  /** Fails the run, even if the returned exception is swallowed. */
  RuntimeException violation(String invariant, String what);
}
