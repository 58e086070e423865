package io.gofka.broker.api;

import static io.gofka.platform.config.BrokerNetworkKeys.FETCH_MAX_BYTES;
import static io.gofka.platform.config.BrokerNetworkKeys.MAX_INCREMENTAL_FETCH_SESSION_CACHE_SLOTS;

import io.gofka.broker.api.acl.AclApis;
import io.gofka.broker.api.cluster.ClaimBucketHandler;
import io.gofka.broker.api.cluster.DeleteSetAsideHandler;
import io.gofka.broker.api.cluster.DescribeNodesHandler;
import io.gofka.broker.api.cluster.DescribeTiersHandler;
import io.gofka.broker.api.cluster.ExportMetadataHandler;
import io.gofka.broker.api.cluster.ListConfigResourcesHandler;
import io.gofka.broker.api.cluster.ListSetAsideHandler;
import io.gofka.broker.api.cluster.ReadSetAsideHandler;
import io.gofka.broker.api.cluster.RestoreTopicHandler;
import io.gofka.broker.api.cluster.VerifyTierHandler;
import io.gofka.broker.api.data.DeleteRecordsHandler;
import io.gofka.broker.api.data.DescribeProducersHandler;
import io.gofka.broker.api.data.FetchHandler;
import io.gofka.broker.api.data.ListOffsetsHandler;
import io.gofka.broker.api.data.OffsetForLeaderEpochHandler;
import io.gofka.broker.api.data.ProduceHandler;
import io.gofka.broker.api.data.ReplicaSelector;
import io.gofka.broker.api.group.ConsumerGroupDescribeHandler;
import io.gofka.broker.api.group.ConsumerGroupHeartbeatHandler;
import io.gofka.broker.api.group.DeleteGroupsHandler;
import io.gofka.broker.api.group.DescribeGroupsHandler;
import io.gofka.broker.api.group.FindCoordinatorHandler;
import io.gofka.broker.api.group.HeartbeatHandler;
import io.gofka.broker.api.group.JoinGroupHandler;
import io.gofka.broker.api.group.LeaveGroupHandler;
import io.gofka.broker.api.group.ListGroupsHandler;
import io.gofka.broker.api.group.OffsetCommitHandler;
import io.gofka.broker.api.group.OffsetDeleteHandler;
import io.gofka.broker.api.group.OffsetFetchHandler;
import io.gofka.broker.api.group.SyncGroupHandler;
import io.gofka.broker.api.group.TxnOffsetCommitHandler;
import io.gofka.broker.api.scrub.DescribeDamageHandler;
import io.gofka.broker.api.scrub.GiveUpRecordsHandler;
import io.gofka.broker.api.scrub.ScrubLogsHandler;
import io.gofka.broker.api.share.AlterShareGroupOffsetsHandler;
import io.gofka.broker.api.share.DeleteShareGroupOffsetsHandler;
import io.gofka.broker.api.share.DeleteShareGroupStateHandler;
import io.gofka.broker.api.share.DescribeShareGroupOffsetsHandler;
import io.gofka.broker.api.share.InitializeShareGroupStateHandler;
import io.gofka.broker.api.share.ReadShareGroupStateHandler;
import io.gofka.broker.api.share.ReadShareGroupStateSummaryHandler;
import io.gofka.broker.api.share.ShareAcknowledgeHandler;
import io.gofka.broker.api.share.ShareFetchHandler;
import io.gofka.broker.api.share.ShareGroupDescribeHandler;
import io.gofka.broker.api.share.ShareGroupHeartbeatHandler;
import io.gofka.broker.api.share.ShareMembers;
import io.gofka.broker.api.share.WriteShareGroupStateHandler;
import io.gofka.broker.api.streams.StreamsGroupDescribeHandler;
import io.gofka.broker.api.streams.StreamsGroupHeartbeatHandler;
import io.gofka.broker.api.streams.StreamsGroupTopologyDescriptionUpdateHandler;
import io.gofka.broker.api.telemetry.GetTelemetrySubscriptionsHandler;
import io.gofka.broker.api.telemetry.PushTelemetryHandler;
import io.gofka.broker.api.topic.AlterReplicaLogDirsHandler;
import io.gofka.broker.api.topic.DescribeLogDirsHandler;
import io.gofka.broker.api.topic.DescribeTopicPartitionsHandler;
import io.gofka.broker.api.topic.ElectByLogsHandler;
import io.gofka.broker.api.topic.MetadataHandler;
import io.gofka.broker.api.transaction.AddOffsetsToTxnHandler;
import io.gofka.broker.api.transaction.AddPartitionsToTxnHandler;
import io.gofka.broker.api.transaction.DescribeTransactionsHandler;
import io.gofka.broker.api.transaction.EndTxnHandler;
import io.gofka.broker.api.transaction.InitProducerIdHandler;
import io.gofka.broker.api.transaction.ListTransactionsHandler;
import io.gofka.broker.api.transaction.WriteTxnMarkersHandler;
import io.gofka.common.HeapShare;
import io.gofka.log.message.ContentCheck;
import io.gofka.log.message.LogDirs;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.ApiKey;

