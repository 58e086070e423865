package io.gofka.node.config.environment;

import io.gofka.node.config.GivenSettings;
import io.gofka.node.config.KafkaQuorum;
import io.gofka.node.config.LoginKeys;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.node.config.Origin;
import io.gofka.node.config.Setting;
import io.gofka.platform.config.SecurityProtocol;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The variables and files of Bitnami's image that are no settings of Kafka: key stores, the first
 * controllers, and with {@link BitnamiUsers} the logins. Settings themselves take precedence.
 */
final class BitnamiImage {
  /** Of the variables for settings of Kafka. */
  static final String PREFIX = "KAFKA_CFG_";

  static final Origin DEFAULT = new Origin.Other("default of Bitnami's image");

  private static final String JAAS_FILE = LoginKeys.JAAS_FILE.name();
  private static final String PASSWORD = "KAFKA_CERTIFICATE_PASSWORD";
  private static final String TYPE = "KAFKA_TLS_TYPE";
  private static final String TRUSTSTORE = "KAFKA_TLS_TRUSTSTORE_FILE";
  private static final String CLIENT_AUTH = "KAFKA_TLS_CLIENT_AUTH";
  private static final String FOLDER = "KAFKA_MOUNTED_CONF_DIR";
  private static final String CONTROLLERS = "KAFKA_INITIAL_CONTROLLERS";

  private static final Pattern OF_TLS =
      Pattern.compile(String.join("|", PASSWORD, TYPE, TRUSTSTORE, "KAFKA_TLS_(.+_)?CLIENT_AUTH"));

  /** They ask for KRaft, which is all there is. */
  private static final Pattern ALWAYS_MET = Pattern.compile("KAFKA_(ENABLE_KRAFT|KRAFT_ENABLED)");

  private static final Map<String, String> EARLIER_NAMES =
      Map.of(
          "KAFKA_LOGS_DIRS", PREFIX + "LOG_DIRS",
          "KAFKA_SEGMENT_BYTES", PREFIX + "LOG_SEGMENT_BYTES",
          "KAFKA_MAX_MESSAGE_BYTES", PREFIX + "MESSAGE_MAX_BYTES",
          "KAFKA_BROKER_USER", BitnamiUsers.USERS,
          "KAFKA_BROKER_PASSWORD", BitnamiUsers.PASSWORDS);

  private final Environment environment;
  private final GivenSettings given;

  BitnamiImage(Environment environment, GivenSettings given) {
    this.environment = environment;
    this.given = given;
  }

  /** Whether this class or {@link BitnamiUsers} reads a variable. */
  static boolean reads(String name) {
    return OF_TLS.matcher(name).matches()
        || ALWAYS_MET.matcher(name).matches()
        || name.equals(FOLDER)
        || name.equals(CONTROLLERS)
        || BitnamiUsers.VARIABLES.contains(name);
  }

  /**
   * Whether the variables were written for this image, so that its defaults apply. Files for other
   * images often have a stray variable with its prefix, but not one of these.
   */
  boolean isMeant() {
    return Stream.of("PROCESS_ROLES", "LISTENERS", "LISTENER_SECURITY_PROTOCOL_MAP")
            .anyMatch(name -> environment.get(PREFIX + name).isPresent())
        && !Environment.exists(mounted("server.properties"));
  }

  void renameEarlierNames() {
    if (isMeant()) {
      EARLIER_NAMES.forEach(environment::rename);
    }
  }

  /** The path of a file in the folder that users mount. */
  String mounted(String file) {
    return environment
            .get(FOLDER)
            .map(Variable::value)
            .orElseGet(() -> environment.place("/bitnami/kafka/config"))
        + "/"
        + file;
  }

  /** A file there or in the image's own folder, over which users mount single files. */
  private Optional<String> find(String file) {
    return Stream.of(mounted(file), environment.place("/opt/bitnami/kafka/config/" + file))
        .filter(Environment::exists)
        .findFirst();
  }

  void read() {
    if (!isMeant() && environment.names().stream().noneMatch(BitnamiImage::reads)) {
      StoredSingleNode.keep(given);
      return;
    }
    readControllers();
    StoredSingleNode.keep(given);
    readTls();
    Optional<String> jaas = isMeant() ? find("kafka_jaas.conf") : Optional.empty();
    // The JVM's option may name the copy that the image makes of the mounted file.
    jaas.filter(path -> given.find(JAAS_FILE).filter(BitnamiImage::namesOtherFile).isEmpty())
        .ifPresent(path -> given.put(new Setting(JAAS_FILE, path, DEFAULT, Setting.Form.YAML)));
    new BitnamiUsers(environment, given, isMeant(), jaas.isPresent()).read();
  }

