package io.gofka.tools.balance;

import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A plan with all that users should know before it is carried out.
 *
 * @param leaders the current leader of each partition that has one, preferred or not
 * @param moving number of partitions that are already being moved, and not part of the plan
 * @param obstacles why the plan doesn't reach its goal, one sentence each, without a full stop
 * @param warnings what follows from the plan, in the same form
 */
public record Proposal(
    ClusterLoad load,
    Map<TopicPartition, Integer> leaders,
    int moving,
    BalancePlan plan,
    List<String> obstacles,
    List<String> warnings) {
  static Proposal of(
      Survey survey,
      ClusterLoad load,
      BalancePlan plan,
      List<String> obstacles,
      List<String> warnings) {
    Map<TopicPartition, Integer> leaders = new HashMap<>();
    survey.partitions().stream()
        .filter(PartitionLayout::hasLeader)
        .forEach(state -> leaders.put(state.partition(), state.leaderId()));
    List<String> all = new ArrayList<>(warnings);
    if (plan.moves().stream().anyMatch(move -> !move.added().isEmpty())) {
      all.addAll(survey.destinations().warnings());
    }
    return new Proposal(load, leaders, survey.moving().size(), plan, obstacles, all);
  }

  /** Number of partitions that a broker leads at the moment. */
  public long leads(int brokerId) {
    return leaders.values().stream().filter(id -> id == brokerId).count();
  }
}
