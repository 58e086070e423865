package io.gofka.metadata.recovery;

import io.gofka.common.TopicIdPartition;
import io.gofka.metadata.decision.DefaultMinIsr;
import io.gofka.metadata.decision.DefaultReplicas;
import io.gofka.metadata.decision.Features;
import io.gofka.metadata.decision.InternalTopics;
import io.gofka.metadata.election.InspectedLog;
import io.gofka.metadata.election.LogChoice;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.record.ToRecord;
import io.gofka.metadata.recovery.Survivors.TopicLogs;
import io.gofka.platform.config.BrokerClusterKeys;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.TopicConfig;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.TopicRecord;
import io.gofka.protocol.message.TopicRemovalRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Corrects the topics of recovered metadata by the brokers' logs. Every log either becomes a
 * replica or is set aside; no log is deleted. Used once.
 */
final class TopicRecovery {
  private final ClusterImage image;

  private final Survivors survivors;
  private final int leaderEpoch;
  private final BrokerConfig config;
  private final Findings findings;
  private final List<MetadataRecord> records = new ArrayList<>();
  private final Map<Integer, List<String>> strayFolders = new TreeMap<>();

  /** The broker of each partition that has a single replica, by the name of its folder. */
  private final Map<String, Integer> onlyReplicas = new HashMap<>();

  private final Map<UUID, Uploads.Folder> folders;

  private final Map<TopicIdPartition, SurvivingLogs> survivingLogs = new HashMap<>();

  /**
   * @param leaderEpoch above every leader epoch and partition epoch that may have been given out
   * @param folders by topic id; they also know partitions and replicas that have no log
   */
  TopicRecovery(
      ClusterImage image,
      Survivors survivors,
      int leaderEpoch,
      Map<UUID, Uploads.Folder> folders,
      Findings findings) {
    this.folders = folders;
    this.image = image;
    this.survivors = survivors;
    this.leaderEpoch = leaderEpoch;
    this.findings = findings;
    this.config =
        BrokerConfig.of(survivors.brokers().get(survivors.brokers().firstKey()).settings())
            .withDynamic(image.overrides(ConfigResource.ALL_BROKERS), Map.of());
  }

  /** Decides about all topics. */
  List<MetadataRecord> records() {
    Set<String> names = new TreeSet<>(image.topicsByName().keySet());
    names.addAll(survivors.topics().keySet());
    names.forEach(this::recover);
    survivors.brokers().forEach(this::setAsideUnusable);
    return records;
  }

  /**
   * These logs were not compared, so they may have records that a leader would truncate. A
   * partition's only replica follows no leader, and stays.
   */
  private void setAsideUnusable(int brokerId, Inspection broker) {
    for (String folder : broker.unusableFolders()) {
      if (onlyReplicas.getOrDefault(folder, -1) != brokerId) {
        strayFolders.computeIfAbsent(brokerId, id -> new ArrayList<>()).add(folder);
      }
    }
  }

  List<String> strayFolders(int brokerId) {
    return strayFolders.getOrDefault(brokerId, List.of());
  }

  /** Only after {@link #records}. */
  SurvivingLogs logsOf(TopicIdPartition partition) {
    return survivingLogs.getOrDefault(
        partition,
        new SurvivingLogs(
            Optional.empty(),
            0,
            List.of(),
            !survivors.incomplete().isEmpty(),
            survivors.branches().hasRollback()));
  }

  private int partitionCount(TopicLogs logs) {
    Uploads.Folder folder = folders.get(logs.id());
    return Math.max(logs.partitionCount(), folder == null ? 0 : folder.partitions().size());
  }

  private void recover(String name) {
    Map<UUID, TopicLogs> found = survivors.topics().getOrDefault(name, new TreeMap<>());
    Optional<TopicImage> known = image.topic(name);
    Optional<TopicLogs> newer =
        found.values().stream()
            .filter(logs -> known.isEmpty() || isNewer(logs, known.get(), found))
            .max(Comparator.comparingLong(TopicLogs::createdMs));
    UUID id = newer.map(TopicLogs::id).orElseGet(() -> known.orElseThrow().id());
    if (found.keySet().stream().anyMatch(other -> !other.equals(id))) {
      findings.add(Finding.OTHER_LOGS, name); // Brokers set these logs aside at their start.
    }
    if (newer.isEmpty()) {
      keep(known.orElseThrow(), found.getOrDefault(id, new TopicLogs(id, new TreeMap<>())));
      return;
    }
    if (known.isPresent()) {
      findings.add(Finding.REPLACED_TOPICS, name);
      records.add(new TopicRemovalRecord().topicId(known.get().id()));
    }
    adopt(name, newer.get());
  }

