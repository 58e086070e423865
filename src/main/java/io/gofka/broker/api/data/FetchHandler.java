package io.gofka.broker.api.data;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.LeaderHints;
import io.gofka.broker.api.PartitionLookup;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.broker.api.TopicTraffic.Api;
import io.gofka.broker.api.data.FetchSessions.Fetch;
import io.gofka.broker.api.data.FetchSessions.PartitionName;
import io.gofka.broker.api.data.FetchSessions.Session;
import io.gofka.broker.api.data.FetchSessions.Told;
import io.gofka.broker.api.data.FetchSessions.Wanted;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.Payload;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadRecords.PartitionRead;
import io.gofka.log.message.ReadRecords.Source;
import io.gofka.log.message.ReadResult;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.TopicConfig;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.platform.quota.QuotaKind;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.FetchRequest;
import io.gofka.protocol.message.FetchResponse;
import io.gofka.protocol.message.FetchResponse.AbortedTransaction;
import io.gofka.protocol.message.FetchResponse.EpochEndOffset;
import io.gofka.protocol.message.FetchResponse.FetchableTopicResponse;
import io.gofka.protocol.message.FetchResponse.PartitionData;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Fetch, key 1, versions 4 to 18: read record batches. v5 log start offset; v7 incremental sessions
 * (KIP-227); v9 leader epochs; v10 zstd; v11 rack (KIP-392); v12 truncation check (KIP-595),
 * flexible; v13 topic ids; v16 where the leaders are (KIP-951); v15, v17 and v18 add fields that
 * only replicas send.
 *
 * <p>Brokers of this cluster don't replicate partitions with this API, so a replica id in a request
 * gives no additional rights: every client reads up to the high watermark only.
 */
public final class FetchHandler implements ApiHandler<FetchRequest> {
  private static final short FIRST_VERSION_WITH_TOPIC_IDS = 13;
  private static final short FIRST_VERSION_WITH_ZSTD = 10;
  private static final short FIRST_VERSION_WITH_RACK = 11;
  private static final long NO_OFFSET = -1;
  private static final int NO_REPLICA = -1;

  private final BrokerContext broker;
  private final FetchReads reads;
  private final FetchSessions sessions;
  private final int maxResponseBytes;
  private final ReplicaSelector selector;

  /**
   * @param maxResponseBytes {@code fetch.max.bytes} of the broker
   * @param maxSessions {@code max.incremental.fetch.session.cache.slots} of this loop
   * @param maxSessionBytes memory for the sessions of this loop
   * @param selector which replicas a client in a certain rack should read from
   */
  public FetchHandler(
      BrokerContext broker,
      int maxResponseBytes,
      int maxSessions,
      long maxSessionBytes,
      ReplicaSelector selector) {
    this.broker = broker;
    this.reads = new FetchReads(broker);
    this.sessions =
        new FetchSessions(
            maxSessions, maxSessionBytes, () -> ThreadLocalRandom.current().nextInt());
    this.maxResponseBytes = maxResponseBytes;
    this.selector = selector;
  }

  /** A fetch may wait for records for long, and doesn't need the bytes of its request meanwhile. */
  @Override
  public boolean releasesEarly() {
    return true;
  }

  @Override
  public void connectionClosed(long connectionId) {
    reads.giveUp(connectionId);
  }

  @Override
  public Future<Reply> handle(FetchRequest request, RequestContext context) {
    long nowMs = Clock.SYSTEM.nowMs();
    return switch (sessions.begin(sessionRequest(request, context.apiVersion()), nowMs)) {
      case Fetch.Accepted accepted -> read(request, accepted, context);
      case Fetch.Refused(ErrorCode error) ->
          Future.succeededFuture(Reply.of(new FetchResponse().errorCode(error.code())));
    };
  }

