package io.gofka.metadata.record;

import io.gofka.common.TopicIdPartition;
import io.gofka.metadata.image.AclImage;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ControllerImage;
import io.gofka.metadata.image.DelegationTokenImage;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.metadata.image.LogEnds;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.MirrorsImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.PersistentList;
import io.gofka.metadata.image.QuorumHistory;
import io.gofka.metadata.image.QuotaEntity;
import io.gofka.metadata.image.ScramCredentialImage;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.TieredTopicImage;
import io.gofka.metadata.image.TiersImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.message.AclRecord;
import io.gofka.protocol.message.AclRemovalRecord;
import io.gofka.protocol.message.BrokerChangeRecord;
import io.gofka.protocol.message.BrokerRecord;
import io.gofka.protocol.message.BrokerRemovalRecord;
import io.gofka.protocol.message.BucketMarkRecord;
import io.gofka.protocol.message.BucketOwnershipRecord;
import io.gofka.protocol.message.ClientQuotaRecord;
import io.gofka.protocol.message.ClusterRecord;
import io.gofka.protocol.message.ConfigRecord;
import io.gofka.protocol.message.ControllerRecord;
import io.gofka.protocol.message.ControllerRemovalRecord;
import io.gofka.protocol.message.DelegationTokenRecord;
import io.gofka.protocol.message.DelegationTokenRemovalRecord;
import io.gofka.protocol.message.DeletedFolderRecord;
import io.gofka.protocol.message.FeatureLevelRecord;
import io.gofka.protocol.message.FolderLoanRecord;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.MirrorRecord;
import io.gofka.protocol.message.MirrorRemovalRecord;
import io.gofka.protocol.message.MirroredTopicRecord;
import io.gofka.protocol.message.NodeIdRecord;
import io.gofka.protocol.message.PartitionChangeRecord;
import io.gofka.protocol.message.PartitionRecord;
import io.gofka.protocol.message.ProducerIdsRecord;
import io.gofka.protocol.message.ScramCredentialRecord;
import io.gofka.protocol.message.ScramCredentialRemovalRecord;
import io.gofka.protocol.message.TierPointerRecord;
import io.gofka.protocol.message.TieredTopicRecord;
import io.gofka.protocol.message.TopicRecord;
import io.gofka.protocol.message.TopicRemovalRecord;
import io.gofka.protocol.message.UserGroupRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.PVector;
import org.pcollections.TreePSet;

/**
 * Applies the records of one entry of the metadata log to an image. A record that doesn't fit the
 * image means a bug or a damaged log, and leads to an {@link IllegalStateException}.
 *
 * <p>All new partitions of an entry are appended together, because appending copies the list; a
 * changed partition only costs a few hundred bytes.
 */
public final class ImageUpdate {
  /** The feature that says which releases may run in the cluster. */
  public static final String GOFKA_VERSION = BrokerImage.GOFKA_VERSION;

  private final long index;
  private final ClusterImage before;
  private final Map<UUID, TopicUpdate> topics = new LinkedHashMap<>();
  private final Map<UUID, TopicImage> removed = new LinkedHashMap<>();
  private final Set<ConfigResource> changedConfigs = new HashSet<>();
  private final Set<Integer> changedBrokers = new HashSet<>();
  private final Set<UUID> changedAcls = new HashSet<>();
  private final Set<String> changedMirrors = new HashSet<>();
  private final Set<UUID> changedMirroredTopics = new HashSet<>();
  private final Set<TopicIdPartition> changedPointers = new HashSet<>();
  private String clusterId;
  private PSortedMap<Integer, BrokerImage> brokers;
  private PSortedMap<String, TopicImage> topicsByName;
  private PMap<UUID, TopicImage> topicsById;
  private PSortedMap<ConfigResource, PMap<String, String>> configs;
  private PSortedMap<String, Short> featureLevels;
  private long nextProducerId;
  private long firstSafeProducerId;
  private PSortedMap<String, Integer> nodeIds;
  private PSortedMap<Integer, ControllerImage> controllers;
  private PSortedMap<QuotaEntity, PMap<String, Double>> clientQuotas;
  private PSortedMap<ScramCredentialImage.Key, ScramCredentialImage> scramCredentials;
  private PMap<UUID, AclImage> acls;
  private PSortedMap<String, DelegationTokenImage> delegationTokens;
  private MirrorsImage mirrors;
  private TiersImage tiers;
  private PSortedMap<String, PSortedSet<String>> groupsByUser;
  private PVector<UUID> deletedTopicIds;
  private QuorumHistory quorumHistory;

