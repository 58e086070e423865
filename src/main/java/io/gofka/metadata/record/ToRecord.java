package io.gofka.metadata.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.common.HostPort;
import io.gofka.common.OffsetAndEpoch;
import io.gofka.common.Uuids;
import io.gofka.metadata.image.AclImage;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.BrokerImage.Endpoint;
import io.gofka.metadata.image.BrokerRun;
import io.gofka.metadata.image.ControllerImage;
import io.gofka.metadata.image.DelegationTokenImage;
import io.gofka.metadata.image.LogEnds;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.QuotaEntity;
import io.gofka.metadata.image.ScramCredentialImage;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.UncleanElection;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.message.AclRecord;
import io.gofka.protocol.message.BrokerChangeRecord;
import io.gofka.protocol.message.BrokerChangeRecord.PartitionLogEnd;
import io.gofka.protocol.message.BrokerChangeRecord.TopicLogEnds;
import io.gofka.protocol.message.BrokerRecord;
import io.gofka.protocol.message.BrokerRecord.BrokerRecordEndpoint;
import io.gofka.protocol.message.BrokerRecord.BrokerRecordFeature;
import io.gofka.protocol.message.ClientQuotaRecord;
import io.gofka.protocol.message.ClientQuotaRecord.ClientQuotaRecordName;
import io.gofka.protocol.message.ConfigRecord;
import io.gofka.protocol.message.ControllerRecord;
import io.gofka.protocol.message.ControllerRecord.ControllerRecordEndpoint;
import io.gofka.protocol.message.ControllerRecord.ControllerRecordFeature;
import io.gofka.protocol.message.DelegationTokenRecord;
import io.gofka.protocol.message.MirrorRecord;
import io.gofka.protocol.message.MirrorRecord.MirrorRecordConfig;
import io.gofka.protocol.message.MirroredTopicRecord;
import io.gofka.protocol.message.PartitionChangeRecord;
import io.gofka.protocol.message.PartitionChangeRecord.ChangeElection;
import io.gofka.protocol.message.PartitionChangeRecord.ChangeEpochEnd;
import io.gofka.protocol.message.PartitionRecord;
import io.gofka.protocol.message.PartitionRecord.PartitionElection;
import io.gofka.protocol.message.PartitionRecord.PartitionEpochEnd;
import io.gofka.protocol.message.ProducerIdsRecord;
import io.gofka.protocol.message.ScramCredentialRecord;
import io.gofka.protocol.message.TierPointerRecord;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Builds the records that hold a part of the image, for decisions and snapshots. Records with only
 * plain fields are built where they are needed.
 */
public final class ToRecord {
  /** As the epoch of a broker: the index of the entry with its record. Never in snapshots. */
  public static final long EPOCH_OF_ENTRY = -1;

  private ToRecord() {}

  /**
   * Says that {@code __transaction_state} may have lost epochs of all producer ids so far.
   *
   * @param nextProducerId above the image's: every release requires that of this record
   */
  public static ProducerIdsRecord lostEpochs(long nextProducerId) {
    return new ProducerIdsRecord()
        .brokerId(-1)
        .nextProducerId(nextProducerId)
        .firstSafeProducerId(nextProducerId);
  }

  public static PartitionRecord partition(UUID topicId, int partition, PartitionImage state) {
    List<PartitionElection> elections = new ArrayList<>(0);
    for (UncleanElection each : state.uncleanElections()) {
      elections.add(
          new PartitionElection()
              .leaderEpoch(each.leaderEpoch())
              .safeEndOffset(each.safeEndOffset())
              .epochEnds(each.epochEnds().stream().map(ToRecord::partitionEpochEnd).toList()));
    }
    return new PartitionRecord()
        .topicId(topicId)
        .partition(partition)
        .replicas(state.replicas())
        .isr(state.isr())
        .elr(state.elr())
        .lastKnownElr(state.lastKnownElr())
        .intactReplicas(state.intactReplicas())
        .uncleanLeaderEpoch(state.uncleanLeaderEpoch())
        .uncleanElections(elections)
        .leader(state.leader())
        .leaderEpoch(state.leaderEpoch())
        .partitionEpoch(state.partitionEpoch())
        .addingReplicas(state.addingReplicas())
        .removingReplicas(state.removingReplicas())
        .leaderRecoveryState(state.leaderRecoveryState().code());
  }

  private static PartitionEpochEnd partitionEpochEnd(OffsetAndEpoch end) {
    return new PartitionEpochEnd().leaderEpoch(end.leaderEpoch()).endOffset(end.offset());
  }

