package io.gofka.mirror.copy;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.NodeConnections;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.fetch.OffsetLookup;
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
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.FetchResponse.PartitionData;
import io.gofka.protocol.message.MetadataRequest;
import io.gofka.protocol.message.MetadataResponse;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Carries out steps at the source, with one fetch in flight for each of its brokers. Gaps are
 * confirmed by a second fetch on another connection, so that its long wait holds up no other
 * partition.
 */
final class SourceSteps {
  /** For all ordinary fetches in flight together; a single larger batch comes all the same. */
  private static final int MAX_FETCHED_BYTES = 32 * 1024 * 1024;

  private static final int LONG_WAIT_MS = 500;

  /** After a pause, a throttled mirror may catch up on this much time. */
  private static final long THROTTLE_CREDIT_MS = 1_000;

  /** One broker of the source. */
  private final class Node {
    private final SessionFetcher fetcher;
    private final SessionFetcher gapFetcher;
    private final OversizedBatches oversized;

    /** Partitions that got records come back last, so a full answer starves no other. */
    private final List<PendingStep> waiting = new ArrayList<>();

    private final List<PendingStep> waitingGaps = new ArrayList<>();
    private final List<MirroredPartition> answered = new ArrayList<>();
    private boolean isFetching;
    private boolean isConfirmingGaps;

    /** Since when one of the answered partitions has always been writing. */
    private long writingSinceMs;

    Node(int nodeId) {
      fetcher = new SessionFetcher(fetchConnections, nodeId);
      gapFetcher = new SessionFetcher(gapConnections, nodeId);
      var searcher = new SessionFetcher(searchConnections, nodeId);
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

  private final Cluster source;
  private final NodeConnections fetchConnections;
  private final NodeConnections otherConnections;
  private final NodeConnections searchConnections;
  private final NodeConnections gapConnections;
  private final Runnable onAnswered;
  private final Map<Integer, Node> nodes = new HashMap<>();
  private long throttleBytesPerSecond = MirrorImage.NO_THROTTLE;
  private double throttledUntilMs = Double.NEGATIVE_INFINITY;

  SourceSteps(Cluster source, Runnable onAnswered) {
    this.source = source;
    this.fetchConnections = source.connections();
    this.otherConnections = source.connections();
    this.searchConnections = source.connections();
    this.gapConnections = source.connections();
    this.onAnswered = onAnswered;
  }

  /** Fetches wait for {@link #maybeFetch}. */
  void carryOut(List<PendingStep> steps, MirrorImage mirror) {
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
    var noTopics = new MetadataRequest().topics(List.of());
    Future<MetadataResponse> checked =
        source
            .ask(new Call<>(ApiKey.METADATA, version -> noTopics, MetadataResponse.class))
            .map(metadata -> requireSource(metadata, mirror.sourceClusterId()));
    PendingStep.groups(steps, pending -> pending.id().topic())
        .forEach(
            (topic, some) ->
                checked
                    .compose(same -> source.refresh(topic))
                    .onSuccess(layout -> some.forEach(pending -> onLayout(pending, layout)))
                    .onFailure(cause -> some.forEach(pending -> onNoLayout(pending, cause)))
                    .onComplete(result -> onAnswered.run()));
  }

  /** Another cluster at the source's address pauses the mirror; its topics must stop none. */
  private static MetadataResponse requireSource(MetadataResponse metadata, String clusterId) {
    if (!clusterId.equals(metadata.clusterId())) {
      throw new ApiException(
          ErrorCode.INCONSISTENT_CLUSTER_ID,
          "The source's address leads to cluster "
              + metadata.clusterId()
              + ", not "
              + clusterId
              + ".");
    }
    return metadata;
  }

  private static void onLayout(PendingStep pending, TopicLayout topic) {
    if (pending.id().partition() >= topic.partitions().size()) {
      pending.rules().onTopicMissing(Clock.SYSTEM.nowMs());
      return;
    }
    PartitionLayout layout = topic.partitions().get(pending.id().partition());
    if (layout.hasLeader()) {
      var leader = new SourceLeader(layout.leaderId(), layout.leaderEpoch(), topic.id());
      pending.rules().onLeader(leader, Clock.SYSTEM.nowMs());
    } else {
      pending.fail(pending.atSource() + " has no leader at the source.");
    }
  }

  private static void onNoLayout(PendingStep pending, Throwable cause) {
    if (cause instanceof ApiException refused
        && refused.errorCode() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
      pending.rules().onTopicMissing(Clock.SYSTEM.nowMs());
    } else {
      pending.fail(cause);
    }
  }

  private void findRanges(List<PendingStep> steps) {
    OffsetLookup lookup = new OffsetLookup(source, false, Optional.of(otherConnections));
    List<TopicPartition> partitions = steps.stream().map(PendingStep::atSource).toList();
    Future<Map<TopicPartition, Long>> starts = lookup.earliest(partitions);
    starts
        .compose(found -> lookup.latest(partitions))
        .onSuccess(
            ends -> {
              for (PendingStep pending : steps) {
                long start = starts.result().get(pending.atSource());
                pending.rules().onRange(start, ends.get(pending.atSource()), Clock.SYSTEM.nowMs());
              }
            })
        .onFailure(cause -> steps.forEach(pending -> pending.fail(cause)))
        .onComplete(result -> onAnswered.run());
  }

  /**
   * A fetch that waits at the source would hold up partitions whose records are still being
   * appended. So it is sent without them only on a tick after they have taken a whole one, and then
   * waits only until the next.
   */
  void maybeFetch(MirrorImage mirror, boolean isTick) {
    if (mirror.throttleBytesPerSecond() != throttleBytesPerSecond) {
      throttleBytesPerSecond = mirror.throttleBytesPerSecond();
      throttledUntilMs = Double.NEGATIVE_INFINITY;
    }
    // A broker that has left the source must not keep its share of the bytes in flight.
    nodes.entrySet().removeIf(node -> !source.knows(node.getKey()) && node.getValue().isIdle());
    for (Node node : nodes.values()) {
      node.oversized.maybeFetch(Clock.SYSTEM.nowMs());
      maybeConfirmGaps(node);
      node.waiting.removeIf(pending -> !pending.rules().awaits(pending.step()));
      if (node.isFetching || node.waiting.isEmpty() || Clock.SYSTEM.nowMs() < throttledUntilMs) {
        continue;
      }
      if (node.answered.stream().noneMatch(MirroredPartition::isWriting)) {
        fetch(node, LONG_WAIT_MS);
      } else if (isTick && Clock.SYSTEM.nowMs() - node.writingSinceMs >= MirrorFetcher.TICK_MS) {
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
        .onFailure(cause -> node.oversized.onFailed(steps, cause, Clock.SYSTEM.nowMs()))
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
    if (node.isConfirmingGaps
        || node.waitingGaps.isEmpty()
        || Clock.SYSTEM.nowMs() < throttledUntilMs) {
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
        .onFailure(cause -> node.oversized.onFailed(steps, cause, Clock.SYSTEM.nowMs()))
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
    return new OffsetLookup(source, false, Optional.of(gapConnections))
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
    long nowMs = Clock.SYSTEM.nowMs();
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

  Future<Void> close() {
    return Future.join(
            fetchConnections.close(),
            otherConnections.close(),
            searchConnections.close(),
            gapConnections.close())
        .mapEmpty();
  }
}
