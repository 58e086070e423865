package io.gofka.dashboard.area.transaction;

import io.gofka.coordinator.transaction.MeasureTransactions.Ended;
import io.gofka.coordinator.transaction.MeasureTransactions.Measures;
import io.gofka.coordinator.transaction.TransactionDescription;
import io.gofka.dashboard.report.ReportedTransactions;
import io.gofka.dashboard.report.ReportedTransactions.Coordinator;
import io.gofka.dashboard.report.ReportedTransactions.Part;
import io.gofka.log.message.FindOpenTransactions.Found;
import io.gofka.log.message.FindOpenTransactions.Open;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Makes the section {@code transactions} from what the coordinator and the log shards know. */
final class TransactionReport {
  static final int MOST_IN_PARTITIONS = 500;
  static final int MOST_OPEN = 200;
  static final int MOST_PARTITIONS = 100;
  static final int MOST_ENDED = 8;

  private TransactionReport() {}

  static ReportedTransactions section(Optional<Measures> coordinator, List<Found> shards) {
    Map<String, Part> partitions = new LinkedHashMap<>();
    shards.stream()
        .flatMap(shard -> shard.oldest().stream())
        .sorted(Comparator.comparingLong(Open::beganTimestampMs))
        .limit(MOST_IN_PARTITIONS)
        .forEach(open -> partitions.put(open.partition() + " " + open.producerId(), part(open)));
    return new ReportedTransactions(partitions, coordinator.map(TransactionReport::coordinator));
  }

  private static Part part(Open open) {
    return new Part(
        open.partition().topic(),
        open.partition().partition(),
        open.producerId(),
        open.epoch(),
        open.firstOffset(),
        open.heldBack(),
        open.beganTimestampMs(),
        open.lastAppendTimestampMs());
  }

  private static Coordinator coordinator(Measures measures) {
    List<TransactionDescription> oldestFirst =
        measures.open().stream()
            .sorted(Comparator.comparingLong(TransactionDescription::startTimestampMs))
            .toList();
    Map<String, ReportedTransactions.Open> open = new LinkedHashMap<>();
    oldestFirst.stream()
        .limit(MOST_OPEN)
        .forEach(each -> open.put(each.transactionalId(), coordinated(each)));
    return new Coordinator(
        oldestFirst.size(),
        open,
        measures.ended().stream()
            .skip(Math.max(0, measures.ended().size() - MOST_ENDED))
            .map(TransactionReport::ended)
            .toList(),
        oldestFirst.stream()
            .skip(MOST_OPEN)
            .findFirst()
            .map(TransactionDescription::startTimestampMs));
  }

  private static ReportedTransactions.Open coordinated(TransactionDescription open) {
    return new ReportedTransactions.Open(
        open.state().toString(),
        open.producer().producerId(),
        open.producer().epoch(),
        open.timeoutMs(),
        open.startTimestampMs(),
        open.client(),
        open.partitions().size(),
        open.partitions().stream().limit(MOST_PARTITIONS).map(Object::toString).toList());
  }

  private static ReportedTransactions.Ended ended(Ended ended) {
    return new ReportedTransactions.Ended(
        ended.transactionalId(),
        ended.outcome().name().toLowerCase(Locale.ROOT),
        ended.numPartitions(),
        ended.startTimestampMs(),
        ended.endTimestampMs());
  }
}
