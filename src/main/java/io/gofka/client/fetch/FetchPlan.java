package io.gofka.client.fetch;

import io.gofka.client.GofkaException;
import io.gofka.client.connection.RetryBackoff;
import io.gofka.client.fetch.FetchSession.Wanted;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.FetchResponse.PartitionData;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides which partitions are fetched next, and from which nodes. Without I/O or clock: its owner
 * passes in each event with the monotonic time, and sends what {@link #next} returns.
 *
 * <p>A node waits for new records before it answers. Partitions that get room meanwhile would have
 * to wait, too, though their records are there; so a node can have a second request, on another
 * connection, that waits only shortly. Each partition is in one request at most. Partitions that
 * are behind share both requests, so that the node prepares an answer while the client reads the
 * other answer.
 *
 * <p>A node fills its answer in the order of the request, and only the first partition with records
 * gets a batch that is larger than what was asked for (KIP-74). So the partitions that have had
 * records most recently are named last.
 */
final class FetchPlan {
  /** How long the second request to a node waits for records. */
  static final int SHORT_WAIT_MS = 20;

  /**
   * Where a partition can be fetched.
   *
   * @param topicId zero when the cluster is older than topic ids
   */
  record Leader(int nodeId, int leaderEpoch, UUID topicId) {}

  /** A partition within a request. */
  record Part(PartitionFetch fetch, Wanted wanted) {}

  /**
   * A request to send.
   *
   * @param isSecond whether it needs the node's second connection
   * @param isIdle whether the node has nothing more of any partition, as far as known
   * @param maxBytes of all partitions in the answer
   * @param readerMs how long the reader had held the loop when the request was made
   */
  record Ask(
      int nodeId,
      boolean isSecond,
      boolean isIdle,
      int maxBytes,
      long askedAtMs,
      long readerMs,
      Map<TopicPartition, Part> parts) {
    List<Wanted> wanted() {
      return parts.values().stream().map(Part::wanted).toList();
    }

    /** Zero among them when the metadata lacks one. */
    Set<UUID> topicIds() {
      return parts.values().stream()
          .map(part -> part.wanted().topicId())
          .collect(Collectors.toSet());
    }
  }

  /** An event and its partition at that time: the event is void after a seek. */
  record Outcome(PartitionFetch fetch, FetchEvent event) {}

  private final FetchSettings settings;
  private final RetryBackoff backoff;
  private final Map<TopicPartition, PartitionFetch> partitions = new HashMap<>();
  private final Set<PartitionFetch> wanted = new LinkedHashSet<>();
  private final Set<PartitionFetch> awaited = new HashSet<>();
  private final Map<Integer, Ask> first = new HashMap<>();
  private final Map<Integer, Ask> second = new HashMap<>();
  private final List<Outcome> late = new ArrayList<>();
  private final AnswerBytes answerBytes;
  private long bufferedBytes;
  private long lastTurn;
  private long readerMs;

  FetchPlan(FetchSettings settings, RetryBackoff backoff) {
    this.settings = settings;
    this.backoff = backoff;
    this.answerBytes = new AnswerBytes(settings.maxBytes());
  }

  /** Begins with a partition, or goes on there; what was fetched of it before is dropped. */
  void seek(TopicPartition partition, long offset) {
    seek(partition, offset, new FetchedLog());
  }

  /**
   * @param log what was read before, as far as known
   */
  void seek(TopicPartition partition, long offset, FetchedLog log) {
    remove(partition);
    // A new object: an answer to what was asked before belongs to the old one.
    PartitionFetch fetch = new PartitionFetch(partition, offset, log, settings, backoff);
    partitions.put(partition, fetch);
    wanted.add(fetch);
  }

  void remove(TopicPartition partition) {
    PartitionFetch fetch = partitions.remove(partition);
    if (fetch != null) {
      wanted.remove(fetch);
      awaited.remove(fetch);
      bufferedBytes -= fetch.buffer().bytes();
      fetch.stop();
    }
  }

  void clear() {
    List.copyOf(partitions.keySet()).forEach(this::remove);
  }

  /** Until it gets records, it is fetched also without room. Returns whether that is new. */
  boolean waitFor(TopicPartition partition) {
    return awaited.add(fetch(partition));
  }

  long position(TopicPartition partition) {
    return fetch(partition).buffer().position();
  }

  private PartitionFetch fetch(TopicPartition partition) {
    PartitionFetch fetch = partitions.get(partition);
    if (fetch == null) {
      throw new IllegalStateException(partition + " isn't fetched");
    }
    return fetch;
  }

  /** The next record; null when none has been fetched, or when the next batch is damaged. */
  StoredRecord take(TopicPartition partition) {
    StoredRecord[] taken = new StoredRecord[1];
    take(
        partition,
        record -> {
          taken[0] = record;
          return false;
        });
    return taken[0];
  }

  /**
   * Takes one record after the other.
   *
   * @param target returns whether it wants more
   * @return false when all that was fetched is taken
   */
  boolean take(TopicPartition partition, Predicate<StoredRecord> target) {
    PartitionFetch fetch = fetch(partition);
    PartitionBuffer buffer = fetch.buffer();
    int before = buffer.bytes();
    StoredRecord record = null;
    try {
      do {
        record = buffer.take();
      } while (record != null && target.test(record));
    } catch (GofkaException.BadData damage) {
      fetch.stop();
      wanted.remove(fetch);
      late.add(new Outcome(fetch, new FetchEvent.Failed(partition, damage)));
    }
    int taken = before - buffer.bytes();
    if (taken != 0) {
      bufferedBytes -= taken;
      want(fetch);
    }
    return record != null;
  }

  /** What has been found out since the last call, other than from answers. */
  List<Outcome> lateOutcomes() {
    List<Outcome> all = List.copyOf(late);
    late.clear();
    return all;
  }

  /** False when the partition has been removed or moved elsewhere since. */
  boolean isCurrent(Outcome outcome) {
    return isCurrent(outcome.fetch());
  }

  boolean isCurrent(PartitionFetch fetch) {
    return partitions.get(fetch.partition()) == fetch;
  }

  private void want(PartitionFetch fetch) {
    if (fetch.isWanted()) {
      wanted.add(fetch);
    }
  }

  /** Whether {@link #next} or {@link #lateOutcomes} may return something. */
  boolean hasNews() {
    return (hasRoom() && !wanted.isEmpty()) || !late.isEmpty();
  }

  /** Whether a partition that is behind has room for more. */
  boolean wantsBacklog() {
    return wanted.stream().anyMatch(PartitionFetch::isBehind);
  }

  private boolean hasRoom() {
    return bufferedBytes < settings.maxBytes();
  }

  /**
   * The requests to send now.
   *
   * @param leaders empty for a partition whose leader isn't known yet
   */
  List<Ask> next(long nowMs, Function<TopicPartition, Optional<Leader>> leaders) {
    if (!hasRoom() && awaited.isEmpty()) {
      return List.of();
    }
    Map<Integer, Map<TopicPartition, Part>> byNode = new TreeMap<>();
    List<PartitionFetch> inTurn = new ArrayList<>(wanted);
    if (!hasRoom()) {
      inTurn.retainAll(awaited);
    }
    inTurn.sort(Comparator.comparingLong(PartitionFetch::servedTurn));
    for (PartitionFetch fetch : inTurn) {
      Optional<Leader> leader =
          fetch.retryAtMs() <= nowMs ? leaders.apply(fetch.partition()) : Optional.empty();
      if (leader.isPresent() && fetch.isSameTopic(leader.get().topicId())) {
        byNode
            .computeIfAbsent(fetch.node(leader.get().nodeId(), nowMs), id -> new LinkedHashMap<>())
            .put(fetch.partition(), new Part(fetch, wanted(fetch, leader.get())));
      } else if (leader.isPresent()) {
        fetch.onOtherTopic().ifPresent(event -> late.add(new Outcome(fetch, event)));
      }
    }
    wanted.removeIf(fetch -> !fetch.isWanted());
    List<Ask> asks = new ArrayList<>();
    byNode.forEach(
        (node, parts) -> {
          boolean areBothFree = !first.containsKey(node) && !second.containsKey(node);
          Map<TopicPartition, Part> half = areBothFree ? removeHalfOfBehind(parts) : Map.of();
          ask(node, parts, nowMs).ifPresent(asks::add);
          if (!half.isEmpty()) {
            ask(node, half, nowMs).ifPresent(asks::add);
          }
        });
    return asks;
  }

  /** Removes and returns every second partition that is behind. */
  private static Map<TopicPartition, Part> removeHalfOfBehind(Map<TopicPartition, Part> parts) {
    List<Part> behind = parts.values().stream().filter(part -> part.fetch().isBehind()).toList();
    Map<TopicPartition, Part> half = new LinkedHashMap<>();
    for (int i = 1; i < behind.size(); i += 2) {
      TopicPartition partition = behind.get(i).fetch().partition();
      half.put(partition, parts.remove(partition));
    }
    return half;
  }

  /** Without room, only a little is asked for. */
  private Wanted wanted(PartitionFetch fetch, Leader leader) {
    return new Wanted(
        fetch.partition(),
        leader.topicId(),
        fetch.offset(),
        hasRoom() ? fetch.askBytes() : Math.min(fetch.askBytes(), PartitionFetch.FIRST_BYTES),
        leader.leaderEpoch(),
        fetch.fetchedEpoch());
  }

  private Optional<Ask> ask(int node, Map<TopicPartition, Part> parts, long nowMs) {
    Ask other = second.get(node);
    boolean isSecond = first.containsKey(node);
    // The second request ends soon: then all that is idle can wait in the first one together.
    if (isSecond ? other != null : other != null && other.isIdle()) {
      return Optional.empty();
    }
    boolean isIdle = parts.values().stream().allMatch(part -> part.fetch().isAtEnd());
    Ask ask = new Ask(node, isSecond, isIdle, answerBytes.limit(), nowMs, readerMs, parts);
    (isSecond ? second : first).put(node, ask);
    for (Part part : parts.values()) {
      wanted.remove(part.fetch());
      part.fetch().onAsked();
    }
    return Optional.of(ask);
  }

  /** When a partition can be tried again after a failure; empty when none waits for it. */
  Optional<Long> retryAtMs(long nowMs) {
    return wanted.stream()
        .map(PartitionFetch::retryAtMs)
        .filter(retryMs -> retryMs > nowMs)
        .min(Long::compare);
  }

  /** The reader has held the loop. That time says nothing about the distance to a node. */
  void onReaderBusy(long durationMs) {
    readerMs += durationMs;
  }

  /**
   * @param answers may lack partitions of which there is nothing new
   */
  List<Outcome> onAnswer(Ask ask, Map<TopicPartition, PartitionData> answers, long nowMs) {
    long tookMs = Math.max(0, nowMs - ask.askedAtMs() - (readerMs - ask.readerMs()));
    answerBytes.onAnswer(answers.values(), tookMs);
    boolean hadRoom = AnswerBytes.of(answers.values()) < ask.maxBytes() / 2;
    var reply = new PartitionFetch.Reply(nowMs, tookMs, hadRoom);
    return end(
        ask,
        fetch ->
            Optional.ofNullable(answers.get(fetch.partition()))
                .flatMap(answer -> fetch.onAnswer(answer, reply)));
  }

  /** The node has not answered, or with an error for all. */
  List<Outcome> onError(Ask ask, ErrorCode error, long nowMs) {
    answerBytes.onNoAnswer(nowMs - ask.askedAtMs());
    return end(ask, fetch -> fetch.onError(error, nowMs));
  }

  /** Asking again wouldn't help. */
  List<Outcome> onFailure(Ask ask, Throwable cause) {
    return end(ask, fetch -> fetch.onFailure(cause));
  }

  /** The new leader of a partition is known. */
  void retryNow(TopicPartition partition) {
    fetch(partition).retryNow();
  }

  private List<Outcome> end(Ask ask, Function<PartitionFetch, Optional<FetchEvent>> outcome) {
    (ask.isSecond() ? second : first).remove(ask.nodeId());
    List<Outcome> outcomes = new ArrayList<>();
    for (Part part : ask.parts().values()) {
      PartitionFetch fetch = part.fetch();
      fetch.onAskEnded();
      if (partitions.get(fetch.partition()) == fetch && !fetch.isStopped()) {
        int before = fetch.buffer().bytes();
        long offset = fetch.offset();
        outcome.apply(fetch).ifPresent(event -> outcomes.add(new Outcome(fetch, event)));
        if (fetch.offset() != offset) {
          fetch.onServed(++lastTurn);
          awaited.remove(fetch);
        }
        bufferedBytes += fetch.buffer().bytes() - before;
        want(fetch);
      }
    }
    return outcomes;
  }

  /** The leaders of partitions that {@link #next} would ask for can't be found. */
  List<Outcome> onLeaderless(Predicate<TopicPartition> which, ErrorCode error, long nowMs) {
    List<Outcome> outcomes = new ArrayList<>();
    for (PartitionFetch fetch : List.copyOf(wanted)) {
      if (which.test(fetch.partition()) && fetch.retryAtMs() <= nowMs) {
        fetch.onError(error, nowMs).ifPresent(event -> outcomes.add(new Outcome(fetch, event)));
        if (!fetch.isWanted()) {
          wanted.remove(fetch);
        }
      }
    }
    return outcomes;
  }
}
