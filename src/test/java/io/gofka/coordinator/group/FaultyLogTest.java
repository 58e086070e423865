package io.gofka.coordinator.group;

import static io.gofka.coordinator.group.CoordinatorNode.BROKER;
import static io.gofka.coordinator.group.CoordinatorNode.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.runtime.MemoryShardVerticle;
import io.gofka.coordinator.runtime.MemoryShardVerticle.HeldAppend;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.gofka.protocol.record.compression.Codec;
import io.gofka.protocol.record.compression.Compression;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What becomes of requests when the log does what logs seldom do. */
class FaultyLogTest {
  private final CoordinatorNode node = new CoordinatorNode();
  private final MemoryShardVerticle shard = new MemoryShardVerticle(node.bus);
  private String shardDeployment;

  @BeforeEach
  void start() {
    shardDeployment = await(node.vertx.deployVerticle(shard));
    node.startCoordinator();
    node.offsetsLedBy(BROKER, 0);
    assertEquals(-1, awaitLoaded());
  }

  private long awaitLoaded() {
    node.until(() -> node.fetch("t").error() == ErrorCode.NONE);
    return node.committed("t");
  }

  @AfterEach
  void stop() {
    await(node.vertx.undeploy(shardDeployment));
    node.close();
  }

  private Future<List<ErrorCode>> commit(long offset) {
    return node.bus.request(
        GroupAddresses.GROUP_COMMIT_OFFSETS, CoordinatorNode.commit("t", offset));
  }

  private static ErrorCode refusal(Future<?> future) {
    return assertThrows(ApiException.class, () -> await(future)).errorCode();
  }

  @Test
  void commitsGatherWhileAnAppendIsUnderWay() {
    Future<List<ErrorCode>> first = commit(1);
    HeldAppend append = shard.nextAppend();
    List<Future<List<ErrorCode>>> others = new ArrayList<>();
    for (int i = 2; i <= 100; i++) {
      others.add(commit(i));
    }
    assertEquals(-1, node.committed("t")); // Also: all commits have arrived by now.
    assertFalse(shard.hasAppend());
    append.commit();
    await(first);
    HeldAppend gathered = shard.nextAppend();
    assertEquals(99, gathered.numRecords());
    gathered.commit();
    await(Future.all(others));
    assertEquals(100, node.committed("t"));
  }

  @Test
  void refusedAppendLeavesTheCoordinatorAsItWas() {
    Future<List<ErrorCode>> commit = commit(1);
    shard.nextAppend().answer(ErrorCode.NOT_ENOUGH_REPLICAS, false);
    assertEquals(List.of(ErrorCode.COORDINATOR_NOT_AVAILABLE), await(commit));
    assertEquals(-1, node.committed("t"));
    assertEquals(1, shard.numLoads());
  }

  @ParameterizedTest
  @EnumSource(
      value = ErrorCode.class,
      names = {
        "REQUEST_TIMED_OUT",
        "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
        "KAFKA_STORAGE_ERROR",
        "NOT_LEADER_OR_FOLLOWER",
        "UNKNOWN_SERVER_ERROR"
      })
  void coordinatorThatDoesNotKnowWhatTheLogHasLooks(ErrorCode unknown) {
    Future<List<ErrorCode>> commit = commit(1);
    shard.nextAppend().answer(unknown, true);
    ErrorCode told = refusal(commit);
    assertTrue(told.retriable(), told.toString());
    assertEquals(1, awaitLoaded()); // It was written after all.
    assertEquals(2, shard.numLoads());
  }

