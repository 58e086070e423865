package io.gofka.dashboard.area.transaction;

import io.gofka.coordinator.transaction.MeasureTransactions;
import io.gofka.coordinator.transaction.TransactionAddresses;
import io.gofka.dashboard.area.figures.ShardsShell;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.cluster.Section;
import io.gofka.dashboard.feed.ViewType;
import io.gofka.dashboard.report.ReportedTransactions;
import io.gofka.log.message.FindOpenTransactions;
import io.gofka.log.message.LogAddresses;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/** Reads this node's {@link TransactionReport}. */
final class TransactionSource implements ReportSource<ReportedTransactions> {
  private final Bus bus;
  private final ShardsShell shards;

  TransactionSource(Bus bus) {
    this.bus = bus;
    this.shards = new ShardsShell(bus);
  }

  @Override
  public Section<ReportedTransactions> section() {
    return ReportedTransactions.SECTION;
  }

  @Override
  public long everyMs() {
    return ViewType.SLOW_MS;
  }

  @Override
  public Future<ReportedTransactions> read(JsonObject interest) {
    FindOpenTransactions question = new FindOpenTransactions(TransactionReport.MOST_IN_PARTITIONS);
    return bus.request(TransactionAddresses.TRANSACTION_MEASURE, new MeasureTransactions())
        .map(Optional::of)
        .otherwise(Optional.empty())
        .compose(
            coordinator ->
                shards
                    .ask(LogAddresses.LOG_OPEN_TRANSACTIONS, question)
                    .map(found -> TransactionReport.section(coordinator, found)));
  }
}
