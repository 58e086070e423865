package io.gofka.mirror.copy;

import io.gofka.client.connection.TopicLayout;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.fetch.RawFetcher;
import io.gofka.client.fetch.SessionFetcher;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.mirror.copy.CopyStep.Fetch;
import io.gofka.mirror.copy.CopyStep.FindRange;
import io.gofka.mirror.copy.CopyStep.SourceLeader;
import io.gofka.mirror.copy.SourceLogs.Purpose;
import io.gofka.protocol.message.FetchResponse.PartitionData;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Carries out steps at the source, with one fetch in flight for each of its brokers. A {@link
 * TrailingGap} is confirmed by a second fetch on another connection, so that the long wait of this
 * fetch delays no other partition.
 */
public final class SourceSteps {
  /** For all ordinary fetches in flight together; a single larger batch comes all the same. */
  private static final int MAX_FETCHED_BYTES = 32 * 1024 * 1024;

  private static final int LONG_WAIT_MS = 500;

  /** After a pause, a throttled mirror may catch up on this much time. */
  private static final long THROTTLE_CREDIT_MS = 1_000;

  /** One broker of the source. */
  private final class Node {
    private final SourceLogs.Session fetcher;
    private final SourceLogs.Session gapFetcher;
    private final OversizedBatches oversized;

    /** Partitions that got records come back last, so a full answer starves no other. */
    private final List<PendingStep> waiting = new ArrayList<>();

    private final List<PendingStep> waitingGaps = new ArrayList<>();
    private final List<MirroredPartition> answered = new ArrayList<>();
    private boolean isFetching;
    private boolean isConfirmingGaps;

    /** Since this time, at least one partition in {@code answered} has been writing. */
    private long writingSinceMs;

    Node(int nodeId) {
      fetcher = source.openSession(nodeId, Purpose.RECORDS);
      gapFetcher = source.openSession(nodeId, Purpose.GAP_CONFIRMATION);
      var searcher = source.openSession(nodeId, Purpose.OVERSIZED_SEARCH);
      oversized =
          new OversizedBatches(
              steps ->
                  searcher.fetch(
                      steps.stream().map(SourceSteps::from).toList(), MirrorFetcher.TICK_MS, 1));
    }

    boolean isIdle() {
      return !isFetching
          && !isConfirmingGaps
          && waiting.isEmpty()
          && waitingGaps.isEmpty()
          && oversized.isIdle();
    }

    void enqueue(PendingStep pending) {
      (((Fetch) pending.step()).confirmsGap() ? waitingGaps : waiting).add(pending);
    }
  }

  private final SourceLogs source;
  private final Clock clock;
  private final Runnable onAnswered;
  private final Map<Integer, Node> nodes = new HashMap<>();
  private long throttleBytesPerSecond = MirrorImage.NO_THROTTLE;
  private double throttledUntilMs = Double.NEGATIVE_INFINITY;

  public SourceSteps(SourceLogs source, Clock clock, Runnable onAnswered) {
    this.source = source;
    this.clock = clock;
    this.onAnswered = onAnswered;
  }

  /** Fetches wait for {@link #maybeFetch}. */
  public void carryOut(List<PendingStep> steps, MirrorImage mirror) {
    findLeaders(PendingStep.ofKind(CopyStep.FindLeader.class, steps), mirror);
    PendingStep.groups(
            PendingStep.ofKind(FindRange.class, steps),
            pending -> ((FindRange) pending.step()).leader().nodeId())
        .values()
        .forEach(this::findRanges);
    for (PendingStep pending : PendingStep.ofKind(Fetch.class, steps)) {
      int nodeId = ((Fetch) pending.step()).leader().nodeId();
      nodes.computeIfAbsent(nodeId, Node::new).enqueue(pending);
    }
  }

  private void findLeaders(List<PendingStep> steps, MirrorImage mirror) {
    if (steps.isEmpty()) {
      return;
    }
    Future<String> checked =
        source.clusterId().map(found -> requireSource(found, mirror.sourceClusterId()));
    PendingStep.groups(steps, pending -> pending.id().topic())
        .forEach(
            (topic, some) ->
                checked
                    .compose(same -> source.layout(topic))
                    .onSuccess(layout -> some.forEach(pending -> onLayout(pending, layout)))
                    .onFailure(cause -> some.forEach(pending -> onNoLayout(pending, cause)))
                    .onComplete(result -> onAnswered.run()));
  }

