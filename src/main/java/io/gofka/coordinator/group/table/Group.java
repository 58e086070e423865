package io.gofka.coordinator.group.table;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.message.DescribeGroups.Described;
import io.gofka.coordinator.group.message.FetchOffsets;
import io.gofka.coordinator.group.message.FollowGroups.News;
import io.gofka.coordinator.group.message.ListGroups;
import io.gofka.coordinator.group.message.ListGroups.Listed;
import io.gofka.coordinator.group.story.Observed;
import io.gofka.coordinator.runtime.Retention;
import io.gofka.coordinator.runtime.Step;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * A group of any kind, with all that {@link GroupCoordinator} needs to keep its offsets, to list,
 * describe and delete it, and to run its timers. How members join and how partitions are assigned
 * differs between the kinds, and isn't part of this interface.
 */
public interface Group {
  String groupId();

  /** The protocol that the members use, in Kafka's words: {@code classic}, for example. */
  String type();

  /** The state as Kafka's tools write it: {@code Stable}, for example. */
  String stateName();

  /** What the members are, {@code consumer} for example; empty when that isn't known. */
  Optional<String> protocolType();

  /** Whether it has no members, so that it may be deleted. */
  boolean isEmpty();

  /**
   * Whether the group can be dropped from memory without loss: it has no members, and no record of
   * the group itself is in the log. It may have offsets.
   */
  boolean isBlank();

  /** Whether the group may be deleted when the last of its offsets has expired. */
  boolean mayExpire();

  /** Whether a group of another kind may take its place, and its offsets. */
  default boolean mayBeReplaced() {
    return isEmpty() && !type().equals(GroupType.SHARE.toString());
  }

  /** The records that delete the group itself, without its offsets. */
  List<GroupRecord> tombstones();

  // ---- what administrators ask

  /** Whether the group passes the filters of ListGroups. */
  default boolean matches(ListGroups wanted) {
    return (wanted.states().isEmpty()
            || wanted.states().contains(stateName().toLowerCase(Locale.ROOT)))
        && (wanted.types().isEmpty() || wanted.types().contains(type()));
  }

  default Listed listed() {
    return new Listed(groupId(), protocolType().orElse(""), stateName(), type());
  }

  /**
   * The answer to DescribeGroups, which knows the classic protocol only; the other kinds have
   * requests of their own.
   *
   * @throws ApiException GROUP_ID_NOT_FOUND when the group uses another protocol
   */
  default Described describe() {
    throw new ApiException(
        ErrorCode.GROUP_ID_NOT_FOUND, "Group " + groupId() + " is not a classic group.");
  }

  /** How many members it has. */
  default int size() {
    return 0;
  }

  /** An estimate of the memory of all that the group holds, apart from its offsets. */
  default long heapBytes() {
    return 0;
  }

  /** What happened to its members lately, the oldest first; a bounded number. */
  default List<News> news() {
    return List.of();
  }

  /** The group for the stories of its rebalances; empty if it can't have members. */
  default Optional<Observed> observed() {
    return Optional.empty();
  }

  // ---- offsets

  /**
   * Checks whether a client may commit these offsets for the group. If the client is a member, this
   * also extends its session.
   *
   * @throws ApiException when the request names a member, a generation or an epoch that the group
   *     doesn't have, or none although it has members
   */
  void onCommit(Step<GroupRecord> step, CommitOffsets commit);

  /**
   * Checks whether a producer may commit these offsets for the group within a transaction. It need
   * not name a member, and it doesn't extend a member's session.
   *
   * @throws ApiException when the request names a member, a generation or an epoch that the group
   *     doesn't have
   */
  void checkCommitInTransaction(CommitOffsets commit);

  /**
   * Checks whether a client may fetch the group's offsets.
   *
   * @throws ApiException when the request names a member or an epoch that the group doesn't have
   */
  default void checkFetch(FetchOffsets.Query query) {}

  /**
   * Checks whether offsets of the group may be deleted, apart from those in {@link
   * #subscribedTopics}.
   *
   * @throws ApiException NON_EMPTY_GROUP
   */
  void checkOffsetDeletion();

  /** The topics to which members subscribe; empty when that is unknown. */
  Optional<Set<String>> subscribedTopics();

  /** The topics whose offsets must not expire; empty when no offset may expire. */
  default Optional<Set<String>> topicsInUse() {
    return subscribedTopics();
  }

  /**
   * Since when the group has had no members; empty when it has some, or when that is unknown. The
   * retention time of its offsets begins then, otherwise with their commit.
   */
  Optional<Retention.Since> emptySince();

  // ---- events

  /** The log has been loaded: the sessions of the members begin. */
  void onLoaded(Step<GroupRecord> step);

  /** One of the group's timers has fired. */
  void onDue(Step<GroupRecord> step, GroupTimer timer);

  /**
   * How long one of the group's timers has to run although time was skipped, so that members who
   * are alive can show it.
   */
  default long patienceMs(GroupTimer timer) {
    return 0;
  }

  /** Writes a line about this group to the node's log file. */
  void report(Step<GroupRecord> step, String event);
}
