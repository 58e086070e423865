package io.gofka.client.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.GofkaException;
import io.gofka.client.OpenTransaction;
import io.gofka.client.OpenTransaction.State;
import io.gofka.client.admin.TransactionCalls.AtCoordinator;
import io.gofka.client.admin.TransactionCalls.InPartition;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.runtime.CoordinatorPartitions;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Finding and ending transactions in a cluster that changes between the questions. */
class HangingTransactionsTest {
  private static final TopicPartition A = new TopicPartition("orders", 0);
  private static final TopicPartition B = new TopicPartition("orders", 1);
  private static final long NOW_MS = 1_000_000;
  private static final long PRODUCER = 7;
  private static final long HIGH_WATERMARK = 100;

  private List<InPartition> open = List.of();
  private List<AtCoordinator> ids = List.of();
  private List<TopicPartition> withoutLeader = List.of();
  private boolean coordinatorsAnswer = true;
  private Runnable beforeCoordinatorsAnswer = () -> {};
  private Runnable afterCoordinatorsAnswer = () -> {};
  private Runnable onFence = () -> {};
  private Runnable afterMarker = () -> {};
  private final List<String> done = new ArrayList<>();

  private final TransactionCalls cluster =
      new TransactionCalls() {
        @Override
        public Future<List<InPartition>> inAllPartitions() {
          return Future.succeededFuture(visible());
        }

        @Override
        public Future<List<InPartition>> inPartitions(Set<TopicPartition> partitions) {
          return Future.succeededFuture(
              visible().stream().filter(each -> partitions.contains(each.partition())).toList());
        }

        @Override
        public Future<Examined> examine(Set<TopicPartition> partitions) {
          return inPartitions(partitions).map(found -> new Examined(found, withoutLeader));
        }

        @Override
        public Future<List<AtCoordinator>> atCoordinators(OptionalLong producerId) {
          beforeCoordinatorsAnswer.run();
          List<AtCoordinator> answer =
              ids.stream().filter(id -> producerId.isPresent() || id.state().isPresent()).toList();
          afterCoordinatorsAnswer.run();
          return Future.succeededFuture(answer);
        }

        @Override
        public Future<Void> requireAllCoordinators() {
          return coordinatorsAnswer ? Future.succeededFuture() : Future.failedFuture("it moves");
        }

        @Override
        public Future<Map<TopicPartition, Long>> highWatermarks(Set<TopicPartition> partitions) {
          return Future.succeededFuture(
              partitions.stream().collect(Collectors.toMap(each -> each, each -> HIGH_WATERMARK)));
        }

        @Override
        public Future<Void> fence(AtCoordinator id) {
          done.add("fence " + id.transactionalId());
          onFence.run();
          return Future.succeededFuture();
        }

        @Override
        public Future<Void> abort(InPartition part) {
          done.add("abort " + part.partition());
          open = open.stream().filter(each -> !each.equals(part)).toList();
          afterMarker.run();
          return Future.succeededFuture();
        }
      };

  private List<InPartition> visible() {
    return open.stream().filter(each -> !withoutLeader.contains(each.partition())).toList();
  }

  private static InPartition written(TopicPartition partition, int epoch, long firstOffset) {
    return new InPartition(partition, PRODUCER, (short) epoch, firstOffset, NOW_MS - 500, -1);
  }

  private static AtCoordinator known(State state, long ageMs, TopicPartition... partitions) {
    return new AtCoordinator(
        "app",
        PRODUCER,
        (short) 3,
        Optional.of(state),
        NOW_MS - ageMs,
        900_000,
        Set.of(partitions));
  }

  private static AtCoordinator idle(int epoch) {
    return new AtCoordinator("app", PRODUCER, (short) epoch, Optional.empty(), -1, 1, Set.of());
  }

  private List<OpenTransaction> found() {
    Future<List<OpenTransaction>> found =
        new TransactionReader(cluster, () -> NOW_MS).transactions();
    assertTrue(found.succeeded(), () -> String.valueOf(found.cause()));
    return found.result();
  }

  private List<State> states() {
    return found().stream().map(OpenTransaction::state).toList();
  }

  private Future<Void> end(OpenTransaction transaction) {
    return new TransactionEnding(cluster).end(transaction);
  }

  private OpenTransaction orphan() {
    open = List.of(written(A, 3, 40));
    OpenTransaction orphan = found().get(0);
    assertEquals(State.ORPHANED, orphan.state());
    return orphan;
  }

  private void assertNotEnded(OpenTransaction transaction, String... steps) {
    assertTrue(end(transaction).failed());
    assertEquals(List.of(steps), done);
  }

  @Test
  void transactionOfACoordinatorHangsAfterAMinute() {
    open = List.of(written(A, 3, 40));
    ids = List.of(known(State.ONGOING, 60_000, A, B));
    assertFalse(found().get(0).isHanging());
    ids = List.of(known(State.ONGOING, 60_001, A, B));
    OpenTransaction found = found().get(0);
    assertTrue(found.isHanging());
    assertEquals(Duration.ofMillis(60_001), found.age());
    assertEquals(60, found.heldBack());
    assertEquals(
        List.of(OptionalLong.of(40), OptionalLong.empty()),
        found.partitions().stream().map(OpenTransaction.Partition::firstOffset).toList());
  }

  @Test
  void partitionThatTheCoordinatorDoesNotNameIsOrphaned() {
    open = List.of(written(A, 3, 40), written(B, 3, 90));
    ids = List.of(known(State.ONGOING, 1_000, A));
    assertEquals(List.of(State.ORPHANED, State.ONGOING), states());
    assertEquals(List.of(10L, 60L), found().stream().map(OpenTransaction::heldBack).toList());
  }

