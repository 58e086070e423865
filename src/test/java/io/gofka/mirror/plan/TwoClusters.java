package io.gofka.mirror.plan;

import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.metadata.decision.Features;
import io.gofka.metadata.image.AclImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.MirroredTopicImage.StopReason;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.ToRecord;
import io.gofka.mirror.plan.GroupView.Offset;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigAlterations;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.security.acl.Acl;
import io.gofka.protocol.message.AclRemovalRecord;
import io.gofka.protocol.message.BrokerRecord;
import io.gofka.protocol.message.FeatureLevelRecord;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.MirroredTopicRecord;
import io.gofka.protocol.message.PartitionRecord;
import io.gofka.protocol.message.TopicRecord;
import io.gofka.protocol.message.TopicRemovalRecord;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.UnaryOperator;

/** A source that tests change, and a cluster of two brokers that carries out steps. */
final class TwoClusters {
  static final String MIRROR = "old";
  static final long START_MS = 1_700_000_000_000L;
  private static final BrokerConfig CONFIG =
      BrokerConfig.of(Map.of("authorizer.class.name", "StandardAuthorizer"));

  final Map<String, Listing<SourceView.Topic>> topics = new TreeMap<>();
  final Map<String, GroupView> sourceGroups = new TreeMap<>();
  final Map<String, GroupView> localGroups = new TreeMap<>();
  final Map<String, GroupView> sourceShareGroups = new TreeMap<>();
  final Map<String, GroupView> localShareGroups = new TreeMap<>();
  Listing<Map<String, String>> shareGroupSettings = Listing.of(Map.of());
  List<String> otherChangelogs = List.of();
  final Map<TopicIdPartition, LocalView.Progress> progress = new HashMap<>();
  Listing<List<Acl>> acls = Listing.of(List.of());
  private final String mirroredClusterId;
  String clusterId;
  ClusterImage image = ClusterImage.EMPTY;
  long timestampMs = START_MS;
  private long lastId = 10;

  TwoClusters() {
    this("source");
  }

  TwoClusters(String clusterId) {
    this.clusterId = clusterId;
    this.mirroredClusterId = clusterId;
    apply(new BrokerRecord().brokerId(1).nodeId("n1"), new BrokerRecord().brokerId(2).nodeId("n2"));
    setShareVersion(1);
    select(MirrorImage.DEFAULT_TOPICS, "", ".*", false);
  }

  void setShareVersion(int level) {
    apply(new FeatureLevelRecord().feature(Features.SHARE_VERSION).level((short) level));
  }

  void select(String names, String exclude, String groups, boolean withAcls) {
    long version = image.mirrors().mirror(MIRROR).map(MirrorImage::version).orElse(0L) + 1;
    apply(
        ToRecord.mirror(
            new MirrorImage(
                MIRROR,
                "kafka:9092",
                mirroredClusterId,
                names,
                exclude,
                groups,
                Set.of(),
                Map.of(),
                withAcls,
                0,
                version)));
  }

  void apply(MetadataRecord... records) {
    image = ImageUpdate.apply(image, image.metadataOffset() + 1, List.of(records)).image();
  }

  /** A broker's defaults, and overrides as {@code name=value}. */
  static SourceView.Settings settings(String... overrides) {
    Map<String, String> effective =
        new HashMap<>(
            Map.of(
                "cleanup.policy",
                "delete",
                "retention.ms",
                "-1",
                "retention.bytes",
                "-1",
                "segment.ms",
                "604800000",
                "min.insync.replicas",
                "1"));
    Set<String> names = new HashSet<>();
    for (String override : overrides) {
      String[] parts = override.split("=", 2);
      effective.put(parts[0], parts[1]);
      names.add(parts[0]);
    }
    return new SourceView.Settings(effective, names);
  }

  /** Creates or changes a topic of the source. */
  void atSource(String name, int partitions, String... overrides) {
    UUID id =
        Optional.ofNullable(topics.get(name))
            .flatMap(Listing::value)
            .map(SourceView.Topic::id)
            .orElseGet(() -> new UUID(1, ++lastId));
    atSource(name, id, partitions, Listing.of(settings(overrides)));
  }

  void atSource(String name, UUID id, int partitions, Listing<SourceView.Settings> settings) {
    topics.put(name, Listing.of(new SourceView.Topic(id, partitions, 3, settings)));
  }

  void mirrored(String name, int partitions, String... overrides) {
    atSource(name, partitions, overrides);
    carryOut(plan());
  }

  UUID createHere(String name, int partitions) {
    UUID id = new UUID(2, ++lastId);
    apply(new TopicRecord().topicId(id).name(name));
    grow(id, partitions);
    return id;
  }

  private void grow(UUID id, int partitions) {
    for (int i = image.topic(id).orElseThrow().partitions().size(); i < partitions; i++) {
      apply(new PartitionRecord().topicId(id).partition(i));
    }
  }

  void setHere(String topic, String name, Optional<String> value) {
    apply(ToRecord.config(ConfigResource.topic(topic), name, value));
  }

  Map<String, String> overrides(String topic) {
    return image.overrides(ConfigResource.topic(topic));
  }

  UUID id(String topic) {
    return image.topic(topic).orElseThrow().id();
  }

  TopicIdPartition partition(String topic, int index) {
    return new TopicIdPartition(id(topic), topic, index);
  }

  MirroredTopicImage state(String topic) {
    return image.mirrors().topic(id(topic)).orElseThrow();
  }

