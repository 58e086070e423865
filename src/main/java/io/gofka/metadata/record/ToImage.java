package io.gofka.metadata.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.common.HostPort;
import io.gofka.common.OffsetAndEpoch;
import io.gofka.common.Uuids;
import io.gofka.metadata.image.AclImage;
import io.gofka.metadata.image.BrokerFacts;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.BrokerImage.Endpoint;
import io.gofka.metadata.image.BrokerRun;
import io.gofka.metadata.image.ControllerImage;
import io.gofka.metadata.image.DelegationTokenImage;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.metadata.image.LogEnds;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.QuorumHistory;
import io.gofka.metadata.image.QuotaEntity;
import io.gofka.metadata.image.ScramCredentialImage;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.UncleanElection;
import io.gofka.metadata.image.VersionRange;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.message.AclRecord;
import io.gofka.protocol.message.BrokerChangeRecord.PartitionLogEnd;
import io.gofka.protocol.message.BrokerChangeRecord.TopicLogEnds;
import io.gofka.protocol.message.BrokerRecord;
import io.gofka.protocol.message.BrokerRecord.BrokerRecordFeature;
import io.gofka.protocol.message.ClientQuotaRecord;
import io.gofka.protocol.message.ClusterRecord;
import io.gofka.protocol.message.ConfigRecord;
import io.gofka.protocol.message.ControllerRecord;
import io.gofka.protocol.message.ControllerRecord.ControllerRecordFeature;
import io.gofka.protocol.message.DelegationTokenRecord;
import io.gofka.protocol.message.MirrorRecord;
import io.gofka.protocol.message.MirroredTopicRecord;
import io.gofka.protocol.message.PartitionChangeRecord;
import io.gofka.protocol.message.PartitionRecord;
import io.gofka.protocol.message.ScramCredentialRecord;
import io.gofka.protocol.message.TierPointerRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Builds parts of the image from records. Their constructors copy every list, so the image shares
 * nothing mutable with a record, and throw {@link IllegalArgumentException} for impossible values.
 */
public final class ToImage {
  private ToImage() {}

  static PartitionImage partition(PartitionRecord record) {
    List<UncleanElection> elections = new ArrayList<>(0);
    for (var each : record.uncleanElections()) {
      List<OffsetAndEpoch> ends =
          each.epochEnds().stream()
              .map(end -> new OffsetAndEpoch(end.endOffset(), end.leaderEpoch()))
              .toList();
      elections.add(new UncleanElection(each.leaderEpoch(), each.safeEndOffset(), ends));
    }
    return new PartitionImage(
        record.replicas(),
        record.isr(),
        record.elr(),
        record.lastKnownElr(),
        record.leader(),
        record.leaderEpoch(),
        record.partitionEpoch(),
        record.addingReplicas(),
        record.removingReplicas(),
        LeaderRecoveryState.of(record.leaderRecoveryState()),
        record.intactReplicas(),
        record.uncleanLeaderEpoch(),
        elections);
  }

  static PartitionImage partition(PartitionChangeRecord record) {
    List<UncleanElection> elections = new ArrayList<>(0);
    for (var each : record.uncleanElections()) {
      List<OffsetAndEpoch> ends =
          each.epochEnds().stream()
              .map(end -> new OffsetAndEpoch(end.endOffset(), end.leaderEpoch()))
              .toList();
      elections.add(new UncleanElection(each.leaderEpoch(), each.safeEndOffset(), ends));
    }
    return new PartitionImage(
        record.replicas(),
        record.isr(),
        record.elr(),
        record.lastKnownElr(),
        record.leader(),
        record.leaderEpoch(),
        record.partitionEpoch(),
        record.addingReplicas(),
        record.removingReplicas(),
        LeaderRecoveryState.of(record.leaderRecoveryState()),
        record.intactReplicas(),
        record.uncleanLeaderEpoch(),
        elections);
  }

  /**
   * @param index of the entry with the record
   */
  static BrokerImage broker(BrokerRecord record, long index) {
    SortedMap<String, VersionRange> features = new TreeMap<>();
    for (BrokerRecordFeature feature : record.features()) {
      features.put(feature.name(), new VersionRange(feature.minLevel(), feature.maxLevel()));
    }
    return new BrokerImage(
        record.brokerId(),
        record.nodeId(),
        record.epoch() == ToRecord.EPOCH_OF_ENTRY ? index : record.epoch(),
        record.incarnationId(),
        record.endpoints().stream()
            .map(at -> new Endpoint(at.listener(), Optional.ofNullable(at.host()), at.port()))
            .toList(),
        address(record.host(), record.port()),
        Optional.ofNullable(record.rack()),
        record.fenced(),
        record.inControlledShutdown(),
        record.logDirs(),
        BrokerFacts.of(features),
        Optional.of(new BrokerRun(record.lastServedId(), record.lastServedEpoch()))
            .filter(run -> !run.incarnationId().equals(Uuids.ZERO)),
        Optional.empty());
  }

