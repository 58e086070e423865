package io.gofka.cluster.rpc.report;

import io.vertx.core.buffer.Buffer;

/**
 * A dashboard asks another node for its next report.
 *
 * @param viewer one for each stream of reports, so that each gets its own changes
 * @param known number of the last report that it has, 0 for none
 * @param interests what it wants to know beside the usual, a JSON object by section
 */
public record ReportAsked(String viewer, long known, Buffer interests) {}
