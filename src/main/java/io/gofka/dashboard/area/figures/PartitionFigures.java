package io.gofka.dashboard.area.figures;

import io.gofka.dashboard.report.ReportedPartition;
import io.gofka.log.message.MeasurePartitions.Measured;
import io.gofka.log.replica.LeaderReplica.FollowerState;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/**
 * The section {@code partitions}. What has not changed keeps its objects, so that a comparison with
 * the previous section is quick.
 */
final class PartitionFigures {
  private final Map<String, Topic> topics = new HashMap<>();
  private PMap<String, Map<Integer, ReportedPartition>> section = HashTreePMap.empty();
  private int count;
  private int round;
  private int topicsInRound;

  private static final class Topic {
    private final UUID id;
    private final Map<Integer, Partition> partitions = new HashMap<>();
    private PMap<Integer, ReportedPartition> shown = HashTreePMap.empty();
    private int lastRound;

    Topic(UUID id) {
      this.id = id;
    }
  }

  private static final class Partition {
    private final Rate bytes = new Rate();
    private Rate records = new Rate();
    private Measured last;
    private double bytesPerSecond;
    private double recordsPerSecond;
  }

  /** The current state; never changes. */
  Map<String, Map<Integer, ReportedPartition>> section() {
    return section;
  }

  /** How many partitions it has. */
  int count() {
    return count;
  }

  /** All partitions will be measured from now on until {@link #endRound}. */
  void beginRound() {
    round++;
    topicsInRound = 0;
  }

  /** Forgets the topics that were not measured in this round. */
  void endRound() {
    if (topicsInRound < topics.size()) {
      topics
          .entrySet()
          .removeIf(
              entry -> {
                boolean gone = entry.getValue().lastRound != round;
                if (gone) {
                  section = section.minus(entry.getKey());
                  count -= entry.getValue().partitions.size();
                }
                return gone;
              });
    }
  }

  /**
   * A partition was measured.
   *
   * @param nowMs monotonic
   */
  void measured(Measured now, long nowMs) {
    String name = now.partition().topic();
    Topic topic = topics.get(name);
    if (topic == null || !topic.id.equals(now.partition().topicId())) {
      count -= topic == null ? 0 : topic.partitions.size();
      topic = new Topic(now.partition().topicId());
      topics.put(name, topic);
    }
    if (topic.lastRound != round) {
      topic.lastRound = round;
      topicsInRound++;
    }
    Partition partition = topic.partitions.get(now.partition().partition());
    if (partition == null) {
      partition = new Partition();
      topic.partitions.put(now.partition().partition(), partition);
      count++;
    }
    if (partition.last != null && now.logStartOffset() > partition.last.logEndOffset()) {
      partition.records = new Rate(); // A mirror skips the offsets that its source has deleted.
    }
    double bytesPerSecond = partition.bytes.next(now.appendedBytes(), nowMs);
    double recordsPerSecond = partition.records.next(now.logEndOffset(), nowMs);
    if (now.equals(partition.last)
        && bytesPerSecond == partition.bytesPerSecond
        && recordsPerSecond == partition.recordsPerSecond) {
      return;
    }
    partition.last = now;
    partition.bytesPerSecond = bytesPerSecond;
    partition.recordsPerSecond = recordsPerSecond;
    topic.shown = topic.shown.plus(now.partition().partition(), describe(partition));
    section = section.plus(name, topic.shown);
  }

  private static ReportedPartition describe(Partition partition) {
    Measured now = partition.last;
    Map<Integer, Long> followers = new LinkedHashMap<>();
    for (FollowerState follower : now.followers()) {
      if (follower.endOffset() >= 0) {
        followers.put(follower.brokerId(), follower.endOffset());
      }
    }
    return new ReportedPartition(
        now.logStartOffset(),
        now.logEndOffset(),
        now.highWatermark(),
        now.sizeBytes(),
        partition.bytesPerSecond,
        partition.recordsPerSecond,
        followers);
  }

  /** This broker doesn't lead the partition, or no more. */
  void notLed(String name, int index) {
    Topic topic = topics.get(name);
    if (topic == null || topic.partitions.remove(index) == null) {
      return;
    }
    count--;
    topic.shown = topic.shown.minus(index);
    if (topic.partitions.isEmpty()) {
      topics.remove(name);
      section = section.minus(name);
    } else {
      section = section.plus(name, topic.shown);
    }
  }
}
