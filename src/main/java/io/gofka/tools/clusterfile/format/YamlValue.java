package io.gofka.tools.clusterfile.format;

import io.gofka.common.SimilarName;
import io.gofka.tools.clusterfile.Problem;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * The value of a key. Values are texts as they are written, so {@code no} and {@code 007} are
 * neither false nor 7. A method that finds another form than it expects notes a problem and returns
 * an empty result, so that the reader goes on to find all mistakes.
 */
final class YamlValue {
  private static final int MAX_MERGE_DEPTH = 32;

  private final String key;
  private final int line;
  private final Node node;
  private final List<Problem> problems;
  private final Expansion expansion;

  /** Each map is read once, however many aliases it has. */
  private final Map<Node, Map<String, YamlValue>> maps;

  private YamlValue(
      String key,
      int line,
      Node node,
      List<Problem> problems,
      Expansion expansion,
      Map<Node, Map<String, YamlValue>> maps) {
    this.key = key;
    this.line = line;
    this.node = node;
    this.problems = problems;
    this.expansion = expansion;
    this.maps = maps;
  }

  static YamlValue root(Node document, List<Problem> problems, Expansion expansion) {
    return new YamlValue(
        "the file", line(document), document, problems, expansion, new IdentityHashMap<>());
  }

  static int line(Node node) {
    return node.getStartMark().getLine() + 1;
  }

  int line() {
    return line;
  }

  Expansion expansion() {
    return expansion;
  }

  void refuse(String message) {
    expansion.addValues(1, line);
    expansion.addText(message, line);
    problems.add(new Problem(line, message));
  }

  private YamlValue child(String name, int at, Node value) {
    YamlValue child = new YamlValue(name, at, value, problems, expansion, maps);
    if (!value.getTag().startsWith(Tag.PREFIX) || value.getTag().equals(Tag.BINARY)) {
      child.refuse("YAML's tags aren't supported; a text that begins with ! needs quotes");
    }
    return child;
  }

  private boolean isEmpty() {
    return node instanceof ScalarNode && node.getTag().equals(Tag.NULL);
  }

  boolean isMap() {
    return node instanceof MappingNode;
  }

  /** The entries of a map, with those that {@code <<} merges into it. */
  Map<String, YamlValue> entries() {
    return entries(0);
  }

  private Map<String, YamlValue> entries(int depth) {
    if (!(node instanceof MappingNode mapping)) {
      if (!isEmpty()) {
        refuse(shown(key) + " needs entries of the form name: value");
      }
      return Map.of();
    }
    if (maps.containsKey(node)) {
      expansion.addValues(maps.get(node).size(), line);
      return maps.get(node);
    }
    Map<String, YamlValue> entries = new LinkedHashMap<>();
    maps.put(node, entries);
    for (NodeTuple tuple : mapping.getValue()) {
      int at = line(tuple.getKeyNode());
      if (!(tuple.getKeyNode() instanceof ScalarNode name)) {
        problems.add(new Problem(at, "expected a name before the colon"));
        continue;
      }
      YamlValue value = child(name.getValue(), at, tuple.getValueNode());
      YamlValue before = entries.putIfAbsent(name.getValue(), value);
      if (before != null) {
        value.refuse(shown(name.getValue()) + " is already in line " + before.line);
      }
    }
    if (mapping.isMerged()) {
      merge(entries.remove("<<"), entries, depth);
    }
    expansion.addValues(entries.size(), line);
    return entries;
  }

  private static void merge(YamlValue sources, Map<String, YamlValue> entries, int depth) {
    if (sources == null) {
      return;
    }
    if (depth > MAX_MERGE_DEPTH) {
      sources.refuse("more than " + MAX_MERGE_DEPTH + " maps are merged into each other");
      return;
    }
    for (YamlValue source : sources.items()) {
      new LinkedHashMap<>(source.entries(depth + 1)).forEach(entries::putIfAbsent);
    }
  }