  /** A topic with new or changed partitions. */
  private static final class TopicUpdate {
    private final String name;
    private final List<PartitionImage> added = new ArrayList<>();
    private PersistentList<PartitionImage> present;

    TopicUpdate(TopicImage topic) {
      name = topic.name();
      present = PersistentList.copyOf(topic.partitions());
    }

    int size() {
      return present.size() + added.size();
    }

    PartitionImage replace(int index, PartitionImage state) {
      if (index >= present.size()) {
        return added.set(index - present.size(), state);
      }
      PartitionImage old = present.get(index);
      present = present.with(index, state);
      return old;
    }
  }

  private ImageUpdate(ClusterImage image, long index) {
    this.index = index;
    before = image;
    clusterId = image.clusterId();
    brokers = image.brokers();
    topicsByName = image.topicsByName();
    topicsById = image.topicsById();
    configs = image.configs();
    featureLevels = image.featureLevels();
    nextProducerId = image.nextProducerId();
    firstSafeProducerId = image.firstSafeProducerId();
    nodeIds = image.nodeIds();
    controllers = image.controllers();
    clientQuotas = image.clientQuotas();
    scramCredentials = image.scramCredentials();
    acls = image.acls();
    delegationTokens = image.delegationTokens();
    mirrors = image.mirrors();
    tiers = image.tiers();
    groupsByUser = image.groupsByUser();
    deletedTopicIds = image.deletedTopicIds();
    quorumHistory = image.quorumHistory();
  }

  /**
   * @param index of the entry with the records
   * @throws IllegalStateException when a record doesn't fit the image or has an impossible value
   */
  public static ImageChange apply(ClusterImage image, long index, List<MetadataRecord> records) {
    ImageUpdate update = new ImageUpdate(image, index);
    for (MetadataRecord record : records) {
      try {
        update.apply(record);
      } catch (IllegalArgumentException impossibleValue) {
        throw update.unfit(record, impossibleValue.getMessage());
      }
    }
    return update.finish();
  }

  private void apply(MetadataRecord record) {
    switch (record) {
      case PartitionRecord created -> onPartition(created);
      case PartitionChangeRecord changed -> onPartitionChange(changed);
      case TopicRecord created -> onTopic(created);
      case TopicRemovalRecord gone -> onTopicRemoval(gone);
      case ConfigRecord set -> onConfig(set);
      case BrokerRecord broker -> onBroker(broker);
      case BrokerChangeRecord broker -> onBrokerChange(broker);
      case BrokerRemovalRecord broker -> onBrokerRemoval(broker);
      case NodeIdRecord node -> assignId(node.nodeId(), node.numericId(), node);
      case ControllerRecord registered -> onController(registered);
      case ControllerRemovalRecord gone -> controllers = controllers.minus(gone.controllerId());
      case ProducerIdsRecord ids -> onProducerIds(ids);
      case FeatureLevelRecord feature -> onFeatureLevel(feature);
      case ClusterRecord cluster -> onCluster(cluster);
      case ClientQuotaRecord set -> onClientQuota(set);
      case ScramCredentialRecord set -> {
        ScramCredentialImage credential = ToImage.credential(set);
        scramCredentials = scramCredentials.plus(credential.key(), credential);
      }
      case ScramCredentialRemovalRecord gone ->
          scramCredentials =
              scramCredentials.minus(new ScramCredentialImage.Key(gone.user(), gone.mechanism()));
      case DelegationTokenRecord set ->
          delegationTokens = delegationTokens.plus(set.id(), ToImage.token(set));
      case DelegationTokenRemovalRecord gone ->
          delegationTokens = delegationTokens.minus(gone.id());
      case AclRecord added -> {
        acls = acls.plus(added.id(), ToImage.acl(added));
        changedAcls.add(added.id());
      }
      case AclRemovalRecord gone -> {
        changedAcls.add(gone.id());
        acls = acls.minus(gone.id());
      }
      case UserGroupRecord member -> onUserGroup(member);
      case MirrorRecord set -> put(ToImage.mirror(set));
      case MirroredTopicRecord set -> onMirroredTopic(set);
      case MirrorRemovalRecord gone -> onMirrorRemoval(gone);
      case TierPointerRecord set -> onTierPointer(set);
      case TieredTopicRecord set -> onTieredTopic(set);
      case DeletedFolderRecord set -> tiers = TierRecords.apply(tiers, set);
      case BucketMarkRecord issued -> tiers = TierRecords.apply(tiers, issued);
      case BucketOwnershipRecord set -> tiers = TierRecords.apply(tiers, set);
      case FolderLoanRecord set -> tiers = TierRecords.apply(tiers, set);
    }
  }

