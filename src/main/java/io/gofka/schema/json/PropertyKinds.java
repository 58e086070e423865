package io.gofka.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.gofka.schema.language.JsonKind;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The kinds of JSON that a JSON Schema takes for a property, by types and lists of values. */
final class PropertyKinds {
  private PropertyKinds() {}

  static Set<JsonKind> at(Rules root, List<String> path) {
    return isDeclared(root, path)
        ? Stream.of(JsonKind.values())
            .filter(kind -> allows(root, path, kind))
            .collect(Collectors.toSet())
        : Set.of();
  }

  private static boolean isDeclared(Rules rules, List<String> path) {
    if (path.isEmpty()) {
      return !rules.node.isBoolean();
    }
    return rules.isChoice()
        ? rules.each(rules.node).stream().anyMatch(choice -> isDeclared(choice, path))
        : rules.property(path.get(0), false).stream()
                .anyMatch(property -> isDeclared(property, path.subList(1, path.size())))
            || rules.parts().stream().anyMatch(part -> isDeclared(part, path));
  }

  private static boolean allows(Rules rules, List<String> path, JsonKind kind) {
    if (rules.isChoice()) {
      List<Rules> declaring =
          rules.each(rules.node).stream().filter(choice -> isDeclared(choice, path)).toList();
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
