package io.gofka.cli.scrub;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.Listing;
import io.gofka.cli.PlanOptions;
import io.gofka.cli.topic.TopicLookup;
import io.gofka.client.Gofka;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.scrub.BrokerDamage;
import io.gofka.tools.scrub.ScrubAdmin;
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
      "  gofka scrub --status",
      "  gofka scrub orders --give-up"
    })
public final class ScrubCommand implements Callable<Integer> {
  public static final String SUMMARY = "Verify the records on all disks, and repair damage.";

  @Mixin private ClientConnection connection;

  @Parameters(paramLabel = "TOPIC", arity = "0..1", description = "Only this topic.")
  private String topic;

  @Option(
      names = "--status",
      description =
          "Begin no scrub. Show the known damage, and each broker's counts since its start.")
  private boolean status;

  @Option(
      names = "--give-up",
      description =
          "After the scrub, name the offsets of which no replica has a good copy, and"
              + " remove them. Asks first. All replicas must run.")
  private boolean giveUp;

  @Mixin private PlanOptions plan;

  @Override
  public Integer call() {
    if (giveUp && status) {
      throw connection.mistake("--give-up can't be used with --status");
    }
    if (!giveUp && !plan.asks()) {
      throw connection.mistake("--yes and --dry-run need --give-up");
    }
    return connection.use(this::scrub);
  }

  private int scrub(Gofka kafka) throws InterruptedException {
    Optional<String> name = Optional.ofNullable(topic);
    name.ifPresent(it -> TopicLookup.find(connection, kafka, it));
    var admin = new ScrubAdmin(Tools.of(kafka), name);
    var run = ScrubRun.of(connection, admin);
    if (giveUp) {
      return new GiveUp(connection, plan, run, kafka).carryOut();
    }
    List<BrokerDamage> brokers =
        status
            ? connection.awaitKnown(admin.describe(run.brokers()))
            : connection.known(run.scrub());
    var report = new ScrubReport(brokers);
    new Listing<>("brokers", brokers, ScrubReport::broker)
        .print(connection, (all, out) -> report.print(connection));
    return report.exitCode(connection);
  }
}
