package io.gofka.coordinator.share.partition;

import io.gofka.common.ApiException;
import io.gofka.common.Backoff;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.PartitionId;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.share.state.ShareKey;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.vertx.core.Future;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;

/**
 * Runs one {@link SharePartition} for one leader epoch: loads it when a member first wants records,
 * lets the waiting requests read one after the other in the order of their arrival, and ends locks.
 * Once dropped it is never used again; the next request makes a new one.
 */
final class SharePartitionShell {
  private static final Logger LOG = Loggers.of(SharePartitionShell.class);
  private static final int FIRST_LOAD_PAUSE_MS = 20;
  private static final int MAX_LOAD_PAUSE_MS = 1_000;
  private static final int LOADS_BEFORE_WARNING = 20;

  /**
   * Beginning anew by {@code share.auto.offset.reset} could skip records without anyone knowing.
   */
  private static final String NO_STATE_REMEDY =
      ". If the group exists, its state was lost: stop its members and reset its offsets";

  /** A leader without records to deliver notices a reset of the offsets after this time. */
  private static final int CHECK_STATE_MS = 10_000;

  private final BrokerShell broker;
  private final ShareGroupShell group;
  private final TopicIdPartition partition;
  private final ShareKey key;
  private final int leaderEpoch;
  private final LogReadsShell log;
  private final Set<AcquireShell> waiting = new LinkedHashSet<>();
  private final Backoff loadBackoff = Backoff.withoutJitter(FIRST_LOAD_PAUSE_MS, MAX_LOAD_PAUSE_MS);
  private Optional<LoadedPartitionShell> loaded = Optional.empty();
  private boolean loading;
  private boolean reading;
  private boolean offerDue;
  private boolean dropped;
  private long lastServedTurn;
  private long lastUsedMs;

  SharePartitionShell(
      BrokerShell broker, ShareGroupShell group, TopicIdPartition partition, int leaderEpoch) {
    this.broker = broker;
    this.group = group;
    this.partition = partition;
    this.key =
        new ShareKey(group.id(), new PartitionId(partition.topicId(), partition.partition()));
    this.leaderEpoch = leaderEpoch;
    this.log = new LogReadsShell(broker, partition, leaderEpoch, this::offerSoon);
  }

  TopicIdPartition partition() {
    return partition;
  }

  ShareGroupShell group() {
    return group;
  }

  ShareKey key() {
    return key;
  }

  int leaderEpoch() {
    return leaderEpoch;
  }

  ShareRules rules() {
    return group.rules();
  }

  LogReadsShell log() {
    return log;
  }

  /** Empty before the state is read, and after the drop. */
  Optional<LoadedPartitionShell> loaded() {
    return loaded;
  }

  long lastServedTurn() {
    return lastServedTurn;
  }

  // ---- waiting requests

  void enqueue(AcquireShell request) {
    waiting.add(request);
    lastUsedMs = broker.lockTimeMs();
    maybeLoad();
    loaded.ifPresent(state -> state.checkStateIfOlder(CHECK_STATE_MS));
  }

  void dequeue(AcquireShell request) {
    waiting.remove(request);
    offerIfReady();
  }

  /**
   * Whether it is this request's turn to read.
   *
   * @param evenIfExhausted for a request that doesn't wait, and so can't learn of an append later
   */
  boolean isReadyFor(AcquireShell request, boolean evenIfExhausted) {
    if (!isReady(evenIfExhausted)) {
      return false;
    }
    for (AcquireShell earlier : waiting) {
      if (earlier == request) {
        return true;
      }
      if (earlier.isIdle() && isReady(false)) {
        offerSoon();
        return false;
      }
    }
    return false;
  }

  private boolean isReady(boolean evenIfExhausted) {
    return !reading
        && loaded
            .filter(LoadedPartitionShell::canCountDeliveries)
            .map(LoadedPartitionShell::core)
            .filter(SharePartition::canAcquire)
            .filter(core -> evenIfExhausted || !log.isExhaustedAt(core.nextOffset()))
            .isPresent();
  }

  /** See {@link SharePartition#maxWaitMs}. */
  long maxWaitMs(String memberId) {
    return loaded
        .map(state -> state.core().maxWaitMs(memberId, broker.lockTimeMs()))
        .orElse(Long.MAX_VALUE);
  }

  /** Records may have become available. */
  void offerSoon() {
    if (!offerDue && !waiting.isEmpty()) {
      offerDue = true;
      broker.soon(this::offer);
    }
  }

