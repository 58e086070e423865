package io.gofka.log.partition;

import io.gofka.log.segment.AbortedTransaction;
import io.gofka.log.segment.Segment;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The aborted transactions of a whole log, grouped by the segments of their markers. Created by the
 * log's owner; a worker loads them while no segment can be renamed.
 */
public final class AbortedLoad {
  private final PartitionLog log;
  private final List<Source> sources = new ArrayList<>();
  private final AbortedRebuild rebuild;

  /**
   * @param known the transactions, if they are in memory
   */
  private record Source(Segment segment, int count, Optional<List<AbortedTransaction>> known) {}

  AbortedLoad(Disk disk, PartitionLog log, List<Segment> segments) {
    this.rebuild = AbortedRebuild.of(disk, log.folder(), segments);
    this.log = log;
    for (Segment segment : segments) {
      if (segment.abortedCount() > 0) {
        Optional<List<AbortedTransaction>> known =
            segment.knowsAborted() ? Optional.of(List.copyOf(segment.aborted())) : Optional.empty();
        sources.add(new Source(segment, segment.abortedCount(), known));
      }
    }
  }

  /**
   * Loads the transactions by base offset of their segments; segments without any are missing. On a
   * worker.
   */
  public Map<Long, List<AbortedTransaction>> load() throws IOException {
    Map<Long, List<AbortedTransaction>> loaded = new HashMap<>();
    for (Source source : sources) {
      loaded.put(source.segment().baseOffset(), load(source));
    }
    return loaded;
  }

  /** The same for one segment. */
  List<AbortedTransaction> load(long baseOffset) throws IOException {
    for (Source source : sources) {
      if (source.segment().baseOffset() == baseOffset) {
        return load(source);
      }
    }
    return List.of();
  }

  private List<AbortedTransaction> load(Source source) throws IOException {
    Optional<List<AbortedTransaction>> aborted = source.known();
    if (aborted.isEmpty()) {
      aborted = source.segment().loadAborted(log.partition(), source.count());
    }
    return aborted.isPresent() ? aborted.get() : rebuild.upTo(source.segment().baseOffset()).run();
  }
}
