package io.gofka.client.send;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.GofkaException;
import io.gofka.client.send.Effect.AskProducerId;
import io.gofka.client.send.Effect.Failed;
import io.gofka.client.send.Effect.LookUp;
import io.gofka.client.send.Effect.Send;
import io.gofka.client.send.Effect.Stored;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.message.ProduceResponse.PartitionProduceResponse;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What leaves when. */
class ProducerCoreTest extends DrivenCore {
  @Test
  void firstRecordOfATopicWaitsForItsLeaderAndForAProducerId() {
    add(0, 10);
    assertEquals(List.of(new LookUp(TOPIC, false)), next());
    describe(1, 3);
    assertEquals(List.of(new AskProducerId()), after(LINGER_MS));
    core.onProducerId(7);

    Send send = only(Send.class, next());
    assertEquals(3, send.nodeId());
    assertEquals(7, send.batches().get(0).producerId());
    assertEquals(0, send.batches().get(0).baseSequence());
  }

  @Test
  void batchLeavesWhenItsTimeIsOverAndTakesWhatElseWaitsForTheNode() {
    warmUp(3);
    add(0, 10);
    nowMs += LINGER_MS / 2 - 1;
    add(2, 10);
    assertEquals(List.of(), next());
    assertEquals(nowMs + 1, core.nextMs());

    assertEquals(2, only(Send.class, after(1)).batches().size());
  }

  @Test
  void batchWaitsLongerWhileItsNodeIsBusy() {
    warmUp(2);
    add(0, 10);
    only(Send.class, after(LINGER_MS / 2));
    add(1, 10);
    assertEquals(List.of(), after(LINGER_MS - 1));
    only(Send.class, after(1));
  }

  @Test
  void fullBatchLeavesAtOnceAndFiveRequestsAreInFlightAtMost() {
    warmUp(1);
    for (int i = 0; i < 7; i++) {
      add(0, 600);
    }

    List<Effect> sent = next();
    assertEquals(5, sent.size());
    answer((Send) sent.get(0), ErrorCode.NONE);
    assertEquals(List.of(Stored.class, Send.class), next().stream().map(Effect::getClass).toList());
  }

  @Test
  void recordsWithoutRoomWaitInTheirOrderAndNothingLingersMeanwhile() {
    warmUp(1);
    add(0, 4_000);
    add(0, 2_000);
    add(0, 10);

    Send first = only(Send.class, next());
    assertEquals(List.of(1), ids(first.batches().get(0).records()));
    answer(first, ErrorCode.NONE);
    List<Effect> effects = next();
    assertInstanceOf(Stored.class, effects.get(0));
    assertEquals(List.of(2), ids(((Send) effects.get(1)).batches().get(0).records()));
  }

  @Test
  void recordThatNeverGetsRoomFailsAndWasNotSent() {
    warmUp(1);
    add(0, 4_900);
    TestRecord late = add(0, 4_900);
    next();

    List<Effect> effects = after(DELIVERY_MS);
    Failed failed = (Failed) effects.get(1);
    assertEquals(List.of(late), failed.records());
    assertFalse(((GofkaException.Unavailable) failed.cause()).outcomeUnknown());
  }

  @Test
  void partitionsThatWereAddedAreSoonUsed() {
    warmUp(1);
    add(TestRecord.ANY_PARTITION, 10);
    answer(only(Send.class, after(LINGER_MS)), ErrorCode.NONE);

    assertTrue(after(1_000).contains(new LookUp(TOPIC, false)));
    describe(2, 1);
    Set<Integer> used = new HashSet<>();
    for (int i = 0; i < 20; i++) {
      add(TestRecord.ANY_PARTITION, 10);
      Send send = only(Send.class, after(StickyPartition.MAX_STAY_MS));
      answer(send, ErrorCode.NONE);
      next();
      used.add(send.batches().get(0).queue().partition().partition());
    }
    assertEquals(Set.of(0, 1), used);
  }

  @Test
  void missingTopicIsAMistakeAfterAFewSeconds() {
    var missing = new ApiException(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "");
    add(0, 10);
    next();
    core.onNoLayout(TOPIC, missing, nowMs);
    assertEquals(List.of(), next());

    assertEquals(List.of(new LookUp(TOPIC, false)), after(ProducerCore.MISSING_TOPIC_MS));
    core.onNoLayout(TOPIC, missing, nowMs);
    assertInstanceOf(GofkaException.Refused.class, only(Failed.class, next()).cause());
  }

  @Test
  void partitionThatIsNotThereIsLookedUpOnceMore() {
    warmUp(1);
    add(1, 10);
    assertEquals(List.of(new LookUp(TOPIC, true)), next());
    describe(2, 1);
    assertEquals(1, only(Send.class, after(LINGER_MS)).batches().size());

    add(2, 10);
    next();
    describe(2, 1);
    assertInstanceOf(GofkaException.Refused.class, only(Failed.class, next()).cause());
  }

  @Test
  void missingRightForAProducerIdFailsWhatWaits() {
    add(0, 10);
    next();
    describe(1, 1);
    after(LINGER_MS);
    core.onNoProducerId(new ApiException(ErrorCode.CLUSTER_AUTHORIZATION_FAILED, "no"), nowMs);

    assertInstanceOf(GofkaException.AccessDenied.class, only(Failed.class, next()).cause());
    assertTrue(core.isEmpty());
  }

  @Test
  void nodeThatWantsAPauseGetsIt() {
    warmUp(1);
    add(0, 10);
    Send send = only(Send.class, after(LINGER_MS));
    core.onRequestDone(1, 500, nowMs);
    core.onAnswer(send.batches().get(0), new PartitionProduceResponse(), nowMs);
    next();
    add(0, 10);

    assertEquals(List.of(), after(LINGER_MS));
    assertEquals(nowMs - LINGER_MS + 500, core.nextMs());
    only(Send.class, after(500 - LINGER_MS));
  }
}
