package io.gofka.metadata.decision;

import static io.gofka.platform.config.ConfigResource.ALL_BROKERS;
import static io.gofka.platform.config.StoredMinIsr.DEFAULT_ONE;
import static io.gofka.platform.config.StoredMinIsr.DEFAULT_TWO;

import io.gofka.metadata.command.Alteration;
import io.gofka.metadata.image.BrokerFacts;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.record.ToImage;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.StoredMinIsr;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.protocol.message.BrokerRecord;
import io.gofka.protocol.message.BrokerRemovalRecord;
import io.gofka.protocol.message.ConfigRecord;
import io.gofka.protocol.message.ControllerRecord;
import io.gofka.protocol.message.ControllerRemovalRecord;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.PartitionChangeRecord;
import io.gofka.protocol.message.TopicRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Keeps min.insync.replicas at its default, unless somebody has chosen a value: 2 for a topic with
 * three replicas or more, and 1 for other topics, so that these take writes while a replica is down
 * or being added.
 *
 * <p>A leader that commits alone while the controller keeps another replica eligible (KIP-966) can
 * lose records. So no node derives the minimum from the number of replicas. The active controller
 * stores it as ordinary settings, which leaders and controllers of every release read alike:
 *
 * <ul>
 *   <li>The cluster's {@link StoredMinIsr#FIRST} becomes {@link StoredMinIsr#DEFAULT_TWO} when
 *       three brokers are registered, and all nodes {@linkplain BrokerFacts#acceptsDefaultMinIsr
 *       accept that}. Topics that aren't ready for 2 get {@link StoredMinIsr#DEFAULT_ONE} first.
 *   <li>A topic is ready when each partition has three replicas, two of them in sync. Then 2 stops
 *       no writes, and no election takes a record for uncommitted because one replica has it.
 *   <li>A topic gets {@link StoredMinIsr#DEFAULT_ONE} when a partition has fewer than three
 *       replicas, unless the rules for topics forbid 1. The same entry ends the eligibility of
 *       replicas that the leader no longer waits for.
 * </ul>
 *
 * <p>Confined to one thread, without I/O or clock.
 */
public final class DefaultMinIsr {
  private static final String KEY = TopicConfigs.MIN_INSYNC_REPLICAS.name();

  private final TopicRules rules;
  private final ConfigDecisions configs;
  private final Set<String> topicsToCheck = new TreeSet<>();
  private boolean checksAll;

  DefaultMinIsr(TopicRules rules, ConfigDecisions configs) {
    this.rules = rules;
    this.configs = configs;
  }

  /** After an election, and if the records of {@link #next} could not be proposed. */
  public void checkAll() {
    checksAll = true;
  }

  /**
   * @param image includes the records
   */
  public void onProposed(ClusterImage image, List<MetadataRecord> records) {
    for (MetadataRecord record : records) {
      switch (record) {
        case BrokerRecord _, BrokerRemovalRecord _, ControllerRecord _, ControllerRemovalRecord _ ->
            checkAll();
        case TopicRecord created -> topicsToCheck.add(created.name());
        case PartitionChangeRecord changed ->
            image.topic(changed.topicId()).map(TopicImage::name).ifPresent(topicsToCheck::add);
        case ConfigRecord set when set.key().equals(KEY) -> onSet(ToImage.resource(set));
        default -> {}
      }
    }
  }

  private void onSet(ConfigResource resource) {
    if (resource.type() == ConfigResource.Type.TOPIC) {
      topicsToCheck.add(resource.name());
    } else {
      checkAll();
    }
  }

  /** The next entry to propose; to be called until it is empty. */
  public List<MetadataRecord> next(ClusterImage image) {
    if (!checksAll && topicsToCheck.isEmpty()) {
      return List.of();
    }
    boolean raises = checksAll && mayRaise(image);
    List<MetadataRecord> records = new ArrayList<>();
    for (TopicImage topic : toCheck(image)) {
      change(image, topic, raises).ifPresent(records::add);
      if (records.size() == RequestLimits.MAX_CHANGES_PER_REQUEST) {
        return withFewerEligible(image, records);
      }
    }
    if (raises) {
      records.add(ToRecord.config(ALL_BROKERS, KEY, Optional.of(DEFAULT_TWO)));
    }
    checksAll = false;
    topicsToCheck.clear();
    return withFewerEligible(image, records);
  }

  private Collection<TopicImage> toCheck(ClusterImage image) {
    return checksAll
        ? image.topicsByName().values()
        : topicsToCheck.stream().flatMap(name -> image.topic(name).stream()).toList();
  }

  private List<MetadataRecord> withFewerEligible(ClusterImage image, List<MetadataRecord> records) {
    records.addAll(0, configs.fewerEligible(image, records));
    return records;
  }

  /** A controller without features has left the cluster. A node with both roles counts once. */
  private static boolean mayRaise(ClusterImage image) {
    return StoredMinIsr.FIRST.equals(image.overrides(ALL_BROKERS).get(KEY))
        && image.brokers().size() >= DefaultReplicas.FULL
        && image.brokers().values().stream()
            .allMatch(broker -> BrokerFacts.acceptsDefaultMinIsr(broker.features()))
        && image.controllers().values().stream()
            .filter(it -> !it.features().isEmpty() && !image.brokers().containsKey(it.id()))
            .allMatch(controller -> BrokerFacts.acceptsDefaultMinIsr(controller.features()));
  }

  private Optional<MetadataRecord> change(ClusterImage image, TopicImage topic, boolean raises) {
    ConfigResource resource = ConfigResource.topic(topic.name());
    String own = image.overrides(resource).get(KEY);
    boolean hasOne = DEFAULT_ONE.equals(own);
    if (own != null && !hasOne) {
      return Optional.empty();
    }
    boolean needsOne;
    if (!raises && !isInUse(image)) {
      needsOne = false;
    } else if (raises || hasOne) {
      needsOne = !topic.partitions().stream().allMatch(partition -> isReady(image, partition));
    } else {
      needsOne =
          topic.partitions().stream().anyMatch(it -> it.replicationFactor() < DefaultReplicas.FULL)
              && rules.policy(image, topic.name()).allowsMinIsr(1);
    }
    return needsOne == hasOne
        ? Optional.empty()
        : Optional.of(
            ToRecord.config(resource, KEY, Optional.of(DEFAULT_ONE).filter(_ -> needsOne)));
  }

  private static boolean isReady(ClusterImage image, PartitionImage partition) {
    return partition.replicas().size() >= DefaultReplicas.FULL
        && !partition.isReassigning()
        && partition.isr().stream().filter(image::isActive).count() >= 2;
  }

  /** Whether a topic's minimum depends on its replicas, unless the topic has its own value. */
  public static boolean isInUse(ClusterImage image) {
    return DEFAULT_TWO.equals(image.overrides(ALL_BROKERS).get(KEY));
  }

  /**
   * The overrides to store after an alteration. A default stays a default unless the alteration
   * chooses a value, and a chosen 1 is never raised.
   */
  static Map<String, String> toStore(
      Alteration alteration, Map<String, String> before, Map<String, String> after) {
    String old = before.get(KEY);
    String wanted = after.get(KEY);
    if (!alteration.resource().equals(ALL_BROKERS)) {
      return wanted == null && DEFAULT_ONE.equals(old) ? with(after, old) : after;
    }
    if (wanted == null) {
      return after;
    }
    int value = TopicConfigs.MIN_INSYNC_REPLICAS.parse(wanted);
    boolean chooses =
        switch (alteration) {
          case Alteration.Change change ->
              change.operations().stream().anyMatch(operation -> operation.name().equals(KEY));
          // A replacement must repeat the cluster's value, which can't be removed.
          case Alteration.Replacement _ ->
              old == null || TopicConfigs.MIN_INSYNC_REPLICAS.parse(old) != value;
        };
    return with(after, chooses ? StoredMinIsr.chosen(value) : old);
  }

  private static Map<String, String> with(Map<String, String> overrides, String text) {
    Map<String, String> all = new TreeMap<>(overrides);
    all.put(KEY, text);
    return all;
  }
}
