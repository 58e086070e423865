package io.gofka.dashboard.report;

import io.gofka.dashboard.cluster.Section;

/**
 * The process of a node.
 *
 * @param version of the release; empty outside a jar
 * @param cpu the number of processors in use
 */
public record ReportedProcess(
    String version,
    long pid,
    long startedAt,
    double cpu,
    long heapUsed,
    long heapMax,
    int threads) {
  public static final Section<ReportedProcess> SECTION = new Section<>("process") {};
}
