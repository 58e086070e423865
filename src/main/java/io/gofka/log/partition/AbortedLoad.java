package io.gofka.log.partition;

import io.gofka.common.OffsetRange;
import io.gofka.log.disk.LogCorruptException;
import io.gofka.log.producer.ProducerState;
import io.gofka.log.segment.AbortedTransaction;
import io.gofka.log.segment.Segment;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.UnreadableException;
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
  private record Source(
      Segment segment, long endOffset, int count, Optional<List<AbortedTransaction>> known) {}

  AbortedLoad(Disk disk, PartitionLog log, List<Segment> segments) {
    this.rebuild = AbortedRebuild.of(disk, log.folder(), segments);
    this.log = log;
    for (Segment segment : segments) {
      if (segment.abortedCount() > 0) {
        Optional<List<AbortedTransaction>> known =
            segment.knowsAborted() ? Optional.of(List.copyOf(segment.aborted())) : Optional.empty();
        sources.add(new Source(segment, segment.endOffset(), segment.abortedCount(), known));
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

  /**
   * @param unlisted the segments whose lists are damaged, and can't be rebuilt from damaged batches
   */
  record Lists(List<AbortedTransaction> aborted, List<OffsetRange> unlisted) {}

  /** Loads as much as damage allows. */
  Lists loadReadable() throws IOException {
    List<AbortedTransaction> aborted = new ArrayList<>();
    List<OffsetRange> unlisted = new ArrayList<>();
    for (Source source : sources) {
      try {
        aborted.addAll(load(source));
      } catch (LogCorruptException | UnreadableException indexAndBatchesAreDamaged) {
        unlisted.add(new OffsetRange(source.segment().baseOffset(), source.endOffset()));
      }
    }
    return new Lists(aborted, unlisted);
  }

  /** See {@link AbortedRebuild#producersBefore}; empty if earlier segments are damaged. */
  Optional<ProducerState> producersBefore(long baseOffset) throws IOException {
    try {
      return Optional.of(rebuild.producersBefore(baseOffset));
    } catch (LogCorruptException | UnreadableException damaged) {
      return Optional.empty();
    }
  }

  private List<AbortedTransaction> load(Source source) throws IOException {
    Optional<List<AbortedTransaction>> aborted = source.known();
    if (aborted.isEmpty()) {
      aborted = source.segment().loadAborted(log.partition(), source.count());
    }
    return aborted.isPresent() ? aborted.get() : rebuild.upTo(source.segment().baseOffset()).run();
  }
}
