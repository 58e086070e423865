package io.gofka.client.fetch;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.NodeConnections;
import io.gofka.client.fetch.FetchSession.Delta;
import io.gofka.client.fetch.FetchSession.Wanted;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.FetchResponse;
import io.gofka.protocol.message.FetchResponse.PartitionData;
import io.gofka.protocol.record.RecordBatch;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Fetches many partitions from one node in a fetch session, with {@code read_uncommitted}. Sends
 * one request at a time, repeats none, and reads no records. Reads from the leader even if that
 * prefers another replica. Confined to the client's event loop.
 */
public final class SessionFetcher {
  private static final int MAX_BYTES = 8 * 1024 * 1024;

  /**
   * @param topicId zero when the cluster is older than topic ids
   * @param leaderEpoch -1 for none
   */
  public record From(TopicPartition partition, UUID topicId, int leaderEpoch, long offset) {}

  private final NodeConnections connections;
  private final int nodeId;
  private FetchSession session = new FetchSession();
  private final AnswerBytes answerBytes = new AnswerBytes(MAX_BYTES);
  private final FetchMessages messages =
      new FetchMessages(new FetchSettings(1, MAX_BYTES, 0, MAX_BYTES, false, ""));

  /** The offsets that the node has told last, without records. */
  private Map<TopicPartition, PartitionData> told = Map.of();

  private int highestVersion = ApiKey.FETCH.highestVersion();

  public SessionFetcher(NodeConnections connections, int nodeId) {
    this.connections = connections;
    this.nodeId = nodeId;
  }

  /**
   * A partition that the session leaves out as unchanged is answered with its last offsets. One
   * about which the node has said nothing, as in a throttled answer, is missing.
   *
   * <p>Fails with an {@link ApiException} or a {@link io.gofka.client.connection.ClientException}.
   */
  public Future<Map<TopicPartition, PartitionData>> fetch(
      List<From> partitions, int maxWaitMs, int maxBytes) {
    List<Wanted> wanted = partitions.stream().map(SessionFetcher::wanted).toList();
    Delta delta = session.next(wanted);
    int limit = Math.min(maxBytes, answerBytes.limit());
    long sentMs = Clock.SYSTEM.nowMs();
    Call<FetchResponse> call =
        new Call<>(
                ApiKey.FETCH,
                version -> messages.request(delta, maxWaitMs, limit, version),
                FetchResponse.class,
                maxWaitMs)
            .namingTopics(
                FetchMessages.FIRST_VERSION_WITH_TOPIC_IDS,
                wanted.stream().map(Wanted::topicId).toList());
    return OldFormats.fetch(connections, nodeId, call.upTo(highestVersion))
        .andThen(
            result -> {
              if (result.failed()) {
                session.onNoAnswer();
                answerBytes.onNoAnswer(Clock.SYSTEM.nowMs() - sentMs);
              }
            })
        .map(response -> answers(wanted, response, Clock.SYSTEM.nowMs() - sentMs));
  }

  private static Wanted wanted(From from) {
    return new Wanted(
        from.partition,
        from.topicId,
        from.offset,
        MAX_BYTES,
        from.leaderEpoch,
        RecordBatch.NO_LEADER_EPOCH);
  }

  private Map<TopicPartition, PartitionData> answers(
      List<Wanted> wanted, FetchResponse response, long tookMs) {
    ErrorCode error = ErrorCode.of(response.errorCode());
    session.onAnswer(error, response.sessionId());
    if (error != ErrorCode.NONE) {
      throw new ApiException(error, "node " + nodeId + " refuses the fetch: " + error);
    }
    Map<TopicPartition, PartitionData> answers = FetchMessages.answers(wanted, response);
    if (answers.isEmpty() && response.throttleTimeMs() > 0) {
      return answers;
    }
    if (answers.values().stream().anyMatch(answer -> answer.preferredReadReplica() >= 0)) {
      highestVersion = FetchMessages.LAST_VERSION_WITHOUT_READ_REPLICAS;
      session = new FetchSession(); // A session with topic ids can't go on with names.
      return Map.of();
    }
    answerBytes.onAnswer(answers.values(), tookMs);
    Map<TopicPartition, PartitionData> before = told;
    told = new HashMap<>();
    for (Wanted one : wanted) {
      PartitionData answer = answers.computeIfAbsent(one.partition(), before::get);
      if (answer != null && answer.errorCode() == ErrorCode.NONE.code()) {
        told.put(
            one.partition(),
            new PartitionData()
                .logStartOffset(answer.logStartOffset())
                .highWatermark(answer.highWatermark()));
      }
    }
    return answers;
  }
}