  /** Who is first in the queue has changed. */
  void offerIfReady() {
    if (isReady(false)) {
      offerSoon();
    }
  }

  private void offer() {
    offerDue = false;
    if (isReady(false)) {
      waiting.stream().filter(AcquireShell::isIdle).findFirst().ifPresent(AcquireShell::wake);
    }
  }

  /**
   * Reads the log and reserves records for a request whose turn it is.
   *
   * @return empty when there were none; fails with the error for the client
   */
  Future<Optional<ReservedRecordsShell>> acquire(String memberId, Allowance allowance) {
    LoadedPartitionShell state = loaded.orElseThrow();
    reading = true;
    var reserved =
        rules().keyOrder()
            ? new OrderedReadShell(broker, this, state, allowance).acquire(memberId)
            : readUnordered(state, memberId, allowance);
    return reserved.andThen(
        done -> {
          reading = false;
          offerSoon();
          if (done.succeeded() && done.result().isPresent()) {
            lastServedTurn = broker.nextTurn();
          }
        });
  }

  private Future<Optional<ReservedRecordsShell>> readUnordered(
      LoadedPartitionShell state, String memberId, Allowance allowance) {
    long offset = state.core().nextOffset();
    IsolationLevel isolation = rules().isolationLevel();
    return log.read(offset, log.bytesFor(allowance), isolation)
        .map(
            read -> {
              try {
                if (dropped || isolation != rules().isolationLevel() || rules().keyOrder()) {
                  return Optional.empty();
                }
                return state.reserve(memberId, offset, read, allowance);
              } finally {
                read.records().release();
              }
            });
  }

  // ---- loading and dropping

  private void maybeLoad() {
    if (loading || dropped || loaded.isPresent() || waiting.isEmpty()) {
      return;
    }
    loading = true;
    new StateLoadShell(broker, key, partition, leaderEpoch)
        .load(rules())
        .onComplete(this::onLoaded, cause -> onLoadFailed(BrokerShell.refusal(cause)));
  }

  private void onLoaded(StateLoadShell.Loaded state) {
    if (!dropped) {
      loaded = Optional.of(new LoadedPartitionShell(broker, this, state));
      offerSoon();
    }
  }

  /** Most causes pass by themselves, such as a state that the group has not initialized yet. */
  private void onLoadFailed(ApiException cause) {
    switch (cause.errorCode()) {
      case FENCED_LEADER_EPOCH ->
          drop(new ApiException(ErrorCode.NOT_LEADER_OR_FOLLOWER, cause.getMessage()));
      case KAFKA_STORAGE_ERROR, UNKNOWN_TOPIC_OR_PARTITION -> drop(cause);
      default -> {
        if (loadBackoff.tries() == LOADS_BEFORE_WARNING) {
          LOG.warn(
              "No records of {} are delivered yet: {}{}",
              this,
              cause.getMessage(),
              cause.errorCode() == ErrorCode.GROUP_ID_NOT_FOUND ? NO_STATE_REMEDY : "");
        }
        broker.after(
            loadBackoff.nextMs(),
            () -> {
              loading = false;
              maybeLoad();
            });
      }
    }
  }

  void onCommitted() {
    loaded.ifPresent(LoadedPartitionShell::onCommitted);
  }

  /** The group's offsets were reset or deleted. A waiting fetch just ends; the next one loads. */
  void onStateReplaced() {
    LOG.info("The offsets of {} have been reset or deleted", this);
    close(
        new ApiException(ErrorCode.NOT_LEADER_OR_FOLLOWER, "the group's offsets have been reset"));
    List.copyOf(waiting).forEach(AcquireShell::finish);
  }

  /** Forgets everything; all who wait for it get this error. */
  void drop(ApiException cause) {
    close(cause);
    List.copyOf(waiting).forEach(request -> request.onFailed(partition, cause));
  }

  private void close(ApiException cause) {
    dropped = true;
    group.forget(this);
    log.stopWatching();
    Optional<LoadedPartitionShell> last = loaded;
    loaded = Optional.empty();
    last.ifPresent(state -> state.close(cause));
  }

  /** Whether it can be dropped without any effect, and has not been asked for in this time. */
  boolean isIdleFor(long durationMs) {
    return waiting.isEmpty()
        && broker.lockTimeMs() - lastUsedMs >= durationMs
        && loaded.map(LoadedPartitionShell::isAtRest).orElse(true);
  }

  @Override
  public String toString() {
    return partition + " in share group " + key.groupId();
  }
}
