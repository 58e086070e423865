package io.gofka.coordinator.group.epoch;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.coordinator.group.table.Group;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupTable;
import io.gofka.coordinator.runtime.Step;
import io.netty.buffer.ByteBufUtil;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds, creates and loads the groups of one kind in a {@link GroupTable}.
 *
 * @param <G> the class of these groups
 */
public final class EpochGroups<G extends EpochGroup<?, ?>> {
  private final GroupTable table;
  private final GroupType type;
  private final Class<G> groupClass;
  private final Function<String, G> newGroup;

  /**
   * @param newGroup makes a group without any state for an id
   */
  public EpochGroups(
      GroupTable table, GroupType type, Class<G> groupClass, Function<String, G> newGroup) {
    this.table = table;
    this.type = type;
    this.groupClass = groupClass;
    this.newGroup = newGroup;
  }

  /**
   * Applies a record of this kind. A value replaces a group of another kind; a tombstone leaves it
   * alone.
   */
  public void replay(EpochRecord record) {
    Optional<G> known = find(record.groupId());
    if (record.value().isPresent()) {
      G group = known.orElseGet(() -> newGroup.apply(record.groupId()));
      table.put(group);
      group.apply(record);
    } else if (known.isPresent() && record instanceof EpochRecord.GroupEpochRecord) {
      table.remove(record.groupId());
    } else {
      known.ifPresent(group -> group.apply(record));
    }
    table.changes().add(record.groupId());
  }

  public Optional<G> find(String groupId) {
    return table.find(groupId).filter(groupClass::isInstance).map(groupClass::cast);
  }

  /**
   * @throws ApiException GROUP_ID_NOT_FOUND when there is no such group of this kind
   */
  public G existing(String groupId) {
    return find(groupId).orElseThrow(() -> notFound(groupId));
  }

  /**
   * The group of a heartbeat. For a member that joins, it is created if there is none. Except for
   * share groups, it also takes the place of an empty group of another kind, and keeps its offsets.
   *
   * @throws ApiException GROUP_ID_NOT_FOUND when a group of another kind is in the way;
   *     UNKNOWN_MEMBER_ID when there is no group and the member doesn't join, so that it joins
   *     again
   */
  public G of(Step<GroupRecord> step, String groupId, MemberHeartbeat<?> beat) {
    step.checkRoom();
    if (!beat.joins() && find(groupId).isEmpty()) {
      throw new ApiException(
          ErrorCode.UNKNOWN_MEMBER_ID,
          "there is no " + type + " group " + groupId + " with member " + beat.memberId());
    }
    return findOrCreate(step, groupId);
  }

  /** The group with this id; it is created as for a member that joins. */
  public G findOrCreate(Step<GroupRecord> step, String groupId) {
    Optional<G> known = find(groupId);
    if (known.isPresent()) {
      return known.get();
    }
    if (ByteBufUtil.utf8Bytes(groupId) > RecordSizes.MAX_ID_BYTES) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "the group id has more than " + RecordSizes.MAX_ID_BYTES + " bytes");
    }
    Optional<Group> other = table.find(groupId);
    boolean inTheWay =
        type == GroupType.SHARE
            ? isTaken(groupId)
            : other.filter(group -> !group.mayBeReplaced()).isPresent();
    if (inTheWay) {
      throw notFound(groupId);
    }
    table.admit(step, groupId);
    List<GroupRecord> records = new ArrayList<>(other.map(Group::tombstones).orElse(List.of()));
    EpochRecords<?, ?> make = new EpochRecords<>(type, groupId);
    records.add(make.groupEpoch(EpochGroup.FIRST_EPOCH, 0));
    records.add(make.targetEpoch(EpochGroup.FIRST_EPOCH, step.timestampMs()));
    step.commit(records, later -> {});
    return existing(groupId);
  }

  private boolean isTaken(String groupId) {
    return table.find(groupId).isPresent() || table.hasOffsets(groupId);
  }

  /** Kafka's tools read the first sentence. */
  private ApiException notFound(String groupId) {
    // Offsets without a group count as a classic group.
    String actual = table.find(groupId).map(Group::type).orElse(GroupType.CLASSIC.toString());
    String text =
        isTaken(groupId)
            ? " is not a " + type + " group. It is a " + actual + " group."
            : " not found.";
    return new ApiException(ErrorCode.GROUP_ID_NOT_FOUND, "Group " + groupId + text);
  }
}
