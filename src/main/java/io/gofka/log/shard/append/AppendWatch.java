package io.gofka.log.shard.append;

import io.gofka.common.ClientName;
import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.gofka.log.message.CountAppends.Appended;
import io.gofka.log.message.SampleRecords;
import io.gofka.log.message.SampleRecords.Samples;
import io.gofka.log.message.WatchProducers;
import io.gofka.log.message.WatchProducers.Counted;
import io.gofka.log.shard.table.QueuedAppend;
import org.slf4j.Logger;

/**
 * Sees what producers append to a shard: counts the records, and looks closer while somebody wants
 * to know more.
 */
public final class AppendWatch {
  private static final Logger LOG = Loggers.of(AppendWatch.class);

  /** It looks no closer when nobody has asked for this time. */
  static final long PATIENCE_MS = 10_000;

  /** In the place of a client id. */
  private static final String MIRROR = "the mirror";

  private final Clock clock;
  private long records;

  /** Null while nobody wants to know. */
  private ProducerCounts producers;

  /** Null while nobody wants to know. */
  private RecordSamples samples;

  private long producersAskedAtMs;
  private long samplesAskedAtMs;

  AppendWatch(Clock clock) {
    this.clock = clock;
  }

  /**
   * The records are in the log, with their offsets.
   *
   * @param timestampMs wall clock time of the append
   */
  void onAppended(QueuedAppend queued, long timestampMs) {
    if (!queued.isFromClient() && !queued.isMirrored()) {
      return;
    }
    long count = queued.lastBatch().nextOffset() - queued.firstBatch().baseOffset();
    records += queued.isFromClient() ? count : 0;
    if (producers != null || samples != null) {
      try {
        look(queued, count, timestampMs);
      } catch (RuntimeException bug) { // It must not harm the append.
        LOG.error("Appends to {} can't be watched", queued.id(), bug);
        producers = null;
        samples = null;
      }
    }
  }

  private void look(QueuedAppend queued, long count, long timestampMs) {
    long nowMs = clock.nowMs();
    String client = queued.isMirrored() ? MIRROR : ClientName.shown(queued.clientId());
    if (producers != null) {
      if (nowMs - producersAskedAtMs > PATIENCE_MS) {
        producers = null;
      } else {
        producers.add(queued.id(), client, queued.isMirrored() ? recordsOf(queued) : count);
      }
    }
    if (samples != null) {
      if (nowMs - samplesAskedAtMs > PATIENCE_MS) {
        samples = null;
      } else {
        samples.add(queued.id(), client, queued.batches(), timestampMs, nowMs);
      }
    }
  }

  /** Mirrored batches can be markers and fillers, and have gaps between them. */
  private static long recordsOf(QueuedAppend queued) {
    return queued.batches().stream().mapToLong(it -> it.isControl() ? 0 : it.recordsCount()).sum();
  }

  public Appended count() {
    return new Appended(records);
  }

  public Counted producers(WatchProducers request) {
    producersAskedAtMs = clock.nowMs();
    Counted counted = producers == null ? ProducerCounts.NONE : producers.take();
    if (request.topics().isEmpty()) {
      producers = null;
    } else if (producers == null || !producers.topics().equals(request.topics())) {
      producers = new ProducerCounts(request.topics());
    }
    return counted;
  }

  public Samples samples(SampleRecords request) {
    samplesAskedAtMs = clock.nowMs();
    Samples taken = samples == null ? RecordSamples.NONE : samples.take();
    if (request.topics().isEmpty()) {
      samples = null;
    } else if (samples == null || !samples.topics().equals(request.topics())) {
      samples = new RecordSamples(request.topics());
    }
    return taken;
  }

  /** Whether it does more than counting. */
  boolean looksCloser() {
    return producers != null || samples != null;
  }
}
