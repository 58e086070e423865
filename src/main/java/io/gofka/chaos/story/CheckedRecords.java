package io.gofka.chaos.story;

import io.gofka.chaos.story.Moment.Check;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/**
 * What the checkers have counted since a story began. Each checker counts by itself, so that no
 * checker makes up for another checker that has stopped.
 */
final class CheckedRecords {
  private final Map<String, Check> before;
  private final Map<String, Check> latest;
  private Map<String, Check> running;

  CheckedRecords(Map<String, Check> before) {
    this.before = before;
    this.latest = new HashMap<>(before);
    this.running = before;
  }

  void onChecks(Map<String, Check> checks) {
    latest.putAll(checks);
    running = checks;
  }

  long acked() {
    return increases(Check::acked).sum();
  }

  long lost() {
    return increases(Check::lost).filter(records -> records > 0).sum();
  }

  /** Such records can hide as many new losses in the same checker's count. */
  boolean haveLostRecordsReturned() {
    return increases(Check::lost).anyMatch(records -> records < 0);
  }

  /** Nobody looks for the records of a checker that has ended, or has started again. */
  boolean hasACheckerStopped() {
    return !running.keySet().containsAll(latest.keySet());
  }

  /** Whether the running checkers have looked for all records acknowledged up to this time. */
  boolean areCheckedUntil(long atMs) {
    return running.values().stream().allMatch(check -> check.sureUntilMs() > atMs);
  }

  private LongStream increases(ToLongFunction<Check> count) {
    return latest.entrySet().stream()
        .mapToLong(
            each -> {
              Check first = before.get(each.getKey());
              return count.applyAsLong(each.getValue())
                  - (first == null ? 0 : count.applyAsLong(first));
            });
  }
}
