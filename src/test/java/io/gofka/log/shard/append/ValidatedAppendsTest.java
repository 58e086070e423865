package io.gofka.log.shard.append;

import static io.gofka.common.ErrorCode.INVALID_RECORD;
import static io.gofka.common.ErrorCode.NONE;
import static io.gofka.common.ErrorCode.NOT_ENOUGH_REPLICAS;
import static io.gofka.common.ErrorCode.NOT_LEADER_OR_FOLLOWER;
import static io.gofka.common.ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.AppendRecords.Transaction;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.ContentCheck;
import io.gofka.log.shard.ShardFixture;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordContent;
import io.gofka.protocol.record.RecordsRefusedException;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * What happens to a partition while batches wait for schema validation. The test gives the
 * verdicts.
 */
class ValidatedAppendsTest {
  private static final long PRODUCER = 7;

  private final ShardFixture fixture = new ShardFixture(new MemoryDisk());
  private final long timestampMs = fixture.host().timestampMs();
  private final List<Sent> sent = new ArrayList<>();
  private TopicIdPartition partition;

  private final class Sent implements ContentCheck, RecordContent.Observer {
    private final CompletableFuture<Verdict> verdict = new CompletableFuture<>();
    private final List<AppendResult> answer = new ArrayList<>();
    private final ByteBuf records;

    Sent(ByteBuf records) {
      this.records = records;
    }

    @Override
    public RecordContent.Observer observer() {
      return this;
    }

    @Override
    public RecordContent content() {
      return new RecordContent(
          new RecordContent.Part("key", 0), new RecordContent.Part("value", 0));
    }

    @Override
    public void onRecord() {}

    @Override
    public CompletableFuture<Verdict> judge(RecordBatch batch) {
      return verdict;
    }

    void decide(ErrorCode error) {
      assertEquals(1, records.refCnt(), "the records are readable until the verdict");
      verdict.complete(
          new Verdict(
              error == NONE
                  ? Optional.empty()
                  : Optional.of(new RecordsRefusedException(error, "why")),
              () -> {}));
      fixture.host().runAll();
    }
  }

  @BeforeEach
  void start() throws IOException {
    fixture.start();
    partition = fixture.create("orders", Map.of("gofka.value.schema.validation", "id"));
    fixture.host().runAll();
  }

  @AfterEach
  void buffersAreReleased() {
    sent.forEach(batch -> assertEquals(0, batch.records.refCnt()));
  }

  private Sent send(int sequence) {
    return send(
        Batches.produced(PRODUCER, 0, sequence, timestampMs, "v" + sequence), Optional.empty());
  }

  private Sent send(ByteBuf records, Optional<Transaction> transaction) {
    Sent batch = new Sent(records);
    sent.add(batch);
    var request =
        new AppendRecords(
            List.of(new PartitionAppend(partition, records)),
            Origin.CLIENT,
            (short) -1,
            1_000,
            "",
            transaction,
            Optional.of((id, settings, clientId) -> batch));
    fixture.shard().appends().append(request, batch.answer::addAll);
    records.release();
    fixture.host().runAll();
    return batch;
  }

  private List<ErrorCode> errors() {
    return sent.stream().map(batch -> batch.answer.get(0).error()).toList();
  }

  @Test
  void laterBatchWaitsForTheRetryOfTheFirst() {
    Sent first = send(0);
    send(1).decide(NONE);
    first.decide(NOT_ENOUGH_REPLICAS);
    Sent retry = send(0);
    send(1).decide(NONE);
    retry.decide(NONE);
    assertEquals(List.of(NOT_ENOUGH_REPLICAS, OUT_OF_ORDER_SEQUENCE_NUMBER, NONE, NONE), errors());
    assertEquals(List.of("0=v0", "1=v1"), fixture.records(partition));
  }

  @Test
  void repetitionOfABatchInValidationIsNotRefused() {
    Sent first = send(0);
    send(0).decide(INVALID_RECORD);
    first.decide(NONE);
    assertEquals(List.of(NONE, NONE), errors());
    assertEquals(List.of("0=v0"), fixture.records(partition));
  }

  @Test
  void repetitionOfARefusedBatchIsNotTakenForStored() {
    send(0).decide(INVALID_RECORD);
    send(1).decide(NONE); // An unknown producer is refused once.
    send(1).decide(NONE);
    send(0).decide(INVALID_RECORD);
    assertEquals(List.of(INVALID_RECORD, NOT_ENOUGH_REPLICAS, NONE, INVALID_RECORD), errors());
  }

  @Test
  void markerWaitsForABatchInValidation() {
    Sent batch =
        send(
            Batches.transactional(PRODUCER, 0, 0, timestampMs, "v"),
            Optional.of(new Transaction("billing", Optional.empty())));
    var marker =
        fixture.append(
            partition,
            Batches.marker(EndTxnMarker.Type.ABORT, PRODUCER, 0, 0, timestampMs),
            Origin.MARKER,
            -1);
    fixture.host().runAll();
    assertEquals(List.of(), marker);
    batch.decide(NONE);
    assertEquals(1, marker.get(0).baseOffset());
  }

  @Test
  void batchOfAnEarlierLeaderEpochIsNotStored() {
    Sent batch = send(0);
    List<Integer> replicas = List.of(ShardFixture.BROKER);
    fixture.change(partition, new PartitionImage(replicas, replicas, ShardFixture.BROKER, 2, 2));
    batch.decide(NONE);
    assertEquals(List.of(NOT_LEADER_OR_FOLLOWER), errors());
    assertEquals(List.of(), fixture.records(partition));
  }

  @Test
  void batchOfADeletedTopicIsRefused() {
    Sent batch = send(0);
    fixture.delete(partition);
    fixture.host().runAll();
    batch.decide(NONE);
    assertNotEquals(List.of(NONE), errors());
  }
}
