package io.gofka.cluster.rpc.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.cluster.rpc.share.EndOffsetForms;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.share.ShareAddresses;
import io.gofka.coordinator.share.deadletter.AppendDeadLetters;
import io.gofka.coordinator.transaction.TransactionAddresses;
import io.gofka.log.message.ClaimTransactions;
import io.gofka.log.message.ClaimTransactions.Claim;
import io.gofka.log.message.FindDoubtfulTransactions.Writer;
import io.gofka.log.message.FindEndOffsets;
import io.gofka.log.message.FindEndOffsets.EndOffset;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.BrokerBus;
import io.gofka.system.process.Await;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Broker 1 asks itself and broker 2, with the calls that have one request for each question. */
class BrokerCallsTest {
  private static final TopicIdPartition ORDERS = new TopicIdPartition(new UUID(1, 2), "orders", 3);
  private static final FindEndOffsets ENDS =
      new FindEndOffsets(List.of(new PartitionId(ORDERS.topicId(), 3)));
  private static final ClaimTransactions CLAIM =
      new ClaimTransactions(
          List.of(4, 7),
          List.of(new Writer(ORDERS, 5, new ProducerIdAndEpoch(1L << 40, (short) 6))),
          ClaimTransactions.Mode.FENCE);

  private final ReplicatingNode one = new ReplicatingNode(1, 10);
  private final ReplicatingNode two = new ReplicatingNode(2, 11);
  private final BrokerBus brokers = new BrokerBus(one.node.bus, 1);

  @BeforeEach
  void meet() {
    one.sees(ReplicatingNode.image(20, 1, List.of(one.registration(), two.registration())));
    Await.until(
        () -> "there is a connection",
        () ->
            refusal(GroupAddresses.END_OFFSETS_HERE, ENDS).errorCode()
                == ErrorCode.COORDINATOR_NOT_AVAILABLE);
  }

  @AfterEach
  void stop() {
    one.close();
    two.close();
  }

  private <Q, R> R ask(int brokerId, Address<Q, R> address, Q question) {
    return one.node.call(() -> brokers.request(brokerId, address, question));
  }

  private <Q> ApiException refusal(Address<Q, ?> address, Q question) {
    return assertThrows(ApiException.class, () -> ask(2, address, question));
  }

  private static <Q, R> void answers(
      ReplicatingNode broker, Address<Q, R> address, Q question, R answer) {
    broker.node.serve(
        address,
        asked -> {
          assertEquals(question, asked);
          return Future.succeededFuture(answer);
        });
  }

  private static AppendDeadLetters deadLetters() {
    return new AppendDeadLetters(2, ORDERS, Unpooled.wrappedBuffer(new byte[] {1, 2, 3}));
  }

  @Test
  void theNamedBrokerAnswers() {
    List<EndOffset> ofOne = List.of(EndOffset.failed(ErrorCode.NOT_LEADER_OR_FOLLOWER));
    List<EndOffset> ofTwo = List.of(new EndOffset(ErrorCode.NONE, 1L << 40, 8));
    answers(one, GroupAddresses.END_OFFSETS_HERE, ENDS, ofOne);
    answers(two, GroupAddresses.END_OFFSETS_HERE, ENDS, ofTwo);

    assertEquals(ofOne, ask(1, GroupAddresses.END_OFFSETS_HERE, ENDS));
    assertEquals(ofTwo, ask(2, GroupAddresses.END_OFFSETS_HERE, ENDS));
  }

  @Test
  void highWatermarksOfAnOlderBrokerAreNotTakenForLogStarts() {
    var starts = new FindEndOffsets(ENDS.partitions(), FindEndOffsets.End.LOG_START);
    List<EndOffset> found = List.of(new EndOffset(ErrorCode.NONE, 7, 8));
    answers(two, GroupAddresses.END_OFFSETS_HERE, starts, found);
    assertEquals(found, ask(2, GroupAddresses.END_OFFSETS_HERE, starts));

    var forms = new EndOffsetForms();
    var older = forms.reply(found).toBuilder().clearKnowsLogStarts().build();

    assertEquals(found, forms.answer(older, ENDS));
    assertEquals(
        List.of(EndOffset.failed(ErrorCode.UNSUPPORTED_VERSION)), forms.answer(older, starts));
  }

  @Test
  void claimsAndDeadLettersArriveUnchanged() {
    answers(two, TransactionAddresses.TRANSACTION_CLAIM, CLAIM, List.of(Claim.COMMITTED));
    answers(two, ShareAddresses.DEAD_LETTERS_APPEND, deadLetters(), null);

    assertEquals(List.of(Claim.COMMITTED), ask(2, TransactionAddresses.TRANSACTION_CLAIM, CLAIM));
    assertNull(ask(2, ShareAddresses.DEAD_LETTERS_APPEND, deadLetters()));
  }

  @Test
  void refusalKeepsItsErrorAndMessage() {
    ApiException why = new ApiException(ErrorCode.POLICY_VIOLATION, "why");
    two.node.serve(TransactionAddresses.TRANSACTION_CLAIM, asked -> Future.failedFuture(why));
    two.node.serve(ShareAddresses.DEAD_LETTERS_APPEND, asked -> Future.failedFuture(why));

    for (ApiException refused :
        List.of(
            refusal(TransactionAddresses.TRANSACTION_CLAIM, CLAIM),
            refusal(ShareAddresses.DEAD_LETTERS_APPEND, deadLetters()))) {
      assertEquals(ErrorCode.POLICY_VIOLATION, refused.errorCode());
      assertEquals("why", refused.getMessage());
    }
  }

  @Test
  void answerWithTooFewResultsCountsAsNone() {
    answers(two, TransactionAddresses.TRANSACTION_CLAIM, CLAIM, List.of());
    answers(two, GroupAddresses.END_OFFSETS_HERE, ENDS, List.of());

    assertEquals(
        ErrorCode.BROKER_NOT_AVAILABLE,
        refusal(TransactionAddresses.TRANSACTION_CLAIM, CLAIM).errorCode());
    assertEquals(
        ErrorCode.BROKER_NOT_AVAILABLE, refusal(GroupAddresses.END_OFFSETS_HERE, ENDS).errorCode());
  }
}
