package io.gofka.node.config.file;

import io.gofka.node.config.HomeDirectory;
import io.gofka.node.config.LoginKeys;
import io.gofka.node.config.Mistake;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.node.config.Origin;
import io.gofka.node.config.Setting;
import io.gofka.platform.config.JaasModule;
import io.gofka.platform.config.JaasText;
import io.gofka.platform.config.RefusedValueException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns the file of {@link LoginKeys#JAAS_FILE} into settings: the section {@code KafkaServer}
 * becomes {@code sasl.jaas.config}, and {@code NAME.KafkaServer} that of the listener NAME. As in
 * Kafka, only a setting for one mechanism takes precedence over the file.
 */
public final class JaasFile {
  /** The JVM's name for the file. */
  public static final String PROPERTY = "java.security.auth.login.config";

  private static final String SERVER = "KafkaServer";
  private static final String SETTING = "sasl.jaas.config";
  private static final String OF_LISTENER = NodeConfigReader.KAFKA + "listener.name.";

  private final Function<String, Optional<String>> properties;
  private final List<Mistake> mistakes;
  private final List<String> notes;

  /**
   * @param properties the JVM's, which values in the file may name as <code>${name}</code>
   */
  public JaasFile(
      Function<String, Optional<String>> properties, List<Mistake> mistakes, List<String> notes) {
    this.properties = properties;
    this.mistakes = mistakes;
    this.notes = notes;
  }

  /** The setting that the JVM's option stands for. */
  public static Optional<Setting> ofJvm() {
    return Optional.ofNullable(System.getProperty(PROPERTY))
        .filter(path -> !path.isBlank())
        .map(
            path ->
                new Setting(
                    LoginKeys.JAAS_FILE.name(),
                    path,
                    new Origin.Other("-D" + PROPERTY),
                    Setting.Form.YAML));
  }

  /** Adds the settings of the file that one of these names. */
  public void addTo(Map<String, Setting> settings) {
    Setting named = settings.get(LoginKeys.JAAS_FILE.name());
    if (!mentionsSasl(settings)) {
      notes.add(named.where() + ": " + named.value() + " is not read: no listener has SASL.");
      return;
    }
    Map<String, Setting> read = read(named);
    boolean forAll = read.containsKey(NodeConfigReader.KAFKA + SETTING);
    for (Setting other : List.copyOf(settings.values())) {
      boolean withoutMechanism =
          other.key().matches("kafka\\.(listener\\.name\\.[^.]+\\.)?sasl\\.jaas\\.config");
      if (withoutMechanism && (forAll || read.containsKey(other.key()))) {
        settings.remove(other.key());
        notes.add(
            "%s: %s is not used: as in Kafka, %s takes precedence, unless the name has a listener and a mechanism."
                .formatted(other.where(), other.name(), named.value()));
      }
    }
    settings.putAll(read);
  }

  private static boolean mentionsSasl(Map<String, Setting> settings) {
    return Stream.of("kafka.listeners", "kafka.listener.security.protocol.map")
        .filter(settings::containsKey)
        .anyMatch(key -> settings.get(key).value().toUpperCase(Locale.ROOT).contains("SASL"));
  }

  private Map<String, Setting> read(Setting named) {
    Map<String, Setting> read = new LinkedHashMap<>();
    Origin where = new Origin.Other(named.value() + " (" + named.where() + ")");
    try {
      Path file = path(named.value());
      List<String> others = new ArrayList<>();
      for (JaasText.Section section : JaasText.sections(FileSettings.text(file))) {
        if (section.name().toLowerCase(Locale.ROOT).endsWith("kafkaserver")) {
          add(section, new Origin.Line(file.toString(), section.line()), read);
        } else {
          others.add(section.name());
        }
      }
      if (read.isEmpty()) {
        notes.add(where + " has no section " + SERVER + ", so it adds no users.");
      }
      if (!others.isEmpty()) {
        notes.add(file + ": sections for other programs: " + String.join(", ", others) + ".");
      }
    } catch (RefusedValueException malformed) {
      mistakes.add(Mistake.inFile(where, "its modules must be " + malformed.getMessage()));
    } catch (IllegalArgumentException unreadable) {
      mistakes.add(Mistake.inFile(where, unreadable.getMessage()));
    }
    return read;
  }

  /** The JVM also takes a URL, and a second equals sign for "only this file". */
  private static Path path(String written) {
    String name = written.strip().replaceFirst("^=", "");
    return name.startsWith("file:/")
        ? Path.of(URI.create(name))
        : Path.of(HomeDirectory.expand(name.replaceFirst("^file:", "")));
  }

  private void add(JaasText.Section section, Origin where, Map<String, Setting> read) {
    String name = section.name();
    String prefix = name.substring(0, name.length() - SERVER.length()).toLowerCase(Locale.ROOT);
    if (!name.equals(prefix + SERVER) || !(prefix.isEmpty() || prefix.endsWith("."))) {
      mistakes.add(
          Mistake.inFile(
              where,
              "the section %s must be named %s, or name.%2$s with a listener's name in lower case"
                  .formatted(name, SERVER)));
      return;
    }
    String key = (prefix.isEmpty() ? NodeConfigReader.KAFKA : OF_LISTENER + prefix) + SETTING;
    String text =
        section.modules().stream()
            .map(module -> expanded(module, where).text())
            .collect(Collectors.joining(" "));
    Setting before = read.put(key, new Setting(key, text, where, Setting.Form.PROPERTIES));
    if (before != null) {
      mistakes.add(Mistake.inFile(where, "the section " + name + " is also at " + before.where()));
    }
  }

  private JaasModule expanded(JaasModule module, Origin where) {
    Map<String, String> options = new LinkedHashMap<>();
    Pattern reference = Pattern.compile("\\$\\{([^{}]+)}");
    module
        .options()
        .forEach(
            (option, value) ->
                options.put(
                    option,
                    reference
                        .matcher(value)
                        .replaceAll(
                            found ->
                                Matcher.quoteReplacement(
                                    property(found.group(1), option, where)))));
    return new JaasModule(module.className(), options);
  }

  private String property(String name, String option, Origin where) {
    Optional<String> value = properties.apply(name.equals("/") ? "file.separator" : name);
    if (value.isEmpty()) {
      mistakes.add(
          Mistake.inFile(
              where,
              "the option %s names a property of the JVM that isn't set; add -D%s=…"
                  .formatted(option, name)));
    }
    return value.orElse(name);
  }
}
