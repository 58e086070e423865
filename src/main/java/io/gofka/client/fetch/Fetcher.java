package io.gofka.client.fetch;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.NodeConnections;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.fetch.FetchPlan.Ask;
import io.gofka.client.fetch.FetchPlan.Leader;
import io.gofka.client.fetch.FetchPlan.Outcome;
import io.gofka.client.fetch.FetchSession.Delta;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.FetchResponse;
import io.gofka.protocol.message.FetchResponse.PartitionData;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Fetches partitions, each from its own position, ahead of what is taken, up to a limit. Confined
 * to the client's event loop.
 *
 * <p>Owns connections and timers; {@link FetchPlan} decides what is fetched when.
 */
public final class Fetcher {
  private static final long NO_TIMER = -1;

  private final Cluster cluster;
  private final FetchSettings settings;
  private final FetchListener listener;
  private final FetchPlan plan;
  private final FetchMessages messages;
  private final NodeConnections connections;
  private final NodeConnections secondConnections;
  private final TruncationCheck truncations;
  private final Map<Integer, FetchSession> sessions = new HashMap<>();
  private final Set<String> lookedUp = new HashSet<>();
  private boolean isScheduled;
  private boolean isClosed;
  private long timer = NO_TIMER;

  public Fetcher(Cluster cluster, FetchSettings settings, FetchListener listener) {
    this.cluster = cluster;
    this.settings = settings;
    this.listener = listener;
    this.plan = new FetchPlan(settings, cluster.settings().backoff());
    this.messages = new FetchMessages(settings);
    this.connections = cluster.connections();
    this.secondConnections = cluster.connections();
    this.truncations = new TruncationCheck(secondConnections);
  }

  /** Begins with a partition, or goes on there; what was fetched of it before is dropped. */
  public void seek(TopicPartition partition, long offset) {
    plan.seek(partition, offset);
    schedule();
  }

  /**
   * The same with an offset of a certain log.
   *
   * @param log if the leader's has been truncated since, or belongs to another topic, the listener
   *     learns it. Is told what is fetched.
   */
  public void seek(TopicPartition partition, long offset, FetchedLog log) {
    plan.seek(partition, offset, log);
    schedule();
  }

  /** The next record of a partition; null when none has been fetched. */
  public StoredRecord take(TopicPartition partition) {
    StoredRecord record = plan.take(partition);
    if (plan.hasNews()) {
      schedule();
    }
    return record;
  }

  /**
   * Takes one record after the other.
   *
   * @param target returns whether it wants more
   * @return false when all that was fetched is taken
   */
  public boolean take(TopicPartition partition, Predicate<StoredRecord> target) {
    boolean hasMore = plan.take(partition, target);
    if (plan.hasNews()) {
      schedule();
    }
    return hasMore;
  }

  /**
   * The reader can't go on without the next records of this partition. They are fetched even while
   * the others fill all room.
   */
  public void waitFor(TopicPartition partition) {
    if (plan.waitFor(partition)) {
      schedule();
    }
  }

  /** Stops with a partition, and drops what was fetched of it. */
  public void remove(TopicPartition partition) {
    plan.remove(partition);
    truncations.forget(partition);
    if (plan.hasNews()) { // Others may have waited for its room.
      schedule();
    }
  }

  /** The offset that {@link #take} continues at, behind gaps and control records, too. */
  public long position(TopicPartition partition) {
    return plan.position(partition);
  }

  /** Sends requests once everything that happens in this turn of the event loop is known. */
  private void schedule() {
    if (!isScheduled && !isClosed) {
      isScheduled = true;
      cluster.loop().context().runOnContext(v -> sendNext());
    }
  }

