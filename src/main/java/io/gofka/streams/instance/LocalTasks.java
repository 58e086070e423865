package io.gofka.streams.instance;

import io.gofka.common.Loggers;
import io.gofka.common.TopicPartition;
import io.gofka.streams.access.Member;
import io.gofka.streams.assign.Assignor;
import io.gofka.streams.assign.Membership;
import io.gofka.streams.assign.TaskAssignment;
import io.gofka.streams.task.TaskStatus;
import io.gofka.streams.topology.Layout;
import io.gofka.streams.topology.TaskId;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;

/** The instance in its group: gives each task the role that the assignment has for it. */
final class LocalTasks implements Member.Listener {
  private static final Logger LOG = Loggers.of(LocalTasks.class);
  private static final long LOOK_FOR_UNUSED_MS = 30_000;
  private static final long LOOK_FOR_PARTITIONS_MS = 200;

  private final Scope scope;
  private final Membership membership;
  private final Promise<Void> ready = Promise.promise();

  /** Also read by {@link #status}, on any thread. */
  private final Map<TaskId, LocalTask> tasks = new ConcurrentSkipListMap<>();

  private final Map<TopicPartition, TaskId> ownersOfState = new HashMap<>();
  private final Topics topics;
  private final LocalStates states;
  private final Alarm newPartitions;

  /** Once for all tasks that have left at about the same time. */
  private final Alarm roles;

  private Layout layout;
  private Member member;
  private Parts parts;

  // Both are null before the first round.
  private Member.Assigned assigned;
  private TaskAssignment assignment;

  private boolean hasAskedForRound;
  private boolean isClosing;

  LocalTasks(Scope scope, Membership membership, Topics topics, LocalStates states) {
    this.scope = scope;
    this.membership = membership;
    this.topics = topics;
    this.states = states;
    this.newPartitions = new Alarm(scope, topics::refresh);
    this.roles = new Alarm(scope, this::follow);
    takeLayout();
  }

  /**
   * @param isGlobal tells the states that global tables use
   */
  void start(Member joined, Parts shared, Predicate<TopicPartition> isGlobal) {
    member = joined;
    parts = shared;
    Workers.Lane ofNoTask = parts.workers().newLane();
    Predicate<TopicPartition> isUsed =
        isGlobal.or(
            state -> ownerOf(state).filter(task -> task.role() != LocalTask.Role.NONE).isPresent());
    Function<TopicPartition, Workers.Lane> laneOf =
        state ->
            Optional.ofNullable(ownersOfState.get(state))
                .map(parts.workers()::laneOf)
                .orElse(ofNoTask);
    scope.every(LOOK_FOR_UNUSED_MS, () -> states.dropUnused(isUsed, laneOf, scope));
  }

  private void takeLayout() {
    layout = topics.layout();
    for (TaskId task : layout.tasks()) {
      layout.changelogs(task).keySet().forEach(changelog -> ownersOfState.put(changelog, task));
    }
  }

  private Optional<LocalTask> ownerOf(TopicPartition changelog) {
    return Optional.ofNullable(ownersOfState.get(changelog)).map(tasks::get);
  }

  /** Completes when all tasks run, and none is still being copied in order to move here. */
  Future<Void> ready() {
    return ready.future();
  }

  List<TaskStatus> status() {
    return tasks.values().stream().flatMap(task -> task.status().stream()).toList();
  }

  /** With more partitions, a task may have other inputs, and its marks count more senders. */
  void onTopicsChanged() {
    if (topics.layout() != layout && !isClosing) {
      takeLayout();
      tasks.values().stream()
          .filter(task -> task.role() == LocalTask.Role.ACTIVE)
          .forEach(LocalTask::begin);
      askForRound();
    }
    follow();
  }

  /** Closes the tasks that process records, and opens those again that aren't leaving. */
  void openAgain() {
    tasks.values().stream()
        .filter(task -> task.role() != LocalTask.Role.STANDBY)
        .forEach(LocalTask::begin);
  }

  @Override
  public byte[] userData() {
    Map<TopicPartition, Long> offsets = new HashMap<>();
    for (TopicPartition changelog : ownersOfState.keySet()) {
      states.checkpoint(changelog).ifPresent(at -> offsets.put(changelog, at.offset()));
    }
    Set<TaskId> caughtUp = new TreeSet<>(tasks.keySet());
    caughtUp.removeIf(id -> tasks.get(id).role() != LocalTask.Role.STANDBY || !hasCaughtUp(id));
    return membership.userData(layout, offsets, caughtUp);
  }

