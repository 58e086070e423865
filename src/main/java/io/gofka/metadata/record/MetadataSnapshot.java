package io.gofka.metadata.record;

import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.protocol.message.ClusterRecord;
import io.gofka.protocol.message.ClusterRecord.QuorumEvent;
import io.gofka.protocol.message.FeatureLevelRecord;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.NodeIdRecord;
import io.gofka.protocol.message.ProducerIdsRecord;
import io.gofka.protocol.message.TopicRecord;
import io.gofka.protocol.message.UserGroupRecord;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Encodes an image as a snapshot, which replaces log entries: the records that create the image
 * from an empty one, encoded by {@link MetadataRecordCodec}. The active controller isn't included,
 * since it isn't part of the log either.
 *
 * <p>Pure and thread-safe, so that large images can be encoded and decoded on a worker thread.
 */
public final class MetadataSnapshot {
  private MetadataSnapshot() {}

  /** The encoded image, on the heap. */
  public static ByteBuf encode(ClusterImage image) {
    return MetadataRecordCodec.encode(records(image));
  }

  /**
   * Decodes a snapshot.
   *
   * @param index of the last entry that it includes
   * @throws IllegalStateException when it is invalid
   */
  public static ClusterImage decode(long index, ByteBuf snapshot) {
    return ImageUpdate.apply(ClusterImage.EMPTY, index, MetadataRecordCodec.decode(snapshot))
        .image();
  }

  private static List<MetadataRecord> records(ClusterImage image) {
    List<MetadataRecord> records = new ArrayList<>();
    if (!image.clusterId().isEmpty()) {
      records.add(
          new ClusterRecord()
              .clusterId(image.clusterId())
              .deletedTopicIds(List.copyOf(image.deletedTopicIds()))
              .quorumEvents(
                  image.quorumHistory().events().stream()
                      .map(it -> new QuorumEvent().index(it.index()).processes(it.processes()))
                      .toList()));
    }
    image
        .featureLevels()
        .forEach(
            (feature, level) ->
                records.add(new FeatureLevelRecord().feature(feature).level(level)));
    image
        .nodeIds()
        .forEach((nodeId, id) -> records.add(new NodeIdRecord().nodeId(nodeId).numericId(id)));
    image.controllers().values().forEach(one -> records.add(ToRecord.controller(one)));
    for (BrokerImage broker : image.brokers().values()) {
      records.add(ToRecord.broker(broker));
      broker.logEnds().ifPresent(ends -> records.add(ToRecord.logEnds(broker, ends)));
    }
    for (TopicImage topic : image.topicsByName().values()) {
      records.add(new TopicRecord().topicId(topic.id()).name(topic.name()));
      for (int i = 0; i < topic.partitions().size(); i++) {
        records.add(ToRecord.partition(topic.id(), i, topic.partitions().get(i)));
      }
    }
    image
        .configs()
        .forEach(
            (resource, overrides) ->
                overrides.forEach(
                    (key, value) ->
                        records.add(ToRecord.config(resource, key, Optional.of(value)))));
    if (image.nextProducerId() > 0) {
      records.add(
          new ProducerIdsRecord()
              .brokerId(-1)
              .nextProducerId(image.nextProducerId())
              .firstSafeProducerId(image.firstSafeProducerId()));
    }
    image
        .clientQuotas()
        .forEach(
            (entity, quotas) ->
                quotas.forEach(
                    (key, value) -> records.add(ToRecord.quota(entity, key, Optional.of(value)))));
    image.scramCredentials().values().forEach(one -> records.add(ToRecord.credential(one)));
    image.delegationTokens().values().forEach(one -> records.add(ToRecord.token(one)));
    image.acls().values().forEach(acl -> records.add(ToRecord.acl(acl)));
    for (var user : image.groupsByUser().entrySet()) {
      for (String group : user.getValue()) {
        records.add(new UserGroupRecord().group(group).user(user.getKey()));
      }
    }
    image.mirrors().byName().values().forEach(one -> records.add(ToRecord.mirror(one)));
    image.mirrors().topics().values().forEach(one -> records.add(ToRecord.mirroredTopic(one)));
    records.addAll(TierRecords.all(image.tiers()));
    return records;
  }
}