  private void onController(ControllerRecord registered) {
    ControllerImage controller = ToImage.controller(registered);
    assignId(controller.nodeId(), controller.id(), registered);
    controllers = controllers.plus(controller.id(), controller);
  }

  private void onProducerIds(ProducerIdsRecord ids) {
    require(ids.nextProducerId() > nextProducerId, ids, "producer ids go back");
    nextProducerId = ids.nextProducerId();
    firstSafeProducerId = Math.max(firstSafeProducerId, ids.firstSafeProducerId());
  }

  private void onCluster(ClusterRecord cluster) {
    require(clusterId.isEmpty(), cluster, "the cluster has the id " + clusterId);
    clusterId = cluster.clusterId();
    deletedTopicIds = deletedTopicIds.plusAll(cluster.deletedTopicIds());
    quorumHistory = ToImage.quorumHistory(cluster);
  }

  private void onMirrorRemoval(MirrorRemovalRecord gone) {
    for (MirroredTopicImage topic : mirrors.topicsOf(gone.name())) {
      require(!topic.isReadOnly(), gone, "it has read-only topics");
      changedMirroredTopics.add(topic.topicId());
    }
    mirrors = mirrors.withoutMirror(gone.name());
    changedMirrors.add(gone.name());
  }

  /** An entry may raise gofka.version several times, in any order; the highest level counts. */
  private void onFeatureLevel(FeatureLevelRecord set) {
    if (set.level() == 0) {
      featureLevels = featureLevels.minus(set.feature());
    } else if (!set.feature().equals(GOFKA_VERSION)
        || set.level() > featureLevels.getOrDefault(GOFKA_VERSION, (short) 0)) {
      featureLevels = featureLevels.plus(set.feature(), set.level());
    }
  }

  private void onUserGroup(UserGroupRecord member) {
    String user = member.user();
    PSortedSet<String> groups = groupsByUser.getOrDefault(user, TreePSet.empty());
    groups = member.removed() ? groups.minus(member.group()) : groups.plus(member.group());
    groupsByUser = groups.isEmpty() ? groupsByUser.minus(user) : groupsByUser.plus(user, groups);
  }

  private void onTieredTopic(TieredTopicRecord set) {
    UUID id = set.topicId();
    TopicImage topic = topicsById.get(id);
    require(topic != null, set, "there is no such topic");
    tiers = withoutFolder(topic);
    if (!set.folder().isEmpty()) {
      tiers = tiers.with(id, new TieredTopicImage(set.folder()));
    }
    if (set.restored() && !tiers.restored().contains(id)) {
      tiers =
          tiers.withRestoredEnds(
              tiers.restoredEnds().plus(id, List.copyOf(set.restoredEndOffsets())));
    }
    for (int i = 0; i < partitionCount(topic); i++) {
      changedPointers.add(topic.partition(i));
    }
  }

  private TiersImage withoutFolder(TopicImage topic) {
    return tiers.disabled(topic, before.overrides(ConfigResource.topic(topic.name())));
  }

  private void onTierPointer(TierPointerRecord set) {
    TieredTopicImage tiered = tiers.topics().get(set.topicId());
    require(tiered != null, set, "there is no such tiered topic");
    TopicImage topic = topicsById.get(set.topicId());
    require(set.partition() < partitionCount(topic), set, "there is no such partition");
    TierPointer old = tiered.pointer(set.partition());
    TierPointer next = ToImage.pointer(set);
    require(
        next.generation() >= old.generation()
            && next.startOffset() >= old.startOffset()
            && next.endOffset() >= old.endOffset(),
        set,
        "the pointer goes back");
    tiers =
        tiers.with(
            topic.id(),
            tiered.with(set.partition(), next).with(set.partition(), TierRecords.historyOf(set)));
    changedPointers.add(topic.partition(set.partition()));
  }

  /** Including those that this entry adds. */
  private int partitionCount(TopicImage topic) {
    TopicUpdate update = topics.get(topic.id());
    return update == null ? topic.partitions().size() : update.size();
  }

