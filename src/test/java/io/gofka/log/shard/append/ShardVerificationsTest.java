package io.gofka.log.shard.append;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.AppendRecords.Transaction;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.PartitionsInTransaction.Mode;
import io.gofka.log.message.WriteTransactionMarkers;
import io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.log.message.WriteTransactionMarkers.Written;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.log.shard.ManualShardHost.TransactionQuestion;
import io.gofka.log.shard.ShardFixture;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.EndTxnMarker;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No records begin a transaction that their coordinator won't end, and no marker ends another. */
class ShardVerificationsTest {
  private static final long PRODUCER = 7;

  private final ShardFixture fixture = new ShardFixture(new MemoryDisk());
  private final ManualShardHost host = fixture.host();
  private TopicIdPartition partition;
  private Mode mode = Mode.VERIFY;

  @BeforeEach
  void start() throws IOException {
    fixture.start();
    partition = fixture.create("orders", Map.of());
    host.runAll();
  }

  /** Arrives in the current turn of the event loop. */
  private List<AppendResult> produce(int epoch, int sequence, TopicIdPartition... partitions) {
    List<PartitionAppend> appends = new ArrayList<>();
    for (TopicIdPartition to : partitions) {
      ByteBuf batch = Batches.transactional(PRODUCER, epoch, sequence, host.timestampMs(), "t");
      appends.add(new PartitionAppend(to, Unpooled.copiedBuffer(batch)));
      batch.release();
    }
    var transaction = Optional.of(new Transaction("billing", Optional.of(mode)));
    List<AppendResult> answer = new ArrayList<>();
    fixture
        .shard()
        .appends()
        .append(
            new AppendRecords(appends, Origin.CLIENT, (short) -1, 1_000, "", transaction),
            answer::addAll);
    return answer;
  }

  private List<Written> mark(int epoch, MarkerEpoch markerEpoch, int leaderEpoch, long attempt) {
    var marker =
        new PartitionMarker(
            partition,
            PRODUCER,
            (short) epoch,
            markerEpoch,
            0,
            EndTxnMarker.Type.COMMIT,
            leaderEpoch,
            attempt);
    List<Written> written = new ArrayList<>();
    fixture.shard().markers().write(new WriteTransactionMarkers(List.of(marker)), written::addAll);
    return written;
  }

  private void coordinatorAnswers(ErrorCode error) {
    TransactionQuestion question = host.transactionQuestions.remove(0);
    question.answered().accept(question.asked().forAll(error));
    host.endTurn();
  }

  private void open(int epoch, int sequence) {
    List<AppendResult> answer = produce(epoch, sequence, partition);
    coordinatorAnswers(ErrorCode.NONE);
    assertEquals(ErrorCode.NONE, answer.get(0).error());
  }

  private boolean isOpen() {
    return fixture.log(partition).producers().describe().stream()
        .anyMatch(producer -> producer.transactionFirstOffset() >= 0);
  }

  @Test
  void batchesWaitForOneAnswerInTheirOrderWhileOtherProducersWrite() {
    List<AppendResult> first = produce(0, 0, partition);
    List<AppendResult> second = produce(0, 1, partition);
    assertEquals(0, fixture.append(partition, "plain").get(0).baseOffset());
    assertEquals(List.of(), first);

    coordinatorAnswers(ErrorCode.NONE);
    List<AppendResult> third = produce(0, 2, partition);
    host.endTurn();

    assertEquals(
        List.of(1L, 2L, 3L),
        Stream.of(first, second, third).map(answer -> answer.get(0).baseOffset()).toList());
    assertEquals(List.of(), host.transactionQuestions);
  }

  @Test
  void transactionThatAddsItsPartitionsBeginsWithSequenceZero() { // KIP-890
    mode = Mode.ADD;
    List<AppendResult> early = produce(3, 1, partition);
    coordinatorAnswers(ErrorCode.NONE);
    assertEquals(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER, early.get(0).error());

    open(3, 0);
    List<AppendResult> again = produce(3, 1, partition);
    host.endTurn();
    assertEquals(1, again.get(0).baseOffset());
  }