  @Test
  void transactionThatEndsBetweenTheQuestionsIsNotOrphaned() {
    open = List.of(written(A, 3, 40));
    beforeCoordinatorsAnswer = () -> open = List.of();
    assertEquals(List.of(), states());
  }

  @Test
  void nextTransactionOfTheSameProducerIsNotOrphaned() {
    open = List.of(written(A, 3, 40));
    afterCoordinatorsAnswer = () -> open = List.of(written(A, 3, 50));
    assertEquals(List.of(), states());
  }

  @Test
  void transactionThatIsBeingCommittedCannotBeEnded() {
    open = List.of(written(A, 3, 40));
    ids = List.of(known(State.COMMITTING, 100_000, B));
    assertEquals(List.of(State.COMMITTING), states());
    assertThrows(GofkaException.Refused.class, () -> TransactionEnding.sentence(found().get(0)));
  }

  @Test
  void nothingIsOrphanedWhileACoordinatorMoves() {
    open = List.of(written(A, 3, 40));
    beforeCoordinatorsAnswer = () -> coordinatorsAnswer = false;
    assertEquals(List.of(State.UNKNOWN), states());
    beforeCoordinatorsAnswer = () -> coordinatorsAnswer = true;
    OpenTransaction unknown = found().get(0);
    assertThrows(GofkaException.Refused.class, () -> TransactionEnding.sentence(unknown));
  }

  @Test
  void ongoingTransactionIsEndedByFencingOnly() {
    open = List.of(written(A, 3, 40));
    ids = List.of(known(State.ONGOING, 100_000, A));
    assertTrue(end(found().get(0)).succeeded());
    assertEquals(List.of("fence app"), done);
  }

  @Test
  void producerThatHasGoneOnIsNotFenced() {
    ids = List.of(known(State.ONGOING, 100_000, A));
    OpenTransaction seen = found().get(0);
    ids = List.of(known(State.ONGOING, 10, A));
    assertNotEnded(seen);
  }

  @Test
  void orphanGetsAMarker() {
    assertTrue(end(orphan()).succeeded());
    assertEquals(List.of("abort orders-0"), done);
  }

  @Test
  void endFailsWhenAPartitionOfTheOrphanHasLostItsLeader() {
    open = List.of(written(A, 3, 40), written(B, 3, 90));
    OpenTransaction seen = found().get(0);
    withoutLeader = List.of(B);
    assertPartlyEnded(seen, "may still be open in orders-1");
  }

  @Test
  void endFailsWhenAPartitionWithoutALeaderWasNeverExamined() {
    open = List.of(written(A, 3, 40), written(B, 3, 90));
    withoutLeader = List.of(B);
    assertPartlyEnded(found().get(0), "may still be open in orders-1");
  }

  @Test
  void endFailsWhenALeaderReturnsTooLateForItsMarker() {
    open = List.of(written(A, 3, 40), written(B, 3, 90));
    OpenTransaction seen = found().get(0);
    withoutLeader = List.of(B);
    afterMarker = () -> withoutLeader = List.of();
    assertPartlyEnded(seen, "is still open in orders-1");
  }

  private void assertPartlyEnded(OpenTransaction transaction, String rest) {
    Throwable failure = end(transaction).cause();
    assertInstanceOf(GofkaException.Unavailable.class, failure);
    assertTrue(
        failure.getMessage().contains("is aborted in orders-0, but " + rest), failure::getMessage);
    assertEquals(List.of("abort orders-0"), done);
  }

  @Test
  void producerIsFencedBeforeTheMarkerOnlyIfItStillHasThatEpoch() {
    ids = List.of(idle(3));
    assertTrue(end(orphan()).succeeded());
    ids = List.of(idle(4));
    assertTrue(end(orphan()).succeeded());
    assertEquals(List.of("fence app", "abort orders-0", "abort orders-0"), done);
  }

  @Test
  void orphanThatACoordinatorHasTakenOverGetsNoMarker() {
    OpenTransaction seen = orphan();
    ids = List.of(known(State.COMMITTING, 10));
    assertNotEnded(seen);
    ids = List.of(known(State.ONGOING, 10, A));
    assertNotEnded(seen);
  }

  @Test
  void noMarkerIsWrittenWhileACoordinatorMoves() {
    OpenTransaction seen = orphan();
    beforeCoordinatorsAnswer = () -> coordinatorsAnswer = false;
    assertNotEnded(seen);
    beforeCoordinatorsAnswer = () -> coordinatorsAnswer = true;
    assertNotEnded(seen);
  }

  @Test
  void noMarkerHitsATransactionThatBeganMeanwhile() {
    ids = List.of(idle(3));
    OpenTransaction seen = orphan();
    onFence = () -> open = List.of(written(A, 3, 50));
    assertNotEnded(seen, "fence app");
  }

  @Test
  void noMarkerHitsATransactionThatIsContinuedWithANewEpoch() {
    ids = List.of(idle(4));
    OpenTransaction seen = orphan();
    afterCoordinatorsAnswer = () -> open = List.of(written(A, 4, 40));
    assertNotEnded(seen);
  }

  @Test
  void probesReachEveryPartitionOfTheStateTopic() {
    for (int partitions : List.of(1, 31, 50, 961)) {
      Map<Integer, String> probes = TransactionRequests.probeIds(partitions);
      assertEquals(partitions, probes.size());
      probes.forEach((index, id) -> assertEquals(index, CoordinatorPartitions.of(id, partitions)));
    }
  }
}
