package io.gofka.client.send;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.GofkaException;
import io.gofka.client.send.Effect.AddPartitions;
import io.gofka.client.send.Effect.Failed;
import io.gofka.client.send.Effect.Send;
import io.gofka.client.send.ProducerIdentity.TransactionVersion;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.record.compression.Compression;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What {@link ProducerCore} does differently in transactions. */
class TransactionalSendsTest extends DrivenCore {
  /** Begins a transaction with one record, which must wait until its partition is added. */
  private Send sendIn(int epoch, TransactionVersion version) {
    core.beginTransaction(new ProducerIdentity("shop", 7, (short) epoch, version));
    add(0, 10);
    describe(1, 1);
    core.onAdded(only(AddPartitions.class, after(LINGER_MS)).partitions());
    return only(Send.class, next());
  }

  private List<Integer> store(int epoch) {
    Send send = sendIn(epoch, TransactionVersion.V1);
    answer(send, ErrorCode.NONE);
    next();
    Batch batch = send.batches().get(0);
    return List.of((int) batch.producerId(), (int) batch.producerEpoch(), batch.baseSequence());
  }

  @Test
  void sequenceNumbersGoOnWithinAnEpochAndBeginWithZeroInTheNext() {
    assertEquals(List.of(7, 3, 0), store(3));
    assertEquals(List.of(7, 3, 1), store(3));
    assertEquals(List.of(7, 4, 0), store(4));
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "OUT_OF_ORDER_SEQUENCE_NUMBER",
        "UNKNOWN_PRODUCER_ID",
        "INVALID_PRODUCER_EPOCH",
        "INVALID_TXN_STATE",
        "TRANSACTION_ABORTABLE"
      })
  void recordFailsWhereOnlyAnotherTransactionCanStoreIt(ErrorCode error) {
    answer(sendIn(3, TransactionVersion.V2), error);

    assertInstanceOf(GofkaException.Unavailable.class, only(Failed.class, next()).cause());
    assertTrue(core.isQuiet());
    assertEquals(List.of(7, 4, 0), store(4));
  }

  @Test
  void discardedBatchIsWaitedForButNotSentAgain() {
    Send send = sendIn(3, TransactionVersion.V1);
    core.failAll(unknown -> new IllegalStateException("aborted"));
    only(Failed.class, next());
    assertFalse(core.isQuiet());

    lose(send);
    assertTrue(core.isQuiet());
  }

  @ParameterizedTest
  @EnumSource
  void onlyVersion2LetsProduceAddThePartition(TransactionVersion version) {
    var call =
        new ProduceCall(sendIn(3, version).batches(), Compression.NONE, 1, false, core.identity());

    assertEquals(version == TransactionVersion.V1 ? 11 : 13, call.call().highestVersion());
  }
}
