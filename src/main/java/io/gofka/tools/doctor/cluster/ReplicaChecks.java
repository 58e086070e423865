package io.gofka.tools.doctor.cluster;

import io.gofka.client.connection.TopicLayout;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.ShellCommand;
import io.gofka.common.TopicPartition;
import io.gofka.common.Words;
import io.gofka.tools.admin.ClusterDescription;
import io.gofka.tools.admin.PartitionHealth;
import io.gofka.tools.doctor.Cause;
import io.gofka.tools.doctor.Check;
import io.gofka.tools.doctor.Finding;
import io.gofka.tools.doctor.WaitFindings;
import io.gofka.tools.doctor.cluster.ClusterFacts.TopicRules;
import io.gofka.tools.election.Election;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** Judges whether the partitions survive the loss of a broker or a rack. */
final class ReplicaChecks {
  private static final int ENOUGH_REPLICAS = 3;

  private ReplicaChecks() {}

  static List<Finding> replicas(ClusterFacts facts) {
    Verdict verdict = new Verdict(Check.REPLICAS);
    List<TopicLayout> topics = verdict.use(facts.topics());
    judgeLeaders(facts, topics, verdict);
    List<PartitionLayout> offline =
        partitions(
            topics,
            it ->
                facts.offlineLogs().contains(it.partition())
                    && !DamageChecks.explains(facts, it.partition()));
    if (!offline.isEmpty()) {
      verdict.fail(
          Cause.LOG_OFFLINE,
          "The leader can't open its log, so no records are read or written: "
              + names(offline)
              + ".",
          "The output of %s names the cause. Repair the disk, or put missing files back, and restart. To give all records of a partition up, stop the broker and remove the partition's folder."
              .formatted(
                  Words.named("broker", replicasOf(offline, (it, id) -> id == it.leaderId()))));
    }
    List<PartitionLayout> behind =
        partitions(topics, it -> health(it, facts) == PartitionHealth.BEHIND);
    if (!behind.isEmpty()) {
      verdict.warn(
          Cause.UNDER_REPLICATED,
          "Not all replicas are in sync: " + names(behind) + ".",
          DiskChecks.stalledNodes(facts)
                  .containsAll(replicasOf(behind, (it, id) -> !it.isr().contains(id)))
              ? "See the check of the disks for " + outOfSync(behind) + "."
              : "Start " + outOfSync(behind) + ", or wait until the replicas have caught up.");
    }
    List<String> single = topics(topics, it -> it.replicas().size() == 1);
    if (!single.isEmpty()) {
      verdict.warn(
          Cause.SINGLE_REPLICA,
          "Only one replica, so one failed disk loses the records: %s."
              .formatted(Words.named("topic", single)),
          moreReplicas(facts, topics));
    }
    return verdict.orPassed(
        topics.isEmpty()
            ? "There is no topic."
            : "Every partition has a leader and several replicas, all in sync.");
  }

  /** The one command for all topics that lack replicas, so that each finding names the same. */
  private static String moreReplicas(ClusterFacts facts, List<TopicLayout> topics) {
    long registered =
        facts.cluster().items().stream()
            .flatMap(cluster -> cluster.nodes().stream())
            .filter(node -> node.broker().isPresent())
            .count();
    long brokers = Math.max(registered, facts.brokers().items().size());
    boolean takesTwo = brokers == 2 && !topics(topics, it -> it.replicas().size() == 1).isEmpty();
    int factor = takesTwo ? 2 : ENOUGH_REPLICAS;
    List<String> names = topics(topics, it -> it.replicas().size() < factor);
    ShellCommand command = ShellCommand.of("gofka topics set-replicas");
    for (String name : names) {
      command = command.followedBy("%s", name);
    }
    return "%s %s."
        .formatted(
            brokers >= factor ? "Run" : "With three brokers or more, run",
            command.followedBy("--replicas %s", factor).inQuotes());
  }