  private static boolean namesOtherFile(Setting jaas) {
    return !jaas.value().endsWith("/kafka_jaas.conf") || Environment.exists(jaas.value());
  }

  /** The voters are given as {@code id@host:port:directory}. */
  private void readControllers() {
    environment
        .get(CONTROLLERS)
        .map(it -> it.setsKafka(KafkaQuorum.VOTERS, withoutDirectories(it.value())))
        .ifPresent(given::putIfAbsent);
  }

  private static String withoutDirectories(String controllers) {
    return controllers.replaceAll("(:\\d+):[\\w-]+(?=\\s*(,|$))", "$1");
  }

  private void readTls() {
    List<String> listeners = given.listeners(SecurityProtocol::tls);
    List<String> variables =
        environment.names().stream().filter(OF_TLS.asMatchPredicate()).toList();
    if (listeners.isEmpty()) {
      variables.forEach(
          name -> given.note(variable(name).ignored("no listener of this node has TLS")));
    } else if (isMeant() || !variables.isEmpty()) {
      boolean usesFolder = readStores();
      variables.stream().filter(name -> name.endsWith("_AUTH")).forEach(this::readClientAuth);
      if (isMeant() || usesFolder) {
        putDefault("ssl.client.auth", "required");
      }
    }
  }

  private Variable variable(String name) {
    return environment.get(name).orElseThrow();
  }

  private void readClientAuth(String name) {
    String setting = "ssl.client.auth";
    Variable variable = variable(name);
    if (!name.equals(CLIENT_AUTH)) {
      setting = GivenSettings.ofListener(name.replaceAll("^KAFKA_TLS_|_CLIENT_AUTH$", ""), setting);
    }
    given.putIfAbsent(variable.setsKafka(setting, variable.value()));
  }

  /** Returns whether the key is one in the folder {@code certs}. */
  private boolean readStores() {
    String type = environment.get(TYPE).map(Variable::value).orElse("JKS").toLowerCase(Locale.ROOT);
    boolean pem = type.equals("pem");
    if (!pem && !type.equals("jks")) {
      given.refuse(variable(TYPE).where(), "it must be JKS or PEM");
      return false;
    }
    environment.get(PASSWORD).ifPresent(password -> readPassword(password, pem));
    if (given.kafka("ssl.truststore.certificates").isEmpty()) {
      environment
          .get(TRUSTSTORE)
          .ifPresent(it -> given.putIfAbsent(it.setsKafka("ssl.truststore.location", it.value())));
      find("certs/kafka.truststore." + type)
          .ifPresent(path -> putDefault("ssl.truststore.location", path));
    }
    if (given.hasKey(key -> key.matches("kafka\\.ssl\\.keystore\\.(location|key)"))) {
      return false;
    }
    List<String> files =
        (pem ? Stream.of("key", "pem") : Stream.of("jks"))
            .map(ending -> "certs/kafka.keystore." + ending)
            .toList();
    List<String> found = files.stream().flatMap(file -> find(file).stream()).toList();
    if (found.size() == files.size()) {
      putDefault("ssl.keystore.location", String.join(",", found));
    } else if (!given.hasKey(key -> key.matches(".*\\.ssl\\.keystore\\.(location|key)"))) {
      given.refuse(DEFAULT, "TLS needs " + String.join(" and ", files) + " in " + mounted(""));
    }
    return found.size() == files.size();
  }

  private void readPassword(Variable password, boolean pem) {
    for (String of : pem ? List.of("key") : List.of("key", "keystore", "truststore")) {
      given.putIfAbsent(password.setsKafka("ssl." + of + ".password", password.value()));
    }
  }

  private void putDefault(String name, String value) {
    given.putIfAbsent(
        new Setting(NodeConfigReader.KAFKA + name, value, DEFAULT, Setting.Form.YAML));
  }

  /** Whether a variable with Bitnami's prefix has made the setting. */
  static boolean hasSet(Setting setting) {
    return setting.where().variable().filter(name -> name.startsWith(PREFIX)).isPresent();
  }
}
