package io.gofka.dashboard.cluster;

import io.gofka.common.Loggers;
import io.gofka.dashboard.cluster.Section.Mapped;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;

/**
 * This node's own report. Its sections are read side by side: one that takes long or fails is
 * missing after a while, and delays no other.
 */
final class OwnReport {
  private static final Logger LOG = Loggers.of(OwnReport.class);

  /** A section that could not be read for so long is left out, beyond its usual interval. */
  static final long STALE_MS = 2_000;

  private static final class Reading<T> {
    private final ReportSource<T> source;
    private boolean underWay;
    private long begunMs = Long.MIN_VALUE / 2;
    private long readMs;

    Reading(ReportSource<T> source) {
      this.source = source;
    }

    boolean isDue(long nowMs) {
      return !underWay && nowMs - begunMs >= source.everyMs() - ReportSource.FAST_MS / 2;
    }

    boolean isStale(long nowMs) {
      return nowMs - readMs > source.everyMs() + STALE_MS;
    }
  }

  private final List<Reading<?>> readings = new ArrayList<>();
  private final Map<Section<?>, Mapped> written = new LinkedHashMap<>();
  private Report report = new Report();

  /**
   * @throws IllegalArgumentException when two sources have the same section
   */
  OwnReport(List<ReportSource<?>> sources) {
    Set<String> names = new HashSet<>();
    for (ReportSource<?> source : sources) {
      if (!names.add(source.section().name())) {
        throw new IllegalArgumentException("two sources of the section " + source.section().name());
      }
      readings.add(new Reading<>(source));
    }
  }

  /** Begins to read what is due; completes when that is done, and never fails. */
  Future<Void> read(Interests interests, long nowMs) {
    List<Future<?>> begun = new ArrayList<>();
    for (Reading<?> reading : readings) {
      if (reading.isDue(nowMs)) {
        begun.add(begin(reading, interests, nowMs));
      }
    }
    return Future.join(begun).<Void>mapEmpty().otherwiseEmpty();
  }

  @SuppressWarnings("ReferenceEquality") // What is unchanged is the same object.
  private <T> Future<?> begin(Reading<T> reading, Interests interests, long nowMs) {
    Section<T> section = reading.source.section();
    reading.underWay = true;
    reading.begunMs = nowMs;
    return read(reading.source, interests)
        .map(content -> section.write(content, written.getOrDefault(section, Mapped.NONE)))
        .onComplete(
            content -> {
              reading.underWay = false;
              reading.readMs = nowMs;
              Mapped before = written.put(section, content);
              if (before == null || before.json() != content.json()) {
                report = Report.of(written);
              }
            },
            failed -> {
              reading.underWay = false;
              LOG.debug("No {} to report", section.name(), failed);
            });
  }

  private static <T> Future<T> read(ReportSource<T> source, Interests interests) {
    try {
      return source.read(interests.of(source.section().name()));
    } catch (RuntimeException bug) { // The other sections go on.
      return Future.failedFuture(bug);
    }
  }

  /** All sections as they were last read. The same object while nothing changes. */
  Report current(long nowMs) {
    for (Reading<?> reading : readings) {
      if (reading.isStale(nowMs) && written.remove(reading.source.section()) != null) {
        report = Report.of(written);
      }
    }
    return report;
  }

  /** Nobody looks any more. */
  void rest() {
    for (Reading<?> reading : readings) {
      reading.source.rest();
      reading.begunMs = Long.MIN_VALUE / 2;
    }
    written.clear();
    report = new Report();
  }
}
