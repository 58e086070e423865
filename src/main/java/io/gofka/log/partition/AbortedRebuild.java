package io.gofka.log.partition;

import io.gofka.log.disk.LogFiles;
import io.gofka.log.producer.ProducerMemory;
import io.gofka.log.producer.ProducerState;
import io.gofka.log.segment.AbortedTransaction;
import io.gofka.log.segment.HeaderWalk;
import io.gofka.log.segment.Segment;
import io.gofka.log.segment.Span;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.DiskFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Rebuilds the list of a segment's aborted transactions from the log when its index is damaged. A
 * marker doesn't say where its transaction began, so all earlier segments have to be read.
 * Transactions that began in deleted segments are listed as beginning at the log's start, which
 * makes no difference to readers. For a worker.
 */
public final class AbortedRebuild {
  private final Disk disk;
  private final String folder;
  private final List<Part> parts;

  /** What a worker has to know about a segment. */
  private record Part(long baseOffset, Span span) {}

  private AbortedRebuild(Disk disk, String folder, List<Part> parts) {
    this.disk = disk;
    this.folder = folder;
    this.parts = parts;
  }

  /**
   * @param segments all segments from the first one to the one whose list is rebuilt
   */
  static AbortedRebuild of(Disk disk, String folder, List<Segment> segments) {
    return new AbortedRebuild(
        disk,
        folder,
        segments.stream()
            .filter(segment -> segment.sizeBytes() > 0)
            .map(segment -> new Part(segment.baseOffset(), Span.whole(segment)))
            .toList());
  }

  /** The rebuild for an earlier segment. */
  AbortedRebuild upTo(long baseOffset) {
    return new AbortedRebuild(
        disk, folder, parts.stream().filter(part -> part.baseOffset() <= baseOffset).toList());
  }

  /** May only run while no segment can be renamed. */
  public List<AbortedTransaction> run() throws IOException {
    return run(noProducers());
  }

  /** The state whose open transactions are those at the start of a segment. */
  ProducerState producersBefore(long baseOffset) throws IOException {
    ProducerState state = noProducers();
    upTo(baseOffset - 1).run(state);
    return state;
  }

  /** Only open transactions matter here, and they are kept whatever the limit is. */
  static ProducerState noProducers() {
    return new ProducerState(new ProducerMemory(0));
  }

  private List<AbortedTransaction> run(ProducerState state) throws IOException {
    List<AbortedTransaction> aborted = new ArrayList<>();
    List<String> names = disk.list(folder);
    for (Part part : parts) {
      aborted.clear();
      if (names.contains(LogFiles.name(part.baseOffset(), LogFiles.SEGMENT))) {
        walk(part, state, aborted);
      } // Otherwise it was deleted in the meantime.
    }
    return aborted;
  }

  private void walk(Part part, ProducerState state, List<AbortedTransaction> aborted)
      throws IOException {
    String path = LogFiles.segment(folder, part.baseOffset());
    try (DiskFile file = disk.open(path)) {
      HeaderWalk.over(
          file, path, part.span(), batch -> state.appended(batch, 0).ifPresent(aborted::add));
    }
  }
}
