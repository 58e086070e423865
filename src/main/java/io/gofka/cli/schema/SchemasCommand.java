package io.gofka.cli.schema;

import static io.gofka.cli.schema.RegistryOptions.await;

import io.gofka.cli.HelpCommand;
import io.gofka.cli.Listing;
import io.gofka.cli.text.TextTable;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.schema.Registry;
import io.gofka.schema.Version;
import io.gofka.tools.schema.Difference;
import io.gofka.tools.schema.SchemaText;
import io.gofka.tools.schema.Subjects;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka schemas}, and its commands that read. */
@Command(
    name = "schemas",
    description = SchemasCommand.SUMMARY,
    subcommands = {
      SchemasCommand.ListSubjects.class,
      SchemasCommand.Show.class,
      SchemasCommand.Compare.class,
      SchemaFile.Check.class,
      SchemaFile.Register.class,
      SchemaChanges.Configure.class,
      SchemaChanges.TakeOver.class,
      SchemaChanges.Delete.class,
      HelpCommand.class
    },
    footer = {
      "",
      "Examples:",
      "  gofka schemas register orders-value order.avsc",
      "  gofka schemas check orders-value order.avsc      fails if it is incompatible",
      "  gofka schemas compare orders-value 1 3",
      "  gofka schemas set orders-value --compatibility FULL"
    })
public final class SchemasCommand extends SchemaAction {
  public static final String SUMMARY = "List, show, register, compare and check schemas.";

  @Option(names = "--names", description = "Print only the names of the subjects.")
  @SuppressWarnings("unused") // Its value is read by its name.
  private boolean names;

  @Override
  int run(Registry registry) {
    return list(this, registry, "");
  }

  private static int list(SchemaAction action, Registry registry, String prefix) {
    var connection = action.connection;
    if (connection.option("--names").isPresent()) {
      List<String> all = await(registry.subjects(prefix, false));
      return new Listing<>("subjects", all, name -> JsonObject.of("subject", name))
          .printNames(connection, Stream::of);
    }
    var rows = await(registry.all(prefix, false, true)).stream().map(Subjects.Row::of).toList();
    return new Listing<>("subjects", rows, RecordJson::of)
        .printTable(
            connection,
            SchemasCommand::table,
            "No subject is found. Add one with 'gofka schemas register SUBJECT FILE'.");
  }

  private static void table(List<Subjects.Row> rows, PrintWriter out) {
    TextTable table = new TextTable("SUBJECT", "TYPE", "VERSION", "ID").numbers("VERSION", "ID");
    rows.forEach(row -> table.add(row.subject(), row.type(), row.version(), row.id()));
    table.print(out);
  }

  @Command(name = "list", description = "List the subjects with their latest versions.")
  static final class ListSubjects extends SchemaAction {
    @Parameters(
        paramLabel = "PREFIX",
        arity = "0..1",
        description = "Only subjects that begin with this.")
    private String prefix = "";

    @Option(names = "--names", description = "Print only the names of the subjects.")
    @SuppressWarnings("unused") // Its value is read by its name.
    private boolean names;

    @Override
    int run(Registry registry) {
      return list(this, registry, prefix);
    }
  }

  @Command(name = "show", aliases = "describe", description = "Show a version of a subject.")
  static final class Show extends SchemaAction {
    @Parameters(index = "0", paramLabel = "SUBJECT", description = "Such as orders-value.")
    private String subject;

    @Parameters(
        index = "1",
        paramLabel = "VERSION",
        arity = "0..1",
        description = "Default: the latest.")
    private Integer version;

    @Option(names = "--text", description = "Print only the schema, as for a file.")
    private boolean onlyText;

    @Override
    int run(Registry registry) {
      Version shown =
          await(Subjects.version(registry, subject, given(version).orElse(Version.LATEST)));
      String text = SchemaText.formatted(shown.schema());
      if (onlyText) {
        connection.printDocument(text, JsonObject.of("text", text));
        return 0;
      }
      Subjects.Details details = await(Subjects.details(registry, shown));
      List<String> out = new ArrayList<>();
      fact(out, "Subject", subject);
      fact(
          out,
          "Version",
          shown.version() + (details.versions().contains(shown.version()) ? "" : ", deleted"));
      fact(out, "Id", shown.id());
      fact(out, "Type", shown.schema().type());
      fact(out, "Versions", details.versions().toString().replaceAll("[\\[\\]]", ""));
      fact(out, "Compatibility", details.settings().compatibility());
      fact(out, "Mode", details.settings().mode());
      shown
          .schema()
          .references()
          .forEach(
              it -> fact(out, "Refers to", it.name() + "=" + it.subject() + ":" + it.version()));
      details.referencedBy().forEach(it -> fact(out, "Used by", it.subject() + ":" + it.version()));
      if (details.referrers() > details.referencedBy().size()) {
        fact(out, "Used by", details.referrers() + " schemas in all");
      }
      out.add("");
      out.addAll(text.lines().toList());
      return print(out, details);
    }

    private static void fact(List<String> out, String name, Object value) {
      out.add("%-15s%s".formatted(name + ":", value));
    }
  }

  @Command(name = "compare", aliases = "diff", description = "Show how two versions differ.")
  static final class Compare extends SchemaAction {
    private record Compared(String subject, int from, int to, List<String> difference) {}

    @Parameters(index = "0", paramLabel = "SUBJECT", description = "Such as orders-value.")
    private String subject;

    @Parameters(
        index = "1",
        paramLabel = "FROM",
        arity = "0..1",
        description = "The older version. Default: the version before the latest.")
    private Integer from;

    @Parameters(
        index = "2",
        paramLabel = "TO",
        arity = "0..1",
        description = "The newer version. Default: the latest.")
    private Integer to;

    @Override
    int run(Registry registry) {
      Version next = await(Subjects.version(registry, subject, given(to).orElse(Version.LATEST)));
      List<Integer> all = from == null ? await(registry.versions(subject, false)) : List.of(from);
      Version old =
          await(Subjects.version(registry, subject, all.get(Math.max(0, all.size() - 2))));
      List<String> lines = Difference.of(old.schema(), next.schema());
      List<String> text = new ArrayList<>();
      if (old.version() == next.version() && from == null) {
        text.add(subject + " has only one version.");
      } else {
        text.add("--- version " + old.version());
        text.add("+++ version " + next.version());
        text.addAll(lines.isEmpty() ? List.of("They are the same.") : lines);
      }
      return print(text, new Compared(subject, old.version(), next.version(), lines));
    }
  }
}
