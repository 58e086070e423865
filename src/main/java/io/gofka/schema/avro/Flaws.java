package io.gofka.schema.avro;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gofka.common.ClientName;
import io.gofka.schema.language.JsonText;
import io.gofka.schema.language.ParsedSchema.Sides;
import io.gofka.schema.language.SchemaLimits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;
import org.apache.avro.util.internal.Accessor;

/**
 * The invalid names and defaults of a schema. Hyphens and any namespace are allowed, since
 * connectors derive names from servers and tables. Avro's own check of defaults has no bound, and
 * accepts any string for an enum.
 */
final class Flaws {
  private static final int MAX_STEPS = 5_000_000;

  private final Schema root;
  private final List<String> sentences = new ArrayList<>();
  private final IdentityHashMap<Schema.Field, Boolean> validDefaults = new IdentityHashMap<>();
  private int steps;

  Flaws(Schema root) {
    this.root = root;
    Set<String> seen = new HashSet<>();
    Deque<Schema> open = new ArrayDeque<>(List.of(root));
    while (!open.isEmpty()) {
      Schema type = open.remove();
      if (!Unions.isNamed(type) || seen.add(type.getFullName())) {
        check(type);
        open.addAll(parts(type));
      }
    }
  }

  List<String> sentences() {
    return List.copyOf(sentences);
  }

  /** A reader fails when it needs an invalid default, so such a default counts as missing. */
  List<String> whyItCantRead(Schema writer, Sides sides) {
    if (!validDefaults.containsValue(false)) {
      return AvroCompatibility.reasons(root, writer, sides, "default");
    }
    JsonNode tree = JsonText.schema(root.toString().getBytes(UTF_8));
    removeInvalidDefaults(root, tree);
    Schema reader =
        new Schema.Parser(NameValidator.NO_VALIDATION)
            .setValidateDefaults(false)
            .parse(tree.toString());
    return AvroCompatibility.reasons(reader, writer, sides, "valid default");
  }

  private static List<Schema> parts(Schema type) {
    return switch (type.getType()) {
      case RECORD -> type.getFields().stream().map(Schema.Field::schema).toList();
      case UNION -> type.getTypes();
      case ARRAY -> List.of(type.getElementType());
      case MAP -> List.of(type.getValueType());
      default -> List.of();
    };
  }

  private void check(Schema type) {
    if (Unions.isNamed(type)) {
      checkName(type.getName());
    }
    if (type.getType() == Schema.Type.ENUM) {
      type.getEnumSymbols().forEach(this::checkName);
    } else if (type.getType() == Schema.Type.RECORD) {
      for (Schema.Field field : type.getFields()) {
        checkName(field.name());
        if (field.hasDefaultValue() && !hasValidDefault(field, 0)) {
          sentences.add(
              "The default of the field %s.%s doesn't fit its type, %s."
                  .formatted(
                      ClientName.shown(type.getName()),
                      field.name(),
                      field.schema().getType().getName()));
        }
      }
    }
  }

  private void checkName(String name) {
    if (name == null || !NameValidator.UTF_VALIDATOR.validate(name.replace('-', '_')).isOK()) {
      sentences.add(
          "The name '%s' must have only letters, digits and underscores, and no digit first."
              .formatted(name));
    }
  }

  private boolean hasValidDefault(Schema.Field field, int depth) {
    // A default that needs itself finds false here.
    if (field.hasDefaultValue() && validDefaults.putIfAbsent(field, false) == null) {
      validDefaults.put(field, fits(field.schema(), Accessor.defaultValue(field), depth));
    }
    return validDefaults.getOrDefault(field, false);
  }

  private boolean fits(Schema type, JsonNode value, int depth) {
    if (steps >= MAX_STEPS || depth > SchemaLimits.MAX_DEPTH) {
      return false;
    }
    steps += type.getType() == Schema.Type.RECORD ? 1 + type.getFields().size() : 1;
    int deeper = depth + 1;
    return switch (type.getType()) {
      case RECORD ->
          value.isObject()
              && type.getFields().stream()
                  .allMatch(
                      field ->
                          value.has(field.name())
                              ? fits(field.schema(), value.get(field.name()), deeper)
                              : hasValidDefault(field, deeper));
      case UNION -> type.getTypes().stream().anyMatch(branch -> fits(branch, value, deeper));
      case ARRAY ->
          value.isArray()
              && value.valueStream().allMatch(item -> fits(type.getElementType(), item, deeper));
      case MAP ->
          value.isObject()
              && value.valueStream().allMatch(item -> fits(type.getValueType(), item, deeper));
      case ENUM -> value.isTextual() && type.hasEnumSymbol(value.textValue());
      default -> type.isValidDefault(value);
    };
  }

  private void removeInvalidDefaults(Schema type, JsonNode json) {
    List<Schema> parts = json.isTextual() ? List.of() : parts(type);
    for (int i = 0; i < parts.size(); i++) {
      JsonNode part;
      if (type.getType() == Schema.Type.RECORD) {
        ObjectNode field = (ObjectNode) json.get("fields").get(i);
        if (!hasValidDefault(type.getFields().get(i), 0)) {
          field.remove("default");
        }
        part = field.get("type");
      } else {
        part = json.isArray() ? json.get(i) : json.get(json.has("items") ? "items" : "values");
      }
      removeInvalidDefaults(parts.get(i), part);
    }
  }
}
