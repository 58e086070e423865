package io.gofka.client.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.GofkaException;
import io.gofka.client.connection.RetryBackoff;
import io.gofka.client.send.ProducerIdentity;
import io.gofka.client.send.ProducerIdentity.TransactionVersion;
import io.gofka.client.transaction.Request.AddOffsets;
import io.gofka.client.transaction.Request.AddPartitions;
import io.gofka.client.transaction.Request.CommitOffsets;
import io.gofka.client.transaction.Request.End;
import io.gofka.client.transaction.Request.Init;
import io.gofka.client.transaction.TransactionEffect.Added;
import io.gofka.client.transaction.TransactionEffect.Ask;
import io.gofka.client.transaction.TransactionEffect.Begun;
import io.gofka.client.transaction.TransactionEffect.Discard;
import io.gofka.client.transaction.TransactionEffect.Ended;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TransactionCoreTest {
  private static final int WAIT_MS = 20_000;
  private static final int PAUSE_MS = 2_000;
  private static final Set<TopicPartition> ORDERS = Set.of(new TopicPartition("orders", 0));
  private static final ProducerIdentity V1 =
      new ProducerIdentity("shop", 7, (short) 3, TransactionVersion.V1);
  private static final ProducerIdentity V2 =
      new ProducerIdentity("shop", 7, (short) 3, TransactionVersion.V2);
  private static final Ended COMMITTED = new Ended(Optional.empty());

  private final TransactionCore core =
      new TransactionCore(
          "shop", TransactionSettings.defaults(), WAIT_MS, RetryBackoff.UNSET, new Random(1));
  private long nowMs;

  private List<TransactionEffect> after(int ms) {
    nowMs += ms;
    return core.next(nowMs);
  }

  private List<TransactionEffect> answer(Answer answer) {
    core.onAnswer(answer, nowMs);
    return after(0);
  }

  private List<TransactionEffect> refuse(ErrorCode error) {
    return answer(Answer.failed(error, error.toString()));
  }

  private static List<TransactionEffect> asks(Request request) {
    return List.of(new Ask(request));
  }

  private static <T extends Throwable> T failure(Class<T> type, List<TransactionEffect> effects) {
    Ended ended = (Ended) effects.stream().filter(Ended.class::isInstance).findAny().orElseThrow();
    return assertInstanceOf(type, ended.failure().orElseThrow());
  }

  private void open(ProducerIdentity identity) {
    core.begin(nowMs);
    assertEquals(asks(new Init(Optional.empty())), after(0));
    assertEquals(List.of(new Begun(identity)), answer(Answer.of(identity)));
  }

  private void write(ProducerIdentity identity) {
    open(identity);
    core.onNewPartitions(ORDERS, nowMs);
    if (identity.version() == TransactionVersion.V1) {
      assertEquals(asks(new AddPartitions(identity, ORDERS)), after(0));
      core.onAnswer(Answer.DONE, nowMs);
    }
    assertEquals(List.of(new Added(ORDERS)), after(0));
  }

  private void commit(ProducerIdentity identity) {
    write(identity);
    core.commit(nowMs);
    assertEquals(asks(new End(identity, true)), after(0));
  }

  @Test
  void version1AddsPartitionsAndOffsetsAndKeepsItsEpoch() {
    write(V1);
    core.commitWithOffsets(nowMs);
    assertEquals(asks(new AddOffsets(V1)), after(0));
    assertEquals(asks(new CommitOffsets(V1)), answer(Answer.DONE));
    assertEquals(asks(new End(V1, true)), answer(Answer.DONE));
    assertEquals(List.of(COMMITTED), answer(Answer.DONE));

    core.begin(nowMs);
    assertEquals(List.of(new Begun(V1)), after(0));
  }

  @Test
  void version2AddsNothingAndTakesItsNextIdentityFromEndTxn() { // KIP-890
    ProducerIdentity next = V2.next(8, (short) 0);
    write(V2);
    core.commitWithOffsets(nowMs);
    assertEquals(asks(new CommitOffsets(V2)), after(0));
    assertEquals(asks(new End(V2, true)), answer(Answer.DONE));
    assertEquals(List.of(COMMITTED), answer(Answer.of(next)));

    core.begin(nowMs);
    assertEquals(List.of(new Begun(next)), after(0));
  }

  @Test
  void transactionWithoutRecordsNeedsNoRequest() {
    open(V1);
    core.commit(nowMs);
    assertEquals(List.of(COMMITTED), after(0));
  }

  @Test
  void abortWaitsForRequestsInFlightAndIsFollowedByANewEpoch() { // KIP-360
    var cause = new IllegalStateException("no stock");
    write(V1);
    core.abort(cause, nowMs);
    assertEquals(List.of(new Discard()), after(0));
    core.onDiscarded();
    assertEquals(asks(new End(V1, false)), after(0));
    assertEquals(
        List.of(new Ended(Optional.of(cause)), new Ask(new Init(Optional.of(V1)))),
        answer(Answer.DONE));
  }

  @Test
  void commitWithoutAnAnswerHasAnUnknownOutcomeAndIsStillRepeated() {
    commit(V2);
    refuse(ErrorCode.NETWORK_EXCEPTION);
    core.abort(new IllegalStateException("cancelled"), nowMs);

    List<TransactionEffect> late = after(WAIT_MS);
    assertTrue(failure(GofkaException.Unavailable.class, late).outcomeUnknown());
    assertTrue(late.contains(new Ask(new End(V2, true))), late::toString);
  }

  @Test
  void commitThatNeverReachedTheCoordinatorBecomesAnAbort() {
    commit(V2);
    answer(Answer.notSent(ErrorCode.COORDINATOR_NOT_AVAILABLE, "no coordinator"));
    assertEquals(List.of(new Discard()), after(WAIT_MS));
    core.onDiscarded();
    assertEquals(asks(new End(V2, false)), after(0));

    var failure = failure(GofkaException.Unavailable.class, after(TransactionCore.ABORT_WAIT_MS));
    assertFalse(failure.outcomeUnknown());
  }

  @Test
  void fencedProducerNeverAsksAgain() {
    commit(V1);
    failure(GofkaException.Fenced.class, refuse(ErrorCode.PRODUCER_FENCED));

    core.begin(nowMs);
    List<TransactionEffect> again = after(0);
    failure(GofkaException.Fenced.class, again);
    assertEquals(1, again.size());
  }

  @Test
  void fencingAfterALostCommitLeavesTheOutcomeUnknown() {
    commit(V1);
    refuse(ErrorCode.NOT_COORDINATOR);
    after(PAUSE_MS);
    assertTrue(
        failure(GofkaException.Unavailable.class, refuse(ErrorCode.PRODUCER_FENCED))
            .outcomeUnknown());
  }

  @Test
  void expiredIdIsRenewedWithoutFencingASuccessor() {
    open(V1);
    core.onNewPartitions(ORDERS, nowMs);
    after(0);
    assertEquals(List.of(new Discard()), refuse(ErrorCode.INVALID_PRODUCER_ID_MAPPING));
    core.onDiscarded();
    after(0);

    List<TransactionEffect> ended = refuse(ErrorCode.INVALID_PRODUCER_ID_MAPPING);
    assertFalse(failure(GofkaException.Unavailable.class, ended).outcomeUnknown());
    assertTrue(ended.contains(new Ask(new Init(Optional.of(V1)))), ended::toString);
  }

  @Test
  void offsetsAreRepeatedThroughARebalanceUntilThePartitionIsLost() { // KIP-447
    write(V2);
    core.commitWithOffsets(nowMs);
    after(0);
    refuse(ErrorCode.ILLEGAL_GENERATION);
    assertEquals(asks(new CommitOffsets(V2)), after(PAUSE_MS));
    assertEquals(
        List.of(new Discard()), answer(Answer.notSent(ErrorCode.ILLEGAL_GENERATION, "moved")));
  }

  @Test
  void openTransactionIsAbortedBeforeTheCoordinatorWouldFenceIt() {
    write(V2);
    assertEquals(54_000, core.nextMs());
    assertEquals(List.of(), after(53_999));
    assertEquals(List.of(new Discard()), after(1));
  }

  @Test
  void clusterWithoutTransactionsRefusesTheCallerAndIsAskedAgainForTheNextOne() {
    core.begin(nowMs);
    after(0);
    var refused =
        failure(
            GofkaException.Refused.class,
            answer(Answer.notSent(ErrorCode.UNSUPPORTED_VERSION, "it has no transactions")));
    assertTrue(refused.getMessage().endsWith("it has no transactions"), refused.getMessage());

    assertEquals(List.of(), after(PAUSE_MS));
    open(V2);
  }
}