  @Override
  public Map<String, Member.Assigned> assign(
      List<Member.Joined> members, Map<String, Integer> partitions) {
    return Assignor.assign(members, partitions);
  }

  @Override
  public void onAssigned(Member.Assigned next) {
    assigned = next;
    topics.onRebalanced();
    hasAskedForRound = false;
    scope.run(this::follow);
  }

  @Override
  public Future<Void> onRevoked(Set<TopicPartition> partitions) {
    List<Future<Void>> released = new ArrayList<>();
    scope.run(() -> giveUp(partitions).forEach(task -> released.add(release(task))));
    return Future.all(released).mapEmpty();
  }

  @Override
  public void onLost(Set<TopicPartition> partitions) {
    scope.run(
        () -> {
          LOG.warn(
              "{}: this instance has lost its tasks, and drops what it hasn't committed",
              layout.topology().name());
          giveUp(partitions).forEach(task -> task.become(LocalTask.Role.NONE));
        });
  }

  /** Returns the tasks that read them. Until the next round, none of these is opened again. */
  private List<LocalTask> giveUp(Set<TopicPartition> partitions) {
    if (assigned != null) {
      Set<TopicPartition> kept = new HashSet<>(assigned.partitions());
      kept.removeAll(partitions);
      assigned = new Member.Assigned(kept, assigned.userData());
      hasAskedForRound = true; // The member joins again by itself.
    }
    return tasks.entrySet().stream()
        .filter(task -> task.getValue().role() != LocalTask.Role.STANDBY)
        .filter(task -> !Collections.disjoint(layout.inputs(task.getKey()).keySet(), partitions))
        .map(Map.Entry::getValue)
        .toList();
  }

  private Future<Void> release(LocalTask task) {
    Future<Void> released = task.release();
    scope.when(released, done -> roles.set(scope.now().nowMs()));
    return released;
  }

  @Override
  public void onFailure(Throwable cause) {
    scope.run(() -> scope.stopInstance(cause));
  }

  private void follow() {
    if (assigned == null || isClosing) {
      return;
    }
    TaskAssignment before = assignment;
    assignment = membership.read(layout, assigned);
    if (before == null
        || !before.active().equals(assignment.active())
        || !before.standbys().equals(assignment.standbys())) {
      LOG.info(
          "{}: this instance runs {}{}",
          layout.topology().name(),
          assignment.active().isEmpty() ? "no task" : assignment.active(),
          assignment.standbys().isEmpty() ? "" : ", and stands by for " + assignment.standbys());
    }
    Stream.concat(assignment.active().stream(), assignment.standbys().stream())
        .forEach(
            id ->
                tasks.computeIfAbsent(
                    id, any -> new LocalTask(id, scope, parts, this::onCaughtUp)));
    tasks.forEach(this::giveRole);
    parts
        .queries()
        .onAssigned(
            assignment.active().stream()
                .flatMap(id -> layout.changelogs(id).keySet().stream())
                .collect(Collectors.toSet()));
    if (assignment.hasNewPartitions()) {
      newPartitions.set(scope.now().nowMs() + LOOK_FOR_PARTITIONS_MS);
    }
    onCaughtUp();
  }

  private void giveRole(TaskId id, LocalTask task) {
    if (task.role() == LocalTask.Role.LEAVING) {
      return;
    }
    if (assignment.active().contains(id)) {
      task.become(LocalTask.Role.ACTIVE);
    } else if (task.role() == LocalTask.Role.ACTIVE) {
      release(task);
    } else {
      task.become(
          assignment.standbys().contains(id) ? LocalTask.Role.STANDBY : LocalTask.Role.NONE);
    }
  }

  private void onCaughtUp() {
    if (assignment.mustJoinAgain() || assignment.warmUps().stream().anyMatch(this::hasCaughtUp)) {
      askForRound();
    } else if (!ready.future().isComplete()
        && !hasAskedForRound
        && assignment.warmUps().isEmpty()
        && !assignment.hasNewPartitions()
        && assignment.active().stream().allMatch(this::hasCaughtUp)) {
      ready.complete();
    }
  }

  private boolean hasCaughtUp(TaskId id) {
    return tasks.get(id).hasCaughtUp();
  }

  private void askForRound() {
    if (!hasAskedForRound && !isClosing) {
      hasAskedForRound = true;
      member.joinAgain();
    }
  }

  /** Commits what the tasks have done, and opens no others. */
  Future<?> close() {
    isClosing = true;
    return Future.all(tasks.values().stream().map(LocalTask::release).toList());
  }
}
