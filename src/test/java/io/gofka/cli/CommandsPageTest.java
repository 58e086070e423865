package io.gofka.cli;

import static io.gofka.docs.MarkdownTable.code;
import static io.gofka.docs.MarkdownTable.prose;

import io.gofka.docs.GeneratedPage;
import io.gofka.docs.MarkdownTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Holds docs/commands.md against the code. {@code -Dgofka.rewrite=true} writes it anew. */
class CommandsPageTest {
  private static final String HEADING =
      """
      # Commands and options

      This page is generated from the code, and has the same texts as `--help`. [Command line](command-line.md) shows common tasks.
      """;

  /** What a help text quotes for the shell, unlike an apostrophe. */
  private static final Pattern QUOTED = Pattern.compile("(?<!\\w)'[^']+'(?!\\w)");

  private final List<CommandSpec> commands =
      HelpTextsTest.commands().stream()
          .map(CommandLine::getCommandSpec)
          .distinct()
          .filter(command -> !command.usageMessage().hidden())
          .filter(command -> !command.qualifiedName().matches("gofka .+ help"))
          .toList();

  private record Row(String usage, String meaning) {}

  @Test
  void pageHasEveryCommandAndOption() throws IOException {
    // Options that many commands share are listed once.
    Map<String, List<Row>> shared = new TreeMap<>();
    shared.put("Connection", rows(command("gofka users list")));
    shared.put(
        "Registry",
        rows(command("gofka consume")).stream()
            .filter(row -> row.usage().startsWith("`--registry"))
            .toList());
    StringBuilder page = new StringBuilder(HEADING);
    commands.forEach(command -> describe(command, shared, page));
    shared.forEach((name, rows) -> page.append("\n## " + name + " options\n" + table(rows)));
    GeneratedPage.assertCurrent(Path.of("docs/commands.md"), page);
  }

  private CommandSpec command(String name) {
    return commands.stream()
        .filter(each -> each.qualifiedName().equals(name))
        .findAny()
        .orElseThrow();
  }

  private void describe(CommandSpec command, Map<String, List<Row>> shared, StringBuilder page) {
    boolean nested = command.parent() != null && command.parent().parent() != null;
    page.append(nested ? "\n### " : "\n## ").append(command.qualifiedName()).append("\n\n");
    page.append(text(command.usageMessage().description())).append('\n');
    for (String alias : command.aliases()) {
      page.append("Its other name is " + code(alias) + ".\n");
    }
    List<Row> own = new ArrayList<>(rows(command));
    List<String> links = new ArrayList<>();
    shared.forEach(
        (name, rows) -> {
          if (own.containsAll(rows)) {
            own.removeAll(rows);
            links.add("[%1$s options](#%1$s-options)".formatted(name.toLowerCase(Locale.ROOT)));
          }
        });
    page.append(table(own));
    if (!links.isEmpty()) {
      page.append("\nTakes the " + String.join(" and the ", links) + ".\n");
    }
    String subcommands =
        commands.stream()
            .filter(each -> command.equals(each.parent()))
            .map(each -> "[" + each.name() + "](#" + each.qualifiedName().replace(' ', '-') + ")")
            .collect(Collectors.joining(", "));
    if (!subcommands.isEmpty()) {
      page.append("\nSubcommands: " + subcommands + ".\n");
    }
    String footer = String.join("\n", command.usageMessage().footer()).replace("%%", "%").strip();
    if (!footer.isEmpty()) {
      page.append("\n```text\n" + footer + "\n```\n");
    }
  }

  private static List<Row> rows(CommandSpec command) {
    return Stream.<ArgSpec>concat(
            command.positionalParameters().stream(),
            command.options().stream().filter(option -> !option.usageHelp()))
        .filter(argument -> !argument.hidden())
        .map(argument -> new Row(usage(argument), text(argument.description())))
        .toList();
  }

  private static String usage(ArgSpec argument) {
    String value = argument.paramLabel() + (argument.isMultiValue() ? "…" : "");
    if (!(argument instanceof OptionSpec option)) {
      return code(argument.arity().min() == 0 ? "[" + value + "]" : value);
    }
    String names =
        String.join("`, `", option.names()).replace("--", option.negatable() ? "--[no-]" : "--");
    return code(option.arity().max() == 0 ? names : names + " " + value)
        + (option.required() ? " (required)" : "");
  }

  private static String text(String[] lines) {
    String text = String.join(" ", lines).replace("%%", "%");
    StringBuilder markdown = new StringBuilder();
    int end = 0;
    for (MatchResult quoted : QUOTED.matcher(text).results().toList()) {
      markdown.append(prose(text.substring(end, quoted.start()))).append(code(quoted.group()));
      end = quoted.end();
    }
    return markdown.append(prose(text.substring(end))).toString();
  }

  private static String table(List<Row> rows) {
    MarkdownTable table = new MarkdownTable("Argument", "Meaning");
    rows.forEach(row -> table.row(row.usage(), row.meaning()));
    return rows.isEmpty() ? "" : "\n" + table;
  }
}
