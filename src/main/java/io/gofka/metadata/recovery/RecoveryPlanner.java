package io.gofka.metadata.recovery;

import io.gofka.common.ApiException;
import io.gofka.common.HostPort;
import io.gofka.common.ProducerIds;
import io.gofka.common.Uuids;
import io.gofka.metadata.decision.Features;
import io.gofka.metadata.decision.NodeIds;
import io.gofka.metadata.decision.ProducerIdBlocks;
import io.gofka.metadata.election.InspectedLog;
import io.gofka.metadata.image.BrokerBucket;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.raft.Recovery;
import io.gofka.metadata.raft.Voter;
import io.gofka.metadata.raft.VoterSet;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.RecoverySetting;
import io.gofka.metadata.record.ToRecord;
import io.gofka.metadata.recovery.RecoveryPlan.NodeStep;
import io.gofka.platform.config.BrokerLogKeys;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.message.FeatureLevelRecord;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.NodeIdRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * Decides the first metadata of a new quorum. Used once.
 *
 * <p>The lost controllers may have given out numbers that no surviving disk has. So each counter
 * continues far above the highest value that is known, including those of earlier recoveries. A
 * random part keeps apart two recoveries that know nothing of each other.
 */
public final class RecoveryPlanner {
  /** More than the elections and ISR changes of one partition between export and loss. */
  public static final int EPOCH_GAP = PartitionImage.RECOVERY_EPOCH_GAP;

  /** Each lost controller process may have skipped up to a period. */
  static final long PRODUCER_ID_GAP = 16 * ProducerIdBlocks.PERIOD;

  /** For metadata offsets, which are also the broker epochs. */
  static final long ID_GAP = 1L << 32;

  private record Source(String name, MetadataExport metadata, long term) {
    long offset() {
      return metadata.image().metadataOffset();
    }
  }

  private final List<Inspection> nodes;
  private final SortedMap<String, MetadataExport> exports;
  private final Set<String> lost;
  private final RandomGenerator random;
  private final Findings findings = new Findings();

  /**
   * @param exports by the names of their files
   * @param lost the names of the nodes that can't be inspected
   */
  public RecoveryPlanner(
      List<Inspection> nodes,
      Map<String, MetadataExport> exports,
      Set<String> lost,
      RandomGenerator random) {
    this.nodes = nodes.stream().sorted(Comparator.comparing(Inspection::nodeId)).toList();
    this.exports = new TreeMap<>(exports);
    this.lost = new TreeSet<>(lost);
    this.random = random;
  }

  /**
   * @param bucket empty if the operator has configured none
   * @throws RecoveryException when the inputs don't fit together, or are incomplete
   */
  public RecoveryPlan plan(Optional<Uploads.Search> bucket) {
    checkNodes();
    Source source = newestSource();
    checkCluster(source);
    ClusterImage image = source.metadata().image();
    SortedMap<String, HostPort> lostAddresses = checkLost(image);
    Optional<Uploads> uploads =
        bucket.or(() -> withoutConfiguredBucket(source)).map(it -> it.find(evidence(source)));
    Recovery recovery = nextRecovery(uploads);
    long offset = recovery.metadataOffset();

    image = withNodeIds(image, offset);
    Survivors survivors = Survivors.of(image, nodes, findings);
    Map<UUID, Uploads.Folder> folders = uploads.map(Uploads::byTopic).orElseGet(TreeMap::new);
    var topics = new TopicRecovery(image, survivors, recovery.leaderEpoch(), folders, findings);
    image = ImageUpdate.apply(image, offset, topics.records()).image();
    var evidence = new Uploads.Evidence(source.metadata().image(), image, topics::logsOf);
    var tiers = new TierRecovery(evidence, random, findings);
    List<MetadataRecord> records = uploads.map(tiers::with).orElseGet(ArrayList::new);
    records.addAll(brokerRecords(image, survivors));
    records.addAll(clusterRecords(recovery));
    image = ImageUpdate.apply(image, offset, records).image();
    image.mirrors().byName().keySet().forEach(name -> findings.add(Finding.MIRRORS_PAUSED, name));

    // Nobody has asked for the plan's own deletions, so brokers must keep those logs.
    image = image.withDeletedTopicIds(List.of());

    SortedMap<String, NodeStep> steps = new TreeMap<>();
    SortedMap<String, Voter> voters = new TreeMap<>();
    for (Inspection node : nodes) {
      List<String> strays = topics.strayFolders(image.numericId(node.nodeId()).orElse(-1));
      steps.put(node.nodeId(), new NodeStep(node.digest(), node.directoryId(), strays));
      if (node.isController()) {
        voters.put(
            node.nodeId(),
            new Voter(node.nodeId(), Optional.of(node.directoryId()), node.address()));
      }
    }
    return new RecoveryPlan(
        source.name(),
        source.metadata().timestampMs(),
        image,
        new VoterSet(voters),
        steps,
        lostAddresses,
        findings.all());
  }