  private void sendNext() {
    isScheduled = false;
    if (isClosed) {
      return;
    }
    long nowMs = Clock.SYSTEM.nowMs();
    Map<String, Future<TopicLayout>> unknown = new HashMap<>();
    Set<TopicPartition> leaderless = new HashSet<>();
    plan.next(nowMs, partition -> leader(partition, unknown, leaderless)).forEach(this::check);
    unknown.forEach(this::lookUp);
    handle(plan.onLeaderless(leaderless::contains, ErrorCode.LEADER_NOT_AVAILABLE, nowMs));
    handle(plan.lateOutcomes());
    plan.retryAtMs(nowMs).ifPresent(retryMs -> wakeUpAfter(retryMs - nowMs));
  }

  /**
   * Sends before the listener takes the last answer, so that the node works meanwhile. Partitions
   * without a known leader are left to {@link #sendNext}.
   */
  private void sendAhead(long nowMs) {
    Map<String, Future<TopicLayout>> unknown = new HashMap<>();
    Set<TopicPartition> leaderless = new HashSet<>();
    plan.next(nowMs, partition -> leader(partition, unknown, leaderless)).forEach(this::check);
  }

  private void wakeUpAfter(long ms) {
    cluster.loop().vertx().cancelTimer(timer);
    timer = cluster.loop().vertx().setTimer(Math.max(1, ms), id -> schedule());
  }

  private Optional<Leader> leader(
      TopicPartition partition,
      Map<String, Future<TopicLayout>> unknown,
      Set<TopicPartition> leaderless) {
    String name = partition.topic();
    if (lookedUp.contains(name)) {
      return Optional.empty();
    }
    Future<TopicLayout> topic = unknown.containsKey(name) ? unknown.get(name) : cluster.topic(name);
    if (!topic.succeeded()) {
      unknown.put(name, topic);
      return Optional.empty();
    }
    List<PartitionLayout> partitions = topic.result().partitions();
    int index = partition.partition();
    if (index >= partitions.size() || !partitions.get(index).hasLeader()) {
      leaderless.add(partition);
      return Optional.empty();
    }
    PartitionLayout known = partitions.get(index);
    return Optional.of(new Leader(known.leaderId(), known.leaderEpoch(), topic.result().id()));
  }

  private void lookUp(String topic, Future<TopicLayout> answer) {
    lookedUp.add(topic);
    answer.onComplete(
        result -> {
          lookedUp.remove(topic);
          if (isClosed) {
            return;
          }
          schedule();
          if (result.failed()) {
            ErrorCode error =
                result.cause() instanceof ApiException refused
                    ? refused.errorCode()
                    : ErrorCode.NETWORK_EXCEPTION;
            handle(
                plan.onLeaderless(
                    partition -> partition.topic().equals(topic), error, Clock.SYSTEM.nowMs()));
          }
        });
  }

  private void check(Ask ask) {
    Future<Map<TopicPartition, PartitionData>> check = truncations.run(ask);
    if (check.succeeded() && check.result().isEmpty()) {
      send(ask); // The usual case.
      return;
    }
    check.onComplete(
        result -> {
          if (isClosed) {
            return;
          }
          schedule();
          if (result.failed()) {
            onNoAnswer(ask, Optional.empty(), result.cause());
          } else {
            // Those without an answer are asked for again at once.
            handle(plan.onAnswer(ask, result.result(), Clock.SYSTEM.nowMs()));
          }
        });
  }

  private void send(Ask ask) {
    int waitMs =
        ask.isSecond()
            ? Math.min(FetchPlan.SHORT_WAIT_MS, settings.maxWaitMs())
            : settings.maxWaitMs();
    // Only what the node will wait for is worth a session: offsets that move are named anyway.
    Optional<FetchSession> session =
        ask.isIdle() && !ask.isSecond()
            ? Optional.of(sessions.computeIfAbsent(ask.nodeId(), id -> new FetchSession()))
            : Optional.empty();
    Delta delta =
        session
            .map(open -> open.next(ask.wanted()))
            .orElseGet(() -> FetchSession.none(ask.wanted()));
    OldFormats.fetch(
            ask.isSecond() ? secondConnections : connections,
            ask.nodeId(),
            new Call<>(
                    ApiKey.FETCH,
                    version -> {
                      truncations.onVersion(version);
                      return messages.request(delta, waitMs, ask.maxBytes(), version);
                    },
                    FetchResponse.class,
                    waitMs)
                .namingTopics(FetchMessages.FIRST_VERSION_WITH_TOPIC_IDS, ask.topicIds()))
        .onComplete(
            result -> {
              if (isClosed) {
                return;
              }
              schedule(); // First, so that a listener that fails doesn't end the fetching.
              if (result.succeeded()) {
                onAnswer(ask, session, result.result());
              } else {
                onNoAnswer(ask, session, result.cause());
              }
            });
  }