  private static ChangeEpochEnd changeEpochEnd(OffsetAndEpoch end) {
    return new ChangeEpochEnd().leaderEpoch(end.leaderEpoch()).endOffset(end.offset());
  }

  public static PartitionChangeRecord partitionChange(
      UUID topicId, int partition, PartitionImage state) {
    List<ChangeElection> elections = new ArrayList<>(0);
    for (UncleanElection each : state.uncleanElections()) {
      elections.add(
          new ChangeElection()
              .leaderEpoch(each.leaderEpoch())
              .safeEndOffset(each.safeEndOffset())
              .epochEnds(each.epochEnds().stream().map(ToRecord::changeEpochEnd).toList()));
    }
    return new PartitionChangeRecord()
        .topicId(topicId)
        .partition(partition)
        .replicas(state.replicas())
        .isr(state.isr())
        .elr(state.elr())
        .lastKnownElr(state.lastKnownElr())
        .intactReplicas(state.intactReplicas())
        .uncleanLeaderEpoch(state.uncleanLeaderEpoch())
        .uncleanElections(elections)
        .leader(state.leader())
        .leaderEpoch(state.leaderEpoch())
        .partitionEpoch(state.partitionEpoch())
        .addingReplicas(state.addingReplicas())
        .removingReplicas(state.removingReplicas())
        .leaderRecoveryState(state.leaderRecoveryState().code());
  }

  public static BrokerRecord broker(BrokerImage broker) {
    List<BrokerRecordEndpoint> endpoints = new ArrayList<>();
    for (Endpoint at : broker.endpoints()) {
      endpoints.add(
          new BrokerRecordEndpoint()
              .listener(at.listener())
              .host(at.host().orElse(null))
              .port(at.port()));
    }
    List<BrokerRecordFeature> features = new ArrayList<>();
    for (var feature : broker.features().entrySet()) {
      features.add(
          new BrokerRecordFeature()
              .name(feature.getKey())
              .minLevel(feature.getValue().min())
              .maxLevel(feature.getValue().max()));
    }
    return new BrokerRecord()
        .brokerId(broker.id())
        .nodeId(broker.nodeId())
        .epoch(broker.epoch())
        .incarnationId(broker.incarnationId())
        .endpoints(endpoints)
        .host(broker.address().map(HostPort::host).orElse(null))
        .port(broker.address().map(HostPort::port).orElse(0))
        .rack(broker.rack().orElse(null))
        .fenced(broker.fenced())
        .inControlledShutdown(broker.inControlledShutdown())
        .logDirs(broker.logDirs())
        .lastServedId(broker.lastServed().map(BrokerRun::incarnationId).orElse(Uuids.ZERO))
        .lastServedEpoch(broker.lastServed().map(BrokerRun::epoch).orElse(0L))
        .features(features);
  }

  /** The record that gives this registration of a broker another state. */
  public static BrokerChangeRecord brokerChange(
      BrokerImage broker, boolean fenced, boolean inControlledShutdown) {
    return new BrokerChangeRecord()
        .brokerId(broker.id())
        .brokerEpoch(broker.epoch())
        .fenced(fenced)
        .inControlledShutdown(inControlledShutdown);
  }

  /** The record that adds the log ends to this registration of a broker. */
  public static BrokerChangeRecord logEnds(BrokerImage broker, LogEnds ends) {
    List<TopicLogEnds> topics = new ArrayList<>();
    for (var topic : ends.byTopic().entrySet()) {
      List<PartitionLogEnd> partitions = new ArrayList<>();
      for (var end : topic.getValue().entrySet()) {
        partitions.add(
            new PartitionLogEnd()
                .partition(end.getKey())
                .endOffset(end.getValue().offset())
                .lastEpoch(end.getValue().leaderEpoch()));
      }
      topics.add(new TopicLogEnds().topicId(topic.getKey()).partitions(partitions));
    }
    return brokerChange(broker, broker.fenced(), broker.inControlledShutdown()).logEnds(topics);
  }

  public static ControllerRecord controller(ControllerImage controller) {
    List<ControllerRecordEndpoint> endpoints = new ArrayList<>();
    for (Endpoint at : controller.endpoints()) {
      endpoints.add(
          new ControllerRecordEndpoint()
              .listener(at.listener())
              .host(at.host().orElse(null))
              .port(at.port()));
    }
    List<ControllerRecordFeature> features = new ArrayList<>();
    for (var feature : controller.features().entrySet()) {
      features.add(
          new ControllerRecordFeature()
              .name(feature.getKey())
              .minLevel(feature.getValue().min())
              .maxLevel(feature.getValue().max()));
    }
    return new ControllerRecord()
        .controllerId(controller.id())
        .nodeId(controller.nodeId())
        .incarnationId(controller.incarnationId())
        .endpoints(endpoints)
        .host(controller.address().map(HostPort::host).orElse(null))
        .port(controller.address().map(HostPort::port).orElse(0))
        .features(features);
  }

