package io.gofka.client.send;

import io.gofka.client.connection.RetryBackoff;
import io.gofka.common.Backoff;
import io.gofka.common.TopicPartition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The batches of one partition, and the sequence numbers by which the broker stores each of them
 * once and in order (KIP-98, KIP-360). Confined to one thread, without clock.
 *
 * <p>Several batches may be in flight. After a failure no more are sent until all of them are
 * answered; then those that weren't stored are sent again, in order:
 *
 * <ul>
 *   <li>A batch without an answer keeps its numbers. If it was stored, the broker says so.
 *   <li>If the broker refuses the numbers of the <em>first</em> of them, an earlier batch was given
 *       up, or the broker has forgotten this producer. Then none of them was stored, and they get
 *       new numbers, from 0 in the next epoch: late copies of older requests are refused.
 *   <li>But after a restart, a broker may remember only the last batch of a producer, and refuse
 *       the repetition of those before it. So the next one that may be stored is sent before
 *       anything is numbered anew: if the broker has it, or takes it, those before it are stored.
 *   <li>A batch that may be stored can be split or given up, as when {@code max.message.bytes} has
 *       shrunk. The broker doesn't recognise the parts. So if it refuses their numbers, or the
 *       numbers of a batch before them, these records fail with an unknown outcome.
 * </ul>
 *
 * <p>The broker tracks producers for each partition, so each partition has an epoch of its own. In
 * a transaction, the epoch is the coordinator's: where a new one is needed, the batches fail.
 */
final class PartitionQueue {
  /** A broker recognises a repeated batch among the last five of a producer. */
  static final int MAX_IN_FLIGHT = 5;

  /**
   * After this time without an acknowledgement, the broker may have forgotten the producer, and
   * would take any sequence number next. So only one batch travels until it is acknowledged: a
   * second one could be stored though the first was refused.
   */
  static final int REMEMBERED_MS = 60_000;

  /**
   * What was on a broken connection may reach the broker after requests on the next one. Until this
   * time has passed, batches keep their numbers, by which the broker recognises the second copy.
   */
  static final int LATE_MS = 3_000;

  static final int NO_LEADER = -1;

  private static final int FIRST_PAUSE_MS = 100;
  private static final int MAX_PAUSE_MS = 1_000;

  private final TopicQueue topic;
  private final TopicPartition partition;
  private final Backoff pauses;
  private final MergeLimit mergeLimit = new MergeLimit();

  private final Deque<Batch> waiting = new ArrayDeque<>();
  // In their order. After a failure, also batches that have come back, until all are answered.
  private final List<Batch> sent = new ArrayList<>();
  // So many at the beginning of that list are refused, and stored if the next one is.
  private int passedOver;
  private boolean recovering;
  private boolean repeating;
  private long pausedUntilMs = Long.MIN_VALUE;

  private int leaderId = NO_LEADER;
  private boolean doubtsLeader;
  private int sentTo = NO_LEADER;

  private final SequenceNumbers numbers = new SequenceNumbers();
  private boolean lacksEpoch;
  private boolean acknowledged;
  private long acknowledgedMs;
  private long lostMs = Long.MIN_VALUE / 2;

  private String lastProblem = "";

  PartitionQueue(
      TopicQueue topic, TopicPartition partition, RetryBackoff backoff, RandomGenerator random) {
    this.topic = topic;
    this.partition = partition;
    this.pauses = backoff.or(FIRST_PAUSE_MS, MAX_PAUSE_MS).begin(random);
  }

  TopicQueue topic() {
    return topic;
  }

  TopicPartition partition() {
    return partition;
  }

  boolean isEmpty() {
    return waiting.isEmpty() && sent.isEmpty();
  }

  /** Number of batches that wait to be sent. */
  int backlog() {
    return waiting.size();
  }

  /** Whether a record wouldn't begin a new batch. */
  boolean hasRoomInBatch(QueuedRecord record, int maxBatchBytes, long nowMs) {
    Batch last = waiting.peekLast();
    return last != null && last.takes(record, maxBatchBytes, nowMs);
  }

  void add(QueuedRecord record, int maxBatchBytes, long nowMs) {
    if (!hasRoomInBatch(record, maxBatchBytes, nowMs)) {
      waiting.add(new Batch(this, nowMs));
    }
    waiting.getLast().add(record);
  }

  // ---- Where and when

  /** Negative when there is none. */
  int leaderId() {
    return leaderId;
  }

  boolean hasLeader() {
    return leaderId >= 0;
  }

