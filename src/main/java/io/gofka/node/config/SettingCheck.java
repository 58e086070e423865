package io.gofka.node.config;

import io.gofka.common.SettingValues;
import io.gofka.common.SimilarName;
import io.gofka.node.config.file.FileText;
import io.gofka.platform.config.BrokerConfigs;
import io.gofka.platform.config.ConfigError;
import io.gofka.platform.config.ConfigKey;
import io.gofka.platform.config.ConfigType;
import java.io.File;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the name and the value of one setting. */
public final class SettingCheck {

  private static final Pattern COMMENT = Pattern.compile("(^|\\s)#");
  private static final Pattern QUOTED = Pattern.compile("([\"']).*\\1", Pattern.DOTALL);

  /** Names and passwords, which may contain any character. */
  private static final String FREE_TEXTS =
      "login\\.users\\..+|kafka\\.(broker\\.rack|super\\.users|.*\\.mapping\\.rules)";

  private static final int MAX_HINTS = 3;
  private static final Pattern EVERY_ADDRESS = Pattern.compile("//(0\\.0\\.0\\.0|\\[::]):");

  private static final String KAFKA = NodeConfigReader.KAFKA;

  private SettingCheck() {}

  /**
   * The setting with its value in the form that the rest of the code reads. Converts forms that
   * Kafka doesn't have: {@code yes}, {@code 5 s}, {@code 1GiB}, and {@code ~} in paths.
   *
   * @throws IllegalArgumentException when the value is ambiguous; the message is what it must be
   */
  static Setting plain(Setting setting) {
    String value = setting.value();
    if (value.indexOf(FileText.UNREADABLE) >= 0) {
      throw new IllegalArgumentException(
          "text in UTF-8; this line contains characters of another encoding");
    }
    if (mayHoldMoreThanItsValue(setting)) {
      requireBareValue(value);
    }
    if (HomeDirectory.isPath(setting.key())) {
      requirePaths(value);
      return setting.withValue(HomeDirectory.expand(value));
    }
    return kafkaKey(setting.key()).map(key -> setting.withValue(plain(key, value))).orElse(setting);
  }

  /** The value in Kafka's form. */
  private static String plain(ConfigKey<?> key, String value) {
    if (key.type() == ConfigType.BOOLEAN) {
      return switch (value.strip().toLowerCase(Locale.ROOT)) {
        case "yes", "on" -> "true";
        case "no", "off" -> "false";
        default -> value;
      };
    }
    if (key.name().equals("advertised.listeners") && value.contains("://:")) {
      return value.replaceAll("://:(?=\\d+\\s*(,|$))", "://" + hostName() + ":");
    }
    return SettingValues.parse(key.name(), value);
  }

  /** What Kafka advertises for a listener without a host. */
  private static String hostName() {
    try {
      String name = InetAddress.getLocalHost().getCanonicalHostName();
      return name.contains(":") ? "[" + name + "]" : name;
    } catch (UnknownHostException unknown) {
      throw new IllegalArgumentException(
          "a list with a host in each address, because the name of this machine can't be resolved",
          unknown);
    }
  }

  /**
   * Whether the value may contain quotes or a comment that don't belong to it. YAML removes them;
   * in other places they would become part of a directory's name. Of environment variables, only
   * those with a new directory are checked, because other texts may contain such characters.
   */
  private static boolean mayHoldMoreThanItsValue(Setting setting) {
    return switch (setting.form()) {
      case YAML -> false;
      case PROPERTIES ->
          allowed(setting.key()).isPresent()
              && kafkaKey(setting.key()).filter(ConfigKey::sensitive).isEmpty()
              && !setting.key().matches(FREE_TEXTS);
      case ENVIRONMENT ->
          HomeDirectory.isPath(setting.key()) && !new File(setting.value()).exists();
    };
  }

  private static void requireBareValue(String value) {
    if (COMMENT.matcher(value).find()) {
      throw new IllegalArgumentException(
          "a value without a comment, which would become part of it");
    }
    if (QUOTED.matcher(value).matches()) {
      throw new IllegalArgumentException("a value without quotes, which would become part of it");
    }
  }