  /**
   * @param value empty to remove the override
   */
  public static ConfigRecord config(ConfigResource resource, String key, Optional<String> value) {
    return new ConfigRecord()
        .resourceType(resource.type().code())
        .resourceName(resource.name())
        .key(key)
        .value(value.orElse(null));
  }

  /**
   * @param value empty to remove the quota
   */
  public static ClientQuotaRecord quota(QuotaEntity entity, String key, Optional<Double> value) {
    List<ClientQuotaRecordName> names = new ArrayList<>();
    entity
        .names()
        .forEach(
            (kind, name) ->
                names.add(new ClientQuotaRecordName().kind(kind).name(name.orElse(null))));
    return new ClientQuotaRecord()
        .entity(names)
        .key(key)
        .value(value.orElse(0.0))
        .removed(value.isEmpty());
  }

  public static ScramCredentialRecord credential(ScramCredentialImage credential) {
    return new ScramCredentialRecord()
        .user(credential.key().user())
        .mechanism(credential.key().mechanism())
        .salt(credential.salt())
        .storedKey(credential.storedKey())
        .serverKey(credential.serverKey())
        .iterations(credential.iterations())
        .older(credential.older());
  }

  public static DelegationTokenRecord token(DelegationTokenImage token) {
    return new DelegationTokenRecord()
        .id(token.id())
        .fingerprint(token.fingerprint())
        .owner(token.owner())
        .requester(token.requester())
        .renewers(token.renewers())
        .issuedMs(token.issuedMs())
        .expiresMs(token.expiresMs())
        .maxMs(token.maxMs());
  }

  public static MirrorRecord mirror(MirrorImage mirror) {
    List<MirrorRecordConfig> properties = new ArrayList<>();
    mirror
        .clientProperties()
        .forEach(
            (key, value) ->
                properties.add(
                    new MirrorRecordConfig()
                        .key(key)
                        .value(Unpooled.wrappedBuffer(value.getBytes(UTF_8)))));
    return new MirrorRecord()
        .name(mirror.name())
        .source(mirror.source())
        .sourceClusterId(mirror.sourceClusterId())
        .topics(mirror.topics())
        .exclude(mirror.exclude())
        .groups(mirror.groups())
        .exclusions(List.copyOf(mirror.exclusions()))
        .clientProperties(properties)
        .acls(mirror.acls())
        .throttleBytesPerSecond(mirror.throttleBytesPerSecond())
        .mirrorVersion(mirror.version());
  }

  public static MirroredTopicRecord mirroredTopic(MirroredTopicImage topic) {
    return new MirroredTopicRecord()
        .topicId(topic.topicId())
        .mirror(topic.mirror())
        .sourceTopicId(topic.sourceTopicId())
        .state(topic.state().code())
        .reason(topic.reason().code())
        .detail(topic.detail())
        .completeAtMs(topic.completeAtMs())
        .unsure(topic.unsure())
        .unsureAtMs(topic.unsureAtMs())
        .firstProducerId(topic.firstProducerId())
        .skips(
            topic.skips().entrySet().stream()
                .map(
                    it ->
                        new MirroredTopicRecord.SkippedOffsets()
                            .partition(it.getKey())
                            .count(it.getValue().count())
                            .endOffset(it.getValue().endOffset()))
                .toList())
        .endedPartitions(List.copyOf(topic.endedPartitions()));
  }

  public static AclRecord acl(AclImage acl) {
    return new AclRecord()
        .id(acl.id())
        .resourceType(acl.resourceType())
        .resourceName(acl.resourceName())
        .patternType(acl.patternType())
        .principal(acl.principal())
        .host(acl.host())
        .operation(acl.operation())
        .permissionType(acl.permissionType());
  }

  public static TierPointerRecord pointer(UUID topicId, int partition, TierPointer pointer) {
    return new TierPointerRecord()
        .topicId(topicId)
        .partition(partition)
        .generation(pointer.generation())
        .manifest(pointer.manifest())
        .startOffset(pointer.startOffset())
        .endOffset(pointer.endOffset())
        .lastEpoch(pointer.lastEpoch());
  }
}
