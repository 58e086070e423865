package io.gofka.log.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.FindOffsets;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadRecords.Form;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadRecords.PartitionRead;
import io.gofka.log.message.ReadResult;
import io.gofka.log.partition.SegmentReads;
import io.gofka.platform.disk.FileDisk;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One record is found with an index that is small, and a few kilobytes of the log. */
class LookupCostTest {
  private static final int RECORDS = 4_000;
  private static final int INTERVAL_MS = 10;
  private static final String VALUE = "x".repeat(1_000);

  /** Some times what lies between two entries of the index, however large the log is. */
  private static final int MAX_BYTES_READ = 32 * 1024;

  @TempDir Path directory;
  private final SegmentReads reads = new SegmentReads();
  private final Random random = new Random(1);
  private ShardFixture fixture;
  private TopicIdPartition partition;

  /** After the restart no index is in memory. */
  @BeforeEach
  void fillAndRestart() throws IOException {
    fixture = new ShardFixture(reads.of(new FileDisk(directory)));
    fixture.start();
    partition = fixture.create("topic", Map.of("internal.segment.bytes", "2500000"));
    for (int i = 0; i < RECORDS; i++) {
      fixture.append(partition, VALUE);
      fixture.host().elapse(INTERVAL_MS);
    }
    assertTrue(fixture.stop());
    fixture.start();
    reads.take();
  }

  @Test
  void recordIsFoundByItsTime() {
    for (int i = 0; i < 50; i++) {
      int wanted = random.nextInt(RECORDS);
      List<FindOffsets.Found> found = new ArrayList<>();
      FindOffsets.Query query =
          new FindOffsets.Query(partition, -1, ManualShardHost.NOW + (long) wanted * INTERVAL_MS);
      fixture
          .shard()
          .queries()
          .findOffsets(
              new FindOffsets(List.of(query), IsolationLevel.READ_UNCOMMITTED), found::addAll);
      fixture.host().runAll();
      assertEquals(wanted, found.get(0).offset());
      assertCheap();
    }
  }

  @Test
  void recordIsFoundByItsOffset() {
    for (int i = 0; i < 50; i++) {
      int wanted = random.nextInt(RECORDS);
      List<ReadResult> results = new ArrayList<>();
      fixture
          .shard()
          .reads()
          .read(
              new ReadRecords(
                  fixture.nextReadId(),
                  List.of(new PartitionRead(partition, wanted, 1, -1, -1)),
                  1,
                  1,
                  0,
                  IsolationLevel.READ_UNCOMMITTED,
                  Form.BUFFER),
              results::addAll);
      fixture.host().runAll();
      ByteBuf bytes = (ByteBuf) results.get(0).records().part();
      assertEquals(wanted, Batches.view(bytes).get(0).baseOffset());
      results.get(0).records().release();
      assertCheap();
    }
  }

  private void assertCheap() {
    long read = reads.take();
    assertTrue(read <= MAX_BYTES_READ, () -> read + " bytes are read");
  }

  @Test
  void indexesAreSmall() throws IOException {
    long segments = 0;
    long indexes = 0;
    try (Stream<Path> files = Files.list(directory.resolve(partition.toString()))) {
      for (Path file : files.toList()) {
        segments += file.toString().endsWith(LogFiles.SEGMENT) ? Files.size(file) : 0;
        indexes += file.toString().endsWith(LogFiles.INDEX) ? Files.size(file) : 0;
      }
    }
    assertTrue(indexes > 0);
    assertTrue(indexes < segments / 100, indexes + " bytes for " + segments);
  }
}
