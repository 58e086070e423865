package io.gofka.node.config;

import io.gofka.node.config.environment.EnvironmentSettings;
import io.gofka.node.config.environment.StraySettings;
import io.gofka.node.config.file.DottedPeers;
import io.gofka.node.config.file.JaasFile;
import io.gofka.node.config.file.MirrorReferences;
import io.gofka.node.config.file.References;
import io.gofka.node.directory.FileVolumes;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.BrokerConfigs;
import io.gofka.platform.config.ConfigError;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.IdleProtection;
import io.gofka.platform.config.JaasConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads and checks the configuration of a node. Environment variables take precedence over the
 * file, and the file over the defaults. All mistakes are reported together.
 */
public final class NodeConfigReader {
  public static final String KAFKA = "kafka.";

  private final List<Mistake> mistakes = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  /** In the order of the file, then those of the environment. */
  private final Map<String, Setting> settings = new LinkedHashMap<>();

  private final GivenSettings given = new GivenSettings(settings, mistakes, notes);

  /** Keys whose values are mistakes. */
  private final Set<String> notUnderstood = new HashSet<>();

  private References references = new References(Map.of(), mistakes, notes);

  private Optional<ServerOptions> options = Optional.empty();

  private NodeConfigReader() {}

  /**
   * @param file in YAML, or Kafka's {@code server.properties}; empty for defaults and environment
   *     only
   * @throws ConfigMistakesException when the node can't start with this configuration
   */
  public static NodeConfig read(Optional<Path> file, Map<String, String> environment) {
    return read(file, environment, Optional.empty());
  }

  /** The same with the options of {@code gofka server}. */
  public static NodeConfig read(
      Optional<Path> file, Map<String, String> environment, Optional<ServerOptions> options) {
    NodeConfigReader reader = new NodeConfigReader();
    JaasFile.ofJvm().ifPresent(reader.given::put);
    file.ifPresent(reader.given::readFile);
    EnvironmentSettings.read(environment, reader.given);
    reader.expand(environment);
    reader.options = options;
    return reader.checked(environment);
  }

  /**
   * The file of a node inside another program. That program's variables and JAAS file are no
   * settings of the node, but the file may refer to variables.
   */
  public static NodeConfig read(Path file) {
    NodeConfigReader reader = new NodeConfigReader();
    reader.given.readFile(file);
    StraySettings.drop(reader.given);
    reader.expand(System.getenv());
    return reader.checked(Map.of());
  }

  /**
   * The settings of a node inside another program.
   *
   * @param settings by their full names, such as {@code server.port}
   */
  public static NodeConfig read(Map<String, String> settings) {
    NodeConfigReader reader = new NodeConfigReader();
    List<Setting> all = new ArrayList<>();
    new TreeMap<>(settings)
        .forEach(
            (key, value) ->
                all.add(
                    new Setting(
                        key, value, new Origin.Other("given settings"), Setting.Form.YAML)));
    DottedPeers.joined(all).forEach(reader.given::put);
    return reader.checked(Map.of());
  }

  private void expand(Map<String, String> environment) {
    references = new References(environment, mistakes, notes);
    notUnderstood.addAll(references.expand(settings));
  }

  /** A property of the JVM, or one that Kafka's start script would give to it. */
  private static Optional<String> property(String name, Map<String, String> environment) {
    Matcher option =
        Pattern.compile("(?:^|\\s)-D" + Pattern.quote(name) + "=(\\S*)")
            .matcher(environment.getOrDefault("KAFKA_OPTS", ""));
    return option.find()
        ? Optional.of(option.group(1))
        : Optional.ofNullable(System.getProperty(name));
  }

  private NodeConfig checked(Map<String, String> environment) {
    boolean hasDefaultHost = !settings.containsKey(KAFKA + GivenSettings.LISTENERS);
    if (options.isPresent()) {
      options.get().addTo(given);
    }
    if (settings.containsKey(LoginKeys.JAAS_FILE.name())) {
      new JaasFile(name -> property(name, environment), mistakes, notes).addTo(settings);
    }
    Map<String, Setting> understood = new LinkedHashMap<>();
    for (Setting written : settings.values()) {
      Optional<Mistake> mistake;
      try {
        Setting setting = SettingCheck.plain(written);
        understood.put(setting.key(), setting);
        mistake = SettingCheck.check(setting);
      } catch (IllegalArgumentException unclear) {
        boolean secret = written.key().matches(".*(password|secret|keystore\\.key|jaas).*");
        String shown = secret ? "[hidden]" : written.value();
        mistake = Optional.of(Mistake.badValue(written, shown, unclear.getMessage()));
      }
      if (mistake.isPresent()) {
        mistakes.add(mistake.get());
        understood.remove(written.key());
        notUnderstood.add(written.key());
      }
    }
    NodeValues values = withDerived(new NodeValues(understood));
    for (Mistake conflict : conflicts(values)) {
      // The rules have seen the default in place of an invalid value.
      if (Collections.disjoint(conflict.otherKeys(), notUnderstood)) {
        mistakes.add(conflict);
      }
    }
    if (options.isPresent()) {
      options.get().conflictWith(values).ifPresent(mistakes::add);
    }
    if (!mistakes.isEmpty()) {
      mistakes.sort(
          Comparator.comparingInt(NodeConfigReader::line)
              .thenComparing(mistake -> mistake.where().toString()));
      noteAboutNoEffect(values, understood.values()).ifPresent(notes::add);
      throw new ConfigMistakesException(mistakes, notes);
    }
    BrokerConfig broker = BrokerConfig.of(values.kafka());
    noteAboutNoEffect(values, understood.values()).ifPresent(notes::add);
    notes.addAll(IdleProtection.notes(broker));
    ClusterSecurityKeys.note(values).ifPresent(notes::add);
    KafkaQuorum.note(values).ifPresent(notes::add);
    if (values.kafka("advertised.listeners").isPresent()) {
      AdvertisedOnly.note(values).ifPresent(notes::add);
    }
    if (values.address().host().matches("0\\.0\\.0\\.0|::")) {
      notes.add(
          "server.address is "
              + values.address().host()
              + ", at which other machines can't reach this node; set it to the name or address"
              + " that the other nodes connect to.");
    } else {
      AddressOnly.note(values, hasDefaultHost).ifPresent(notes::add);
    }
    return values.config(
        broker,
        notes,
        interpretations(),
        references,
        new MirrorReferences(references, settings.values()));
  }

