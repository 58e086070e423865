package io.gofka.tools.balance;

import io.gofka.client.Setting;
import io.gofka.client.admin.TopicSettings;
import io.gofka.common.TopicPartition;
import io.gofka.tools.admin.Retention;
import io.gofka.tools.admin.ThrottleMarks;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.balance.ClusterLoad.Participation;
import io.gofka.tools.balance.ClusterLoad.Placement;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the brokers can take without harm: no plan fills a disk, or moves a topic to a broker that
 * deletes more of it.
 *
 * @param diskPercent how full a plan may make a disk
 * @param warnings for every plan that copies, one sentence each, without a full stop
 */
public record Destinations(
    DiskUsage disks, int diskPercent, RetentionGuard retention, List<String> warnings) {
  private static final String DISK_PERCENT = "gofka.balance.disk.percent";
  private static final int DEFAULT_DISK_PERCENT = 85;
  private static final List<String> BROKER_SETTINGS =
      Stream.of(Retention.BROKER_SETTINGS, ThrottleMarks.RATES, List.of(DISK_PERCENT))
          .flatMap(List::stream)
          .toList();

  /**
   * Replicas that no broker can take, although there are enough brokers.
   *
   * @param why cause and remedy, without a full stop
   */
  public record Blocked(boolean byDisks, List<TopicPartition> partitions, String why) {}

  /** Without limits, for a cluster that has told nothing. */
  public static Destinations unknown() {
    return of(new DiskUsage(Map.of()), Map.of(), Map.of());
  }

  public static Uni<Destinations> read(Tools tools) {
    return tools
        .partitions()
        .logDirectories()
        .map(DiskUsage::of)
        .chain(
            disks ->
                settings(tools, disks.brokers().keySet())
                    .chain(
                        brokers ->
                            overrides(tools, disks, brokers).map(own -> of(disks, brokers, own))));
  }

  private static Uni<Map<Integer, Map<String, Setting>>> settings(Tools tools, Set<Integer> ids) {
    return Multi.createFrom()
        .iterable(ids)
        .onItem()
        .transformToUniAndMerge(
            id ->
                tools
                    .settings()
                    .ofBroker(id, BROKER_SETTINGS)
                    .map(all -> Map.entry(id, all))
                    .onFailure()
                    .recoverWithNull())
        .collect()
        .asMap(Map.Entry::getKey, Map.Entry::getValue);
  }

  /** The settings of topics matter only if the brokers' defaults differ. */
  private static Uni<Map<String, Map<String, String>>> overrides(
      Tools tools, DiskUsage disks, Map<Integer, Map<String, Setting>> brokers) {
    List<String> topics =
        disks.partitionSizes().keySet().stream().map(TopicPartition::topic).distinct().toList();
    if (topics.isEmpty() || Set.copyOf(defaults(brokers).values()).size() < 2) {
      return Uni.createFrom().item(Map.of());
    }
    return tools
        .topics()
        .settings(topics)
        .map(
            all ->
                all.stream().collect(Collectors.toMap(TopicSettings::topic, TopicSettings::own)));
  }

  /** The defaults of brokers, from their described settings. */
  public static Map<Integer, Retention> defaults(Map<Integer, Map<String, Setting>> brokers) {
    Map<Integer, Retention> defaults = new TreeMap<>();
    brokers.forEach(
        (id, all) ->
            defaults.put(
                id,
                Retention.ofBroker(
                    name -> Optional.ofNullable(all.get(name)).flatMap(Setting::value))));
    return defaults;
  }

  /**
   * @param brokers the settings of the brokers that have told them
   * @param topics the settings that topics have of their own
   */
  public static Destinations of(
      DiskUsage disks,
      Map<Integer, Map<String, Setting>> brokers,
      Map<String, Map<String, String>> topics) {
    int percent =
        brokers.values().stream()
            .flatMap(all -> Stream.ofNullable(all.get(DISK_PERCENT)))
            .flatMap(setting -> setting.value().stream())
            .filter(text -> text.matches("\\d{1,3}"))
            .mapToInt(Integer::parseInt)
            .min()
            .orElse(DEFAULT_DISK_PERCENT);
    List<String> warnings = new ArrayList<>();
    if (brokers.isEmpty() && !disks.brokers().isEmpty()) {
      warnings.add(
          "The brokers' retention can't be compared, so a new replica may delete more; that needs DescribeConfigs on the cluster");
    }
    List<Integer> throttled =
        brokers.keySet().stream()
            .filter(id -> ThrottleMarks.hasOperatorsRate(brokers.get(id)))
            .sorted()
            .toList();
    if (!throttled.isEmpty()) {
      warnings.add(
          "The brokers %s keep their own replication.throttled.rate settings, in place of the throttle of these moves"
              .formatted(throttled));
    }
    var guard = new RetentionGuard(defaults(brokers), name -> topics.getOrDefault(name, Map.of()));
    return new Destinations(disks, percent, guard, warnings);
  }

  /** No limit if the broker doesn't tell the size of its disks. */
  long roomBytes(int brokerId) {
    return disks.roomForPlan(brokerId, diskPercent).orElse(Long.MAX_VALUE);
  }

  /** Cause and remedy, without a full stop. */
  String noRoomOn(Collection<Integer> brokers) {
    return "the disks of the brokers %s would be more than %s%% full. Add a broker, free disk space, or raise %s"
        .formatted(brokers, diskPercent, DISK_PERCENT);
  }

  /** Why a plan leaves replicas on drained brokers; at most one item for each cause. */
  public List<Blocked> blocked(ClusterLoad load, BalancePlan plan) {
    Map<TopicPartition, List<Integer>> targets = new HashMap<>();
    plan.moves().forEach(move -> targets.put(move.partition(), move.to()));
    List<Integer> drained = load.ids(Participation.DRAINED);
    List<Integer> open = load.ids(Participation.BALANCED);
    List<TopicPartition> withoutRoom = new ArrayList<>();
    List<TopicPartition> guarded = new ArrayList<>();
    Set<Integer> full = new TreeSet<>();
    Optional<String> objection = Optional.empty();
    for (Placement it : load.partitions()) {
      List<Integer> replicas = targets.getOrDefault(it.partition(), it.replicas());
      if (it.fixed() || Collections.disjoint(replicas, drained) || replicas.containsAll(open)) {
        continue;
      }
      List<Integer> others = open.stream().filter(id -> !replicas.contains(id)).toList();
      List<Integer> allowed =
          others.stream()
              .filter(
                  id -> retention.objection(it.partition().topic(), it.replicas(), id).isEmpty())
              .toList();
      full.addAll(allowed);
      (allowed.isEmpty() ? guarded : withoutRoom).add(it.partition());
      if (allowed.isEmpty() && objection.isEmpty()) {
        objection = retention.anyObjection(List.of(it), others);
      }
    }
    List<Blocked> blocked = new ArrayList<>();
    objection.ifPresent(why -> blocked.add(new Blocked(false, guarded, why)));
    if (!withoutRoom.isEmpty()) {
      blocked.add(new Blocked(true, withoutRoom, noRoomOn(full)));
    }
    return blocked;
  }

  /** Why a plan leaves the load uneven, one sentence each, without a full stop. */
  List<String> whyUneven(ClusterLoad load, BalancePlan plan) {
    List<Integer> open = load.ids(Participation.BALANCED);
    int most = open.stream().mapToInt(id -> plan.after().get(id).replicas()).max().orElse(0);
    long largest = load.partitions().stream().mapToLong(Placement::bytes).max().orElse(0);
    Map<Integer, Long> copied = new HashMap<>();
    plan.moves().forEach(it -> it.added().forEach(id -> copied.merge(id, it.bytes(), Long::sum)));
    List<Integer> full =
        open.stream()
            .filter(id -> plan.after().get(id).replicas() < most - 1)
            .filter(id -> roomBytes(id) - copied.getOrDefault(id, 0L) < largest)
            .toList();
    List<String> reasons = new ArrayList<>();
    retention
        .anyObjection(load.partitions(), open)
        .ifPresent(why -> reasons.add("Some moves are left out: " + why));
    if (!full.isEmpty()) {
      reasons.add("Some moves are left out: " + noRoomOn(full));
    }
    return reasons;
  }
}