  /** The entries of a map that may have only these keys. */
  Fields fields(List<String> known) {
    Map<String, YamlValue> entries = entries();
    entries.forEach(
        (name, value) -> {
          if (!known.contains(name)) {
            value.refuseAsUnknown(known);
          }
        });
    return new Fields(entries);
  }

  void refuseAsUnknown(List<String> known) {
    String hint =
        key.matches("(?s).*[:=].*")
            ? "write a colon and a space after the name"
            : SimilarName.among(known, key)
                .map(similar -> "did you mean " + similar + "?")
                .orElse("the keys here are " + String.join(", ", known));
    refuse("unknown key " + shown(key) + "; " + hint);
  }

  /** Without a space after its colon, a key includes its value, which may be a password. */
  private static String shown(String key) {
    return key.replaceFirst("(?s)[:=].+", "");
  }

  /** The items of a list. A single value counts as a list of one item. */
  List<YamlValue> items() {
    if (!(node instanceof SequenceNode list)) {
      return isEmpty() ? List.of() : List.of(this);
    }
    expansion.addValues(list.getValue().size(), line);
    List<YamlValue> items = new ArrayList<>();
    list.getValue().forEach(item -> items.add(child(key, line(item), item)));
    return items;
  }

  Optional<String> text() {
    if (node instanceof ScalarNode scalar && !isEmpty()) {
      expansion.addText(scalar.getValue(), line);
      return Optional.of(scalar.getValue());
    }
    refuse(
        shown(key)
            + (isEmpty()
                ? " has no value; a text such as null or ~ needs quotes"
                : " needs a single value; a text that begins with [ or { needs quotes"));
    return Optional.empty();
  }

  /**
   * @param parser throws an IllegalArgumentException with the message for a wrong text
   */
  <T> Optional<T> parsed(Function<String, T> parser) {
    try {
      return text().map(parser);
    } catch (IllegalArgumentException wrong) {
      refuse(wrong.getMessage());
      return Optional.empty();
    }
  }

  /** The text of a value, or the items of a list with commas between them, as Kafka has lists. */
  Optional<String> textOrList() {
    return node instanceof SequenceNode
        ? Optional.of(String.join(",", items().stream().flatMap(it -> it.text().stream()).toList()))
        : text();
  }

  /** Leading zeros are refused, because other programs read 010 as 8. */
  OptionalInt number(int min, int max) {
    return parsed(
            text -> {
              if (!text.matches("0|[1-9]\\d{0,9}")
                  || Long.parseLong(text) < min
                  || Long.parseLong(text) > max) {
                String range =
                    max == Integer.MAX_VALUE ? "from " + min : "from " + min + " to " + max;
                throw new IllegalArgumentException(
                    "%s is a whole number %s without leading zeros, not '%s'"
                        .formatted(key, range, text));
              }
              return OptionalInt.of(Integer.parseInt(text));
            })
        .orElse(OptionalInt.empty());
  }

  /** For a key whose presence is its meaning. */
  void requireTrue() {
    if (text().filter(text -> !text.equals("true")).isPresent()) {
      refuse(key + " can only be true; otherwise leave it out");
    }
  }

  /** The entries of a map with fixed keys. */
  record Fields(Map<String, YamlValue> entries) {
    Optional<YamlValue> get(String key) {
      return Optional.ofNullable(entries.get(key));
    }

    boolean has(String key) {
      return entries.containsKey(key);
    }

    List<YamlValue> items(String key) {
      return get(key).map(YamlValue::items).orElse(List.of());
    }

    Map<String, YamlValue> map(String key) {
      return get(key).map(YamlValue::entries).orElse(Map.of());
    }

    Optional<String> text(String key) {
      return get(key).flatMap(YamlValue::text);
    }

    OptionalInt number(String key, int min, int max) {
      return get(key).map(value -> value.number(min, max)).orElse(OptionalInt.empty());
    }
  }
}
