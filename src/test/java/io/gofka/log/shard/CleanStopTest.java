package io.gofka.log.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.WriteTransactionMarkers;
import io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.partition.SegmentReads;
import io.gofka.log.shard.append.ShardWrites;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.disk.FileDisk;
import io.gofka.protocol.record.EndTxnMarker;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A start after a clean stop takes the logs as they are; after a crash it has to read them. */
class CleanStopTest {
  private static final int PARTITIONS = 5;
  @TempDir Path directory;

  private final TopicImage topic = ShardFixture.topic("topic", PARTITIONS);
  private final SegmentReads reads = new SegmentReads();
  private ShardFixture fixture;
  private ManualShardHost host;

  @BeforeEach
  void prepare() {
    fixture = new ShardFixture(reads.of(new FileDisk(directory)));
    host = fixture.host();
    fixture.change(topic, Map.of("internal.segment.bytes", "2000"));
  }

  private LogShard start() throws IOException {
    fixture.start();
    return fixture.shard();
  }

  private List<AppendResult> append(LogShard shard, int index, ByteBuf records, Origin origin) {
    List<AppendResult> results = new ArrayList<>();
    shard
        .appends()
        .append(
            new AppendRecords(
                List.of(new PartitionAppend(topic.partition(index), records)),
                origin,
                (short) 1,
                1000),
            results::addAll);
    host.runAll();
    records.release();
    return results;
  }

  /** Several segments each; idempotent producers, and transactions of which one stays open. */
  private void write(LogShard shard, int index) {
    for (int i = 0; i < 30; i++) {
      append(shard, index, repeated(i), Origin.CLIENT);
      ByteBuf transactional = Batches.transactional(8, 0, i, host.timestampMs(), "t" + i);
      append(shard, index, transactional, Origin.COORDINATOR);
      if (i < 29) {
        end(shard, index);
      }
    }
  }

  private ByteBuf repeated(int sequence) {
    return Batches.produced(7, 0, sequence, ManualShardHost.NOW, "value " + sequence);
  }

  private void end(LogShard shard, int index) {
    List<WriteTransactionMarkers.Written> written = new ArrayList<>();
    TopicIdPartition partition = topic.partition(index);
    PartitionMarker marker =
        new PartitionMarker(partition, 8, (short) 0, MarkerEpoch.SAME, 0, EndTxnMarker.Type.ABORT);
    shard.markers().write(new WriteTransactionMarkers(List.of(marker)), written::addAll);
    host.runAll();
    assertTrue(written.get(0).offset() > 0);
  }

  @Test
  void startAfterACleanStopReadsNothingOfAnySegment() throws IOException {
    LogShard first = start();
    for (int i = 0; i < PARTITIONS; i++) {
      write(first, i);
    }
    assertTrue(fixture.stop());

    reads.take();
    LogShard second = start();

    assertEquals(0, reads.take());
    for (int i = 0; i < PARTITIONS; i++) {
      PartitionLog log = second.table().partition(topic.partition(i)).orElseThrow().log();
      assertEquals(89, log.logEndOffset());
      assertEquals(88, log.lastStableOffset(), "an open transaction stays open");
      assertTrue(log.segmentCount() > 2);
      // The producer is known: what it repeats is no new record.
      assertEquals(87, append(second, i, repeated(29), Origin.CLIENT).get(0).baseOffset());
    }
    fixture.stop();
  }

  /** Their syncs share what the disk has to do for each. */
  @Test
  void stopSyncsPartitionsBesideEachOther() throws IOException {
    LogShard shard = start();
    for (int i = 0; i < PARTITIONS; i++) {
      append(shard, i, repeated(0), Origin.CLIENT);
    }
    shard.stop(() -> {});
    assertEquals(PARTITIONS, host.writes());
    host.runAll();
    assertTrue(shard.isAllDurable());
  }

  @Test
  void stopSyncsWritesWhoseFilesHadYetToBeOpened() throws IOException {
    TopicImage wide = ShardFixture.topic("wide", ShardWrites.MAX_OPENED_ON_LOOP + 1);
    LogShard shard = start();
    fixture.change(wide, Map.of());
    List<PartitionAppend> appends = new ArrayList<>();
    for (int i = 0; i < wide.partitions().size(); i++) {
      appends.add(new PartitionAppend(wide.partition(i), repeated(0)));
    }
    List<AppendResult> results = new ArrayList<>();
    shard
        .appends()
        .append(new AppendRecords(appends, Origin.CLIENT, (short) 1, 1000), results::addAll);
    host.soon(() -> shard.stop(() -> {}));
    host.runAll();
    assertTrue(shard.isAllDurable());
    for (int i = 0; i < results.size(); i++) {
      assertEquals(ErrorCode.NONE, results.get(i).error());
      assertEquals(1, fixture.log(wide.partition(i)).flushedOffset());
      appends.get(i).records().release();
    }
    assertEquals(appends.size(), results.size());
  }

  @Test
  void startAfterACrashReadsWhatNoIndexCovers() throws IOException {
    write(start(), 0);
    PartitionLog log = fixture.log(topic.partition(0));
    int unproven = log.segments().get(log.segmentCount() - 1).sizeBytes();
    assertTrue(log.sizeBytes() > 5L * unproven, "most of the log is proven");
    reads.take();
    start();
    long read = reads.take();
    assertTrue(read >= unproven, "otherwise the count of the other test proves nothing");
    // Once for its records, once for the producers in the headers.
    assertTrue(read <= 2L * unproven, read + " bytes are read, not only " + unproven);
    fixture.stop();
  }
}
