package io.gofka.streams.instance;

import io.gofka.client.GofkaException;
import io.gofka.client.Position;
import io.gofka.common.Loggers;
import io.gofka.common.ShellCommand;
import io.gofka.common.TopicPartition;
import io.gofka.streams.access.ClusterAccess.LogEnds;
import io.gofka.streams.state.KeyRange;
import io.gofka.streams.task.FillOffsets;
import io.gofka.streams.task.InputOffset;
import io.gofka.streams.task.Task;
import io.gofka.streams.task.TaskSetup;
import io.gofka.streams.topology.Layout;
import io.gofka.streams.topology.Source;
import io.gofka.streams.topology.TaskId;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * The one way to open a task: for a start, a move, a standby that takes over, and a failure.
 *
 * <p>The order matters. The offsets are asked for when no transaction of this instance can change
 * them, and the cluster answers when none of another can. Only then do the changelogs have all that
 * belongs to these offsets, so their ends are asked for afterwards.
 */
final class Opening {
  private static final Logger LOG = Loggers.of(Opening.class);

  /** Called while the scope lasts. */
  interface Listener extends RunningTask.Owner {
    void onRestoring(long lag);

    void onOpened(RunningTask task);
  }

  private final TaskId id;
  private final Layout layout;
  private final Scope scope;
  private final Parts parts;
  private final Listener listener;
  private final Map<TopicPartition, Source<?, ?>> inputs;
  private final Set<TopicPartition> changelogs;
  private final Map<TopicPartition, Long> beginnings;
  private Map<TopicPartition, InputOffset> committed;
  private Map<TopicPartition, LogEnds> logs;
  private Restore restore;

  /**
   * @param beginnings where inputs without an offset begin. Kept from one opening to the next, so
   *     that no record is skipped when the first transaction fails.
   */
  Opening(
      TaskId id,
      Scope scope,
      Parts parts,
      Map<TopicPartition, Long> beginnings,
      Listener listener) {
    this.id = id;
    this.layout = parts.topics().layout();
    this.scope = scope;
    this.parts = parts;
    this.listener = listener;
    this.inputs = layout.inputs(id);
    this.changelogs = layout.changelogs(id).keySet();
    this.beginnings = beginnings;
  }

  void start() {
    scope.when(parts.globals().loaded(), loaded -> askForOffsets());
  }

  private void askForOffsets() {
    scope.when(
        parts.committer().settled(id),
        settled ->
            scope.ask(() -> parts.access().committedOffsets(inputs.keySet()), this::onOffsets));
  }

  private void onOffsets(Map<TopicPartition, InputOffset> offsets) {
    committed = offsets;
    List<TopicPartition> atPosition =
        inputs.keySet().stream()
            .filter(input -> !offsets.containsKey(input) && !beginnings.containsKey(input))
            .filter(input -> inputs.get(input).mayStartLater() && !parts.topics().isAdded(input))
            .toList();
    Position startAt = parts.options().startAt();
    if (atPosition.isEmpty() || startAt.equals(Position.earliest())) {
      askForEnds();
      return;
    }
    scope.ask(
        () -> parts.access().offsetsAt(startAt, atPosition),
        found -> {
          beginnings.putAll(found);
          askForEnds();
        });
  }

  private void askForEnds() {
    List<TopicPartition> all =
        Stream.of(inputs.keySet(), changelogs, parts.time().partitions())
            .flatMap(Collection::stream)
            .distinct()
            .toList();
    scope.ask(
        () -> parts.access().ends(all),
        ends -> parts.time().whenKnown(ends, scope, () -> restore(ends)));
  }

  private void restore(Map<TopicPartition, LogEnds> ends) {
    logs = ends;
    Map<TopicPartition, InputOffset> offsets = new LinkedHashMap<>();
    inputs.keySet().forEach(input -> offsets.put(input, startOf(input)));
    Scope restoring = scope.inner();
    Runnable onProgress =
        () -> {
          listener.onRestoring(restore.lag());
          if (restore.isComplete()) {
            restoring.end();
            scope.when(checkTables(offsets), checked -> run(offsets), this::onFailure);
          }
        };
    restore = new Restore(id, layout, restoring, parts, onProgress, listener::onBroken);
    restore.start(ends);
  }

