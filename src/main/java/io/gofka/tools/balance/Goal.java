package io.gofka.tools.balance;

import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.ApiException;
import io.gofka.common.Counts;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.tools.balance.BalancePlan.Move;
import io.gofka.tools.balance.ClusterLoad.Placement;
import io.gofka.tools.balance.Destinations.Blocked;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** What a user wants of replicas and leaders. */
public sealed interface Goal {
  /** Plans it. Pure; takes up to some seconds in a large cluster. */
  Proposal propose(Survey survey);

  /** An even load, and no replicas on the drained brokers. */
  record Balance(Set<Integer> drained) implements Goal {
    /**
     * @throws ApiException BROKER_ID_NOT_REGISTERED when a drained broker doesn't exist
     */
    @Override
    public Proposal propose(Survey survey) {
      Set<Integer> unknown = new TreeSet<>(drained);
      unknown.removeAll(survey.brokers().keySet());
      if (!unknown.isEmpty()) {
        throw new ApiException(
            ErrorCode.BROKER_ID_NOT_REGISTERED,
            "there is no broker "
                + unknown.stream().map(String::valueOf).collect(Collectors.joining(", ")));
      }
      ClusterLoad load = survey.load(drained);
      Destinations destinations = survey.destinations();
      BalancePlan plan = BalancePlanner.plan(load, destinations);
      List<String> obstacles = obstacles(load, plan, destinations.blocked(load, plan));
      List<String> warnings = obstacles.isEmpty() ? destinations.whyUneven(load, plan) : List.of();
      return Proposal.of(survey, load, plan, obstacles, warnings);
    }

    /** Why brokers that should be empty keep replicas, one sentence for each broker. */
    private List<String> obstacles(ClusterLoad load, BalancePlan plan, List<Blocked> blocked) {
      Map<TopicPartition, List<Integer>> targets = new HashMap<>();
      plan.moves().forEach(move -> targets.put(move.partition(), move.to()));
      List<String> obstacles = new ArrayList<>();
      for (int id : new TreeSet<>(drained)) {
        List<Placement> kept =
            load.partitions().stream()
                .filter(
                    each -> targets.getOrDefault(each.partition(), each.replicas()).contains(id))
                .toList();
        if (!kept.isEmpty()) {
          obstacles.add(
              "Broker " + id + " keeps " + kept.size() + " replicas: " + why(kept, blocked));
        }
      }
      return obstacles;
    }

    private static String why(List<Placement> kept, List<Blocked> blocked) {
      Set<TopicPartition> names =
          kept.stream().map(Placement::partition).collect(Collectors.toSet());
      for (Blocked each : blocked) {
        if (each.partitions().stream().anyMatch(names::contains)) {
          return each.why();
        }
      }
      return kept.stream()
          .filter(each -> !each.fixed())
          .mapToInt(each -> each.replicas().size())
          .max()
          .stream()
          .mapToObj(factor -> "too few brokers for replication factor " + factor)
          .findFirst()
          .orElse("their partitions are already being moved or have no leader");
    }
  }

  /** Another replication factor for some topics. */
  record Replicas(List<String> topics, int factor) implements Goal {
    public Replicas(String topic, int factor) {
      this(List.of(topic), factor);
    }

    public Replicas {
      topics = topics.stream().distinct().toList();
      if (factor < 1) {
        throw new IllegalArgumentException("the replication factor is at least 1, not " + factor);
      }
    }

    @Override
    public Proposal propose(Survey survey) {
      return new ReplicationPlanner(survey, this).propose();
    }
  }

  /**
   * Each partition is led by its first replica. No replica moves.
   *
   * @param topic empty for all topics
   */
  record PreferredLeaders(Optional<String> topic) implements Goal {
    @Override
    public Proposal propose(Survey survey) {
      List<Move> elections = new ArrayList<>();
      SortedMap<Integer, Integer> behind = new TreeMap<>();
      for (PartitionLayout state : survey.partitions()) {
        int preferred = state.replicas().get(0);
        if (state.leaderId() == preferred
            || survey.moving().contains(state.partition())
            || !topic.map(state.partition().topic()::equals).orElse(true)) {
          continue;
        }
        if (state.hasLeader() && state.isr().contains(preferred)) {
          elections.add(new Move(state.partition(), state.replicas(), state.replicas(), 0));
        } else {
          behind.merge(preferred, 1, Integer::sum);
        }
      }
      List<String> obstacles = new ArrayList<>();
      behind.forEach(
          (id, count) ->
              obstacles.add(
                  "Broker %s can't take over %s: it is down or not in sync"
                      .formatted(id, Counts.of(count, "partition"))));
      ClusterLoad load = survey.load(Set.of());
      var shares = new Layout(load, survey.destinations()).shares();
      return Proposal.of(
          survey, load, new BalancePlan(elections, shares, shares), obstacles, List.of());
    }
  }
}
