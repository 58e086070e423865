package io.gofka.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.Column.Overflow;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Lists the commands in {@code gofka --help} by task. */
final class CommandGroups {
  private static final int NAME_WIDTH = 16;
  private static final int INDENT = 2;

  private static final List<String> GROUPS =
      List.of(
          "Start a cluster: server dev demo",
          "Topics and records: topics produce consume records schemas configs",
          "Applications: groups transactions streams connectors",
          "Look after a cluster: cluster brokers dashboard doctor perf chaos kubernetes",
          "Keep a cluster in a file: export diff apply",
          "Access: users user-groups acls quotas certs",
          "Copies and repairs: mirror backup tiered scrub set-aside metadata",
          "Choose a cluster and log in: profiles login logout");

  private CommandGroups() {}

  static void addTo(CommandLine root) {
    Map<String, CommandLine.IHelpSectionRenderer> sections = root.getHelpSectionMap();
    sections.remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
    sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroups::text);
  }

  private static String text(Help help) {
    Map<String, Help> left = new LinkedHashMap<>(help.subcommands());
    StringBuilder text = new StringBuilder();
    for (String group : GROUPS) {
      String[] parts = group.split(": ", 2);
      text.append(section(help, parts[0], List.of(parts[1].split(" ", -1)), left));
    }
    return text + section(help, "Other commands", List.copyOf(left.keySet()), left);
  }

  private static String section(
      Help help, String heading, List<String> names, Map<String, Help> left) {
    int width = help.commandSpec().usageMessage().width();
    TextTable table =
        TextTable.forColumns(
            help.colorScheme(),
            new Column(NAME_WIDTH, INDENT, Overflow.SPAN),
            new Column(width - NAME_WIDTH, 0, Overflow.WRAP));
    for (String name : names) {
      String summary = left.remove(name).commandSpec().usageMessage().description()[0];
      table.addRowValues(help.colorScheme().commandText(name), help.colorScheme().text(summary));
    }
    return "%n%s:%n%s".formatted(heading, table);
  }
}
