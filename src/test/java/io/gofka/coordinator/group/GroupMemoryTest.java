package io.gofka.coordinator.group;

import static io.gofka.common.ErrorCode.NONE;
import static io.gofka.common.ErrorCode.POLICY_VIOLATION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.runtime.HeapUse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A group that exists can't grow beyond the coordinator's memory, and goes on working at the limit.
 */
class GroupMemoryTest {
  private static final int LIMIT_BYTES = 100_000;

  private final CoordinatorDriver world = new CoordinatorDriver();

  @BeforeEach
  void createGroup() {
    world.topic("t", 1_000);
    world.limitMemory(LIMIT_BYTES);
    assertEquals(NONE, commit("", 0));
  }

  private static CommitOffsets offsets(long offset, String metadata, int... partitions) {
    var offsets =
        IntStream.of(partitions)
            .mapToObj(index -> new TopicPartition("t", index))
            .map(partition -> new CommitOffsets.Offset(partition, Uuids.ZERO, offset, -1, metadata))
            .toList();
    return new CommitOffsets(
        CoordinatorDriver.GROUP, -1, "", Optional.empty(), OptionalLong.empty(), offsets);
  }

  private ErrorCode commit(String metadata, int partition) {
    return world.codes(world.commit(offsets(1, metadata, partition))).get(0);
  }

  private ErrorCode commitInTransaction(int producerId, int partition) {
    return world
        .codes(world.commit(new TestProducer(producerId, 0).sends(offsets(1, "", partition))))
        .get(0);
  }

  private static void assertRefusedBetween(int least, int most, IntFunction<ErrorCode> request) {
    int accepted = 0;
    while (accepted <= most && request.apply(accepted) != POLICY_VIOLATION) {
      accepted++;
    }
    assertTrue(accepted >= least && accepted <= most, accepted + " were accepted");
  }

  private void fill() {
    assertRefusedBetween(200, 500, partition -> commit("", partition));
  }

  @Test
  void furtherPartitionsAreRefusedWhileExistingOffsetsChange() {
    fill();
    world.failOver();
    assertEquals(
        List.of(POLICY_VIOLATION, NONE), world.codes(world.commit(offsets(7, "longer", 999, 0))));
    assertEquals(7, world.committed("t"));
    assertEquals(POLICY_VIOLATION, commitInTransaction(1, 999));
  }

  @Test
  void offsetsCountWhileTheyWaitForTheLog() {
    world.holdAppends();
    assertRefusedBetween(
        100,
        500,
        partition -> {
          long request = world.commit(offsets(1, "", partition));
          return world.answered(request) ? world.codes(request).get(0) : NONE;
        });
  }

  @Test
  void metadataOfExistingOffsetsIsLimited() {
    fill();
    assertRefusedBetween(2, 3, partition -> commit("€".repeat(4_000), partition));
    assertEquals(NONE, commit("€".repeat(4_000), 0));
  }

  @Test
  void offsetsOfOpenTransactionsAreLimitedAlsoAfterALoad() {
    assertRefusedBetween(100, 300, producerId -> commitInTransaction(producerId, 0));
    world.failOver();
    assertEquals(POLICY_VIOLATION, commitInTransaction(999, 0));
  }

  @Test
  void transactionsAndMembersGoOnInACoordinatorThatHasLoadedMoreThanItsLimit() {
    fill();
    world.limitMemory(LIMIT_BYTES / 2);
    for (int i = 0; i < 500; i++) {
      assertEquals(NONE, commitInTransaction(1, 0));
      world.endTransaction(new TestProducer(1, 0).commits());
    }
    assertEquals(NONE, world.joined(world.join(Joins.newcomer().toJoin())).error());
  }

  @Test
  void membersCountWithTheirMetadata() {
    assertRefusedBetween(
        8,
        12,
        number -> {
          long request = world.join(Joins.newcomer().wanting("m".repeat(10_000)).toJoin());
          return world.answered(request) ? world.joined(request).error() : NONE;
        });
  }

  @Test
  void assignmentThatDoesNotFitIsRefused() {
    String leader = world.joined(world.join(Joins.newcomer().toJoin())).memberId();
    var large = Joins.sync(1, leader, Map.of(leader, "a".repeat(2 * LIMIT_BYTES)));
    assertEquals(POLICY_VIOLATION, world.synced(world.sync(large)).error());
    assertEquals(
        NONE, world.synced(world.sync(Joins.sync(1, leader, Map.of(leader, "a")))).error());
  }

  @Test
  void deletedGroupGivesAllItsMemoryBack() {
    fill();
    commit("metadata", 0);
    commitInTransaction(1, 0);
    world.deleteGroup();
    assertEquals(HeapUse.NONE, world.core().heapUse());
  }

  private ErrorCode commitToGroup(int number) {
    var commit =
        new CommitOffsets(
            "g" + number,
            -1,
            "",
            Optional.empty(),
            OptionalLong.empty(),
            offsets(1, "", 0).offsets());
    return world.codes(world.commit(commit)).get(0);
  }

  @Test
  void groupWithOnlyAnOffsetCountsAbout600Bytes() {
    assertRefusedBetween(LIMIT_BYTES / 620, LIMIT_BYTES / 600, this::commitToGroup);
  }

  @Test
  void groupWithOnlyOffsetsGrowsWithItsFirstMember() {
    fill();
    world.limitMemory(12_000); // The reserve has room for the member, but not for the group.
    assertEquals(POLICY_VIOLATION, world.joined(world.join(Joins.newcomer().toJoin())).error());
    world.limitMemory(LIMIT_BYTES);
    assertEquals(NONE, world.joined(world.join(Joins.newcomer().toJoin())).error());
    assertTrue(world.core().heapUse().extensionBytes() >= 2_000);
  }
}