  /**
   * Containers often have an ASCII locale, in which Java can't open files with other characters.
   */
  private static void requirePaths(String value) {
    boolean ascii = value.chars().allMatch(letter -> letter < 128);
    try {
      var _ = Path.of(value);
    } catch (InvalidPathException noPath) {
      if (!ascii) {
        throw new IllegalArgumentException(
            "in ASCII, or Gofka must run with a UTF-8 locale, such as LANG=C.UTF-8", noPath);
      }
    }
  }

  public static Optional<ConfigKey<?>> kafkaKey(String key) {
    return key.startsWith(KAFKA)
        ? BrokerConfigs.KEYS.find(key.substring(KAFKA.length()))
        : Optional.empty();
  }

  /** What the value of a setting must be; empty when the setting doesn't exist. */
  public static Optional<String> allowed(String key) {
    return NodeKeys.find(key)
        .map(ConfigKey::allowed)
        .or(() -> kafkaKey(key).map(ConfigKey::allowed));
  }

  /** The mistake in a setting; empty when it is valid. */
  static Optional<Mistake> check(Setting setting) {
    if (setting.key().startsWith(KAFKA)) {
      return checkKafka(setting, setting.key().substring(KAFKA.length()));
    }
    Optional<ConfigKey<?>> key = NodeKeys.find(setting.key());
    if (key.isEmpty()) {
      return Optional.of(
          Mistake.refused(
              setting, setting.value(), "there is no such setting" + hint(setting.key())));
    }
    return check(setting, key.get());
  }

  private static Optional<Mistake> check(Setting setting, ConfigKey<?> key) {
    return key.allows(setting.value())
        ? Optional.empty()
        : Optional.of(Mistake.badValue(setting, key.allowed()));
  }

  private static Optional<Mistake> checkKafka(Setting setting, String name) {
    if (name.equals(NodeValues.METADATA_LOG_DIR)) {
      return check(setting, NodeKeys.DATA_DIR);
    }
    if (NodeValues.KAFKA_NODE_SETTINGS.contains(name)) {
      return KafkaQuorum.check(setting, name);
    }
    if (name.equals("log.dir") || name.equals("log.dirs")) {
      return Arrays.stream(setting.value().split(",", -1))
              .allMatch(each -> NodeKeys.DATA_DIR.allows(each.trim()))
          ? Optional.empty()
          : Optional.of(Mistake.badValue(setting, "paths, separated by commas"));
    }
    return BrokerConfigs.check(name, setting.value())
        .map(
            error ->
                BrokerConfigs.KEYS.find(name).isPresent()
                    ? Mistake.badValue(
                        setting,
                        error.value(),
                        error.allowed()
                            + addressHint(error)
                            + SettingValues.unitHint(name, setting.value()))
                    : Mistake.refused(setting, error.value(), error.allowed() + nodeHint(name)));
  }

  private static String addressHint(ConfigError error) {
    boolean everyAddress =
        error.key().equals("advertised.listeners") && EVERY_ADDRESS.matcher(error.value()).find();
    return everyAddress
        ? "; clients can't connect to 0.0.0.0, which stands for all addresses of"
            + " this machine: write the name or address at which clients reach it, or remove"
            + " advertised.listeners"
        : "";
  }

  private static String nodeHint(String name) {
    return NodeKeys.find(name).map(key -> " (did you mean " + key.name() + "?)").orElse("");
  }

  /** For an unknown name: the setting that is probably meant. */
  private static String hint(String key) {
    if (BrokerConfigs.KEYS.find(key).isPresent()) {
      return "; settings of Kafka have the prefix kafka. (kafka." + key + ")";
    }
    List<String> names = NodeKeys.ALL.stream().map(ConfigKey::name).toList();
    String misplaced =
        Stream.concat(names.stream(), BrokerConfigs.KEYS.keys().stream().map(k -> KAFKA + k.name()))
            .filter(name -> name.endsWith("." + key) || key.endsWith("." + name))
            .limit(MAX_HINTS)
            .collect(Collectors.joining(" or "));
    return Optional.of(misplaced)
        .filter(found -> !found.isEmpty())
        .or(() -> SimilarName.among(names, key))
        .map(near -> " (did you mean " + near + "?)")
        .orElse("");
  }
}
