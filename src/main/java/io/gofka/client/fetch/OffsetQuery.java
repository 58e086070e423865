package io.gofka.client.fetch;

import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.Fault;
import io.gofka.client.connection.NodeConnections;
import io.gofka.client.connection.Remedy;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.ApiException;
import io.gofka.common.Backoff;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.ApiKey;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * One question about many partitions, sent to their leaders. Partitions whose leader has moved or
 * doesn't answer are asked for again, until all have answered or the time is over.
 */
final class OffsetQuery {
  /** Asks for the first offset. */
  static final long EARLIEST = -2;

  /** Asks for the first offset on the leader's own disk. */
  static final long EARLIEST_LOCAL = -4;

  /** Asks for the end. */
  static final long LATEST = -1;

  /** The answer when no record is as late as the given time. */
  static final long NO_OFFSET = -1;

  private static final int RETRY_MS = 50;
  private static final int MAX_RETRY_MS = 1_000;

  /** How long a leader is to wait for a bucket, if its partitions may be left out. */
  private static final int UNREADABLE_AFTER_MS = 5_000;

  /** Time for all attempts, in time-outs of one request: one node that hangs may cost the first. */
  private static final int MAX_TIMEOUTS = 2;

  private final Cluster cluster;
  private final NodeConnections connections;
  private final long timestamp;
  private final boolean readCommitted;
  private final long deadlineMs;
  private final Backoff pauses;
  private final Set<TopicPartition> open;
  private final Map<TopicPartition, Long> found = new HashMap<>();
  private final Map<TopicPartition, Long> timestampsMs = new HashMap<>();
  private final Map<TopicPartition, Long> refusedSinceMs = new HashMap<>();
  private final Set<String> moved = new HashSet<>();
  private final Optional<Consumer<Fault>> onFault;
  private boolean hasMissedLeaders;
  private boolean skipsUnreadable;
  private Throwable lastFailure =
      new ClientException(Kind.TIMED_OUT, "the leaders have not told their offsets in time");

  /**
   * @param timestamp ms since 1970, or one of the constants above
   * @param onFault throws, or lets the query go on without the fault's partitions; empty to wait
   *     until a fault is over
   */
  OffsetQuery(
      Cluster cluster,
      NodeConnections connections,
      Collection<TopicPartition> partitions,
      long timestamp,
      boolean readCommitted,
      Optional<Consumer<Fault>> onFault) {
    this.onFault = onFault;
    this.cluster = cluster;
    this.pauses = cluster.retryPauses(RETRY_MS, MAX_RETRY_MS);
    this.connections = connections;
    this.open = new HashSet<>(partitions);
    this.timestamp = timestamp;
    this.readCommitted = readCommitted;
    this.deadlineMs =
        Clock.SYSTEM.nowMs() + (long) MAX_TIMEOUTS * cluster.settings().requestTimeoutMs();
  }

  /** An offset for each partition. */
  Future<Map<TopicPartition, Long>> run() {
    return layouts()
        .compose(known -> askLeaders())
        .compose(
            asked -> {
              if (open.isEmpty()) {
                return Future.succeededFuture(found);
              }
              cluster.faults().onRetry(lastFailure);
              long pauseMs = pauses.nextMs();
              return Clock.SYSTEM.nowMs() + pauseMs < deadlineMs
                  ? cluster.pause(pauseMs).compose(over -> run())
                  : Future.failedFuture(lastFailure);
            });
  }

  /** The same, without the partitions whose leader answers that it can't read its records. */
  Future<Map<TopicPartition, Long>> runWhereReadable() {
    skipsUnreadable = true;
    return run();
  }

  /** Of the records that {@link #run} has found by their time. */
  Map<TopicPartition, Long> timestampsMs() {
    return timestampsMs;
  }

  private Future<?> layouts() {
    Set<String> topics = new HashSet<>();
    open.forEach(partition -> topics.add(partition.topic()));
    List<Future<TopicLayout>> known = new ArrayList<>();
    for (String topic : topics) {
      known.add(moved.remove(topic) ? cluster.refresh(topic) : cluster.topic(topic));
    }
    return Future.all(known);
  }

