package io.gofka.node.config;

import io.gofka.node.config.file.FileSettings;
import io.gofka.platform.config.SecurityProtocol;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The settings of a node while they are collected from files and variables, with the mistakes and
 * notes so far. Nothing is checked yet, so questions about listeners tolerate any text.
 */
public final class GivenSettings {
  public static final String LISTENERS = "listeners";
  public static final String ADVERTISED = "advertised.listeners";
  public static final String PROTOCOLS = "listener.security.protocol.map";
  public static final String CONTROLLER_NAMES = "controller.listener.names";

  private static final String KAFKA = NodeConfigReader.KAFKA;

  private final Map<String, Setting> settings;
  private final List<Mistake> mistakes;
  private final List<String> notes;

  /** Changes the given collections. */
  GivenSettings(Map<String, Setting> settings, List<Mistake> mistakes, List<String> notes) {
    this.settings = settings;
    this.mistakes = mistakes;
    this.notes = notes;
  }

  public Collection<Setting> all() {
    return List.copyOf(settings.values());
  }

  public Optional<Setting> find(String key) {
    return Optional.ofNullable(settings.get(key));
  }

  /** The value of a setting with Kafka's name. */
  public Optional<String> kafka(String name) {
    return find(KAFKA + name).map(Setting::value);
  }

  public boolean hasKey(Predicate<String> key) {
    return settings.keySet().stream().anyMatch(key);
  }

  public void put(Setting setting) {
    settings.remove(setting.key());
    settings.put(setting.key(), setting);
  }

  public void putIfAbsent(Setting setting) {
    settings.putIfAbsent(setting.key(), setting);
  }

  public void readFile(Path file) {
    FileSettings.read(file, mistakes, notes).forEach(this::put);
  }

  public void remove(String key) {
    settings.remove(key);
  }

  public void refuse(Origin where, String problem) {
    mistakes.add(Mistake.inFile(where, problem));
  }

  public void note(String sentence) {
    notes.add(sentence);
  }

  /** The items of a list with Kafka's name, in capitals. */
  public List<String> list(String name) {
    return kafka(name).stream()
        .flatMap(text -> Arrays.stream(text.split(",")))
        .map(item -> item.strip().toUpperCase(Locale.ROOT))
        .filter(item -> !item.isEmpty())
        .toList();
  }

  /** The names in a list of listeners or protocols. */
  public List<String> names(String list) {
    return list(list).stream().map(item -> item.split(":", -1)[0].strip()).toList();
  }

  public Optional<SecurityProtocol> protocolOf(String listener) {
    Map<String, String> protocols = new LinkedHashMap<>();
    for (String pair : list(PROTOCOLS)) {
      String[] parts = pair.split(":", 2);
      protocols.put(parts[0].strip(), parts[parts.length - 1].strip());
    }
    String name = protocols.getOrDefault(listener, listener);
    return Arrays.stream(SecurityProtocol.values()).filter(it -> it.name().equals(name)).findAny();
  }

  /** The names of this node's listeners that have such a protocol. */
  public List<String> listeners(Predicate<SecurityProtocol> protocol) {
    List<String> names = new ArrayList<>(names(LISTENERS));
    names.removeIf(name -> protocolOf(name).filter(protocol).isEmpty());
    return names;
  }

  /** The mechanisms that a SASL listener offers, except a default one for bearer tokens. */
  public List<String> mechanisms(String listener) {
    String name = "sasl.enabled.mechanisms";
    List<String> own = list(ofListener(listener, name));
    List<String> set = own.isEmpty() ? list(name) : own;
    return set.isEmpty() ? List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512") : set;
  }

  /** Kafka's name of a setting for one listener. */
  public static String ofListener(String listener, String setting) {
    return "listener.name." + listener.toLowerCase(Locale.ROOT) + "." + setting;
  }
}
