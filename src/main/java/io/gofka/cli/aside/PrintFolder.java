package io.gofka.cli.aside;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.consume.OutputOptions;
import io.gofka.cli.consume.SchemaNotes;
import io.gofka.cli.record.FormatOptions;
import io.gofka.cli.schema.RegistryOptions;
import io.gofka.common.Clock;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.aside.BrokerFolder;
import io.gofka.tools.aside.FolderRecords;
import io.gofka.tools.aside.Outcome;
import io.gofka.tools.aside.SetAsideAdmin;
import io.gofka.tools.inspect.RecordDecoder;
import io.gofka.tools.inspect.RecordSchemas;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka set-aside print}. */
@Command(
    name = "print",
    description = "Print the records of a set-aside folder, as 'gofka consume' does.",
    abbreviateSynopsis = true,
    footer = {
      "",
      "Damaged parts are named and left out, and the exit code is then 1.",
      "",
      "Examples:",
      "  gofka set-aside print FOLDER --details",
      "  gofka set-aside print FOLDER --json --include open"
    })
final class PrintFolder implements Callable<Integer> {
  @Mixin private ClientConnection connection;
  @Mixin private FolderChoice choice;
  @Mixin private FormatOptions formats;
  @Mixin private OutputOptions output;
  @Mixin private RegistryOptions registry;

  @Parameters(paramLabel = "FOLDER", description = "A name that 'gofka set-aside' lists.")
  private String name;

  @Option(names = "--from", paramLabel = "OFFSET", description = "The first offset to print.")
  private long from;

  @Option(
      names = "--to",
      paramLabel = "OFFSET",
      description = "The first offset that isn't printed.")
  private long to = Long.MAX_VALUE;

  @Option(
      names = "--include",
      paramLabel = "KIND",
      split = ",",
      description =
          "Also print these transactions: aborted, or open for transactions whose end isn't in the folder.")
  private List<String> included = List.of();

  private Tools tools;

  @Override
  public Integer call() {
    if (from < 0 || to < from) {
      throw connection.mistake("--from takes an offset from 0, and --to no lower offset");
    }
    registry.check(connection);
    var schemas =
        new RecordSchemas(
            () -> registry.find(connection, tools), Clock.SYSTEM, connection.timeout().toMillis());
    var decoder = new RecordDecoder(formats.key(), formats.value()).with(schemas);
    var printer =
        new FolderPrinter(
            connection,
            connection.checked(() -> output.printer(connection, formats, decoder)),
            new SchemaNotes(decoder, !output.namesSchemas(connection), connection.err()::println),
            outcomes());
    return connection.use(
        kafka -> {
          tools = Tools.of(kafka);
          return print(new SetAsideAdmin(tools), printer);
        });
  }

  private Set<Outcome> outcomes() {
    Set<Outcome> outcomes = EnumSet.of(Outcome.COMMITTED);
    for (String kind : included) {
      switch (kind) {
        case "open" -> outcomes.add(Outcome.OPEN);
        case "aborted" -> outcomes.add(Outcome.ABORTED);
        default -> throw connection.mistake("--include takes open or aborted; not '" + kind + "'");
      }
    }
    return outcomes;
  }

  private int print(SetAsideAdmin admin, FolderPrinter printer) {
    BrokerFolder folder = choice.named(connection, admin, List.of(name)).get(0);
    var records =
        new FolderRecords(
            folder, page -> connection.await(admin.read(folder.brokerId(), page)), printer);
    try {
      return printer.print(records, from, to);
    } catch (IOException failure) {
      return connection.failToWrite(failure);
    }
  }
}