  /**
   * The alternative is a deleted topic whose logs were left on a broker that was down. In doubt,
   * the topic with records wins.
   */
  private static boolean isNewer(TopicLogs logs, TopicImage known, Map<UUID, TopicLogs> found) {
    return !found.containsKey(known.id()) || logs.createdMs() > found.get(known.id()).createdMs();
  }

  private void keep(TopicImage topic, TopicLogs logs) {
    int minIsr = minIsr(image.overrides(ConfigResource.topic(topic.name())));
    for (int i = 0; i < topic.partitions().size(); i++) {
      PartitionImage state = topic.partitions().get(i);
      PartitionImage next = recovered(topic.partition(i), state, logs.of(i), minIsr);
      if (!next.replicas().equals(state.replicas()) || state.isReassigning()) {
        findings.add(Finding.CHANGED_REPLICAS, topic.partition(i));
      }
      records.add(ToRecord.partitionChange(topic.id(), i, next));
    }
    int count = partitionCount(logs);
    if (count > topic.partitions().size()) {
      findings.add(Finding.GROWN_TOPICS, topic.name() + " (" + count + ")");
      int factor = topic.partitions().get(0).replicationFactor();
      addPartitions(topic, count, factor, logs, minIsr);
    }
  }

  private void adopt(String name, TopicLogs logs) {
    Map<String, String> settings = new TreeMap<>();
    int count = partitionCount(logs);
    int usualFactor = config.get(BrokerClusterKeys.DEFAULT_REPLICATION_FACTOR);
    if (TopicImage.isInternal(name) || name.equals(TopicImage.SCHEMAS)) {
      // Keys are mapped to partitions by their number, so partitions without records count, too.
      CreatableTopic usual =
          TopicImage.isInternal(name)
              ? InternalTopics.newTopic(name, config, image)
              : InternalTopics.schemasTopic(config, image);
      usual.configs().forEach(setting -> settings.put(setting.name(), setting.value()));
      count = Math.max(count, usual.numPartitions());
      usualFactor = usual.replicationFactor();
    } else {
      settings.put(TopicConfigs.CLEANUP_POLICY.name(), "delete");
      settings.put(TopicConfigs.RETENTION_MS.name(), "-1");
      settings.put(TopicConfigs.RETENTION_BYTES.name(), "-1");
      if (folders.containsKey(logs.id())) {
        usualFactor = Math.max(usualFactor, folders.get(logs.id()).replicationFactor());
      }
      findings.add(Finding.UNKNOWN_TOPICS, name + " (" + count + ")");
    }
    records.add(new TopicRecord().topicId(logs.id()).name(name));
    settings.forEach(
        (key, value) ->
            records.add(ToRecord.config(ConfigResource.topic(name), key, Optional.of(value))));
    TopicImage topic = new TopicImage(logs.id(), name, List.of());
    // Replicas that lagged or are lost have no log.
    int factor = Math.max(usualFactor, logs.mostReplicas());
    boolean mayHaveHadOne = DefaultMinIsr.isInUse(image) && factor < DefaultReplicas.FULL;
    addPartitions(topic, count, factor, logs, mayHaveHadOne ? 1 : minIsr(settings));
  }

  /** The metadata doesn't know their replicas, so any incomplete broker may have had a log. */
  private void addPartitions(TopicImage topic, int count, int factor, TopicLogs logs, int minIsr) {
    for (int i = topic.partitions().size(); i < count; i++) {
      List<Integer> candidates = new ArrayList<>(survivors.brokers().keySet());
      Collections.rotate(candidates, -i);
      Set<Integer> replicas = new LinkedHashSet<>(candidates);
      replicas.retainAll(logs.of(i).keySet());
      for (int next = 0; next < candidates.size() && replicas.size() < factor; next++) {
        replicas.add(candidates.get(next));
      }
      var state =
          new PartitionImage(List.copyOf(replicas), List.of(), PartitionImage.NO_LEADER, 0, 0);
      records.add(
          ToRecord.partition(
              topic.id(), i, recovered(topic.partition(i), state, logs.of(i), minIsr)));
    }
  }

  private int minIsr(Map<String, String> overrides) {
    return TopicConfig.of(config, overrides).get(TopicConfigs.MIN_INSYNC_REPLICAS);
  }

