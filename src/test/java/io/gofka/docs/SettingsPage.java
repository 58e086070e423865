package io.gofka.docs;

import static io.gofka.docs.MarkdownTable.code;
import static io.gofka.docs.MarkdownTable.prose;

import io.gofka.node.config.NodeKeys;
import io.gofka.platform.config.AbsentSettings;
import io.gofka.platform.config.BrokerClusterKeys;
import io.gofka.platform.config.BrokerConfigs;
import io.gofka.platform.config.ClientMetricsConfigs;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.GroupConfigs;
import io.gofka.platform.config.KeySection;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.platform.config.UpdateMode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes the definitions of all settings down as {@code docs/settings.md}. */
final class SettingsPage {
  /** The default in the code of these settings is that of a single node. */
  static final List<ConfigKey<?>> BY_BROKERS =
      List.of(BrokerClusterKeys.DEFAULT_REPLICATION_FACTOR, BrokerClusterKeys.MIN_INSYNC_REPLICAS);

  /** Stands for the default of a setting that has none. */
  static final String NOT_SET = "–";

  private static final String KAFKA = "kafka.";

  /** The first column of the tables by which they are found. */
  private static final String SETTING = "Setting and variable";

  private static final String WITHOUT_EFFECT = "Setting without effect";

  /** How the node's settings describe what the page's heading explains. */
  private static final String DURATION =
      "a duration such as 250ms, 5s, 10m, 2h or 7d, or a number of ms";

  private static final String HEADING =
      """
      # Settings

      All settings with their defaults, made from the code. [configuration.md](configuration.md) explains how to set
      them; [conf/standalone.yaml](../conf/standalone.yaml) has those that are changed most often.

      - Below each name stands the environment variable that overrides the file. `GOFKA_` in front of it
        (`GOFKA_SERVER_PORT`) is allowed and takes precedence.
      - [Durations and sizes](configuration.md#durations-and-sizes) may have a unit, as in `7d` or `1GiB`. A plain number counts
        in ms for the node's own durations, and in the unit shown for Kafka's settings.
      - In paths, `~` is the home directory. “–” means that there is no default value.

      """;

  private static final String NODE =
      """
      ## The node

      Read at the start only.

      """;

  /** Settings of Kafka that say what the node is, and act before there is a broker. */
  static final Map<String, String> KAFKA_NODE_SETTINGS =
      new TreeMap<>(
          Map.of(
              "config.providers",
              "Names for Kafka's providers of values from files and variables, as"
                  + " configuration.md explains.",
              "process.roles",
              "The same as server.roles.",
              "controller.quorum.voters",
              "The controllers, as id@host:port. Nodes reach them at these hosts and port 42069."
                  + " Without effect beside server.cluster.peers.",
              "metadata.log.dir",
              "The same as server.data_dir.",
              "controller.quorum.bootstrap.servers",
              "Like controller.quorum.voters, without ids."));

  private static final String BROKER =
      """
      ## The broker (`kafka:`)

      Kafka's broker settings by their Kafka names, in the file below `kafka:`. “While running” says whether
      `kafka-configs.sh` or an admin client can alter a setting without a restart: “yes” for one broker or for all of them,
      “per broker” for one at a time. An altered value takes precedence over file and environment.

      """;

  private static final String TOPICS =
      """
      ## Topics

      Set when a topic is created, or altered at any time. A topic without a value of its own takes that of the broker
      setting named under “Default”; of several, the first that is set.

      """;

  private static final String GROUPS =
      """
      ## Groups

      Set for one group at any time, as in `gofka configs set group billing consumer.session.timeout.ms=60000`. A group without a value
      of its own takes that of the broker setting named under “Default”. The broker's settings with `min` and `max` in their names limit the values.

      """;

  private static final String IDLE =
      """
      ## Settings without effect

      Accepted, so that existing configurations work, and named in one log line at the start. They change nothing.

      """;

  private final StringBuilder text = new StringBuilder(HEADING);

  private SettingsPage() {}

  static String render() {
    SettingsPage page = new SettingsPage();
    page.node();
    page.broker();
    page.overrides(TOPICS, "Topic setting", TopicConfigs.KEYS.keys());
    page.overrides(GROUPS, "Group setting", GroupConfigs.KEYS.keys());
    page.withoutEffect();
    return page.text.toString();
  }

  private void node() {
    MarkdownTable table = new MarkdownTable(SETTING, "Default", "Meaning");
    for (ConfigKey<?> key : NodeKeys.ALL) {
      if (key.noEffect().isEmpty()) {
        table.row(
            code(key.name()) + "<br>" + code(NodeKeys.environmentVariable(key.name())),
            defaultValue(key.defaultText()),
            meaning(key.documentation(), key.allowed().replace(DURATION, "a duration")));
      }
    }
    KAFKA_NODE_SETTINGS.forEach(
        (name, meaning) ->
            table.row(code(KAFKA + name) + "<br>" + code(variable(name)), NOT_SET, prose(meaning)));
    text.append(NODE).append(table).append('\n');
  }

  private void broker() {
    text.append(BROKER);
    for (KeySection section : BrokerConfigs.SECTIONS) {
      text.append("### ").append(section.heading()).append("\n\n");
      text.append(brokerTable(section.keys())).append('\n');
    }
  }

