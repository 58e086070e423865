package io.gofka.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lets people who know Kafka's own tools write what they are used to, such as {@code topics
 * --create --topic orders}: turns it into the words of this command line.
 */
final class KafkaHabits {
  private static final String VALUE = "{}";

  /** In each command, what stands for an option. */
  private static final Map<String, Map<String, List<String>>> WORDS =
      Map.of(
          "topics", Map.of("--topic", List.of(VALUE)),
          "groups",
              Map.of(
                  "--group", List.of(VALUE),
                  "--all-groups", List.of(),
                  "--to-earliest", List.of("--to", "earliest"),
                  "--to-latest", List.of("--to", "latest"),
                  "--to-datetime", List.of("--to", VALUE),
                  "--to-offset", List.of("--to", VALUE),
                  "--execute", List.of("--yes")),
          "transactions", Map.of("--transactional-id", List.of(VALUE)),
          "configs",
              Map.of(
                  "--describe", List.of(),
                  "--alter", List.of(),
                  "--entity-type", List.of(VALUE),
                  "--entity-name", List.of(VALUE),
                  "--topic", List.of("topic", VALUE),
                  "--group", List.of("group", VALUE),
                  "--broker", List.of("broker", VALUE),
                  "--add-config", List.of(VALUE),
                  "--delete-config", List.of(VALUE)),
          "consume",
              Map.of(
                  "--topic", List.of(VALUE),
                  "--from-beginning", List.of("--from", "earliest", "--follow"),
                  "--offset", List.of("--from", VALUE, "--follow"),
                  "--max-messages", List.of("--limit", VALUE)),
          "produce",
              Map.of(
                  "--topic",
                  List.of(VALUE),
                  "--compression-codec",
                  List.of("--compression", VALUE)),
          "perf",
              Map.of(
                  "--topic", List.of(VALUE),
                  "--num-records", List.of("--records", VALUE),
                  "--messages", List.of("--records", VALUE),
                  "--record-size", List.of("--size", VALUE),
                  "--throughput", List.of("--rate", VALUE)));

  /** In each command, the options that say what to do. Here, that is the second word. */
  private static final Map<String, Map<String, String>> ACTIONS =
      Map.of(
          "topics",
              Map.of(
                  "--list", "list",
                  "--describe", "describe",
                  "--create", "create",
                  "--delete", "delete",
                  "--alter", "add-partitions"),
          "groups",
              Map.of(
                  "--list", "list",
                  "--describe", "describe",
                  "--delete", "delete",
                  "--reset-offsets", "reset"),
          "configs", Map.of("--add-config", "set", "--delete-config", "unset"));

  private KafkaHabits() {}

  static List<String> translate(List<String> words) {
    if (words.isEmpty() || !WORDS.containsKey(words.get(0))) {
      return words;
    }
    String command = words.get(0);
    Map<String, List<String>> rules = WORDS.get(command);
    List<String> translated = new ArrayList<>(List.of(command));
    for (int i = 1; i < words.size(); i++) {
      int equals = words.get(i).startsWith("--") ? words.get(i).indexOf('=') : -1;
      String option = equals < 0 ? words.get(i) : words.get(i).substring(0, equals);
      action(command, option).ifPresent(action -> addAction(translated, action));
      List<String> rule = rules.get(option);
      if (rule == null) {
        if (action(command, option).isEmpty()) {
          translated.add(words.get(i));
        }
      } else if (!rule.contains(VALUE)) {
        translated.addAll(rule);
      } else if (equals >= 0 || i + 1 < words.size()) {
        String value = equals < 0 ? words.get(++i) : words.get(i).substring(equals + 1);
        rule.forEach(word -> addWord(translated, word, value, option));
      } else {
        translated.add(option);
      }
    }
    return onlyShow(words, translated);
  }

  private static Optional<String> action(String command, String option) {
    return Optional.ofNullable(ACTIONS.getOrDefault(command, Map.of()).get(option));
  }

  private static void addAction(List<String> translated, String action) {
    if (!translated.contains(action)) {
      translated.add(1, action);
    }
  }

  /** Several settings are separated by commas, which may also stand within square brackets. */
  private static void addWord(List<String> translated, String word, String value, String option) {
    if (!word.equals(VALUE)) {
      translated.add(word);
    } else if (option.endsWith("-config")) {
      for (String setting : value.split(",(?![^\\[]*])", -1)) {
        translated.add(setting.replaceFirst("=\\[(.*)]$", "=$1"));
      }
    } else {
      translated.add(value);
    }
  }

  /** Kafka's tool changes no offset unless it is told to. */
  private static List<String> onlyShow(List<String> words, List<String> translated) {
    if (words.contains("--reset-offsets")
        && !words.contains("--execute")
        && !words.contains("--dry-run")) {
      translated.add("--dry-run");
    }
    return List.copyOf(translated);
  }
}
