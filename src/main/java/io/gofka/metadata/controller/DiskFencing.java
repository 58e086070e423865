package io.gofka.metadata.controller;

import io.gofka.common.DiskHealth;
import io.gofka.metadata.command.BrokerHeartbeat;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.ToIntBiFunction;
import java.util.stream.Stream;

/**
 * Decides whether a broker with a stalled disk should be fenced, so that other brokers lead its
 * partitions and clients avoid it. The answer to each heartbeat carries the decision. The broker
 * then ends its lease and asks for the fencing, so a fenced broker never takes itself for a leader.
 *
 * <p>A partition can do without the broker if min.insync.replicas other brokers with quick disks
 * are in its ISR or ELR.
 *
 * <ul>
 *   <li>A broker whose disk crawls is fenced if all its partitions can do without it: slow writes
 *       are better than none.
 *   <li>A broker whose disk hangs is fenced if any of its partitions can do without it: the other
 *       partitions get no writes in either case.
 *   <li>The broker stays fenced until its disk has recovered. It returns earlier if the disk
 *       doesn't hang and a partition needs the broker.
 * </ul>
 *
 * <p>Pure, confined to one thread; times are monotonic. A new active controller continues from the
 * heartbeats, which say whether a broker asks to be fenced.
 */
final class DiskFencing {
  /** Time between the fencings of two brokers: the load that moves could stall the next disk. */
  static final long PAUSE_MS = 60_000;

  /** Within this time, a disk that has become slow because it stalls is reported as stalled. */
  static final long DETECTION_MS = 20_000;

  /**
   * @param sinceMs when the disk was first reported in this state
   */
  private record Report(long brokerEpoch, DiskHealth disk, long sinceMs, long heardMs) {}

  /** How many of a broker's partitions can do without it. */
  private record Takeover(int possible, int impossible) {
    boolean isComplete() {
      return possible > 0 && impossible == 0;
    }
  }

  private final long maxReportAgeMs;
  private final ToIntBiFunction<ClusterImage, String> minIsrOfTopic;
  private final Map<Integer, Report> reports = new HashMap<>();
  private int lastFencedId = -1;
  private long pauseEndsMs = Long.MIN_VALUE;

  DiskFencing(long sessionTimeoutMs, ToIntBiFunction<ClusterImage, String> minIsrOfTopic) {
    this.maxReportAgeMs = BrokerLiveness.leaseMs(sessionTimeoutMs);
    this.minIsrOfTopic = minIsrOfTopic;
  }

  /**
   * Returns whether the broker should be fenced.
   *
   * @param image that includes all proposed records, and the registration of the heartbeat
   */
  boolean onHeartbeat(ClusterImage image, BrokerHeartbeat heartbeat, long nowMs) {
    int brokerId = heartbeat.brokerId();
    DiskHealth disk = heartbeat.disk();
    Report last = reports.get(brokerId);
    long sinceMs = last != null && last.disk() == disk ? last.sinceMs() : nowMs;
    reports.put(brokerId, new Report(heartbeat.brokerEpoch(), disk, sinceMs, nowMs));
    if (last == null) {
      reports.keySet().retainAll(image.brokers().keySet());
    }
    if (heartbeat.wantShutDown() || !disk.isStalledOrRecovering()) {
      return false;
    }
    if (heartbeat.wantFence()) {
      return disk == DiskHealth.HUNG
          || takeover(image, brokerId, id -> !diskOf(image, id, nowMs).isStalled()).isComplete();
    }
    if (!disk.isStalled() || (brokerId != lastFencedId && nowMs < pauseEndsMs)) {
      return false;
    }
    Takeover takeover =
        takeover(image, brokerId, id -> diskOf(image, id, nowMs) == DiskHealth.QUICK);
    boolean fences = disk == DiskHealth.HUNG ? takeover.possible() > 0 : takeover.isComplete();
    if (fences) {
      lastFencedId = brokerId;
      pauseEndsMs = nowMs + PAUSE_MS;
    }
    return fences;
  }

  /**
   * Whether a leader must not remove a follower from an ISR. The follower may lag only because of
   * the leader's disk, and is needed to take over. Unless that disk hangs, the refusal ends in
   * time: the leader may never be fenced, and a lagging follower blocks its commits.
   */
  boolean keepsInIsr(ClusterImage image, int leaderId, int followerId, long nowMs) {
    DiskHealth follower =
        image.isActive(followerId) ? diskOf(image, followerId, nowMs) : DiskHealth.UNKNOWN;
    if (follower != DiskHealth.QUICK && follower != DiskHealth.SLOW) {
      return false;
    }
    return switch (diskOf(image, leaderId, nowMs)) {
      case HUNG -> true;
      case CRAWLING -> nowMs - reports.get(leaderId).sinceMs() < PAUSE_MS + DETECTION_MS;
      case SLOW -> nowMs - reports.get(leaderId).sinceMs() < DETECTION_MS;
      case UNKNOWN, QUICK, RECOVERING -> false;
    };
  }

  private DiskHealth diskOf(ClusterImage image, int brokerId, long nowMs) {
    Report report = reports.get(brokerId);
    boolean isCurrent =
        report != null
            && nowMs - report.heardMs() < maxReportAgeMs
            && image.brokers().get(brokerId).epoch() == report.brokerEpoch();
    return isCurrent ? report.disk() : DiskHealth.UNKNOWN;
  }

  /**
   * @param hasGoodDisk asked only for active brokers
   */
  private Takeover takeover(ClusterImage image, int brokerId, IntPredicate hasGoodDisk) {
    int possible = 0;
    int impossible = 0;
    for (TopicImage topic : image.topicsByName().values()) {
      int minIsr = minIsrOfTopic.applyAsInt(image, topic.name());
      for (PartitionImage partition : topic.partitions()) {
        if (!partition.replicas().contains(brokerId)) {
          continue;
        }
        long others =
            Stream.concat(partition.isr().stream(), partition.elr().stream())
                .filter(id -> id != brokerId && image.isActive(id) && hasGoodDisk.test(id))
                .count();
        if (others >= Math.min(minIsr, partition.replicas().size())) {
          possible++;
        } else {
          impossible++;
        }
      }
    }
    return new Takeover(possible, impossible);
  }
}