  /** A draft of the topics. The uploads may then add partitions, and raise the leader epochs. */
  private Uploads.Evidence evidence(Source source) {
    ClusterImage image = withNodeIds(source.metadata().image(), source.offset());
    var ignored = new Findings();
    var topics =
        new TopicRecovery(
            image, Survivors.of(image, nodes, ignored), Integer.MAX_VALUE, Map.of(), ignored);
    return new Uploads.Evidence(
        image, ImageUpdate.apply(image, source.offset(), topics.records()).image(), topics::logsOf);
  }

  /** Empty for a cluster without a trace of a bucket. */
  private Optional<Uploads.Search> withoutConfiguredBucket(Source source) {
    ClusterImage image = source.metadata().image();
    boolean hasBucket =
        BrokerBucket.locationCount(image) > 0
            || image.tiers().usesBucket()
            || image.tiers().ownership().lastMark().isPresent()
            || nodes.stream().anyMatch(node -> node.details().hasBucket());
    return hasBucket ? Optional.of(RecoveryPlanner::knownUploads) : Optional.empty();
  }

  private static Uploads knownUploads(Uploads.Evidence evidence) {
    if (!evidence.image().tiers().topics().isEmpty()) {
      throw new RecoveryException(
          "The cluster has tiered topics, whose last uploads are only known to the bucket. Add --config with a broker's configuration, or --without-bucket if the bucket is down.");
    }
    return Uploads.unread(
        evidence, "No bucket is configured. Plan again with a broker's --config.");
  }

  private void checkNodes() {
    Set<String> names = new HashSet<>();
    for (Inspection node : nodes) {
      if (!names.add(node.nodeId())) {
        throw new RecoveryException(
            "Two inspections are of node " + node.nodeId() + ". Give only the latest.");
      }
      checkFolders(node);
      if (lost.contains(node.nodeId())) {
        throw new RecoveryException(
            "Node "
                + node.nodeId()
                + " has an inspection, so it isn't lost. Remove it from --lost.");
      }
    }
    if (nodes.stream().noneMatch(Inspection::isController)) {
      throw new RecoveryException(
          "No inspection is of a controller. Inspect the nodes that are to form the new quorum;"
              + " their directories may be empty.");
    }
    if (nodes.stream().noneMatch(Inspection::isBroker)) {
      throw new RecoveryException(
          "No inspection is of a broker. Inspect every broker; its directories may be empty.");
    }
  }

  /** Folders are set aside by their names, which would also take the usable log away. */
  private static void checkFolders(Inspection node) {
    Set<String> unusable = Set.copyOf(node.unusableFolders());
    for (InspectedLog log : node.logs()) {
      if (unusable.contains(log.partition().toString())) {
        throw new RecoveryException(
            ("Node %s has two folders %s in its log directories, and one folder is damaged or has no"
                    + " topic id in its partition.metadata. Move that folder out of the log directory,"
                    + " and inspect the node again.")
                .formatted(node.nodeId(), log.partition()));
      }
    }
  }

  private List<Source> sources() {
    List<Source> all = new ArrayList<>();
    for (Inspection node : nodes) {
      String name = (node.lastTerm() > 0 ? "the log of " : "the copy of ") + node.nodeId();
      node.metadata().ifPresent(found -> all.add(new Source(name, found, node.lastTerm())));
    }
    exports.forEach((file, export) -> all.add(new Source("the export " + file, export, 0)));
    return all;
  }

