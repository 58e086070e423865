package io.gofka.coordinator.group;

import static io.gofka.coordinator.group.CoordinatorDriver.GROUP;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.message.DeleteOffsets;
import io.gofka.coordinator.group.message.JoinGroupResult;
import io.gofka.coordinator.group.message.ListGroups;
import io.gofka.coordinator.group.table.Group;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupRecord.GroupMetadataRecord;
import io.gofka.coordinator.group.table.GroupRecord.OffsetRecord;
import io.gofka.coordinator.group.table.GroupTimer;
import io.gofka.coordinator.runtime.Retention;
import io.gofka.coordinator.runtime.Step;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What groups that don't use the classic protocol have in common with those that do. */
class OtherGroupsTest {
  private static final String MEMBER = "member";
  private static final int MEMBER_EPOCH = 7;

  private final CoordinatorDriver world = new CoordinatorDriver();
  private final EpochGroup group = new EpochGroup();

  /** A group whose one member subscribes to the topic {@code t}, and commits with an epoch. */
  private static final class EpochGroup implements Group {
    private boolean empty;

    @Override
    public String groupId() {
      return GROUP;
    }

    @Override
    public String type() {
      return "consumer";
    }

    @Override
    public String stateName() {
      return empty ? "Empty" : "Reconciling";
    }

    @Override
    public Optional<String> protocolType() {
      return Optional.of("consumer");
    }

    @Override
    public boolean isEmpty() {
      return empty;
    }

    @Override
    public boolean isBlank() {
      return false;
    }

    @Override
    public boolean mayExpire() {
      return empty;
    }

    @Override
    public List<GroupRecord> tombstones() {
      return List.of(GroupMetadataRecord.tombstone(GROUP));
    }

    @Override
    public void onCommit(Step<GroupRecord> step, CommitOffsets commit) {
      if (!commit.memberId().equals(MEMBER)) {
        throw new ApiException(ErrorCode.UNKNOWN_MEMBER_ID, commit.memberId());
      }
      if (commit.generationId() != MEMBER_EPOCH) {
        throw new ApiException(ErrorCode.STALE_MEMBER_EPOCH, "epoch " + commit.generationId());
      }
    }

    @Override
    public void checkCommitInTransaction(CommitOffsets commit) {}

    @Override
    public void checkOffsetDeletion() {}

    @Override
    public Optional<Set<String>> subscribedTopics() {
      return Optional.of(empty ? Set.of() : Set.of("t"));
    }

    @Override
    public Optional<Retention.Since> emptySince() {
      return Optional.empty();
    }

    @Override
    public void onLoaded(Step<GroupRecord> step) {}

    @Override
    public void onDue(Step<GroupRecord> step, GroupTimer timer) {}

    @Override
    public void report(Step<GroupRecord> step, String event) {
      step.report("Group " + GROUP + ": " + event);
    }
  }

  @BeforeEach
  void start() {
    world.core().add(group);
  }

  @Test
  void groupIsListedWithItsStateAndType() {
    List<ListGroups.Listed> listed =
        List.of(new ListGroups.Listed(GROUP, "consumer", "Reconciling", "consumer"));
    assertEquals(listed, world.core().list(new ListGroups(Set.of(), Set.of())));
    assertEquals(listed, world.core().list(new ListGroups(Set.of("reconciling"), Set.of())));
    assertEquals(listed, world.core().list(new ListGroups(Set.of(), Set.of("consumer"))));
    assertEquals(List.of(), world.core().list(new ListGroups(Set.of("stable"), Set.of())));
    assertEquals(List.of(), world.core().list(new ListGroups(Set.of(), Set.of("classic"))));
  }

  // KIP-1043: each kind of group has a request of its own to be described with.
  @Test
  void groupIsNotFoundByTheRequestForClassicGroups() {
    assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, world.describe().error());
    assertEquals("Group group is not a classic group.", world.describe().errorMessage());
  }

  @Test
  void membersOfTheClassicProtocolAreRefused() {
    JoinGroupResult joined = world.joined(world.join(Joins.newcomer().toJoin()));
    assertEquals(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, joined.error());
    assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, world.heartbeat(MEMBER_EPOCH, MEMBER));
    assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, world.leave(MEMBER));
  }

  @Test
  void groupSaysWhoMayCommitOffsets() {
    assertEquals(ErrorCode.NONE, world.commit("t", 5, MEMBER_EPOCH, MEMBER));
    assertEquals(ErrorCode.STALE_MEMBER_EPOCH, world.commit("t", 6, MEMBER_EPOCH - 1, MEMBER));
    assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, world.commit("t", 6, MEMBER_EPOCH, "other"));
    assertEquals(5, world.committed("t"));
  }

  @Test
  void offsetsOfSubscribedTopicsAreKept() {
    world.commit("t", 5, MEMBER_EPOCH, MEMBER);
    world.commit("u", 5, MEMBER_EPOCH, MEMBER);
    DeleteOffsets.Result deleted =
        world.answer(world.deleteOffsets("t"), DeleteOffsets.Result.class);
    assertEquals(List.of(ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC), deleted.partitions());
    world.advance(2 * CoordinatorDriver.SETTINGS.offsetsRetentionMs());
    assertEquals(5, world.committed("t"));
    assertEquals(-1, world.committed("u"));
  }

  @Test
  void groupIsDeletedWithItsOffsetsOnceItHasNoMembers() {
    world.commit("t", 5, MEMBER_EPOCH, MEMBER);
    assertEquals(ErrorCode.NON_EMPTY_GROUP, world.answer(world.deleteGroup(), ErrorCode.class));
    group.empty = true;
    assertEquals(ErrorCode.NONE, world.answer(world.deleteGroup(), ErrorCode.class));
    assertEquals(
        List.of(
            OffsetRecord.tombstone(GROUP, new TopicPartition("t", 0)),
            GroupMetadataRecord.tombstone(GROUP)),
        world.log().subList(1, world.log().size()));
    assertEquals("Group group not found.", world.describe().errorMessage());
  }
}
