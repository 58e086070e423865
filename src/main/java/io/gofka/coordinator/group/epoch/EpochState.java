package io.gofka.coordinator.group.epoch;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;
import io.gofka.coordinator.group.epoch.DescribedEpochGroup.DescribedMember;
import io.gofka.coordinator.group.epoch.EpochRecord.CurrentRecord;
import io.gofka.coordinator.group.epoch.EpochRecord.GroupEpoch;
import io.gofka.coordinator.group.epoch.EpochRecord.GroupEpochRecord;
import io.gofka.coordinator.group.epoch.EpochRecord.ProfileRecord;
import io.gofka.coordinator.group.epoch.EpochRecord.TargetEpoch;
import io.gofka.coordinator.group.epoch.EpochRecord.TargetEpochRecord;
import io.gofka.coordinator.group.epoch.EpochRecord.TargetRecord;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.message.FetchOffsets;
import io.gofka.coordinator.group.table.Group;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.runtime.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * What the records of an {@link EpochGroup} say, and the answers that follow from that alone.
 *
 * @param <P> the profile of a member
 * @param <U> what is assigned; comparable
 */
public abstract class EpochState<P extends Profile, U> implements Group {
  private final EpochRecords<P, U> records;
  private final Members<P, U> members = new Members<>();
  private GroupEpoch groupEpoch = new GroupEpoch(0, 0);
  private TargetEpoch targetEpoch = new TargetEpoch(0, 0);

  EpochState(GroupType type, String groupId) {
    this.records = new EpochRecords<>(type, groupId);
  }

  /** Applies a record of this group. A kind that has records of its own overrides this. */
  @SuppressWarnings("unchecked") // The records of a kind of group have its profiles and units.
  protected void apply(EpochRecord record) {
    switch (record) {
      case GroupEpochRecord group -> group.value().ifPresent(value -> groupEpoch = value);
      case TargetEpochRecord target -> target.value().ifPresent(value -> targetEpoch = value);
      case ProfileRecord<?> profile -> members.apply((ProfileRecord<P>) profile);
      case TargetRecord<?> target -> members.apply((TargetRecord<U>) target);
      case CurrentRecord<?> current -> members.apply((CurrentRecord<U>) current);
      default -> {} // The records that a kind of group adds.
    }
  }

  /** The unit that a member needs to commit this offset with an older epoch. */
  protected abstract Optional<U> unitOf(CommitOffsets.Offset offset);

  public final EpochRecords<P, U> records() {
    return records;
  }

  /**
   * @param assigned the units that a member is said to have
   */
  public final List<DescribedMember<P, U>> describedMembers(Function<Current<U>, Set<U>> assigned) {
    return members.all().stream()
        .map(
            member ->
                new DescribedMember<>(
                    member.memberId(),
                    member.epoch(),
                    member.profile(),
                    assigned.apply(member.current()),
                    member.target()))
        .toList();
  }

  public final Members<P, U> members() {
    return members;
  }

  public final int groupEpoch() {
    return groupEpoch.epoch();
  }

  /** The group epoch for which the target assignment was computed. */
  public final int targetEpoch() {
    return targetEpoch.epoch();
  }

  final long savedInputHash() {
    return groupEpoch.inputHash();
  }

  /** Wall clock. For an empty group, when its last member was removed. */
  final long targetTimestampMs() {
    return targetEpoch.timestampMs();
  }

  public final boolean needsTarget() {
    return groupEpoch() != targetEpoch();
  }

  /** Whether all members have reached the target of the group epoch. */
  public final boolean isSettled() {
    return !needsTarget()
        && members.all().stream().allMatch(member -> member.hasReached(targetEpoch()));
  }

  /** Whether the next step towards its target is the member's own, and not that of another one. */
  final boolean waitsFor(Member<?, U> member) {
    Current.State state = member.current().state();
    return state == Current.State.UNREVOKED
        || (state == Current.State.STABLE && !needsTarget() && member.epoch() != targetEpoch());
  }

  @Override
  public final String groupId() {
    return records.groupId();
  }

  @Override
  public final String type() {
    return records.type().toString();
  }

  @Override
  public String stateName() {
    if (isEmpty()) {
      return "Empty";
    }
    if (needsTarget()) {
      return "Assigning";
    }
    return isSettled() ? "Stable" : "Reconciling";
  }

  @Override
  public Optional<String> protocolType() {
    return Optional.of(type());
  }

  @Override
  public final int size() {
    return members.size();
  }

  @Override
  public final boolean isEmpty() {
    return members.size() == 0;
  }

  @Override
  public final boolean isBlank() {
    return false;
  }

  @Override
  public boolean mayExpire() {
    return isEmpty();
  }

  /** A kind that has records of its own puts their tombstones before these. */
  @Override
  public List<GroupRecord> tombstones() {
    List<GroupRecord> tombstones = new ArrayList<>();
    members.all().forEach(member -> tombstones.addAll(records.memberTombstones(member.memberId())));
    tombstones.addAll(records.groupTombstones());
    return tombstones;
  }

  // ---- offsets

  @Override
  public void onCommit(Step<GroupRecord> step, CommitOffsets commit) {
    if (!commit.knowsMemberEpochs() && members.find(commit.memberId()).isPresent()) {
      throw new ApiException(
          ErrorCode.UNSUPPORTED_VERSION,
          "member " + commit.memberId() + " needs OffsetCommit version 9 or later");
    }
    commits().check(commit, ErrorCode.STALE_MEMBER_EPOCH);
  }

  @Override
  public void checkCommitInTransaction(CommitOffsets commit) {
    if (commit.namesMember()) {
      commits()
          .check(
              commit,
              commit.knowsMemberEpochs() && knowsEpochs(commit.memberId())
                  ? ErrorCode.STALE_MEMBER_EPOCH
                  : ErrorCode.ILLEGAL_GENERATION);
    }
  }

  /** False for a member of the classic protocol, which has generations. */
  protected boolean knowsEpochs(String memberId) {
    return true;
  }

  @Override
  public void checkFetch(FetchOffsets.Query query) {
    query
        .asker()
        .ifPresent(
            asker ->
                commits()
                    .check(
                        asker,
                        knowsEpochs(asker.memberId())
                            ? ErrorCode.STALE_MEMBER_EPOCH
                            : ErrorCode.ILLEGAL_GENERATION));
  }

  @Override
  public void checkOffsetDeletion() {}

  private MemberCommits<U> commits() {
    return new MemberCommits<>(members, this::unitOf);
  }

  @Override
  public long heapBytes() {
    return members().all().stream().mapToLong(Member::heapBytes).sum();
  }
}
