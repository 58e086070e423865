package io.gofka.cli.scrub;

import io.gofka.cli.ClientConnection;
import io.gofka.client.admin.Partial;
import io.gofka.common.Clock;
import io.gofka.tools.admin.ClusterDescription.Node;
import io.gofka.tools.scrub.BrokerDamage;
import io.gofka.tools.scrub.ScrubAdmin;
import io.gofka.tools.scrub.ScrubProgress;
import java.util.List;

/** Waits for the brokers' scrubs and repairs, and prints their progress. */
record ScrubRun(ClientConnection connection, ScrubAdmin admin, List<Node> brokers) {
  private static final long POLL_MS = 250;
  private static final long PROGRESS_EVERY_MS = 5_000;

  static ScrubRun of(ClientConnection connection, ScrubAdmin admin) {
    return new ScrubRun(connection, admin, connection.await(admin.tools().nodes().brokers()));
  }

  /** Returns the brokers' last reports. */
  Partial<List<BrokerDamage>> scrub() throws InterruptedException {
    return follow(connection.await(admin.begin(brokers)));
  }

  /** The same for work that has begun already. */
  Partial<List<BrokerDamage>> awaitRepairs() throws InterruptedException {
    return follow(connection.await(admin.describe(brokers)));
  }

  private Partial<List<BrokerDamage>> follow(Partial<List<BrokerDamage>> before)
      throws InterruptedException {
    var progress = new ScrubProgress(before, connection.timeout(), Clock.SYSTEM.nowMs());
    long printAtMs = Clock.SYSTEM.nowMs();
    while (true) {
      List<Node> followed = brokers.stream().filter(it -> progress.follows(it.id())).toList();
      Partial<List<BrokerDamage>> reports = connection.await(admin.describe(followed));
      long nowMs = Clock.SYSTEM.nowMs();
      if (progress.onReports(reports, nowMs)) {
        return progress.reports();
      }
      if (!connection.json() && nowMs >= printAtMs) {
        connection.out().println(new ScrubReport(progress.reports().value()).progress());
        connection.out().flush();
        printAtMs = nowMs + PROGRESS_EVERY_MS;
      }
      Thread.sleep(POLL_MS);
    }
  }
}
