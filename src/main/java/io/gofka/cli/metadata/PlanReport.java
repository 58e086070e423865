package io.gofka.cli.metadata;

import io.gofka.common.Printable;
import io.gofka.metadata.recovery.RecoveryPlan;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** A plan for people and for programs. */
final class PlanReport {
  /** For each finding; the JSON has all names. */
  private static final int MAX_NAMES = 30;

  private PlanReport() {}

  static List<String> lines(RecoveryPlan plan) {
    List<String> text =
        new ArrayList<>(
            Printable.lines(
                """
            Recovery %s of cluster %s.
            New voters: %s.
            The metadata comes from %s, written at %s.
            LATER CHANGES ARE LOST, unless the logs show them: settings, users, ACLs, quotas and empty topics.
            Whatever was deleted later comes back, including users and ACLs.
            """,
                plan.recovery().name(),
                plan.image().clusterId(),
                String.join(", ", plan.voters().voters().keySet()),
                plan.source(),
                Instant.ofEpochMilli(plan.sourceTimestampMs())));
    for (RecoveredAccess kind : RecoveredAccess.values()) {
      List<String> names = kind.namesIn(plan.image());
      if (!names.isEmpty()) {
        addSection(text, kind.heading + ". Repeat later removals before clients connect", names);
      }
    }
    plan.findings().forEach((finding, subjects) -> addSection(text, finding.heading(), subjects));
    return text;
  }

  private static void addSection(List<String> text, String heading, List<String> names) {
    text.addAll(List.of("", heading + ":"));
    names.stream().limit(MAX_NAMES).forEach(name -> text.add("  " + name));
    if (names.size() > MAX_NAMES) {
      text.add("  and " + (names.size() - MAX_NAMES) + " more; --json lists all");
    }
  }

  static JsonObject json(RecoveryPlan plan) {
    JsonObject findings = new JsonObject();
    plan.findings()
        .forEach((finding, subjects) -> findings.put(finding.name(), new JsonArray(subjects)));
    JsonObject access = new JsonObject();
    for (RecoveredAccess kind : RecoveredAccess.values()) {
      access.put(kind.jsonName, new JsonArray(kind.namesIn(plan.image())));
    }
    return new JsonObject()
        .put("recovery", plan.recovery().name())
        .put("clusterId", plan.image().clusterId())
        .put("voters", new JsonArray(List.copyOf(plan.voters().voters().keySet())))
        .put("source", plan.source())
        .put("sourceTimestampMs", plan.sourceTimestampMs())
        .put("findings", findings)
        .put("access", access);
  }
}
