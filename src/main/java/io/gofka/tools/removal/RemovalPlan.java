package io.gofka.tools.removal;

import io.gofka.common.Counts;
import io.gofka.tools.balance.Proposal;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What is left to do to remove a node. No step may be taken while there is a refusal.
 *
 * @param unknown present if the node has no broker, replica or vote; applies only if it has no
 *     registration as a controller either, which only the last step finds out
 * @param running whether the node's broker or controller runs
 * @param cordonsBroker whether the node's broker runs, and so has or gets a cordon
 * @param replacedCordon an operator's cordon of single directories, which {@link Step#CORDON}
 *     replaces
 * @param steps in their order; the last step is always {@link Step#UNREGISTER_CONTROLLER}
 * @param drain the moves of {@link Step#DRAIN}
 * @param throttled the topics of {@link Step#REMOVE_THROTTLE}
 * @param warnings what follows from the removal, in sentences
 */
public record RemovalPlan(
    int nodeId,
    Optional<Refusal> unknown,
    boolean running,
    boolean cordonsBroker,
    Optional<String> replacedCordon,
    List<Step> steps,
    Proposal drain,
    Set<String> throttled,
    List<Refusal> refusals,
    List<String> warnings) {
  /** The steps in their order. Each can safely be taken twice. Programs rely on these names. */
  public enum Step {
    CORDON,
    AWAIT_MOVES,
    REMOVE_THROTTLE,
    DRAIN,
    REMOVE_VOTE,
    UNREGISTER_BROKER,
    /** Brokers don't tell which controllers are registered, so this step is always tried. */
    UNREGISTER_CONTROLLER
  }

  public RemovalPlan {
    steps = List.copyOf(steps);
    throttled = Set.copyOf(throttled);
    refusals = List.copyOf(refusals);
    warnings = List.copyOf(warnings);
  }

  public Step next() {
    return steps.get(0);
  }

  /** A step for users, without a full stop. */
  public String text(Step step) {
    return switch (step) {
      case CORDON -> "Cordon broker " + nodeId + ", so that it gets no new replicas";
      case AWAIT_MOVES -> "Wait for the moves of " + Counts.of(drain.moving(), "partition");
      case REMOVE_THROTTLE -> "Remove the throttle that earlier moves have left";
      case DRAIN ->
          "Move " + Counts.of(drain.plan().moves().size(), "replica") + " off broker " + nodeId;
      case REMOVE_VOTE -> "Remove controller " + nodeId + " from the voters";
      case UNREGISTER_BROKER -> "Unregister broker " + nodeId;
      case UNREGISTER_CONTROLLER -> "Unregister controller " + nodeId + ", if it is registered";
    };
  }
}
