package io.gofka.client.queue;

import io.gofka.client.connection.Remedy;
import io.gofka.client.connection.RetryBackoff;
import io.gofka.client.queue.QueueEffect.AckFailed;
import io.gofka.client.queue.ShareAnswer.Acquired;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.ApiException;
import io.gofka.common.Backoff;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * A member's share session at one broker: its partitions, the records that are locked there, and
 * the next request. One request is under way at a time; acknowledgements that come meanwhile go
 * together in the next one.
 *
 * <p>The broker releases the records of a session that ends. So after a failed request all locks
 * count as lost, and a new session begins.
 */
final class ShareSession {
  private static final int RETRY_MS = 50;
  private static final int MAX_RETRY_MS = 1_000;

  /** Kafka's default, for a broker that doesn't tell the duration. */
  private static final int DEFAULT_LOCK_MS = 30_000;

  private record Place(TopicIdPartition partition, long offset) {}

  private final int nodeId;
  private final Consumer<AckFailed> failures;
  private final Backoff pauses;
  private final ApiException expired =
      new ApiException(ErrorCode.INVALID_RECORD_STATE, "the lock has expired");

  /** Acquired, not lost, and not acknowledged yet. */
  private final Map<Place, HeldRecord> held = new LinkedHashMap<>();

  private final Set<HeldRecord> toRenew = new LinkedHashSet<>();
  private Set<TopicIdPartition> wanted = Set.of();
  private Set<TopicIdPartition> known = Set.of();
  private PendingAcks waiting = new PendingAcks();
  private PendingAcks sent = new PendingAcks();
  private boolean isBusy;
  private int epoch = ShareRequest.OPEN;
  private int lockMs = DEFAULT_LOCK_MS;
  private long pausedUntilMs = Long.MIN_VALUE;

  private long sentAtMs;
  private long fetchedAtMs = Long.MIN_VALUE;
  private int sentMaxRecords;

  /** The shortest time to an answer: longer ones include waits for records. */
  private long roundTripMs = Long.MAX_VALUE;

  /** No lock has to be renewed or expires before this time. */
  private long checkAtMs = Long.MAX_VALUE;

  ShareSession(
      int nodeId, Consumer<AckFailed> failures, RetryBackoff backoff, RandomGenerator random) {
    this.nodeId = nodeId;
    this.failures = failures;
    this.pauses = backoff.or(RETRY_MS, MAX_RETRY_MS).begin(random);
  }

  /** The assigned partitions that this broker leads. */
  void want(Set<TopicIdPartition> partitions) {
    wanted = partitions;
  }

  boolean hasPartitions() {
    return !wanted.isEmpty();
  }

  int numHeld() {
    return held.size();
  }

  /** How many records the request under way may acquire. */
  int numAsked() {
    return isBusy ? sentMaxRecords : 0;
  }

  /** When the latest fetch was sent. */
  long fetchedAtMs() {
    return fetchedAtMs;
  }

  /** Known once the broker has answered. */
  long roundTripMs() {
    return roundTripMs;
  }

  boolean isClosed() {
    return !isBusy && epoch == ShareRequest.OPEN;
  }

  long nextDeadlineMs(long nowMs) {
    return pausedUntilMs > nowMs ? Math.min(checkAtMs, pausedUntilMs) : checkAtMs;
  }

  // ---- records

  void acknowledge(HeldRecord record, AckType type) {
    if (record.isLost()) {
      if (type == AckType.ACCEPT || type == AckType.REJECT) {
        failures.accept(
            new AckFailed(
                record.partition,
                List.of(record.stored.offset()),
                record.deliveryCount,
                record.lostFor));
      }
    } else if (type == AckType.RENEW) {
      toRenew.add(record);
    } else {
      held.remove(new Place(record.partition, record.stored.offset()));
      toRenew.remove(record);
      waiting.add(record, type);
    }
  }

  /** Forgets the records that handlers still have: closing the session releases them. */
  void abandon() {
    lose(
        record -> true, new ApiException(ErrorCode.INVALID_RECORD_STATE, "the consumer is closed"));
  }

  private void lose(Predicate<HeldRecord> chosen, Throwable cause) {
    held.values().stream().filter(chosen).forEach(record -> record.lostFor = cause);
    held.values().removeIf(HeldRecord::isLost);
    toRenew.removeIf(HeldRecord::isLost);
  }

  void checkLocks(long nowMs) {
    if (nowMs < checkAtMs) {
      return;
    }
    lose(record -> record.expiresAtMs <= nowMs, expired);
    // When one lock is due, those that would be due soon go in the same request.
    long soonMs = nowMs + lockMs / 10;
    checkAtMs = Long.MAX_VALUE;
    for (HeldRecord record : held.values()) {
      if (record.isRenewedAutomatically && record.renewAtMs <= soonMs) {
        record.renewAtMs = Long.MAX_VALUE;
        toRenew.add(record);
      }
      watch(record);
    }
  }

  private void watch(HeldRecord record) {
    checkAtMs = Math.min(checkAtMs, record.expiresAtMs);
    if (record.isRenewedAutomatically) {
      checkAtMs = Math.min(checkAtMs, record.renewAtMs);
    }
  }

  // ---- requests