  static LogEnds logEnds(List<TopicLogEnds> topics) {
    SortedMap<UUID, SortedMap<Integer, OffsetAndEpoch>> byTopic = new TreeMap<>();
    for (TopicLogEnds topic : topics) {
      SortedMap<Integer, OffsetAndEpoch> ends = new TreeMap<>();
      for (PartitionLogEnd end : topic.partitions()) {
        ends.put(end.partition(), new OffsetAndEpoch(end.endOffset(), end.lastEpoch()));
      }
      byTopic.put(topic.topicId(), ends);
    }
    return new LogEnds(byTopic);
  }

  static TierPointer pointer(TierPointerRecord record) {
    return new TierPointer(
        record.generation(),
        record.manifest(),
        record.startOffset(),
        record.endOffset(),
        record.lastEpoch());
  }

  static ControllerImage controller(ControllerRecord record) {
    SortedMap<String, VersionRange> features = new TreeMap<>();
    for (ControllerRecordFeature feature : record.features()) {
      features.put(feature.name(), new VersionRange(feature.minLevel(), feature.maxLevel()));
    }
    return new ControllerImage(
        record.controllerId(),
        record.nodeId(),
        record.incarnationId(),
        record.endpoints().stream()
            .map(at -> new Endpoint(at.listener(), Optional.ofNullable(at.host()), at.port()))
            .toList(),
        address(record.host(), record.port()),
        features);
  }

  private static Optional<HostPort> address(String host, int port) {
    return host == null ? Optional.empty() : Optional.of(new HostPort(host, port));
  }

  public static ConfigResource resource(ConfigRecord record) {
    return new ConfigResource(ConfigResource.Type.of(record.resourceType()), record.resourceName());
  }

  public static QuotaEntity entity(ClientQuotaRecord record) {
    SortedMap<String, Optional<String>> names = new TreeMap<>();
    record.entity().forEach(name -> names.put(name.kind(), Optional.ofNullable(name.name())));
    return new QuotaEntity(names);
  }

  static ScramCredentialImage credential(ScramCredentialRecord record) {
    return new ScramCredentialImage(
        new ScramCredentialImage.Key(record.user(), record.mechanism()),
        record.salt(),
        record.storedKey(),
        record.serverKey(),
        record.iterations(),
        record.older());
  }

  public static DelegationTokenImage token(DelegationTokenRecord record) {
    return new DelegationTokenImage(
        record.id(),
        record.fingerprint(),
        record.owner(),
        record.requester(),
        record.renewers(),
        record.issuedMs(),
        record.expiresMs(),
        record.maxMs());
  }

  static MirrorImage mirror(MirrorRecord record) {
    SortedMap<String, String> properties = new TreeMap<>();
    record
        .clientProperties()
        .forEach(one -> properties.put(one.key(), one.value().toString(UTF_8)));
    return new MirrorImage(
        record.name(),
        record.source(),
        record.sourceClusterId(),
        record.topics(),
        record.exclude(),
        record.groups(),
        Set.copyOf(record.exclusions()),
        properties,
        record.acls(),
        record.throttleBytesPerSecond(),
        record.mirrorVersion());
  }

  static MirroredTopicImage mirroredTopic(MirroredTopicRecord record) {
    return new MirroredTopicImage(
        record.topicId(),
        record.mirror(),
        record.sourceTopicId(),
        MirroredTopicImage.State.of(record.state()),
        MirroredTopicImage.StopReason.of(record.reason()),
        record.detail(),
        record.completeAtMs(),
        record.unsure(),
        record.unsureAtMs(),
        record.skips().stream()
            .collect(
                Collectors.toMap(
                    it -> it.partition(),
                    it -> new MirroredTopicImage.Skip(it.count(), it.endOffset()))),
        Set.copyOf(record.endedPartitions()),
        record.firstProducerId());
  }

  public static AclImage acl(AclRecord record) {
    return new AclImage(
        record.id(),
        record.resourceType(),
        record.resourceName(),
        record.patternType(),
        record.principal(),
        record.host(),
        record.operation(),
        record.permissionType());
  }

  static QuorumHistory quorumHistory(ClusterRecord record) {
    return new QuorumHistory(
        record.quorumEvents().stream()
            .map(event -> new QuorumHistory.Event(event.index(), event.processes()))
            .toList());
  }
}