  /**
   * The log of a controller with an earlier term may end with entries that were never committed.
   */
  private Source newestSource() {
    List<Source> all = sources();
    long lastTerm = all.stream().mapToLong(Source::term).max().orElse(0);
    return all.stream()
        .filter(source -> source.term() == 0 || source.term() == lastTerm)
        .max(Comparator.comparingLong(Source::offset))
        .orElseThrow(
            () ->
                new RecoveryException(
                    "No inspected node has metadata. Add a file of `gofka metadata export`, or the"
                        + " inspection of a node that has kept its metadata directory."));
  }

  private void checkCluster(Source newest) {
    ClusterImage image = newest.metadata().image();
    Map<String, String> clusterIds = new TreeMap<>();
    sources()
        .forEach(source -> clusterIds.put(source.name(), source.metadata().image().clusterId()));
    nodes.forEach(node -> clusterIds.put("node " + node.nodeId(), node.clusterId()));
    clusterIds.forEach(
        (name, id) -> {
          if (!id.isEmpty() && !id.equals(image.clusterId())) {
            throw new RecoveryException(
                "The files are of different clusters: %s is of cluster %s, %s of cluster %s."
                    .formatted(newest.name(), image.clusterId(), name, id));
          }
        });
    // Nodes without their metadata directory don't know their cluster.
    if (nodes.stream().anyMatch(node -> !node.logs().isEmpty())
        && nodes.stream().noneMatch(node -> isOf(image, node))) {
      throw new RecoveryException(
          "The logs are of another cluster: %s knows none of their topics and log directories."
              .formatted(newest.name()));
    }
  }

  private static boolean isOf(ClusterImage image, Inspection node) {
    return !node.clusterId().isEmpty()
        || node.logs().stream().anyMatch(log -> image.topic(log.partition().topicId()).isPresent())
        || image.brokers().values().stream()
            .anyMatch(broker -> !Collections.disjoint(broker.logDirs(), node.logDirs()));
  }

  /** A forgotten broker may have the only copy of acknowledged records. */
  private SortedMap<String, HostPort> checkLost(ClusterImage image) {
    SortedMap<String, Optional<HostPort>> absent = new TreeMap<>();
    image.controllers().values().forEach(node -> absent.put(node.nodeId(), node.address()));
    image.brokers().values().forEach(node -> absent.put(node.nodeId(), node.address()));
    nodes.forEach(node -> absent.remove(node.nodeId()));
    for (String name : lost) {
      if (!absent.containsKey(name)) {
        throw new RecoveryException(
            "--lost names %s, which the metadata doesn't have. The nodes without an inspection are %s."
                .formatted(name, absent.keySet()));
      }
      findings.add(Finding.LOST_NODES, name);
    }
    List<String> forgotten = absent.keySet().stream().filter(name -> !lost.contains(name)).toList();
    if (!forgotten.isEmpty()) {
      throw new RecoveryException(
          "These nodes have no inspection: %s. Inspect them. If they are gone for good, add --lost %s."
              .formatted(String.join(", ", forgotten), String.join(",", absent.keySet())));
    }
    SortedMap<String, HostPort> addresses = new TreeMap<>();
    absent.forEach((name, address) -> address.ifPresent(at -> addresses.put(name, at)));
    return addresses;
  }

