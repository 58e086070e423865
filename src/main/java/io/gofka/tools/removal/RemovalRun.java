package io.gofka.tools.removal;

import io.gofka.client.GofkaException;
import io.gofka.client.connection.Fault;
import io.gofka.common.ShellCommand;
import io.gofka.common.TopicPartition;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.balance.BalanceRun;
import io.gofka.tools.removal.Refusal.Code;
import io.gofka.tools.removal.RemovalPlan.Step;
import io.gofka.tools.removal.Steps.Moved;
import io.gofka.tools.removal.Steps.Result;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Removes a node: plans, takes the first step, and plans again, until no step is left. Every step
 * is checked against the current state. So a partition that reaches the broker late is moved, too,
 * before the broker is unregistered.
 *
 * <p>Brokers learn of a change a moment after the controller, and the controllers may have to elect
 * a leader. So a refusal or a missing answer ends the run only if it lasts.
 *
 * <p>Confined to one thread, which it blocks, except for {@link #stop}.
 */
public final class RemovalRun {
  /** So many plans in a row may lead to no progress. */
  static final int MAX_IDLE_PLANS = 20;

  /** So many attempts without progress may get no answer. */
  static final int MAX_FAILURES = 8;

  /** Is told the progress, on the thread of the run. */
  @FunctionalInterface
  public interface Listener {
    /** The plan's next step begins. */
    void onStep(RemovalPlan plan);
  }

  /** How a run has ended. */
  public enum End {
    REMOVED,
    /** There was nothing to remove. The refusal lists the cluster's nodes. */
    NOT_FOUND,
    /** By {@link #stop}, or because another client has cancelled the moves. */
    STOPPED,
    REFUSED
  }

  /**
   * @param taken the steps that have changed or awaited something, in their order
   * @param moved number of partitions that were moved
   * @param notes the result and what the user should do now, in sentences
   */
  public record Outcome(
      End end, List<Step> taken, int moved, List<Refusal> refusals, List<String> notes) {}

  private final Steps steps;
  private final int nodeId;
  private final Listener listener;
  private final Set<Step> begun = EnumSet.noneOf(Step.class);
  private final Set<Step> taken = EnumSet.noneOf(Step.class);
  private List<Refusal> obstacles = List.of();
  private Optional<String> replacedCordon = Optional.empty();
  private boolean running;
  private boolean brokerRan;
  private boolean cordoned;
  private int moved;
  private int idlePlans;
  private int failures;
  private volatile boolean stopped;

  public RemovalRun(
      Tools tools,
      int nodeId,
      BalanceRun.Settings settings,
      Listener listener,
      BalanceRun.Listener ofMoves) {
    this(new ClusterSteps(tools, nodeId, settings, ofMoves), nodeId, listener);
  }

  RemovalRun(Steps steps, int nodeId, Listener listener) {
    this.steps = steps;
    this.nodeId = nodeId;
    this.listener = listener;
  }

  /** Takes no further step, and cancels the moves that this run has started. From any thread. */
  public void stop() {
    stopped = true;
    steps.stop();
  }

  /**
   * @throws GofkaException when the cluster refuses a request, or keeps giving no answer
   */
  public Outcome carryOut() throws InterruptedException {
    try {
      return takeSteps();
    } catch (GofkaException | InterruptedException failure) {
      maybeRestoreCordon();
      throw failure;
    }
  }

  private Outcome takeSteps() throws InterruptedException {
    while (!stopped) {
      idlePlans++;
      try {
        RemovalPlan plan = steps.plan();
        running = plan.running();
        obstacles = plan.refusals();
        if (obstacles.isEmpty() && !stopped) {
          Result result = take(plan);
          if (plan.next() == Step.UNREGISTER_CONTROLLER) {
            return finish(plan, result);
          }
        }
      } catch (GofkaException.Unavailable failure) {
        if (++failures >= MAX_FAILURES || idlePlans >= MAX_IDLE_PLANS) {
          throw failure;
        }
      }
      if (idlePlans >= MAX_IDLE_PLANS) {
        return outcome(End.REFUSED, obstacles, breakOff());
      }
      if (idlePlans > 0 && !stopped) {
        steps.pause();
      }
    }
    return outcome(End.STOPPED, List.of(), breakOff());
  }

  private Result take(RemovalPlan plan) throws InterruptedException {
    Step step = plan.next();
    if (begun.add(step) || step == Step.DRAIN) {
      listener.onStep(plan);
    }
    if (step == Step.CORDON && replacedCordon.isEmpty()) {
      replacedCordon = plan.replacedCordon();
    }
    Result result = steps.take(plan);
    brokerRan |= plan.cordonsBroker();
    cordoned |= brokerRan || (result instanceof Steps.Taken done && done.withCordon());
    boolean progress;
    switch (result) {
      case Moved drain -> {
        moved += drain.partitions();
        if (drain.cancelled()) {
          stopped = true;
        }
        progress = drain.partitions() > 0;
        if (progress) {
          taken.add(step);
        }
        obstacles = List.of(replicasLeft(plan, drain.unmoved()));
      }
      case Steps.Unsafe unsafe -> {
        progress = false;
        obstacles = List.of(unsafe.refusal());
      }
      case Steps.Taken _, Steps.Needless _, Steps.Unsupported _ -> {
        progress = (result instanceof Steps.Taken && taken.add(step)) || step == Step.AWAIT_MOVES;
        obstacles = List.of(noEffect(plan));
      }
    }
    if (progress) {
      idlePlans = 0;
      failures = 0;
    }
    return result;
  }

  private Refusal replicasLeft(RemovalPlan plan, Map<TopicPartition, String> unmoved) {
    return unmoved.isEmpty()
        ? noEffect(plan)
        : new Refusal(
            Code.REPLICAS_LEFT,
            "The replicas of %s can't be moved off broker %s: %s."
                .formatted(
                    Fault.names(unmoved.keySet()),
                    nodeId,
                    unmoved.get(Collections.min(unmoved.keySet()))));
  }

  private static Refusal noEffect(RemovalPlan plan) {
    return new Refusal(
        Code.NO_EFFECT,
        "This step has no effect: %s. See the log of the active controller."
            .formatted(plan.text(plan.next())));
  }

  /** A step counts also if its answer was lost. */
  private Outcome finish(RemovalPlan last, Result ofController) {
    boolean found = begun.size() > 1 || !taken.isEmpty();
    return found
        ? outcome(End.REMOVED, List.of(), notesOnRemoval(ofController))
        : outcome(
            End.NOT_FOUND, List.of(last.unknown().orElseThrow()), notesOnAbsence(ofController));
  }

  private List<String> notesOnAbsence(Result ofController) {
    List<String> notes = new ArrayList<>();
    if (running) {
      notes.add("Stop node %s if it still runs.".formatted(nodeId));
    }
    if (ofController instanceof Steps.Unsupported unsupported) {
      notes.add(
          "If it is registered as a controller, that registration stays: %s."
              .formatted(unsupported.why()));
    }
    return notes;
  }

  private List<String> notesOnRemoval(Result ofController) {
    List<String> notes = new ArrayList<>();
    notes.add(
        "Node %s is removed.".formatted(nodeId)
            + (running || brokerRan ? " Stop it if it still runs." : ""));
    if (cordoned) {
      notes.add("Its cordon stays. If it joins again, " + liftCordon());
    } else if (taken.contains(Step.UNREGISTER_BROKER)) {
      notes.add(
          "This cluster can't cordon a dead broker. If it starts again, it may get replicas.");
    }
    if (running && taken.equals(Set.of(Step.UNREGISTER_CONTROLLER))) {
      notes.add("A controller that runs may register again. Repeat the removal after its stop.");
    }
    if (ofController instanceof Steps.Unsupported unsupported && taken.contains(Step.REMOVE_VOTE)) {
      notes.add(
          "Its registration as a controller stays, without a vote: %s."
              .formatted(unsupported.why()));
    }
    return notes;
  }

  /** Ends an unfinished removal, and returns the notes for the user. */
  private List<String> breakOff() {
    String unfinished =
        "Node %s is not removed yet. Repeat the removal to continue.".formatted(nodeId);
    if (maybeRestoreCordon()) {
      return List.of(
          unfinished,
          "Its cordoned.log.dirs is '%s' again.".formatted(replacedCordon.orElseThrow()));
    }
    return cordoned
        ? List.of(unfinished, "If you keep the broker, " + liftCordon())
        : List.of(unfinished);
  }

  /** A broker that may be unregistered keeps its full cordon. A failure must not hide the end. */
  private boolean maybeRestoreCordon() {
    if (replacedCordon.isEmpty() || begun.contains(Step.UNREGISTER_BROKER)) {
      return false;
    }
    try {
      steps.restoreCordon(replacedCordon.get());
      return true;
    } catch (GofkaException failure) {
      return false;
    }
  }

  private String liftCordon() {
    if (replacedCordon.isPresent()) {
      return "%s restores its former cordon."
          .formatted(
              ShellCommand.of(
                      "gofka configs set broker %s cordoned.log.dirs=%s",
                      nodeId, replacedCordon.get())
                  .inQuotes());
    }
    return "%s lets it take replicas."
        .formatted(
            ShellCommand.of("gofka configs unset broker %s cordoned.log.dirs", nodeId).inQuotes());
  }

  private Outcome outcome(End end, List<Refusal> refusals, List<String> notes) {
    return new Outcome(end, List.copyOf(taken), moved, refusals, notes);
  }
}
