package io.gofka.log.shard.append;

import static io.gofka.common.ProducerIds.FIRST_HIGH_ID;
import static org.junit.jupiter.api.Assertions.assertEquals;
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
import io.gofka.log.shard.ShardFixture;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.message.TieredTopicRecord;
import io.gofka.protocol.record.EndTxnMarker;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A topic has a record of the source's producer 0, and producers of this cluster write to it. */
class ForeignProducersTest {
  private final ShardFixture fixture = new ShardFixture(new MemoryDisk());
  private final ManualShardHost host = fixture.host();
  private TopicIdPartition partition;

  @BeforeEach
  void start() throws IOException {
    fixture.start();
    partition = fixture.create("orders", Map.of());
    host.runAll();
    assertEquals(ErrorCode.NONE, produce(0, "source").error());
  }

  private void become(State state) {
    var image = Images.mirrored(fixture.image(), "orders", state);
    fixture.shard().onChange(new ImageChange(image, List.of(), List.of(), Set.of()));
  }

  private AppendResult produce(long producerId, String value) {
    ByteBuf batch = Batches.produced(producerId, 0, 0, host.timestampMs(), value);
    List<AppendResult> answer = fixture.append(partition, batch, Origin.CLIENT, 1);
    host.runAll();
    return answer.get(0);
  }

  /** The first batch of a transaction, which adds the partition to it (KIP-890). */
  private List<AppendResult> begin(long producerId) {
    ByteBuf batch = Batches.transactional(producerId, 0, 0, host.timestampMs(), "t");
    var appends = List.of(new PartitionAppend(partition, Unpooled.copiedBuffer(batch)));
    batch.release();
    var transaction = Optional.of(new Transaction("billing", Optional.of(Mode.ADD)));
    List<AppendResult> answer = new ArrayList<>();
    fixture
        .shard()
        .appends()
        .append(
            new AppendRecords(appends, Origin.CLIENT, (short) -1, 1_000, "", transaction),
            answer::addAll);
    host.endTurn();
    return answer;
  }

  @Test
  void equalIdIsRefusedInsteadOfBeingTakenForARepetition() {
    assertEquals(ErrorCode.NONE, produce(0, "acknowledged, not stored").error());
    become(State.PROMOTED);

    AppendResult refused = produce(0, "local");
    assertEquals(ErrorCode.POLICY_VIOLATION, refused.error());
    assertTrue(refused.toString().contains("restart this producer"), refused.toString());
    assertEquals(ErrorCode.NONE, produce(FIRST_HIGH_ID, "restarted").error());
    assertEquals(List.of("0=source", "1=restarted"), fixture.records(partition));
  }

  /** The log may have forgotten a producer of the source whose aborted records it still has. */
  @Test
  void lowIdIsRefusedEvenIfTheLogDoesNotKnowIt() {
    become(State.PROMOTED);
    assertEquals(ErrorCode.POLICY_VIOLATION, produce(FIRST_HIGH_ID - 1, "local").error());
  }

  @Test
  void producerWithoutAnIdWrites() {
    become(State.PROMOTED);
    assertEquals(ErrorCode.NONE, fixture.errorOfAppend(partition, "plain"));
  }

  @ParameterizedTest
  @EnumSource(State.class)
  void refusedRecordsDoNotAddThePartitionToTheirTransaction(State state) {
    become(state);
    assertEquals(ErrorCode.POLICY_VIOLATION, begin(7).get(0).error());
    assertEquals(List.of(), host.transactionQuestions);

    begin(FIRST_HIGH_ID);
    assertEquals(state == State.PROMOTED ? 1 : 0, host.transactionQuestions.size());
  }

  @Test
  void markerOfALowIdIsWritten() {
    become(State.PROMOTED);
    var marker =
        new PartitionMarker(partition, 0, (short) 0, MarkerEpoch.SAME, 0, EndTxnMarker.Type.ABORT);
    List<Written> written = new ArrayList<>();
    fixture.shard().markers().write(new WriteTransactionMarkers(List.of(marker)), written::addAll);
    host.runAll();
    assertEquals(ErrorCode.NONE, written.get(0).error());
  }

  @Test
  void producerOfRestoredRecordsBeginsAgainAndOnlyItsNewBatchesAreDuplicates() {
    produce(FIRST_HIGH_ID, "restored");
    var restore =
        new TieredTopicRecord()
            .topicId(partition.topicId())
            .restored(true)
            .restoredEndOffsets(List.of(2L));
    var image = fixture.image();
    fixture
        .shard()
        .onChange(
            ImageUpdate.apply(
                image,
                image.metadataOffset() + 1,
                List.of(restore, ToRecord.lostEpochs(FIRST_HIGH_ID + 1))));

    assertEquals(ErrorCode.NONE, produce(FIRST_HIGH_ID, "new").error());
    assertEquals(ErrorCode.NONE, produce(FIRST_HIGH_ID, "new").error());

    assertEquals(List.of("0=source", "1=restored", "2=new"), fixture.records(partition));
  }
}
