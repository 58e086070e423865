package io.gofka.dashboard.cluster;

import io.gofka.dashboard.feed.MergePatch;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/**
 * What another node reports, and when to ask it again. A node counts as lost when it has sent
 * nothing for {@link #LOST_MS}, and at once when its process has ended.
 */
final class FollowedNode {
  /** Time without news after which a report is no longer taken for the current state. */
  static final long LOST_MS = 2_000;

  private static final long LEAST_PAUSE_MS = 250;
  private static final long MOST_PAUSE_MS = 1_000;

  private final long followedSinceMs;
  private Report report = new Report();
  private long number;
  private boolean asked;
  private long heardMs;
  private long heardAtMs;
  private long nextTryMs;
  private long pauseMs = LEAST_PAUSE_MS;
  private NoReport trouble = NoReport.SILENCE;

  FollowedNode(long nowMs) {
    followedSinceMs = nowMs;
    heardMs = nowMs;
    nextTryMs = nowMs;
  }

  /** Whether the next report is to be asked for now; the caller then does so. */
  boolean asks(long nowMs) {
    if (asked || nowMs < nextTryMs) {
      return false;
    }
    asked = true;
    return true;
  }

  /** Number of the last report, 0 when the next one must be whole. */
  long known() {
    return number;
  }

  /**
   * A report has come.
   *
   * @param timestampMs in milliseconds since 1970
   */
  void onReport(long newNumber, boolean whole, JsonObject sections, long nowMs, long timestampMs) {
    asked = false;
    nextTryMs = nowMs;
    pauseMs = LEAST_PAUSE_MS;
    if (!whole && newNumber != number + 1) {
      number = 0; // A report is missing, so this change has nothing to be applied to.
      return;
    }
    if (whole) {
      report = new Report(sections);
    } else if (!sections.isEmpty()) {
      report = report.next(MergePatch.merged(report.json(), sections));
    }
    number = newNumber;
    heardMs = nowMs;
    heardAtMs = timestampMs;
    trouble = NoReport.SILENCE;
  }

  void onFailure(NoReport why, long nowMs) {
    asked = false;
    number = 0;
    nextTryMs = nowMs + pauseMs;
    pauseMs = Math.min(MOST_PAUSE_MS, 2 * pauseMs);
    trouble = why;
  }

  /** Why there is no news; empty while reports come in time, and shortly after the begin. */
  Optional<NoReport> lost(long nowMs) {
    if (trouble.kind() == NoReport.Kind.LATE
        && nowMs - Math.max(heardMs, followedSinceMs) < LOST_MS) {
      return Optional.empty();
    }
    return Optional.of(trouble);
  }

  /** When the last report came, in milliseconds since 1970; 0 before the first. */
  long heardAtMs() {
    return heardAtMs;
  }

  Report report() {
    return report;
  }
}
