package io.gofka.balancing;

import static io.gofka.platform.config.TopicConfigs.MIN_INSYNC_REPLICAS;

import io.gofka.common.Counts;
import io.gofka.common.PartitionId;
import io.gofka.common.TopicPartition;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.ConfigResource;
import io.gofka.tools.balance.BalancePlan.Move;
import io.gofka.tools.balance.ClusterLoad;
import io.gofka.tools.balance.ClusterLoad.Member;
import io.gofka.tools.balance.ClusterLoad.Participation;
import io.gofka.tools.balance.ClusterLoad.Placement;
import io.gofka.tools.balance.DiskUsage;
import io.gofka.tools.balance.DiskUsage.Directory;
import io.gofka.tools.balance.RetentionGuard;
import io.gofka.tools.balance.StepLimits;
import io.gofka.tools.balance.StepPlanner;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Chooses the next moves in a calm cluster. The first of these rules that finds a move decides:
 *
 * <ol>
 *   <li>Replicas of dead brokers are replaced.
 *   <li>Replicas leave a disk that is too full.
 *   <li>New brokers get their share of replicas, and then of leaders.
 *   <li>Partitions are spread over more racks.
 * </ol>
 *
 * <p>A move exchanges one replica, and the controller drops the old replica only when the new one
 * is in sync. So no move makes an ISR smaller. The rules don't undo each other: only new brokers
 * are filled, only a replacement gives up a rack, and no move fills a disk as far as the second
 * rule frees it.
 *
 * <p>Pure; one object for each decision.
 */
final class NextBatch {
  /** Moves of leaders copy nothing, so a batch can have more of them. */
  private static final int MAX_LEADER_HANDOVERS = 200;

  /** The rule that has found a batch. */
  enum Rule {
    REPLACE,
    FREE_DISK,
    GIVE_SHARE,
    SPREAD_OVER_RACKS
  }

  /**
   * @param purpose words that can follow "moves partitions to"
   */
  record Batch(Rule rule, String purpose, List<Move> moves) {}

  private record Partition(
      PartitionId id, TopicPartition name, PartitionImage state, int minInsyncReplicas) {
    /**
     * A partition with fewer replicas than min.insync.replicas takes writes only while all replicas
     * are in sync. A new replica counts from the start of its move.
     */
    boolean staysWritableWhenMoved() {
      return state.hasLeader() && state.replicas().size() >= minInsyncReplicas;
    }

    boolean isMovableAndInSync() {
      return staysWritableWhenMoved() && !state.isUnderReplicated();
    }

    boolean isInSyncBesides(int brokerId) {
      return state.replicas().stream().allMatch(it -> it == brokerId || state.isr().contains(it));
    }
  }

  private record FullDisk(int brokerId, Directory directory) {}

  private final ClusterImage image;
  private final BalancerSettings settings;
  private final DiskUsage disks;
  private final RetentionGuard retention;
  private final Set<Integer> dead;
  private final Set<Integer> cordoned;
  private final Map<TopicPartition, Long> sizes;
  private final List<Partition> partitions = new ArrayList<>();
  private final Set<String> excluded;
  private final List<String> obstacles = new ArrayList<>();

  NextBatch(
      ClusterImage image,
      BalancerSettings settings,
      Readings readings,
      Set<Integer> dead,
      Set<Integer> cordoned) {
    this.image = image;
    this.settings = settings;
    this.disks = readings.disks();
    this.retention =
        new RetentionGuard(
            readings.defaults(), topic -> image.overrides(ConfigResource.topic(topic)));
    this.dead = dead;
    this.cordoned = cordoned;
    this.sizes = disks.partitionSizes();
    this.excluded =
        image.topicsByName().keySet().stream()
            .filter(settings::excludes)
            .collect(Collectors.toSet());
    for (TopicImage topic : image.topicsByName().values()) {
      int minInsyncReplicas = minInsyncReplicas(topic.name());
      int index = 0;
      for (PartitionImage state : topic.partitions()) {
        PartitionId id = new PartitionId(topic.id(), index);
        TopicPartition name = new TopicPartition(topic.name(), index++);
        partitions.add(new Partition(id, name, state, minInsyncReplicas));
      }
    }
  }

  private int minInsyncReplicas(String topic) {
    String own = image.overrides(ConfigResource.topic(topic)).get(MIN_INSYNC_REPLICAS.name());
    return own == null ? settings.minInsyncReplicas() : MIN_INSYNC_REPLICAS.parse(own);
  }