  /** Another cluster at the source's address pauses the mirror; it must not stop any topic. */
  private static String requireSource(String found, String clusterId) {
    if (!clusterId.equals(found)) {
      throw new ApiException(
          ErrorCode.INCONSISTENT_CLUSTER_ID,
          "The source's address leads to cluster " + found + ", not " + clusterId + ".");
    }
    return found;
  }

  private void onLayout(PendingStep pending, TopicLayout topic) {
    if (pending.id().partition() >= topic.partitions().size()) {
      pending.rules().onTopicMissing(clock.nowMs());
      return;
    }
    PartitionLayout layout = topic.partitions().get(pending.id().partition());
    if (layout.hasLeader()) {
      var leader = new SourceLeader(layout.leaderId(), layout.leaderEpoch(), topic.id());
      pending.rules().onLeader(leader, clock.nowMs());
    } else {
      pending.fail(pending.atSource() + " has no leader at the source.");
    }
  }

  private void onNoLayout(PendingStep pending, Throwable cause) {
    if (cause instanceof ApiException refused
        && refused.errorCode() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
      pending.rules().onTopicMissing(clock.nowMs());
    } else {
      pending.fail(cause);
    }
  }

  private void findRanges(List<PendingStep> steps) {
    List<TopicPartition> partitions = steps.stream().map(PendingStep::atSource).toList();
    Future<Map<TopicPartition, Long>> starts = source.earliest(partitions);
    starts
        .compose(found -> source.latest(partitions))
        .onSuccess(
            ends -> {
              for (PendingStep pending : steps) {
                long start = starts.result().get(pending.atSource());
                pending.rules().onRange(start, ends.get(pending.atSource()), clock.nowMs());
              }
            })
        .onFailure(cause -> steps.forEach(pending -> pending.fail(cause)))
        .onComplete(result -> onAnswered.run());
  }

  /**
   * Sends the next fetch to a broker when the records of its last answer are appended. An earlier
   * fetch would lack the partitions that are still appending, and they would have to wait for its
   * answer. If the appends last a whole tick, the fetch is sent without these partitions, and waits
   * only one tick at the source.
   */
  public void maybeFetch(MirrorImage mirror, boolean isTick) {
    if (mirror.throttleBytesPerSecond() != throttleBytesPerSecond) {
      throttleBytesPerSecond = mirror.throttleBytesPerSecond();
      throttledUntilMs = Double.NEGATIVE_INFINITY;
    }
    // A broker that has left the source must not keep its share of the bytes in flight.
    nodes.entrySet().removeIf(node -> !source.knows(node.getKey()) && node.getValue().isIdle());
    for (Node node : nodes.values()) {
      node.oversized.maybeFetch(clock.nowMs());
      maybeConfirmGaps(node);
      node.waiting.removeIf(pending -> !pending.rules().awaits(pending.step()));
      if (node.isFetching || node.waiting.isEmpty() || clock.nowMs() < throttledUntilMs) {
        continue;
      }
      if (node.answered.stream().noneMatch(MirroredPartition::isWriting)) {
        fetch(node, LONG_WAIT_MS);
      } else if (isTick && clock.nowMs() - node.writingSinceMs >= MirrorFetcher.TICK_MS) {
        fetch(node, MirrorFetcher.TICK_MS);
      }
    }
  }

  private void fetch(Node node, int maxWaitMs) {
    List<PendingStep> steps = List.copyOf(node.waiting);
    node.waiting.clear();
    node.isFetching = true;
    node.fetcher
        .fetch(steps.stream().map(SourceSteps::from).toList(), maxWaitMs, maxBytesPerFetch())
        .onSuccess(answers -> onAnswers(node, steps, answers))
        .onFailure(cause -> node.oversized.onFailed(steps, cause, clock.nowMs()))
        .onComplete(
            result -> {
              node.isFetching = false;
              onAnswered.run();
            });
  }

  private int maxBytesPerFetch() {
    // A larger answer than a second's worth would be followed by a long pause.
    long maxBytes =
        throttleBytesPerSecond == MirrorImage.NO_THROTTLE
            ? MAX_FETCHED_BYTES
            : Math.min(MAX_FETCHED_BYTES, throttleBytesPerSecond);
    return (int) Math.max(1, maxBytes / nodes.size());
  }

