package io.gofka.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.networknt.schema.Schema;
import com.networknt.schema.SpecificationVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A subschema as its draft understands it, or one anyOf or oneOf of a subschema. Each exists once
 * in a comparison, and is used by one thread.
 */
final class Rules {
  private static final List<String> CONDITIONAL =
      List.of(
          "anyOf",
          "oneOf",
          "if",
          "dependentSchemas",
          "dependencies",
          "$dynamicRef",
          "$recursiveRef");

  final JsonNode node;
  private final Documents documents;
  private final IdentityHashMap<JsonNode, Rules> known;
  private final Schema compiled;
  private final Map<String, BoundedPattern> patterns = new HashMap<>();

  private Rules(JsonNode node, Documents documents, IdentityHashMap<JsonNode, Rules> known) {
    this.node = node;
    this.documents = documents;
    this.known = known;
    this.compiled = documents.compiled(node);
  }

  static Rules of(Documents documents) {
    return new Rules(BooleanNode.TRUE, documents, new IdentityHashMap<>())
        .at(documents.root.getSchemaNode());
  }

  /** Another one of the same documents. A missing one allows everything. */
  Rules at(JsonNode other) {
    return known.computeIfAbsent(other, any -> new Rules(other, documents, known));
  }

  /** Null if it has no keywords. */
  SpecificationVersion draft() {
    return compiled == null
        ? null
        : compiled.getSchemaContext().getDialect().getSpecificationVersion();
  }

  /** Missing also where its draft has no such keyword, or ignores it beside a $ref. */
  JsonNode get(String keyword) {
    Effort.current().spend(2);
    boolean counts =
        compiled != null
            && node.has(keyword)
            && compiled.getSchemaContext().getDialect().getKeywords().containsKey(keyword)
            && !(node.has("$ref") && draft().getOrder() <= SpecificationVersion.DRAFT_7.getOrder());
    return counts ? node.get(keyword) : MissingNode.getInstance();
  }

  boolean has(String keyword) {
    return !get(keyword).isMissingNode();
  }

  Rules sub(String keyword) {
    return at(get(keyword));
  }

  /** Null without a $ref. */
  Rules target() {
    return documents.target(node) == null ? null : at(documents.target(node));
  }

  boolean allowsNothing() {
    return node.isBoolean() && !node.asBoolean();
  }

  boolean isChoice() {
    return node.isArray();
  }

  List<Rules> each(JsonNode schemas) {
    return schemas.valueStream().map(this::at).toList();
  }

  /** What applies to the same value as well. */
  List<Rules> parts() {
    List<Rules> parts = new ArrayList<>(each(get("allOf")));
    Stream.of("anyOf", "oneOf").filter(this::has).map(this::sub).forEach(parts::add);
    if (target() != null) {
      parts.add(target());
    }
    return parts;
  }

  /** Adds itself, its parts and theirs. */
  Set<Rules> addTo(Set<Rules> all) {
    if (!node.isMissingNode() && all.add(this)) {
      parts().forEach(part -> part.addTo(all));
    }
    return all;
  }

  Set<Rules> withParts() {
    return addTo(new LinkedHashSet<>());
  }

  boolean accepts(JsonNode value) {
    return compiled == null ? !allowsNothing() : JsonSchema.misfit(compiled, value).isEmpty();
  }

  /** Those of const or enum; null if it has neither. */
  List<JsonNode> values() {
    return has("const")
        ? List.of(get("const"))
        : has("enum") ? get("enum").valueStream().toList() : null;
  }

  /** Here, "number" means those with a fraction. */
  boolean allowsType(String type) {
    List<String> types = get("type").isArray() ? texts(get("type")) : List.of(get("type").asText());
    return !has("type")
        || types.contains(type)
        || (type.equals("integer") && types.contains("number"));
  }

  /** By types and lists of values, and not by bounds. */
  boolean allowsNumbers() {
    return isChoice()
        ? each(node).stream().anyMatch(Rules::allowsNumbers)
        : !allowsNothing()
            && allowsType("integer")
            && (values() == null || values().stream().anyMatch(JsonNode::isNumber))
            && parts().stream().allMatch(Rules::allowsNumbers);
  }

  /** Whether its unevaluatedProperties and unevaluatedItems depend on the value. */
  boolean isConditional() {
    return withParts().stream().anyMatch(part -> CONDITIONAL.stream().anyMatch(part::has));
  }

  /** What it asks of the property with a name. */
  List<Rules> property(String name, boolean withUnevaluated) {
    List<Rules> found = new ArrayList<>();
    if (get("properties").has(name)) {
      found.add(at(get("properties").get(name)));
    }
    for (Map.Entry<String, JsonNode> pattern : get("patternProperties").properties()) {
      if (patterns.computeIfAbsent(pattern.getKey(), BoundedPattern::new).matches(name)) {
        found.add(at(pattern.getValue()));
      }
    }
    if (found.isEmpty() && has("additionalProperties")) {
      found.add(sub("additionalProperties"));
    } else if (withUnevaluated
        && has("unevaluatedProperties")
        && withParts().stream()
            .allMatch(
                part ->
                    part.property(name, false).isEmpty()
                        && (part.equals(this) || !part.has("unevaluatedProperties")))) {
      found.add(sub("unevaluatedProperties"));
    }
    return found;
  }

  /** The schemas of the first items of an array. */
  JsonNode tuple() {
    return get("items").isArray() ? get("items") : get("prefixItems");
  }

  /** What it asks of the item at an index. */
  Rules item(int index, boolean withUnevaluated) {
    String rest = get("items").isArray() ? "additionalItems" : "items";
    return index < tuple().size()
        ? at(tuple().get(index))
        : sub(has(rest) || !withUnevaluated ? rest : "unevaluatedItems");
  }

  static List<String> texts(JsonNode array) {
    return array.valueStream().map(JsonNode::asText).toList();
  }
}
