package io.gofka.log.shard.damage;

import static io.gofka.log.shard.damage.RottingShards.IN_RECORDS;
import static io.gofka.protocol.record.EndTxnMarker.Type.ABORT;
import static io.gofka.protocol.record.EndTxnMarker.Type.COMMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.CopyBatches;
import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadRecords.Form;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadRecords.PartitionRead;
import io.gofka.log.message.ReadResult;
import io.gofka.log.segment.AbortedTransaction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A segment of the leader is damaged, and so is its index's list of aborted transactions. */
class DamagedAbortsTest {
  private static final int MORE_THAN_A_SEGMENT = 20;

  private RottingShards shards;

  @BeforeEach
  void start() throws IOException {
    shards = new RottingShards(2, Map.of());
  }

  @AfterEach
  void stop() {
    shards.cluster.stop();
  }

  private void damageWithIndex(long marker) throws IOException {
    shards.append(MORE_THAN_A_SEGMENT);
    shards.damageLeadersMarkerAndIndex(marker);
  }

  private void giveUp() {
    shards.scrub(1);
    shards.cluster.advance(2_000);
    shards.giveUp(shards.giveUp(List.of()).ranges());
    shards.cluster.advance(5_000);
  }

  private void assertAborted(long first, long marker) {
    assertEquals(
        List.of(new AbortedTransaction(7, first, marker, marker + 1)),
        shards.log(1).reader().aborted(0, marker + 1));
  }

  private void assertOutcomeIsUnknown() {
    String problem = shards.report(1).damage().get(0).problem().orElseThrow();
    assertTrue(problem.contains("The outcome of the transaction at offset 0 is unknown"), problem);
  }

  @Test
  void repairFindsATransactionThatBeganInAnEarlierSegment() throws IOException {
    long first = shards.putInTransaction(7, "key");
    shards.append(MORE_THAN_A_SEGMENT);
    long marker = shards.end(7, ABORT);
    damageWithIndex(marker);

    shards.scrub(1);
    shards.cluster.advance(2_000);

    shards.assertRepaired();
    assertAborted(first, marker);
  }

  @Test
  void otherPartitionsOfAFetchGetTheirRecords() throws IOException {
    long first = shards.putInTransaction(7, "key");
    damageWithIndex(shards.end(7, ABORT));
    shards.isolate(1);
    TopicIdPartition healthy = shards.cluster.lead("healthy", 1, 1, 1);
    shards.cluster.fill(healthy, 100, 100);
    shards.broker(1).host().elapse(60_000);

    var partitions =
        List.of(
            new PartitionRead(healthy, 0, 1_000, -1, -1),
            new PartitionRead(shards.id, first, 1_000, -1, -1));
    var request =
        new ReadRecords(1, partitions, 1, 10_000, 0, IsolationLevel.READ_COMMITTED, Form.BUFFER);
    List<ReadResult> answer = new ArrayList<>();
    shards.broker(1).shard().reads().read(request, answer::addAll);
    shards.cluster.work();
    long healthyBytes = answer.get(0).records().size();
    answer.forEach(result -> result.records().release());

    assertEquals(shards.broker(1).bytes(healthy).length, healthyBytes);
    assertEquals(ErrorCode.KAFKA_STORAGE_ERROR, answer.get(1).error());
  }

  @Test
  void copyWithoutAbortedRecordsEndsAtTheFirstTransaction() throws IOException {
    shards.append(2);
    long first = shards.putInTransaction(7, "key");
    long marker = shards.end(7, ABORT);
    damageWithIndex(marker);
    shards.isolate(1);

    List<Copy> copies = new ArrayList<>();
    for (long start : List.of(0L, first)) {
      var request = new CopyBatches(shards.id, start, marker, true);
      shards.broker(1).shard().damage().copies().copy(request, copies::add);
      shards.cluster.settle();
    }

    assertEquals(List.of(first, first), copies.stream().map(Copy::endOffset).toList());
  }

  @Test
  void offsetsOutsideTheTransactionsAreGivenUp() throws IOException {
    shards.append(MORE_THAN_A_SEGMENT);
    long first = shards.putInTransaction(7, "key");
    long marker = shards.end(7, ABORT);
    damageWithIndex(marker);
    shards.makeUnreadable(1, 1);
    shards.flip(2, 1, IN_RECORDS);

    giveUp();

    assertEquals(List.of(), shards.damage(1));
    assertAborted(first, marker);
  }

  @Test
  void deletedTransactionDoesNotKeepLaterOffsetsFromBeingGivenUp() throws IOException {
    shards.putInTransaction(7, "key");
    long marker = shards.end(7, ABORT);
    shards.append(4);
    shards.cluster.deleteBefore(shards.id, marker + 1);
    damageWithIndex(marker);
    shards.flip(1, marker + 3, IN_RECORDS);
    shards.flip(2, marker + 3, IN_RECORDS);

    giveUp();

    assertEquals(List.of(), shards.damage(1));
  }

  @Test
  void refusalNamesTheOpenTransactionThatTheDamagedIndexMayHaveAborted() throws IOException {
    shards.putInTransaction(7, "key");
    long marker = shards.end(7, ABORT);
    shards.putInTransaction(8, "open");
    shards.append(2);
    damageWithIndex(marker);
    shards.makeUnreadable(1, 4);
    shards.flip(2, 4, IN_RECORDS);

    giveUp();

    String problems = shards.report(1).damage().toString();
    assertTrue(problems.contains("is damaged, and a transaction is open at offset 4"), problems);
  }

  @Test
  void lostAbortMarkerDoesNotBecomeACommit() throws IOException {
    shards.putInTransaction(7, "aborted");
    long marker = shards.end(7, ABORT);
    shards.putInTransaction(7, "committed");
    shards.end(7, COMMIT);
    damageWithIndex(marker);
    shards.flip(2, marker, IN_RECORDS);

    giveUp();

    assertOutcomeIsUnknown();
  }

  @Test
  void lostCommitMarkerDoesNotBecomeAnAbort() throws IOException {
    shards.putInTransaction(7, "committed");
    long commit = shards.end(7, COMMIT);
    shards.append(MORE_THAN_A_SEGMENT);
    shards.putInTransaction(7, "aborted");
    damageWithIndex(shards.end(7, ABORT));
    shards.flip(1, commit, IN_RECORDS);
    shards.flip(2, commit, IN_RECORDS);

    giveUp();

    assertOutcomeIsUnknown();
  }
}
