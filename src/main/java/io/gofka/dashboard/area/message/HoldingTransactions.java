package io.gofka.dashboard.area.message;

import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.report.ReportedTransactions;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;

/** The open transactions that keep records of a selection from readers of committed records. */
final class HoldingTransactions {
  private static final int MAX_NAMED = 3;

  private HoldingTransactions() {}

  /**
   * The oldest ones: {@code [{partition, offset, producer, began, id, mirrored}]}. The
   * transactional id is missing when no coordinator has reported it, or the caller may not describe
   * it.
   */
  static JsonArray shown(Cluster cluster, Selection selection, Caller caller) {
    List<ReportedTransactions> reports = ReportedTransactions.allOf(cluster);
    JsonArray shown = new JsonArray();
    reports.stream()
        .flatMap(report -> report.partitions().values().stream())
        .filter(part -> part.topic().equals(selection.topic()))
        .filter(part -> selection.partition().orElse(part.partition()) == part.partition())
        .sorted(Comparator.comparingLong(ReportedTransactions.Part::beganMs))
        .limit(MAX_NAMED)
        .forEach(
            part -> {
              JsonObject one =
                  new JsonObject()
                      .put("partition", part.partition())
                      .put("offset", part.firstOffset())
                      .put("producer", part.producerId())
                      .put("began", part.beganMs());
              cluster.image().mirrored(part.topic()).ifPresent(it -> one.put("mirrored", true));
              ReportedTransactions.transactionalId(reports, part.producerId())
                  .filter(id -> !one.containsKey("mirrored"))
                  .filter(id -> caller.may(Operation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, id))
                  .ifPresent(id -> one.put("id", id));
              shown.add(one);
            });
    return shown;
  }
}