  @Test
  void whatIsNotCommittedYetIsWaitedForBeforeAnybodyIsServed() {
    Future<List<ErrorCode>> commit = commit(1);
    shard.holdBack(1);
    shard.nextAppend().answer(ErrorCode.REQUEST_TIMED_OUT, true);
    assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE, refusal(commit));
    node.until(() -> shard.numLoads() == 2);
    assertEquals(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, node.fetch("t").error());
    assertEquals(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, refusal(commit(2)));
    shard.holdBack(0);
    assertEquals(1, awaitLoaded());
  }

  @Test
  void queuedCommitsAreNotWrittenAfterTheCoordinatorWasGivenUp() {
    Future<List<ErrorCode>> first = commit(1);
    HeldAppend append = shard.nextAppend();
    Future<List<ErrorCode>> second = commit(2);
    node.committed("t"); // The commit has arrived by now.
    append.answer(ErrorCode.REQUEST_TIMED_OUT, false);
    assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE, refusal(first));
    assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE, refusal(second));
    assertEquals(-1, awaitLoaded());
    assertFalse(shard.hasAppend());
  }

  @Test
  void stoppingCoordinatorBeginsNoOther() {
    Future<List<ErrorCode>> commit = commit(1);
    HeldAppend append = shard.nextAppend();
    Future<?> stopped = node.stopCoordinator();
    assertEquals(ErrorCode.NOT_COORDINATOR, refusal(commit));
    node.offsetsLedBy(BROKER, 0); // While it waits for the append.
    append.commit();
    await(stopped);
    node.startCoordinator();
    assertEquals(1, awaitLoaded());
    assertEquals(2, shard.numLoads());
  }

  // Nobody gets the shard's answer. LeakWatch fails the class if the batch waits for a release.
  @Test
  void appendThatEndsAfterTheStopCountsAndLeaksNoBuffer() {
    Future<List<ErrorCode>> commit = commit(1);
    HeldAppend append = shard.nextAppend();
    node.offsetsLedBy(2, 1);
    assertEquals(ErrorCode.NOT_COORDINATOR, refusal(commit));
    await(node.stopCoordinator());
    append.commit();
    await(append.answered());
    shard.lead(2);
    node.startCoordinator();
    node.offsetsLedBy(BROKER, 2);
    assertEquals(1, awaitLoaded());
  }

  @Test
  void batchThatIsTooLargeIsSentInPieces() {
    Future<List<ErrorCode>> first = commit(1);
    HeldAppend append = shard.nextAppend();
    List<Future<List<ErrorCode>>> others = List.of(commit(2), commit(3), commit(4), commit(5));
    node.committed("t");
    append.commit();
    await(first);
    append = shard.nextAppend();
    assertEquals(4, append.numRecords());
    append.answer(ErrorCode.MESSAGE_TOO_LARGE, false);
    for (int i = 0; i < 2; i++) {
      append = shard.nextAppend();
      assertEquals(2, append.numRecords());
      append.commit();
    }
    await(Future.all(others));
    assertEquals(5, node.committed("t"));
  }

  @Test
  void writesAreGatheredAgainAfterOneThatIsTooLargeByItself() {
    Future<List<ErrorCode>> first = commit(1);
    HeldAppend append = shard.nextAppend();
    Future<List<ErrorCode>> tooLarge = commit(2);
    Future<List<ErrorCode>> small = commit(3);
    node.committed("t"); // Both have arrived by now.
    append.commit();
    await(first);
    for (int numRecords = 2; numRecords >= 1; numRecords--) {
      append = shard.nextAppend();
      assertEquals(numRecords, append.numRecords());
      append.answer(ErrorCode.MESSAGE_TOO_LARGE, false);
    }
    assertEquals(List.of(ErrorCode.INVALID_COMMIT_OFFSET_SIZE), await(tooLarge));
    append = shard.nextAppend();
    List<Future<List<ErrorCode>>> others = List.of(commit(4), commit(5));
    node.committed("t");
    append.commit();
    await(small);
    append = shard.nextAppend();
    assertEquals(2, append.numRecords());
    append.commit();
    await(Future.all(others));
  }

  @Test
  void singleWriteThatIsTooLargeIsRefused() {
    Future<List<ErrorCode>> commit = commit(1);
    shard.nextAppend().answer(ErrorCode.RECORD_LIST_TOO_LARGE, false);
    assertEquals(List.of(ErrorCode.INVALID_COMMIT_OFFSET_SIZE), await(commit));
  }

  @Test
  void answerOfAnAppendFromBeforeTheLastLeadershipIsNotHeeded() {
    Future<List<ErrorCode>> commit = commit(1);
    HeldAppend append = shard.nextAppend();
    node.offsetsLedBy(2, 1);
    assertEquals(ErrorCode.NOT_COORDINATOR, refusal(commit));
    shard.lead(2);
    node.offsetsLedBy(BROKER, 2);
    assertEquals(-1, awaitLoaded());
    append.answer(ErrorCode.NONE, false);
    Future<List<ErrorCode>> next = commit(2);
    shard.nextAppend().commit();
    assertEquals(List.of(ErrorCode.NONE), await(next));
    assertEquals(2, node.committed("t"));
  }

  @Test
  void unreadableRecordDoesNotHideTheOthers() {
    Future<List<ErrorCode>> commit = commit(1);
    HeldAppend append = shard.nextAppend();
    append.commit();
    await(commit);
    ByteBuf built =
        new RecordBatchBuilder(UnpooledByteBufAllocator.DEFAULT)
            .add(0, Optional.of(Unpooled.buffer().writeShort(1).writeShort(9)), Optional.empty())
            .add(0, Optional.empty(), Optional.empty())
            .build();
    ByteBuf rubbish = Unpooled.copiedBuffer(built);
    built.release();
    new RecordBatch(rubbish, 0).assign(1, 0);
    shard.add(rubbish);
    node.restartCoordinator();
    assertEquals(1, awaitLoaded());
  }

  @Test
  void groupsOfALogThatCanNotBeReadAreNotServedUntilAnotherOneIs() {
    Future<List<ErrorCode>> commit = commit(1);
    shard.nextAppend().commit();
    await(commit);
    ByteBuf built =
        new RecordBatchBuilder(UnpooledByteBufAllocator.DEFAULT)
            .compression(Compression.of(Codec.LZ4))
            .add(0, Optional.of(Unpooled.buffer().writeZero(100)), Optional.empty())
            .build();
    ByteBuf meaningless = Unpooled.copiedBuffer(built);
    built.release();
    RecordBatch batch = new RecordBatch(meaningless, 0);
    batch.assign(1, 0);
    meaningless.setByte(RecordBatch.HEADER_BYTES + 4, 0xff); // Of the codec's frame.
    meaningless.setInt(RecordBatch.CRC_AT, (int) batch.computedCrc());
    shard.add(meaningless);
    node.restartCoordinator();
    node.until(() -> node.fetch("t").error() == ErrorCode.COORDINATOR_NOT_AVAILABLE);
    assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE, refusal(commit(2)));
    assertFalse(shard.hasAppend(), "nothing is written to a log that can't be read");
    int loads = shard.numLoads();
    node.offsetsLedBy(2, 1);
    assertEquals(ErrorCode.NOT_COORDINATOR, refusal(commit(3)));
    assertEquals(loads, shard.numLoads(), "no retry makes it readable");
    shard.remove(meaningless); // Another broker has found and replaced it.
    shard.lead(2);
    node.offsetsLedBy(BROKER, 2);
    assertEquals(1, awaitLoaded());
  }

  // Pitfall 9: the log is led in a later epoch, of which the coordinator has not heard yet.
  @Test
  void coordinatorOfAnEarlierEpochCanNotWrite() {
    shard.lead(1);
    assertEquals(ErrorCode.NOT_COORDINATOR, refusal(commit(1)));
    assertFalse(shard.hasAppend());
    node.until(() -> shard.numLoads() > 2);
    assertEquals(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, node.fetch("t").error());
    assertEquals(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, refusal(commit(2)));
    node.offsetsLedBy(BROKER, 1);
    assertEquals(-1, awaitLoaded());
    Future<List<ErrorCode>> commit = commit(3);
    shard.nextAppend().commit();
    assertEquals(List.of(ErrorCode.NONE), await(commit));
  }

  // It was led elsewhere in between, where other commits were made.
  @Test
  void logIsReadAgainWhenTheSameBrokerLeadsInALaterEpoch() {
    Future<List<ErrorCode>> commit = commit(1);
    HeldAppend append = shard.nextAppend();
    append.commit();
    await(commit);
    Future<List<ErrorCode>> late = commit(7);
    HeldAppend elsewhere = shard.nextAppend();
    shard.lead(3);
    node.offsetsLedBy(BROKER, 3);
    assertEquals(ErrorCode.NOT_COORDINATOR, refusal(late));
    elsewhere.answer(ErrorCode.NOT_LEADER_OR_FOLLOWER, true);
    await(elsewhere.answered());
    node.restartCoordinator();
    assertEquals(7, awaitLoaded(), "what is in the log counts, whatever its writer was told");
  }

  @Test
  void logThatStandsStillForMinutesIsNotGivenUp() {
    commit(1);
    assertTrue(shard.nextAppend().timeoutMs() >= 300_000);
    assertEquals(ErrorCode.NONE, node.fetch("t").error());
    assertEquals(1, shard.numLoads());
  }

  @Test
  void markerWithAnUnknownOutcomeIsFoundInTheLog() {
    TestProducer producer = new TestProducer(1, 0);
    Future<List<ErrorCode>> commit =
        node.bus.request(GroupAddresses.GROUP_COMMIT_IN_TRANSACTION, producer.sends("u", 5));
    shard.nextAppend().commit();
    assertEquals(List.of(ErrorCode.NONE), await(commit));

    ApiException refused =
        assertThrows(
            ApiException.class,
            () ->
                await(node.bus.request(GroupAddresses.GROUP_END_TRANSACTION, producer.commits())));

    assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE, refused.errorCode());
    assertEquals(5, node.committed("u"));
  }
}
