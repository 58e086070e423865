package io.gofka.node.config.file;

import io.gofka.node.config.Mistake;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.node.config.NodeKeys;
import io.gofka.node.config.Origin;
import io.gofka.platform.config.BrokerConfigs;
import io.gofka.platform.config.ConfigKey;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds mistakes that a YAML parser reports badly: a missing space after a colon, and wrong
 * indentation. Such a line is often valid YAML with another meaning, or makes the parser fail at a
 * later line.
 */
final class YamlLayout {
  private static final Pattern SETTING =
      Pattern.compile("(?<indent>[ \\t]*)(?<name>[A-Za-z][\\w.-]*)[ \\t]*(?<sign>[:=])(?<rest>.*)");

  /** A plain value must not begin with one of these characters. */
  private static final String NEED_QUOTES = "@`%*";

  private static final int MAX_MISTAKES = 10_000;

  private final String file;
  private final List<String> lines = new ArrayList<>();
  private final List<Mistake> mistakes = new ArrayList<>();

  /** A setting with its indentation. */
  private record Entry(String name, int indent, int line, boolean hasValue) {}

  YamlLayout(String text, String file) {
    this.file = file;
    Set<String> names = names();
    for (String line : text.split("\\r\\n|\\r|\\n", -1)) {
      lines.add(mended(line, names));
    }
  }

  /** Names of settings, with and without the sections above them. */
  private static Set<String> names() {
    Set<String> names = new HashSet<>();
    NodeKeys.ALL.forEach(key -> addWithoutSections(key.name(), names));
    for (ConfigKey<?> key : BrokerConfigs.KEYS.keys()) {
      addWithoutSections(NodeConfigReader.KAFKA + key.name(), names);
    }
    return names;
  }

  private static void addWithoutSections(String key, Set<String> names) {
    names.add(key);
    for (int dot = key.indexOf('.'); dot >= 0; dot = key.indexOf('.', dot + 1)) {
      names.add(key.substring(dot + 1));
    }
  }

  private String mended(String line, Set<String> names) {
    Matcher setting = SETTING.matcher(line);
    if (!setting.matches() || !names.contains(setting.group("name"))) {
      return line;
    }
    String rest = setting.group("rest");
    boolean colon = setting.group("sign").equals(":");
    if (colon && (rest.isEmpty() || Character.isWhitespace(rest.charAt(0)))) {
      return line;
    }
    String right = setting.group("name") + ": " + rest.strip();
    String lacks = colon ? "lacks the space after its colon" : "lacks a colon and a space";
    if (mistakes.size() < MAX_MISTAKES) {
      mistakes.add(
          Mistake.isSecret(setting.group("name"))
              ? wrong(lines.size(), setting.group("name"), lacks)
              : wrong(lines.size(), line.strip(), lacks + "; write " + right));
    }
    return setting.group("indent") + right;
  }

  /** Settings without a colon and a space. */
  List<Mistake> mistakes() {
    return mistakes;
  }

  /** The text with the missing colons and spaces added, to find further mistakes. */
  String mended() {
    return String.join("\n", lines);
  }

  /** The first value with missing quotation marks. */
  Optional<Mistake> wrongQuotation() {
    for (int i = 0; i < lines.size(); i++) {
      Matcher setting = SETTING.matcher(lines.get(i));
      String value = setting.matches() ? setting.group("rest").strip() : "";
      if (value.isEmpty()) {
        continue;
      }
      char first = value.charAt(0);
      if ((first == '"' || first == '\'') && value.indexOf(first, 1) < 0) {
        return Optional.of(
            wrong(i, setting.group("name"), "lacks the " + first + " at the end of its value"));
      }
      if (NEED_QUOTES.indexOf(first) >= 0) {
        String problem = "needs quotation marks around its value, which begins with " + first;
        return Optional.of(wrong(i, setting.group("name"), problem));
      }
    }
    return Optional.empty();
  }

  /** The first line with wrong indentation, in a text that isn't valid YAML. */
  Optional<Mistake> wrongIndentation() {
    Deque<Entry> open = new ArrayDeque<>();
    for (int i = 0; i < lines.size(); i++) {
      Matcher setting = SETTING.matcher(lines.get(i));
      if (!setting.matches() || setting.group("sign").equals("=")) {
        continue;
      }
      String indent = setting.group("indent");
      String name = setting.group("name");
      if (indent.contains("\t")) {
        return Optional.of(wrong(i, name, "is indented by a tab; use spaces"));
      }
      String rest = setting.group("rest").strip();
      Entry entry =
          new Entry(name, indent.length(), i + 1, !rest.isEmpty() && !rest.startsWith("#"));
      Entry neighbour = open.peek();
      boolean left = false;
      while (!open.isEmpty() && open.peek().indent > entry.indent) {
        neighbour = open.pop();
        left = true;
      }
      boolean below = !open.isEmpty() && open.peek().indent < entry.indent;
      if (left ? below || open.isEmpty() : below && neighbour.hasValue) {
        return Optional.of(wrong(i, name, columns(entry, neighbour)));
      }
      if (!below && !open.isEmpty()) {
        open.pop();
      }
      open.push(entry);
    }
    return Optional.empty();
  }

  private static String columns(Entry entry, Entry neighbour) {
    return String.format(
        Locale.ROOT,
        "has an indentation of %d, but needs %d to line up with '%s' in line %d",
        entry.indent,
        neighbour.indent,
        neighbour.name,
        neighbour.line);
  }

  private Mistake wrong(int index, String name, String problem) {
    Origin where = new Origin.Line(file, index + 1);
    return new Mistake(where, name, "", name + " " + problem);
  }
}
