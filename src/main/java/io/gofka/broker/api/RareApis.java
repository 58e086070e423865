package io.gofka.broker.api;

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
import io.gofka.broker.api.group.ConsumerGroupDescribeHandler;
import io.gofka.broker.api.group.DeleteGroupsHandler;
import io.gofka.broker.api.group.DescribeGroupsHandler;
import io.gofka.broker.api.group.ListGroupsHandler;
import io.gofka.broker.api.group.OffsetDeleteHandler;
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
import io.gofka.broker.api.share.ShareGroupDescribeHandler;
import io.gofka.broker.api.share.ShareGroupHeartbeatHandler;
import io.gofka.broker.api.share.WriteShareGroupStateHandler;
import io.gofka.broker.api.streams.StreamsGroupDescribeHandler;
import io.gofka.broker.api.streams.StreamsGroupTopologyDescriptionUpdateHandler;
import io.gofka.broker.api.topic.AlterReplicaLogDirsHandler;
import io.gofka.broker.api.topic.DescribeLogDirsHandler;
import io.gofka.broker.api.topic.DescribeTopicPartitionsHandler;
import io.gofka.broker.api.topic.ElectByLogsHandler;
import io.gofka.broker.api.transaction.DescribeTransactionsHandler;
import io.gofka.broker.api.transaction.ListTransactionsHandler;
import io.gofka.log.message.LogDirs;
import io.gofka.protocol.ApiKey;

/** The APIs that many brokers never get a request for. A start loads none of their handlers. */
final class RareApis {
  private RareApis() {}

  static void register(ApiRegistry apis, BrokerContext broker, LogDirs logDirs) {
    apis.registerLazily(ApiKey.DELETE_RECORDS, () -> new DeleteRecordsHandler(broker));
    apis.registerLazily(
        ApiKey.DESCRIBE_LOG_DIRS, () -> new DescribeLogDirsHandler(broker, logDirs));
    apis.registerLazily(
        ApiKey.ALTER_REPLICA_LOG_DIRS, () -> new AlterReplicaLogDirsHandler(broker, logDirs));
    apis.registerLazily(ApiKey.DESCRIBE_PRODUCERS, () -> new DescribeProducersHandler(broker));
    apis.registerLazily(
        ApiKey.DESCRIBE_TRANSACTIONS, () -> new DescribeTransactionsHandler(broker));
    apis.registerLazily(ApiKey.LIST_TRANSACTIONS, () -> new ListTransactionsHandler(broker));
    apis.registerLazily(
        ApiKey.INITIALIZE_SHARE_GROUP_STATE, () -> new InitializeShareGroupStateHandler(broker));
    apis.registerLazily(
        ApiKey.READ_SHARE_GROUP_STATE, () -> new ReadShareGroupStateHandler(broker));
    apis.registerLazily(
        ApiKey.WRITE_SHARE_GROUP_STATE, () -> new WriteShareGroupStateHandler(broker));
    apis.registerLazily(
        ApiKey.DELETE_SHARE_GROUP_STATE, () -> new DeleteShareGroupStateHandler(broker));
    apis.registerLazily(
        ApiKey.READ_SHARE_GROUP_STATE_SUMMARY, () -> new ReadShareGroupStateSummaryHandler(broker));
    apis.registerLazily(ApiKey.LIST_CONFIG_RESOURCES, () -> new ListConfigResourcesHandler(broker));
    apis.registerLazily(
        ApiKey.DESCRIBE_TOPIC_PARTITIONS, () -> new DescribeTopicPartitionsHandler(broker));
    apis.registerLazily(ApiKey.ELECT_BY_LOGS, () -> new ElectByLogsHandler(broker));
    apis.registerLazily(ApiKey.CLAIM_BUCKET, () -> new ClaimBucketHandler(broker));
    apis.registerLazily(ApiKey.EXPORT_METADATA, () -> new ExportMetadataHandler(broker));
    apis.registerLazily(ApiKey.DESCRIBE_NODES, () -> new DescribeNodesHandler(broker));
    apis.registerLazily(ApiKey.DESCRIBE_TIERS, () -> new DescribeTiersHandler(broker));
    apis.registerLazily(ApiKey.RESTORE_TOPIC, () -> new RestoreTopicHandler(broker));
    apis.registerLazily(ApiKey.VERIFY_TIER, () -> new VerifyTierHandler(broker));
    apis.registerLazily(ApiKey.LIST_SET_ASIDE, () -> new ListSetAsideHandler(broker));
    apis.registerLazily(ApiKey.READ_SET_ASIDE, () -> new ReadSetAsideHandler(broker));
    apis.registerLazily(ApiKey.DELETE_SET_ASIDE, () -> new DeleteSetAsideHandler(broker));
    apis.registerLazily(ApiKey.GIVE_UP_RECORDS, () -> new GiveUpRecordsHandler(broker));
    apis.registerLazily(ApiKey.SCRUB_LOGS, () -> new ScrubLogsHandler(broker));
    apis.registerLazily(ApiKey.DESCRIBE_DAMAGE, () -> new DescribeDamageHandler(broker));
    apis.registerLazily(ApiKey.OFFSET_DELETE, () -> new OffsetDeleteHandler(broker));
    apis.registerLazily(ApiKey.LIST_GROUPS, () -> new ListGroupsHandler(broker));
    apis.registerLazily(ApiKey.DESCRIBE_GROUPS, () -> new DescribeGroupsHandler(broker));
    apis.registerLazily(ApiKey.DELETE_GROUPS, () -> new DeleteGroupsHandler(broker));
    apis.registerLazily(
        ApiKey.CONSUMER_GROUP_DESCRIBE, () -> new ConsumerGroupDescribeHandler(broker));
    apis.registerLazily(ApiKey.SHARE_GROUP_HEARTBEAT, () -> new ShareGroupHeartbeatHandler(broker));
    apis.registerLazily(ApiKey.SHARE_GROUP_DESCRIBE, () -> new ShareGroupDescribeHandler(broker));
    apis.registerLazily(
        ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS, () -> new DescribeShareGroupOffsetsHandler(broker));
    apis.registerLazily(
        ApiKey.ALTER_SHARE_GROUP_OFFSETS, () -> new AlterShareGroupOffsetsHandler(broker));
    apis.registerLazily(
        ApiKey.DELETE_SHARE_GROUP_OFFSETS, () -> new DeleteShareGroupOffsetsHandler(broker));
    apis.registerLazily(
        ApiKey.STREAMS_GROUP_DESCRIBE, () -> new StreamsGroupDescribeHandler(broker));
    apis.registerLazily(
        ApiKey.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE,
        () -> new StreamsGroupTopologyDescriptionUpdateHandler(broker));
  }
}
