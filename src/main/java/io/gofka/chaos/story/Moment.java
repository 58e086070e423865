package io.gofka.chaos.story;

import io.gofka.metadata.image.PartitionCount;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;

/**
 * What can be seen of the cluster at one moment.
 *
 * @param atMs in milliseconds since 1970
 * @param partitions how they are
 * @param records that were acknowledged or stored up to now, counted from any begin
 * @param p99 the slowest of a hundred produce requests, in milliseconds
 * @param checks what each checker of the demo's producers has last reported, by its name. A checker
 *     that has started again has another name
 * @param damagedReplicas in which the brokers know of damaged records
 * @param silentNodes nodes that don't answer, such as {@code broker 3}
 */
public record Moment(
    long atMs,
    Partitions partitions,
    double records,
    OptionalDouble p99,
    Map<String, Check> checks,
    int damagedReplicas,
    List<String> silentNodes) {
  public Moment {
    checks = Map.copyOf(checks);
    silentNodes = List.copyOf(silentNodes);
  }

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
   */
  public record Check(long acked, long lost, long sureUntilMs, long pendingMs, int stuck) {}
}