  private static void judgeLeaders(ClusterFacts facts, List<TopicLayout> topics, Verdict verdict) {
    Set<Integer> running =
        facts.brokers().items().stream().map(it -> it.nodeId()).collect(Collectors.toSet());
    List<Election> elections = verdict.use(facts.elections());
    new WaitFindings(running, Set.of()).of(elections).forEach(verdict::add);
    Set<TopicPartition> explained =
        elections.stream().map(Election::partition).collect(Collectors.toSet());
    List<PartitionLayout> others =
        partitions(topics, it -> !it.hasLeader() && !explained.contains(it.partition()));
    if (!others.isEmpty()) {
      List<Integer> down = replicasOf(others, (partition, id) -> !running.contains(id));
      verdict.fail(
          Cause.NO_LEADER,
          WaitFindings.symptom(others.stream().map(PartitionLayout::partition).toList()),
          down.isEmpty()
              ? "The brokers of all replicas run. Look for errors in their output."
              : "Start " + Words.named("broker", down) + ".");
    }
  }

  private static PartitionHealth health(PartitionLayout partition, ClusterFacts facts) {
    List<Integer> adding = facts.addingReplicas().getOrDefault(partition.partition(), List.of());
    return PartitionHealth.of(partition.hasLeader(), partition.replicas(), partition.isr(), adding);
  }

  static List<Finding> racks(ClusterFacts facts) {
    Verdict verdict = new Verdict(Check.RACKS);
    Map<Integer, Optional<String>> racks = new TreeMap<>();
    for (ClusterDescription cluster : facts.cluster().items()) { // It has the fenced brokers, too.
      cluster.nodes().forEach(it -> it.broker().ifPresent(role -> racks.put(it.id(), role.rack())));
    }
    verdict
        .use(facts.brokers())
        .forEach(it -> racks.put(it.nodeId(), Optional.ofNullable(it.rack())));
    List<Integer> without = racks.keySet().stream().filter(id -> racks.get(id).isEmpty()).toList();
    long rackCount = racks.values().stream().flatMap(Optional::stream).distinct().count();
    if (rackCount == 0 && !racks.isEmpty()) {
      verdict.gap("No broker has broker.rack, so it is unknown which brokers can fail together.");
    } else if (!without.isEmpty()) {
      verdict.warn(
          Cause.RACK_MISSING,
          "Some brokers have a rack, but not " + Words.named("broker", without) + ".",
          "Set broker.rack on every broker.");
    } else if (rackCount == 1) {
      verdict.warn(
          Cause.REPLICAS_SHARE_RACK,
          "All brokers are in the same rack.",
          "Run brokers in several racks or zones, and set broker.rack accordingly.");
    } else if (rackCount > 1) {
      judgeSpread(verdict.use(facts.topics()), racks, rackCount, verdict);
    }
    return verdict.orPassed("The replicas are spread over " + rackCount + " racks.");
  }

  private static void judgeSpread(
      List<TopicLayout> topics,
      Map<Integer, Optional<String>> racks,
      long rackCount,
      Verdict verdict) {
    Predicate<PartitionLayout> isKnown = it -> racks.keySet().containsAll(it.replicas());
    if (!partitions(topics, isKnown.negate()).isEmpty()) {
      verdict.gap("Some replicas are on brokers that don't run, and whose racks are unknown.");
    }
    List<PartitionLayout> crowded =
        partitions(
            topics,
            isKnown.and(
                it ->
                    it.replicas().stream().map(racks::get).distinct().count()
                        < Math.min(rackCount, it.replicas().size())));
    if (!crowded.isEmpty()) {
      verdict.warn(
          Cause.REPLICAS_SHARE_RACK,
          "Replicas share a rack, though another rack has none: " + names(crowded) + ".",
          "'gofka cluster balance' spreads the replicas.");
    }
  }

