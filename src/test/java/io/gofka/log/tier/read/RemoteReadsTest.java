package io.gofka.log.tier.read;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.message.FindOffsets.Found;
import io.gofka.log.message.FindRemote;
import io.gofka.log.message.FindRemote.Goal;
import io.gofka.log.message.ReadRemote;
import io.gofka.log.message.ReadRemote.Part;
import io.gofka.log.message.ReadRemote.Result;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.log.tier.LazyBucket;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bucket.MemoryBucket;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.gofka.support.Seeds;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class RemoteReadsTest {
  private static final int MIB = 1 << 20;
  private static final int ALL = Integer.MAX_VALUE;

  private final ManualShardHost host = new ManualShardHost();
  private final List<String> gets = new ArrayList<>();
  private long mostUsedBytes;
  private final MemoryBucket bucket =
      new MemoryBucket() {
        @Override
        public synchronized long get(String key, long position, ByteBuffer target) {
          gets.add(key.substring(key.indexOf('.') + 1));
          mostUsedBytes = Math.max(mostUsedBytes, host.remote().usedBytes());
          return super.get(key, position, target);
        }
      };
  private final LazyBucket counting = new LazyBucket(() -> bucket);
  private TierPointer pointer = TierPointer.EMPTY;
  private Pieces pieces;
  private long nextOffset;

  @AfterEach
  void close() {
    host.closeRemote();
  }

  private void use(long cacheBytes, int chunkBytes) {
    host.readFrom(counting, cacheBytes);
    pieces = new Pieces(bucket, "f/0", chunkBytes);
  }

  private void add(ByteBuf bytes) {
    RecordBatch batch = new RecordBatch(bytes, 0);
    batch.assign(nextOffset, 7);
    nextOffset = batch.nextOffset();
    pieces.add(bytes);
    bytes.release();
  }

  /** A piece whose batches have one record each. */
  private void upload(int batches, int recordBytes) throws IOException {
    for (int i = 0; i < batches; i++) {
      add(Batches.plain(1, "v".repeat(recordBytes / 2))); // Its key repeats the value.
    }
    pointer = pieces.put(pointer, 7, List.of());
  }

  /** All topics have the same objects, but each has its own entries in the cache. */
  private static TopicIdPartition topic(int number) {
    return new TopicIdPartition(new UUID(1, number), "topic", 0);
  }

  private ReadRemote at(int topic, long offset) {
    return new ReadRemote(List.of(new Part(topic(topic), pointer, offset, MIB)), ALL);
  }

  /** As a shard does it, if no time passes. */
  private Result fetch(int topic, long offset) {
    host.remote().await(at(topic, offset), arrived -> {});
    host.runAll();
    return host.remote().read(at(topic, offset)).get(0);
  }

  /** The offsets of its batches; releases them. */
  private static List<Long> offsets(Result result) {
    List<Long> offsets = new ArrayList<>();
    for (ByteBuf bytes = result.records().duplicate(); bytes.isReadable(); ) {
      RecordBatch batch = new RecordBatch(bytes, bytes.readerIndex());
      offsets.add(batch.baseOffset());
      bytes.skipBytes(batch.sizeInBytes());
    }
    result.records().release();
    return offsets;
  }

  private void pass(long durationMs) {
    host.advance(durationMs);
    host.runAll();
  }

  private long pieceGets() {
    return Collections.frequency(gets, "log");
  }

  @ParameterizedTest
  @ValueSource(ints = {MIB, 500_000})
  void fiveHundredPartitionsAllAdvanceThroughACacheOf32MiB(int maxBytes) throws IOException {
    use(32 * MIB, MIB);
    upload(4, 490_000);
    long[] next = new long[500];
    int slowest = 0;
    while (slowest < 2) {
      List<Integer> open = IntStream.range(0, 500).filter(i -> next[i] < 2).boxed().toList();
      var parts = open.stream().map(i -> new Part(topic(i), pointer, next[i], maxBytes)).toList();
      List<Result> results = host.remote().read(new ReadRemote(parts, 50 * MIB));
      pass(10); // The answer is on its way meanwhile.
      for (int i = 0; i < results.size(); i++) {
        for (long offset : offsets(results.get(i))) {
          assertEquals(next[open.get(i)]++, offset);
        }
      }
      slowest = (int) Arrays.stream(next).min().orElseThrow();
      assertTrue(host.nowMs() < ChunkCache.KEEP_MS, "chunks are waiting for their expiry");
    }
    assertEquals(500, pieceGets());
    assertTrue(mostUsedBytes > 24 * MIB && mostUsedBytes <= 32 * MIB, "used " + mostUsedBytes);
  }

  @Test
  void downloadOutlivesItsFetchAndIsShared() throws IOException {
    use(MIB, 1_000);
    upload(3, 10);
    host.downloadsHang = true;
    List<Boolean> ended = new ArrayList<>();
    host.remote().await(at(0, 0), ended::add);
    host.remote().await(at(0, 1), ended::add);
    pass(499);
    assertEquals(List.of(), ended);
    pass(1);
    assertEquals(List.of(false, false), ended);
    while (!host.downloads.isEmpty()) {
      host.downloads.remove().run();
    }
    assertEquals(List.of(1L, 2L), offsets(host.remote().read(at(0, 1)).get(0)));
    assertEquals(List.of("manifest", "meta", "log"), gets);
  }

  @Test
  void chunkStaysUntilItIsServedOrTenSecondsOld() throws IOException {
    use(MIB, MIB);
    upload(1, 600_000);
    host.remote().await(at(0, 0), arrived -> {});
    host.runAll();
    host.advance(ChunkCache.KEEP_MS - 1_000);
    assertEquals(List.of(), offsets(fetch(1, 0)));
    pass(1_000);
    assertEquals(List.of(0L), offsets(fetch(1, 0)));
    assertEquals(List.of(0L), offsets(fetch(2, 0)));
  }

  @Test
  void memoryThatAnAnswerHoldsIsNotReusedAndDoesNotDelayANewLeader() throws IOException {
    use(MIB, MIB);
    upload(1, 900_000);
    Result held = fetch(0, 0);
    byte[] bytes = ByteBufUtil.getBytes(held.records());
    pass(2 * ChunkCache.KEEP_MS);
    assertEquals(List.of(), offsets(fetch(1, 0)));
    List<Long> ends = new ArrayList<>();
    host.remote().lastMeta(pointer, meta -> ends.add(meta.chunks().get(0).endOffset()), why -> {});
    host.runAll();
    assertEquals(List.of(1L), ends);
    assertArrayEquals(bytes, ByteBufUtil.getBytes(held.records()));

    held.records().release();
    pass(10);
    assertEquals(0, held.records().refCnt());
    assertEquals(2, pieceGets());
  }

  @Test
  void clientsThatDoNotTakeTheirAnswersLeaveRoomForTheOthers() throws IOException {
    use(MIB, MIB);
    upload(2, 50_000);
    List<Result> unsent = IntStream.range(0, 30).mapToObj(topic -> fetch(topic, 0)).toList();
    assertEquals(List.of(0L, 1L), offsets(fetch(30, 0)));
    unsent.forEach(result -> assertEquals(List.of(0L, 1L), offsets(result)));
    assertTrue(mostUsedBytes <= MIB);
  }

  @Test
  void answerBesideTheCacheHasOneMiBAtMost() throws IOException {
    use(8 * MIB, MIB);
    upload(2, 400_000);
    List<Result> unsent = IntStream.range(0, 5).mapToObj(topic -> fetch(topic, 0)).toList();
    var both = new ReadRemote(List.of(at(0, 0).parts().get(0), at(1, 0).parts().get(0)), ALL);
    assertEquals(
        List.of(List.of(0L, 1L), List.of()),
        host.remote().read(both).stream().map(RemoteReadsTest::offsets).toList());
    unsent.forEach(result -> result.records().release());
    assertEquals(
        List.of(List.of(0L, 1L), List.of(0L, 1L)),
        host.remote().read(both).stream().map(RemoteReadsTest::offsets).toList());
  }

  @Test
  void batchThatIsLargerThanTheCacheIsServedAlone() throws IOException {
    use(MIB, MIB);
    upload(2, 2 * MIB);
    Result first = fetch(0, 0);
    assertEquals(List.of(), offsets(fetch(0, 1)));
    assertEquals(List.of(0L), offsets(first));
    assertEquals(List.of(1L), offsets(fetch(0, 1)));
    assertTrue(mostUsedBytes < 2 * MIB + 10_000);
  }

  @Test
  void sequentialReaderGetsFourGetsOfEightChunksAheadAlsoAcrossPieces() throws IOException {
    use(MIB, 1);
    upload(50, 100);
    upload(50, 100);
    assertEquals(List.of(0L), offsets(fetch(0, 0)));
    host.runAll();
    assertEquals(1, pieceGets());
    assertEquals(List.of(1L), offsets(fetch(0, 1)));
    host.runAll();
    assertEquals(2 + 4, pieceGets());
    List<Long> read = new ArrayList<>(List.of(0L, 1L));
    while (read.size() < 100) {
      Result cached = host.remote().read(at(0, read.size())).get(0);
      assertTrue(cached.records().isReadable(), "offset " + read.size() + " was not read ahead");
      read.addAll(offsets(cached));
      host.runAll();
    }
    assertEquals(IntStream.range(0, 100).asLongStream().boxed().toList(), read);
    assertEquals(2 + 6 + 7, pieceGets());
  }

  @Test
  void readingAheadLeavesHalfOfTheCacheToOthers() throws IOException {
    use(MIB, 1);
    upload(40, 10_000);
    for (int topic = 0; topic < 5; topic++) {
      assertEquals(List.of(0L), offsets(fetch(topic, 0)));
      assertEquals(List.of(1L), offsets(fetch(topic, 1)));
      host.runAll();
    }
    assertEquals(5 * 2 + 5, pieceGets()); // A sixth GET of 80 KB would exceed half of 896 KiB.
  }

  @Test
  void offsetInAGapIsReadFromTheNextBatch() throws IOException {
    use(MIB, 1);
    upload(1, 10);
    nextOffset = 10;
    add(Batches.plain(1, "v"));
    nextOffset = 20;
    upload(1, 10);
    assertEquals(List.of(10L), offsets(fetch(0, 1)));
    assertEquals(List.of(20L), offsets(fetch(0, 11)));
  }

  @Test
  void damagedChunkIsNamedAndTheOthersAreServed() throws IOException {
    use(MIB, 1);
    upload(5, 10);
    String key = "f/0/1-7-00000000.log";
    byte[] sound = bucket.bytes(key);
    byte[] damaged = sound.clone();
    damaged[3 * sound.length / 5] ^= 1; // In a base offset, which no batch's CRC covers.
    bucket.put(key, damaged);
    for (long offset : List.of(0L, 1L, 2L, 4L)) {
      assertEquals(List.of(offset), offsets(fetch(0, offset)));
      host.runAll();
    }
    assertTrue(fetch(0, 3).failure().orElseThrow().contains(key + " is damaged"));
    bucket.put(key, sound);
    assertTrue(fetch(0, 3).failure().isPresent());
    pass(ChunkCache.RETRY_MS);
    assertEquals(List.of(3L), offsets(fetch(0, 3)));
  }

  @Test
  void damageInAnExtendedGetFailsOnlyTheDamagedChunk() throws IOException {
    use(8 * MIB, 1);
    upload(3, 10);
    String key = "f/0/1-7-00000000.log";
    byte[] damaged = bucket.bytes(key);
    damaged[damaged.length - 1] ^= 1;
    bucket.put(key, damaged);
    IntStream.range(0, 20).forEach(topic -> offsets(fetch(topic, 0)));
    var all =
        new ReadRemote(
            IntStream.range(0, 20).mapToObj(topic -> at(topic, 1).parts().get(0)).toList(), ALL);

    host.remote().read(all);
    host.runAll();

    assertTrue(counting.failedCalls() > 0, "no GET was extended");
    host.remote().read(all).forEach(result -> assertEquals(List.of(1L), offsets(result)));
    assertTrue(fetch(0, 2).failure().orElseThrow().contains(key + " is damaged"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"log", "meta", "manifest"})
  void objectThatIsCutOrMissingIsNamed(String kind) throws IOException {
    use(MIB, MIB);
    upload(2, 10);
    String key = "f/0/1-7-00000000." + kind;
    bucket.put(key, Arrays.copyOf(bucket.bytes(key), 20));
    assertTrue(fetch(0, 0).failure().orElseThrow().contains(key));
    assertEquals(1, counting.failedCalls());
    bucket.delete(key);
    pass(ChunkCache.RETRY_MS);
    assertTrue(fetch(0, 0).failure().orElseThrow().contains(key + " is missing"));
    assertEquals(2, counting.failedCalls());
  }

  private Optional<Found> find(long from, long timestampMs, Goal goal) {
    List<Optional<Found>> found = new ArrayList<>();
    var asked =
        new FindRemote(
            topic(0), pointer, from, pointer.endOffset(), timestampMs, goal, Long.MAX_VALUE);
    host.remote().find(asked, found::add, Throwable::printStackTrace);
    host.runAll();
    return found.get(0);
  }

  /** Pieces, chunks and batches of three each, with timestamps in no order. */
  private List<Long> uploadTimes(long seed) throws IOException {
    use(MIB, 300);
    List<Long> times = new Random(seed).longs(81, 0, 60).boxed().toList();
    for (int i = 0; i < times.size(); i += 3) {
      RecordBatchBuilder batch = Batches.of(times.get(i), "v");
      batch.add(times.get(i + 1), Optional.empty(), Optional.empty());
      batch.add(times.get(i + 2), Optional.empty(), Optional.empty());
      add(batch.build());
      if (nextOffset % 27 == 0) {
        pointer = pieces.put(pointer, 7, List.of());
      }
    }
    return times;
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void searchesFindWhatAScanOfAllRecordsFromTheStartFinds(long seed) throws IOException {
    Seeds.begin(seed);
    List<Long> times = uploadTimes(seed);
    for (int start = 0; start < times.size(); start++) {
      List<Long> visible = times.subList(start, times.size());
      long highest = Collections.max(visible);
      Found found = find(start, 0, Goal.HIGHEST).orElseThrow();
      assertEquals(start + visible.indexOf(highest), found.offset());
      assertEquals(highest, found.timestamp());
      assertEquals(7, found.leaderEpoch());
      assertFalse(find(start, highest + 1, Goal.HIGHEST).isPresent());
      for (long time = 0; time <= 60; time += 3) {
        long wanted = time;
        assertEquals(
            IntStream.range(start, 81).filter(i -> times.get(i) >= wanted).boxed().findFirst(),
            find(start, time, Goal.FIRST).map(one -> (int) one.offset()));
      }
    }
  }

  static LongStream seeds() {
    return Seeds.of(1, 3, 1).from(1).stream();
  }

  @ParameterizedTest
  @ValueSource(strings = {"FIRST", "HIGHEST"})
  void searchNeedsOneManifestMetaAndChunk(Goal goal) throws IOException {
    long highest = Collections.max(uploadTimes(1));
    assertEquals(
        highest, find(0, goal == Goal.FIRST ? highest : 0, goal).orElseThrow().timestamp());
    assertEquals(List.of("manifest", "meta", "log"), gets);
  }

  @Test
  void searchWaitsNoLongerThanItsRequestSays() throws IOException {
    uploadTimes(1);
    host.downloadsHang = true;
    List<Throwable> failures = new ArrayList<>();
    var asked = new FindRemote(topic(0), pointer, 0, 81, 0, Goal.FIRST, 3_000);
    host.remote().find(asked, found -> {}, failures::add);
    pass(2_999);
    assertEquals(List.of(), failures);
    pass(1);
    assertEquals(1, failures.size());
  }

  @Test
  void searchEndsWhenTheBucketHangs() throws IOException {
    uploadTimes(1);
    host.downloadsHang = true;
    List<Throwable> failures = new ArrayList<>();
    var asked = new FindRemote(topic(0), pointer, 0, 81, 0, Goal.FIRST, Long.MAX_VALUE);
    host.remote().find(asked, found -> {}, failures::add);
    pass(RemoteReads.MAX_WAIT_MS);
    assertTrue(failures.get(0).getMessage().contains(pointer.manifest()));
  }

  @Test
  void answeredWaitLeavesNoTimer() throws IOException {
    use(8 * MIB, MIB);
    upload(1, 100);

    assertEquals(List.of(0L), offsets(fetch(0, 0)));
    assertEquals(0, host.timers());
  }
}
