package io.gofka.log.partition;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.shard.ShardFixture;
import io.gofka.platform.disk.Disk;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** A log that begins with a closed segment, whose batches a start doesn't read. */
public final class ClosedSegment {
  private ClosedSegment() {}

  /** Releases the batch; the caller closes the log's files. */
  public static PartitionLog write(Disk disk, TopicIdPartition partition, ByteBuf batch)
      throws IOException {
    String folder = partition.topicPartition().toString();
    var log = PartitionLog.create(disk, folder, partition, ShardFixture.config(Map.of()), 0, 0);
    for (ByteBuf next : List.of(batch, Batches.plain(0, "later"))) {
      List<RecordBatch> batches = Batches.view(next);
      batches.get(0).assign(log.logEndOffset(), 0);
      LogAppend append = log.beginWithOffsets(batches, 0);
      append.write();
      log.commit(append, 0, 0);
      next.release();
      log.rollEarly(0);
      Cleanings.runDiskTasks(log);
    }
    return log;
  }
}
