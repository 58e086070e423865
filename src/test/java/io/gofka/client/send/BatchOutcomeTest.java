package io.gofka.client.send;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.GofkaException;
import io.gofka.client.send.Effect.Failed;
import io.gofka.client.send.Effect.LookUp;
import io.gofka.client.send.Effect.Send;
import io.gofka.client.send.Effect.Stored;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.message.ProduceResponse.BatchIndexAndErrorMessage;
import io.gofka.protocol.message.ProduceResponse.PartitionProduceResponse;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What becomes of a batch that was sent. */
class BatchOutcomeTest extends DrivenCore {
  @Test
  void batchWithoutAnswerFailsWithAnUnknownOutcomeWhenItsTimeIsOver() {
    warmUp(1);
    add(0, 10);
    only(Send.class, after(LINGER_MS));

    assertEquals(nowMs - LINGER_MS + DELIVERY_MS, core.nextMs());
    Failed failed = only(Failed.class, after(DELIVERY_MS - LINGER_MS));
    assertTrue(((GofkaException.Unavailable) failed.cause()).outcomeUnknown());
    assertTrue(core.isEmpty());
  }

  @Test
  void tooLargeBatchIsSplitAndTooLargeRecordFails() {
    warmUp(1);
    add(0, 100);
    add(0, 100);
    answer(only(Send.class, after(LINGER_MS)), ErrorCode.MESSAGE_TOO_LARGE);
    Send half = only(Send.class, next());
    assertEquals(List.of(1), ids(half.batches().get(0).records()));
    answer(half, ErrorCode.MESSAGE_TOO_LARGE);

    List<Effect> effects = next();
    Failed failed = (Failed) effects.get(0);
    assertEquals(List.of(1), ids(failed.records()));
    assertTrue(failed.cause().getMessage().contains("max.message.bytes"));
    assertEquals(List.of(2), ids(((Send) effects.get(1)).batches().get(0).records()));
  }

  private void refuseFirstRecord(Send send) {
    core.onRequestDone(1, 0, nowMs);
    core.onAnswer(
        send.batches().get(0),
        new PartitionProduceResponse()
            .errorCode(ErrorCode.INVALID_RECORD.code())
            .recordErrors(
                List.of(
                    new BatchIndexAndErrorMessage()
                        .batchIndex(0)
                        .batchIndexErrorMessage("it has no key"))),
        nowMs);
  }

  @Test
  void onlyTheRecordsThatTheBrokerNamesFail() {
    warmUp(1);
    add(0, 10);
    add(0, 10);
    refuseFirstRecord(only(Send.class, after(LINGER_MS)));

    List<Effect> effects = next();
    assertEquals(List.of(1), ids(((Failed) effects.get(0)).records()));
    assertTrue(((Failed) effects.get(0)).cause().getMessage().contains("it has no key"));
    assertEquals(List.of(2), ids(((Send) effects.get(1)).batches().get(0).records()));
  }

  @Test
  void brokenConnectionMeansAPauseAndTheSameNumbersAgain() {
    warmUp(1);
    add(0, 10);
    Send send = only(Send.class, after(LINGER_MS));
    int sequence = send.batches().get(0).baseSequence();
    lose(send);

    assertEquals(List.of(new LookUp(TOPIC, true)), next());
    describe(1, 1);
    assertEquals(List.of(), next());
    nowMs = core.nextMs();
    Batch again = only(Send.class, next()).batches().get(0);
    assertEquals(sequence, again.baseSequence());
  }

  @Test
  void newLeaderIsAskedWithoutAPause() {
    warmUp(1);
    add(0, 10);
    answer(only(Send.class, after(LINGER_MS)), ErrorCode.NOT_LEADER_OR_FOLLOWER);
    next();
    describe(1, 2);

    assertEquals(2, only(Send.class, next()).nodeId());
  }

  @Test
  void gapInTheNumbersBeginsANewEpoch() {
    warmUp(1);
    add(0, 10);
    answer(only(Send.class, after(LINGER_MS)), ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);

    Batch again = only(Send.class, next()).batches().get(0);
    assertEquals(1, again.producerEpoch());
    assertEquals(0, again.baseSequence());
  }

