package io.gofka.node.config.environment;

import io.gofka.node.config.GivenSettings;
import io.gofka.node.config.KafkaQuorum;
import io.gofka.node.config.LoginKeys;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.node.config.NodeKeys;
import io.gofka.node.config.NodeValues;
import io.gofka.node.config.Setting;
import io.gofka.node.config.SettingCheck;
import io.gofka.node.config.file.References;
import io.gofka.platform.config.BrokerConfigs;
import io.gofka.platform.config.ConfigKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads settings from environment variables: {@code SERVER_NODE_ID} is {@code server.node_id},
 * {@code KAFKA_NUM_PARTITIONS} is {@code kafka.num.partitions}. Each may have the prefix {@code
 * GOFKA_}, and then takes precedence over the same variable without it; that in turn takes
 * precedence over Bitnami's {@code KAFKA_CFG_NUM_PARTITIONS}, as it does in that image.
 *
 * <p>A variable for a setting that only Kafka has is treated like that setting in a file: it is
 * refused if it would have an effect in Kafka. {@link UnknownVariables} judges all others.
 */
public final class EnvironmentSettings {
  static final String PREFIX = "GOFKA_";

  private static final String KAFKA = "KAFKA_";
  private static final String CLUSTER_ID = "CLUSTER_ID";

  private static final Pattern OURS =
      Pattern.compile("(SERVER|KRAFT|BROKER|VISUALIZER|KAFKA)_.*|" + PREFIX + ".*");

  /** Names of settings that Spring Boot also reads. */
  private static final List<String> OF_SPRING_BOOT = List.of("SERVER_PORT", "SERVER_ADDRESS");

  private final Map<String, String> known = knownVariables();
  private final Environment environment;
  private final GivenSettings given;
  private final BitnamiImage bitnami;
  private final List<String> unknown = new ArrayList<>();

  private EnvironmentSettings(Map<String, String> variables, GivenSettings given) {
    this.environment = new Environment(variables, given);
    this.given = given;
    this.bitnami = new BitnamiImage(environment, given);
  }

  /** Adds the settings of the variables, and of the files that Kafka's images would read. */
  public static void read(Map<String, String> variables, GivenSettings given) {
    new EnvironmentSettings(variables, given).read();
  }

  private void read() {
    String root = NodeKeys.environmentVariable(NodeKeys.CONTAINER_ROOT.name());
    environment
        .get(PREFIX + root)
        .or(() -> environment.get(root))
        .ifPresent(variable -> take(variable, NodeKeys.CONTAINER_ROOT.name()));
    environment.readFiles(this::isOfKafka);
    ContainerDefaults container = new ContainerDefaults(environment, given);
    container.files(bitnami).forEach(given::readFile);
    bitnami.renameEarlierNames();
    readSettings();
    readClusterId();
    container.completeListeners();
    container.findClusterFile();
    StraySettings.drop(given);
    SecretsFolder.read(environment, given);
    JaasOption.read(environment, given);
    bitnami.read();
    JaasOption.dropIfMissingAndUnused(given);
    given.all().forEach(setting -> unknown.removeAll(References.variablesIn(setting.value())));
    for (String name : unknown) {
      new UnknownVariables(known, environment, given)
          .report(environment.get(name).orElseThrow(), withoutPrefix(name));
    }
  }

  private boolean isOfKafka(String name) {
    return withoutPrefix(name).startsWith(KAFKA)
        && (known.containsKey(withoutPrefix(name))
            || key(name).flatMap(SettingCheck::kafkaKey).isPresent()
            || isOfImages(name));
  }

  private static boolean isOfImages(String name) {
    return BitnamiImage.reads(name)
        || SecretsFolder.VARIABLES.contains(name)
        || JaasOption.VARIABLES.contains(name);
  }

  /** Those for single listeners come last, when the names of the listeners are known. */
  private void readSettings() {
    List<String> names = new ArrayList<>(environment.names());
    names.sort(
        Comparator.comparing(EnvironmentSettings::isOfListener)
            .thenComparing(name -> name.startsWith(PREFIX))
            .thenComparing(name -> !name.startsWith(BitnamiImage.PREFIX)));
    for (String name : names) {
      Optional<String> key = key(name);
      if (key.isPresent()) {
        take(environment.get(name).orElseThrow(), key.get());
      } else if (OURS.matcher(name).matches() && !isOfImages(name)) {
        unknown.add(name);
      }
    }
  }

