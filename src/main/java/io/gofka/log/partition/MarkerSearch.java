package io.gofka.log.partition;

import io.gofka.log.segment.HeaderWalk;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.Span;
import io.gofka.platform.disk.DiskFile;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the producers that have no transaction marker in a log from an offset on. */
public final class MarkerSearch {
  /** A segment and its batches when the search was made. */
  private record Part(Segment segment, Span span) {}

  private final List<Part> parts;
  private final long fromOffset;
  private final Set<Long> producerIds;

  /** On the thread of the log's owner. */
  public MarkerSearch(PartitionLog log, long fromOffset, Set<Long> producerIds) {
    this.parts =
        log.segments().stream()
            .filter(segment -> segment.sizeBytes() > 0 && segment.endOffset() > fromOffset)
            .map(segment -> new Part(segment, Span.whole(segment)))
            .toList();
    this.fromOffset = fromOffset;
    this.producerIds = Set.copyOf(producerIds);
  }

  /** For the worker that runs disk tasks in order, so that no segment is deleted meanwhile. */
  public Set<Long> producersWithoutMarker() throws IOException {
    Set<Long> withoutMarker = new HashSet<>(producerIds);
    for (Part part : parts) {
      if (!withoutMarker.isEmpty()) {
        removeMarked(part, withoutMarker);
      }
    }
    return withoutMarker;
  }

  private void removeMarked(Part part, Set<Long> withoutMarker) throws IOException {
    Segment segment = part.segment();
    if (!segment.reaches(part.span().to())) {
      throw new IOException(segment.path() + " was deleted during the search for markers");
    }
    DiskFile file = segment.openAnother();
    try {
      HeaderWalk.over(
          file,
          segment.path(),
          part.span(),
          batch -> {
            if (batch.isControl() && batch.baseOffset() >= fromOffset) {
              withoutMarker.remove(batch.producerId());
            }
          });
    } finally {
      file.release();
    }
  }
}
