package io.gofka.node.config.environment;

import io.gofka.node.config.GivenSettings;
import io.gofka.platform.config.SecurityProtocol;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The variables with which the images of Apache and Confluent name key stores and the files with
 * their passwords, all in {@code /etc/kafka/secrets}.
 */
final class SecretsFolder {
  private static final String FOLDER = "/etc/kafka/secrets/";

  private static final Map<String, String> SETTINGS =
      new TreeMap<>(
          Map.of(
              "KAFKA_SSL_KEYSTORE_FILENAME", "ssl.keystore.location",
              "KAFKA_SSL_KEYSTORE_CREDENTIALS", "ssl.keystore.password",
              "KAFKA_SSL_KEY_CREDENTIALS", "ssl.key.password",
              "KAFKA_SSL_TRUSTSTORE_FILENAME", "ssl.truststore.location",
              "KAFKA_SSL_TRUSTSTORE_CREDENTIALS", "ssl.truststore.password"));

  static final Set<String> VARIABLES = SETTINGS.keySet();

  private final Environment environment;
  private final GivenSettings given;

  private SecretsFolder(Environment environment, GivenSettings given) {
    this.environment = environment;
    this.given = given;
  }

  static void read(Environment environment, GivenSettings given) {
    SecretsFolder folder = new SecretsFolder(environment, given);
    SETTINGS.forEach(
        (name, setting) -> environment.get(name).ifPresent(file -> folder.read(file, setting)));
  }

  private void read(Variable variable, String setting) {
    String path = environment.place(FOLDER + variable.value());
    boolean setItself = given.kafka(setting).isPresent();
    boolean exists = Environment.exists(path);
    if (given.listeners(SecurityProtocol::tls).isEmpty()) {
      given.note(variable.ignored("no listener of this node has TLS"));
    } else if (setItself && !(exists && imagesWouldRead(setting))) {
      given.note(variable.ignored(setting + " is set"));
    } else if (!exists && !isNeeded(setting)) {
      given.note(variable.ignored(path + " doesn't exist, and no client needs a certificate"));
    } else if (setting.endsWith(".password")) {
      environment
          .text(variable.where(), path)
          .ifPresent(password -> given.put(variable.setsKafka(setting, password)));
    } else {
      if (!exists) {
        given.refuse(variable.where(), path + ": the file doesn't exist");
      }
      given.put(variable.setsKafka(setting, path));
    }
  }

  /** The images go by the names of the listeners, and then replace the settings themselves. */
  private boolean imagesWouldRead(String setting) {
    return isNeeded(setting)
        && given.names(GivenSettings.ADVERTISED).stream().anyMatch(name -> name.endsWith("SSL"));
  }

  private boolean isNeeded(String setting) {
    return !setting.startsWith("ssl.truststore.")
        || given.all().stream()
            .anyMatch(
                it -> it.key().endsWith("ssl.client.auth") && !it.value().equalsIgnoreCase("none"));
  }
}
