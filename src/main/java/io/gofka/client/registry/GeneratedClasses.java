package io.gofka.client.registry;

import java.util.HashMap;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificData;

/**
 * Knows the classes that a generated class consists of. Avro loads a class by its name only if a
 * global list trusts it. These come from the class that the user has given, and not from a writer's
 * schema; for all others, that list applies.
 */
final class GeneratedClasses extends SpecificData {
  private final Map<String, Class<?>> classes = new HashMap<>();

  GeneratedClasses(Class<?> type, Schema schema) {
    super(type.getClassLoader());
    SpecificData.getForClass(type).getConversions().forEach(this::addLogicalTypeConversion);
    add(schema);
  }

  private void add(Schema schema) {
    switch (schema.getType()) {
      case ARRAY -> add(schema.getElementType());
      case MAP -> add(schema.getValueType());
      case UNION -> schema.getTypes().forEach(this::add);
      case RECORD, ENUM, FIXED -> {
        if (classes.putIfAbsent(schema.getFullName(), load(schema)) == null
            && schema.getType() == Schema.Type.RECORD) {
          schema.getFields().forEach(field -> add(field.schema()));
        }
      }
      default -> {}
    }
  }

  private Class<?> load(Schema schema) {
    try {
      return Class.forName(getClassName(schema), false, getClassLoader());
    } catch (ClassNotFoundException missing) {
      throw new IllegalArgumentException(
          "the generated class of " + schema.getFullName() + " is missing", missing);
    }
  }

  @Override
  public Class<?> getClass(Schema schema) {
    Class<?> known = classes.get(schema.getFullName());
    return known == null ? super.getClass(schema) : known;
  }
}
