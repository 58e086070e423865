package io.gofka.coordinator.group.share;

import io.gofka.common.GroupType;
import io.gofka.coordinator.group.epoch.EpochRecord;
import java.util.Optional;

/** The records that share groups have in addition to those of all {@link EpochGroup}s. */
public final class ShareRecords {
  private ShareRecords() {}

  /** A group without state in any partition has a tombstone. */
  public record StatePartitionsRecord(String groupId, Optional<StatePartitions> value)
      implements EpochRecord {
    @Override
    public GroupType type() {
      return GroupType.SHARE;
    }

    @Override
    public String text() {
      return value
          .map(state -> "topics with share state: " + state.topics().size())
          .orElse("no share state in any topic");
    }
  }

  /** The highest state epoch that was used. It belongs to no group, and is never deleted. */
  public record StateEpochRecord(int stateEpoch) implements EpochRecord {
    @Override
    public GroupType type() {
      return GroupType.SHARE;
    }

    @Override
    public String groupId() {
      return "";
    }

    @Override
    public Optional<Integer> value() {
      return Optional.of(stateEpoch);
    }

    @Override
    public String text() {
      return "highest state epoch of share groups: " + stateEpoch;
    }
  }
}
