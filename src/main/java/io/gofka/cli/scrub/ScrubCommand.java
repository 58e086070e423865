package io.gofka.cli.scrub;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.Listing;
import io.gofka.cli.topic.TopicLookup;
import io.gofka.client.admin.Partial;
import io.gofka.common.Clock;
import io.gofka.tools.admin.ClusterDescription.Node;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.scrub.BrokerDamage;
import io.gofka.tools.scrub.ScrubAdmin;
import io.gofka.tools.scrub.ScrubProgress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka scrub}. */
@Command(
    name = "scrub",
    description = ScrubCommand.SUMMARY,
    abbreviateSynopsis = true,
    footer = {
      "",
      "Each broker reads its replicas at full speed, and replaces damaged records with",
      "good copies from other replicas. The brokers go on after Ctrl-C. The exit code",
      "is 1 if records stay damaged, or if a broker or a replica can't be checked.",
      "",
      "Examples:",
      "  gofka scrub orders",
      "  gofka scrub --status"
    })
public final class ScrubCommand implements Callable<Integer> {
  public static final String SUMMARY = "Verify the records on all disks, and repair damage.";

  private static final long POLL_MS = 250;
  private static final long PROGRESS_EVERY_MS = 5_000;

  @Mixin private ClientConnection connection;

  @Parameters(paramLabel = "TOPIC", arity = "0..1", description = "Only this topic.")
  private String topic;

  @Option(
      names = "--status",
      description =
          "Begin no scrub. Show the known damage, and each broker's counts since its start.")
  private boolean status;

  @Override
  public Integer call() {
    return connection.use(
        kafka -> {
          if (topic != null) {
            TopicLookup.find(connection, kafka, topic);
          }
          var admin = new ScrubAdmin(Tools.of(kafka), Optional.ofNullable(topic));
          List<BrokerDamage> brokers =
              status ? connection.awaitKnown(admin.describe()) : connection.known(scrub(admin));
          var report = new ScrubReport(brokers);
          new Listing<>("brokers", brokers, ScrubReport::json)
              .print(connection, (all, out) -> report.print(connection));
          return connection.isComplete() && !report.hasProblems() ? 0 : 1;
        });
  }

  private Partial<List<BrokerDamage>> scrub(ScrubAdmin admin) throws InterruptedException {
    List<Node> brokers = connection.await(admin.tools().nodes().brokers());
    var progress =
        new ScrubProgress(
            connection.await(admin.begin(brokers)), connection.timeout(), Clock.SYSTEM.nowMs());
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