  /**
   * @param maxRecords that this broker may give now
   */
  Optional<ShareRequest> next(int maxRecords, long nowMs) {
    if (isBusy) {
      return Optional.empty();
    }
    sentAtMs = nowMs;
    if (!toRenew.isEmpty()) {
      // Alone, since a broker that refuses renewals would refuse the rest, too.
      PendingAcks renewals = new PendingAcks();
      toRenew.forEach(record -> renewals.add(record, AckType.RENEW));
      toRenew.clear();
      return send(epoch, 0, renewals);
    }
    waiting.dropExpired(nowMs, expired).forEach(failures);
    if (wanted.isEmpty() && held.isEmpty()) {
      return epoch == ShareRequest.OPEN ? Optional.empty() : send(ShareRequest.CLOSE, 0, take());
    }
    // A fetch adds the partitions that it acknowledges to the session.
    boolean fetches =
        maxRecords > 0
            && nowMs >= pausedUntilMs
            && !wanted.isEmpty()
            && wanted.containsAll(waiting.partitions());
    return fetches || !waiting.isEmpty()
        ? send(epoch, fetches ? maxRecords : 0, take())
        : Optional.empty();
  }

  private PendingAcks take() {
    PendingAcks taken = waiting;
    waiting = new PendingAcks();
    return taken;
  }

  private Optional<ShareRequest> send(int sessionEpoch, int maxRecords, PendingAcks acks) {
    Set<TopicIdPartition> next = maxRecords > 0 ? wanted : known;
    var request =
        new ShareRequest(
            nodeId,
            sessionEpoch,
            maxRecords,
            without(next, known),
            without(known, next),
            acks.ranges());
    known = next;
    sent = acks;
    sentMaxRecords = maxRecords;
    if (request.fetches()) {
      fetchedAtMs = sentAtMs;
    }
    isBusy = true;
    return Optional.of(request);
  }

  private static Set<TopicIdPartition> without(
      Set<TopicIdPartition> all, Set<TopicIdPartition> others) {
    Set<TopicIdPartition> rest = new LinkedHashSet<>(all);
    rest.removeAll(others);
    return rest;
  }

  /** Returns the records that are acquired. */
  List<HeldRecord> onAnswer(ShareRequest request, ShareAnswer answer, long nowMs) {
    isBusy = false;
    roundTripMs = Math.min(roundTripMs, nowMs - sentAtMs);
    lockMs = answer.lockMs() > 0 ? answer.lockMs() : lockMs;
    if (request.epoch() == ShareRequest.CLOSE) {
      reset();
    } else {
      epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
    }
    for (TopicIdPartition partition : List.copyOf(sent.partitions())) {
      ErrorCode error = answer.ackErrors().getOrDefault(partition, ErrorCode.NONE);
      if (request.renews()) {
        sent.records(partition).forEach(record -> onRenewed(record, error, nowMs));
      } else if (error != ErrorCode.NONE) {
        sent.drop(partition, refusal(error)).ifPresent(failures);
      }
    }
    sent = new PendingAcks();
    answer.ackErrors().forEach(this::loseIfMoved);
    answer.fetchErrors().forEach(this::loseIfMoved);
    List<HeldRecord> acquired = new ArrayList<>();
    answer.acquired().forEach(range -> acquire(range, acquired, nowMs));
    if (!answer.fetchErrors().isEmpty() && acquired.isEmpty()) {
      pausedUntilMs = nowMs + pauses.nextMs(); // The broker answers errors without waiting.
    } else if (request.fetches()) {
      pauses.reset();
    }
    return acquired;
  }

  private static ApiException refusal(ErrorCode error) {
    return new ApiException(error, "the broker answers " + error);
  }

  private void onRenewed(HeldRecord record, ErrorCode error, long nowMs) {
    if (error == ErrorCode.NONE) {
      record.onLocked(lockMs, nowMs);
    } else if (Remedy.isTemporary(error)) {
      record.renewAtMs = nowMs + lockMs / 8;
    }
    watch(record);
  }

  /** Locks don't move to the next leader. */
  private void loseIfMoved(TopicIdPartition partition, ErrorCode error) {
    if (error == ErrorCode.NOT_LEADER_OR_FOLLOWER || error == ErrorCode.FENCED_LEADER_EPOCH) {
      lose(record -> record.partition.equals(partition), refusal(error));
      waiting.drop(partition, refusal(error)).ifPresent(failures);
    }
  }

  private void acquire(Acquired range, List<HeldRecord> acquired, long nowMs) {
    long next = range.first();
    for (StoredRecord stored : range.records()) {
      if (stored.offset() > next) {
        waiting.addGap(range.partition(), next, stored.offset() - 1);
      }
      next = stored.offset() + 1;
      var record = new HeldRecord(this, range.partition(), stored, range.deliveryCount(), nowMs);
      record.onLocked(lockMs, nowMs);
      watch(record);
      HeldRecord earlier = held.put(new Place(range.partition(), stored.offset()), record);
      if (earlier != null) {
        earlier.lostFor = expired;
        toRenew.remove(earlier);
      }
      acquired.add(record);
    }
    if (next <= range.last()) {
      waiting.addGap(range.partition(), next, range.last());
    }
  }

  /** The request has no answer, or the broker has refused all of it. */
  void onFailure(Throwable cause, long nowMs) {
    isBusy = false;
    for (PendingAcks acks : List.of(sent, waiting)) {
      List.copyOf(acks.partitions()).forEach(each -> acks.drop(each, cause).ifPresent(failures));
    }
    lose(record -> true, cause);
    reset();
    pausedUntilMs = nowMs + pauses.nextMs();
  }

  private void reset() {
    epoch = ShareRequest.OPEN;
    known = Set.of();
  }
}
