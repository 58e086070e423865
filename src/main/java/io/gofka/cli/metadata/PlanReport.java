package io.gofka.cli.metadata;

import io.gofka.cli.text.Printable;
import io.gofka.metadata.recovery.RecoveryPlan;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;

/** A plan for people and for programs. */
final class PlanReport {
  /** For each finding; the JSON has all names. */
  private static final int MAX_NAMES = 30;

  private PlanReport() {}

  static String text(RecoveryPlan plan) {
    StringBuilder text =
        new StringBuilder(
            """
            Recovery %s of cluster %s.
            New voters: %s.
            The metadata comes from %s, written at %s.
            LATER CHANGES ARE LOST, unless the logs show them: settings, users, ACLs, quotas and empty topics.
            Whatever was deleted later comes back, including users and ACLs.
            """
                .formatted(
                    plan.recovery().name(),
                    plan.image().clusterId(),
                    String.join(", ", plan.voters().voters().keySet()),
                    plan.source(),
                    Instant.ofEpochMilli(plan.sourceTimestampMs())));
    plan.findings()
        .forEach(
            (finding, subjects) -> {
              text.append('\n').append(finding.heading()).append(":\n");
              subjects.stream()
                  .limit(MAX_NAMES)
                  .forEach(name -> text.append("  ").append(Printable.of(name)).append('\n'));
              if (subjects.size() > MAX_NAMES) {
                text.append("  and ")
                    .append(subjects.size() - MAX_NAMES)
                    .append(" more; --json lists all\n");
              }
            });
    return text.toString();
  }

  static JsonObject json(RecoveryPlan plan) {
    JsonObject findings = new JsonObject();
    plan.findings()
        .forEach((finding, subjects) -> findings.put(finding.name(), new JsonArray(subjects)));
    return new JsonObject()
        .put("recovery", plan.recovery().name())
        .put("clusterId", plan.image().clusterId())
        .put("voters", new JsonArray(List.copyOf(plan.voters().voters().keySet())))
        .put("source", plan.source())
        .put("sourceTimestampMs", plan.sourceTimestampMs())
        .put("findings", findings);
  }
}
