package io.gofka.log.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.log.Interception;
import io.gofka.log.QuietRecovery;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.partition.Cleanings;
import io.gofka.log.partition.CompactionHistory;
import io.gofka.log.partition.DiskFaultTest;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.segment.AbortedTransaction;
import io.gofka.log.segment.Segment;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.support.Amount;
import io.gofka.support.InCi;
import io.gofka.support.InLongRuns;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * As {@link DiskFaultTest}, for the small files that only compacted logs and those with
 * transactions have: whatever is wrong with one of them, also while a segment is being replaced,
 * consumers get the committed records from before or after a replacement, or the log refuses.
 */
@ExtendWith(QuietRecovery.class)
@InCi
class CompactedFaultTest {
  private static final int SEED = 4;
  private static final int APPENDS = 60;

  /** A build tears a file at some of its bytes, a long run at each. */
  private static final int TEAR_STEP = Amount.of(5, 1);

  private final List<SortedMap<String, byte[]>> images = new ArrayList<>();
  private final Set<ByteBuffer> states = new HashSet<>();
  private CompactionHistory history;
  private int refused;
  private int served;

  @BeforeEach
  void compact() throws IOException {
    history = new CompactionHistory(SEED, this::watched);
    for (int i = 0; i < APPENDS; i++) {
      history.timestampMs += 100;
      history.append();
    }
    history.stopAndStart();
    states.add(committed());
    Cleanings.clean(
        history.log, history.timestampMs, Cleanings.UNLIMITED, () -> states.add(committed()));
    history.stopAndStart();
    images.add(new TreeMap<>(history.memory.image()));
    assertEquals(3, images.size());
    assertTrue(states.size() > 1, "nothing was compacted");
  }

  /** Keeps what lies there once a replacement counts, and once the old segments have gone. */
  private Disk watched(MemoryDisk memory) {
    return Interception.of(
        Disk.class,
        memory,
        (method, arguments, result) -> {
          boolean counts = !memory.files(LogFiles.SWAP).isEmpty();
          if ((images.isEmpty() && counts) || (images.size() == 1 && method.equals("syncFolder"))) {
            images.add(new TreeMap<>(memory.image()));
          }
          return result;
        });
  }

  // ---- what consumers get

  /** The batches with records that are not aborted. */
  private ByteBuffer committed() throws IOException {
    byte[] all = history.read();
    List<AbortedTransaction> aborted = aborted(history.log);
    ByteArrayOutputStream committed = new ByteArrayOutputStream();
    for (int at = 0; at < all.length; ) {
      RecordBatch batch = new RecordBatch(Unpooled.wrappedBuffer(all), at);
      boolean isData = batch.recordsCount() > 0 && !batch.isControl();
      if (isData && aborted.stream().noneMatch(each -> isOf(each, batch))) {
        committed.write(all, at, batch.sizeInBytes());
      }
      at += batch.sizeInBytes();
    }
    return ByteBuffer.wrap(committed.toByteArray());
  }

  private static boolean isOf(AbortedTransaction transaction, RecordBatch batch) {
    return batch.isTransactional()
        && batch.producerId() == transaction.producerId()
        && batch.baseOffset() >= transaction.firstOffset()
        && batch.baseOffset() < transaction.lastOffset();
  }

  private static List<AbortedTransaction> aborted(PartitionLog log) throws IOException {
    long start = log.logStartOffset();
    for (Segment segment : log.reader().abortsToLoad(start, log.logEndOffset())) {
      Optional<List<AbortedTransaction>> loaded =
          segment.loadAborted(CompactionHistory.PARTITION, segment.abortedCount());
      segment.installAborted(
          loaded.isPresent() ? loaded.get() : log.reader().rebuildAborts(segment).run(), 0);
    }
    return log.reader().aborted(start, log.logEndOffset());
  }

  // ---- damage

  private void check(
      SortedMap<String, byte[]> image, String name, byte[] content, String whatIsWrong) {
    SortedMap<String, byte[]> damaged = new TreeMap<>(image);
    damaged.put(name, content);
    try {
      history.memory.restore(damaged);
      Optional<ByteBuffer> first = open();
      assertTrue(first.isEmpty() || states.contains(first.get()), "neither old nor new");
      assertEquals(first, open(), "opened again");
      refused += first.isEmpty() ? 1 : 0;
      served += first.isPresent() ? 1 : 0;
    } catch (IOException | RuntimeException | AssertionError failure) {
      throw new AssertionError(name + " " + whatIsWrong, failure);
    }
  }

  /** Nothing when it refuses. */
  private Optional<ByteBuffer> open() throws IOException {
    try {
      history.reopen();
    } catch (LogCorruptException damaged) {
      history.memory.kill();
      return Optional.empty();
    }
    try {
      return Optional.of(committed());
    } catch (LogCorruptException damaged) {
      return Optional.empty();
    } finally {
      history.log.closeFiles();
      assertEquals(0, history.memory.openReferences(), "files stay open");
    }
  }

  /** Something to do with each small file of each image. */
  private interface Damage {
    void apply(SortedMap<String, byte[]> image, String name, byte[] content);
  }

  private void forEachSmallFile(Damage damage) {
    Set<String> kinds = new HashSet<>();
    for (SortedMap<String, byte[]> image : images) {
      for (Map.Entry<String, byte[]> file : image.entrySet()) {
        if (!file.getKey().contains(LogFiles.SEGMENT)) {
          kinds.add(file.getKey().substring(file.getKey().lastIndexOf('.') + 1));
          damage.apply(image, file.getKey(), file.getValue());
        }
      }
    }
    assertTrue(kinds.contains("swap"), kinds.toString());
    assertTrue(kinds.contains("cleaned"), kinds.toString());
    assertTrue(kinds.contains("topic-0/" + LogFiles.CLEANER_OFFSET), kinds.toString());
    assertTrue(served > refused, served + " were served, " + refused + " refused");
  }

  @Test
  void smallFilesTornAtAnyByteAreMadeAnewOrRefused() {
    Random random = new Random(SEED);
    forEachSmallFile(
        (image, name, content) -> {
          for (int length = 0; length < content.length; length += TEAR_STEP) {
            byte[] cut = Arrays.copyOf(content, length);
            check(image, name, cut, "torn at " + length);
            byte[] garbage = new byte[content.length];
            random.nextBytes(garbage);
            System.arraycopy(content, 0, garbage, 0, length);
            check(image, name, garbage, "with garbage from " + length);
          }
        });
  }

  @Test
  @InLongRuns
  void flippedBitOfASmallFileIsFoundOrDoesNoHarm() {
    Random random = new Random(SEED);
    forEachSmallFile(
        (image, name, content) -> {
          for (int at = 0; at < content.length; at++) {
            int bit = random.nextInt(8);
            byte[] flipped = content.clone();
            flipped[at] ^= (byte) (1 << bit);
            check(image, name, flipped, "with another bit " + bit + " in byte " + at);
          }
        });
  }
}