  private void maybeConfirmGaps(Node node) {
    node.waitingGaps.removeIf(pending -> !pending.rules().awaits(pending.step()));
    if (node.isConfirmingGaps || node.waitingGaps.isEmpty() || clock.nowMs() < throttledUntilMs) {
      return;
    }
    List<PendingStep> steps = List.copyOf(node.waitingGaps);
    node.waitingGaps.clear();
    node.isConfirmingGaps = true;
    node.gapFetcher
        .fetch(
            steps.stream().map(SourceSteps::from).toList(),
            RawFetcher.GAP_WAIT_MS,
            maxBytesPerFetch())
        .compose(answers -> withoutDoubtfulGaps(steps, answers))
        .onSuccess(answers -> onAnswers(node, steps, answers))
        .onFailure(cause -> node.oversized.onFailed(steps, cause, clock.nowMs()))
        .onComplete(
            result -> {
              node.isConfirmingGaps = false;
              onAnswered.run();
            });
  }

  /** Leaves out the empty answers that prove no gap, and fails the steps in tiered storage. */
  private Future<Map<TopicPartition, PartitionData>> withoutDoubtfulGaps(
      List<PendingStep> steps, Map<TopicPartition, PartitionData> answers) {
    Map<TopicPartition, PartitionData> kept = new HashMap<>(answers);
    kept.values()
        .removeIf(it -> it.errorCode() == ErrorCode.NONE.code() && !records(it).isReadable());
    if (!kept.isEmpty() || answers.isEmpty()) {
      return Future.succeededFuture(kept); // Records, an error or a quota have ended the wait.
    }
    return source
        .earliestLocal(steps.stream().map(PendingStep::atSource).toList())
        .map(
            localStarts -> {
              kept.putAll(answers);
              for (PendingStep pending : steps) {
                long offset = ((Fetch) pending.step()).offset();
                if (offset < localStarts.get(pending.atSource())) {
                  kept.remove(pending.atSource());
                  pending.fail(
                      "The source doesn't send offset %s of %s. Check its tiered storage."
                          .formatted(offset, pending.atSource()));
                }
              }
              return kept;
            });
  }

  private static SessionFetcher.From from(PendingStep pending) {
    Fetch fetch = (Fetch) pending.step();
    return new SessionFetcher.From(
        pending.atSource(), fetch.leader().topicId(), fetch.leader().epoch(), fetch.offset());
  }

  private void onAnswers(
      Node node, List<PendingStep> steps, Map<TopicPartition, PartitionData> answers) {
    long nowMs = clock.nowMs();
    node.answered.removeIf(rules -> !rules.isWriting());
    if (node.answered.isEmpty()) {
      node.writingSinceMs = nowMs;
    }
    steps.forEach(pending -> node.answered.add(pending.rules()));
    long bytes = 0;
    for (PendingStep pending : steps) {
      PartitionData answer = answers.get(pending.atSource());
      if (answer == null) {
        node.enqueue(pending);
      } else if (answer.errorCode() == ErrorCode.NONE.code()) {
        ByteBuf records = records(answer);
        bytes += records.readableBytes();
        pending.rules().onFetched(answer.logStartOffset(), answer.highWatermark(), records, nowMs);
      } else if (answer.errorCode() == ErrorCode.OFFSET_OUT_OF_RANGE.code()) {
        pending.rules().onOutOfRange();
      } else {
        ErrorCode error = ErrorCode.of(answer.errorCode());
        pending.fail("The source answers " + error + " for " + pending.atSource() + ".");
      }
    }
    if (throttleBytesPerSecond != MirrorImage.NO_THROTTLE) {
      throttledUntilMs =
          Math.max(throttledUntilMs, (double) (nowMs - THROTTLE_CREDIT_MS))
              + 1_000.0 * bytes / throttleBytesPerSecond;
    }
  }

  static ByteBuf records(PartitionData answer) {
    return answer.records() == null ? Unpooled.EMPTY_BUFFER : (ByteBuf) answer.records().part();
  }

  public Future<Void> close() {
    return source.close();
  }
}