  private Future<Reply> read(
      FetchRequest request, Fetch.Accepted accepted, RequestContext context) {
    ClusterImage image = broker.image().get();
    List<Wanted> wanted = accepted.wanted();
    ReadResult[] results = new ReadResult[wanted.size()];
    List<PartitionRead> toRead = new ArrayList<>(wanted.size());
    List<Integer> positions = new ArrayList<>(wanted.size());
    for (int i = 0; i < results.length; i++) {
      Wanted one = wanted.get(i);
      PartitionName key = one.key();
      Optional<TopicImage> topic = PartitionLookup.topic(image, key.topic(), key.topicId());
      Optional<TopicIdPartition> partition =
          topic.flatMap(found -> PartitionLookup.partition(found, key.partition()));
      if (!PartitionLookup.may(
          broker,
          context,
          Operation.READ,
          topic,
          key.topic(),
          context.apiVersion() >= FIRST_VERSION_WITH_TOPIC_IDS)) {
        results[i] = FetchReads.failed(name(key), ErrorCode.TOPIC_AUTHORIZATION_FAILED);
      } else if (partition.isEmpty()) {
        ErrorCode error =
            topic.isPresent()
                ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
                : PartitionLookup.unknown(context.apiVersion() >= FIRST_VERSION_WITH_TOPIC_IDS);
        results[i] = FetchReads.failed(name(key), error);
      } else if (context.apiVersion() < FIRST_VERSION_WITH_ZSTD && storesZstd(topic.get(), image)) {
        results[i] = FetchReads.failed(partition.get(), ErrorCode.UNSUPPORTED_COMPRESSION_TYPE);
      } else {
        toRead.add(
            new PartitionRead(
                partition.get(),
                one.fetchOffset(),
                one.maxBytes(),
                one.currentLeaderEpoch(),
                one.lastFetchedEpoch(),
                closeReplicas(image, topic.get(), key.partition(), request, context)));
        positions.add(i);
        continue;
      }
      broker.traffic().onError(Api.FETCH, topic, results[i].error());
    }
    int quotaBytes = broker.quotas().maxFetchBytes(context.principal(), context.clientId());
    FetchReads.Limits limits =
        new FetchReads.Limits(
            // Errors don't shorten the wait, as in Kafka: otherwise a client that asks for an
            // unknown partition among idle ones would ask again and again without a pause.
            Math.min(request.minBytes(), quotaBytes),
            Math.max(0, Math.min(request.maxBytes(), Math.min(maxResponseBytes, quotaBytes))),
            Math.max(0, request.maxWaitMs()),
            isolationLevel(request.isolationLevel()),
            // Clients that can't tell their rack don't expect to read from followers, either.
            context.apiVersion() >= FIRST_VERSION_WITH_RACK ? Source.ANY_REPLICA : Source.LEADER);
    return reads
        .read(toRead, limits, context.connection().id())
        .map(
            read -> {
              for (int i = 0; i < read.size(); i++) {
                results[positions.get(i)] = read.get(i);
              }
              List<ReadResult> all = Arrays.asList(results);
              try {
                int throttleMs = throttleMs(all, context);
                if (throttleMs > 0) {
                  release(all);
                  return Reply.of(throttled(accepted).throttleTimeMs(throttleMs));
                }
                count(read);
                return Reply.of(response(accepted, all, limits.isolationLevel(), context));
              } catch (RuntimeException | Error bug) {
                release(all);
                throw bug;
              }
            });
  }

  private void count(List<ReadResult> read) {
    for (int i = 0; i < read.size(); i++) {
      ReadResult result = read.get(i);
      if (result.error() != ErrorCode.NONE) {
        broker.traffic().onError(Api.FETCH, result.partition().topicId(), result.error());
      } else if (result.records().size() > 0) {
        broker.traffic().onFetched(result.partition().topicId(), result.records().size());
      }
    }
  }

  private int throttleMs(List<ReadResult> results, RequestContext client) {
    if (!broker.quotas().has(QuotaKind.FETCH) && !broker.quotas().has(QuotaKind.REQUEST)) {
      return 0;
    }
    long bytes = results.stream().mapToLong(result -> result.records().size()).sum();
    return broker
        .quotas()
        .fetchThrottleMs(client.principal(), client.clientId(), bytes, Clock.SYSTEM.nowMs());
  }

