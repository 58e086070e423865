package io.gofka.tools.clusterfile.apply;

import io.gofka.common.Clock;
import io.gofka.tools.clusterfile.Kind;
import io.gofka.tools.clusterfile.plan.Change;
import io.gofka.tools.clusterfile.plan.ChangePlan;
import io.gofka.tools.clusterfile.plan.Operation;
import io.gofka.tools.loss.Loss;
import io.gofka.tools.loss.LossCheck;
import io.gofka.tools.loss.Losses;
import java.time.Duration;
import java.util.List;

/** Replaces the risks that a planner has found in topics by those that the cluster confirms. */
final class CountedRisks {
  private static final String UNCOUNTED = "; the records can't be counted";

  private final LossCheck check;
  private final long deadlineMs;

  /**
   * @param limit after this time, no further topic is counted
   */
  CountedRisks(LossCheck check, Duration limit) {
    this.check = check;
    this.deadlineMs = Clock.SYSTEM.nowMs() + limit.toMillis();
  }

  ChangePlan in(ChangePlan plan) {
    return new ChangePlan(in(plan.changes()), in(plan.withheld()), plan.conflicts(), plan.gaps());
  }

  private List<Change> in(List<Change> changes) {
    return changes.stream()
        .map(
            it ->
                it.kind() != Kind.TOPICS
                    ? it
                    : new Change(
                        it.action(),
                        it.kind(),
                        it.name(),
                        it.line(),
                        it.operation(),
                        it.details(),
                        risks(it)))
        .toList();
  }

  private List<String> risks(Change change) {
    boolean isLate = Clock.SYSTEM.nowMs() > deadlineMs;
    List<String> uncounted = change.risks().stream().map(risk -> risk + UNCOUNTED).toList();
    if (change.operation() instanceof Operation.AlterSettings alter) {
      if (isLate) {
        return uncounted;
      }
      Losses losses =
          check
              .ofSettings(Operations.resource(change), alter.set(), alter.removed())
              .await()
              .indefinitely();
      return losses.gap().isPresent() ? uncounted : losses.each().stream().map(Loss::text).toList();
    }
    if (change.operation() instanceof Operation.DeleteTopic) {
      if (isLate) {
        return uncounted;
      }
      String records = check.ofDeletion(change.name()).await().indefinitely();
      return change.risks().stream().map(risk -> risk + ": " + records).toList();
    }
    return change.risks();
  }
}