  private void onMirroredTopic(MirroredTopicRecord set) {
    MirroredTopicImage state = ToImage.mirroredTopic(set);
    TopicImage topic = topicsById.get(set.topicId());
    require(topic != null, set, "there is no such topic");
    MirrorImage mirror = mirrors.byName().get(set.mirror());
    require(mirror != null || !state.isReadOnly(), set, "there is no such mirror");
    mirrors = mirrors.with(state);
    changedMirroredTopics.add(set.topicId());
    if (mirror != null && !state.isReadOnly()) {
      put(mirror.excluding(topic.name()));
    }
  }

  private void put(MirrorImage mirror) {
    mirrors = mirrors.with(mirror);
    changedMirrors.add(mirror.name());
  }

  private void onBroker(BrokerRecord broker) {
    BrokerImage known = brokers.get(broker.brokerId());
    require(
        known == null || known.nodeId().equals(broker.nodeId()),
        broker,
        "the broker id belongs to another node");
    assignId(broker.nodeId(), broker.brokerId(), broker);
    put(ToImage.broker(broker, index));
  }

  private void onBrokerChange(BrokerChangeRecord changed) {
    BrokerImage broker = brokers.get(changed.brokerId());
    require(
        broker != null && broker.epoch() == changed.brokerEpoch(), changed, "there is " + broker);
    Optional<LogEnds> ends =
        changed.logEnds() == null
            ? broker.logEnds()
            : Optional.of(ToImage.logEnds(changed.logEnds()));
    put(broker.with(changed.fenced(), changed.inControlledShutdown(), ends));
  }

  private void onBrokerRemoval(BrokerRemovalRecord gone) {
    BrokerImage broker = brokers.get(gone.brokerId());
    require(broker != null && broker.epoch() == gone.brokerEpoch(), gone, "there is " + broker);
    brokers = brokers.minus(gone.brokerId());
    changedBrokers.add(gone.brokerId());
  }

  private void put(BrokerImage broker) {
    brokers = brokers.plus(broker.id(), broker);
    changedBrokers.add(broker.id());
  }

  /** A node keeps its id forever, so that an id never refers to another node later. */
  private void assignId(String nodeId, int numericId, MetadataRecord record) {
    Integer known = nodeIds.get(nodeId);
    require(known == null || known == numericId, record, "the node has the id " + known);
    if (known == null) {
      nodeIds = nodeIds.plus(nodeId, numericId);
    }
  }

  private void onClientQuota(ClientQuotaRecord set) {
    QuotaEntity entity = ToImage.entity(set);
    PMap<String, Double> quotas = clientQuotas.get(entity);
    if (quotas == null) {
      quotas = HashTreePMap.empty();
    }
    quotas = set.removed() ? quotas.minus(set.key()) : quotas.plus(set.key(), set.value());
    clientQuotas =
        quotas.isEmpty() ? clientQuotas.minus(entity) : clientQuotas.plus(entity, quotas);
  }

  private void onTopic(TopicRecord created) {
    boolean isNew =
        !topicsByName.containsKey(created.name()) && !topicsById.containsKey(created.topicId());
    require(isNew, created, "the topic exists");
    TopicImage topic = new TopicImage(created.topicId(), created.name(), List.of());
    put(topic);
    topics.put(created.topicId(), new TopicUpdate(topic));
  }

  private void onPartition(PartitionRecord created) {
    PartitionImage state = ToImage.partition(created);
    TopicUpdate topic = topic(created.topicId(), created);
    require(created.partition() == topic.size(), created, "there are " + topic.size());
    topic.added.add(state);
  }

  private void onPartitionChange(PartitionChangeRecord changed) {
    PartitionImage state = ToImage.partition(changed);
    TopicUpdate topic = topic(changed.topicId(), changed);
    require(changed.partition() < topic.size(), changed, "there are " + topic.size());
    PartitionImage old = topic.replace(changed.partition(), state);
    boolean forward =
        state.leaderEpoch() >= old.leaderEpoch() && state.partitionEpoch() > old.partitionEpoch();
    if (!forward) {
      throw unfit(changed, "epochs go back from " + old);
    }
    // The election needs no second record, so it counts even if an earlier release has decided it.
    if (topic.name.equals(TopicImage.TRANSACTION_STATE) && mayHaveLostRecords(old, state)) {
      firstSafeProducerId = nextProducerId;
    }
  }

