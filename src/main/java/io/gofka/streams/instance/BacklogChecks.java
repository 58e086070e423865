package io.gofka.streams.instance;

import io.gofka.common.TopicPartition;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.task.Backlog;
import io.gofka.streams.task.InputOffset;
import io.gofka.streams.topology.Layout;
import io.gofka.streams.topology.TaskId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Asks the cluster for what the {@link Backlog} needs, once for all tasks that want to know. */
final class BacklogChecks {
  /** Often enough that live records find a check from the last second. */
  private static final long USUAL_PAUSE_MS = 250;

  /** While a record waits. The pause doubles as long as no offset moves. */
  private static final long SHORTEST_PAUSE_MS = 25;

  private final Scope scope;
  private final ClusterAccess access;
  private final Topics topics;
  private final Backlog backlog;
  private final Alarm alarm;
  private final Map<TaskId, RunningTask> asking = new LinkedHashMap<>();
  private Map<TopicPartition, InputOffset> lastOffsets = Map.of();
  private long urgentPauseMs = SHORTEST_PAUSE_MS;
  private long checkedAtMs = Long.MIN_VALUE;
  private boolean isChecking;

  /** The rows of a fill are backlog that no offset shows. */
  private boolean areFillsComplete;

  BacklogChecks(Scope scope, ClusterAccess access, Topics topics) {
    this.scope = scope;
    this.access = access;
    this.topics = topics;
    this.backlog = new Backlog(topics.layout().topology());
    this.alarm = new Alarm(scope, this::check);
  }

  /** The task is told the outcome of the next check that ends. */
  void ask(RunningTask task, boolean isUrgent) {
    asking.put(task.id(), task);
    if (!isChecking) {
      alarm.set(checkedAtMs + (isUrgent ? urgentPauseMs : USUAL_PAUSE_MS));
    }
  }

  private void onFillsComplete() {
    areFillsComplete = true;
    check();
  }

  private void check() {
    isChecking = true;
    if (!areFillsComplete) {
      new FillWatch(scope, access, this::onFillsComplete).await(topics.layout(), backlog.topics());
      return;
    }
    Layout layout = topics.layout();
    List<TopicPartition> partitions = topics.partitionsOf(backlog.topics());
    scope.ask(
        () -> access.recentOffsets(partitions),
        offsets -> {
          long askedAtMs = scope.now().nowMs();
          urgentPauseMs =
              offsets.equals(lastOffsets)
                  ? Math.min(2 * urgentPauseMs, USUAL_PAUSE_MS)
                  : SHORTEST_PAUSE_MS;
          lastOffsets = offsets;
          scope.ask(
              () -> access.ends(partitions),
              logs -> tell(backlog.onCheck(layout, offsets, endsOf(logs), askedAtMs)));
        });
  }

  private Map<TopicPartition, Long> endsOf(Map<TopicPartition, ClusterAccess.LogEnds> logs) {
    Map<TopicPartition, Long> ends = new HashMap<>();
    logs.forEach(
        (partition, log) ->
            ends.put(
                partition, backlog.endOf(partition, log.lastStableOffset(), log.highWatermark())));
    return ends;
  }

  private void tell(Backlog.Snapshot snapshot) {
    isChecking = false;
    checkedAtMs = scope.now().nowMs();
    List<RunningTask> tasks = List.copyOf(asking.values());
    asking.clear();
    for (RunningTask running : tasks) {
      running.tell(task -> task.onBacklog(snapshot));
      running.wake();
    }
  }
}
