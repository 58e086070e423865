package io.gofka.coordinator.group.table;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.message.DescribeGroups.Described;
import io.gofka.coordinator.group.message.GroupState;
import io.gofka.coordinator.group.message.ListGroups;
import io.gofka.coordinator.runtime.Retention;
import io.gofka.coordinator.runtime.Step;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A group that no member has joined: there are only committed offsets with its id, or nothing at
 * all. Consumers that choose their partitions themselves have such groups. Kafka lists them as
 * classic groups.
 */
public record SimpleGroup(String groupId) implements Group {
  @Override
  public String type() {
    return ListGroups.CLASSIC;
  }

  @Override
  public String stateName() {
    return GroupState.EMPTY.toString();
  }

  @Override
  public Optional<String> protocolType() {
    return Optional.empty();
  }

  @Override
  public boolean isEmpty() {
    return true;
  }

  @Override
  public boolean isBlank() {
    return true;
  }

  @Override
  public boolean mayExpire() {
    return true;
  }

  @Override
  public List<GroupRecord> tombstones() {
    return List.of();
  }

  @Override
  public Described describe() {
    return new Described(groupId, ErrorCode.NONE, "", GroupState.EMPTY, "", "", List.of());
  }

  @Override
  public void onCommit(Step<GroupRecord> step, CommitOffsets commit) {
    checkCommitInTransaction(commit); // Without members, the rules are the same.
  }

  @Override
  public void checkCommitInTransaction(CommitOffsets commit) {
    if (commit.generationId() >= 0) {
      throw new ApiException(ErrorCode.UNKNOWN_MEMBER_ID, "group " + groupId + " has no members");
    }
  }

  @Override
  public void checkOffsetDeletion() {}

  @Override
  public Optional<Set<String>> subscribedTopics() {
    return Optional.of(Set.of());
  }

  @Override
  public Optional<Retention.Since> emptySince() {
    return Optional.empty(); // The retention time of each offset begins with its commit.
  }

  @Override
  public void onLoaded(Step<GroupRecord> step) {}

  @Override
  public void onDue(Step<GroupRecord> step, GroupTimer timer) {}

  @Override
  public void report(Step<GroupRecord> step, String event) {
    step.report("Group " + groupId + " (without members): " + event);
  }
}
