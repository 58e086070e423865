package io.gofka.schema.avro;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.avro.Schema;

/** A value of a union stands in JSON without the name of its type, unless that loses the type. */
final class Unions {
  private static final int MAX_DESCRIBED = 10;
  private static final int LAST = 3;

  private enum Form {
    TEXT,
    NUMBER,
    OTHER
  }

  private Unions() {}

  static boolean isNamed(Schema schema) {
    Schema.Type type = schema.getType();
    return type == Schema.Type.RECORD || type == Schema.Type.ENUM || type == Schema.Type.FIXED;
  }

  /** Whether it has only one type beside null. */
  static boolean isSimple(Schema union) {
    return union.getTypes().size() <= (union.getIndexNamed("null") == null ? 1 : 2);
  }

  /**
   * @param isSpecial for a long that fits an int, a time of day outside the day, NaN and infinity
   */
  static boolean needsName(Schema union, Schema branch, boolean isSpecial) {
    boolean isEarlier = true;
    for (Schema other : union.getTypes()) {
      if (other.getFullName().equals(branch.getFullName())) {
        isEarlier = false;
      } else if (hides(other, branch) || hidesNumber(other, isEarlier, branch, isSpecial)) {
        return true;
      }
    }
    return looksNamed(branch, branch);
  }

  /** Of int and long, the earlier branch gets a number that fits both. */
  private static boolean hidesNumber(
      Schema other, boolean isEarlier, Schema branch, boolean isSpecial) {
    if (isPlainInteger(branch)) {
      return isEarlier
          && isPlainInteger(other)
          && (isSpecial || branch.getType() == Schema.Type.INT);
    }
    return isSpecial && (form(branch) == Form.TEXT || form(other) == Form.TEXT);
  }

  private static boolean isPlainInteger(Schema branch) {
    return form(branch) == Form.NUMBER && rank(branch) == 0;
  }

  /** Whether a branch is a record whose only field has the name of a type. */
  private static boolean looksNamed(Schema branch, Schema type) {
    return branch.getType() == Schema.Type.RECORD
        && branch.getFields().size() == 1
        && isCalled(type, branch.getFields().get(0).name());
  }

  /** Whether the JSON of a branch could be read as the other. */
  private static boolean hides(Schema other, Schema branch) {
    if (branch.getType() == Schema.Type.MAP) {
      return true; // Its only key may be the name of a type.
    }
    if (branch.getType() == Schema.Type.RECORD) {
      List<Schema.Field> fields = branch.getFields();
      return other.getType() == Schema.Type.MAP
          || looksNamed(branch, other)
          || (other.getType() == Schema.Type.RECORD
              && other.getFields().size() == fields.size()
              && fields.stream().allMatch(field -> other.getField(field.name()) != null));
    }
    return form(branch) != Form.OTHER
        && form(branch) == form(other)
        && (rank(branch) == LAST
            || (branch.getType() == Schema.Type.FLOAT && other.getType() == Schema.Type.DOUBLE));
  }

  static boolean isCalled(Schema branch, String name) {
    return branch.getFullName().equals(name) || branch.getName().equals(name);
  }

  /** Of the branches that a text or a number fits, the one with the lowest rank gets it. */
  static int rank(Schema branch, JsonNode json) {
    // For instance, a date as a number gives way to a decimal.
    boolean isOtherForm = form(branch) == (json.isTextual() ? Form.NUMBER : Form.TEXT);
    return rank(branch) + (isOtherForm ? LAST + 1 : 0);
  }

  private static int rank(Schema branch) {
    return switch (branch.getType()) {
      case STRING -> 0;
      case INT, LONG -> Logical.of(branch) == null ? 0 : LAST;
      case DOUBLE -> 1;
      case FLOAT -> 2;
      default -> LAST;
    };
  }

  /** Whether a schema, or a branch of it, is written as a number. */
  static boolean hasNumber(Schema schema) {
    return schema.isUnion()
        ? schema.getTypes().stream().anyMatch(Unions::hasNumber)
        : form(schema) == Form.NUMBER;
  }

  private static Form form(Schema branch) {
    Logical logical = Logical.of(branch);
    return switch (branch.getType()) {
      case STRING, ENUM -> Form.TEXT;
      case BYTES, FIXED -> logical == Logical.DECIMAL ? Form.NUMBER : Form.TEXT;
      case INT, LONG -> logical == null ? Form.NUMBER : Form.TEXT;
      case FLOAT, DOUBLE -> Form.NUMBER;
      default -> Form.OTHER;
    };
  }

  /** For messages. */
  static String describe(Schema schema) {
    if (!schema.isUnion()) {
      return (isNamed(schema) ? schema.getType().getName() + " " : "") + schema.getFullName();
    }
    List<Schema> all = schema.getTypes();
    return all.stream()
            .limit(MAX_DESCRIBED)
            .map(Unions::describe)
            .collect(Collectors.joining(" or "))
        + (all.size() > MAX_DESCRIBED ? " or others" : "");
  }
}
