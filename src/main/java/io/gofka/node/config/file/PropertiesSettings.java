package io.gofka.node.config.file;

import io.gofka.node.config.Mistake;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.node.config.NodeKeys;
import io.gofka.node.config.Origin;
import io.gofka.node.config.Setting;
import io.gofka.platform.config.BrokerConfigs;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * Reads the settings of Kafka's {@code server.properties}, each with its line. The format is that
 * of {@link Properties}, which doesn't report lines. Kafka's settings have their own names there;
 * the node's own settings are also allowed ({@code server.cluster.peers=…}). If a setting occurs
 * several times, the last one applies, as in Kafka.
 */
final class PropertiesSettings {
  private static final int MAX_SETTINGS = 10_000;
  private static final String BAD_ESCAPE =
      "\\u must be followed by four hexadecimal digits; write a backslash as \\\\";

  private final String file;
  private final List<Mistake> mistakes;
  private final List<String> notes;
  private final Map<String, Setting> settings = new LinkedHashMap<>();

  private PropertiesSettings(String file, List<Mistake> mistakes, List<String> notes) {
    this.file = file;
    this.mistakes = mistakes;
    this.notes = notes;
  }

  static List<Setting> read(String text, String file, List<Mistake> mistakes, List<String> notes) {
    PropertiesSettings reader = new PropertiesSettings(file, mistakes, notes);
    reader.read(text.split("\\r\\n|\\r|\\n", -1));
    return List.copyOf(reader.settings.values());
  }

  private void read(String[] lines) {
    for (int i = 0; i < lines.length; i++) {
      int first = i;
      String line = lines[i].stripLeading();
      if (line.isEmpty() || line.startsWith("#") || line.startsWith("!")) {
        continue;
      }
      StringBuilder whole = new StringBuilder(line);
      while (endsInTheMiddle(whole)) {
        whole.setLength(whole.length() - 1);
        if (++i == lines.length) {
          break;
        }
        whole.append(lines[i].stripLeading());
      }
      if (settings.size() == MAX_SETTINGS) {
        String bound =
            "there are more than " + MAX_SETTINGS + " settings, too many for a configuration";
        mistakes.add(Mistake.inFile(new Origin.Line(file, first + 1), bound));
        return;
      }
      add(whole.toString(), new Origin.Line(file, first + 1));
    }
  }

  /** A backslash at the end continues the line, unless it is escaped by another one. */
  private static boolean endsInTheMiddle(CharSequence line) {
    int backslashes = 0;
    while (backslashes < line.length() && line.charAt(line.length() - 1 - backslashes) == '\\') {
      backslashes++;
    }
    return backslashes % 2 == 1;
  }

  private void add(String line, Origin where) {
    Properties parsed = new Properties();
    try {
      parsed.load(new StringReader(line));
    } catch (IllegalArgumentException _) {
      mistakes.add(Mistake.inFile(where, BAD_ESCAPE));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    for (String name : parsed.stringPropertyNames()) {
      put(new Setting(key(name), parsed.getProperty(name).strip(), where, Setting.Form.PROPERTIES));
    }
  }

  private void put(Setting setting) {
    Setting before = settings.remove(setting.key());
    if (before != null && !before.value().equals(setting.value())) {
      notes.add(
          "%s: %s is set again; this value applies, not the one at %s."
              .formatted(setting.where(), setting.name(), before.where()));
    }
    settings.put(setting.key(), setting);
  }

  /** The full name of a setting: all names that aren't the node's own are Kafka's. */
  private static String key(String name) {
    boolean known = BrokerConfigs.KEYS.find(name).isPresent() || BrokerConfigs.isOnlyKafkas(name);
    boolean full = NodeKeys.isBelowSection(name) || name.startsWith(NodeConfigReader.KAFKA);
    return known || !full ? NodeConfigReader.KAFKA + name : name;
  }
}
