package io.gofka.log.tier;

import static io.gofka.protocol.record.EndTxnMarker.Type.ABORT;
import static io.gofka.protocol.record.EndTxnMarker.Type.COMMIT;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.log.Batches;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.producer.ProducerMemory;
import io.gofka.log.producer.ProducerState;
import io.gofka.log.segment.AbortedTransaction;
import io.gofka.log.tier.PieceScan.Scanned;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.Piece;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.log.tier.format.PieceMeta.Chunk;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.disk.DiskFile;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.Crc32c;
import io.gofka.protocol.record.Filler;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class PieceScanTest {
  private static final long NOW = 1_700_000_000_000L;
  private static final long EXPIRATION_MS = 1000;
  private static final ObjectKey KEY = new ObjectKey("f/0", 1, 0, 0, ObjectKey.Kind.LOG);

  private final ProducerState ofLog = noProducers();
  private final List<AbortedTransaction> aborted = new ArrayList<>();
  private final List<Integer> positions = new ArrayList<>(List.of(0));
  private byte[] segment = new byte[0];
  private long nextOffset;
  private long writtenMs = NOW;

  private static ProducerState noProducers() {
    return new ProducerState(new ProducerMemory(1000));
  }

  private void append(ByteBuf bytes) {
    RecordBatch batch = new RecordBatch(bytes, 0);
    batch.assign(nextOffset, positions.size());
    nextOffset = batch.nextOffset();
    ofLog.appended(batch, NOW).ifPresent(aborted::add);
    ofLog.onCommitted(nextOffset);
    segment = ByteBufUtil.getBytes(Unpooled.wrappedBuffer(segment, ByteBufUtil.getBytes(bytes)));
    positions.add(segment.length);
    bytes.release();
  }

  /** Scans the batches with these indexes; two small ones fit into a chunk. */
  private Scanned scan(int from, int end, ProducerState before) throws IOException {
    MemoryDisk disk = new MemoryDisk();
    disk.put("0.log", segment);
    try (DiskFile file = disk.open("0.log")) {
      int position = positions.get(from);
      return new PieceScan(file, position, positions.get(end) - position, aborted, writtenMs)
          .run(before, EXPIRATION_MS, 170);
    }
  }

  private static ProducerState after(Scanned scanned) {
    return scanned.meta().producerState(KEY, Long.MAX_VALUE, new ProducerMemory(1000));
  }

  private static long repeatedAt(ProducerState state, long producerId, int sequence) {
    ByteBuf bytes = Batches.produced(producerId, 0, sequence, NOW, "v");
    try {
      return state.check(new RecordBatch(bytes, 0)).orElseThrow().baseOffset();
    } finally {
      bytes.release();
    }
  }

  private Chunk chunk(long endOffset, int from, int end, long maxTimestampMs) {
    int size = positions.get(end) - positions.get(from);
    int crc = (int) Crc32c.of(Unpooled.wrappedBuffer(segment), positions.get(from), size);
    return new Chunk(endOffset, positions.get(from) - positions.get(1), size, maxTimestampMs, crc);
  }

  @Test
  void chunksAreWholeBatchesAndAnOversizedOneStandsAlone() throws IOException {
    append(Batches.plain(99, "before"));
    append(Batches.plain(7, "a", "b"));
    append(Batches.plain(5, "c"));
    append(Batches.plain(4, "d"));
    append(Batches.plain(8, "x".repeat(600_000)));
    nextOffset += 10;
    append(Batches.plain(6, "after a gap"));
    append(Batches.plain(99, "after"));

    Scanned scanned = scan(1, 6, noProducers());

    assertEquals(
        List.of(chunk(4, 1, 3, 7), chunk(5, 3, 4, 4), chunk(6, 4, 5, 8), chunk(17, 5, 6, 6)),
        scanned.meta().chunks());
    byte[] bytes = Arrays.copyOfRange(segment, positions.get(1), positions.get(6));
    assertArrayEquals(Bucket.newMd5().digest(bytes), scanned.md5());
    assertEquals(6, scanned.lastEpoch());
    // The log's start is inside the first batch.
    Piece piece = scanned.meta().piece(KEY, 2, NOW);
    assertEquals(new Piece(KEY, 2, 17, bytes.length, piece.metaBytes(), 8, NOW), piece);
    ByteBuffer stored = ByteBuffer.wrap(scanned.meta().encode(piece.metaKey()));
    assertEquals(scanned.meta().chunks(), PieceMeta.decode(piece, stored).chunks());
  }

  @Test
  void damagedBatchIsNotUploaded() {
    append(Batches.plain(1, "a"));
    append(Batches.plain(1, "b"));
    for (int at : List.of(segment.length - 2, positions.get(1) + RecordBatch.MAGIC_AT)) {
      segment[at] ^= 1;
      assertEquals(
          "The batch at byte "
              + positions.get(1)
              + " of the segment is damaged, so it can't be uploaded.",
          assertThrows(LogCorruptException.class, () -> scan(0, 2, noProducers())).getMessage());
      segment[at] ^= 1;
    }
  }

  @Test
  void producersContinueFromPieceToPieceUntilTheyExpire() throws IOException {
    append(Batches.produced(1, 0, 0, 5, "v"));
    append(Batches.transactional(2, 0, 0, 5, "v"));
    append(Batches.produced(3, 0, 0, 5, "v"));
    Scanned first = scan(0, 2, noProducers());

    assertEquals(0, repeatedAt(after(scan(2, 3, after(first))), 1, 0));
    writtenMs += EXPIRATION_MS;
    ProducerState later = after(scan(2, 3, after(first)));
    assertFalse(later.isKnown(1));
    assertEquals(OptionalLong.of(1), later.firstUnstableOffset());
    assertEquals(2, repeatedAt(later, 3, 0));
  }

  @Test
  void metaTellsHowTransactionsEndedWhoseMarkersComeLater() throws IOException {
    append(Batches.transactional(1, 0, 0, NOW, "aborted later"));
    append(Batches.transactional(2, 0, 0, NOW, "aborted here"));
    append(Batches.marker(ABORT, 2, 0, 0, NOW));
    append(Batches.transactional(2, 0, 1, NOW, "committed later"));
    append(Batches.marker(COMMIT, 2, 0, 0, NOW));
    append(Batches.transactional(2, 0, 2, NOW, "not in the piece"));
    append(Batches.marker(ABORT, 2, 0, 0, NOW));
    append(Batches.marker(ABORT, 1, 0, 0, NOW));

    Scanned first = scan(0, 4, noProducers());

    assertEquals(List.of(aborted.get(0), aborted.get(2)), first.meta().aborted());
    assertTrue(first.meta().abortsLater(1));
    assertFalse(first.meta().abortsLater(2));
    assertEquals(OptionalLong.of(0), after(first).firstUnstableOffset());
    assertEquals(OptionalLong.empty(), after(scan(4, 8, after(first))).firstUnstableOffset());
  }

  @Test
  void firstPieceKnowsProducersOfDeletedRecordsButNothingAfterItsEnd() throws IOException {
    append(Batches.produced(1, 0, 0, NOW, "v"));
    append(Batches.produced(2, 0, 0, NOW, "v"));
    append(Batches.transactional(3, 0, 0, NOW, "deleted"));
    append(Batches.produced(2, 0, 1, NOW, "v"));
    append(Batches.transactional(3, 0, 1, NOW, "in the piece"));
    append(Batches.marker(ABORT, 3, 0, 0, NOW));
    append(Batches.produced(2, 0, 2, NOW, "v"));
    append(Batches.transactional(4, 0, 0, NOW, "open"));

    ofLog.keepBefore(3);
    Scanned scanned = scan(3, 5, ofLog);

    ProducerState state = after(scanned);
    assertEquals(0, repeatedAt(state, 1, 0));
    assertEquals(1, repeatedAt(state, 2, 0));
    assertEquals(3, repeatedAt(state, 2, 1));
    assertEquals(1, state.describe(2).orElseThrow().lastSequence());
    assertFalse(state.isKnown(4));
    assertEquals(OptionalLong.of(4), state.firstUnstableOffset());
    assertTrue(scanned.meta().abortsLater(3));
  }

  @Test
  void fillerEndsAllThatIsKnownOfProducers() throws IOException {
    append(Batches.transactional(1, 0, 0, NOW, "v"));
    nextOffset = 500;
    append(Filler.at(nextOffset));

    Scanned scanned = scan(1, 2, after(scan(0, 1, noProducers())));

    assertEquals(0, after(scanned).size());
    Piece piece = scanned.meta().piece(KEY, 1, NOW);
    assertEquals(501, piece.endOffset());
    assertEquals(NOW, piece.newestMs());
  }
}
