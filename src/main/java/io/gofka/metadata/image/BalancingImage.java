package io.gofka.metadata.image;

import io.gofka.common.PartitionId;
import io.gofka.platform.config.BalancingKeys;
import io.gofka.platform.config.ConfigResource;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What self-balancing has begun, so that any broker can continue it. It is stored as settings under
 * a name that no topic can have, so clients can neither see nor change it.
 *
 * @param step number of the last step that the controller has carried out
 * @param moves of the current batch, sorted by partition; some may have ended
 * @param bytesPerSecond the throttle of these moves
 * @param throttles the settings that were changed for these moves
 * @param balancedBrokers the brokers that have got their share of replicas
 * @param pinned the partitions that an operator has moved into fewer racks
 * @param event the last decision that was reported
 */
public record BalancingImage(
    long step,
    List<Move> moves,
    long bytesPerSecond,
    List<Throttle> throttles,
    Set<Integer> balancedBrokers,
    Set<PartitionId> pinned,
    Optional<Event> event) {
  /** Name of the topic resource. Code that uses only the two constants doesn't load this class. */
  public static final String NAME = "__cluster_metadata:balancing";

  /** This setting is present while something must be undone when self-balancing is off. */
  public static final String IN_USE = "in.use";

  private static final String STEP = "step";
  private static final String RATE = "rate";
  private static final String BROKERS = "brokers";
  private static final String EVENT = "event";
  private static final String MOVE = "move/";
  private static final String PIN = "pin/";
  private static final String WRITTEN = "written/";
  private static final String BEFORE = "before/";

  /**
   * New replicas of a partition: the old replicas in another order, or with one exchanged.
   *
   * @param replacement whether it replaces a replica of a dead broker
   */
  public record Move(
      PartitionId partition, List<Integer> from, List<Integer> to, boolean replacement) {
    public Move {
      from = List.copyOf(from);
      to = List.copyOf(to);
    }

    public List<Integer> added() {
      return without(to, from);
    }

    public List<Integer> removed() {
      return without(from, to);
    }

    /** False once it is complete, or an operator has cancelled or redirected it. */
    public boolean isRunningIn(ClusterImage image) {
      return stateOf(partition, image)
          .filter(state -> state.isReassigning() && state.addingReplicas().equals(added()))
          .filter(state -> targetOf(state).equals(to))
          .isPresent();
    }
  }

  /**
   * A setting that was changed to throttle the moves.
   *
   * @param resource a topic, or all brokers
   */
  public record Throttle(
      ConfigResource resource, String key, Optional<String> before, String written) {}

  /**
   * A decision in words.
   *
   * @param step tells two decisions with the same text apart
   */
  public record Event(long step, boolean warning, String text) {}

  public BalancingImage {
    moves = moves.stream().sorted(Comparator.comparing(Move::partition)).toList();
    throttles = List.copyOf(throttles);
    balancedBrokers = Set.copyOf(balancedBrokers);
    pinned = Set.copyOf(pinned);
  }

  /** Whether this broker decides: the active broker with the lowest id does. */
  public static boolean acts(int brokerId, ClusterImage image) {
    return image.isActive(brokerId)
        && image.brokers().keySet().stream().noneMatch(id -> id < brokerId && image.isActive(id));
  }

  /** A digest of what a plan depends on, besides the partitions that it moves. */
  public static String conditionsOf(ClusterImage image) {
    StringBuilder text = new StringBuilder();
    for (BrokerImage broker : image.brokers().values()) {
      boolean cordoned = BrokerDirectories.areCordoned(image, broker);
      text.append(List.of(broker.id(), broker.epoch(), broker.isActive(), cordoned));
    }
    new TreeMap<>(image.overrides(ConfigResource.ALL_BROKERS))
        .entrySet().stream()
            .filter(setting -> BalancingKeys.hasPrefix(setting.getKey()))
            .forEach(text::append);
    return UUID.nameUUIDFromBytes(text.toString().getBytes(StandardCharsets.UTF_8)).toString();
  }

  /** Empty if the topic is deleted. */
  public static Optional<PartitionImage> stateOf(PartitionId partition, ClusterImage image) {
    return image
        .topic(partition.topicId())
        .filter(topic -> partition.partition() < topic.partitions().size())
        .map(topic -> topic.partitions().get(partition.partition()));
  }

  /** The replicas that a partition has when its reassignment, if any, is complete. */
  public static List<Integer> targetOf(PartitionImage state) {
    return without(state.replicas(), state.removingReplicas());
  }

  public List<Move> runningIn(ClusterImage image) {
    return moves.stream().filter(move -> move.isRunningIn(image)).toList();
  }

  public static BalancingImage in(ClusterImage image) {
    Map<String, String> stored = image.overrides(ConfigResource.topic(NAME));
    List<Move> moves = new ArrayList<>();
    List<Throttle> throttles = new ArrayList<>();
    Set<PartitionId> pinned = new HashSet<>();
    stored.forEach(
        (key, value) -> {
          if (key.startsWith(MOVE)) {
            String[] parts = value.split(" ", -1);
            boolean replacement = Boolean.parseBoolean(parts[2]);
            moves.add(new Move(partitionIn(key), ids(parts[0]), ids(parts[1]), replacement));
          } else if (key.startsWith(PIN)) {
            pinned.add(partitionIn(key));
          } else if (key.startsWith(WRITTEN)) {
            throttles.add(throttleIn(key.substring(WRITTEN.length()), stored));
          }
        });
    return new BalancingImage(
        Long.parseLong(stored.getOrDefault(STEP, "0")),
        moves,
        Long.parseLong(stored.getOrDefault(RATE, "0")),
        throttles,
        Set.copyOf(ids(stored.getOrDefault(BROKERS, ""))),
        pinned,
        Optional.ofNullable(stored.get(EVENT)).map(BalancingImage::eventIn));
  }

  /** The stored form, which {@link #in} reads. */
  public SortedMap<String, String> settings() {
    SortedMap<String, String> stored = new TreeMap<>();
    stored.put(STEP, Long.toString(step));
    stored.put(RATE, Long.toString(bytesPerSecond));
    stored.put(BROKERS, text(balancedBrokers.stream().sorted().toList()));
    event.ifPresent(it -> stored.put(EVENT, it.step() + " " + it.warning() + " " + it.text()));
    for (Move move : moves) {
      stored.put(
          keyOfMove(move.partition()),
          text(move.from()) + " " + text(move.to()) + " " + move.replacement());
    }
    pinned.forEach(partition -> stored.put(PIN + text(partition), "true"));
    for (Throttle throttle : throttles) {
      String name = throttle.resource().name() + "/" + throttle.key();
      stored.put(WRITTEN + name, throttle.written());
      throttle.before().ifPresent(value -> stored.put(BEFORE + name, value));
    }
    if (Stream.of(moves, throttles, balancedBrokers, pinned).anyMatch(all -> !all.isEmpty())) {
      stored.put(IN_USE, "true");
    }
    return stored;
  }

  /** The setting in which the move of a partition is stored. */
  public static String keyOfMove(PartitionId partition) {
    return MOVE + text(partition);
  }

  private static Throttle throttleIn(String name, Map<String, String> stored) {
    String[] parts = name.split("/", -1);
    return new Throttle(
        parts[0].isEmpty() ? ConfigResource.ALL_BROKERS : ConfigResource.topic(parts[0]),
        parts[1],
        Optional.ofNullable(stored.get(BEFORE + name)),
        stored.get(WRITTEN + name));
  }

  private static Event eventIn(String value) {
    String[] parts = value.split(" ", 3);
    return new Event(Long.parseLong(parts[0]), Boolean.parseBoolean(parts[1]), parts[2]);
  }

  private static PartitionId partitionIn(String key) {
    String[] parts = key.split("/", -1);
    return new PartitionId(UUID.fromString(parts[1]), Integer.parseInt(parts[2]));
  }

  private static String text(PartitionId partition) {
    return partition.topicId() + "/" + partition.partition();
  }

  private static String text(List<Integer> ids) {
    return ids.stream().map(String::valueOf).collect(Collectors.joining(","));
  }

  private static List<Integer> ids(String text) {
    return text.isEmpty()
        ? List.of()
        : Stream.of(text.split(",", -1)).map(Integer::valueOf).toList();
  }

  private static List<Integer> without(List<Integer> ids, List<Integer> gone) {
    return gone.isEmpty() ? ids : ids.stream().filter(id -> !gone.contains(id)).toList();
  }
}
