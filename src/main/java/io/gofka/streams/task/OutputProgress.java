package io.gofka.streams.task;

import io.gofka.streams.topology.TimedOutputs;
import io.gofka.streams.topology.Topology;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The time of a task at its {@link TimedOutputs}. The instance learns a time only when all results
 * before that time are committed.
 */
final class OutputProgress {
  private final TaskContext task;

  /** No window or timer follows these stages, so their time needn't move with each step. */
  private final List<Stage> untimed;

  private final List<Stage> writers;
  private Map<String, OutputTime> sealed = Map.of();
  private Map<String, OutputTime> told = Map.of();

  OutputProgress(TaskContext task, List<Stage> stages) {
    Topology topology = task.layout().topology();
    this.task = task;
    this.untimed =
        stages.stream()
            .filter(stage -> task.setup.keepsTime(stage.node) && !topology.needsTime(stage.node))
            .toList();
    this.writers =
        untimed.stream().filter(stage -> topology.outputs().isWrittenBy(stage.node)).toList();
  }

  /** Only between steps. */
  void advance() {
    untimed.forEach(Stage::advance);
  }

  boolean isMarkDue(long nowMs) {
    advance();
    return untimed.stream().anyMatch(stage -> stage.isMarkDue(nowMs));
  }

  boolean hasOutputs() {
    return !writers.isEmpty();
  }

  void onSealed() {
    sealed = current();
  }

  Map<String, OutputTime> sealed() {
    return sealed;
  }

  void onCommitted() {
    tell(sealed, true);
  }

  /** The task has nothing to commit, so a time that follows a clock needs no transaction. */
  void onIdle() {
    advance();
    tell(current(), false);
  }

  private Map<String, OutputTime> current() {
    Map<String, OutputTime> times = new HashMap<>();
    for (Stage writer : writers) {
      times.merge(
          writer.node.writesTo().orElseThrow(),
          new OutputTime(writer.timeMs(), writer.completeMs()),
          OutputTime::min);
    }
    return times;
  }

  private void tell(Map<String, OutputTime> times, boolean isByCommit) {
    if (!times.equals(told)) {
      told = times;
      task.effects.add(new TaskEffect.TimeReached(times, isByCommit));
    }
  }
}
