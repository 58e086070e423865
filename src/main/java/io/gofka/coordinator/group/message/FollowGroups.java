package io.gofka.coordinator.group.message;

import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.story.Unowned;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Asks for the groups of this broker that have changed since the last request. For one reader in
 * the process. Answered with one {@link Part} for each partition of {@code __consumer_offsets}.
 *
 * @param begins whether this is the first request, which also gets the groups that don't change
 * @param atMost number of groups in each part; the next request gets the others
 */
public record FollowGroups(boolean begins, int atMost) {
  /** No more requests will come: changes needn't be remembered any more. */
  public static final FollowGroups END = new FollowGroups(false, 0);

  /**
   * The groups of one partition.
   *
   * @param coordinator stands for what was loaded of the partition. Groups of a coordinator that is
   *     no longer in the answer are coordinated elsewhere, or are told again by a new one
   * @param gone ids of groups that don't exist any more
   */
  public record Part(Object coordinator, List<Followed> changed, List<String> gone) {
    public Part {
      changed = List.copyOf(changed);
      gone = List.copyOf(gone);
    }
  }

  /**
   * A group as it is now.
   *
   * @param protocolType {@code consumer} for example; empty when there is none
   * @param offsets without topics to which the members no longer subscribe
   * @param news what happened to its members, the oldest first; a bounded number
   * @param unowned what its members subscribe to and don't read
   * @param emptySinceMs wall clock at which its last member left; empty when it has members, or
   *     that is unknown
   */
  public record Followed(
      String groupId,
      String type,
      String state,
      String protocolType,
      int members,
      Map<TopicPartition, Committed> offsets,
      List<News> news,
      Unowned unowned,
      Optional<Long> emptySinceMs) {
    public Followed {
      offsets = Map.copyOf(offsets);
      news = List.copyOf(news);
    }
  }

  /**
   * @param timestampMs wall clock of the commit
   * @param topicId zero when unknown
   */
  public record Committed(long offset, long timestampMs, UUID topicId) {}

  /**
   * @param timestampMs wall clock
   * @param text as in the node's log file
   */
  public record News(long timestampMs, String text) {}
}
