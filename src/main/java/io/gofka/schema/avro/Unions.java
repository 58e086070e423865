package io.gofka.schema.avro;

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

  static boolean needsName(Schema union, Schema branch) {
    return !isSimple(union)
        && union.getTypes().stream()
            .anyMatch(
                other -> !other.getFullName().equals(branch.getFullName()) && hides(other, branch));
  }

  /** Whether the JSON of a branch could be read as the other. */
  private static boolean hides(Schema other, Schema branch) {
    if (branch.getType() == Schema.Type.MAP) {
      return true; // Its only key may be the name of a type.
    }
    if (branch.getType() == Schema.Type.RECORD) {
      List<Schema.Field> fields = branch.getFields();
      return other.getType() == Schema.Type.MAP
          || (fields.size() == 1 && isCalled(other, fields.get(0).name()))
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
  static int rank(Schema branch) {
    return switch (branch.getType()) {
      case STRING -> 0;
      case INT, LONG -> Logical.of(branch) == null ? 0 : LAST;
      case DOUBLE -> 1;
      case FLOAT -> 2;
      default -> LAST;
    };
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
