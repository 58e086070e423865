package io.gofka.coordinator.runtime;

import static io.gofka.coordinator.runtime.CounterVerticle.ADD;
import static io.gofka.coordinator.runtime.CounterVerticle.ALL;
import static io.gofka.coordinator.runtime.CounterVerticle.BUG;
import static io.gofka.coordinator.runtime.CounterVerticle.COPY;
import static io.gofka.coordinator.runtime.CounterVerticle.GET;
import static io.gofka.coordinator.runtime.CounterVerticle.MOVE;
import static io.gofka.coordinator.runtime.CounterVerticle.TOPIC;
import static io.gofka.coordinator.runtime.RuntimeNode.BROKER;
import static io.gofka.coordinator.runtime.RuntimeNode.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.runtime.Counters.Add;
import io.gofka.coordinator.runtime.Counters.Copy;
import io.gofka.coordinator.runtime.Counters.Move;
import io.gofka.coordinator.runtime.MemoryShardVerticle.HeldAppend;
import io.gofka.platform.bus.Address;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A small coordinator on the runtime, with a log that does what the test says. */
class CoordinatorVerticleTest {
  private static final int TIMEOUT_MS = 600_000;
  private static final long IDLE_MS = 600_000;

  private final RuntimeNode node = new RuntimeNode();
  private final MemoryShardVerticle shard = new MemoryShardVerticle(node.bus);
  private String coordinator;

