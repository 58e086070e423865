package io.gofka.cli.tiered;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.HelpCommand;
import io.gofka.tools.tiered.TieredTopic;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code gofka tiered}: the bucket and all tiered topics, or the partitions of one. */
@Command(
    name = "tiered",
    description = TieredCommand.SUMMARY,
    abbreviateSynopsis = true,
    subcommands = {VerifyTopic.class, RestoreTopic.class, ClaimCommand.class, HelpCommand.class},
    footer = {"", "Examples:", "  gofka tiered clicks", "  gofka tiered restore clicks"})
public final class TieredCommand implements Callable<Integer> {
  public static final String SUMMARY = "Show, verify and restore topics in tiered storage.";

  @Mixin private ClientConnection connection;

  @Parameters(
      paramLabel = "TOPIC",
      arity = "0..1",
      description = "Show the partitions of this topic.")
  private String topic;

  @Override
  public Integer call() {
    return connection.ask(
        tools -> tools.askBrokers(TieredTopic.describing(topic)),
        answers -> {
          TierReport report = new TierReport(answers);
          if (report.hasProblem()) {
            connection.noteProblem();
          }
          if (connection.json()) {
            connection.out().println(report.json().encodePrettily());
          } else {
            report.print(connection.out(), topic != null);
          }
        });
  }
}