  /**
   * Unless an in-sync replica takes over from a leader, all replicas may have been restored from a
   * backup.
   */
  private static boolean mayHaveLostRecords(PartitionImage before, PartitionImage after) {
    boolean isFailover = before.hasLeader() && !before.elr().contains(after.leader());
    return (after.hasLeader() && !isFailover) || isUncleanElection(before, after);
  }

  /** Also true if a partition gets another leader before it has recovered from such an election. */
  private static boolean isUncleanElection(PartitionImage before, PartitionImage after) {
    return after.leaderRecoveryState() == LeaderRecoveryState.RECOVERING
        && after.hasLeader()
        && after.leaderEpoch() > before.leaderEpoch();
  }

  private void onTopicRemoval(TopicRemovalRecord gone) {
    TopicImage topic = topicsById.get(gone.topicId());
    require(topic != null, gone, "there is no such topic");
    topics.remove(gone.topicId());
    topicsByName = topicsByName.minus(topic.name());
    topicsById = topicsById.minus(gone.topicId());
    removed.put(gone.topicId(), topic);
    deletedTopicIds = deletedTopicIds.plus(gone.topicId());
    if (deletedTopicIds.size() > ClusterImage.MAX_DELETED_TOPIC_IDS) {
      deletedTopicIds = deletedTopicIds.minus(0);
    }
    if (mirrors.topics().containsKey(gone.topicId())) {
      mirrors = mirrors.withoutTopic(gone.topicId());
      changedMirroredTopics.add(gone.topicId());
    }
    tiers = withoutFolder(topic).withRestoredEnds(tiers.restoredEnds().minus(topic.id()));
    ConfigResource resource = ConfigResource.topic(topic.name());
    if (configs.containsKey(resource)) {
      configs = configs.minus(resource);
      changedConfigs.add(resource);
    }
  }

  private void onConfig(ConfigRecord set) {
    ConfigResource resource = ToImage.resource(set);
    PMap<String, String> overrides = configs.get(resource);
    if (overrides == null) {
      overrides = HashTreePMap.empty();
    }
    overrides =
        set.value() == null ? overrides.minus(set.key()) : overrides.plus(set.key(), set.value());
    configs = overrides.isEmpty() ? configs.minus(resource) : configs.plus(resource, overrides);
    changedConfigs.add(resource);
  }

  private TopicUpdate topic(UUID topicId, MetadataRecord record) {
    return topics.computeIfAbsent(
        topicId,
        id -> {
          TopicImage topic = topicsById.get(id);
          require(topic != null, record, "there is no such topic");
          return new TopicUpdate(topic);
        });
  }

  private void put(TopicImage topic) {
    topicsByName = topicsByName.plus(topic.name(), topic);
    topicsById = topicsById.plus(topic.id(), topic);
  }

  private ImageChange finish() {
    List<TopicImage> changed = new ArrayList<>();
    topics.forEach(
        (id, update) -> {
          TopicImage topic =
              new TopicImage(id, update.name, update.present.withAppended(update.added));
          put(topic);
          changed.add(topic);
        });
    List<TopicImage> deleted = removed.values().stream().filter(this::wasThereBefore).toList();
    changedPointers.removeIf(partition -> removed.containsKey(partition.topicId()));
    ClusterImage image =
        new ClusterImage(
            clusterId,
            index,
            before.controllerId(),
            brokers,
            topicsByName,
            topicsById,
            configs,
            featureLevels,
            nextProducerId,
            firstSafeProducerId,
            nodeIds,
            controllers,
            clientQuotas,
            scramCredentials,
            acls,
            delegationTokens,
            mirrors,
            tiers,
            groupsByUser,
            deletedTopicIds,
            quorumHistory);
    return new ImageChange(
        image,
        changed,
        deleted,
        changedConfigs,
        changedBrokers,
        changedAcls,
        changedMirrors,
        changedMirroredTopics,
        changedPointers);
  }

  private boolean wasThereBefore(TopicImage topic) {
    return before.topicsById().containsKey(topic.id());
  }

  private void require(boolean fits, MetadataRecord record, String why) {
    if (!fits) {
      throw unfit(record, why);
    }
  }

  private IllegalStateException unfit(MetadataRecord record, String why) {
    return new IllegalStateException(
        String.format(
            Locale.ROOT,
            "entry %d of the metadata log doesn't fit: %s, but %s",
            index,
            record,
            why));
  }
}
