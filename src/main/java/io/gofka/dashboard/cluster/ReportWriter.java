package io.gofka.dashboard.cluster;

import io.gofka.dashboard.feed.MergePatch;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/**
 * Numbers the reports for one viewer on another node, and finds out what has changed since the last
 * one.
 */
final class ReportWriter {
  /** A report without news is sent after this time, as a sign of life. */
  static final long QUIET_MS = 1_000;

  private JsonObject sent = new JsonObject();
  private long number;
  private long sentMs;

  /** See {@link io.gofka.cluster.rpc.report.ReportFrame}. */
  record Numbered(long number, boolean whole, JsonObject sections) {}

  /**
   * The next report, if it is time for one.
   *
   * @param known number of the last report that the viewer has, 0 for none
   * @param report all sections; objects that haven't changed are best the same as before
   */
  Optional<Numbered> next(long known, JsonObject report, long nowMs) {
    boolean whole = known == 0 || known != number;
    JsonObject sections = whole ? report : MergePatch.between(sent, report);
    if (!whole && sections.isEmpty() && nowMs - sentMs < QUIET_MS) {
      return Optional.empty();
    }
    sent = report;
    sentMs = nowMs;
    number++;
    return Optional.of(new Numbered(number, whole, sections));
  }
}