  private void take(Variable variable, String key) {
    String value = variable.value();
    if (key.matches(".*ssl\\.(keystore\\.(key|certificate\\.chain)|truststore\\.certificates)")) {
      // The images write the value into a properties file, whose reader resolves these.
      value = value.replaceAll("\\\\\\R|\\\\n", "\n").replaceAll("\n\\s+", "\n");
    }
    Setting setting = variable.sets(key, value);
    given
        .find(key)
        .filter(BitnamiImage::hasSet)
        .filter(it -> !it.value().equals(setting.value()))
        .ifPresent(it -> given.note(it.where() + ": " + variable + " takes precedence."));
    given.put(setting);
  }

  private Optional<String> key(String variable) {
    String name = withoutPrefix(variable);
    if (isOfListener(variable)) {
      List<String> listeners = new ArrayList<>(given.names(GivenSettings.LISTENERS));
      listeners.addAll(given.names(GivenSettings.PROTOCOLS));
      return Optional.of(ListenerVariable.key(name, listeners));
    }
    return LoginKeys.userOfVariable(name)
        .or(() -> Optional.ofNullable(known.get(name)))
        .or(() -> onlyKafkas(name));
  }

  private static boolean isOfListener(String variable) {
    return withoutPrefix(variable).startsWith(ListenerVariable.PREFIX);
  }

  private static String withoutPrefix(String variable) {
    if (variable.startsWith(BitnamiImage.PREFIX)) {
      return KAFKA + variable.substring(BitnamiImage.PREFIX.length());
    }
    return variable.startsWith(PREFIX) ? variable.substring(PREFIX.length()) : variable;
  }

  private static Optional<String> onlyKafkas(String variable) {
    if (!variable.startsWith(KAFKA)) {
      return Optional.empty();
    }
    String name = variable.substring(KAFKA.length()).toLowerCase(Locale.ROOT).replace('_', '.');
    return Optional.of(name)
        .filter(it -> BrokerConfigs.isOnlyKafkas(it) || StraySettings.isOfClients(it))
        .map(NodeConfigReader.KAFKA::concat);
  }

  /** Other programs use this name, too; it counts only together with Kafka's roles. */
  private void readClusterId() {
    String key = NodeKeys.CLUSTER_ID.name();
    if (given.kafka(KafkaQuorum.ROLES).isPresent()
        && given
            .find(key)
            .flatMap(it -> it.where().variable())
            .filter(name -> name.endsWith("SERVER_CLUSTER_ID"))
            .isEmpty()) {
      environment.get(CLUSTER_ID).ifPresent(id -> given.put(id.sets(key, id.value())));
    }
  }

  /** A sentence for the log with all variables that were used; empty if there are none. */
  public static Optional<String> interpretations(Collection<Setting> settings) {
    List<String> variables =
        settings.stream()
            .flatMap(setting -> setting.where().variable().stream())
            .distinct()
            .sorted()
            .toList();
    if (variables.isEmpty()) {
      return Optional.empty();
    }
    String springs =
        OF_SPRING_BOOT.stream()
            .filter(variables::contains)
            .map(
                name ->
                    " "
                        + name
                        + " is also a setting of Spring Boot; if it isn't meant for Gofka, set "
                        + PREFIX
                        + name
                        + ", which takes precedence.")
            .collect(Collectors.joining());
    return Optional.of(
        "Settings from environment variables: " + String.join(", ", variables) + "." + springs);
  }

  private static Map<String, String> knownVariables() {
    Map<String, String> known = new HashMap<>();
    for (ConfigKey<?> key : NodeKeys.ALL) {
      known.put(NodeKeys.environmentVariable(key.name()), key.name());
    }
    for (ConfigKey<?> key : BrokerConfigs.KEYS.keys()) {
      String name = "kafka." + key.name();
      known.put(NodeKeys.environmentVariable(name), name);
    }
    for (String name : NodeValues.KAFKA_NODE_SETTINGS) {
      known.put(NodeKeys.environmentVariable(NodeConfigReader.KAFKA + name), "kafka." + name);
    }
    known.put("KAFKA_CLUSTER_ID", NodeKeys.CLUSTER_ID.name());
    known.put("KAFKA_KRAFT_CLUSTER_ID", NodeKeys.CLUSTER_ID.name());
    return known;
  }
}
