package io.gofka.tools.balance;

import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.Counts;
import io.gofka.tools.balance.BalancePlan.Share;
import io.gofka.tools.balance.Layout.Broker;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.IntStream;

/**
 * Plans another replication factor for all partitions of some topics, or for none.
 *
 * <p>A new replica goes to a running broker: in a rack that the partition lacks, then to the one
 * with the least of the topic. Replicas that are out of sync are removed first; then those whose
 * rack has another one. The preferred leader stays, unless it is out of sync. Pure.
 */
final class ReplicationPlanner {
  private final Survey survey;
  private final Set<String> topics;
  private final int factor;
  private final ClusterLoad load;
  private final Layout layout;

  ReplicationPlanner(Survey survey, Goal.Replicas goal) {
    this.survey = survey;
    this.topics = Set.copyOf(goal.topics());
    this.factor = goal.factor();
    this.load = survey.load(Set.of());
    this.layout = new Layout(load, survey.destinations());
  }

  Proposal propose() {
    var before = layout.shares();
    List<Integer> own =
        IntStream.range(0, layout.size())
            .filter(partition -> topics.contains(layout.topic(partition)))
            .boxed()
            .toList();
    Optional<String> obstacle = own.stream().flatMap(each -> obstacle(each).stream()).findFirst();
    if (obstacle.isPresent()) {
      return refusal(before, obstacle.get());
    }
    for (int partition : own) {
      while (layout.replicas(partition).size() < factor) {
        Optional<Broker> best = bestToAdd(partition);
        if (best.isEmpty()) {
          return refusal(before, whyNoPlace(partition));
        }
        layout.addReplica(partition, best.get().id());
      }
      while (layout.replicas(partition).size() > factor) {
        layout.removeReplica(partition, bestToRemove(partition));
      }
    }
    BalancePlan plan = new BalancePlan(layout.moves(), before, layout.shares());
    return Proposal.of(survey, load, plan, List.of(), warnings(plan));
  }

  private Proposal refusal(SortedMap<Integer, Share> shares, String obstacle) {
    BalancePlan none = new BalancePlan(List.of(), shares, shares);
    return Proposal.of(survey, load, none, List.of(obstacle), List.of());
  }

  private String whyNoPlace(int partition) {
    List<Broker> candidates = candidates(partition);
    String why =
        candidates.stream()
            .flatMap(it -> layout.objection(partition, it).stream())
            .findFirst()
            .orElse(survey.destinations().noRoomOn(candidates.stream().map(Broker::id).toList()));
    return "%s can't get %s replicas: %s".formatted(layout.topic(partition), factor, why);
  }

  private Optional<String> obstacle(int partition) {
    PartitionLayout state = survey.partitions().get(partition);
    int current = state.replicas().size();
    if (survey.moving().contains(state.partition())) {
      return Optional.of(state.partition() + " is being moved; wait for that, or cancel it");
    }
    if (current == factor) {
      return Optional.empty();
    }
    if (factor > survey.brokers().size()) {
      return Optional.of(
          "Each of %s replicas needs a broker of its own, and the cluster has %s"
              .formatted(factor, Counts.of(survey.brokers().size(), "broker")));
    }
    if (!state.hasLeader()) {
      return Optional.of(state.partition() + " has no leader; start a broker that has a replica");
    }
    if (current + candidates(partition).size() < factor
        && !state.replicas().containsAll(survey.cordoned())) {
      return Optional.of(
          "Too few brokers can give %s %s replicas; change cordoned.log.dirs of the brokers %s"
              .formatted(state.partition(), factor, survey.cordoned()));
    }
    if (current < factor) {
      return current + candidates(partition).size() >= factor
          ? Optional.empty()
          : Optional.of(
              "Too few brokers are running to give %s %s replicas; start the fenced ones"
                  .formatted(state.partition(), factor));
    }
    String topic = layout.topic(partition);
    Survey.TopicFacts facts = survey.topics().get(topic);
    if (factor < facts.minIsr()) {
      return Optional.of(
          "min.insync.replicas of %s is %s, which is more than %s; lower that setting first"
              .formatted(topic, facts.minIsr(), Counts.of(factor, "replica")));
    }
    return Optional.empty();
  }

  private List<String> warnings(BalancePlan plan) {
    List<String> warnings = new ArrayList<>();
    if (plan.moves().isEmpty()) {
      return warnings;
    }
    int minIsr =
        survey.topics().values().stream().mapToInt(Survey.TopicFacts::minIsr).max().orElse(1);
    if (factor == 1) {
      warnings.add("With one replica, a failed disk loses its records");
    } else if (factor <= minIsr) {
      warnings.add(
          "min.insync.replicas is %s: one failed broker stops writes with acks=all"
              .formatted(minIsr));
    }
    if (plan.moves().stream()
        .anyMatch(
            it ->
                it.from().size() > factor
                    && survey.topics().get(it.partition().topic()).internal())) {
      warnings.add(
          "Gofka's brokers add replicas to an internal topic again, unless its replication factor"
              + " in their settings is lowered, too");
    }
    return warnings;
  }

  private List<Broker> candidates(int partition) {
    return layout.sharing().stream().filter(it -> !it.partitions.contains(partition)).toList();
  }

  private Optional<Broker> bestToAdd(int partition) {
    return candidates(partition).stream()
        .filter(it -> layout.mayTake(partition, it))
        .min(
            Comparator.comparingLong((Broker it) -> inRackOf(partition, it.id()))
                .thenComparingInt(it -> it.replicasOf(layout.topic(partition)))
                .thenComparingInt(Broker::replicas)
                .thenComparingLong(it -> it.bytes));
  }

  private int bestToRemove(int partition) {
    List<Integer> isr = survey.partitions().get(partition).isr();
    return layout.replicas(partition).stream()
        .min(
            Comparator.<Integer, Boolean>comparing(isr::contains)
                .thenComparing(id -> id == layout.leader(partition))
                .thenComparingLong(id -> -inRackOf(partition, id))
                .thenComparingInt(
                    id -> -broker(id).map(it -> it.replicasOf(layout.topic(partition))).orElse(0))
                .thenComparingInt(id -> -broker(id).map(Broker::replicas).orElse(0)))
        .orElseThrow();
  }

  /** Number of the partition's replicas in the rack of a broker. */
  private long inRackOf(int partition, int id) {
    return layout.replicas(partition).stream().filter(it -> rack(it).equals(rack(id))).count();
  }

  private Optional<String> rack(int id) {
    return broker(id).flatMap(it -> it.member.rack());
  }

  private Optional<Broker> broker(int id) {
    return Optional.ofNullable(layout.broker(id));
  }
}