  private Future<?> askLeaders() {
    Map<Integer, List<PartitionLayout>> byLeader = new TreeMap<>();
    List<PartitionLayout> offline = new ArrayList<>();
    for (TopicPartition partition : open) {
      Optional<PartitionLayout> layout = cluster.partition(partition);
      if (layout.isEmpty()) {
        onError(partition, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
      } else if (!layout.get().hasLeader()) {
        onError(partition, ErrorCode.LEADER_NOT_AVAILABLE);
        offline.add(layout.get());
      } else {
        byLeader
            .computeIfAbsent(layout.get().leaderId(), id -> new ArrayList<>())
            .add(layout.get());
      }
    }
    // The first round may use outdated metadata.
    if (!offline.isEmpty() && hasMissedLeaders) {
      skip(Fault.noLeader(offline));
    }
    hasMissedLeaders = !offline.isEmpty();
    List<Future<?>> answers = new ArrayList<>();
    byLeader.forEach((leader, layouts) -> answers.add(ask(leader, layouts)));
    return Future.all(answers);
  }

  private void skip(Fault fault) {
    onFault.ifPresent(
        handler -> {
          handler.accept(fault);
          open.removeAll(fault.partitions());
        });
  }

  /** Fails only when asking again wouldn't help. */
  private Future<?> ask(int leader, List<PartitionLayout> layouts) {
    Map<TopicPartition, Integer> epochs = new LinkedHashMap<>();
    layouts.forEach(layout -> epochs.put(layout.partition(), layout.leaderEpoch()));
    int waitMs = skipsUnreadable ? UNREADABLE_AFTER_MS : bucketWaitMs();
    return new LeaderOffsets.Question(
            epochs.keySet(), epochs::get, timestamp, readCommitted, waitMs)
        .ask(connections, leader)
        .map(
            answer -> {
              onAnswer(answer);
              return null;
            })
        .recover(
            cause -> {
              if (!(cause instanceof ClientException failure)
                  || !failure.kind().isTemporary()
                  || failure.fault().filter(it -> !it.partitions().isEmpty()).isPresent()) {
                return Future.failedFuture(cause);
              }
              lastFailure = cause;
              failure
                  .fault()
                  .ifPresent(
                      fault ->
                          skip(
                              fault.leading(
                                  layouts.stream().map(PartitionLayout::partition).toList())));
              layouts.forEach(layout -> moved.add(layout.partition().topic()));
              return Future.succeededFuture();
            });
  }

  private int bucketWaitMs() {
    int timeoutMs = cluster.settings().requestTimeoutMs();
    return onFault.isPresent() ? cluster.faults().patienceMs(timeoutMs) : timeoutMs;
  }

  private void onAnswer(LeaderOffsets answer) {
    answer
        .offsets()
        .forEach(
            (partition, offset) -> {
              if (open.remove(partition)) {
                found.put(partition, offset);
              }
            });
    timestampsMs.putAll(answer.timestampsMs());
    List<TopicPartition> unreadable = new ArrayList<>();
    answer
        .errors()
        .forEach(
            (partition, error) -> {
              if (skipsUnreadable && error == ErrorCode.KAFKA_STORAGE_ERROR) {
                open.remove(partition);
              } else {
                onError(partition, error);
                if (cluster.faults().isOn() && isLasting(partition, error)) {
                  unreadable.add(partition);
                }
              }
            });
    if (!unreadable.isEmpty()) {
      skip(Fault.unreadable(unreadable));
    }
  }

  /** A leader that waits for a lost object in the bucket keeps answering that it doesn't lead. */
  private boolean isLasting(TopicPartition partition, ErrorCode error) {
    if (error != ErrorCode.NOT_LEADER_OR_FOLLOWER) {
      return error == ErrorCode.KAFKA_STORAGE_ERROR;
    }
    long nowMs = Clock.SYSTEM.nowMs();
    return nowMs - refusedSinceMs.computeIfAbsent(partition, first -> nowMs) >= bucketWaitMs();
  }

  /**
   * @throws ApiException when asking again wouldn't help
   */
  private void onError(TopicPartition partition, ErrorCode error) {
    ApiException failure =
        new ApiException(error, "the offsets of " + partition + " can't be found: " + error);
    Remedy remedy = Remedy.of(ApiKey.LIST_OFFSETS, error);
    if (!remedy.isTemporary()) {
      throw failure;
    }
    if (remedy == Remedy.REFRESH_METADATA) {
      moved.add(partition.topic());
    }
    lastFailure = failure;
  }
}
