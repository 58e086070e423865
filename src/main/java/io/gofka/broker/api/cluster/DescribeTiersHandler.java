package io.gofka.broker.api.cluster;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ClientName;
import io.gofka.common.ErrorCode;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.MeasureTiers;
import io.gofka.metadata.image.BrokerBucket;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.DeleteDelay;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.RemoteConfig;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.message.DescribeTiersRequest;
import io.gofka.protocol.message.DescribeTiersResponse;
import io.gofka.protocol.message.DescribeTiersResponse.DescribedTierPartition;
import io.gofka.protocol.message.DescribeTiersResponse.DescribedTierTopic;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * DescribeTiers, Gofka's own key 20003, version 0: the tiered topics, whether this broker can use
 * the bucket, and the partitions that it leads. Clients ask every broker.
 */
public final class DescribeTiersHandler implements ApiHandler<DescribeTiersRequest> {
  private final BrokerContext broker;

  public DescribeTiersHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(DescribeTiersRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.DESCRIBE);
    ClusterImage image = broker.image().get();
    String name = request.topic();
    Map<UUID, DescribedTierTopic> topics = new LinkedHashMap<>();
    for (TopicImage it : image.topicsByName().values()) {
      var tiered = image.tiers().topics().get(it.id());
      if (tiered != null && (name == null || name.equals(it.name()))) {
        var topic = new DescribedTierTopic().name(it.name()).folder(tiered.folder());
        topic.restored(image.tiers().restored().contains(it.id()));
        topics.put(it.id(), topic.partitionCount(it.partitions().size()));
      }
    }
    if (name != null && topics.isEmpty()) {
      throw new ApiException(
          ErrorCode.RESOURCE_NOT_FOUND,
          "there is no tiered topic '" + ClientName.shown(name) + "'; `gofka tiered` lists all");
    }
    var response =
        new DescribeTiersResponse()
            .metadataOffset(image.metadataOffset())
            .brokers(image.brokers().values().stream().map(BrokerImage::nodeId).sorted().toList())
            .notShared(BrokerBucket.whyNotShared(image).orElse(""))
            .broker(image.broker(broker.brokerId()).map(BrokerImage::nodeId).orElse(""))
            .bucket(RemoteConfig.of(broker.config().get()).map(RemoteConfig::bucket).orElse(""))
            .deleteDelayMs(DeleteDelay.of(image).ms())
            .conflict(image.tiers().ownership().hasConflict())
            .lentFolders(image.tiers().ownership().lentFolders())
            .topics(List.copyOf(topics.values()));
    if (response.bucket().isEmpty()) {
      return Future.succeededFuture(Reply.of(response.problem(RestoreTopicHandler.NO_BUCKET)));
    }
    return broker
        .bus()
        .request(LogAddresses.TIER_STATUS, MeasureTiers.CHECKED)
        .map(
            status -> {
              status.partitions().stream()
                  .filter(it -> topics.containsKey(it.id().topicId()))
                  .forEach(it -> topics.get(it.id().topicId()).partitions().add(described(it)));
              return Reply.of(
                  response.problem(status.bucketProblem()).upkeepProblem(status.upkeepProblem()));
            });
  }

  private static DescribedTierPartition described(MeasureTiers.Partition it) {
    return new DescribedTierPartition()
        .index(it.id().partition())
        .startOffset(it.startOffset())
        .localStartOffset(it.localStartOffset())
        .uploadedEndOffset(it.uploadedEndOffset())
        .bucketBytes(it.bucketBytes())
        .localBytes(it.localBytes())
        .waitingBytes(it.waitingBytes())
        .oldestWaitingMs(it.oldestWaitingMs())
        .problem(it.problem())
        .manifestRead(it.isManifestRead())
        .borrowed(it.borrowedFolders());
  }
}
