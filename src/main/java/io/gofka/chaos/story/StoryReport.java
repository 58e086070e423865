package io.gofka.chaos.story;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A {@link Story} as other nodes, the page and the command line get it. Times are milliseconds;
 * those of its parts count from its beginning.
 *
 * @param at when it began, since 1970
 * @param state a {@link Story.State} in lower case
 * @param outcome a {@link Story.Outcome} in lower case; empty until it is over
 * @param said how it stands, in one sentence, which {@code rest} follows
 * @param lines by their number from 1, in the order of time
 * @param faults the beginning of each, and its end once it has ended
 */
public record StoryReport(
    String title,
    long at,
    String state,
    String outcome,
    String said,
    String rest,
    Map<Integer, Line> lines,
    Optional<Recovery> figures,
    List<List<Long>> faults,
    Optional<Bars> curve) {
  /**
   * One thing that has happened.
   *
   * @param growing true while its number of partitions may still grow; otherwise empty
   */
  public record Line(long at, String level, String text, Optional<Boolean> growing) {}

  /**
   * What has not happened yet, or is unknown, is empty.
   *
   * @param p99 the worst time to an acknowledgement, and {@code p99Before} the usual one
   * @param noticed when the cluster noticed the fault
   * @param leaders when new leaders were there
   * @param full since when everything is as it should be
   * @param lost acknowledged records that are missing
   */
  public record Recovery(
      double p99,
      double p99Before,
      Optional<Long> noticed,
      Optional<Long> leaders,
      Optional<Long> full,
      Optional<Long> lost) {}

  /**
   * Records a second.
   *
   * @param from when the first bar begins: before the story, so it is negative
   * @param step how long each bar lasts
   */
  public record Bars(long from, long step, List<Long> bars) {}
}
