package io.gofka.log.shard.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.gofka.common.ErrorCode;
import io.gofka.common.tls.LogLines;
import io.gofka.log.Batches;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.AppendResult;
import io.gofka.log.shard.UploadingShards;
import io.gofka.log.tier.format.Piece;
import io.gofka.protocol.record.EndTxnMarker;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A new leader has a transaction open from below the bucket's end, and the last meta is lost. */
class LostLastMetaTest extends UploadingShards {
  private static final long PRODUCER = 7;

  @BeforeEach
  void beginTransaction() {
    cluster.markBucket();
    assertEquals(ErrorCode.NONE, produce(0));
  }

  private ErrorCode produce(int sequence) {
    return send(Origin.CLIENT, Batches.transactional(PRODUCER, 0, sequence, NOW, "value"));
  }

  private ErrorCode abort() {
    return send(Origin.MARKER, Batches.marker(EndTxnMarker.Type.ABORT, PRODUCER, 0, 3, NOW));
  }

  private ErrorCode send(Origin origin, ByteBuf batch) {
    var appends = List.of(new PartitionAppend(id, Unpooled.copiedBuffer(batch)));
    batch.release();
    var transaction = Optional.of(new AppendRecords.Transaction("id", Optional.empty()));
    List<AppendResult> results = new ArrayList<>();
    shard(cluster.state(id).leader())
        .appends()
        .append(
            new AppendRecords(appends, origin, (short) 1, 1_000, "", transaction), results::addAll);
    cluster.settle();
    return results.get(0).error();
  }

  private Piece lastPiece() {
    List<Piece> pieces = manifest().pieces();
    return pieces.get(pieces.size() - 1);
  }

  private void lose(String what) {
    Piece last = lastPiece();
    switch (what) {
      case "meta" -> bucket.delete(last.metaKey().toString());
      case "damaged meta" -> bucket.put(last.metaKey().toString(), new byte[last.metaBytes()]);
      default -> bucket.keys().forEach(bucket::delete);
    }
  }

  /** Broker 2 uploads offsets 1 and 2, because it has never had the transaction's record. */
  private void uploadPastTheDeletedTransaction() {
    append(id, 2);
    deleteBefore(1);
    runFor(2);
    cluster.connect(1, 2);
    runFor(2);
    elect(2);
    runFor(5);
    assertEquals(3, pointer(id).endOffset());
  }

  @ParameterizedTest
  @CsvSource({"meta,0", "damaged meta,0", "all,0", "meta,4"})
  void leaderServesAndRepairsIfTheTransactionHasNoRecordsInTheBucket(String what, int laterBatches)
      throws IOException {
    uploadPastTheDeletedTransaction();
    if (laterBatches > 0) {
      assertEquals(ErrorCode.NOT_ENOUGH_REPLICAS, produce(1), "the producer is unknown");
    }
    for (int sequence = 1; sequence <= laterBatches; sequence++) {
      assertEquals(ErrorCode.NONE, produce(sequence));
    }
    runFor(2);
    Piece lost = lastPiece();
    lose(what);
    cluster.cut(1, 2);
    cluster.broker(1).restart();
    elect(1);
    runFor(5);

    assertEquals(3 + laterBatches, log().logEndOffset(), "the leader guesses no marker");
    assertEquals(ErrorCode.NONE, abort());
    runFor(70);
    assertNotEquals(lost.key(), manifest().pieces().get(0).key());
    assertEquals(4 + laterBatches, pointer(id).endOffset());
    assertEquals("", status().problem());
  }

  @Test
  void leaderWaitsForAMetaThatIsOnlyOutOfReach() {
    uploadPastTheDeletedTransaction();
    areReadsDown = true;
    elect(1);
    runFor(70);
    assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, produce(1));
  }

  /** Broker 1 uploads the transaction's two records; only its own log has the marker. */
  private void uploadRecordsWithoutTheirMarker() {
    assertEquals(ErrorCode.NONE, produce(1));
    cluster.connect(1, 2);
    runFor(2);
    cluster.cut(1, 2);
    elect(1);
    first.pieceBytes = 150; // Too small for the marker, too.
    abort();
    for (int i = 0; i < 20 && pointer(id).endOffset() < 2; i++) {
      runFor(1);
    }
    assertEquals(2, pointer(id).endOffset());
  }

  private void electBrokerThatWaits() {
    lose("meta");
    elect(2);
    cluster.advance(70_000);
    assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, produce(2));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void leaderWithoutTheMarkerOfUploadedRecordsWaitsUntilTheMetaIsBack(boolean isFirstDeleted) {
    uploadRecordsWithoutTheirMarker();
    if (isFirstDeleted) {
      cluster.tier(id, Optional.of(pointer(id).withStartAtLeast(1)));
    }
    String key = lastPiece().metaKey().toString();
    byte[] meta = bucket.bytes(key);
    electBrokerThatWaits();

    bucket.put(key, meta);
    cluster.advance(70_000);
    assertEquals(1, leaderLog().reader().aborted(1, 2).size());
  }

  @Test
  void waitingLeaderLogsTheObjectAndTheRemedy() {
    uploadRecordsWithoutTheirMarker();
    String key = lastPiece().metaKey().toString();
    try (var lines = new LogLines(ShardAdoptions.class)) {
      electBrokerThatWaits();

      long warnings = lines.count(key);
      assertNotEquals(0, warnings);
      assertEquals(warnings, lines.count("the partition is unavailable"));
      assertEquals(warnings, lines.count("put it back, or make a replica with the whole log"));
    }
  }

  @Test
  void replicaWithTheMarkerKeepsItWhileTheLeaderWaitsAndRepairsOnceElected() {
    uploadRecordsWithoutTheirMarker();
    Piece lost = lastPiece();
    electBrokerThatWaits();
    cluster.connect(1, 2);
    runFor(70);

    cluster.cut(1, 2);
    elect(1);
    runFor(70);

    assertEquals(1, leaderLog().reader().aborted(1, 2).size());
    assertEquals(3, pointer(id).endOffset());
    assertFalse(manifest().pieces().contains(lost));
    assertEquals("", status().problem());
  }

  @Test
  void waitingLeaderServesItsOwnLogOnceTieredStorageIsDisabled() {
    uploadRecordsWithoutTheirMarker();
    electBrokerThatWaits();

    cluster.tier(id, Optional.empty());
    cluster.advance(70_000);

    assertEquals(2, leaderLog().logEndOffset(), "the leader guesses no marker");
    assertEquals(ErrorCode.NONE, abort());
  }
}
