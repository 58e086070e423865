package io.gofka.log.shard.tier;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.log.partition.LogDirectory;
import io.gofka.log.shard.UploadingShards;
import io.gofka.log.tier.format.Piece;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.disk.Disk;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Objects vanish from the bucket. At first, both replicas have offsets 0 to 5, in three pieces. */
class LostObjectsTest extends UploadingShards {
  private List<Piece> pieces;

  @BeforeEach
  void uploadThreePieces() {
    cluster.markBucket();
    keepLocally("-2");
    cluster.connect(1, 2);
    cluster.advance(2_000);
    append(id, 6);
    runFor(5);
    pieces = manifest().pieces();
    assertEquals(List.of(2L, 4L, 6L), pieces.stream().map(Piece::endOffset).toList());
  }

  private void keepLocally(String bytes) {
    configure("internal.segment.bytes", "600", "local.retention.bytes", bytes);
  }

  private void lose(String what) {
    String middle = pieces.get(1).key().toString();
    switch (what) {
      case "piece" -> bucket.delete(middle);
      case "short piece" -> bucket.put(middle, new byte[9]);
      case "empty piece" -> bucket.put(middle, new byte[0]);
      case "meta" -> bucket.delete(pieces.get(1).metaKey().toString());
      case "last meta" ->
          bucket.put(pieces.get(2).metaKey().toString(), new byte[pieces.get(2).metaBytes()]);
      case "manifest" -> bucket.delete(pointer(id).manifest());
      case "damaged manifest" -> bucket.put(pointer(id).manifest(), new byte[50]);
      default -> bucket.keys().forEach(bucket::delete);
    }
  }

  private void assertBucketAloneServes(long endOffset) {
    keepLocally("0");
    runWithRetention(70);
    assertEquals(LongStream.range(0, endOffset).boxed().toList(), consume());
    assertEquals(List.of(endOffset, endOffset), List.of(localStart(1), localStart(2)));
    assertEquals("", status().problem());
  }

