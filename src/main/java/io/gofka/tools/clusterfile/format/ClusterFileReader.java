package io.gofka.tools.clusterfile.format;

import io.gofka.client.value.TopicNames;
import io.gofka.common.SettingValues;
import io.gofka.tools.clusterfile.ClusterFile;
import io.gofka.tools.clusterfile.ClusterFile.Topic;
import io.gofka.tools.clusterfile.ClusterFileException;
import io.gofka.tools.clusterfile.Kind;
import io.gofka.tools.clusterfile.ManagedElsewhere;
import io.gofka.tools.clusterfile.Ownership;
import io.gofka.tools.clusterfile.Problem;
import io.gofka.tools.clusterfile.Settings;
import io.gofka.tools.clusterfile.format.YamlValue.Fields;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Reads a cluster file, and checks all that can be checked without a cluster. */
public final class ClusterFileReader {
  static final String SETTINGS = "settings";

  static final List<String> SECTIONS =
      Stream.concat(Kind.sections().stream(), Stream.of("registry", "owns")).toList();
  static final List<String> TOPIC_KEYS = List.of("partitions", "replicas", SETTINGS);

  /** Sections with this prefix only hold anchors. */
  private static final String EXTENSION = "x-";

  private ClusterFileReader() {}

  /**
   * @throws ClusterFileException with all mistakes
   */
  public static ClusterFile read(Path file) {
    String text;
    try {
      text = YamlText.read(file);
    } catch (IllegalArgumentException unreadable) {
      throw new ClusterFileException(
          file.toString(), List.of(new Problem(Problem.NO_LINE, unreadable.getMessage())));
    }
    return read(file, text);
  }

  /**
   * The same for a text that the caller has.
   *
   * @param file is named in messages, and files of schemas are looked for beside it
   */
  public static ClusterFile read(Path file, String text) {
    List<Problem> problems = new ArrayList<>();
    Expansion expansion = new Expansion(text.length());
    Optional<ClusterFile> read;
    try {
      read =
          YamlText.document(text, problems)
              .map(root -> sections(file, text, YamlValue.root(root, problems, expansion)));
    } catch (Expansion.TooLarge tooLarge) {
      throw new ClusterFileException(
          file.toString(), List.of(new Problem(tooLarge.line, tooLarge.getMessage())));
    }
    if (!problems.isEmpty()) {
      throw new ClusterFileException(file.toString(), problems);
    }
    return read.orElseThrow();
  }

  private static ClusterFile sections(Path file, String text, YamlValue root) {
    Fields sections = new Fields(root.entries());
    sections
        .entries()
        .forEach(
            (name, value) -> {
              if (!SECTIONS.contains(name) && !name.startsWith(EXTENSION)) {
                value.refuseAsUnknown(SECTIONS);
              }
            });
    return new ClusterFile(
        file.toString(),
        text.replace("\r\n", "\n"),
        sections.get("owns").map(ClusterFileReader::owns).orElse(Ownership.NOTHING),
        topics(sections.map("topics")),
        groups(sections.map("groups")),
        AccessSections.users(sections.map("users")),
        AccessSections.userGroups(sections.map("user-groups")),
        AccessSections.acls(sections.items("acls")),
        AccessSections.quotas(sections.items("quotas")),
        sections.get("registry").map(SchemaSections::registry).orElse(Settings.NONE),
        SchemaSections.subjects(sections.map("schemas"), file),
        ConnectorSection.read(sections.map("connectors")));
  }

  private static Ownership owns(YamlValue section) {
    Fields kinds = section.fields(Kind.sections());
    Map<Kind, List<String>> patterns = new EnumMap<>(Kind.class);
    for (Kind kind : Kind.values()) {
      if (kinds.has(kind.section())) {
        patterns.put(
            kind,
            kinds.items(kind.section()).stream()
                .flatMap(item -> item.parsed(text -> Ownership.pattern(kind, text)).stream())
                .toList());
      }
    }
    return new Ownership(patterns);
  }

  private static SortedMap<String, Topic> topics(Map<String, YamlValue> section) {
    SortedMap<String, Topic> topics = new TreeMap<>();
    Map<String, String> byMetricName = new HashMap<>();
    section.forEach(
        (name, value) -> {
          checkName(name, value);
          String similar = byMetricName.putIfAbsent(name.replace('.', '_'), name);
          if (similar != null) {
            value.refuse(
                "topic "
                    + name
                    + " collides with "
                    + similar
                    + ": Kafka counts . and _ as the same");
          }
          Fields fields = value.fields(TOPIC_KEYS);
          topics.put(
              name,
              new Topic(
                  fields.number("partitions", 1, Integer.MAX_VALUE),
                  fields.number("replicas", 1, Short.MAX_VALUE),
                  settings(value, fields.map(SETTINGS), SettingValues::parse)));
        });
    return topics;
  }

  private static void checkName(String topic, YamlValue value) {
    try {
      TopicNames.check(topic);
    } catch (IllegalArgumentException illegal) {
      value.refuse(illegal.getMessage());
    }
    if (ManagedElsewhere.isBrokerTopic(topic)) {
      value.refuse("topic " + topic + " belongs to the brokers, and can't be in a cluster file");
    }
  }

  private static SortedMap<String, Settings> groups(Map<String, YamlValue> section) {
    SortedMap<String, Settings> groups = new TreeMap<>();
    section.forEach(
        (name, value) -> {
          requireName(name, value);
          groups.put(
              name,
              settings(value, value.fields(List.of(SETTINGS)).map(SETTINGS), SettingValues::parse));
        });
    return groups;
  }

  static void requireName(String name, YamlValue value) {
    if (name.isEmpty()) {
      value.refuse("the name before the colon is empty");
    }
  }

  /**
   * @param parser gets name and text, and throws an IllegalArgumentException for a wrong value
   */
  static Settings settings(
      YamlValue owner, Map<String, YamlValue> entries, BinaryOperator<String> parser) {
    SortedMap<String, String> values = new TreeMap<>();
    Map<String, Integer> lines = new HashMap<>();
    entries.forEach(
        (name, value) -> {
          lines.put(name, value.line());
          try {
            value.textOrList().ifPresent(text -> values.put(name, parser.apply(name, text)));
          } catch (IllegalArgumentException wrong) {
            value.refuse(wrong.getMessage());
          }
        });
    return new Settings(owner.line(), values, lines);
  }
}
