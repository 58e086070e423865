package io.gofka.metadata.image;

import io.gofka.platform.config.ConfigResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.PVector;
import org.pcollections.TreePMap;
import org.pcollections.TreePVector;

/**
 * The cluster's metadata at one offset of the metadata log. Immutable; a changed image shares all
 * unchanged parts with the previous one.
 *
 * @param clusterId empty before the first record
 * @param metadataOffset of the last entry applied, -1 for the empty image
 * @param controllerId numeric id of the active controller's node, -1 when unknown
 * @param configs overrides by resource; a resource without any is absent
 * @param featureLevels finalized level of each feature; a feature at level 0 is absent
 * @param nextProducerId the first producer id that is not allocated yet
 * @param firstSafeProducerId {@code __transaction_state} may have lost epochs of lower ids; 0 if it
 *     has never been at risk
 * @param nodeIds numeric ids by node name, also of nodes that have left
 * @param clientQuotas by quota name
 * @param scramCredentials not only passwords: read it through {@link ScramCredentialImage#users}
 *     and {@link ScramCredentialImage#of}
 * @param delegationTokens by id
 * @param groupsByUser the user groups that the cluster lists; a user without any is absent
 * @param deletedTopicIds of the latest deletions that this node has seen, oldest first. They tell a
 *     deleted topic from a topic that older metadata lacks. Nodes may differ: no decision of a
 *     controller may depend on them.
 * @param quorumHistory complete only in committed images
 */
public record ClusterImage(
    String clusterId,
    long metadataOffset,
    int controllerId,
    PSortedMap<Integer, BrokerImage> brokers,
    PSortedMap<String, TopicImage> topicsByName,
    PMap<UUID, TopicImage> topicsById,
    PSortedMap<ConfigResource, PMap<String, String>> configs,
    PSortedMap<String, Short> featureLevels,
    long nextProducerId,
    long firstSafeProducerId,
    PSortedMap<String, Integer> nodeIds,
    PSortedMap<Integer, ControllerImage> controllers,
    PSortedMap<QuotaEntity, PMap<String, Double>> clientQuotas,
    PSortedMap<ScramCredentialImage.Key, ScramCredentialImage> scramCredentials,
    PMap<UUID, AclImage> acls,
    PSortedMap<String, DelegationTokenImage> delegationTokens,
    MirrorsImage mirrors,
    TiersImage tiers,
    PSortedMap<String, PSortedSet<String>> groupsByUser,
    PVector<UUID> deletedTopicIds,
    QuorumHistory quorumHistory) {
  public static final int MAX_DELETED_TOPIC_IDS = 1_000;

  /** Before the first record. */
  public static final ClusterImage EMPTY =
      new ClusterImage(
          "", -1, -1, TreePMap.empty(), TreePMap.empty(), HashTreePMap.empty(), TreePMap.empty());

  /** Without features, and before any id was given out. */
  public ClusterImage(
      String clusterId,
      long metadataOffset,
      int controllerId,
      PSortedMap<Integer, BrokerImage> brokers,
      PSortedMap<String, TopicImage> topicsByName,
      PMap<UUID, TopicImage> topicsById,
      PSortedMap<ConfigResource, PMap<String, String>> configs) {
    this(
        clusterId,
        metadataOffset,
        controllerId,
        brokers,
        topicsByName,
        topicsById,
        configs,
        TreePMap.empty(),
        0,
        0,
        TreePMap.empty(),
        TreePMap.empty(),
        TreePMap.empty(),
        TreePMap.empty(),
        HashTreePMap.empty(),
        TreePMap.empty(),
        MirrorsImage.EMPTY,
        TiersImage.EMPTY,
        TreePMap.empty(),
        TreePVector.empty(),
        QuorumHistory.EMPTY);
  }

  /** A copy with another active controller. */
  public ClusterImage withControllerId(int brokerId) {
    return with(brokerId, brokers, tiers, deletedTopicIds, quorumHistory);
  }

  public ClusterImage withTiers(TiersImage other) {
    return with(controllerId, brokers, other, deletedTopicIds, quorumHistory);
  }

  public ClusterImage withDeletedTopicIds(List<UUID> ids) {
    return with(controllerId, brokers, tiers, TreePVector.from(ids), quorumHistory);
  }

  public ClusterImage withQuorumHistory(QuorumHistory history) {
    return with(controllerId, brokers, tiers, deletedTopicIds, history);
  }

  /** A copy in which this broker is fenced; its partitions are unchanged. */
  public ClusterImage withFenced(int brokerId) {
    return broker(brokerId)
        .map(broker -> brokers.plus(brokerId, broker.with(true, false)))
        .map(changed -> with(controllerId, changed, tiers, deletedTopicIds, quorumHistory))
        .orElse(this);
  }

  private ClusterImage with(
      int brokerId,
      PSortedMap<Integer, BrokerImage> otherBrokers,
      TiersImage otherTiers,
      PVector<UUID> deleted,
      QuorumHistory history) {
    return new ClusterImage(
        clusterId,
        metadataOffset,
        brokerId,
        otherBrokers,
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
        otherTiers,
        groupsByUser,
        deleted,
        history);
  }

  public Optional<TopicImage> topic(String name) {
    return Optional.ofNullable(topicsByName.get(name));
  }

  /** The state of a topic that a mirror has created, until it is promoted. */
  public Optional<MirroredTopicImage> mirrored(String name) {
    return topic(name).flatMap(it -> mirrors.topic(it.id())).filter(MirroredTopicImage::isReadOnly);
  }

  public Optional<TopicImage> topic(UUID id) {
    return Optional.ofNullable(topicsById.get(id));
  }

  /** Whether the topic is known to have been deleted. */
  public boolean wasDeleted(UUID topicId) {
    return !topicsById.containsKey(topicId) && deletedTopicIds.contains(topicId);
  }

  public Optional<BrokerImage> broker(int id) {
    return Optional.ofNullable(brokers.get(id));
  }

  /** Whether a broker may lead partitions and be in an ISR. */
  public boolean isActive(int brokerId) {
    BrokerImage broker = brokers.get(brokerId);
    return broker != null && broker.isActive();
  }

  /** The numeric id of a node with any role. */
  public OptionalInt numericId(String nodeId) {
    Integer id = nodeIds.get(nodeId);
    return id == null ? OptionalInt.empty() : OptionalInt.of(id);
  }

  /** The sorted members of each user group that the cluster lists; computed at each call. */
  public SortedMap<String, List<String>> membersByGroup() {
    SortedMap<String, List<String>> members = new TreeMap<>();
    groupsByUser.forEach(
        (user, groups) ->
            groups.forEach(
                group -> members.computeIfAbsent(group, name -> new ArrayList<>()).add(user)));
    return members;
  }

  /** Whether the cluster has a SCRAM password or a user group for the user with this name. */
  public boolean knowsUser(String name) {
    return groupsByUser.containsKey(name) || !ScramCredentialImage.of(this, name).isEmpty();
  }

  /** The overrides of a resource, empty when it has none. */
  public Map<String, String> overrides(ConfigResource resource) {
    PMap<String, String> overrides = configs.get(resource);
    return overrides == null ? Map.of() : overrides;
  }
}