  private void emptyDiskOfSecondBroker() throws IOException {
    cluster.cut(1, 2);
    cluster.broker(2).disk().restore(Map.of());
    cluster.broker(2).kill();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"piece", "short piece", "empty piece", "meta", "last meta", "manifest", "all"})
  void runningLeaderNoticesTheLossBeforeTheSegmentGoes(String what) {
    lose(what);
    assertBucketAloneServes(6);
  }

  @ParameterizedTest
  @ValueSource(strings = {"piece", "short piece", "meta", "manifest", "damaged manifest", "all"})
  void newLeaderUploadsAgainWithoutAnyReadAlsoInOtherPieces(String what) throws IOException {
    lose(what);
    hosts.get(1).pieceBytes = 300;
    elect(2);
    runFor(10);
    assertArrayEquals(cluster.broker(2).bytes(id), uploaded());
    assertBucketAloneServes(6);
  }

  @ParameterizedTest
  @ValueSource(strings = {"piece", "all"})
  void recordsStayAfterARestartAndOnAFullDiskUntilTheyAreUploadedAgain(String what)
      throws IOException {
    lose(what);
    isBucketDown = true;
    keepLocally("0");
    cluster.cut(1, 2);
    cluster.broker(1).restart();
    elect(1);
    log().makeRoom(NOW);
    runWithRetention(20);
    log().makeRoom(NOW);
    long kept = what.equals("all") ? 0 : 2;
    assertEquals(List.of(kept, kept), List.of(localStart(1), localStart(2)));
    isBucketDown = false;
    assertBucketAloneServes(6);
  }

  @Test
  void followerKeepsTheLastCopyAndUploadsItWhenItLeads() throws IOException {
    lose("piece");
    emptyDiskOfSecondBroker();
    elect(2);
    cluster.connect(1, 2);
    runWithRetention(10);
    assertEquals(List.of(2L, 6L), List.of(localStart(1), localStart(2)));
    assertTrue(
        status().problem().contains(pieces.get(1).key() + " is missing"), status().problem());
    assertTrue(status().problem().contains("1 upload within offsets 2 to 3"), status().problem());
    elect(1);
    assertBucketAloneServes(6);
  }

  @ParameterizedTest
  @CsvSource({
    "follows,true",
    "follows,false",
    "leads,true",
    "leads,false",
    "leaves,true",
    "leaves,false"
  })
  void replicaThatGivesUpItsLogSetsItAsideOnlyIfAPieceIsLost(String action, boolean isLost)
      throws IOException {
    byte[] batches = leaveFirstBrokerBehind();
    if (isLost) {
      lose("piece");
    }
    switch (action) {
      case "follows" -> cluster.connect(1, 2);
      case "leads" -> elect(1);
      default -> cluster.change(id.topic(), new PartitionImage(List.of(2), List.of(2), 2, 9, 99));
    }
    runFor(5);
    assertArrayEquals(isLost ? batches : new byte[0], straySegments(cluster.broker(1).disk()));
    if (action.equals("leaves")) {
      assertFalse(cluster.broker(1).disk().isFolder(LogDirectory.folderOf(id)));
    } else {
      cluster.cut(1, 2);
      cluster.broker(1).restart();
      assertEquals(8, localStart(1));
    }
  }

  /** Returns the batches that only broker 1 and the bucket have afterwards. */
  private byte[] leaveFirstBrokerBehind() throws IOException {
    byte[] batches = cluster.broker(1).bytes(id);
    cluster.cut(1, 2);
    elect(2);
    append(id, 2);
    runFor(5);
    cluster.broker(2).log(id).deleteBefore(8);
    return batches;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void crashAtAnyStepOfSettingALogAsideKeepsTheLastCopy(boolean losesPower) throws IOException {
    int step = 0;
    for (boolean hasDied = true; hasDied; ) {
      stop();
      hosts.clear();
      lose("everything");
      start();
      uploadThreePieces();
      byte[] batches = leaveFirstBrokerBehind();
      lose("piece");
      var broker = cluster.broker(1);
      broker.restart();
      broker.disk().dieAfter(++step);
      elect(1);
      hasDied = broker.disk().hasDied();
      if (losesPower) {
        broker.losePower(new Random(step));
      } else {
        broker.kill();
      }
      elect(1);
      runFor(3);
      assertArrayEquals(batches, straySegments(broker.disk()), "step " + step);
      append(id, 1);
      assertEquals(List.of(8L, 9L), List.of(localStart(1), log().logEndOffset()), "step " + step);
    }
    assertTrue(step > 5, "only " + step + " steps");
  }

  @ParameterizedTest
  @CsvSource({"waits,false", "waits,true", "returns,true", "restarts,true"})
  void replicaThatLeavesDuringAnOutageKeepsItsLogUntilTheBucketConfirmsIt(
      String action, boolean isLost) throws IOException {
    byte[] batches = leaveFirstBrokerBehind();
    if (isLost) {
      lose("piece");
    }
    areReadsDown = true;
    cluster.change(id.topic(), new PartitionImage(List.of(2), List.of(2), 2, 9, 99));
    runFor(12);
    Disk disk = cluster.broker(1).disk();
    assertTrue(disk.isFolder(LogDirectory.folderOf(id)));
    var assignedBack = new PartitionImage(List.of(2, 1), List.of(2), 2, 10, 100);
    switch (action) {
      case "returns" -> cluster.change(id.topic(), assignedBack);
      case "restarts" -> cluster.broker(1).restart();
      default -> areReadsDown = false;
    }
    runFor(6);
    assertFalse(disk.isFolder(LogDirectory.folderOf(id)));

    areReadsDown = false;
    cluster.change(id.topic(), assignedBack);
    cluster.connect(1, 2);
    append(id, 1);
    runFor(70);
    cluster.cut(1, 2);
    cluster.broker(1).restart();
    assertEquals(9, log().logEndOffset());
    assertArrayEquals(isLost ? batches : new byte[0], straySegments(disk));
  }

  private static byte[] straySegments(Disk disk) throws IOException {
    var bytes = new ByteArrayOutputStream();
    for (String folder : disk.list(Disk.ROOT)) {
      if (folder.endsWith(LogDirectory.STRAY_SUFFIX)) {
        for (String file : disk.list(folder).stream().sorted().toList()) {
          if (file.endsWith(".log")) {
            bytes.writeBytes(disk.read(folder + "/" + file, 1 << 20).orElseThrow());
          }
        }
      }
    }
    return bytes.toByteArray();
  }

  @Test
  void leaderWithAnEmptyLogMakesTheManifestAgainWithThePieceThatWasUploadedAgain()
      throws IOException {
    lose("piece");
    assertBucketAloneServes(6);
    List<Piece> repaired = manifest().pieces();
    lose("manifest");
    emptyDiskOfSecondBroker();
    elect(2);
    assertBucketAloneServes(6);
    assertEquals(repaired, manifest().pieces());
  }

  @Test
  void failedReadMakesTheLeaderReplaceItsManifest() {
    keepLocally("0");
    runWithRetention(3);
    lose("damaged manifest");
    assertEquals(List.of(), consume());
    assertBucketAloneServes(6);
  }

  @Test
  void uploadsAndLocalRetentionGoOnAfterAMetaIsLostForGood() {
    assertBucketAloneServes(6);
    lose("last meta");
    append(id, 2);
    runWithRetention(15);
    assertEquals(List.of(8L, 8L), List.of(pointer(id).endOffset(), localStart(1)));
    assertTrue(status().problem().endsWith("delete the records before 6."), status().problem());
    deleteBefore(6);
    runFor(2);
    assertEquals("", status().problem());
  }

  @Test
  void manifestWithAHoleIsNotCommittedUntilTheHolesRecordsAreDeleted() {
    assertBucketAloneServes(6);
    TierPointer before = pointer(id);
    lose("manifest");
    lose("meta");
    elect(1);
    runFor(100);
    assertEquals(before, pointer(id));
    assertTrue(status().problem().contains("without offsets 2 to 3"), status().problem());
    deleteBefore(4);
    runFor(40);
    assertEquals(List.of(pieces.get(2)), manifest().pieces());
  }
}