  @BeforeEach
  void start() {
    await(node.vertx.deployVerticle(shard));
    deploy(IDLE_MS);
    node.ledBy(TOPIC, BROKER, 0);
    assertEquals(0, node.request(GET, "a"));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private void deploy(long idleMs) {
    coordinator =
        await(
            node.vertx.deployVerticle(
                new CounterVerticle(
                    node.bus, BROKER, CounterVerticle.settings(TIMEOUT_MS), idleMs)));
  }

  private Future<Long> add(String name, long delta) {
    return node.bus.request(ADD, new Add(name, delta));
  }

  private void addNow(String name, long delta) {
    Future<Long> added = add(name, delta);
    shard.nextAppend().commit();
    await(added);
  }

  private static ErrorCode refusal(Future<?> future) {
    return assertThrows(ApiException.class, () -> await(future)).errorCode();
  }

  @Test
  void requestIsAnsweredWhenItIsCommitted() {
    Future<Long> added = add("a", 5);
    HeldAppend append = shard.nextAppend();
    assertFalse(added.isComplete());
    append.commit();
    assertEquals(5, await(added));
    assertEquals(5, node.request(GET, "a"));
  }

  @Test
  void recordsOfSeveralKeysAreOneBatch() {
    addNow("a", 5);
    Future<Long> moved = node.bus.request(MOVE, new Move("a", "b", 2));
    HeldAppend append = shard.nextAppend();
    assertEquals(2, append.numRecords());
    append.commit();
    assertEquals(3, await(moved));
    assertEquals(List.of(Map.of("a", 3L, "b", 2L)), node.request(ALL, ""));
  }

  @Test
  void refusedRequestChangesNothing() {
    addNow("a", 5);
    assertEquals(ErrorCode.INVALID_REQUEST, refusal(add("a", -6)));
    assertEquals(5, node.request(GET, "a"));
    assertFalse(shard.hasAppend());
  }

  @Test
  void stateIsLoadedFromTheLogAfterARestart() {
    addNow("a", 5);
    addNow("b", 1);
    addNow("a", 1);
    await(node.vertx.undeploy(coordinator));
    deploy(IDLE_MS);
    assertEquals(6, node.request(GET, "a"));
    assertEquals(1, node.request(GET, "b"));
  }

  @Test
  void whoWaitsWhenTheLeadershipGoesLooksForTheOtherCoordinator() {
    addNow("a", 5);
    Future<Long> added = add("a", 1);
    HeldAppend append = shard.nextAppend();
    node.ledBy(TOPIC, 2, 1);
    assertEquals(ErrorCode.NOT_COORDINATOR, refusal(added));
    assertEquals(ErrorCode.NOT_COORDINATOR, refusal(node.bus.request(GET, "a")));
    append.answer(ErrorCode.NOT_LEADER_OR_FOLLOWER, true); // The other leader has it.
    await(append.answered());
    shard.lead(2);
    node.ledBy(TOPIC, BROKER, 2);
    assertEquals(6, node.request(GET, "a"));
  }

  @Test
  void nobodyIsServedWhileTheLogIsRead() {
    addNow("a", 5);
    shard.lead(3); // The shard hears of the next leadership later than the coordinator.
    node.ledBy(TOPIC, BROKER, 2);
    for (Future<?> asked : List.of(add("a", 1), node.bus.request(GET, "a"))) {
      assertEquals(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, refusal(asked));
    }
    assertEquals(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, refusal(node.bus.request(ALL, "")));
    shard.lead(2);
    assertEquals(5, node.request(GET, "a"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void logDecidesWhatBecameOfAnAppendWithUnknownOutcome(boolean written) {
    addNow("a", 5);
    Future<Long> added = add("a", 1);
    HeldAppend append = shard.nextAppend();
    Future<Long> basedOnIt = add("a", 1);
    append.answer(ErrorCode.REQUEST_TIMED_OUT, written);
    assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE, refusal(added));
    assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE, refusal(basedOnIt));
    assertEquals(written ? 6 : 5, node.request(GET, "a"));
    assertFalse(shard.hasAppend());
  }

  @Test
  void recordsAreTriedAgainUntilEnoughReplicasAreInSync() {
    Future<Long> added = add("a", 5);
    for (int i = 0; i < 3; i++) {
      shard.nextAppend().answer(ErrorCode.NOT_ENOUGH_REPLICAS, false);
    }
    Future<Long> next = add("a", 1);
    HeldAppend both = shard.nextAppend();
    both.commit();
    assertEquals(5, await(added));
    if (both.numRecords() == 1) { // The second request came after that append.
      shard.nextAppend().commit();
    }
    assertEquals(6, await(next));
    assertEquals(1, shard.numLoads());
  }

  @Test
  void recordsThatAreTooLargeAreTakenBack() {
    addNow("a", 5);
    Future<Long> added = add("a", 1);
    shard.nextAppend().answer(ErrorCode.MESSAGE_TOO_LARGE, false);
    assertEquals(ErrorCode.MESSAGE_TOO_LARGE, refusal(added));
    assertEquals(5, node.request(GET, "a"));
    assertEquals(2, shard.numLoads());
  }

  @Test
  void timersOfTheStateMachineRun() {
    addNow("a", 5);
    await(node.vertx.undeploy(coordinator));
    deploy(10);
    HeldAppend tombstone = shard.nextAppend();
    tombstone.commit();
    await(tombstone.answered());
    assertEquals(0, node.request(GET, "a"));
  }

  @Test
  void stateMachineAsksOtherPartsOfTheNode() {
    Address<Counters.Set, Long> elsewhere = new Address<>("elsewhere");
    addNow("a", 5);
    assertEquals(
        ErrorCode.COORDINATOR_NOT_AVAILABLE,
        refusal(node.bus.request(COPY, new Copy("a", elsewhere))));
    Promise<Void> served = Promise.promise();
    node.vertx.runOnContext(
        now ->
            node.bus
                .serve(elsewhere, set -> Future.succeededFuture(set.value()))
                .onComplete(served));
    await(served.future());
    assertEquals(5, node.request(COPY, new Copy("a", elsewhere)));
  }

  @Test
  void logWhoseEndIsUnknownIsNotTakenForAnEmptyOne() {
    addNow("a", 5);
    shard.endUnknown(true);
    await(node.vertx.undeploy(coordinator));
    int before = shard.numLoads();
    deploy(IDLE_MS);
    node.until(() -> shard.numLoads() >= before + 2);
    assertEquals(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, refusal(node.bus.request(GET, "a")));
    shard.endUnknown(false);
    assertEquals(5, node.request(GET, "a"));
  }

  @Test
  void loadEndsWithTheLeadership() {
    addNow("a", 5);
    shard.holdBack(1);
    await(node.vertx.undeploy(coordinator));
    int before = shard.numReads();
    deploy(IDLE_MS);
    node.until(() -> shard.numReads() > before + 1); // It waits until the record is committed.
    node.ledBy(TOPIC, 2, 1);
    assertEquals(ErrorCode.NOT_COORDINATOR, refusal(node.bus.request(GET, "a")));
    int last = shard.numReads();
    for (int i = 0; i < 100; i++) {
      refusal(node.bus.request(GET, "a"));
    }
    assertTrue(shard.numReads() <= last + 1, "at most the read that was under way");
  }

  // The append is written after the coordinator was given up, by the same leader.
  @Test
  void loadAfterABugHasTheRecordsThatWereOnTheirWayToTheLog() {
    addNow("a", 5);
    Future<Long> added = add("a", 1);
    HeldAppend append = shard.nextAppend();
    assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE, refusal(node.bus.request(BUG, "a")));
    assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE, refusal(added));
    for (int i = 0; i < 1_000; i++) { // More than enough time to load two records.
      assertEquals(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, refusal(node.bus.request(GET, "a")));
    }
    append.commit();
    assertEquals(6, node.request(GET, "a"));
  }

  @Test
  void loadsThatEndWithABugLeaveTimeForOthers() {
    CounterRecord unexpected = CounterRecord.of("a", Counters.UNEXPECTED);
    CounterRecord.Codec codec = new CounterRecord.Codec();
    UnpooledByteBufAllocator heap = new UnpooledByteBufAllocator(false, true);
    ByteBuf built =
        new RecordBatchBuilder(heap)
            .add(0, Optional.of(codec.key(heap, unexpected)), codec.value(heap, unexpected))
            .build();
    shard.add(Unpooled.copiedBuffer(built));
    built.release();
    await(node.vertx.undeploy(coordinator));
    int before = shard.numLoads();
    long beganNs = System.nanoTime();
    deploy(IDLE_MS);
    node.until(() -> shard.numLoads() >= before + 7);
    assertTrue(System.nanoTime() - beganNs > 300_000_000, "the pauses grow");
  }
}
