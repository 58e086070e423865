package io.gofka.streams.instance;

import io.gofka.client.GofkaException;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.Loggers;
import io.gofka.common.ShellCommand;
import io.gofka.common.TopicPartition;
import io.gofka.streams.access.ClusterAccess.LogEnds;
import io.gofka.streams.state.Checkpoint;
import io.gofka.streams.state.StateFormat;
import io.gofka.streams.state.StateWrite;
import io.gofka.streams.topology.Layout;
import io.gofka.streams.topology.StateSpec;
import io.gofka.streams.topology.TaskId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import org.slf4j.Logger;

/** Brings the state of one task up to date, and keeps it so until its scope ends. */
final class Restore {
  private static final Logger LOG = Loggers.of(Restore.class);

  /** A restore of fewer is over before anybody wonders. */
  private static final long NOTABLE_OFFSETS = 10_000;

  private static final long CHECK_ENDS_EVERY_MS = 10_000;

  private final Map<TopicPartition, StateSpec> changelogs;
  private final Scope scope;
  private final Parts parts;
  private final Workers.Lane lane;
  private final Runnable onProgress;
  private final Runnable onGap;
  private final Map<TopicPartition, Follower> followers = new LinkedHashMap<>();
  private Map<TopicPartition, LogEnds> logs;

  /**
   * @param onProgress also once at the beginning
   * @param onGap must end the scope, and may begin another restore
   */
  Restore(
      TaskId task, Layout layout, Scope scope, Parts parts, Runnable onProgress, Runnable onGap) {
    this.changelogs = layout.changelogs(task);
    this.scope = scope;
    this.parts = parts;
    this.lane = parts.workers().laneOf(task);
    this.onProgress = onProgress;
    this.onGap = onGap;
  }

  /**
   * @param ends of its changelogs, as they are now
   */
  void start(Map<TopicPartition, LogEnds> ends) {
    logs = ends;
    long timestampMs = scope.now().timestampMs();
    scope.when(
        lane.run(() -> checkpoints(ends, timestampMs)),
        checkpoints -> {
          checkpoints.forEach(this::follow);
          scope.later(CHECK_ENDS_EVERY_MS, this::checkEnds);
          onProgress.run();
        });
  }

  /** After an unclean election, the end that it waits for may never come. */
  private void checkEnds() {
    if (isComplete()) {
      return;
    }
    scope.ask(
        () -> parts.access().ends(changelogs.keySet()),
        ends -> {
          for (TopicPartition changelog : changelogs.keySet()) {
            if (ends.get(changelog).highWatermark() < logs.get(changelog).highWatermark()) {
              restartWithout(changelog, "its changelog has lost records");
              return;
            }
          }
          scope.later(CHECK_ENDS_EVERY_MS, this::checkEnds);
        });
  }

  private void restartWithout(TopicPartition changelog, String why) {
    Runnable drop = () -> parts.states().drop(changelog, why);
    lane.run(Executors.callable(drop)).onFailure(scope::stopInstance);
    onGap.run();
  }

  /** In the lane, so behind all that an earlier role of the task still had to write. */
  private Map<TopicPartition, Checkpoint> checkpoints(
      Map<TopicPartition, LogEnds> ends, long timestampMs) {
    LocalStates states = parts.states();
    Map<TopicPartition, Checkpoint> all = new LinkedHashMap<>();
    for (TopicPartition changelog : changelogs.keySet()) {
      LogEnds log = ends.get(changelog);
      Optional<String> whyUseless =
          states
              .checkpoint(changelog)
              .flatMap(
                  checkpoint ->
                      Checkpoints.whyUseless(checkpoint, log, keptMs(changelog), timestampMs));
      if (whyUseless.isPresent() || states.checkpoint(changelog).isEmpty()) {
        requireBeginning(changelog, log);
      }
      whyUseless.ifPresent(why -> states.drop(changelog, why));
      if (states.checkpoint(changelog).isEmpty()) {
        states.write(
            List.of(
                new StateWrite(changelog, List.of(), Checkpoints.atBeginning(log, timestampMs))));
      }
      all.put(changelog, states.checkpoint(changelog).orElseThrow());
    }
    return all;
  }

  /** Compaction never moves the log start offset, so retention or a request has deleted records. */
  private void requireBeginning(TopicPartition changelog, LogEnds log) {
    if (log.logStartOffset() > 0
        && !parts.options().mayHaveLostState().contains(changelog.topic())) {
      throw new GofkaException.Refused(
          "The records of %s before offset %s were deleted, so the restored state may lack rows. To go on with the state that is left, add .acceptLostState(\"%s\") before start(). Or compute everything again after: %s"
              .formatted(
                  changelog,
                  log.logStartOffset(),
                  changelog.topic(),
                  ShellCommand.of(
                      "gofka streams reset %s", parts.topics().layout().topology().name())),
          null);
    }
  }

  private void follow(TopicPartition changelog, Checkpoint from) {
    long end = logs.get(changelog).highWatermark();
    String line = "Restoring {} from offset {} to {}";
    if (end - from.offset() >= NOTABLE_OFFSETS) {
      LOG.info(line, changelog, from.offset(), end);
    } else {
      LOG.debug(line, changelog, from.offset(), end);
    }
    StateFormat format = changelogs.get(changelog).format();
    Follower.Target target =
        new Follower.Target() {
          @Override
          public void write(List<StoredRecord> records, Checkpoint checkpoint) {
            parts
                .states()
                .write(List.of(new StateWrite(changelog, format.restore(records), checkpoint)));
          }

          @Override
          public void onProgress() {
            onProgress.run();
          }

          @Override
          public void onGap() {
            // Also if the log has that offset again by now: it may have other records there.
            restartWithout(changelog, "its changelog can't be followed");
          }
        };
    Follower follower = new Follower(changelog, scope, parts.changelogs(), lane, target);
    followers.put(changelog, follower);
    follower.start(from, logs.get(changelog), keptMs(changelog));
  }

  private long keptMs(TopicPartition changelog) {
    return Checkpoints.tombstonesKeptMs(parts.topics().shape(changelog.topic()).orElseThrow());
  }

  /**
   * Whether the store has all that any transaction had written at the beginning. The last stable
   * offset wouldn't do: committed records can lie behind an open transaction of a former owner.
   */
  boolean isComplete() {
    return followers.entrySet().stream()
        .allMatch(each -> each.getValue().offset() >= logs.get(each.getKey()).highWatermark());
  }

  long lag() {
    return followers.values().stream().mapToLong(Follower::lag).sum();
  }
}
