package io.gofka.coordinator.group.epoch;

import io.gofka.common.GroupType;
import io.gofka.coordinator.group.epoch.EpochRecord.CurrentRecord;
import io.gofka.coordinator.group.epoch.EpochRecord.GroupEpoch;
import io.gofka.coordinator.group.epoch.EpochRecord.GroupEpochRecord;
import io.gofka.coordinator.group.epoch.EpochRecord.ProfileRecord;
import io.gofka.coordinator.group.epoch.EpochRecord.TargetEpoch;
import io.gofka.coordinator.group.epoch.EpochRecord.TargetEpochRecord;
import io.gofka.coordinator.group.epoch.EpochRecord.TargetRecord;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Makes the records of one group. */
public record EpochRecords<P extends Profile, U>(GroupType type, String groupId) {
  public EpochRecord groupEpoch(int epoch, long inputHash) {
    return new GroupEpochRecord(type, groupId, Optional.of(new GroupEpoch(epoch, inputHash)));
  }

  public EpochRecord targetEpoch(int epoch, long timestampMs) {
    return new TargetEpochRecord(type, groupId, Optional.of(new TargetEpoch(epoch, timestampMs)));
  }

  public EpochRecord profile(String memberId, P profile) {
    return new ProfileRecord<>(type, groupId, memberId, Optional.of(profile));
  }

  public EpochRecord target(String memberId, Set<U> target) {
    return new TargetRecord<>(type, groupId, memberId, Optional.of(target));
  }

  public EpochRecord current(String memberId, Current<U> current) {
    return new CurrentRecord<>(type, groupId, memberId, Optional.of(current));
  }

  public List<EpochRecord> memberTombstones(String memberId) {
    return List.of(
        new CurrentRecord<U>(type, groupId, memberId, Optional.empty()),
        new TargetRecord<U>(type, groupId, memberId, Optional.empty()),
        new ProfileRecord<P>(type, groupId, memberId, Optional.empty()));
  }

  public List<EpochRecord> groupTombstones() {
    return List.of(
        new TargetEpochRecord(type, groupId, Optional.empty()),
        new GroupEpochRecord(type, groupId, Optional.empty()));
  }
}