  /** The running brokers that may get a new replica now. */
  Set<Integer> targets() {
    return room(settings.targetPercent()).keySet();
  }

  /**
   * @param newBrokers among the {@link #targets}
   */
  Optional<Batch> choose(Set<Integer> newBrokers, Set<PartitionId> pinned) {
    return replace().or(this::freeDisk).or(() -> giveShare(newBrokers)).or(() -> spread(pinned));
  }

  /** What {@link #choose} could not cure, one sentence each. */
  List<String> obstacles() {
    return obstacles;
  }

  /** The {@link #targets} that are kept from some topic by their retention, and why. */
  SortedMap<Integer, String> objections() {
    List<Placement> placements =
        partitions.stream()
            .map(it -> new Placement(it.name(), it.state().replicas(), 0, !mayEverMove(it)))
            .toList();
    SortedMap<Integer, String> objections = new TreeMap<>();
    for (int id : targets()) {
      retention.anyObjection(placements, List.of(id)).ifPresent(why -> objections.put(id, why));
    }
    return objections;
  }

  private Optional<Batch> replace() {
    if (dead.isEmpty()) {
      return Optional.empty();
    }
    List<Partition> atRiskFirst = new ArrayList<>(partitions);
    atRiskFirst.sort(Comparator.comparingInt(it -> it.state().isr().size()));
    // Without a leader, the dead broker may have the only complete log.
    List<Move> moves =
        planner(atRiskFirst, it -> it.state().hasLeader(), room(settings.freedPercent())).drain();
    if (moves.isEmpty()) {
      noteUnreplaced();
    }
    return batch(Rule.REPLACE, "replace the replicas of " + Wording.brokers(dead), moves);
  }

  private void noteUnreplaced() {
    Map<Boolean, List<TopicPartition>> byHasLeader =
        partitions.stream()
            .filter(it -> !excluded.contains(it.name().topic()))
            .filter(it -> it.state().replicas().stream().anyMatch(dead::contains))
            .collect(
                Collectors.partitioningBy(
                    it -> it.state().hasLeader(),
                    Collectors.mapping(Partition::name, Collectors.toList())));
    String keeps = "Self-balancing leaves %s on " + Wording.brokers(dead) + ": ";
    if (!byHasLeader.get(false).isEmpty()) {
      obstacles.add(
          keeps.formatted(Wording.some(byHasLeader.get(false)))
              + "no other replica is known to have all records. Start %s again."
                  .formatted(Wording.brokers(dead)));
    }
    if (!byHasLeader.get(true).isEmpty()) {
      obstacles.add(
          keeps.formatted(Wording.some(byHasLeader.get(true)))
              + "no other broker can take a replica. Add a broker, or free disk space.");
    }
  }

  private Optional<Batch> freeDisk() {
    List<FullDisk> full = fullDisks();
    if (full.isEmpty()) {
      return Optional.empty();
    }
    StepPlanner planner =
        planner(partitions, Partition::staysWritableWhenMoved, room(settings.targetPercent()));
    Map<TopicPartition, Partition> byName = new HashMap<>();
    partitions.forEach(partition -> byName.put(partition.name(), partition));
    for (FullDisk disk : full) {
      // A replica on a full disk may have fallen behind.
      Set<TopicPartition> candidates =
          disk.directory().sizes().keySet().stream()
              .filter(it -> byName.containsKey(it) && byName.get(it).isInSyncBesides(disk.brokerId))
              .collect(Collectors.toSet());
      long excessBytes = -disk.directory().bytesUntil(settings.freedPercent());
      List<Move> moves = planner.free(disk.brokerId(), candidates, excessBytes);
      if (!moves.isEmpty()) {
        String purpose =
            "free %s of broker %s, whose disk is %s%% full"
                .formatted(
                    disk.directory().path(),
                    disk.brokerId(),
                    Math.round(100 * disk.directory().usedFraction()));
        return batch(Rule.FREE_DISK, purpose, moves);
      }
    }
    Set<Integer> brokerIds = full.stream().map(FullDisk::brokerId).collect(Collectors.toSet());
    obstacles.add(
        "Self-balancing finds no other place for replicas of %s, where a disk is more than %s%% full. Add a broker, or free disk space."
            .formatted(Wording.brokers(brokerIds), settings.diskPercent()));
    return Optional.empty();
  }

