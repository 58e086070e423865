package io.gofka.broker.api;

import static io.gofka.platform.config.BrokerNetworkKeys.FETCH_MAX_BYTES;
import static io.gofka.platform.config.BrokerNetworkKeys.MAX_INCREMENTAL_FETCH_SESSION_CACHE_SLOTS;

import io.gofka.broker.api.acl.AclApis;
import io.gofka.broker.api.data.FetchHandler;
import io.gofka.broker.api.data.ListOffsetsHandler;
import io.gofka.broker.api.data.OffsetForLeaderEpochHandler;
import io.gofka.broker.api.data.ProduceHandler;
import io.gofka.broker.api.data.ReplicaSelector;
import io.gofka.broker.api.group.ConsumerGroupHeartbeatHandler;
import io.gofka.broker.api.group.FindCoordinatorHandler;
import io.gofka.broker.api.group.HeartbeatHandler;
import io.gofka.broker.api.group.JoinGroupHandler;
import io.gofka.broker.api.group.LeaveGroupHandler;
import io.gofka.broker.api.group.OffsetCommitHandler;
import io.gofka.broker.api.group.OffsetFetchHandler;
import io.gofka.broker.api.group.SyncGroupHandler;
import io.gofka.broker.api.group.TxnOffsetCommitHandler;
import io.gofka.broker.api.share.ShareAcknowledgeHandler;
import io.gofka.broker.api.share.ShareFetchHandler;
import io.gofka.broker.api.share.ShareMembers;
import io.gofka.broker.api.streams.StreamsGroupHeartbeatHandler;
import io.gofka.broker.api.telemetry.GetTelemetrySubscriptionsHandler;
import io.gofka.broker.api.telemetry.PushTelemetryHandler;
import io.gofka.broker.api.topic.MetadataHandler;
import io.gofka.broker.api.transaction.AddOffsetsToTxnHandler;
import io.gofka.broker.api.transaction.AddPartitionsToTxnHandler;
import io.gofka.broker.api.transaction.EndTxnHandler;
import io.gofka.broker.api.transaction.InitProducerIdHandler;
import io.gofka.broker.api.transaction.WriteTxnMarkersHandler;
import io.gofka.common.HeapShare;
import io.gofka.log.message.ContentCheck;
import io.gofka.log.message.LogDirs;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.ApiKey;

/**
 * The APIs that a broker offers: which handler answers which key, beside the {@link RareApis}.
 * Mirrors and restores add their own.
 */
public final class BrokerApis {
  private BrokerApis() {}

  /**
   * The handlers of one data loop.
   *
   * @param loops how many data loops there are
   * @param logDirectories what DescribeLogDirs tells of
   */
  public static ApiRegistry create(
      BrokerContext broker, int loops, LogDirs logDirectories, ContentCheck.Factory contentChecks) {
    BrokerConfig config = broker.config().get();
    int sessions = Math.max(1, config.get(MAX_INCREMENTAL_FETCH_SESSION_CACHE_SLOTS) / loops);
    long sessionBytes = HeapShare.FETCH_SESSIONS.of(HeapShare.HEAP_BYTES) / loops;
    ApiRegistry apis = new ApiRegistry();
    apis.register(ApiKey.PRODUCE, new ProduceHandler(broker, contentChecks));
    apis.register(
        ApiKey.FETCH,
        new FetchHandler(
            broker,
            config.get(FETCH_MAX_BYTES),
            sessions,
            sessionBytes,
            ReplicaSelector.of(config)));
    ShareMembers members = new ShareMembers(broker);
    apis.register(ApiKey.SHARE_FETCH, new ShareFetchHandler(broker, members));
    apis.register(ApiKey.SHARE_ACKNOWLEDGE, new ShareAcknowledgeHandler(broker, members));
    apis.register(ApiKey.LIST_OFFSETS, new ListOffsetsHandler(broker));
    apis.register(ApiKey.METADATA, new MetadataHandler(broker));
    apis.register(ApiKey.OFFSET_FOR_LEADER_EPOCH, new OffsetForLeaderEpochHandler(broker));
    apis.register(ApiKey.INIT_PRODUCER_ID, new InitProducerIdHandler(broker));
    apis.register(ApiKey.ADD_PARTITIONS_TO_TXN, new AddPartitionsToTxnHandler(broker));
    apis.register(ApiKey.ADD_OFFSETS_TO_TXN, new AddOffsetsToTxnHandler(broker));
    apis.register(ApiKey.END_TXN, new EndTxnHandler(broker));
    apis.register(ApiKey.WRITE_TXN_MARKERS, new WriteTxnMarkersHandler(broker));
    apis.register(
        ApiKey.GET_TELEMETRY_SUBSCRIPTIONS,
        new GetTelemetrySubscriptionsHandler(broker, apis.software()));
    apis.register(ApiKey.PUSH_TELEMETRY, new PushTelemetryHandler(broker, apis.software()));
    AclApis.registerOwn(apis, broker);
    ControllerApis.register(apis, broker, ControllerApis.loggers());
    registerGroups(apis, broker);
    RareApis.register(apis, broker, logDirectories);
    return apis;
  }

  private static void registerGroups(ApiRegistry apis, BrokerContext broker) {
    apis.register(ApiKey.FIND_COORDINATOR, new FindCoordinatorHandler(broker));
    apis.register(ApiKey.JOIN_GROUP, new JoinGroupHandler(broker));
    apis.register(ApiKey.SYNC_GROUP, new SyncGroupHandler(broker));
    apis.register(ApiKey.HEARTBEAT, new HeartbeatHandler(broker));
    apis.register(ApiKey.LEAVE_GROUP, new LeaveGroupHandler(broker));
    apis.register(ApiKey.OFFSET_COMMIT, new OffsetCommitHandler(broker));
    apis.register(ApiKey.TXN_OFFSET_COMMIT, new TxnOffsetCommitHandler(broker));
    apis.register(ApiKey.OFFSET_FETCH, new OffsetFetchHandler(broker));
    apis.register(ApiKey.CONSUMER_GROUP_HEARTBEAT, new ConsumerGroupHeartbeatHandler(broker));
    apis.register(ApiKey.STREAMS_GROUP_HEARTBEAT, new StreamsGroupHeartbeatHandler(broker));
  }
}
