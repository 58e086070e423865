package io.gofka.backup.run;

import io.gofka.backup.BackupException;
import io.gofka.backup.format.Piece;
import io.gofka.backup.format.SavedPartition.Mark;
import io.gofka.backup.format.SavedTopic;
import io.gofka.backup.store.ChainReader;
import io.gofka.backup.store.Storage;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the last batches of partitions from their packs. A round needs a last batch only if the
 * cluster's batch has another header, so that the records have to be compared. Blocks its thread.
 */
final class LastBatches {
  private LastBatches() {}

  /**
   * By partition. A partition is left out if its pack is missing, damaged or archived.
   *
   * @param topic whose packs are all stored
   * @throws BackupException if the storage fails
   */
  static Map<Integer, RecordBatch> read(
      Storage storage, SavedTopic topic, Collection<Integer> partitions) {
    Map<Integer, RecordBatch> found = new HashMap<>();
    var reader = new ChainReader(storage, Runnable::run);
    try {
      for (ChainReader.Found pack : reader.find(topic)) {
        List<Integer> ending =
            partitions.stream().filter(it -> endsIn(topic, it, pack.name().number())).toList();
        if (!ending.isEmpty() && !storage.isArchived(pack.object())) {
          for (Piece piece : reader.load(pack)) {
            if (ending.contains(piece.partition())) {
              found.put(piece.partition(), copyOf(piece.lastBatch()));
            }
          }
        }
      }
    } catch (BackupException failure) {
      if (failure.kind() != BackupException.Kind.BACKUP_DAMAGED) {
        throw failure;
      }
    }
    return found;
  }

  private static boolean endsIn(SavedTopic topic, int partition, long packNumber) {
    List<Mark> marks = topic.partitions().get(partition).marks();
    return !marks.isEmpty() && marks.get(marks.size() - 1).number() == packNumber;
  }

  /** A slice would keep the whole pack on the heap. */
  private static RecordBatch copyOf(RecordBatch batch) {
    byte[] bytes = ByteBufUtil.getBytes(batch.bytes(), batch.start(), batch.sizeInBytes());
    return new RecordBatch(Unpooled.wrappedBuffer(bytes), 0);
  }
}
