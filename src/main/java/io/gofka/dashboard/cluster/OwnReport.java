package io.gofka.dashboard.cluster;

import io.gofka.common.Loggers;
import io.gofka.dashboard.feed.SharedParts;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;

/**
 * This node's own report. Its sections are read side by side: one that takes long or fails is
 * missing after a while, and delays no other.
 */
final class OwnReport {
  private static final Logger LOG = Loggers.of(OwnReport.class);

  /** A section that could not be read for so long is left out, beyond its usual interval. */
  static final long STALE_MS = 2_000;

  private static final class Section {
    private final ReportSource source;
    private boolean reading;
    private long begunMs = Long.MIN_VALUE / 2;
    private long readMs;
    private boolean present;
    private JsonObject content = new JsonObject();

    Section(ReportSource source) {
      this.source = source;
    }

    boolean isDue(long nowMs) {
      return !reading && nowMs - begunMs >= source.everyMs() - ReportSource.FAST_MS / 2;
    }
  }

  private final List<Section> sections = new ArrayList<>();
  private JsonObject report = new JsonObject();

  /**
   * @throws IllegalArgumentException when two sources have the same section
   */
  OwnReport(List<ReportSource> sources) {
    Map<String, ReportSource> names = new HashMap<>();
    for (ReportSource source : sources) {
      if (names.put(source.section(), source) != null) {
        throw new IllegalArgumentException("two sources of the section " + source.section());
      }
      sections.add(new Section(source));
    }
  }

  /** Begins to read what is due; completes when that is done, and never fails. */
  Future<Void> read(Interests interests, long nowMs) {
    List<Future<?>> begun = new ArrayList<>();
    for (Section section : sections) {
      if (section.isDue(nowMs)) {
        section.reading = true;
        section.begunMs = nowMs;
        begun.add(
            read(section.source, interests)
                .onComplete(
                    content -> {
                      section.reading = false;
                      section.readMs = nowMs;
                      section.present = true;
                      section.content = SharedParts.of(section.content, content);
                    },
                    failed -> {
                      section.reading = false;
                      LOG.debug("No {} to report", section.source.section(), failed);
                    }));
      }
    }
    return Future.join(begun).<Void>mapEmpty().otherwiseEmpty();
  }

  private static Future<JsonObject> read(ReportSource source, Interests interests) {
    try {
      return source.read(interests.of(source.section()));
    } catch (RuntimeException bug) { // The other sections go on.
      return Future.failedFuture(bug);
    }
  }

  /** All sections as they were last read. The same object while nothing changes. */
  JsonObject current(long nowMs) {
    JsonObject next = new JsonObject();
    for (Section section : sections) {
      if (section.present && nowMs - section.readMs > section.source.everyMs() + STALE_MS) {
        section.present = false;
        section.content = new JsonObject();
      }
      if (section.present) {
        next.put(section.source.section(), section.content);
      }
    }
    report = SharedParts.of(report, next);
    return report;
  }

  /** Nobody looks any more. */
  void rest() {
    for (Section section : sections) {
      section.source.rest();
      section.present = false;
      section.begunMs = Long.MIN_VALUE / 2;
      section.content = new JsonObject();
    }
    report = new JsonObject();
  }
}