  /** The empty response of KIP-219. A session goes on, but none begins with it. */
  private FetchResponse throttled(Fetch.Accepted accepted) {
    if (accepted.incremental()) {
      return new FetchResponse().sessionId(accepted.session().orElseThrow().id());
    }
    accepted.session().ifPresent(sessions::end);
    return new FetchResponse().sessionId(FetchSessions.NO_SESSION);
  }

  private static TopicIdPartition name(PartitionName key) {
    return new TopicIdPartition(key.topicId(), key.topic(), key.partition());
  }

  private List<Integer> closeReplicas(
      ClusterImage image, TopicImage topic, int index, FetchRequest request, RequestContext from) {
    return request.rackId().isEmpty()
        ? List.of()
        : selector.closeReplicas(
            image, topic.partitions().get(index), request.rackId(), from.connection().listener());
  }

  /**
   * Whether the topic compresses everything with zstd, which older clients can't read (KIP-110). If
   * the topic keeps what producers send, older clients get zstd batches all the same, as in Kafka:
   * to find them, each batch would have to be looked at.
   */
  private boolean storesZstd(TopicImage topic, ClusterImage image) {
    Map<String, String> overrides = image.overrides(ConfigResource.topic(topic.name()));
    return TopicConfig.of(broker.config().get(), overrides).get(TopicConfigs.COMPRESSION_TYPE)
        == TopicConfig.CompressionType.ZSTD;
  }

  private FetchResponse response(
      Fetch.Accepted accepted,
      List<ReadResult> results,
      IsolationLevel isolationLevel,
      RequestContext context) {
    FetchResponse response =
        new FetchResponse()
            .sessionId(accepted.session().map(Session::id).orElse(FetchSessions.NO_SESSION));
    for (int i = 0; i < results.size(); i++) {
      PartitionName key = accepted.wanted().get(i).key();
      ReadResult result = results.get(i);
      boolean hasData = result.records().size() > 0;
      boolean redirects =
          result.divergingEpoch().isPresent() || result.preferredReadReplica().isPresent();
      Told told =
          new Told(result.error(), result.highWatermark(), result.logStartOffset(), hasData);
      boolean changed = accepted.session().map(session -> session.tell(key, told)).orElse(true);
      if (accepted.incremental() && !changed && !redirects) {
        result.records().release();
        continue;
      }
      topicOf(key, response.responses())
          .partitions()
          .add(partitionData(key.partition(), result, isolationLevel));
    }
    LeaderHints.add(response, results, broker, context);
    return response;
  }

  /**
   * As in Kafka, partitions keep the order of the request, so a topic may appear more than once.
   */
  private static FetchableTopicResponse topicOf(
      PartitionName key, List<FetchableTopicResponse> topics) {
    if (!topics.isEmpty()) {
      FetchableTopicResponse last = topics.get(topics.size() - 1);
      if (last.topicId().equals(key.topicId()) && last.topic().equals(key.topic())) {
        return last;
      }
    }
    var topic = new FetchableTopicResponse().topicId(key.topicId()).topic(key.topic());
    topics.add(topic);
    return topic;
  }

  /** Releases the records that the session hasn't released already because nothing changed. */
  private static void release(List<ReadResult> results) {
    for (ReadResult result : results) {
      if (result.records().part().refCnt() > 0) {
        result.records().release();
      }
    }
  }

  private static PartitionData partitionData(
      int index, ReadResult result, IsolationLevel isolationLevel) {
    PartitionData data =
        new PartitionData()
            .partitionIndex(index)
            .errorCode(result.error().code())
            .highWatermark(result.highWatermark())
            .lastStableOffset(result.lastStableOffset())
            .logStartOffset(result.logStartOffset())
            .records(result.records())
            .preferredReadReplica(result.preferredReadReplica().orElse(NO_REPLICA));
    if (result.error() == ErrorCode.OFFSET_OUT_OF_RANGE) { // Kafka returns no offsets with it.
      data.highWatermark(-1).lastStableOffset(-1).logStartOffset(-1);
    }
    result
        .divergingEpoch()
        .ifPresent(
            end ->
                data.divergingEpoch(
                    new EpochEndOffset().epoch(end.leaderEpoch()).endOffset(end.offset())));
    if (!hasAbortedList(result, isolationLevel)) {
      return data.abortedTransactions(null);
    }
    for (ReadResult.AbortedTransaction aborted : result.abortedTransactions()) {
      data.abortedTransactions()
          .add(
              new AbortedTransaction()
                  .producerId(aborted.producerId())
                  .firstOffset(aborted.firstOffset()));
    }
    return data;
  }