  static List<Finding> minInsyncReplicas(ClusterFacts facts) {
    Verdict verdict = new Verdict(Check.MIN_INSYNC_REPLICAS);
    Map<String, TopicRules> rules = new HashMap<>();
    verdict.use(facts.rules()).forEach(each -> rules.put(each.topic(), each));
    List<TopicLayout> topics =
        verdict.use(facts.topics()).stream().filter(it -> rules.containsKey(it.name())).toList();
    // Brokers never demand more replicas than a partition has.
    ToIntFunction<PartitionLayout> minimum =
        it -> Math.min(rules.get(it.partition().topic()).minInsyncReplicas(), it.replicas().size());

    List<PartitionLayout> below =
        partitions(topics, it -> it.hasLeader() && it.isr().size() < minimum.applyAsInt(it));
    if (!below.isEmpty()) {
      verdict.fail(
          Cause.BELOW_MIN_ISR,
          "Too few replicas are in sync, so records with acks=all are refused: "
              + names(below)
              + ".",
          "Start " + outOfSync(below) + ".");
    }
    List<String> low = topics(topics, it -> minimum.applyAsInt(it) == 1);
    if (!low.isEmpty()) {
      verdict.warn(
          Cause.MIN_ISR_TOO_LOW,
          "A record that is acknowledged with acks=all can be on only one disk: %s."
              .formatted(Words.named("topic", low)),
          topics(topics, it -> minimum.applyAsInt(it) == 1 && hasFewReplicas(it)).isEmpty()
              ? "Run 'gofka configs set topic TOPIC min.insync.replicas=2'."
              : moreReplicas(facts, topics));
    }
    List<String> high =
        topics(
            topics,
            it -> it.replicas().size() > 1 && minimum.applyAsInt(it) == it.replicas().size());
    if (!high.isEmpty()) {
      verdict.warn(
          Cause.MIN_ISR_TOO_HIGH,
          "Records with acks=all need every replica, so the restart of one broker stops writes: %s."
              .formatted(Words.named("topic", high)),
          "Keep min.insync.replicas below the replication factor: 2, with 'gofka topics set-replicas TOPIC --replicas 3'.");
    }
    List<String> unclean =
        topics(topics, it -> rules.get(it.partition().topic()).electsUncleanly());
    if (!unclean.isEmpty()) {
      verdict.warn(
          Cause.UNCLEAN_ELECTION,
          "A replica that lacks acknowledged records can become the leader: %s."
              .formatted(Words.named("topic", unclean)),
          "Run 'gofka configs set topic TOPIC unclean.leader.election.enable=false'.");
    }
    return verdict.orPassed(
        topics.isEmpty()
            ? "There is no topic."
            : describeSafety(partitions(topics, it -> it.isr().size() <= minimum.applyAsInt(it))));
  }

  private static boolean hasFewReplicas(PartitionLayout partition) {
    return partition.replicas().size() < ENOUGH_REPLICAS;
  }

  /** The check of the replicas warns of the missing replicas, and has the remedy. */
  private static String describeSafety(List<PartitionLayout> withoutSpareReplica) {
    return withoutSpareReplica.isEmpty()
        ? "Records with acks=all are on two disks or more, and one broker may stop."
        : "Records with acks=all are on two disks or more. Stop no further broker, because no in-sync replica is spare in %s."
            .formatted(names(withoutSpareReplica));
  }

  private static List<PartitionLayout> partitions(
      List<TopicLayout> topics, Predicate<PartitionLayout> wanted) {
    return topics.stream().flatMap(topic -> topic.partitions().stream()).filter(wanted).toList();
  }

  /** The topics that have such a partition; internal topics last. */
  private static List<String> topics(List<TopicLayout> topics, Predicate<PartitionLayout> wanted) {
    return topics.stream()
        .filter(topic -> topic.partitions().stream().anyMatch(wanted))
        .sorted(Comparator.comparing(TopicLayout::internal).thenComparing(TopicLayout::name))
        .map(TopicLayout::name)
        .toList();
  }

  private static String names(List<PartitionLayout> partitions) {
    return Words.named(
        "partition", partitions.stream().map(PartitionLayout::partition).sorted().toList());
  }

  private static String outOfSync(List<PartitionLayout> partitions) {
    return Words.named("broker", replicasOf(partitions, (it, id) -> !it.isr().contains(id)));
  }

  private static List<Integer> replicasOf(
      List<PartitionLayout> partitions, BiPredicate<PartitionLayout, Integer> wanted) {
    return partitions.stream()
        .flatMap(it -> it.replicas().stream().filter(id -> wanted.test(it, id)))
        .distinct()
        .sorted()
        .toList();
  }
}
