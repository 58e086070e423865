package io.gofka.cli.doctor;

import io.gofka.tools.doctor.Diagnosis;
import io.gofka.tools.doctor.Finding;
import io.gofka.tools.doctor.Finding.Status;
import io.gofka.tools.doctor.cluster.ClusterChecks;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.UnaryOperator;

/** A diagnosis for people: a line for each finding, and its remedy below it. */
final class DiagnosisText {
  private static final String LINE = "  %-11s  %-20s  %s";

  private DiagnosisText() {}

  /**
   * @param forCluster completes the commands in the remedies for the cluster
   */
  static List<String> of(Diagnosis diagnosis, UnaryOperator<String> forCluster) {
    List<String> lines = new ArrayList<>(List.of("Connection"));
    List<String> skipped = new ArrayList<>();
    boolean isInCluster = false;
    boolean endsAtFailure = diagnosis.findings().containsAll(ClusterChecks.skipped());
    for (Finding finding : diagnosis.findings()) {
      if (endsAtFailure && finding.equals(Finding.skipped(finding.check()))) {
        skipped.add(finding.check().isOfCluster() ? "the cluster" : finding.check().title());
        continue;
      }
      if (finding.check().isOfCluster() && !isInCluster) {
        isInCluster = true;
        lines.addAll(List.of("", "Cluster"));
      }
      lines.add(LINE.formatted(word(finding.status()), finding.check().title(), finding.text()));
      finding
          .remedy()
          .map(it -> finding.check().isOfCluster() ? forCluster.apply(it) : it)
          .ifPresent(it -> lines.add(LINE.formatted("", "", "Remedy: " + it)));
    }
    lines.add("");
    lines.add(
        skipped.isEmpty()
            ? diagnosis.summary()
            : "Not checked after this failure: "
                + String.join(", ", new LinkedHashSet<>(skipped))
                + ".");
    return lines;
  }

  private static String word(Status status) {
    return switch (status) {
      case OK -> "ok";
      case NOT_CHECKED -> "not checked";
      case WARNING -> "WARNING";
      case FAILURE -> "FAILURE";
    };
  }
}
