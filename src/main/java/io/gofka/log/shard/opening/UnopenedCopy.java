package io.gofka.log.shard.opening;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.DerivedFiles;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.CopyBatches;
import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.message.CopyBatches.Source;
import io.gofka.log.partition.LeaderEpochs;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.PartitionMetadata;
import io.gofka.log.segment.DamagedFile;
import io.gofka.log.segment.IndexFile;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Reads batches from a log that can't be opened, also behind its damage. Only their CRCs are
 * verified: the asking {@link UnopenedPatch} proves that they belong to the log. For a worker.
 */
public final class UnopenedCopy {
  private static final Source DAMAGED = Source.UNCOMPACTED.withDamage(true);

  private UnopenedCopy() {}

  /** The intact batches from the batch that begins at this offset. */
  public static Copy from(Disk disk, TopicIdPartition partition, long offset) throws IOException {
    String folder = LogDirectory.folderOf(partition);
    OptionalLong segment =
        disk.list(folder).stream()
            .flatMapToLong(name -> LogFiles.offset(name, LogFiles.SEGMENT).stream())
            .filter(baseOffset -> baseOffset <= offset)
            .max();
    if (segment.isEmpty() || PartitionMetadata.mayBeOfAnotherTopic(disk, folder, partition)) {
      return Copy.none(offset, DAMAGED);
    }
    long baseOffset = segment.getAsLong();
    int searchStart =
        DerivedFiles.read(disk, LogFiles.index(folder, baseOffset), LogFiles.MAX_SIDE_FILE_BYTES)
            .flatMap(content -> IndexFile.decode(content, partition, baseOffset))
            .map(indexed -> indexed.index().positionForOffset(offset - baseOffset))
            .orElse(0);
    try (DiskFile opened = disk.open(LogFiles.segment(folder, baseOffset))) {
      var file = new DamagedFile(opened);
      return read(file, file.find(searchStart, header -> header.baseOffset() == offset), offset);
    }
  }

  private static Copy read(DamagedFile file, int position, long offset) throws IOException {
    ByteBuf batches = Unpooled.buffer();
    long endOffset = offset;
    while (batches.writerIndex() < CopyBatches.USUAL_BYTES) {
      Optional<RecordBatch> next = file.batchAt(position + batches.writerIndex());
      if (next.isEmpty()
          || next.get().baseOffset() != endOffset
          || next.get().sizeInBytes() > CopyBatches.MAX_BYTES - batches.writerIndex()) {
        break;
      }
      batches.writeBytes(next.get().bytes(), 0, next.get().sizeInBytes());
      endOffset = next.get().nextOffset();
    }
    return new Copy(offset, endOffset, batches, LeaderEpochs.NONE, DAMAGED);
  }
}
