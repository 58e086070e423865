package io.gofka.coordinator.group.share;

import io.gofka.common.ApiException;
import io.gofka.common.Backoff;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.share.ShareRecords.StateEpochRecord;
import io.gofka.coordinator.group.share.ShareRecords.StatePartitionsRecord;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupTimer;
import io.gofka.coordinator.runtime.Deadlines;
import io.gofka.coordinator.runtime.Step;
import io.gofka.coordinator.share.state.ShareStateAddresses;
import io.gofka.coordinator.share.state.StateOperation;
import io.gofka.coordinator.share.state.StateRequest;
import io.gofka.coordinator.share.state.StateResult;
import io.gofka.metadata.image.ClusterImage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Initializes and deletes the state of share partitions, for the groups of one partition of {@code
 * __consumer_offsets}.
 *
 * <p>A change is first written to the group's {@link StatePartitions}, so that the partition is no
 * longer assigned and a later coordinator finishes the change. Then it is sent to the share
 * coordinator until it succeeds, and finally written as done. A group has one request under way at
 * a time.
 *
 * <p>Each request has a new state epoch, which is committed before the request is sent. The epochs
 * are counted for the whole partition of the log, so they keep rising when a group is deleted and
 * created again. The share coordinator refuses a delayed request because of its lower epoch: it
 * can't reset or delete state that was initialized later.
 */
final class StateChanges {
  private static final int FIRST_RETRY_MS = 100;
  private static final int MAX_RETRY_MS = 5_000;

  /** Requests of administrators that wait for one group. */
  static final int MAX_WAITERS = 100;

  /** A request that has waited this long was answered as too late, and may be forgotten. */
  private static final int MAX_WAIT_MS = 60_000;

  /** The next attempt after a failure. */
  record Retry(String groupId) implements GroupTimer {}

  /** What waits for a change. */
  interface Done {
    /**
     * @param fenced partitions whose state was left as it was, because it has a higher epoch than
     *     this coordinator ever used: somebody else has initialized it
     */
    void on(Step<GroupRecord> step, Set<PartitionId> fenced);
  }

  private record Waiter(
      long sinceMs, Predicate<StatePartitions> isDone, Done done, Set<PartitionId> fenced) {}

  /** Of a group whose changes are not finished. */
  private static final class Work {
    final StateRounds rounds;
    final List<Waiter> waiters = new ArrayList<>();
    final Backoff pauses = Backoff.withoutJitter(FIRST_RETRY_MS, MAX_RETRY_MS);
    boolean asking;

    Work(String groupId) {
      rounds = new StateRounds(groupId);
    }
  }

  private final Deadlines<GroupTimer> deadlines;
  private final Supplier<ClusterImage> image;
  private final BiConsumer<Step<GroupRecord>, String> onProgress;
  private final Map<String, StatePartitions> groups = new TreeMap<>();
  private final Map<String, Work> works = new HashMap<>();
  private int stateEpoch;

  /**
   * @param onProgress gets the id of a group in which partitions were initialized or deleted
   */
  StateChanges(
      Deadlines<GroupTimer> deadlines,
      Supplier<ClusterImage> image,
      BiConsumer<Step<GroupRecord>, String> onProgress) {
    this.deadlines = deadlines;
    this.image = image;
    this.onProgress = onProgress;
  }

  void replay(StateEpochRecord record) {
    stateEpoch = Math.max(stateEpoch, record.stateEpoch());
  }

  void replay(StatePartitionsRecord record) {
    groups.compute(record.groupId(), (id, before) -> record.value().orElse(null));
  }

  StatePartitions of(String groupId) {
    return groups.getOrDefault(groupId, StatePartitions.NONE);
  }

  /** Whether state of this group is being initialized or deleted. */
  boolean isChanging(String groupId) {
    return works.containsKey(groupId);
  }

  /** After loading, and when topics were deleted. */
  void reviewAll(Step<GroupRecord> step) {
    List.copyOf(groups.keySet()).forEach(groupId -> change(step, groupId, of(groupId)));
  }

  /**
   * To be called before a client's request leads to {@link #await}.
   *
   * @throws ApiException COORDINATOR_NOT_AVAILABLE when too much waits already
   */
  void checkRoom(Step<GroupRecord> step, String groupId) {
    step.checkRoom();
    Work work = works.get(groupId);
    if (work != null && work.waiters.size() >= MAX_WAITERS) {
      work.waiters.removeIf(waiter -> step.nowMs() - waiter.sinceMs > MAX_WAIT_MS);
      if (work.waiters.size() >= MAX_WAITERS) {
        throw new ApiException(
            ErrorCode.COORDINATOR_NOT_AVAILABLE,
            MAX_WAITERS + " changes of group " + groupId + " wait for the share coordinator");
      }
    }
  }