  /**
   * Who leads the partition now.
   *
   * @param id negative when there is no leader
   */
  void onLeader(int id) {
    doubtsLeader = false;
    if (id != leaderId) {
      leaderId = id;
      pausedUntilMs = Long.MIN_VALUE; // The pause was for the former leader.
      if (passedOver == sent.size()) {
        takeBack(0); // What the former leader has refused says nothing about this one.
      }
    }
  }

  /** The topic was created again: its brokers take any first number of a producer. */
  void onNewTopic() {
    acknowledged = false;
  }

  /** An answer has told, or a missing one suggests, that another node leads the partition. */
  void doubtLeader() {
    doubtsLeader = true;
  }

  /** Whether the cluster should be asked who leads it. */
  boolean needsLeader() {
    return doubtsLeader || !hasLeader();
  }

  /** Whether its next batch has to wait for something else than time. */
  boolean isBlocked(long nowMs) {
    if (waiting.isEmpty() || recovering || needsLeader()) {
      return true;
    }
    int inFlight = sent.size() - passedOver;
    if (inFlight == 0) {
      return false;
    }
    // Requests to two nodes could overtake each other. What is repeated travels alone: behind it,
    // more batches could be stored than the broker compares with the next repetition.
    return sentTo != leaderId
        || repeating
        || waiting.getFirst().isClosed()
        || inFlight >= maxInFlight(nowMs);
  }

  private int maxInFlight(long nowMs) {
    return acknowledged && nowMs - acknowledgedMs < REMEMBERED_MS ? MAX_IN_FLIGHT : 1;
  }

  /** When its next batch may be sent. */
  long pausedUntilMs() {
    return pausedUntilMs;
  }

  /** When its next batch should be sent. */
  long dueMs(int lingerMs) {
    Batch first = waiting.getFirst();
    boolean full = waiting.size() > 1 || first.isClosed();
    return Math.max(pausedUntilMs, full ? Long.MIN_VALUE : first.createdMs() + lingerMs);
  }

  // ---- Sending

  /** Whether it can't send before there is another producer id than this one. */
  boolean needsOtherProducerId(long available) {
    return numbers.needOtherProducerId(available);
  }

  /** Its next batches belong to a transaction with this identity. */
  void adopt(ProducerIdentity identity) {
    if (numbers.adopt(identity)) {
      acknowledged = false;
      lacksEpoch = false;
      pausedUntilMs = Long.MIN_VALUE;
      pauses.reset();
    }
  }

  boolean isTransactional() {
    return numbers.isTransactional();
  }

  /** Whether the broker refuses its sequence numbers until the transaction is aborted. */
  boolean lacksEpoch() {
    return lacksEpoch;
  }

  /** Size of the next batch before compression. */
  int nextBytes() {
    return waiting.getFirst().sizeInBytes();
  }

  /** Merges full batches into the next batch, if more batches wait than can be in flight. */
  void maybeMerge(long roomBytes) {
    if (waiting.size() <= MAX_IN_FLIGHT) {
      return;
    }
    long maxBytes = Math.min(roomBytes, mergeLimit.bytes());
    Batch next = waiting.remove();
    while (waiting.size() > 1 && next.takesAll(waiting.getFirst(), maxBytes)) {
      next.addAll(waiting.remove());
    }
    waiting.addFirst(next);
  }

  /** Gives away the next batch, which leaves for the leader now. */
  Batch take(long availableProducerId, long nowMs) {
    Batch next = waiting.remove();
    repeating = next.isClosed();
    numbers.number(next, availableProducerId);
    next.leave(nowMs);
    sent.add(next);
    sentTo = leaderId;
    return next;
  }

  // ---- Answers

  /**
   * @return those before it that are stored, too, as only this answer tells
   */
  List<Batch> onStored(Batch batch, long nowMs) {
    batch.comeBack();
    // Brokers take numbers without gaps only.
    sent.subList(0, sent.indexOf(batch)).forEach(Batch::markStoredIfSent);
    List<Batch> before = List.copyOf(sent.subList(0, passedOver));
    sent.removeAll(before);
    passedOver = 0;
    sent.remove(batch);
    acknowledged = true;
    acknowledgedMs = nowMs;
    mergeLimit.onStored(batch.sizeInBytes(), nowMs - batch.sentMs());
    pauses.reset();
    lastProblem = "";
    settle(nowMs);
    return before;
  }

  /** The broker has taken a shortened batch, so it has never expected the later numbers. */
  void onGapBehind(Batch batch) {
    sent.subList(sent.indexOf(batch) + 1, sent.size()).forEach(Batch::markNotStored);
    waiting.forEach(Batch::markNotStored);
  }