  private PartitionImage recovered(
      TopicIdPartition partition,
      PartitionImage state,
      SortedMap<Integer, InspectedLog> logs,
      int topicMinIsr) {
    List<Integer> replicas = replicas(state, logs.keySet());
    if (replicas.size() == 1) {
      onlyReplicas.put(partition.toString(), replicas.get(0));
    }
    int minIsr = Math.min(topicMinIsr, state.replicationFactor());
    // The partition may have been moved to any broker since.
    Set<Integer> possible = new TreeSet<>(survivors.incomplete());
    possible.addAll(state.replicas());
    possible.removeIf(id -> logs.containsKey(id) || !survivors.mayHaveLost(id, partition));
    List<Integer> electable = Stream.concat(state.isr().stream(), state.elr().stream()).toList();
    boolean isAtRisk =
        possible.size() >= minIsr || (!electable.isEmpty() && possible.containsAll(electable));
    Optional<InspectedLog> chosen = Optional.empty();
    Set<Integer> diverged = new TreeSet<>();
    List<Integer> complete;
    if (logs.isEmpty()) {
      complete = replicas.stream().filter(id -> survivors.brokers().containsKey(id)).toList();
    } else {
      var choice =
          LogChoice.of(
              survivors.candidates(logs), new LogChoice.Context(state, minIsr, possible.size()));
      diverged.addAll(choice.diverged());
      diverged.addAll(survivors.branches().divergedFrom(choice));
      complete = choice.complete().stream().filter(id -> !diverged.contains(id)).toList();
      chosen = Optional.of(choice.chosen());
      diverged.forEach(id -> setAside(id, partition));
    }
    long highestStart = logs.values().stream().mapToLong(InspectedLog::startOffset).max().orElse(0);
    survivingLogs.put(
        partition,
        new SurvivingLogs(
            chosen,
            highestStart,
            logs.keySet().stream()
                .filter(id -> !diverged.contains(id))
                .flatMap(id -> survivors.branches().firstBatches(partition, id).stream())
                .toList(),
            isAtRisk,
            !diverged.isEmpty() || survivors.branches().hasRollback()));
    if (complete.isEmpty()) {
      findings.add(Finding.WITHOUT_REPLICAS, partition);
      return leaderless(replicas, replicas.size() == 1 ? replicas : List.of());
    }
    if (isAtRisk) {
      findings.add(
          hasAllLogs(logs.keySet(), state) ? Finding.AT_RISK_IF_MOVED : Finding.RECORDS_AT_RISK,
          partition);
    }
    return leaderless(replicas, complete);
  }

  /** Whether the metadata knows the replicas, and each of them has a log. */
  private static boolean hasAllLogs(Set<Integer> brokersWithLogs, PartitionImage state) {
    return !state.isr().isEmpty() && brokersWithLogs.containsAll(state.replicas());
  }

  /**
   * All brokers with a log, and as many other assigned replicas as the replication factor needs.
   */
  private static List<Integer> replicas(PartitionImage state, Set<Integer> brokersWithLogs) {
    Set<Integer> replicas = new LinkedHashSet<>();
    int room = state.replicationFactor() - brokersWithLogs.size();
    for (int id : state.replicas()) {
      if (brokersWithLogs.contains(id) || (!state.addingReplicas().contains(id) && room-- > 0)) {
        replicas.add(id);
      }
    }
    replicas.addAll(brokersWithLogs);
    return List.copyOf(replicas);
  }

  private void setAside(int brokerId, TopicIdPartition partition) {
    strayFolders.computeIfAbsent(brokerId, id -> new ArrayList<>()).add(partition.toString());
    findings.add(
        Finding.DIVERGED_LOGS, partition + " on " + survivors.brokers().get(brokerId).nodeId());
  }

  /**
   * The first of the complete replicas that starts is elected. They are listed as the last known
   * ELR, since a broker that was killed is removed from ISR and ELR when it registers. Without that
   * feature, they are the ISR. A single replica is both, and is elected cleanly if it can be.
   */
  private PartitionImage leaderless(List<Integer> replicas, List<Integer> complete) {
    boolean hasElr = image.featureLevels().containsKey(Features.ELIGIBLE_LEADER_REPLICAS);
    return new PartitionImage(
        replicas,
        hasElr && replicas.size() > 1 ? List.of() : complete,
        List.of(),
        hasElr ? complete : List.of(),
        PartitionImage.NO_LEADER,
        leaderEpoch,
        leaderEpoch,
        List.of(),
        List.of(),
        LeaderRecoveryState.RECOVERED,
        List.of(),
        leaderEpoch + 1);
  }
}