  private static MarkdownTable brokerTable(List<ConfigKey<?>> keys) {
    MarkdownTable table = new MarkdownTable(SETTING, "Default", "Unit", "While running", "Meaning");
    for (ConfigKey<?> key : keys) {
      table.row(
          code(key.name()) + "<br>" + code(variable(key.name())),
          defaultValue(key),
          SettingUnit.of(key.name()).text(),
          whileRunning(key.updateMode()),
          meaning(key));
    }
    return table;
  }

  /** Settings of a topic or a group, which may take their defaults from the broker. */
  private void overrides(String introduction, String heading, Collection<ConfigKey<?>> keys) {
    MarkdownTable table = new MarkdownTable(heading, "Default", "Unit", "Meaning");
    for (ConfigKey<?> key : keys) {
      if (key.noEffect().isEmpty()) {
        String inherited =
            key.inherited().stream()
                .map(broker -> code(broker.name()))
                .collect(Collectors.joining(", "));
        table.row(
            code(key.name()),
            inherited.isEmpty() ? defaultValue(key) : inherited,
            SettingUnit.of(key.name()).text(),
            meaning(key));
      }
    }
    text.append(introduction).append(table).append('\n');
  }

  private record Idle(String name, String owner, Optional<String> defaultText, String reason) {}

  private void withoutEffect() {
    List<Idle> all = new ArrayList<>();
    addIdle(all, "node", NodeKeys.ALL);
    addIdle(all, "broker", BrokerConfigs.KEYS.keys());
    addIdle(all, "broker", AbsentSettings.all());
    addIdle(all, "topic", TopicConfigs.KEYS.keys());
    addIdle(all, "group", GroupConfigs.KEYS.keys());
    addIdle(all, "client metrics", ClientMetricsConfigs.KEYS.keys());
    all.sort(Comparator.comparing(Idle::name).thenComparing(Idle::owner));
    MarkdownTable table = new MarkdownTable(WITHOUT_EFFECT, "Of", "Default", "Why");
    for (Idle idle : all) {
      table.row(code(idle.name), idle.owner, defaultValue(idle.defaultText), sentence(idle.reason));
    }
    text.append(IDLE).append(table);
  }

  private static void addIdle(List<Idle> all, String owner, Collection<ConfigKey<?>> keys) {
    for (ConfigKey<?> key : keys) {
      boolean onlyDefault = key.allowed().endsWith("the default");
      key.noEffect()
          .map(reason -> reason + (onlyDefault ? "; other values are refused" : ""))
          .filter(reason -> !KAFKA_NODE_SETTINGS.containsKey(key.name()))
          .ifPresent(reason -> all.add(new Idle(key.name(), owner, key.defaultText(), reason)));
    }
  }

  private static String sentence(String reason) {
    boolean startsWithAName = reason.matches("[a-z]+\\..*");
    String first =
        startsWithAName ? reason.substring(0, 1) : reason.substring(0, 1).toUpperCase(Locale.ROOT);
    return prose(first + reason.substring(1) + ".");
  }

  private static String variable(String kafkaName) {
    return (KAFKA + kafkaName).toUpperCase(Locale.ROOT).replace('.', '_');
  }

  private static String meaning(ConfigKey<?> key) {
    return meaning(key.documentation(), key.allowed());
  }

  /** Any text and yes or no need no explanation. */
  private static String meaning(String documentation, String allowed) {
    boolean plain = allowed.equals("text") || allowed.equals("true or false");
    return prose(documentation) + (plain ? "" : "<br>Allowed: " + prose(allowed) + ".");
  }

  private static String defaultValue(ConfigKey<?> key) {
    if (BY_BROKERS.contains(key)) {
      return "by the number of brokers";
    }
    String words = key.defaultText().map(SettingUnit.of(key.name())::inWords).orElse("");
    return defaultValue(key.defaultText()) + (words.isEmpty() ? "" : " (" + words + ")");
  }

  private static String defaultValue(Optional<String> defaultText) {
    return defaultText.map(shown -> shown.isEmpty() ? code("\"\"") : code(shown)).orElse(NOT_SET);
  }

  private static String whileRunning(UpdateMode mode) {
    return switch (mode) {
      case READ_ONLY -> "no";
      case PER_BROKER -> "per broker";
      case CLUSTER_WIDE -> "yes";
    };
  }

  /**
   * What a page says to be the default of each setting that can stand in a node's file; empty for
   * those not set. Those of Kafka begin with {@code kafka.}.
   */
  static Map<String, String> defaults(String page) {
    Map<String, String> defaults = new TreeMap<>();
    for (List<String> row : MarkdownTable.rows(page, SETTING)) {
      defaults.put(fileName(firstCode(row.get(0))), firstCode(row.get(1)));
    }
    for (List<String> row : MarkdownTable.rows(page, WITHOUT_EFFECT)) {
      if (row.get(1).equals("node") || row.get(1).equals("broker")) {
        defaults.put(fileName(firstCode(row.get(0))), firstCode(row.get(2)));
      }
    }
    return defaults;
  }

  private static String fileName(String setting) {
    boolean complete =
        NodeKeys.ALL.stream().anyMatch(key -> key.name().equals(setting))
            || KAFKA_NODE_SETTINGS.keySet().stream().anyMatch(name -> setting.equals(KAFKA + name));
    return complete ? setting : KAFKA + setting;
  }

  private static String firstCode(String cell) {
    return cell.startsWith("`") ? cell.substring(1, cell.indexOf('`', 1)) : "";
  }
}
