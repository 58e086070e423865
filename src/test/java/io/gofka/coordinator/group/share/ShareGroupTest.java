package io.gofka.coordinator.group.share;

import static io.gofka.coordinator.group.CoordinatorDriver.GROUP;
import static io.gofka.coordinator.group.share.ShareWorld.assertRefused;
import static io.gofka.coordinator.group.share.ShareWorld.partitions;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.CoordinatorDriver;
import io.gofka.coordinator.group.message.Bytes;
import io.gofka.coordinator.group.message.DeleteOffsets;
import io.gofka.coordinator.group.message.JoinGroup;
import io.gofka.coordinator.share.state.StateResult;
import io.gofka.support.InLongRuns;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShareGroupTest {
  private static final int ASSIGNMENT_INTERVAL_MS = 1_000;

  private static final JoinGroup JOIN =
      new JoinGroup(
          GROUP,
          "",
          Optional.empty(),
          "client",
          "/127.0.0.1",
          10_000,
          10_000,
          "consumer",
          List.of(new JoinGroup.Protocol("range", Bytes.copyOf(Unpooled.EMPTY_BUFFER))),
          false,
          false,
          Optional.empty());

  private final ShareWorld world = new ShareWorld(Map.of("group.share.max.size", "3"));
  private final CoordinatorDriver driver = world.driver;
  private final UUID topicId = driver.topic("t", 2);

  @Test
  void partitionIsAssignedWithTheFirstHeartbeatAfterItsStateIsInitialized() {
    var joined = world.beat("a", "t");
    assertEquals(Set.of(), joined.assigned());
    assertTrue(joined.memberEpoch() > 0);
    assertTrue(joined.heartbeatIntervalMs() <= 500, "the member asks again soon");
    assertEquals(Set.of(), world.beat("a").assigned());

    world.serve();
    var assigned = world.beat("a");
    assertEquals(partitions(topicId, 2), assigned.assigned());
    assertEquals(joined.memberEpoch() + 1, assigned.memberEpoch(), "one rebalance");
    assertEquals(partitions(topicId, 2), world.stored.keySet());
  }

  @Test
  void shareCoordinatorIsAskedOnlyAfterTheRecordsAreCommitted() {
    driver.holdAppends();
    world.send("a", 0, "t");
    assertEquals(List.of(), driver.questions());
    driver.releaseAppends();
    assertEquals(2, world.asked().size());
  }

  @Test
  void membersGetTheirTargetsWithoutWaitingForEachOther() {
    world.settle("a", "t");
    driver.advance(ASSIGNMENT_INTERVAL_MS);
    assertEquals(1, world.beat("b", "t").assigned().size(), "although a still has both");
    assertEquals(1, world.beat("a").assigned().size());
    driver.advance(ASSIGNMENT_INTERVAL_MS);
    assertEquals(1, world.beat("c", "t").assigned().size());
    assertRefused(ErrorCode.GROUP_MAX_SIZE_REACHED, () -> world.beat("d", "t"));
    assertEquals("Stable", world.describe().state());
    assertEquals(List.of(), driver.questions());
  }

  @Test
  void memberThatMissedAnAnswerGoesOnAndOneWithAnotherEpochIsFenced() {
    int known = world.beat("a", "t").memberEpoch();
    world.serve();
    int next = world.beat("a").memberEpoch();
    var again = world.answer(world.send("a", known));
    assertTrue(again.changed());
    assertEquals(partitions(topicId, 2), again.assigned());
    assertRefused(ErrorCode.FENCED_MEMBER_EPOCH, () -> world.answer(world.send("a", next + 1)));
    assertRefused(ErrorCode.UNKNOWN_MEMBER_ID, () -> world.answer(world.send("b", next)));
  }

  @Test
  void failedPartitionIsTriedAgainAndDoesNotHoldBackTheOthersForLong() {
    world.beat("a", "t");
    driver.replyTo(
        0,
        List.of(
            world.apply(world.asked().get(0)),
            StateResult.failed(ErrorCode.COORDINATOR_NOT_AVAILABLE, "")));
    assertEquals(List.of(), driver.questions(), "a pause comes first");
    driver.advance(ShareGroup.MAX_WAIT_FOR_STATE_MS);
    assertEquals(partitions(topicId, 1), world.beat("a").assigned());

    driver.loseQuestion(0);
    driver.advance(200);
    assertEquals(
        List.of(new PartitionId(topicId, 1)),
        world.asked().stream().map(operation -> operation.key().partition()).toList());
    assertEquals(partitions(topicId, 2), world.settle("a"));
    assertEquals(
        1, driver.reports().stream().filter(line -> line.contains("trying again")).count());
  }

  @Test
  void newPartitionsAndTopicsAreInitializedAndTheOthersKeepTheirState() {
    world.settle("a", "t", "later");
    world.consumed(new PartitionId(topicId, 0), 7, 0);
    driver.topic("t", 3);
    Set<PartitionId> all = new HashSet<>(partitions(topicId, 3));
    all.addAll(partitions(driver.topic("later", 1), 1));

    assertEquals(all, world.settle("a"));
    assertEquals(7, world.stored.get(new PartitionId(topicId, 0)).startOffset());
  }

  @Test
  void addedPartitionStartsAtItsFirstRecordAlsoUnderTheNextCoordinator() {
    world.settle("a", "t");
    driver.topic("t", 3);
    world.beat("a");
    driver.failOver();
    world.settle("a");

    assertEquals(List.of(-1L, -1L, 0L), startOffsets(topicId, 3));
  }

  private List<Long> startOffsets(UUID topic, int partitions) {
    return IntStream.range(0, partitions)
        .mapToObj(index -> world.stored.get(new PartitionId(topic, index)).startOffset())
        .toList();
  }

  @Test
  void topicThatIsCreatedAgainGetsNewState() {
    world.beat("a", "t");
    driver.deleteTopic("t");
    UUID again = driver.topic("t", 1);
    assertEquals(partitions(again, 1), world.settle("a"));
    assertEquals(Set.of(again), recorded().topics().keySet());
  }

  private StatePartitions recorded() {
    return driver.log().stream()
        .filter(ShareRecords.StatePartitionsRecord.class::isInstance)
        .map(ShareRecords.StatePartitionsRecord.class::cast)
        .reduce((earlier, later) -> later)
        .orElseThrow()
        .value()
        .orElse(StatePartitions.NONE);
  }

  @Test
  void largeTopicIsInitializedAndDeletedInSeveralRequests() {
    int count = StateRounds.MAX_OPERATIONS + 1;
    UUID large = driver.topic("large", count);
    world.beat("a", "large");
    assertEquals(StateRounds.MAX_OPERATIONS, world.asked().size());
    assertEquals(count, world.settle("a").size());

    world.leave("a");
    long deletion = world.delete(large);
    world.serveOne();
    assertFalse(driver.answered(deletion));
    world.serve();
    assertTrue(driver.answered(deletion));
    assertEquals(Map.of(), world.stored);
  }

  @Test
  @InLongRuns
  void topicsThatDoNotFitIntoTheRecordAreLeftOutAndReported() {
    int numFitting = StatePartitions.MAX_BYTES / 560;
    String[] names =
        IntStream.range(0, numFitting + 20)
            .mapToObj(i -> "%0249d".formatted(i))
            .toArray(String[]::new);
    Arrays.stream(names).forEach(name -> driver.topic(name, 1));
    world.beat("a", Arrays.copyOfRange(names, 0, 1_000));
    world.settle("b", Arrays.copyOfRange(names, 1_000, names.length));

    assertTrue(world.stored.size() >= numFitting && world.stored.size() < names.length);
    assertTrue(
        StatePartitionsFormat.write(recorded()).size((short) 0) <= StatePartitions.MAX_BYTES);
    assertEquals(
        1, driver.reports().stream().filter(line -> line.contains("is not assigned")).count());
  }

  @Test
  void nextCoordinatorGoesOnAfterAnyWrite() {
    boolean assigned = false;
    for (int numWrites = 0; !assigned; numWrites++) {
      ShareWorld run = new ShareWorld(Map.of());
      UUID id = run.driver.topic("t", 2);
      run.driver.holdAppends();
      long last = run.send("a", 0, "t");
      for (int i = 0; i < numWrites; i++) {
        run.serve();
        if (run.driver.numInFlight() == 0) {
          last = run.send("a", run.answer(last).memberEpoch());
        }
        run.driver.commitAppend();
      }
      assigned = run.driver.answered(last) && !run.answer(last).assigned().isEmpty();
      run.driver.failOver();
      run.driver.releaseAppends();
      assertEquals(partitions(id, 2), run.settle("a", "t"), "after " + numWrites + " writes");
      assertEquals(partitions(id, 2), run.stored.keySet());
    }
  }

  @Test
  void groupAndItsStateOutliveTheLastSessionAndTheRetentionOfOffsets() {
    world.settle("a", "t");
    driver.advance(CoordinatorDriver.SETTINGS.offsetsRetentionMs() * 2);
    driver.failOver();
    assertEquals("Empty", world.describe().state());
    assertEquals(partitions(topicId, 2), world.beat("b", "t").assigned());
    assertEquals(List.of(), driver.questions());
  }

  @Test
  void requestsOfOtherKindsOfGroupsAreRefusedEvenWithoutMembers() {
    world.settle("a", "t");
    world.leave("a");
    assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, driver.commit("t", 1, -1, ""));
    assertEquals(-1, driver.committed("t"));
    assertEquals(
        ErrorCode.GROUP_ID_NOT_FOUND,
        driver.answer(driver.deleteOffsets("t"), DeleteOffsets.Result.class).error());
    assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, driver.describe().error());
    assertEquals(ErrorCode.UNKNOWN_MEMBER_ID, driver.heartbeat(1, "a"));
    assertEquals(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, driver.joined(driver.join(JOIN)).error());
    assertEquals(GROUP, world.describe().groupId());
  }

  @Test
  void idWithCommittedOffsetsIsNotTakenByAShareGroup() {
    assertEquals(ErrorCode.NONE, driver.commit("t", 1, -1, ""));
    assertRefused(ErrorCode.GROUP_ID_NOT_FOUND, () -> world.beat("a", "t"));
    assertRefused(
        ErrorCode.GROUP_ID_NOT_FOUND, () -> driver.answer(world.alter(Map.of()), Object.class));
    assertEquals(1, driver.committed("t"));
  }
}
