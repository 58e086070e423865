package io.gofka.cli.topic;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.HelpCommand;
import io.gofka.cli.PlanOptions;
import io.gofka.cli.text.PositionText;
import io.gofka.cli.text.Sentences;
import io.gofka.client.GofkaException;
import io.gofka.client.Plan;
import io.gofka.client.Position;
import io.gofka.common.SettingValues;
import io.gofka.common.StateTopics;
import io.gofka.common.Units;
import io.gofka.tools.admin.Tools;
import java.io.PrintWriter;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka records}: the room for {@code records delete} and {@code records send-back}. */
@Command(
    name = "records",
    description = RecordsCommand.SUMMARY,
    abbreviateSynopsis = true,
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {RecordsCommand.Delete.class, SendBack.class, HelpCommand.class})
public final class RecordsCommand implements Callable<Integer> {
  public static final String SUMMARY = "Delete old records, or send dead letters back.";

  @Mixin private ClientConnection connection;

  @Override
  public Integer call() {
    throw connection.mistake(
        "Give a subcommand, for instance 'gofka records delete orders --before 1d'");
  }

  /** {@code gofka records delete}. */
  @Command(
      name = "delete",
      description = "Delete the records of a topic that lie before a position, after asking.",
      abbreviateSynopsis = true,
      footer = {
        "",
        "Example, which keeps the last day:",
        "  gofka records delete orders --before 1d"
      })
  static final class Delete implements Callable<Integer> {
    @Mixin private ClientConnection connection;
    @Mixin private PlanOptions options;

    @Parameters(paramLabel = "TOPIC", description = "Name of the topic.")
    private String topic;

    @Option(
        names = "--before",
        paramLabel = "POSITION",
        required = true,
        description = "The first record to keep: " + PositionText.FORMS + ".")
    private String before;

    @Option(
        names = "--partition",
        paramLabel = "N",
        split = ",",
        description = "Only in these partitions.")
    private List<Integer> partitions = List.of();

    @Override
    public Integer call() {
      Position position = connection.position("--before", before);
      return connection.use(
          kafka -> {
            int count = TopicLookup.find(connection, kafka, topic).partitions().size();
            if (partitions.stream().anyMatch(partition -> partition < 0 || partition >= count)) {
              throw connection.mistake("--partition takes 0 to " + (count - 1) + " for this topic");
            }
            ProtectionWarnings.give(
                connection, options, Tools.of(kafka), List.of(topic), RecordRefusal.HOW);
            var plan =
                Tools.of(kafka).topics().planDeleteRecords(topic, Set.copyOf(partitions), position);
            try {
              return options.carryOut(connection, List.of(connection.await(plan)), this::print);
            } catch (GofkaException refused) {
              String cause =
                  RecordRefusal.cause(connection, Tools.of(kafka), topic, refused)
                      .orElseThrow(() -> refused);
              return connection.fail(new CommandError(connection.error(refused).code(), cause));
            }
          });
    }

    private void print(List<Plan> plans, PrintWriter out) {
      String kept =
          Units.durationMs(before)
              .map(ms -> " It keeps the last " + SettingValues.inWords("age.ms", "" + ms) + ".")
              .orElse("");
      String state =
          StateTopics.contents(topic).map(it -> " This topic holds the " + it + ".").orElse("");
      out.println(Sentences.begin(plans.get(0) + ".") + kept + state);
    }
  }
}