  /** The fullest first. */
  private List<FullDisk> fullDisks() {
    List<FullDisk> full = new ArrayList<>();
    for (int id : image.brokers().keySet()) {
      for (Directory directory : disks.brokers().getOrDefault(id, List.of())) {
        if (directory.hasKnownSize() && directory.bytesUntil(settings.diskPercent()) < 0) {
          full.add(new FullDisk(id, directory));
        }
      }
    }
    full.sort(Comparator.comparingDouble(disk -> -disk.directory().usedFraction()));
    return full;
  }

  private Optional<Batch> giveShare(Set<Integer> newBrokers) {
    if (newBrokers.isEmpty()) {
      return Optional.empty();
    }
    Map<Integer, Long> room = room(settings.targetPercent());
    room.keySet().retainAll(newBrokers);
    StepPlanner planner = planner(partitions, Partition::isMovableAndInSync, room);
    String purpose = "give " + Wording.brokers(newBrokers) + " a fair share of the ";
    planner.spreadOverRacks();
    return batch(Rule.GIVE_SHARE, purpose + "replicas", planner.evenReplicas())
        .or(
            () ->
                batch(
                    Rule.GIVE_SHARE,
                    purpose + "leaders",
                    planner.evenLeaders(MAX_LEADER_HANDOVERS)));
  }

  private Optional<Batch> spread(Set<PartitionId> pinned) {
    if (image.brokers().values().stream().map(BrokerImage::rack).distinct().count() < 2) {
      return Optional.empty();
    }
    Predicate<Partition> movable = it -> it.isMovableAndInSync() && !pinned.contains(it.id());
    return batch(
        Rule.SPREAD_OVER_RACKS,
        "spread their replicas over more racks",
        planner(partitions, movable, room(settings.targetPercent())).spreadOverRacks());
  }

  private static Optional<Batch> batch(Rule rule, String purpose, List<Move> moves) {
    return moves.isEmpty() ? Optional.empty() : Optional.of(new Batch(rule, purpose, moves));
  }

  private Map<Integer, Long> room(int percent) {
    Map<Integer, Long> room = new HashMap<>();
    for (int id : image.brokers().keySet()) {
      long bytes = disks.roomBytes(id, percent).orElse(-1);
      if (participation(id) == Participation.BALANCED
          && bytes >= 0
          && !disks.hasFailedDirectory(id)) {
        room.put(id, bytes);
      }
    }
    return room;
  }

  private StepPlanner planner(
      List<Partition> ordered, Predicate<Partition> movable, Map<Integer, Long> room) {
    List<Member> members = new ArrayList<>();
    image.brokers().forEach((id, it) -> members.add(new Member(id, it.rack(), participation(id))));
    dead.stream()
        .filter(id -> !image.brokers().containsKey(id))
        .forEach(id -> members.add(new Member(id, Optional.empty(), Participation.DRAINED)));
    List<Placement> placements = new ArrayList<>(ordered.size());
    for (Partition it : ordered) {
      boolean fixed = !movable.test(it) || !mayEverMove(it) || it.state().isReassigning();
      long bytes = sizes.getOrDefault(it.name(), 0L);
      placements.add(new Placement(it.name(), it.state().replicas(), bytes, fixed));
    }
    return new StepPlanner(
        new ClusterLoad(members, placements),
        new StepLimits(settings.maxPartitions(), room, retention));
  }

  /** A replica of unknown size might fill its new disk. */
  private boolean mayEverMove(Partition partition) {
    return sizes.containsKey(partition.name()) && !excluded.contains(partition.name().topic());
  }

  private Participation participation(int brokerId) {
    if (!image.isActive(brokerId)) {
      return dead.contains(brokerId) ? Participation.DRAINED : Participation.FENCED;
    }
    return cordoned.contains(brokerId) ? Participation.CORDONED : Participation.BALANCED;
  }

  /** The sentence for the event of a batch. */
  static String describe(Batch batch) {
    return "Self-balancing moves %s to %s: %s."
        .formatted(
            Counts.of(batch.moves().size(), "partition"),
            batch.purpose(),
            Wording.some(
                batch.moves().stream()
                    .map(move -> move.partition() + " from " + move.from() + " to " + move.to())
                    .toList()));
  }
}
