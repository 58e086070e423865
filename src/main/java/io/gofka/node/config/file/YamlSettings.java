package io.gofka.node.config.file;

import io.gofka.node.config.HomeDirectory;
import io.gofka.node.config.Mistake;
import io.gofka.node.config.NodeKeys;
import io.gofka.node.config.Origin;
import io.gofka.node.config.Setting;
import io.gofka.node.config.SettingCheck;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Reads the settings of a YAML text, each with its line. Dotted names and nested maps are
 * equivalent: {@code server.port: 1} and {@code server: {port: 1}}. Values remain texts as they are
 * written, without YAML's conversion to types.
 */
final class YamlSettings {
  private static final int MAX_DEPTH = 32;
  private static final int MAX_SETTINGS = 10_000;

  private final String file;
  private final List<Mistake> mistakes;
  private final Map<String, Setting> settings = new LinkedHashMap<>();

  private YamlSettings(String file, List<Mistake> mistakes) {
    this.file = file;
    this.mistakes = mistakes;
  }

  /**
   * @param mistakes receives errors in the text
   */
  static List<Setting> read(String text, String file, List<Mistake> mistakes) {
    YamlSettings reader = new YamlSettings(file, mistakes);
    YamlLayout layout = new YamlLayout(text, file);
    mistakes.addAll(layout.mistakes());
    try {
      reader.parse(layout.mended());
    } catch (MarkedYAMLException noYaml) {
      int line = noYaml.getProblemMark() == null ? 1 : noYaml.getProblemMark().getLine() + 1;
      mistakes.add(
          layout
              .wrongQuotation()
              .or(layout::wrongIndentation)
              .orElseGet(
                  () ->
                      Mistake.inFile(
                          new Origin.Line(file, line),
                          "this is not YAML: " + noYaml.getProblem())));
    } catch (YAMLException noYaml) {
      String problem = noYaml.getMessage().lines().findFirst().orElse("");
      mistakes.add(Mistake.inFile(new Origin.Other(file), "this is not YAML: " + problem));
    }
    return List.copyOf(reader.settings.values());
  }

  private void parse(String text) {
    LoaderOptions options = new LoaderOptions();
    options.setCodePointLimit(Integer.MAX_VALUE); // The size of the file is bounded already.
    options.setNestingDepthLimit(MAX_DEPTH);
    Node root = new Yaml(new SafeConstructor(options)).compose(new StringReader(text));
    if (root == null || isEmpty(root)) {
      return;
    }
    if (!(root instanceof MappingNode mapping)) {
      mistakes.add(Mistake.inFile(where(root), "expected settings of the form name: value"));
      return;
    }
    collect("", mapping, 0);
  }

  private void collect(String prefix, MappingNode mapping, int depth) {
    // An alias may refer to a map that contains it; such nesting has no end.
    if (depth > MAX_DEPTH || settings.size() + mistakes.size() > MAX_SETTINGS) {
      mistakes.add(Mistake.inFile(where(mapping), "the settings are nested too deeply here"));
      return;
    }
    for (NodeTuple tuple : mapping.getValue()) {
      if (mistakes.size() > MAX_SETTINGS) {
        return;
      }
      if (!(tuple.getKeyNode() instanceof ScalarNode name)) {
        mistakes.add(Mistake.inFile(where(tuple.getKeyNode()), "expected a name here"));
        continue;
      }
      String key = prefix + name.getValue();
      Node value = tuple.getValueNode();
      if (value instanceof MappingNode map && !key.equals(NodeKeys.PEERS.name())) {
        collect(key + ".", map, depth + 1);
      } else if (!(isEmpty(value) && isSection(key))) {
        Origin where = where(tuple.getKeyNode());
        put(new Setting(key, text(key, value), where, Setting.Form.YAML), isMissing(key, value));
      }
    }
  }

  private void put(Setting setting, boolean missing) {
    if (missing) {
      mistakes.add(missing(setting));
      return;
    }
    if (isSection(setting.key())) {
      mistakes.add(
          Mistake.badValue(setting, "a section, with its settings indented in the lines below"));
      return;
    }
    Setting before = settings.putIfAbsent(setting.key(), setting);
    if (before != null) {
      mistakes.add(
          Mistake.refused(setting, setting.value(), "it is already set at " + before.where()));
    }
  }

  /** In {@code {port:1}} the colon belongs to the name. */
  private static Mistake missing(Setting setting) {
    int colon = setting.key().indexOf(':');
    if (colon > 0) {
      return Mistake.refused(setting, "", "a space is missing after the colon");
    }
    String allowed =
        SettingCheck.allowed(setting.key()).map(text -> "; it must be " + text).orElse("");
    return Mistake.refused(setting, "", "its value is missing" + allowed);
  }

  /** The text of a value: a list becomes items with commas, a map entries with equals signs. */
  private String text(String key, Node value) {
    if (value instanceof ScalarNode scalar) {
      return scalar.getValue();
    }
    List<String> items = new ArrayList<>();
    if (value instanceof SequenceNode sequence) {
      sequence.getValue().forEach(item -> items.add(scalar(key, item)));
    } else if (value instanceof MappingNode mapping) {
      for (NodeTuple tuple : mapping.getValue()) {
        items.add(scalar(key, tuple.getKeyNode()) + "=" + scalar(key, tuple.getValueNode()));
      }
    }
    return String.join(key.equals("kafka.super.users") ? ";" : ",", items);
  }

  private String scalar(String key, Node node) {
    if (node instanceof ScalarNode scalar) {
      return scalar.getValue();
    }
    mistakes.add(Mistake.inFile(where(node), "expected a single value in " + key));
    return "";
  }

  private static boolean isSection(String key) {
    return key.equals("kafka") || NodeKeys.isSection(key);
  }

  /** In YAML a bare tilde means null; here it means the home directory. */
  private static boolean isMissing(String key, Node value) {
    boolean home =
        value instanceof ScalarNode scalar && scalar.getValue().equals(HomeDirectory.SIGN);
    return isEmpty(value) && !(home && HomeDirectory.isPath(key));
  }

  private static boolean isEmpty(Node node) {
    return node instanceof ScalarNode && node.getTag().equals(Tag.NULL);
  }

  private Origin where(Node node) {
    return new Origin.Line(file, node.getStartMark().getLine() + 1);
  }
}
