package io.gofka.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.gofka.schema.language.JsonKind;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The kinds of JSON that a JSON Schema takes for a property, by types and lists of values. */
final class PropertyKinds {
  private static final Map<String, JsonKind> FORMATS =
      Map.of("date", JsonKind.DATE, "date-time", JsonKind.INSTANT);

  private PropertyKinds() {}

  static Set<JsonKind> at(Rules root, List<String> path) {
    List<Rules> declared = declarations(root, path).toList();
    Set<JsonKind> kinds =
        Stream.of(JsonKind.values())
            .filter(kind -> !declared.isEmpty() && allows(root, path, kind))
            .collect(Collectors.toCollection(HashSet::new));
    for (Rules rules : declared) {
      JsonKind dated = FORMATS.get(rules.node.path("format").asText());
      if (dated != null
          && !kinds.contains(JsonKind.EMPTY_STRING)
          && kinds.remove(JsonKind.STRING)) {
        kinds.add(dated);
      }
    }
    return kinds;
  }

  /** The subschemas that describe the property. */
  private static Stream<Rules> declarations(Rules rules, List<String> path) {
    if (rules.isChoice()) {
      return rules.each(rules.node).stream().flatMap(choice -> declarations(choice, path));
    }
    Stream<Rules> own =
        path.isEmpty()
            ? Stream.of(rules).filter(each -> !each.node.isBoolean())
            : rules.property(path.get(0), false).stream()
                .flatMap(property -> declarations(property, path.subList(1, path.size())));
    return Stream.concat(own, rules.parts().stream().flatMap(part -> declarations(part, path)));
  }

  private static boolean allows(Rules rules, List<String> path, JsonKind kind) {
    if (rules.isChoice()) {
      List<Rules> declaring =
          rules.each(rules.node).stream()
              .filter(choice -> declarations(choice, path).findAny().isPresent())
              .toList();
      return declaring.isEmpty()
          || declaring.stream().anyMatch(choice -> allows(choice, path, kind));
    }
    boolean itself =
        path.isEmpty()
            ? takes(rules, kind)
            : rules.property(path.get(0), false).stream()
                .allMatch(property -> allows(property, path.subList(1, path.size()), kind));
    return itself && rules.parts().stream().allMatch(part -> allows(part, path, kind));
  }

  private static boolean takes(Rules rules, JsonKind kind) {
    return switch (kind) {
      case NULL -> hasType(rules, "null", JsonNode::isNull);
      case BOOLEAN -> hasType(rules, "boolean", JsonNode::isBoolean);
      case NUMBER -> hasType(rules, "integer", JsonNode::isNumber);
      case FRACTION -> hasType(rules, "number", JsonNode::isNumber);
      case DATE, INSTANT -> false; // Only a format says so.
      case STRING -> hasType(rules, "string", JsonNode::isTextual);
      case EMPTY_STRING -> !rules.node.has("format") && rules.accepts(TextNode.valueOf(""));
      case OBJECT -> hasType(rules, "object", JsonNode::isObject);
      case ARRAY -> hasType(rules, "array", JsonNode::isArray);
    };
  }

  private static boolean hasType(Rules rules, String type, Predicate<JsonNode> isOfType) {
    return rules.allowsType(type)
        && (rules.values() == null || rules.values().stream().anyMatch(isOfType));
  }
}
