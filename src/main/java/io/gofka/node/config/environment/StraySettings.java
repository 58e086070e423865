package io.gofka.node.config.environment;

import io.gofka.node.config.GivenSettings;
import io.gofka.node.config.KafkaQuorum;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.node.config.Setting;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Names that are common in files for Kafka although its brokers ignore them. They look like
 * settings about security or addresses, which are refused when they are unknown. They are only
 * noted where the settings that do count leave no doubt, and where a variable is meant for clients.
 */
public final class StraySettings {
  private static final class Names {
    static final Pattern OF_CLIENTS =
        Pattern.compile(
            "(listener\\.name\\..+\\.)?(sasl\\.(mechanisms?|protocol|user(name)?|password|enabled?"
                + "|inter\\.broker\\.protocol|oauthbearer\\.expected\\.scope)"
                + "|ssl\\.enabled\\.mechanisms)");

    static final Pattern CONFLUENTS_REPORTERS =
        Pattern.compile("(\\s*io\\.confluent\\.[\\w.]+\\s*,?)+");
  }

  private final GivenSettings given;

  private StraySettings(GivenSettings given) {
    this.given = given;
  }

  public static void drop(GivenSettings given) {
    StraySettings strays = new StraySettings(given);
    for (Setting setting : given.all()) {
      if (setting.form() != Setting.Form.YAML && setting.key().startsWith(NodeConfigReader.KAFKA)) {
        strays
            .reason(setting)
            .or(() -> securesNothing(setting))
            .ifPresent(reason -> strays.drop(setting, reason));
      }
    }
  }

  /** Whether this is a setting of clients, or a common mistake for one. */
  static boolean isOfClients(String name) {
    return name.contains("sl.") && Names.OF_CLIENTS.matcher(name).matches();
  }

  private void drop(Setting setting, String reason) {
    given.remove(setting.key());
    given.note(setting.where() + ": " + setting.name() + " is ignored: " + reason + ".");
  }

  private Optional<String> reason(Setting setting) {
    String name = setting.key().substring(NodeConfigReader.KAFKA.length());
    String protocol = setting.value().strip().toUpperCase(Locale.ROOT);
    return switch (name) {
      case "security.protocol" ->
          when(
              !given.listeners(it -> it.name().equals(protocol)).isEmpty() || isOnlyController(),
              "it is a setting of clients; each listener has its own protocol");
      case "port", "host.name" -> when(has(GivenSettings.LISTENERS), "listeners is set");
      case "advertised.port", "advertised.host.name" ->
          when(has(GivenSettings.ADVERTISED), "advertised.listeners is set");
      case "zookeeper.connect" ->
          when(
              has(KafkaQuorum.ROLES) && has(KafkaQuorum.VOTERS),
              "controller.quorum.voters says where the controllers are");
      case "metric.reporters" ->
          when(
              Names.CONFLUENTS_REPORTERS.matcher(setting.value()).matches(),
              "Gofka sends no metrics to Confluent's tools, and shows them at /metrics");
      case KafkaQuorum.VOTERS, KafkaQuorum.BOOTSTRAP_SERVERS ->
          when(setting.value().isBlank(), "it is empty");
      case "super.users" ->
          when(
              given.kafka("authorizer.class.name").orElse("").isBlank(),
              "without authorizer.class.name, everybody who may connect may do everything");
      default ->
          when(
              (isOfClients(name) && isProtected()) || repeatsProtocol(name, protocol),
              "Kafka's brokers have no such setting");
    };
  }

  /** Compose files often give a broker the variables of its clients. */
  private static Optional<String> securesNothing(Setting setting) {
    return when(
        setting.form() == Setting.Form.ENVIRONMENT
            && setting
                .key()
                .matches("kafka\\.(security\\.protocol|sasl\\.(mechanisms?|username|password))"),
        "it is a setting of clients, and secures nothing. A listener has TLS or a login only by"
            + " its name or by listener.security.protocol.map");
  }

  private boolean repeatsProtocol(String name, String protocol) {
    return name.endsWith(".security.protocol")
        && given.listeners(it -> it.name().equals(protocol)).stream()
            .anyMatch(it -> name.equals(GivenSettings.ofListener(it, "security.protocol")));
  }

  /** Defaults of the image, which are in YAML, don't count. */
  private boolean has(String name) {
    return given
        .find(NodeConfigReader.KAFKA + name)
        .filter(setting -> setting.form() != Setting.Form.YAML)
        .isPresent();
  }

  private boolean isOnlyController() {
    return !given.list(KafkaQuorum.ROLES).isEmpty()
        && !given.list(KafkaQuorum.ROLES).contains("BROKER");
  }

  /** Otherwise the user may believe that the stray setting protects the node. */
  private boolean isProtected() {
    return !given.listeners(it -> it.sasl() || it.tls()).isEmpty() || isOnlyController();
  }

  private static Optional<String> when(boolean condition, String reason) {
    return condition ? Optional.of(reason) : Optional.empty();
  }
}
