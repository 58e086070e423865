package io.gofka.streams.instance;

import io.gofka.common.Backoff;
import io.gofka.common.TopicPartition;
import io.gofka.streams.StreamsStatus;
import io.gofka.streams.task.TaskStatus;
import io.gofka.streams.topology.Layout;
import io.gofka.streams.topology.TaskId;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What this instance does with one task. Each role has a scope, and ending it drops all that the
 * role has under way, batches included.
 *
 * <pre>
 * NONE, STANDBY, ACTIVE -> any of them
 * ACTIVE -> LEAVING -> NONE
 * </pre>
 */
final class LocalTask implements Opening.Listener {
  /** For the calls of a task that is given away. */
  private static final long FINISH_MS = 5_000;

  /** A standby that lacks no more offsets than these can take over without a noticeable pause. */
  private static final long CAUGHT_UP_LAG = 10_000;

  /** Each large transaction puts it behind for a moment, which must not delay its taking over. */
  private static final long CAUGHT_UP_FOR_MS = 5_000;

  private static final long FIRST_PAUSE_MS = 10;
  private static final long LONGEST_PAUSE_MS = 2_000;

  enum Role {
    NONE,
    STANDBY,
    ACTIVE,
    LEAVING
  }

  private final TaskId id;
  private final Scope instance;
  private final Parts parts;
  private final Runnable onCaughtUp;
  private final Map<TopicPartition, Long> beginnings = new HashMap<>();
  private final Backoff pauses = Backoff.withoutJitter(FIRST_PAUSE_MS, LONGEST_PAUSE_MS);
  private Role role = Role.NONE;
  private Scope scope;
  private Restore standby;
  private RunningTask running;
  private boolean hasCaughtUp;
  private long caughtUpAtMs;
  private long brokeAtMs;
  private Promise<Void> released;

  /** For any thread; {@code null} while it has no role. */
  private volatile TaskStatus status;

  /**
   * @param onCaughtUp when it begins to run, or as a standby has caught up
   */
  LocalTask(TaskId id, Scope instance, Parts parts, Runnable onCaughtUp) {
    this.id = id;
    this.instance = instance;
    this.parts = parts;
    this.onCaughtUp = onCaughtUp;
    this.scope = instance.inner();
  }

  Role role() {
    return role;
  }

  boolean hasCaughtUp() {
    return hasCaughtUp;
  }

  Optional<RunningTask> running() {
    return Optional.ofNullable(running);
  }

  Optional<TaskStatus> status() {
    return Optional.ofNullable(status);
  }

  void become(Role next) {
    if (next != role) {
      beginnings.clear();
      role = next;
      begin();
    }
  }

  /** Begins the role anew, from what is committed. */
  void begin() {
    end();
    if (role == Role.NONE || role == Role.LEAVING) {
      status = null;
      return;
    }
    Layout layout = parts.topics().layout();
    parts.states().onUsed(layout.changelogs(id).keySet());
    onRestoring(0);
    if (role == Role.ACTIVE) {
      new Opening(id, scope, parts, beginnings, this).start();
    } else {
      standby = new Restore(id, layout, scope, parts, this::onStandbyProgress, this::onBroken);
      scope.ask(() -> parts.access().ends(layout.changelogs(id).keySet()), standby::start);
    }
  }

  private void end() {
    Scope ended = scope;
    scope = instance.inner();
    running = null;
    standby = null;
    hasCaughtUp = false;
    ended.end();
  }

  /** Commits what it has done, if that is possible in time. Afterwards it has no role. */
  @SuppressWarnings("ReferenceEquality") // A later release is another object.
  Future<Void> release() {
    if (role == Role.LEAVING) {
      return released.future();
    }
    Promise<Void> done = Promise.promise();
    released = done;
    role = Role.LEAVING;
    instance.waitFor(
        running == null ? Future.succeededFuture() : running.finish(FINISH_MS),
        FINISH_MS,
        () -> {
          if (role == Role.LEAVING && released == done) {
            become(Role.NONE);
          }
          instance.when(parts.committer().settled(id), done::complete);
        });
    return done.future();
  }

  private void onStandbyProgress() {
    onRestoring(standby.lag());
    long nowMs = scope.now().nowMs();
    if (standby.lag() <= CAUGHT_UP_LAG) {
      caughtUpAtMs = nowMs;
      becomeCaughtUp();
    } else if (nowMs - caughtUpAtMs > CAUGHT_UP_FOR_MS) {
      hasCaughtUp = false;
    }
  }

  @Override
  public void onRestoring(long lag) {
    status =
        new TaskStatus(
            id,
            parts.topics().layout().inputs(id).keySet().stream()
                .map(TopicPartition::topic)
                .toList(),
            role == Role.STANDBY ? StreamsStatus.Phase.STANDBY : StreamsStatus.Phase.RESTORING,
            lag,
            Optional.empty(),
            0,
            0,
            0,
            Optional.empty(),
            Optional.empty(),
            List.of());
  }

  @Override
  public void onOpened(RunningTask task) {
    running = task;
  }

  @Override
  public void onStatus(TaskStatus latest) {
    status = latest;
    becomeCaughtUp();
  }

  private void becomeCaughtUp() {
    if (!hasCaughtUp) {
      hasCaughtUp = true;
      onCaughtUp.run();
    }
  }

  @Override
  public void onBroken() {
    long nowMs = scope.now().nowMs();
    if (nowMs - brokeAtMs > 2 * LONGEST_PAUSE_MS) {
      pauses.reset();
    }
    brokeAtMs = nowMs;
    end();
    if (role == Role.ACTIVE || role == Role.STANDBY) {
      onRestoring(0);
      scope.later(pauses.nextMs(), this::begin);
    }
  }
}