  /**
   * As in Kafka, the list is empty for a partition that wasn't found, and null after a failed read.
   */
  private static boolean hasAbortedList(ReadResult result, IsolationLevel isolationLevel) {
    return switch (result.error()) {
      case NONE ->
          isolationLevel == IsolationLevel.READ_COMMITTED && result.divergingEpoch().isEmpty();
      case TOPIC_AUTHORIZATION_FAILED, UNKNOWN_TOPIC_ID, UNKNOWN_TOPIC_OR_PARTITION -> true;
      default -> false;
    };
  }

  private static FetchSessions.Request sessionRequest(FetchRequest request, short version) {
    List<Wanted> wanted = new ArrayList<>();
    for (FetchRequest.FetchTopic topic : request.topics()) {
      for (FetchRequest.FetchPartition partition : topic.partitions()) {
        wanted.add(
            new Wanted(
                new PartitionName(topic.topicId(), topic.topic(), partition.partition()),
                partition.fetchOffset(),
                partition.partitionMaxBytes(),
                Math.max(-1, partition.currentLeaderEpoch()),
                partition.lastFetchedEpoch()));
      }
    }
    List<PartitionName> forgotten = new ArrayList<>();
    for (FetchRequest.ForgottenTopic topic : request.forgottenTopicsData()) {
      for (int partition : topic.partitions()) {
        forgotten.add(new PartitionName(topic.topicId(), topic.topic(), partition));
      }
    }
    return new FetchSessions.Request(
        request.sessionId(),
        request.sessionEpoch(),
        version >= FIRST_VERSION_WITH_TOPIC_IDS,
        wanted,
        forgotten);
  }

  /**
   * The isolation level with this wire code.
   *
   * @throws ApiException INVALID_REQUEST when there is none
   */
  static IsolationLevel isolationLevel(byte code) {
    if (code == 0) {
      return IsolationLevel.READ_UNCOMMITTED;
    }
    if (code == 1) {
      return IsolationLevel.READ_COMMITTED;
    }
    throw new ApiException(
        ErrorCode.INVALID_REQUEST, "isolation level is " + code + ", allowed are 0 and 1");
  }

  /** Gives back the records of a response that isn't sent. */
  public static void release(FetchResponse response) {
    for (FetchableTopicResponse topic : response.responses()) {
      for (PartitionData partition : topic.partitions()) {
        if (partition.records() != null) {
          partition.records().release();
        }
      }
    }
  }

  @Override
  public ApiMessage errorResponse(FetchRequest request, ApiException error) {
    FetchResponse response = new FetchResponse().errorCode(error.errorCode().code());
    for (FetchRequest.FetchTopic topic : request.topics()) {
      FetchableTopicResponse answer =
          new FetchableTopicResponse().topic(topic.topic()).topicId(topic.topicId());
      Optional<TopicImage> known =
          PartitionLookup.topic(broker.image().get(), topic.topic(), topic.topicId());
      for (FetchRequest.FetchPartition partition : topic.partitions()) {
        broker.traffic().onError(Api.FETCH, known, error.errorCode());
        answer
            .partitions()
            .add(
                new PartitionData()
                    .partitionIndex(partition.partition())
                    .errorCode(error.errorCode().code())
                    .highWatermark(NO_OFFSET)
                    .abortedTransactions(null)
                    .records(Payload.of(Unpooled.EMPTY_BUFFER)));
      }
      response.responses().add(answer);
    }
    return response;
  }
}
