package io.gofka.dashboard.area.group;

import io.gofka.common.TopicPartition;
import io.gofka.dashboard.call.Caller;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A group, and how far it is behind. Its position is what it has committed: a consumer that commits
 * every five seconds is up to five seconds behind although it keeps up. {@code steadyMs} leaves
 * that out.
 *
 * @param state in Kafka's words, such as {@code Stable}
 * @param protocol what the members are, such as {@code consumer}; empty when there is none
 * @param records not read yet, in all partitions
 * @param behindMs age of the oldest of them; 0 when there are none
 * @param steadyMs the least that it was behind in the last seconds
 * @param readsPerSecond records, lately; as it was when it has stopped reading, 0 when unknown
 * @param exact false while a part of {@code behindMs} is an estimate
 * @param trouble why records don't reach it
 */
public record GroupLag(
    String group,
    String state,
    String protocol,
    int members,
    long records,
    long behindMs,
    long steadyMs,
    double readsPerSecond,
    boolean exact,
    Trend trend,
    Optional<GroupTrouble> trouble,
    SortedMap<TopicPartition, PartitionLag> partitions,
    Known known) {

  /** What a polled cluster has told. A node estimates what it lacks. */
  public enum Known {
    RECORDS_AND_AGE,
    /** The time of a waiting record is unknown. */
    RECORDS,
    /** Offsets or log ends are missing, so both figures are too small. */
    NOTHING
  }

  /** Where it is going. */
  public enum Trend {
    NO_MEMBERS("no members"),
    /** Its members get new partitions. */
    REBALANCING("rebalancing"),
    KEEPING_UP("keeping up"),
    CATCHING_UP("catching up"),
    /** Neither better nor worse. */
    BEHIND("behind"),
    FALLING_BEHIND("falling behind"),
    /** See {@link Known}. */
    UNKNOWN("lag unknown");

    private final String word;

    Trend(String word) {
      this.word = word;
    }

    /** For people. */
    public String word() {
      return word;
    }
  }

  /**
   * The same in one partition.
   *
   * @param offset of the next record that the group reads
   * @param committedMs when it was committed
   * @param end offset behind the last record that consumers can read
   */
  public record PartitionLag(
      long offset,
      long committedMs,
      long start,
      long end,
      long records,
      long behindMs,
      boolean exact) {
    PartitionLag asEstimate() {
      return new PartitionLag(offset, committedMs, start, end, records, behindMs, false);
    }
  }

  public GroupLag {
    partitions = Collections.unmodifiableSortedMap(new TreeMap<>(partitions));
  }

  public boolean knowsRecords() {
    return known != Known.NOTHING;
  }

  public boolean knowsAge() {
    return known == Known.RECORDS_AND_AGE;
  }

  /** Whether it has lost its members while records arrive, or has a partition without an owner. */
  public boolean leavesRecordsUnread() {
    return trouble.filter(known -> known.kind() != GroupTrouble.Kind.MISSING_TOPIC).isPresent();
  }

  /**
   * Its figures are sums over its topics, so the caller must be allowed to describe all of them.
   */
  public boolean isSeenBy(Caller caller) {
    return !caller.isLoggedIn()
        || (caller.seesGroup(group)
            && partitions.keySet().stream()
                .map(TopicPartition::topic)
                .distinct()
                .allMatch(caller::seesTopic));
  }
}
