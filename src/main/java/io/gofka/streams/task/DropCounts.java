package io.gofka.streams.task;

import io.gofka.streams.state.Journal;
import io.gofka.streams.topology.Node;
import java.util.HashMap;
import java.util.Map;

/** The {@link Drops} of a task since it was opened. A step that is undone leaves none. */
final class DropCounts {
  private final Journal journal;
  private final Map<Integer, Drops> byNode = new HashMap<>();

  DropCounts(Journal journal) {
    this.journal = journal;
  }

  void countLate(Node operator, Now now) {
    add(operator, new Drops(1, 0, 0, now.timestampMs(), 0));
  }

  void countDeadLetter(Node operator, Now now) {
    add(operator, new Drops(0, 0, 1, now.timestampMs(), 0));
  }

  void countSkipped(Node operator, Now now) {
    add(operator, new Drops(0, 1, 0, now.timestampMs(), 0));
  }

  /**
   * @param operator may be in another task
   */
  void onGraceNeeded(Node operator, long graceMs) {
    add(operator, new Drops(0, 0, 0, 0, graceMs));
  }

  private void add(Node operator, Drops more) {
    Drops before = byNode.get(operator.id());
    byNode.merge(operator.id(), more, Drops::plus);
    journal.onUndo(() -> byNode.compute(operator.id(), (id, undone) -> before));
  }

  long late(Node operator) {
    return byNode.getOrDefault(operator.id(), Drops.NONE).late();
  }

  /** With the dead letters. */
  long skipped() {
    return byNode.values().stream().mapToLong(drops -> drops.skipped() + drops.deadLetters()).sum();
  }

  Map<Integer, Drops> snapshot() {
    return Map.copyOf(byNode);
  }
}