  private Recovery nextRecovery(Optional<Uploads> uploads) {
    List<Recovery> earlier = new ArrayList<>();
    long epoch = uploads.map(Uploads::highestEpoch).orElse(0);
    long producerId = 0;
    long offset = 0;
    long term = 0;
    for (Source source : sources()) {
      ClusterImage image = source.metadata().image();
      RecoverySetting.in(image).ifPresent(earlier::add);
      producerId = Math.max(producerId, image.nextProducerId());
      offset = Math.max(offset, source.offset());
      term = Math.max(term, source.term());
      for (TopicImage topic : image.topicsByName().values()) {
        for (PartitionImage state : topic.partitions()) {
          epoch = Math.max(epoch, Math.max(state.leaderEpoch(), state.partitionEpoch()));
        }
      }
    }
    for (Inspection node : nodes) {
      earlier.addAll(node.recoveries());
      epoch =
          Math.max(epoch, node.logs().stream().mapToInt(InspectedLog::lastEpoch).max().orElse(0));
    }
    int generation = 0;
    for (Recovery before : earlier) {
      generation = Math.max(generation, before.generation());
      epoch = Math.max(epoch, before.leaderEpoch());
      producerId = Math.max(producerId, before.producerId());
      offset = Math.max(offset, before.metadataOffset());
      term = Math.max(term, before.term());
    }
    if (producerId < ProducerIds.FIRST_HIGH_ID
        && uploads.filter(Uploads::hasRestoredTopic).isPresent()) {
      // A restored topic accepts only high ids, and the restore's jump to them is lost.
      producerId = ProducerIdBlocks.firstHighId(random);
    }
    if (epoch > Integer.MAX_VALUE - 3L * EPOCH_GAP) {
      throw new RecoveryException(
          "A partition has leader epoch " + epoch + ", which leaves no room for higher epochs.");
    }
    return new Recovery(
        generation + 1,
        new UUID(random.nextLong(), random.nextLong()),
        (int) above(epoch, EPOCH_GAP),
        ProducerIdBlocks.skip(producerId, above(producerId, PRODUCER_ID_GAP), random),
        above(offset, ID_GAP),
        above(term, EPOCH_GAP));
  }

  private long above(long known, long gap) {
    return known + gap + random.nextLong(gap);
  }

  /** For brokers that have joined later. Configured ids go first, so that they aren't taken. */
  private ClusterImage withNodeIds(ClusterImage image, long offset) {
    ClusterImage next = image;
    for (Inspection node :
        nodes.stream().sorted(Comparator.comparing(it -> it.numericId().isEmpty())).toList()) {
      try {
        int id = NodeIds.idOf(next, node.nodeId(), node.numericId());
        var record = new NodeIdRecord().nodeId(node.nodeId()).numericId(id);
        next = ImageUpdate.apply(next, offset, List.of(record)).image();
      } catch (ApiException conflict) {
        throw new RecoveryException(
            "An inspection doesn't fit the metadata: " + conflict.getMessage() + ".");
      }
    }
    return next;
  }

  /**
   * Fences all brokers, and stores their inspected log directories: a broker that registers without
   * them has lost the logs that the plan relies on. Brokers that have joined later are registered
   * for that.
   */
  private static List<MetadataRecord> brokerRecords(ClusterImage image, Survivors survivors) {
    List<MetadataRecord> records = new ArrayList<>();
    for (BrokerImage broker : image.brokers().values()) {
      Inspection inspected = survivors.brokers().get(broker.id());
      records.add(
          ToRecord.broker(broker.with(true, false))
              .logDirs(inspected == null ? broker.logDirs() : inspected.logDirs()));
    }
    survivors
        .brokers()
        .forEach(
            (id, node) -> {
              if (image.broker(id).isEmpty()) {
                records.add(ToRecord.broker(joinedLater(id, node)));
              }
            });
    return records;
  }

  /** The broker adds its listeners, rack and features when it starts. */
  private static BrokerImage joinedLater(int id, Inspection node) {
    return new BrokerImage(
        id,
        node.nodeId(),
        ToRecord.EPOCH_OF_ENTRY,
        Uuids.ZERO,
        List.of(),
        Optional.of(node.address()),
        Optional.empty(),
        true,
        false,
        node.logDirs(),
        new TreeMap<>());
  }

  private static List<MetadataRecord> clusterRecords(Recovery recovery) {
    List<MetadataRecord> records = new ArrayList<>();
    records.add(ToRecord.lostEpochs(recovery.producerId()));
    records.add(
        new FeatureLevelRecord()
            .feature(Features.GOFKA_VERSION)
            .level(Features.REQUIRED_GOFKA_VERSION));
    records.add(RecoverySetting.record(recovery));
    records.add(
        ToRecord.config(
            ConfigResource.ALL_BROKERS,
            BrokerLogKeys.GOFKA_RECOVERY_HOLD.name(),
            Optional.of("true")));
    return records;
  }
}
