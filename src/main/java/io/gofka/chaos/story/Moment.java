package io.gofka.chaos.story;

import io.gofka.metadata.image.PartitionCount;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;

/**
 * What can be seen of the cluster at one moment.
 *
 * @param atMs in milliseconds since 1970
 * @param partitions how they are
 * @param records that were acknowledged or stored up to now, counted from any begin
 * @param p99 the slowest of a hundred produce requests, in milliseconds
 * @param check what the checker of the demo's producers knows; empty when none are running
 * @param damagedReplicas in which the brokers know of damaged records
 */
public record Moment(
    long atMs,
    Partitions partitions,
    double records,
    OptionalDouble p99,
    Optional<Check> check,
    int damagedReplicas) {
  /**
   * The state of all partitions and brokers.
   *
   * @param leaderless partitions without a leader
   * @param behind partitions with a copy that isn't in sync
   * @param fenced brokers that are registered and out of service
   * @param controller whether the controllers have a leader
   * @param led the partitions that each broker leads
   * @param displaced by preferred leader, its partitions that it doesn't lead
   */
  public record Partitions(
      int leaderless,
      int behind,
      int fenced,
      boolean controller,
      Map<Integer, PartitionCount> led,
      Map<Integer, PartitionCount> displaced) {
    public Partitions {
      led = Map.copyOf(led);
      displaced = Map.copyOf(displaced);
    }

    public PartitionCount ledBy(int brokerId) {
      return led.getOrDefault(brokerId, PartitionCount.NONE);
    }

    /** The partitions of the brokers that have lost leaders since then. */
    PartitionCount displacedSince(Partitions before) {
      return displaced.entrySet().stream()
          .filter(
              now ->
                  now.getValue().all()
                      > before.displaced.getOrDefault(now.getKey(), PartitionCount.NONE).all())
          .map(Map.Entry::getValue)
          .reduce(PartitionCount.NONE, PartitionCount::plus);
    }

    boolean isWhole() {
      return leaderless == 0 && behind == 0 && fenced == 0 && controller;
    }
  }

  /**
   * The checker looks for each acknowledged record until it has read it or knows that it is lost.
   *
   * @param acked records that were acknowledged
   * @param sureUntilMs it has found every record that was acknowledged before this time, or counted
   *     it as lost; in milliseconds since 1970
   * @param pendingMs for how long the oldest record has been waiting for its acknowledgement
   * @param stuck consumer groups that can't read
   * @param checkers whose figures these are. A checker that has started again has another name
   */
  public record Check(
      long acked, long lost, long sureUntilMs, long pendingMs, int stuck, Set<String> checkers) {
    public Check {
      checkers = Set.copyOf(checkers);
    }
  }
}
