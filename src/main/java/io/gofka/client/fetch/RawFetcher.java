package io.gofka.client.fetch;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.NodeConnections;
import io.gofka.client.connection.Remedy;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.fetch.FetchSession.Wanted;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.FetchResponse;
import io.gofka.protocol.message.FetchResponse.PartitionData;
import io.gofka.protocol.record.RecordBatch;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/**
 * Fetches batches as they are stored, from the leader of one partition at a time. Confined to the
 * client's event loop.
 */
public final class RawFetcher {
  /** The wait of a fetch whose empty answer is taken for a gap, so that a slow read can end. */
  public static final int GAP_WAIT_MS = 5_000;

  private static final int MAX_BYTES = 4 * 1024 * 1024;
  private static final int MAX_WAIT_MS = 500;

  private final Cluster cluster;
  private final NodeConnections connections;
  private boolean isClosed;
  private int highestVersion = ApiKey.FETCH.highestVersion();

  /** The connections may be shared with others, and are closed with this. */
  public RawFetcher(Cluster cluster, NodeConnections connections) {
    this.cluster = cluster;
    this.connections = connections;
  }

  /**
   * At least one batch, from the one that contains the offset or follows it. For {@code
   * readCommitted} there is none if compaction has left no batch before the last stable offset. The
   * empty answer of a broker that throttles is never taken for the end: this asks again while it
   * may help, for the time-out of one request.
   *
   * <p>Fails with an {@link ApiException}, such as OFFSET_OUT_OF_RANGE, with a {@link
   * ClientException}, or as {@link RawBatches#of} does.
   *
   * @param offset below the high watermark; for {@code readCommitted} below the last stable offset
   */
  public Future<RawBatches> fetch(TopicPartition partition, long offset, boolean readCommitted) {
    return cluster.repeat(
        () ->
            cluster
                .topic(partition.topic())
                .compose(topic -> attempt(topic, partition, offset, readCommitted))
                .recover(
                    cause ->
                        cause instanceof ClientException failure && failure.kind().isTemporary()
                            ? cluster
                                .refresh(partition.topic())
                                .compose(refreshed -> Future.failedFuture(cause))
                            : Future.failedFuture(cause)));
  }

  private Future<RawBatches> attempt(
      TopicLayout topic, TopicPartition partition, long offset, boolean readCommitted) {
    return ask(topic, partition, offset, readCommitted, MAX_WAIT_MS)
        .compose(
            answer -> {
              RawBatches batches = RawBatches.of(partition, offset, answer);
              if (!batches.all().isEmpty()) {
                return Future.succeededFuture(batches);
              }
              ClientException empty =
                  new ClientException(
                      Kind.TIMED_OUT, "the leader of " + partition + " sends no offset " + offset);
              if (!readCommitted) {
                return Future.failedFuture(empty);
              }
              return ask(topic, partition, offset, false, GAP_WAIT_MS)
                  .compose(
                      uncommitted ->
                          isGap(partition, offset, answer.lastStableOffset(), uncommitted))
                  .compose(
                      isGap ->
                          isGap ? Future.succeededFuture(batches) : Future.failedFuture(empty));
            });
  }

  /** Whether the next batch belongs to an open transaction, or the log ends without a batch. */
  private Future<Boolean> isGap(
      TopicPartition partition, long offset, long lastStableOffset, PartitionData uncommitted) {
    List<RecordBatch> next = RawBatches.of(partition, offset, uncommitted).all();
    long nextOffset = next.isEmpty() ? uncommitted.highWatermark() : next.get(0).baseOffset();
    boolean looksLikeGap = lastStableOffset > offset && nextOffset >= lastStableOffset;
    if (!looksLikeGap || !next.isEmpty()) {
      return Future.succeededFuture(looksLikeGap);
    }
    // A read from tiered storage that takes too long is empty, too.
    return new OffsetLookup(cluster, false, Optional.of(connections))
        .earliestLocal(List.of(partition))
        .map(localStarts -> offset >= localStarts.get(partition));
  }

  private Future<PartitionData> ask(
      TopicLayout topic,
      TopicPartition partition,
      long offset,
      boolean readCommitted,
      int maxWaitMs) {
    if (isClosed) {
      return Future.failedFuture(new IllegalStateException("the fetcher is closed"));
    }
    PartitionLayout layout =
        cluster
            .partition(partition)
            .filter(PartitionLayout::hasLeader)
            .orElseThrow(() -> new ClientException(Kind.UNREACHABLE, partition + " has no leader"));
    FetchMessages messages =
        new FetchMessages(new FetchSettings(1, MAX_BYTES, maxWaitMs, MAX_BYTES, readCommitted, ""));
    Wanted wanted =
        new Wanted(
            partition,
            topic.id(),
            offset,
            MAX_BYTES,
            layout.leaderEpoch(),
            RecordBatch.NO_LEADER_EPOCH);
    Call<FetchResponse> call =
        new Call<>(
            ApiKey.FETCH,
            version ->
                messages.request(FetchSession.none(List.of(wanted)), maxWaitMs, MAX_BYTES, version),
            FetchResponse.class,
            maxWaitMs);
    return OldFormats.fetch(
            connections,
            layout.leaderId(),
            call.namingTopics(FetchMessages.FIRST_VERSION_WITH_TOPIC_IDS, List.of(topic.id()))
                .upTo(highestVersion))
        .map(
            response -> {
              check(partition, response.errorCode());
              PartitionData answer =
                  response.responses().stream()
                      .flatMap(each -> each.partitions().stream())
                      .findFirst()
                      .orElseGet(PartitionData::new); // A throttled answer names no partition.
              check(partition, answer.errorCode());
              if (answer.preferredReadReplica() >= 0) {
                highestVersion = FetchMessages.LAST_VERSION_WITHOUT_READ_REPLICAS;
                throw new ClientException(
                    Kind.UNREACHABLE, "the leader of " + partition + " names another replica");
              }
              return answer;
            });
  }

  private static void check(TopicPartition partition, short code) {
    ErrorCode error = ErrorCode.of(code);
    if (error != ErrorCode.NONE) {
      String message = partition + " can't be fetched: " + error;
      throw Remedy.of(ApiKey.FETCH, error).isTemporary()
          ? new ClientException(Kind.UNREACHABLE, message)
          : new ApiException(error, message);
    }
  }

  /** Fetches without an answer fail, and don't connect again. */
  public Future<Void> close() {
    isClosed = true;
    return connections.close();
  }
}
