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
import io.gofka.protocol.ApiMessage;
import java.util.EnumSet;
import java.util.Set;

/** The APIs that many brokers never get a request for. A start loads none of their handlers. */
final class RareApis {
  /** Mirrors and restores add their own handlers. */
  private static final Set<ApiKey> OF_OTHER_PACKAGES =
      EnumSet.of(
          ApiKey.ALTER_MIRROR,
          ApiKey.DESCRIBE_MIRRORS,
          ApiKey.PROMOTE_MIRROR,
          ApiKey.UPDATE_RESTORE,
          ApiKey.WRITE_RESTORE,
          ApiKey.HOLD_COMMITS);

  private RareApis() {}

  /**
   * Registers each API of brokers that has no handler yet. All keys share one lambda, because each
   * lambda is a class that the start has to load.
   */
  static void register(ApiRegistry apis, BrokerContext broker, LogDirs logDirs) {
    for (ApiKey key : ApiKey.values()) {
      if (key.onBroker() && apis.handler(key).isEmpty() && !OF_OTHER_PACKAGES.contains(key)) {
        apis.registerLazily(key, () -> create(key, broker, logDirs));
      }
    }
  }

  @SuppressWarnings("unchecked") // A handler gets only the requests of its key.
  private static ApiHandler<ApiMessage> create(ApiKey key, BrokerContext broker, LogDirs logDirs) {
    ApiHandler<?> handler =
        switch (key) {
          case DELETE_RECORDS -> new DeleteRecordsHandler(broker);
          case DESCRIBE_LOG_DIRS -> new DescribeLogDirsHandler(broker, logDirs);
          case ALTER_REPLICA_LOG_DIRS -> new AlterReplicaLogDirsHandler(broker, logDirs);
          case DESCRIBE_PRODUCERS -> new DescribeProducersHandler(broker);
          case DESCRIBE_TRANSACTIONS -> new DescribeTransactionsHandler(broker);
          case LIST_TRANSACTIONS -> new ListTransactionsHandler(broker);
          case INITIALIZE_SHARE_GROUP_STATE -> new InitializeShareGroupStateHandler(broker);
          case READ_SHARE_GROUP_STATE -> new ReadShareGroupStateHandler(broker);
          case WRITE_SHARE_GROUP_STATE -> new WriteShareGroupStateHandler(broker);
          case DELETE_SHARE_GROUP_STATE -> new DeleteShareGroupStateHandler(broker);
          case READ_SHARE_GROUP_STATE_SUMMARY -> new ReadShareGroupStateSummaryHandler(broker);
          case LIST_CONFIG_RESOURCES -> new ListConfigResourcesHandler(broker);
          case DESCRIBE_TOPIC_PARTITIONS -> new DescribeTopicPartitionsHandler(broker);
          case ELECT_BY_LOGS -> new ElectByLogsHandler(broker);
          case CLAIM_BUCKET -> new ClaimBucketHandler(broker);
          case EXPORT_METADATA -> new ExportMetadataHandler(broker);
          case DESCRIBE_NODES -> new DescribeNodesHandler(broker);
          case DESCRIBE_TIERS -> new DescribeTiersHandler(broker);
          case RESTORE_TOPIC -> new RestoreTopicHandler(broker);
          case VERIFY_TIER -> new VerifyTierHandler(broker);
          case LIST_SET_ASIDE -> new ListSetAsideHandler(broker);
          case READ_SET_ASIDE -> new ReadSetAsideHandler(broker);
          case DELETE_SET_ASIDE -> new DeleteSetAsideHandler(broker);
          case GIVE_UP_RECORDS -> new GiveUpRecordsHandler(broker);
          case SCRUB_LOGS -> new ScrubLogsHandler(broker);
          case DESCRIBE_DAMAGE -> new DescribeDamageHandler(broker);
          case OFFSET_DELETE -> new OffsetDeleteHandler(broker);
          case LIST_GROUPS -> new ListGroupsHandler(broker);
          case DESCRIBE_GROUPS -> new DescribeGroupsHandler(broker);
          case DELETE_GROUPS -> new DeleteGroupsHandler(broker);
          case CONSUMER_GROUP_DESCRIBE -> new ConsumerGroupDescribeHandler(broker);
          case SHARE_GROUP_HEARTBEAT -> new ShareGroupHeartbeatHandler(broker);
          case SHARE_GROUP_DESCRIBE -> new ShareGroupDescribeHandler(broker);
          case DESCRIBE_SHARE_GROUP_OFFSETS -> new DescribeShareGroupOffsetsHandler(broker);
          case ALTER_SHARE_GROUP_OFFSETS -> new AlterShareGroupOffsetsHandler(broker);
          case DELETE_SHARE_GROUP_OFFSETS -> new DeleteShareGroupOffsetsHandler(broker);
          case STREAMS_GROUP_DESCRIBE -> new StreamsGroupDescribeHandler(broker);
          case STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE ->
              new StreamsGroupTopologyDescriptionUpdateHandler(broker);
          default -> throw new IllegalStateException(key + " has no handler");
        };
    return (ApiHandler<ApiMessage>) handler;
  }
}