  private Future<?> checkTables(Map<TopicPartition, InputOffset> offsets) {
    List<Future<Void>> checks = new ArrayList<>();
    offsets.forEach(
        (input, at) ->
            checks.add(new MissedTombstones(id, input, scope, parts).check(at, logs.get(input))));
    return Future.all(checks);
  }

  private InputOffset startOf(TopicPartition input) {
    LogEnds log = logs.get(input);
    InputOffset at = committed.get(input);
    if (at == null) {
      return InputOffset.at(Math.max(beginnings.getOrDefault(input, 0L), log.logStartOffset()));
    }
    if (at.offset() > log.highWatermark()) {
      throw new GofkaException.Refused(
          "%s has read %s up to offset %s, but it ends at %s: the topic has been made again, or has lost records. To keep the state, stop all instances and choose where to go on: %s. Or compute everything again after: %s"
              .formatted(
                  layout.topology().name(),
                  input,
                  at.offset(),
                  log.highWatermark(),
                  ShellCommand.of(
                      "gofka groups reset %s --topic %s --partition %s --to POSITION",
                      layout.topology().name(), input.topic(), input.partition()),
                  ShellCommand.of("gofka streams reset %s", layout.topology().name())),
          null);
    }
    return at;
  }

  private void run(Map<TopicPartition, InputOffset> offsets) {
    TaskSetup setup =
        new TaskSetup(
            layout,
            parts.states().store(),
            parts.topics()::shape,
            layout.topology().policy(),
            true,
            parts.access().observer().tracer());
    scope.when(
        parts
            .workers()
            .laneOf(id)
            .run(
                () -> {
                  requireOffsetsOfState();
                  for (TopicPartition input : FillOffsets.toReadAgain(id, setup, committed)) {
                    offsets.put(input, InputOffset.at(logs.get(input).logStartOffset()));
                  }
                  return DeletedInput.isIn(offsets, logs)
                      ? Optional.<Task>empty()
                      : Optional.of(new Task(id, setup, offsets, parts.threads().now()));
                }),
        task ->
            task.ifPresentOrElse(
                opened -> run(opened, offsets),
                () -> DeletedInput.explain(offsets, logs, scope, parts, this::onDeletedInput)),
        this::onFailure);
  }

  private void onDeletedInput(Throwable cause) {
    LOG.warn("Task {} can't be opened: {}", id, cause.getMessage());
    onFailure(cause);
  }

  private void run(Task task, Map<TopicPartition, InputOffset> offsets) {
    task.checkKeysBy(parts.keys().sample());
    task.shareUnstorableResults(parts.unstorableResults());
    RunningTask running =
        new RunningTask(
            task,
            changelogs,
            List.copyOf(inputs.keySet()),
            scope,
            parts,
            listener,
            this::onFailure);
    running.start(offsets);
    listener.onOpened(running);
  }

  /**
   * An instance that was paused may have lost the task without knowing. It then restores state that
   * is newer than its offsets, and may have only part of a later transaction. That is no reason to
   * stop.
   */
  private void onFailure(Throwable cause) {
    if (cause instanceof Error) {
      scope.stopInstance(cause);
      return;
    }
    scope.ask(
        () -> parts.access().committedOffsets(inputs.keySet()),
        latest -> {
          if (latest.equals(committed)) {
            scope.stopInstance(cause);
          } else {
            listener.onBroken();
          }
        });
  }

  /** An aborted first transaction leaves offsets in a changelog, too, so only entries count. */
  private void requireOffsetsOfState() {
    for (TopicPartition changelog : changelogs) {
      if (committed.isEmpty()
          && logs.get(changelog).highWatermark() > 0
          && !parts.states().store().state(changelog).scan(KeyRange.ALL, 1).isEmpty()) {
        throw new GofkaException.Refused(
            "%s has state in %s, but no offset for %s: its offsets have expired or been deleted, or the state has another input than before. It would count records twice. Set the offsets of the group %1$s, or compute everything again after: %s"
                .formatted(
                    layout.topology().name(),
                    changelog,
                    inputs.keySet(),
                    ShellCommand.of("gofka streams reset %s", layout.topology().name())),
            null);
      }
    }
  }
}