/** The APIs that a broker offers: which handler answers which key. Mirrors add their own. */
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
    apis.register(ApiKey.DELETE_RECORDS, new DeleteRecordsHandler(broker));
    apis.register(ApiKey.OFFSET_FOR_LEADER_EPOCH, new OffsetForLeaderEpochHandler(broker));
    apis.register(ApiKey.DESCRIBE_LOG_DIRS, new DescribeLogDirsHandler(broker, logDirectories));
    apis.register(
        ApiKey.ALTER_REPLICA_LOG_DIRS, new AlterReplicaLogDirsHandler(broker, logDirectories));
    apis.register(ApiKey.INIT_PRODUCER_ID, new InitProducerIdHandler(broker));
    apis.register(ApiKey.ADD_PARTITIONS_TO_TXN, new AddPartitionsToTxnHandler(broker));
    apis.register(ApiKey.ADD_OFFSETS_TO_TXN, new AddOffsetsToTxnHandler(broker));
    apis.register(ApiKey.END_TXN, new EndTxnHandler(broker));
    apis.register(ApiKey.DESCRIBE_PRODUCERS, new DescribeProducersHandler(broker));
    apis.register(ApiKey.DESCRIBE_TRANSACTIONS, new DescribeTransactionsHandler(broker));
    apis.register(ApiKey.LIST_TRANSACTIONS, new ListTransactionsHandler(broker));
    apis.register(ApiKey.WRITE_TXN_MARKERS, new WriteTxnMarkersHandler(broker));
    apis.register(
        ApiKey.INITIALIZE_SHARE_GROUP_STATE, new InitializeShareGroupStateHandler(broker));
    apis.register(ApiKey.READ_SHARE_GROUP_STATE, new ReadShareGroupStateHandler(broker));
    apis.register(ApiKey.WRITE_SHARE_GROUP_STATE, new WriteShareGroupStateHandler(broker));
    apis.register(ApiKey.DELETE_SHARE_GROUP_STATE, new DeleteShareGroupStateHandler(broker));
    apis.register(
        ApiKey.READ_SHARE_GROUP_STATE_SUMMARY, new ReadShareGroupStateSummaryHandler(broker));
    apis.register(
        ApiKey.GET_TELEMETRY_SUBSCRIPTIONS,
        new GetTelemetrySubscriptionsHandler(broker, apis.software()));
    apis.register(ApiKey.PUSH_TELEMETRY, new PushTelemetryHandler(broker, apis.software()));
    apis.register(ApiKey.LIST_CONFIG_RESOURCES, new ListConfigResourcesHandler(broker));
    apis.register(ApiKey.DESCRIBE_TOPIC_PARTITIONS, new DescribeTopicPartitionsHandler(broker));
    AclApis.registerOwn(apis, broker);
    apis.register(ApiKey.ELECT_BY_LOGS, new ElectByLogsHandler(broker));
    apis.register(ApiKey.CLAIM_BUCKET, new ClaimBucketHandler(broker));
    apis.register(ApiKey.EXPORT_METADATA, new ExportMetadataHandler(broker));
    apis.register(ApiKey.DESCRIBE_NODES, new DescribeNodesHandler(broker));
    apis.register(ApiKey.DESCRIBE_TIERS, new DescribeTiersHandler(broker));
    apis.register(ApiKey.RESTORE_TOPIC, new RestoreTopicHandler(broker));
    apis.register(ApiKey.VERIFY_TIER, new VerifyTierHandler(broker));
    apis.register(ApiKey.LIST_SET_ASIDE, new LazyHandler<>(() -> new ListSetAsideHandler(broker)));
    apis.register(ApiKey.READ_SET_ASIDE, new LazyHandler<>(() -> new ReadSetAsideHandler(broker)));
    apis.register(
        ApiKey.DELETE_SET_ASIDE, new LazyHandler<>(() -> new DeleteSetAsideHandler(broker)));
    apis.register(
        ApiKey.GIVE_UP_RECORDS, new LazyHandler<>(() -> new GiveUpRecordsHandler(broker)));
    apis.register(ApiKey.SCRUB_LOGS, new LazyHandler<>(() -> new ScrubLogsHandler(broker)));
    apis.register(
        ApiKey.DESCRIBE_DAMAGE, new LazyHandler<>(() -> new DescribeDamageHandler(broker)));
    ControllerApis.register(apis, broker, ControllerApis.loggers());
    registerGroups(apis, broker);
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
    apis.register(ApiKey.OFFSET_DELETE, new OffsetDeleteHandler(broker));
    apis.register(ApiKey.LIST_GROUPS, new ListGroupsHandler(broker));
    apis.register(ApiKey.DESCRIBE_GROUPS, new DescribeGroupsHandler(broker));
    apis.register(ApiKey.DELETE_GROUPS, new DeleteGroupsHandler(broker));
    apis.register(ApiKey.CONSUMER_GROUP_HEARTBEAT, new ConsumerGroupHeartbeatHandler(broker));
    apis.register(ApiKey.CONSUMER_GROUP_DESCRIBE, new ConsumerGroupDescribeHandler(broker));
    apis.register(ApiKey.SHARE_GROUP_HEARTBEAT, new ShareGroupHeartbeatHandler(broker));
    apis.register(ApiKey.SHARE_GROUP_DESCRIBE, new ShareGroupDescribeHandler(broker));
    apis.register(
        ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS, new DescribeShareGroupOffsetsHandler(broker));
    apis.register(ApiKey.ALTER_SHARE_GROUP_OFFSETS, new AlterShareGroupOffsetsHandler(broker));
    apis.register(ApiKey.DELETE_SHARE_GROUP_OFFSETS, new DeleteShareGroupOffsetsHandler(broker));
    apis.register(ApiKey.STREAMS_GROUP_HEARTBEAT, new StreamsGroupHeartbeatHandler(broker));
    apis.register(ApiKey.STREAMS_GROUP_DESCRIBE, new StreamsGroupDescribeHandler(broker));
    apis.register(
        ApiKey.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE,
        new StreamsGroupTopologyDescriptionUpdateHandler(broker));
  }
}
