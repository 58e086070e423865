package io.gofka.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Compares the keywords that have no subschema: bounds, multiples, patterns and uniqueness. */
final class Limits {
  private Limits() {}

  /** The reader's keywords for a type that don't follow from any of the writer's rules. */
  static List<String> unproven(Rules reader, Set<Rules> writer, String type) {
    Stream<String> keywords =
        switch (type) {
          case "object" -> Stream.of("minProperties", "maxProperties");
          case "array" -> Stream.of("minItems", "maxItems", "uniqueItems");
          case "string" -> Stream.of("minLength", "maxLength", "pattern");
          case "number", "integer" ->
              Stream.of("minimum", "exclusiveMinimum", "maximum", "exclusiveMaximum", "multipleOf");
          default -> Stream.of();
        };
    return keywords
        .filter(keyword -> reader.has(keyword) && !alwaysHolds(keyword, reader.get(keyword), type))
        .filter(keyword -> writer.stream().noneMatch(rules -> follows(keyword, reader, rules)))
        .toList();
  }

  private static boolean alwaysHolds(String keyword, JsonNode asked, String type) {
    return switch (keyword) {
      case "minProperties", "minItems", "minLength" -> asked.decimalValue().signum() <= 0;
      case "uniqueItems" -> !asked.asBoolean();
      case "exclusiveMinimum", "exclusiveMaximum" -> !asked.isNumber(); // In draft 4, a flag.
      case "multipleOf" -> type.equals("integer") && divides(asked, BigDecimal.ONE);
      default -> false;
    };
  }

  private static boolean follows(String keyword, Rules reader, Rules writer) {
    JsonNode asked = reader.get(keyword);
    JsonNode given = writer.get(keyword);
    return switch (keyword) {
      case "pattern", "uniqueItems" -> asked.equals(given);
      case "multipleOf" -> given.isNumber() && divides(asked, given.decimalValue());
      case "minimum", "exclusiveMinimum" ->
          within(reader, keyword, writer, "minimum")
              || within(reader, keyword, writer, "exclusiveMinimum");
      case "maximum", "exclusiveMaximum" ->
          within(reader, keyword, writer, "maximum")
              || within(reader, keyword, writer, "exclusiveMaximum");
      default -> within(reader, keyword, writer, keyword);
    };
  }

  private static boolean divides(JsonNode divisor, BigDecimal value) {
    return value.remainder(divisor.decimalValue()).signum() == 0;
  }

  private static boolean within(Rules reader, String asked, Rules writer, String given) {
    if (!writer.get(given).isNumber()) {
      return false;
    }
    int order = writer.get(given).decimalValue().compareTo(reader.get(asked).decimalValue());
    return order == 0
        ? isExclusive(writer, given) || !isExclusive(reader, asked)
        : (order > 0) == (asked.startsWith("min") || asked.endsWith("Minimum"));
  }

  private static boolean isExclusive(Rules rules, String bound) {
    return bound.startsWith("exclusive")
        || rules.node.path("exclusiveM" + bound.substring(1)).booleanValue();
  }
}