  private void onAnswer(Ask ask, Optional<FetchSession> session, FetchResponse response) {
    ErrorCode error = ErrorCode.of(response.errorCode());
    session.ifPresent(open -> open.onAnswer(error, response.sessionId()));
    long nowMs = Clock.SYSTEM.nowMs();
    if (error == ErrorCode.NONE) {
      FetchMessages.nodes(response).forEach(cluster::onNode);
      var outcomes = plan.onAnswer(ask, FetchMessages.answers(ask.wanted(), response), nowMs);
      if (plan.wantsBacklog()) {
        sendAhead(nowMs);
      }
      handle(outcomes);
      tellEnds(ask);
      plan.onReaderBusy(Clock.SYSTEM.nowMs() - nowMs);
    } else if (FetchSession.isLost(error)) {
      plan.onAnswer(ask, Map.of(), nowMs); // The next request begins a new session at once.
    } else {
      handle(plan.onError(ask, error, nowMs));
    }
  }

  /** In a session, the node leaves out the partitions whose ends are as before. */
  private void tellEnds(Ask ask) {
    for (FetchPlan.Part part : ask.parts().values()) {
      PartitionFetch fetch = part.fetch();
      if (fetch.knowsEnd() && plan.isCurrent(fetch)) {
        listener.onAnswered(
            fetch.partition(), fetch.endOffset(), fetch.highWatermark(), ask.askedAtMs());
      }
    }
  }

  private void onNoAnswer(Ask ask, Optional<FetchSession> session, Throwable cause) {
    session.ifPresent(FetchSession::onNoAnswer);
    boolean isLasting = cause instanceof ClientException failure && !failure.kind().isTemporary();
    handle(
        isLasting
            ? plan.onFailure(ask, cause)
            : plan.onError(ask, ErrorCode.NETWORK_EXCEPTION, Clock.SYSTEM.nowMs()));
  }

  /** The listener may seek, remove partitions, or close this at any call. */
  private void handle(List<Outcome> outcomes) {
    for (Outcome outcome : outcomes) {
      if (isClosed || !plan.isCurrent(outcome)) {
        continue;
      }
      FetchEvent event = outcome.event();
      TopicPartition partition = event.partition();
      switch (event) {
        case FetchEvent.Records _ -> listener.onRecords(partition);
        case FetchEvent.Passed _ -> listener.onPassed(partition);
        case FetchEvent.OutOfRange out -> listener.onOutOfRange(partition, out.offset());
        case FetchEvent.Truncated truncated ->
            listener.onTruncated(partition, truncated.offset(), truncated.endOffset());
        case FetchEvent.Failed failed -> listener.onFailure(partition, failed.cause());
        case FetchEvent.Moved moved -> {
          onMoved(moved);
          listener.onRetry(partition);
        }
      }
    }
  }

  private void onMoved(FetchEvent.Moved moved) {
    TopicPartition partition = moved.partition();
    if (moved.leaderId() >= 0
        && cluster.onLeader(partition, moved.leaderId(), moved.leaderEpoch())) {
      plan.retryNow(partition);
    } else if (!lookedUp.contains(partition.topic())) {
      lookUp(partition.topic(), cluster.refresh(partition.topic()));
    }
  }

  /** Drops what was fetched, and closes the connections. The listener isn't called any more. */
  public Future<Void> close() {
    isClosed = true;
    cluster.loop().vertx().cancelTimer(timer);
    plan.clear();
    return Future.join(connections.close(), secondConnections.close()).mapEmpty();
  }
}
