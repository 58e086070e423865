package io.gofka.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.shard.ShardFixture;
import io.gofka.platform.disk.Disk;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** A replica that has begun a segment after a large gap, and has lost that segment's only batch. */
public final class LogWithTrailingGap {
  public static final long END_OFFSET = 5_000_000_000L;

  private LogWithTrailingGap() {}

  /**
   * @param records how many records of leader epoch 0 lie before the gap
   */
  public static void write(Disk disk, TopicIdPartition partition, int records) throws IOException {
    String folder = partition.topicPartition().toString();
    var log = PartitionLog.create(disk, folder, partition, ShardFixture.config(Map.of()), 0, 0);
    for (int offset = 0; offset < records; offset++) {
      ByteBuf batch = Batches.plain(0, "kept");
      LogAppend append = begin(log, batch, offset);
      append.write();
      log.commit(append, 0, 0);
      batch.release();
    }
    addGap(log);
    log.closeFiles();
  }

  /** Extends a log of leader epoch 0 by a gap up to {@link #END_OFFSET}. */
  public static void addGap(PartitionLog log) throws IOException {
    ByteBuf lost = Batches.plain(0, "lost");
    begin(log, lost, END_OFFSET).close();
    lost.release();
    Cleanings.runDiskTasks(log);
    assertEquals(END_OFFSET, log.logEndOffset());
  }

  private static LogAppend begin(PartitionLog log, ByteBuf batch, long offset) throws IOException {
    List<RecordBatch> batches = Batches.view(batch);
    batches.get(0).assign(offset, 0);
    if (log.mustAnnounceGaps(batches, 0)) {
      Cleanings.runDiskTasks(log);
    }
    return log.beginWithOffsets(batches, 0);
  }
}