  @Test
  void unknownProducerThatKeepsItsEpochMayBeginATransactionAnywhere() { // KIP-360
    List<AppendResult> firstAttempt = produce(3, 17, partition);
    coordinatorAnswers(ErrorCode.NONE);
    assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, firstAttempt.get(0).error());
    open(3, 17);
    assertEquals(1, fixture.log(partition).logEndOffset());
  }

  @Test
  void partitionsOfOneRequestShareAQuestion() {
    TopicIdPartition other = fixture.create("bills", Map.of());
    produce(0, 0, partition, other);
    assertEquals(List.of(partition, other), host.transactionQuestions.get(0).asked().partitions());
  }

  @ParameterizedTest
  @CsvSource({
    "TRANSACTION_ABORTABLE, TRANSACTION_ABORTABLE",
    "PRODUCER_FENCED, INVALID_PRODUCER_EPOCH",
    "INVALID_PRODUCER_ID_MAPPING, INVALID_PRODUCER_ID_MAPPING",
    "CONCURRENT_TRANSACTIONS, NOT_ENOUGH_REPLICAS",
    "NOT_COORDINATOR, NOT_ENOUGH_REPLICAS",
    "REQUEST_TIMED_OUT, NOT_ENOUGH_REPLICAS"
  })
  void refusalOfTheCoordinatorWritesNothing(ErrorCode answered, ErrorCode told) {
    List<AppendResult> answer = produce(0, 0, partition);
    coordinatorAnswers(answered);

    assertEquals(told, answer.get(0).error());
    assertEquals(0, fixture.log(partition).logEndOffset());
    open(0, 0);
  }

  @Test
  void refusalOfALateBatchDoesNotAbortTheNextTransactionOfTheSameEpoch() {
    open(0, 0);
    mark(0, MarkerEpoch.SAME, 0, 1);
    host.endTurn();
    List<AppendResult> late = produce(0, 0, partition);
    List<AppendResult> next = produce(0, 1, partition);
    coordinatorAnswers(ErrorCode.TRANSACTION_ABORTABLE);

    assertEquals(ErrorCode.TRANSACTION_ABORTABLE, late.get(0).error());
    assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, next.get(0).error());
    assertFalse(isOpen());
    open(0, 1);
    assertTrue(isOpen());
  }

  @ParameterizedTest
  @CsvSource({"INVALID_PRODUCER_ID_MAPPING", "INVALID_REQUEST"})
  void outdatedEpochIsReportedBeforeAWrongTransactionalId(ErrorCode answered) {
    open(3, 0);
    List<AppendResult> outdated = produce(2, 0, partition);
    coordinatorAnswers(answered);
    List<AppendResult> newer = produce(4, 0, partition);
    coordinatorAnswers(answered);

    assertEquals(ErrorCode.INVALID_PRODUCER_EPOCH, outdated.get(0).error());
    assertEquals(answered, newer.get(0).error());
  }

  @Test
  void transactionThatEndsWhileItIsVerifiedIsNotBegun() {
    List<AppendResult> answer = produce(0, 0, partition);
    mark(0, MarkerEpoch.SAME, 0, 1);
    coordinatorAnswers(ErrorCode.NONE);

    assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, answer.get(0).error());
    assertFalse(isOpen());
  }

  @Test
  void lateRecordsBehindTheMarkerDoNotOpenTheTransactionAgain() {
    open(0, 0);
    mark(0, MarkerEpoch.SAME, 0, 1);
    List<AppendResult> late = produce(0, 1, partition);
    host.endTurn();

    assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, late.get(0).error());
    assertFalse(isOpen());
  }

  @Test
  void markerOfThePreviousEpochLeavesTheVerificationOfTheNextValid() {
    open(0, 0);
    List<AppendResult> next = produce(1, 0, partition);
    mark(1, MarkerEpoch.NEXT, 0, 1);
    coordinatorAnswers(ErrorCode.NONE);

    assertEquals(2, next.get(0).baseOffset());
  }

  @Test
  void verificationOfAnEarlierLeaderEpochIsNotUsed() {
    List<AppendResult> before = produce(0, 0, partition);
    List<Integer> self = List.of(ShardFixture.BROKER);
    fixture.change(partition, new PartitionImage(self, self, ShardFixture.BROKER, 2, 2));
    host.runAll();
    List<AppendResult> after = produce(0, 0, partition);
    coordinatorAnswers(ErrorCode.NONE);

    assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, before.get(0).error());
    assertEquals(List.of(), after);
  }

  @Test
  void delayedMarkerDoesNotEndTheNextTransactionOfTheSameEpoch() {
    open(0, 0);
    mark(0, MarkerEpoch.SAME, 0, 2);
    host.endTurn();
    open(0, 1);

    List<Written> overtaken = mark(0, MarkerEpoch.SAME, 0, 1);
    List<Written> forAnotherLeader = mark(0, MarkerEpoch.SAME, 5, 3);
    host.endTurn();

    assertEquals(ErrorCode.CONCURRENT_TRANSACTIONS, overtaken.get(0).error());
    assertEquals(ErrorCode.UNKNOWN_LEADER_EPOCH, forAnotherLeader.get(0).error());
    assertTrue(isOpen());
  }

  @Test
  void stopAnswersAppendsThatWaitForACoordinator() {
    List<AppendResult> answer = produce(0, 0, partition);
    fixture.stop();
    coordinatorAnswers(ErrorCode.NONE);
    assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, answer.get(0).error());
  }
}