  private NodeValues withDerived(NodeValues written) {
    NodeValues values =
        written.with(DataPlace.settings(written, FileVolumes::mountPoints, mistakes, notes));
    values = values.with(PeerName.settings(values, notes));
    return values.with(KafkaQuorum.settings(values, mistakes));
  }

  /** The line in the file; mistakes in environment variables come last. */
  private static int line(Mistake mistake) {
    if (mistake.where() instanceof Origin.Line line) {
      return line.number();
    }
    return mistake.where().variable().isPresent() ? Integer.MAX_VALUE : 0;
  }

  /** Sentences about settings that could be meant otherwise. */
  private List<String> interpretations() {
    List<String> interpretations = new ArrayList<>();
    String withoutUnit =
        settings.values().stream()
            .filter(setting -> NodeKeys.isDurationWithoutUnit(setting.key(), setting.value()))
            .map(setting -> setting.name() + " = " + setting.value().strip())
            .collect(Collectors.joining(", "));
    if (!withoutUnit.isEmpty()) {
      interpretations.add("Durations without a unit, read as ms: " + withoutUnit + ".");
    }
    EnvironmentSettings.interpretations(settings.values()).ifPresent(interpretations::add);
    return interpretations;
  }

  /** Conflicts between settings, each of which is valid. */
  private static List<Mistake> conflicts(NodeValues values) {
    List<Mistake> conflicts = new ArrayList<>(ClusterRules.check(values));
    conflicts.addAll(LoginKeys.conflicts(values));
    conflicts.addAll(PageClientKeys.check(values));
    for (ConfigError error : BrokerConfigs.validate(values.kafka())) {
      String remedy =
          error.key().equals("advertised.listeners")
              ? AdvertisedOnly.remedy(values).map(setting -> "; set " + setting).orElse("")
              : "";
      conflicts.add(
          Mistake.badValue(values.origin(error.key()), error.value(), error.allowed() + remedy)
              .against(
                  error.otherKeys().stream().flatMap(NodeValues::namesOf).toArray(String[]::new)));
    }
    return conflicts;
  }

  /** One line for all of them: a complete configuration of Kafka has many. */
  private static Optional<String> noteAboutNoEffect(NodeValues values, Collection<Setting> valid) {
    Map<String, Set<String>> keysByReason = new TreeMap<>();
    for (Setting setting : valid) {
      if (setting.key().endsWith(".sasl.jaas.config")
          && SettingCheck.kafkaKey(setting.key()).isPresent()) {
        for (String option : JaasConfig.parse(setting.value()).ownLogin()) {
          // They are for the logins between Kafka's brokers, like this setting.
          String reason =
              BrokerConfigs.noEffect("sasl.mechanism.inter.broker.protocol").orElseThrow();
          keysByReason
              .computeIfAbsent(reason, r -> new LinkedHashSet<>())
              .add("the JAAS option " + option);
        }
      }
      noEffect(setting.key(), values)
          .ifPresent(
              reason ->
                  keysByReason
                      .computeIfAbsent(reason, r -> new LinkedHashSet<>())
                      .add(setting.name()));
    }
    return keysByReason.isEmpty()
        ? Optional.empty()
        : Optional.of(
            keysByReason.entrySet().stream()
                .map(entry -> String.join(", ", entry.getValue()) + " (" + entry.getKey() + ")")
                .collect(
                    Collectors.joining("; ", "Settings without effect in this release: ", "")));
  }

  private static Optional<String> noEffect(String key, NodeValues values) {
    if (!key.startsWith(KAFKA)) {
      return NodeKeys.find(key).flatMap(ConfigKey::noEffect);
    }
    String name = key.substring(KAFKA.length());
    if (!NodeValues.KAFKA_NODE_SETTINGS.contains(name)) {
      return BrokerConfigs.noEffect(name);
    }
    return !name.startsWith("controller.quorum.") || !KafkaQuorum.isReplaced(values)
        ? Optional.empty()
        : Optional.of("Gofka's own settings say where the controllers are");
  }
}