  /** It wasn't stored now, but may be later. */
  void onRefused(Batch batch, String problem, long nowMs) {
    if (!recovering) { // Those behind it fail for the same reason.
      pausedUntilMs = nowMs + pauses.nextMs();
    }
    comeBack(batch, problem);
    settle(nowMs);
  }

  /** The leader doesn't know whether all replicas have stored it. */
  void onUnknown(Batch batch, String problem, long nowMs) {
    batch.markMaybeStored();
    onRefused(batch, problem, nowMs);
  }

  /** The connection broke before the answer came. */
  void onLost(Batch batch, String problem, long nowMs) {
    lostMs = nowMs;
    onUnknown(batch, problem, nowMs);
  }

  /** The broker expects other numbers, mostly because a batch before this one was refused. */
  void onOutOfSequence(Batch batch, String problem, long nowMs) {
    batch.markOutOfSequence();
    comeBack(batch, problem);
    settle(nowMs);
  }

  /** The broker refuses the size of a batch with several records. */
  void split(Batch batch, long nowMs) {
    mergeLimit.onTooLarge();
    replace(batch, batch.halves(), nowMs);
  }

  /** It can't be stored as it is: these batches, or none, take its place. */
  void replace(Batch batch, List<Batch> parts, long nowMs) {
    batch.comeBack();
    recovering = true;
    int place = sent.indexOf(batch);
    sent.remove(place);
    sent.addAll(place, parts);
    if (batch.isMaybeStored()) {
      sent.subList(0, place + parts.size()).forEach(Batch::markUndecidable);
    }
    settle(nowMs);
  }

  private void comeBack(Batch batch, String problem) {
    batch.comeBack();
    recovering = true;
    lastProblem = problem;
    mergeLimit.onFailed();
  }

  /** Once all are answered, puts those that weren't stored back into the queue. */
  private void settle(long nowMs) {
    if (!recovering || sent.stream().anyMatch(Batch::isInFlight)) {
      return;
    }
    recovering = false;
    dropAbandoned();
    boolean refused = passedOver < sent.size() && sent.get(passedOver).isOutOfSequence();
    if (refused && isNextMaybeStored()) {
      takeBack(passedOver + 1);
      return;
    }
    if (refused) {
      if (nowMs - lostMs >= LATE_MS) {
        beginEpoch(nowMs);
      } else {
        pausedUntilMs = nowMs + pauses.nextMs();
      }
    }
    takeBack(0);
  }

  /** Whether the batch behind the refused one can tell more about it. */
  private boolean isNextMaybeStored() {
    int next = passedOver + 1;
    Batch behind = next < sent.size() ? sent.get(next) : waiting.peekFirst();
    return sent.get(passedOver).isMaybeStored()
        && behind != null
        && behind.isNumbered()
        && behind.isMaybeStored();
  }

  /** Puts what was sent back into the queue, but for the first ones, which are passed over. */
  private void takeBack(int first) {
    passedOver = first;
    for (int i = sent.size() - 1; i >= first; i--) {
      waiting.addFirst(sent.remove(i));
    }
  }

  private void dropAbandoned() {
    passedOver -= (int) sent.subList(0, passedOver).stream().filter(Batch::isAbandoned).count();
    sent.removeIf(Batch::isAbandoned);
  }

  private void beginEpoch(long nowMs) {
    if (numbers.isTransactional()) {
      lacksEpoch = true;
      return;
    }
    if (!acknowledged) {
      pausedUntilMs = nowMs + pauses.nextMs(); // The last epoch was in vain.
    }
    sent.forEach(Batch::forgetNumbers);
    waiting.forEach(Batch::forgetNumbers);
    acknowledged = false;
    numbers.beginEpoch();
  }

  // ---- Time

  /** Removes and returns the batches whose time began at this time or before. */
  List<Batch> expire(long startedMs) {
    List<Batch> expired = new ArrayList<>();
    for (Batch batch : sent) {
      if (!batch.isAbandoned() && batch.startedMs() <= startedMs) {
        if (batch.isInFlight()) {
          batch.markMaybeStored();
        }
        batch.abandon();
        expired.add(batch);
      }
    }
    if (passedOver == sent.size()) {
      dropAbandoned();
    }
    while (!waiting.isEmpty() && waiting.getFirst().startedMs() <= startedMs) {
      expired.add(waiting.remove());
    }
    return expired;
  }

  /** When the time of its oldest batch began. */
  long oldestStartedMs() {
    for (Batch batch : sent) {
      if (!batch.isAbandoned()) {
        return batch.startedMs();
      }
    }
    return waiting.isEmpty() ? Long.MAX_VALUE : waiting.getFirst().startedMs();
  }

  /** Why the last batch was refused; empty when it wasn't. */
  String lastProblem() {
    return lastProblem;
  }
}