  /** Like {@link #change}; calls {@code done} when the condition holds and that is committed. */
  void await(
      Step<GroupRecord> step,
      String groupId,
      StatePartitions wanted,
      Predicate<StatePartitions> isDone,
      Done done) {
    Waiter waiter = new Waiter(step.nowMs(), isDone, done, new TreeSet<>());
    works.computeIfAbsent(groupId, Work::new).waiters.add(waiter);
    change(step, groupId, wanted);
  }

  /** Writes what is wanted, and begins with what is initializing or deleting in it. */
  void change(Step<GroupRecord> step, String groupId, StatePartitions wanted) {
    StatePartitions partitions = write(step, groupId, wanted);
    Work work = works.computeIfAbsent(groupId, Work::new);
    if (!work.asking && partitions.isChanging()) {
      ask(step, groupId, work);
    }
    release(step, groupId, work);
  }

  /** The share coordinator deletes the state of deleted topics by itself. */
  private StatePartitions write(Step<GroupRecord> step, String groupId, StatePartitions wanted) {
    StatePartitions partitions = wanted;
    for (UUID topicId : wanted.topics().keySet()) {
      if (image.get().topic(topicId).isEmpty()) {
        partitions = partitions.without(topicId);
      }
    }
    if (!partitions.equals(of(groupId))) {
      Optional<StatePartitions> value =
          partitions.topics().isEmpty() ? Optional.empty() : Optional.of(partitions);
      step.commit(List.of(new StatePartitionsRecord(groupId, value)), later -> {});
    }
    return partitions;
  }

  private void release(Step<GroupRecord> step, String groupId, Work work) {
    StatePartitions partitions = of(groupId);
    Map<Boolean, List<Waiter>> byDone =
        work.waiters.stream()
            .collect(Collectors.partitioningBy(waiter -> waiter.isDone.test(partitions)));
    work.waiters.clear();
    work.waiters.addAll(byDone.get(false));
    if (!work.asking && !partitions.isChanging()) {
      works.remove(groupId);
    }
    for (Waiter waiter : byDone.get(true)) {
      step.commit(List.of(), later -> waiter.done.on(later, waiter.fenced));
    }
  }

  private void ask(Step<GroupRecord> step, String groupId, Work work) {
    deadlines.cancel(new Retry(groupId));
    work.asking = true;
    int epoch = stateEpoch + 1;
    List<StateOperation> operations = work.rounds.next(of(groupId), image.get(), epoch);
    Answers<List<StateResult>> reply =
        new Answers<>(
            error -> Collections.nCopies(operations.size(), StateResult.failed(error, "")),
            (later, results) -> onResults(later, groupId, operations, results));
    step.commit(
        List.of(new StateEpochRecord(epoch)),
        later -> later.ask(ShareStateAddresses.SHARE_STATE, new StateRequest(operations), reply));
  }

  private void onResults(
      Step<GroupRecord> step,
      String groupId,
      List<StateOperation> operations,
      List<StateResult> results) {
    Work work = works.get(groupId);
    List<StateOperation> done = new ArrayList<>();
    Optional<StateResult> failure = Optional.empty();
    for (int i = 0; i < operations.size(); i++) {
      PartitionId partition = operations.get(i).key().partition();
      if (results.get(i).error() == ErrorCode.FENCED_STATE_EPOCH) {
        work.waiters.forEach(waiter -> waiter.fenced.add(partition));
      } else if (!results.get(i).succeeded()) {
        failure = Optional.of(results.get(i));
        continue;
      }
      done.add(operations.get(i));
    }
    work.asking = false;
    StatePartitions partitions = work.rounds.after(of(groupId), done, image.get());
    if (failure.isPresent()) {
      write(step, groupId, partitions);
      retryLater(step, groupId, work, failure.get());
      release(step, groupId, work);
    } else {
      work.pauses.reset();
      change(step, groupId, partitions);
    }
    if (!done.isEmpty()) {
      onProgress.accept(step, groupId);
    }
  }

  private void retryLater(Step<GroupRecord> step, String groupId, Work work, StateResult failure) {
    if (!of(groupId).isChanging()) {
      return;
    }
    if (work.pauses.tries() == 0) {
      step.report(
          "Group %s: the share coordinator has not changed the state of all partitions, trying again: %s %s"
              .formatted(groupId, failure.error(), failure.message()));
    }
    deadlines.arm(new Retry(groupId), step.nowMs() + work.pauses.nextMs());
  }

  void onDue(Step<GroupRecord> step, Retry retry) {
    change(step, retry.groupId, of(retry.groupId));
  }
}
