package io.gofka.log.tier.verify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.log.Batches;
import io.gofka.log.tier.TierObjects;
import io.gofka.log.tier.format.Manifest;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.read.Pieces;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bucket.BucketException;
import io.gofka.platform.bucket.MemoryBucket;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three pieces, which end at 10, 20 and 30. Each has two chunks of one batch, with gaps. */
class PartitionCheckTest {
  private final List<Integer> downloads = new ArrayList<>();
  private String refusedKey = "";
  private boolean isDown;
  private boolean listingLags;
  private final MemoryBucket bucket =
      new MemoryBucket() {
        @Override
        public synchronized long get(String key, long position, ByteBuffer target) {
          if (isDown || key.equals(refusedKey)) {
            throw new BucketException("Refused.");
          }
          downloads.add(target.remaining());
          return super.get(key, position, target);
        }

        @Override
        public synchronized Page list(String prefix, Depth depth, String token) {
          if (isDown) {
            throw new BucketException("Down.");
          }
          return super.list(listingLags ? "nothing" : prefix, depth, token);
        }
      };
  private final Pieces pieces = new Pieces(bucket, "f/0", 1);
  private TierPointer pointer = TierPointer.EMPTY;
  private long nowMs;

  @BeforeEach
  void uploadThree() throws IOException {
    for (int base = 0; base < 30; base += 10) {
      upload("v", base + 3, base + 8);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void wholeObjectsAreCountedAndHaveNoProblem(boolean content) {
    long sizeBytes = 3L * bucket.bytes(key("1.log")).length;
    assertEquals(new VerifiedPage(30, 7, sizeBytes, List.of()), page(0, content));
    listingLags = true;
    assertEquals(List.of(), problems(content));
    pointer = TierPointer.EMPTY;
    assertEquals(new VerifiedPage(0, 0, 0, List.of()), page(0, content));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void eachMissingObjectAndWrongSizeIsNamedWithItsOffsets(boolean content) {
    bucket.delete(key("1.meta"));
    resize("1.log", -1);
    resize("2.meta", 1);
    bucket.delete(key("2.log"));
    bucket.put(key("3.meta"), new byte[0]);
    resize("3.log", 1);
    assertEquals(
        List.of(
            "1.meta missing 0-10",
            "1.log damaged 0-10",
            "2.meta damaged 10-20",
            "2.log missing 10-20",
            "3.meta damaged 20-30",
            "3.log damaged 20-30"),
        problems(content));
    bucket.delete(key("3.manifest"));
    assertEquals(List.of("3.manifest missing 0-30"), problems(content));
  }

  @ParameterizedTest
  @ValueSource(strings = {"2.log", "2.meta", "3.manifest"})
  void everyChangedByteIsFound(String name) {
    for (int i = 0; i < bucket.bytes(key(name)).length; i++) {
      flip(name, i);
      assertLinesMatch(List.of(name + " damaged .*"), problems(true));
      flip(name, i);
    }
  }

  @Test
  void damageSpansItsChunksAndEndsWithTheirRecords() {
    flip("2.log", RecordBatch.HEADER_BYTES);
    flip("3.log", RecordBatch.HEADER_BYTES);
    flip("3.log", bucket.bytes(key("3.log")).length - 1);
    assertEquals(List.of("2.log damaged 10-15", "3.log damaged 20-30"), problems(true));
    pointer = pointer.withStartAtLeast(15);
    bucket.delete(key("1.log"));
    assertEquals(List.of("3.log damaged 20-30"), problems(true));
    pointer = pointer.withStartAtLeast(40);
    assertEquals(List.of(), problems(true));
  }

  @Test
  void batchesOfAnotherPieceAreFoundAlsoWithoutTheMeta() {
    bucket.put(key("2.log"), bucket.bytes(key("3.log")));
    bucket.delete(key("2.meta"));
    assertEquals(List.of("2.meta missing 10-20", "2.log damaged 10-20"), problems(true));
  }

  @Test
  void offsetsOutOfOrderAreFoundAlsoWithoutTheMeta() {
    flip("2.log", Long.BYTES - 1); // No batch's checksum covers its base offset.
    bucket.delete(key("2.meta"));
    assertEquals(List.of("2.meta missing 10-20", "2.log damaged 10-20"), problems(true));
  }

  @Test
  void pieceMayBeginInsideItsFirstBatch() throws IOException {
    pointer = pointer.withStartAtLeast(34);
    upload("v", 33);
    assertEquals(List.of(), problems(true));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void borrowedPiecesAreCheckedUpToTheRestoredEnd(boolean content) {
    Manifest old = TierObjects.manifest(bucket, ObjectKey.parse(pointer.manifest()).orElseThrow());
    var own = new ObjectKey("new/0", 4, 7, 0, ObjectKey.Kind.MANIFEST);
    bucket.put(own.toString(), old.encode(own));
    pointer = new TierPointer(4, own.toString(), 0, 20, 7);
    bucket.delete(key("2.log"));
    bucket.delete(key("3.log"));
    assertEquals(List.of("2.log missing 10-20"), problems(content));
  }

  @Test
  void manifestThatEndsBeforeThePointerIsDamaged() {
    pointer = new TierPointer(2, key("2.manifest"), 0, 30, 7);
    assertEquals(List.of("2.manifest damaged 0-30"), problems(false));
  }

  @Test
  void neitherARefusedDownloadNorAnOutageIsCalledALoss() {
    refusedKey = key("2.log");
    assertEquals(List.of("2.log unreadable 10-20"), problems(true));
    isDown = true;
    assertThrows(BucketException.class, () -> page(0, true));
  }

  @Test
  void formatOfALaterReleaseIsNoDamage() {
    byte[] bytes = bucket.bytes(key("2.meta"));
    ByteBuffer meta = ByteBuffer.wrap(bytes).put(3, (byte) '9');
    int crcPosition = meta.limit() - Integer.BYTES;
    CRC32C crc = new CRC32C();
    crc.update("2-7-00000000.meta".getBytes(UTF_8));
    crc.update(meta.slice(0, crcPosition));
    meta.putInt(crcPosition, (int) crc.getValue());
    bucket.put(key("2.meta"), bytes);
    assertEquals(List.of("2.meta unreadable 10-20"), problems(true));
  }

  @Test
  void slowPageEndsAfterOnePiece() {
    var query = new VerifyQuery(pointer, 10, true);
    VerifiedPage page =
        new PartitionCheck(bucket, query, () -> nowMs += PartitionCheck.PAGE_MS).run();
    assertEquals(20, page.nextOffset());
    assertEquals(2, page.objectCount());
  }

  @Test
  void manyObjectsNeedOnlyListingsAndManyProblemsComeInPages() throws IOException {
    for (int i = 3; i < 510; i++) {
      upload("v", 10 * i + 8);
    }
    assertEquals(1_021, page(0, false).objectCount());
    assertEquals(1, downloads.size(), "the manifest");

    bucket.keys().stream().filter(key -> !key.endsWith("manifest")).forEach(bucket::delete);
    VerifiedPage first = page(0, false);
    assertEquals(1_000, first.problems().size());
    assertEquals(20, page(first.nextOffset(), false).problems().size());
  }

  @Test
  void largeBatchIsReadInParts() throws IOException {
    upload("v".repeat(PieceContent.WINDOW_BYTES / 3), 33, 38);
    assertEquals(List.of(), problems(true));
    assertEquals(PieceContent.WINDOW_BYTES, downloads.stream().reduce(0, Math::max));
    flip("4.log", PieceContent.WINDOW_BYTES);
    assertEquals(List.of("4.log damaged 30-35"), problems(true));
  }

  /** A piece whose batches have two records each. */
  private void upload(String value, int... baseOffsets) throws IOException {
    for (int baseOffset : baseOffsets) {
      ByteBuf batch = Batches.plain(1, value, value);
      new RecordBatch(batch, 0).assign(baseOffset, 7);
      pieces.add(batch);
      batch.release();
    }
    pointer = pieces.put(pointer, 7, List.of());
  }

  private static String key(String name) {
    return "f/0/" + name.replace(".", "-7-00000000.");
  }

  private void flip(String name, int position) {
    byte[] bytes = bucket.bytes(key(name));
    bytes[position] = (byte) ~bytes[position];
    bucket.put(key(name), bytes);
  }

  private void resize(String name, int moreBytes) {
    byte[] bytes = bucket.bytes(key(name));
    bucket.put(key(name), Arrays.copyOf(bytes, bytes.length + moreBytes));
  }

  private VerifiedPage page(long fromOffset, boolean content) {
    return new PartitionCheck(bucket, new VerifyQuery(pointer, fromOffset, content), () -> 0).run();
  }

  private List<String> problems(boolean content) {
    return page(0, content).problems().stream()
        .map(
            it ->
                "%s %s %s-%s"
                    .formatted(
                        it.key().replaceAll("f/0/|-7-0+", ""),
                        it.state().text(),
                        it.startOffset(),
                        it.endOffset()))
        .toList();
  }
}
