package io.gofka.metadata.image;

import java.util.Collections;
import java.util.Map;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The marks that one cluster's controllers have issued.
 *
 * @param lastRounds by run; only the latest {@link #MAX_RUNS} runs
 */
public record Lineage(PSortedMap<Long, Long> lastRounds) {
  public static final int MAX_RUNS = 1_000;
  public static final Lineage EMPTY = new Lineage(TreePMap.empty());

  public boolean issued(Mark mark) {
    return lastRounds.containsKey(mark.run()) && mark.round() <= lastRounds.get(mark.run());
  }

  /** Also true for a mark that is so old that its run may be forgotten. */
  public boolean mayHaveIssued(Mark mark) {
    return issued(mark)
        || (lastRounds.size() == MAX_RUNS && mark.round() < Collections.min(lastRounds.values()));
  }

  /** 0 before the first round. */
  public long lastRound() {
    return lastRounds.isEmpty() ? 0 : Collections.max(lastRounds.values());
  }

  public Lineage with(Mark mark) {
    PSortedMap<Long, Long> next =
        issued(mark) ? lastRounds : lastRounds.plus(mark.run(), mark.round());
    if (next.size() > MAX_RUNS) {
      next = next.minus(Collections.min(next.entrySet(), Map.Entry.comparingByValue()).getKey());
    }
    return new Lineage(next);
  }

  /** The marks that both have issued. */
  public Lineage commonWith(Lineage other) {
    Lineage common = EMPTY;
    for (var run : lastRounds.entrySet()) {
      Long round = other.lastRounds.get(run.getKey());
      if (round != null) {
        common = common.with(new Mark(Math.min(round, run.getValue()), run.getKey()));
      }
    }
    return common;
  }

  /** Without the runs that went on after the round. */
  public Lineage endingBy(long round) {
    return new Lineage(
        lastRounds.minusAll(
            lastRounds.keySet().stream().filter(run -> lastRounds.get(run) > round).toList()));
  }
}
