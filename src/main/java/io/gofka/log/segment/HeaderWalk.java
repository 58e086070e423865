package io.gofka.log.segment;

import io.gofka.platform.disk.DiskFile;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.Optional;

/**
 * Visits the headers of batches, to restore the producer state. Records are read only for markers.
 */
public final class HeaderWalk {
  private HeaderWalk() {}

  /** Called for each batch, which is valid during the call only. */
  public interface Visitor {
    /**
     * @param batch header of a data batch, or a complete control batch
     */
    void visit(RecordBatch batch) throws IOException;
  }

  /**
   * Visits the batches from {@code position} on.
   *
   * @param leastOffset the lowest offset that the first batch may have
   * @return where they end: before {@code end} if the bytes there are not a valid batch
   */
  public static int over(DiskFile file, int position, int end, long leastOffset, Visitor visitor)
      throws IOException {
    try (BatchScanner scanner =
        new BatchScanner(file, position, end, leastOffset, BatchScanner.SCAN_CHUNK_BYTES)) {
      while (scanner.next()) {
        RecordBatch header = scanner.header();
        if (header.isControl()) {
          Optional<RecordBatch> marker = scanner.whole();
          if (marker.isEmpty()) {
            continue; // Too large for a marker, so it is an unknown kind of control batch.
          }
          header = marker.get();
        }
        visitor.visit(header);
      }
      return scanner.nextPosition();
    }
  }
}