  @Test
  void batchThatARestartedBrokerRefusesIsStoredIfTheNextOneIs() {
    warmUp(1);
    add(0, 900);
    add(0, 900);
    List<Effect> sent = after(LINGER_MS);
    assertEquals(2, sent.size());
    sent.forEach(send -> lose((Send) send));
    next();
    describe(1, 1);
    nowMs = core.nextMs();

    answer(only(Send.class, next()), ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
    Send second = only(Send.class, next());
    assertEquals(List.of(2), ids(second.batches().get(0).records()));
    answer(second, ErrorCode.NONE);
    assertEquals(
        List.of(1, 2),
        next().stream().map(each -> ids(((Stored) each).batch().records()).get(0)).toList());
    assertTrue(core.isEmpty());
  }

  @Test
  void recordThatMayBeStoredIsNotSaidToBeRefused() {
    warmUp(1);
    add(0, 10);
    lose(only(Send.class, after(LINGER_MS)));
    next();
    describe(1, 1);
    nowMs = core.nextMs();
    answer(only(Send.class, next()), ErrorCode.TOPIC_AUTHORIZATION_FAILED);

    Failed failed = only(Failed.class, next());
    var unknown = assertInstanceOf(GofkaException.Unavailable.class, failed.cause());
    assertTrue(unknown.outcomeUnknown());
    assertEquals(Optional.of("TOPIC_AUTHORIZATION_FAILED"), unknown.code());
  }

  private void loseAnswerAndRefuseTheRepetitionAsTooLarge() {
    warmUp(1);
    add(0, 100);
    add(0, 100);
    lose(only(Send.class, after(LINGER_MS)));
    next();
    describe(1, 1);
    answer(only(Send.class, after(PartitionQueue.LATE_MS)), ErrorCode.MESSAGE_TOO_LARGE);
  }

  @Test
  void partsOfABatchThatMayBeStoredGetNoNewNumbers() {
    loseAnswerAndRefuseTheRepetitionAsTooLarge();
    answer(only(Send.class, next()), ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);

    List<Effect> effects = next();
    Failed first = assertInstanceOf(Failed.class, effects.get(0));
    answer((Send) effects.get(1), ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
    for (Failed failed : List.of(first, only(Failed.class, next()))) {
      assertTrue(((GofkaException.Unavailable) failed.cause()).outcomeUnknown());
    }
    assertTrue(core.isEmpty());
  }

  @Test
  void partsOfABatchWithoutAnAnswerAreStoredIfTheBrokerTakesThem() {
    loseAnswerAndRefuseTheRepetitionAsTooLarge();
    answer(only(Send.class, next()), ErrorCode.NONE);

    List<Effect> effects = next();
    assertEquals(List.of(1), ids(((Stored) effects.get(0)).batch().records()));
    answer((Send) effects.get(1), ErrorCode.NONE);
    assertEquals(List.of(2), ids(only(Stored.class, next()).batch().records()));
  }

  @Test
  void validRecordsBehindAShortenedBatchGetNewNumbersAlthoughTheirAnswerWasLost() {
    warmUp(1);
    for (int i = 0; i < 4; i++) {
      add(0, 400);
    }
    after(LINGER_MS).forEach(send -> lose((Send) send));
    next();
    describe(1, 1);
    refuseFirstRecord(only(Send.class, after(PartitionQueue.LATE_MS)));
    answer((Send) next().get(1), ErrorCode.NONE);
    refuseFirstRecord((Send) next().get(1));
    answer((Send) next().get(1), ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);

    Batch again = only(Send.class, next()).batches().get(0);
    assertEquals(List.of(4), ids(again.records()));
    assertEquals(1, again.producerEpoch());
  }

  @Test
  void topicThatWasCreatedAgainGetsOneBatchAtFirst() {
    warmUp(1);
    describe(new UUID(1, 2), 1, 1);
    add(0, 900);
    add(0, 900);

    answer(only(Send.class, after(LINGER_MS)), ErrorCode.NONE);
    assertInstanceOf(Send.class, next().get(1));
  }
}
