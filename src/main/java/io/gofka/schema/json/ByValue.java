package io.gofka.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BigIntegerNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.keyword.KeywordValidator;
import com.networknt.schema.path.NodePath;
import io.gofka.schema.language.JsonText;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.StreamSupport;

/**
 * Gives a keyword's validator each number in a form that it compares exactly. The library alone
 * would cut 1e19 down to a long, round a long to a double, and tell a nested 1.0 from 1.
 */
record ByValue(KeywordValidator validator, UnaryOperator<JsonNode> form)
    implements KeywordValidator {
  private static final int DIGITS_IN_LONG = 18;
  private static final int STEPS_PER_NODE = 10;

  /** The keyword's value in the schema, as its validator needs it. */
  static JsonNode argument(String keyword, JsonNode value) {
    return switch (keyword) {
      case "const", "enum" -> canonical(value);
      case "multipleOf" -> asDecimal(value);
      default -> value;
    };
  }

  /** The validator itself if its keyword compares no values. */
  static KeywordValidator around(KeywordValidator validator, String keyword, JsonNode argument) {
    return switch (keyword) {
      case "const" ->
          argument.isContainerNode() ? new ByValue(validator, ByValue::canonical) : validator;
      case "enum" ->
          StreamSupport.stream(argument.spliterator(), false).anyMatch(JsonNode::isContainerNode)
              ? new ByValue(validator, ByValue::canonical)
              : validator;
      case "multipleOf" -> new ByValue(validator, ByValue::asDecimal);
      case "minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum" ->
          new ByValue(validator, ByValue::asIntegerIfWhole);
      case "uniqueItems" ->
          argument.booleanValue() ? new ByValue(validator, ByValue::equalItems) : validator;
      default -> validator;
    };
  }

  @Override
  public void validate(ExecutionContext execution, JsonNode node, JsonNode root, NodePath path) {
    validator.validate(execution, form.apply(node), root, path);
  }

  @Override
  public String getKeyword() {
    return validator.getKeyword();
  }

  @Override
  public SchemaLocation getSchemaLocation() {
    return validator.getSchemaLocation();
  }

  private static JsonNode asDecimal(JsonNode node) {
    return node.isNumber() ? DecimalNode.valueOf(node.decimalValue()) : node;
  }

  private static JsonNode asIntegerIfWhole(JsonNode node) {
    return node.isFloatingPointNumber() && stripped(node).scale() <= 0
        ? BigIntegerNode.valueOf(node.bigIntegerValue())
        : node;
  }

  /**
   * The first two equal items of an array, or no items. Unlike the library's set of nodes, a set of
   * texts stays fast when hash codes collide.
   */
  private static JsonNode equalItems(JsonNode node) {
    ArrayNode found = JsonNodeFactory.instance.arrayNode();
    Set<String> seen = new HashSet<>();
    for (int i = 0; node.isArray() && i < node.size(); i++) {
      String text = JsonText.sorted(canonical(node.get(i)));
      Effort.current().spend(text.length());
      if (!seen.add(text)) {
        return found.add(text).add(text);
      }
    }
    return found;
  }

  /** Equal numbers become equal nodes with equal texts, at any depth. */
  private static JsonNode canonical(JsonNode node) {
    Effort.current().spend(STEPS_PER_NODE);
    if (node.isNumber()) {
      BigDecimal number = stripped(node);
      return number.scale() <= 0 && number.precision() - number.scale() <= DIGITS_IN_LONG
          ? LongNode.valueOf(number.longValue())
          : DecimalNode.valueOf(number);
    }
    if (node.isArray()) {
      ArrayNode array = JsonNodeFactory.instance.arrayNode(node.size());
      node.forEach(item -> array.add(canonical(item)));
      return array;
    }
    if (node.isObject()) {
      ObjectNode object = JsonNodeFactory.instance.objectNode();
      node.properties().forEach(field -> object.set(field.getKey(), canonical(field.getValue())));
      return object;
    }
    return node;
  }

  private static BigDecimal stripped(JsonNode node) {
    BigDecimal number = node.decimalValue();
    long digits = number.precision() + Math.max(0L, -number.scale());
    Effort.current().spend(digits * digits / 100);
    return number.stripTrailingZeros();
  }
}
