package io.gofka.tools.doctor;

import io.gofka.common.Counts;
import io.gofka.tools.doctor.Finding.Status;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * All findings of one run.
 *
 * @param findings in the order of their checks; but kept folders that fill a disk come first,
 *     because they cause other findings
 */
public record Diagnosis(List<Finding> findings) {
  public Diagnosis {
    Optional<Cause> first = Optional.of(Cause.KEPT_FOLDERS_FILL_DISK);
    findings =
        findings.stream()
            .sorted(
                Comparator.comparing((Finding each) -> !each.cause().equals(first))
                    .thenComparing(Finding::check))
            .toList();
  }

  public Status status() {
    return findings.stream().map(Finding::status).max(Comparator.naturalOrder()).orElseThrow();
  }

  /** Whether no check of the connection has failed. */
  public boolean connects() {
    return findings.stream().noneMatch(each -> each.isFailure() && !each.check().isOfCluster());
  }

  /** Such as {@code 1 failure, 2 warnings, 1 not checked.} */
  public String summary() {
    List<String> parts = new ArrayList<>();
    count(Status.FAILURE).ifPresent(count -> parts.add(Counts.of(count, "failure")));
    count(Status.WARNING).ifPresent(count -> parts.add(Counts.of(count, "warning")));
    count(Status.NOT_CHECKED).ifPresent(count -> parts.add(count + " not checked"));
    return parts.isEmpty() ? "All checks have passed." : String.join(", ", parts) + ".";
  }

  private Optional<Long> count(Status status) {
    return Optional.of(findings.stream().filter(each -> each.status() == status).count())
        .filter(count -> count > 0);
  }

  public JsonObject json() {
    return new JsonObject()
        .put("status", status().name().toLowerCase(Locale.ROOT))
        .put("summary", summary())
        .put("findings", new JsonArray(findings.stream().map(Finding::json).toList()));
  }
}