  void change(String topic, UnaryOperator<MirroredTopicRecord> change) {
    apply(change.apply(ToRecord.mirroredTopic(state(topic))));
  }

  void become(String topic, State state) {
    change(topic, it -> it.state(state.code()));
  }

  /** The leader has caught up, at this offset. */
  void copied(String topic, int index, long highWatermark) {
    progress.put(
        partition(topic, index),
        new LocalView.Progress(highWatermark, OptionalLong.of(timestampMs)));
  }

  static GroupView group(int members, String topic, long offset, String metadata) {
    return new GroupView(
        members, Set.of(), Map.of(new TopicPartition(topic, 0), new Offset(offset, metadata)));
  }

  MirrorImage mirror() {
    return image.mirrors().mirror(MIRROR).orElseThrow();
  }

  Listing<SourceView> source() {
    Map<String, Listing<Map<String, String>>> settings = new HashMap<>();
    sourceShareGroups.keySet().forEach(name -> settings.put(name, shareGroupSettings));
    var shares = new ShareGroupsView(Listing.of(Map.copyOf(sourceShareGroups)), settings);
    return Listing.of(
        new SourceView(
            clusterId,
            Map.copyOf(topics),
            Listing.of(Map.copyOf(sourceGroups)),
            acls,
            otherChangelogs,
            shares));
  }

  LocalView local() {
    return new LocalView(
        image,
        CONFIG,
        Map.copyOf(progress),
        Listing.of(Map.copyOf(localGroups)),
        Listing.of(Map.copyOf(localShareGroups)));
  }

  MirrorPlan plan() {
    return plan(source());
  }

  MirrorPlan plan(Listing<SourceView> source) {
    return MirrorPlan.of(mirror(), source, local(), timestampMs);
  }

  void carryOut(MirrorPlan plan) {
    plan.steps().forEach(step -> carryOut(plan.version(), step));
  }

  boolean isCopying(UUID id) {
    return image.mirrors().topic(id).filter(it -> it.state() == State.COPYING).isPresent();
  }

  /** With the conditions that {@link Step} names; see {@link LaggingCoordinator} for commits. */
  void carryOut(long version, Step step) {
    if (version != mirror().version() && !(step instanceof Step.ChangeAcls)) {
      return;
    }
    switch (step) {
      case Step.CreateTopic it when image.topic(it.topic()).isEmpty() -> {
        UUID id = createHere(it.topic(), it.partitions());
        apply(
            ToRecord.mirroredTopic(
                MirroredTopicImage.copying(id, MIRROR, it.sourceTopicId(), timestampMs)));
        set(it.topic(), it.settings());
      }
      case Step.AddPartitions it when isCopying(it.topicId()) ->
          grow(it.topicId(), it.partitions());
      case Step.SetSettings it when isCopying(it.topicId()) -> {
        set(it.topic(), it.set());
        it.removed().forEach(name -> setHere(it.topic(), name, Optional.empty()));
      }
      case Step.StopTopic it when isCopying(it.topicId()) ->
          change(
              it.topic(),
              old ->
                  old.state(State.STOPPED.code())
                      .reason(StopReason.DELETED.code())
                      .detail(it.detail()));
      case Step.SetCompleteAt it when isCopying(it.topicId()) ->
          change(it.topic(), old -> old.completeAtMs(it.completeAtMs()));
      case Step.MarkUnsure it when isCopying(it.topicId()) ->
          change(it.topic(), old -> old.unsure(true));
      case Step.CommitOffsets it -> commit(it);
      case Step.ChangeAcls it -> {
        it.created().forEach(acl -> apply(ToRecord.acl(AclImage.of(acl))));
        it.deleted().forEach(acl -> apply(new AclRemovalRecord().id(AclImage.of(acl).id())));
      }
      case Step.CreateTopic _,
          Step.AddPartitions _,
          Step.SetSettings _,
          Step.StopTopic _,
          Step.SetCompleteAt _,
          Step.MarkUnsure _,
          Step.SetStartOffsets _,
          Step.SetGroupSetting _ -> {}
    }
  }

  /** Fails for settings that the controller would refuse. */
  private void set(String topic, Map<String, String> settings) {
    ConfigAlterations.replaced(ConfigResource.topic(topic), settings, BrokerConfig.DEFAULTS)
        .forEach((name, value) -> setHere(topic, name, Optional.of(value)));
  }

  private void commit(Step.CommitOffsets step) {
    GroupView group = localGroups.getOrDefault(step.group(), GroupView.NONE);
    if (group.members() == 0) {
      Map<TopicPartition, Offset> offsets = new HashMap<>(group.offsets());
      step.offsets()
          .forEach(
              (at, offset) -> {
                if (isCopying(at.topicId())) {
                  offsets.put(new TopicPartition(at.topic(), at.partition()), offset);
                }
              });
      localGroups.put(step.group(), new GroupView(0, Set.of(), offsets));
    }
  }

  /** With the offsets of its groups. */
  void deleteHere(String topic) {
    UUID id = id(topic);
    apply(new TopicRemovalRecord().topicId(id));
    progress.keySet().removeIf(partition -> partition.topicId().equals(id));
    localGroups.replaceAll(
        (name, group) -> {
          Map<TopicPartition, Offset> left = new HashMap<>(group.offsets());
          left.keySet().removeIf(partition -> partition.topic().equals(topic));
          return new GroupView(group.members(), group.topics(), left);
        });
  }
}
