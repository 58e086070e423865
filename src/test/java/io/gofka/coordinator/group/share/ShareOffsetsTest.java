package io.gofka.coordinator.group.share;

import static io.gofka.coordinator.group.share.ShareWorld.assertRefused;
import static io.gofka.coordinator.group.share.ShareWorld.partitions;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.CoordinatorDriver;
import io.gofka.coordinator.group.epoch.EpochRecord;
import io.gofka.coordinator.group.share.DescribeShareOffsets.Offset;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.runtime.Effect;
import io.gofka.coordinator.share.state.ShareState;
import io.gofka.coordinator.share.state.StateOperation;
import io.gofka.log.message.FindEndOffsets.EndOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ShareOffsetsTest {
  private static final int COMMIT_TIMEOUT_MS = 5_000;

  private final ShareWorld world = new ShareWorld(Map.of());
  private final CoordinatorDriver driver = world.driver;
  private final UUID topicId = driver.topic("t", 2);
  private final PartitionId first = new PartitionId(topicId, 0);
  private final PartitionId second = new PartitionId(topicId, 1);

  /** An empty group that has consumed the first partition up to offset 50. */
  private void consumeAndLeave() {
    world.settle("a", "t");
    world.consumed(first, 50, 0);
    world.leave("a");
  }

  private AlterShareOffsets.Result altered(long requestId) {
    return driver.answer(requestId, AlterShareOffsets.Result.class);
  }

  private long startOffset(PartitionId partition) {
    return world.stored.get(partition).startOffset();
  }

  @Test
  void alteringCreatesTheGroupAndItsFirstMemberKeepsTheOffsets() {
    PartitionId missing = new PartitionId(topicId, 2);
    long request = world.alter(Map.of(first, 7L, second, -2L, missing, 0L));
    assertFalse(driver.answered(request));
    world.serve();
    assertEquals(
        Map.of(second, ErrorCode.INVALID_REQUEST, missing, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION),
        altered(request).failed());

    assertEquals(partitions(topicId, 2), world.settle("a", "t"));
    assertEquals(List.of(7L, 0L), List.of(startOffset(first), startOffset(second)));
  }

  @Test
  void alterationWithoutAnyExistingPartitionCreatesNoGroup() {
    PartitionId missing = new PartitionId(topicId, 2);
    assertEquals(Set.of(missing), altered(world.alter(Map.of(missing, 0L))).failed().keySet());
    assertEquals(List.of(), driver.log());
  }

  @Test
  void groupWithMembersIsNotChanged() {
    world.settle("a", "t");
    assertRefused(ErrorCode.NON_EMPTY_GROUP, () -> altered(world.alter(Map.of(first, 7L))));
    assertRefused(
        ErrorCode.NON_EMPTY_GROUP, () -> driver.answer(world.delete(topicId), Object.class));
    assertEquals(ErrorCode.NON_EMPTY_GROUP, driver.answer(driver.deleteGroup(), ErrorCode.class));
    assertEquals(List.of(), driver.questions());
  }

  @Test
  void memberThatJoinsDuringAnAlterationGetsThePartitionAfterIt() {
    consumeAndLeave();
    world.alter(Map.of(first, 7L));
    world.beat("b", "t");
    driver.advance(ShareGroup.MAX_WAIT_FOR_STATE_MS);
    assertEquals(Set.of(second), world.beat("b").assigned());
    assertEquals(partitions(topicId, 2), world.settle("b"));
    assertEquals(7, startOffset(first));
  }

  @Test
  void nextCoordinatorFinishesAnAlterationWithItsOffset() {
    consumeAndLeave();
    world.alter(Map.of(first, 7L));
    driver.failOver();
    world.serve();
    assertEquals(7, startOffset(first));
  }

  @Test
  void alterationThatTakesTooLongFailsAndIsFinishedLater() {
    long request = world.alter(Map.of(first, 7L));
    driver.advance(COMMIT_TIMEOUT_MS);
    assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE, altered(request).error());
    world.serve();
    assertEquals(7, startOffset(first));
  }

  @Test
  void laterOfTwoConcurrentAlterationsWins() {
    world.alter(Map.of(first, 7L));
    long later = world.alter(Map.of(first, 9L));
    world.serveOne();
    assertFalse(driver.answered(later));
    world.serve();
    assertEquals(Map.of(), altered(later).failed());
    assertEquals(9, startOffset(first));
  }

  @Test
  void requestsThatWaitForOneGroupAreLimited() {
    for (int i = 0; i < StateChanges.MAX_WAITERS; i++) {
      world.alter(Map.of(first, 7L));
    }
    assertRefused(
        ErrorCode.COORDINATOR_NOT_AVAILABLE, () -> altered(world.alter(Map.of(first, 7L))));
    driver.advance(61_000);
    long request = world.alter(Map.of(first, 7L));
    world.serve();
    assertEquals(ErrorCode.NONE, altered(request).error());
  }

  @Test
  void stateWithAForeignEpochIsUsedAsItIsAndAnAlterationSaysSo() {
    world.stored.put(first, new ShareState(1_000, 0, 50, 0, List.of()));
    long request = world.alter(Map.of(first, 7L, second, 7L));
    world.serve();
    assertEquals(Map.of(first, ErrorCode.FENCED_STATE_EPOCH), altered(request).failed());
    assertEquals(partitions(topicId, 2), world.settle("a", "t"));
    assertEquals(50, startOffset(first));
  }

  @Test
  void deletedOffsetsAreGoneAndAMemberThatJoinsMeanwhileStartsAnew() {
    consumeAndLeave();
    UUID unused = driver.topic("unused", 1);
    long request = world.delete(topicId, unused);
    assertEquals(Set.of(), world.beat("b", "t").assigned());
    world.serveOne();
    assertEquals(Map.of(), world.stored);
    assertEquals(
        Map.of(unused, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION),
        driver.answer(request, DeleteShareOffsets.Result.class).failed());
    assertEquals(partitions(topicId, 2), world.settle("b"));
    assertEquals(-1, startOffset(first));
  }

  @Test
  void groupIsDeletedAfterItsStateAndLeavesOnlyTheStateEpochInTheLog() {
    consumeAndLeave();
    long request = driver.deleteGroup();
    assertEquals("Empty", world.describe().state());
    world.serve();
    assertEquals(ErrorCode.NONE, driver.answer(request, ErrorCode.class));
    assertEquals(Map.of(), world.stored);

    driver.compact();
    List<GroupRecord> left =
        driver.writes().stream()
            .flatMap(write -> ((Effect.Append<GroupRecord>) write).records().stream())
            .filter(record -> ((EpochRecord) record).value().isPresent())
            .toList();
    assertEquals(List.of(new ShareRecords.StateEpochRecord(2)), left);
    driver.failOver();
    assertRefused(ErrorCode.GROUP_ID_NOT_FOUND, world::describe);
    assertRefused(
        ErrorCode.GROUP_ID_NOT_FOUND, () -> driver.answer(world.delete(topicId), Object.class));
  }

  @Test
  void memberThatJoinsWhileItsGroupIsDeletedStays() {
    consumeAndLeave();
    long request = driver.deleteGroup();
    assertEquals(partitions(topicId, 2), world.settle("b", "t"));
    assertEquals(ErrorCode.NONE, driver.answer(request, ErrorCode.class));
    assertEquals(-1, startOffset(first));
  }

  @Test
  void delayedRequestsOfADeletedGroupDoNotTouchTheStateOfItsSuccessor() {
    world.alter(Map.of(first, 7L));
    List<StateOperation> delayed = new ArrayList<>(world.asked());
    world.serve();
    driver.deleteGroup();
    delayed.addAll(world.asked());
    world.serve();
    driver.compact();
    driver.failOver();

    world.settle("a", "t");
    world.consumed(first, 50, 0);
    delayed.forEach(world::apply);
    assertEquals(50, startOffset(first));
  }

  @Test
  void lagIsWhatIsNeitherBelowTheStartOffsetNorComplete() {
    driver.topic("t", 4);
    world.settle("a", "t");
    world.consumed(first, 50, 3);
    world.consumed(second, 20, 0);
    world.consumed(new PartitionId(topicId, 2), 500, 0);
    long request = world.describeOffsets();
    world.serve();
    driver.replyTo(
        0,
        List.of(
            new EndOffset(ErrorCode.NONE, 60, 0),
            EndOffset.failed(ErrorCode.LEADER_NOT_AVAILABLE),
            new EndOffset(ErrorCode.NONE, 60, 0)));

    List<Offset> offsets = driver.answer(request, DescribeShareOffsets.Result.class).offsets();
    assertEquals(List.of(50L, 20L, 500L, -1L), offsets.stream().map(Offset::startOffset).toList());
    assertEquals(List.of(7L, -1L, 0L, -1L), offsets.stream().map(Offset::lag).toList());
    assertEquals(ErrorCode.LEADER_NOT_AVAILABLE, offsets.get(1).error());
  }
}
