package io.gofka.broker.api.share;

import static io.gofka.platform.config.BrokerNetworkKeys.FETCH_MAX_BYTES;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.CurrentLeaders;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.ShardRequests;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.share.partition.message.AcquireRecords.Limits;
import io.gofka.coordinator.share.partition.message.AcquireRecords.Mode;
import io.gofka.coordinator.share.partition.message.ShareMember;
import io.gofka.coordinator.share.session.SessionRequest;
import io.gofka.protocol.message.ShareFetchRequest;
import io.gofka.protocol.message.ShareFetchRequest.FetchPartition;
import io.gofka.protocol.message.ShareFetchRequest.FetchTopic;
import io.gofka.protocol.message.ShareFetchRequest.ForgottenTopic;
import io.gofka.protocol.message.ShareFetchResponse;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;

/**
 * ShareFetch, key 78, versions 1 and 2: acknowledge records of a share group, and acquire the next
 * ones (KIP-932). v2 adds an exact limit for the number of records (KIP-1206) and renews locks
 * (KIP-1222).
 *
 * <p>A client that is over its quota gets its records and is muted afterwards. An empty response,
 * as for Fetch, would use up a delivery of each record.
 */
public final class ShareFetchHandler implements ApiHandler<ShareFetchRequest> {
  /** Longest delay of the answer that there is no room for another session. */
  private static final int MAX_REFUSAL_DELAY_MS = 5_000;

  private final BrokerContext broker;
  private final ShareMembers members;

  public ShareFetchHandler(BrokerContext broker, ShareMembers members) {
    this.broker = broker;
    this.members = members;
  }

  /** A fetch may wait for records for long, and doesn't need the bytes of its request meanwhile. */
  @Override
  public boolean releasesEarly() {
    return true;
  }

  @Override
  public void connectionClosed(long connectionId) {
    members.onConnectionClosed(connectionId);
  }

  @Override
  public Future<Reply> handle(ShareFetchRequest request, RequestContext client) {
    ShareMember member = members.identify(request.groupId(), request.memberId(), client);
    Limits limits = limits(request, client);
    Acknowledgements acknowledgements = acknowledgements(request);
    if (request.shareSessionEpoch() == SessionRequest.OPEN && !acknowledgements.isEmpty()) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST, "a request that opens a share session can't acknowledge");
    }
    boolean onlyAcknowledges = limits.maxRecords() < 1 || limits.maxBytes() < 1;
    boolean opens = request.shareSessionEpoch() == SessionRequest.OPEN;
    return members
        .inSession(
            sessionRequest(request, member, client),
            partitions ->
                fetch(
                    member,
                    acknowledgements,
                    onlyAcknowledges ? List.of() : partitions,
                    opens && !request.isRenewAck() ? partitions : List.of(),
                    limits,
                    client))
        .recover(cause -> delayIfFull(cause, limits.maxWaitMs()));
  }

  /**
   * @param alwaysAnswered are in the response even without records or an error
   */
  private Future<Reply> fetch(
      ShareMember member,
      Acknowledgements acknowledgements,
      List<PartitionId> wanted,
      List<PartitionId> alwaysAnswered,
      Limits limits,
      RequestContext client) {
    ShareTopics topics = new ShareTopics(broker, client);
    ShareFetchAnswer answer = new ShareFetchAnswer();
    List<TopicIdPartition> found = new ArrayList<>(wanted.size());
    for (PartitionId id : wanted) {
      try {
        found.add(topics.find(id));
      } catch (ApiException refused) {
        answer.addRefusal(id, refused);
      }
    }
    return members
        .acquire(client.connection().id(), member, acknowledgements.check(topics), found, limits)
        .map(
            reply -> {
              reply.results().forEach(answer::addResult);
              acknowledgements.outcomes(reply.acknowledged()).forEach(answer::addOutcome);
              alwaysAnswered.forEach(answer::add);
              return Reply.of(
                  answer
                      .response(new CurrentLeaders(broker, client))
                      .acquisitionLockTimeoutMs(reply.lockDurationMs()));
            });
  }

  /** Kafka's client repeats the request without a pause of its own. */
  private Future<Reply> delayIfFull(Throwable cause, int maxWaitMs) {
    if (maxWaitMs > 0
        && cause instanceof ApiException refused
        && refused.errorCode() == ErrorCode.SHARE_SESSION_LIMIT_REACHED) {
      return broker
          .vertx()
          .timer(Math.min(maxWaitMs, MAX_REFUSAL_DELAY_MS))
          .transform(over -> Future.failedFuture(refused));
    }
    return Future.failedFuture(cause);
  }

  private Limits limits(ShareFetchRequest request, RequestContext client) {
    if (request.isRenewAck()
        && (request.maxRecords() | request.maxBytes() | request.minBytes() | request.maxWaitMs())
            != 0) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "with IsRenewAck, MaxRecords, MaxBytes, MinBytes and MaxWaitMs must be 0");
    }
    int quotaBytes = broker.quotas().maxFetchBytes(client.principal(), client.clientId());
    int allowedBytes =
        Math.max(1, Math.min(broker.config().get().get(FETCH_MAX_BYTES), quotaBytes));
    int maxBytes = Math.min(request.maxBytes(), allowedBytes);
    return new Limits(
        request.maxRecords(),
        request.batchSize(),
        Math.min(request.minBytes(), maxBytes),
        maxBytes,
        ShardRequests.boundedMs(request.maxWaitMs()),
        mode(request.shareAcquireMode()));
  }

  private static Mode mode(byte code) {
    return switch (code) {
      case 0 -> Mode.BATCH_OPTIMIZED;
      case 1 -> Mode.RECORD_LIMIT;
      default ->
          throw new ApiException(
              ErrorCode.INVALID_REQUEST, "the acquire mode is " + code + ", allowed are 0 and 1");
    };
  }

  private static Acknowledgements acknowledgements(ShareFetchRequest request) {
    Acknowledgements all = new Acknowledgements(request.isRenewAck());
    for (FetchTopic topic : request.topics()) {
      for (FetchPartition partition : topic.partitions()) {
        if (!partition.acknowledgementBatches().isEmpty()) {
          all.add(
              new PartitionId(topic.topicId(), partition.partitionIndex()),
              partition.acknowledgementBatches().stream()
                  .map(
                      batch ->
                          new Acknowledgements.Sent(
                              batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()))
                  .toList());
        }
      }
    }
    return all;
  }

  private SessionRequest sessionRequest(
      ShareFetchRequest request, ShareMember member, RequestContext client) {
    List<PartitionId> added = new ArrayList<>();
    for (FetchTopic topic : request.topics()) {
      for (FetchPartition partition : topic.partitions()) {
        added.add(new PartitionId(topic.topicId(), partition.partitionIndex()));
      }
    }
    List<PartitionId> forgotten = new ArrayList<>();
    for (ForgottenTopic topic : request.forgottenTopicsData()) {
      for (int partition : topic.partitions()) {
        forgotten.add(new PartitionId(topic.topicId(), partition));
      }
    }
    return new SessionRequest(
        member,
        client.connection().id(),
        request.shareSessionEpoch(),
        added,
        forgotten,
        ShareTopics.existing(broker));
  }

  /** Gives back the records of a response that isn't sent. */
  public static void release(ShareFetchResponse response) {
    response
        .responses()
        .forEach(topic -> topic.partitions().forEach(partition -> partition.records().release()));
  }
}
