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

/**
 * Fetches batches as they are stored, from the leader of one partition at a time. Confined to the
 * client's event loop.
 */
public final class RawFetcher {
  private static final int MAX_BYTES = 4 * 1024 * 1024;
  private static final int MAX_WAIT_MS = 500;

  private final Cluster cluster;
  private final NodeConnections connections;
  private boolean isClosed;

  /** The connections may be shared with others, and are closed with this. */
  public RawFetcher(Cluster cluster, NodeConnections connections) {
    this.cluster = cluster;
    this.connections = connections;
  }

  /**
   * At least one batch, from the one that contains the offset or follows it. An empty answer, as
   * from a broker that throttles, is never taken for the end: this asks again while it may help,
   * for the time-out of one request.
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
    return ask(topic, partition, offset, readCommitted)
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
              // There may be only a gap between the offset and an open transaction.
              return attempt(topic, partition, offset, false)
                  .compose(
                      open ->
                          open.all().get(0).baseOffset() >= answer.lastStableOffset()
                                  && answer.lastStableOffset() > offset
                              ? Future.succeededFuture(
                                  new RawBatches(open.all().subList(0, 1), List.of()))
                              : Future.failedFuture(empty));
            });
  }

  private Future<PartitionData> ask(
      TopicLayout topic, TopicPartition partition, long offset, boolean readCommitted) {
    if (isClosed) {
      return Future.failedFuture(new IllegalStateException("the fetcher is closed"));
    }
    PartitionLayout layout =
        cluster
            .partition(partition)
            .filter(PartitionLayout::hasLeader)
            .orElseThrow(() -> new ClientException(Kind.UNREACHABLE, partition + " has no leader"));
    FetchMessages messages =
        new FetchMessages(
            new FetchSettings(1, MAX_BYTES, MAX_WAIT_MS, MAX_BYTES, readCommitted, ""));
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
                messages.request(
                    FetchSession.none(List.of(wanted)), MAX_WAIT_MS, MAX_BYTES, version),
            FetchResponse.class,
            MAX_WAIT_MS);
    return connections
        .send(
            layout.leaderId(),
            call.namingTopics(FetchMessages.FIRST_VERSION_WITH_TOPIC_IDS, List.of(topic.id())))
        .map(
            response -> {
              check(partition, response.errorCode());
              PartitionData answer =
                  response.responses().stream()
                      .flatMap(each -> each.partitions().stream())
                      .findFirst()
                      .orElseGet(PartitionData::new); // A throttled answer names no partition.
              check(partition, answer.errorCode());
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
