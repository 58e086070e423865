package io.gofka.coordinator.group.epoch;

import io.gofka.common.GroupType;
import io.gofka.coordinator.group.story.StoryText;
import io.gofka.coordinator.group.table.GroupRecord;
import java.util.Optional;
import java.util.Set;

/**
 * A record of a consumer, share or streams group. An empty value is a tombstone. The five records
 * here exist for each kind, with keys of their own; a kind may add others.
 */
public interface EpochRecord extends GroupRecord {
  GroupType type();

  Optional<?> value();

  /** What it is about within its group, for people; empty for the group as a whole. */
  default String subject() {
    return "";
  }

  /** What it says, for people. */
  default String text() {
    return value().map(String::valueOf).orElse("deleted");
  }

  /** A record about one member. */
  interface MemberRecord extends EpochRecord {
    String memberId();

    @Override
    default String subject() {
      return memberId();
    }
  }

  /**
   * @param inputHash of what the latest target assignment was computed from, apart from the members
   */
  record GroupEpoch(int epoch, long inputHash) {}

  /**
   * @param epoch the group epoch for which the target assignment was computed
   * @param timestampMs wall clock
   */
  record TargetEpoch(int epoch, long timestampMs) {}

  /** Its tombstone deletes the group. */
  record GroupEpochRecord(GroupType type, String groupId, Optional<GroupEpoch> value)
      implements EpochRecord {
    @Override
    public String text() {
      return value.map(group -> type + " group, epoch " + group.epoch()).orElse("group deleted");
    }
  }

  record TargetEpochRecord(GroupType type, String groupId, Optional<TargetEpoch> value)
      implements EpochRecord {
    @Override
    public String text() {
      return value
          .map(target -> "target assignment of epoch " + target.epoch())
          .orElse("target assignment deleted");
    }
  }

  /** Its tombstone deletes the member. */
  record ProfileRecord<P extends Profile>(
      GroupType type, String groupId, String memberId, Optional<P> value) implements MemberRecord {
    @Override
    public String text() {
      return value
          .map(Profile::client)
          .map(client -> "member: client " + client.clientId() + " at " + client.clientHost())
          .orElse("member removed");
    }
  }

  record TargetRecord<U>(GroupType type, String groupId, String memberId, Optional<Set<U>> value)
      implements MemberRecord {
    @Override
    public String text() {
      return value
          .map(target -> "target: " + StoryText.units(type, target.size()))
          .orElse("target deleted");
    }
  }

  record CurrentRecord<U>(
      GroupType type, String groupId, String memberId, Optional<Current<U>> value)
      implements MemberRecord {
    @Override
    public String text() {
      return value
          .map(
              current ->
                  "member epoch "
                      + current.memberEpoch()
                      + ": has "
                      + StoryText.units(type, current.assigned().size())
                      + (current.revoking().isEmpty()
                          ? ""
                          : ", gives up " + current.revoking().size()))
          .orElse("assignment deleted");
    }
  }
}
