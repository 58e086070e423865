package io.gofka.dashboard.area.group;

import io.gofka.client.admin.HoldingTransaction;
import io.gofka.client.admin.UnreadOffsets;
import io.gofka.common.Counts;
import io.gofka.common.TopicPartition;
import io.gofka.dashboard.area.group.GroupLag.PartitionLag;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.report.ReportedTransactions;
import io.gofka.dashboard.report.ReportedTransactions.Part;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;

/** Tells a group's page how much of the lag lies behind open transactions. */
final class HeldBackNote {
  /** Younger transactions come and go all day, and the note would flicker. */
  private static final long MIN_AGE_MS = 5_000;

  private HeldBackNote() {}

  /** A sentence that names the transactions as far as Kafka's protocol would tell the caller. */
  static Optional<String> of(GroupLag group, Cluster cluster, Caller caller) {
    List<ReportedTransactions> reports = ReportedTransactions.allOf(cluster);
    long offsets = 0;
    List<HoldingTransaction> named = new ArrayList<>();
    for (Part part : oldestParts(reports).values()) {
      PartitionLag lag = group.partitions().get(part.topicPartition());
      if (lag == null || cluster.nowMs() - part.beganMs() < MIN_AGE_MS) {
        continue;
      }
      long lastStableOffset = Math.max(part.firstOffset(), lag.start());
      var unread = UnreadOffsets.of(lag.offset(), lag.start(), lastStableOffset, lag.end());
      if (unread.from() <= lastStableOffset && unread.heldBack() > 0) {
        offsets += unread.heldBack();
        if (caller.may(Operation.READ, ResourceType.TOPIC, part.topic())) {
          named.add(
              new HoldingTransaction(
                  part.producerId(),
                  ReportedTransactions.transactionalId(reports, part.producerId())
                      .filter(id -> cluster.image().mirrored(part.topic()).isEmpty())
                      .filter(
                          id ->
                              caller.may(Operation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, id))));
        }
      }
    }
    return offsets == 0
        ? Optional.empty()
        : Optional.of(
            "For consumers with read_committed, %s %s held back by %s."
                .formatted(
                    Counts.of(offsets, "offset"),
                    offsets == 1 ? "is" : "are",
                    HoldingTransaction.inWords(named)));
  }

  private static Map<TopicPartition, Part> oldestParts(List<ReportedTransactions> reports) {
    BinaryOperator<Part> older = BinaryOperator.minBy(Comparator.comparingLong(Part::firstOffset));
    Map<TopicPartition, Part> oldest = new HashMap<>();
    for (ReportedTransactions report : reports) {
      report
          .partitions()
          .values()
          .forEach(part -> oldest.merge(part.topicPartition(), part, older));
    }
    return oldest;
  }
}
