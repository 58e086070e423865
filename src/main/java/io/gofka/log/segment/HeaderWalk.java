package io.gofka.log.segment;

import io.gofka.log.disk.LogCorruptException;
import io.gofka.platform.disk.DiskFile;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.Optional;

/** Visits the headers of batches, to restore the producer state. Only markers come with records. */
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
   * Visits the batches of a span, and verifies what the visitor gets.
   *
   * @param path of the segment, for errors
   * @throws LogCorruptException when a header or a marker may be damaged: what the visitor got must
   *     not be used
   */
  public static void over(DiskFile file, String path, Span span, Visitor visitor)
      throws IOException {
    int hash = span.hashBefore();
    int verifiedTo = span.from();
    try (BatchScanner scanner =
        new BatchScanner(
            file,
            span.from(),
            span.to(),
            span.offsets().startOffset(),
            BatchScanner.SCAN_CHUNK_BYTES)) {
      while (scanner.next()
          && (scanner.header().isControl() ? scanner.crcMatches() : scanner.crcConfirmsHeader())) {
        RecordBatch header = scanner.header();
        hash = HeaderHash.next(hash, header);
        verifiedTo = scanner.nextPosition();
        // A control batch that is too large for a marker is of an unknown kind.
        Optional<RecordBatch> batch = header.isControl() ? scanner.whole() : Optional.of(header);
        if (batch.isPresent()) {
          visitor.visit(batch.get());
        }
      }
    }
    if (verifiedTo != span.to() || hash != span.hashAfter()) {
      throw new LogCorruptException(path + " has a damaged batch within " + span.offsets());
    }
  }
}
