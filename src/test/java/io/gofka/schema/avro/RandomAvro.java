package io.gofka.schema.avro;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.avro.Conversions.DecimalConversion;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;

/**
 * Random schemas and values. Names and texts are few, so that the branches of unions look alike.
 */
final class RandomAvro {
  private static final List<String> NAMES = List.of("A", "B", "NaN", "id", "int", "map");
  private static final List<String> TEXTS =
      List.of("", "A", "12", "NaN", "1e3", "Infinity", "10:00", "1970-01-02", "ÿ\0\"", "\n😀€");
  private static final List<String> PRIMITIVES =
      List.of("null", "boolean", "int", "long", "float", "double", "string", "bytes");
  private static final List<LogicalType> OF_LONG =
      List.of(
          LogicalTypes.timeMicros(),
          LogicalTypes.timestampMillis(),
          LogicalTypes.timestampMicros(),
          LogicalTypes.timestampNanos(),
          LogicalTypes.localTimestampMillis(),
          LogicalTypes.localTimestampNanos());

  private final Random random;
  private final Set<String> typeNames = new HashSet<>();

  RandomAvro(long seed) {
    random = new Random(new SplittableRandom(seed).nextLong());
  }

  Schema schema(int depth) {
    if (random.nextInt(3) == 0) {
      return branch(depth);
    }
    Map<String, Schema> branches = new LinkedHashMap<>();
    for (int left = random.nextInt(1, 6); left > 0; left--) {
      Schema branch = branch(depth);
      branches.put(branch.getFullName(), branch);
    }
    return Schema.createUnion(List.copyOf(branches.values()));
  }

  private Schema branch(int depth) {
    return switch (random.nextInt(depth == 0 ? 11 : 17)) {
      case 0, 1, 2, 3, 4 -> primitive(anyOf(PRIMITIVES));
      case 5 ->
          anyOf(List.of(LogicalTypes.date(), LogicalTypes.timeMillis()))
              .addToSchema(primitive("int"));
      case 6 -> anyOf(OF_LONG).addToSchema(primitive("long"));
      case 7 ->
          LogicalTypes.decimal(19, random.nextInt(3))
              .addToSchema(random.nextBoolean() ? primitive("bytes") : fixed(9));
      case 8 ->
          LogicalTypes.uuid().addToSchema(random.nextBoolean() ? primitive("string") : fixed(16));
      case 9 -> fixed(random.nextInt(4));
      case 10 -> Schema.createEnum(typeName(), null, null, NAMES.subList(random.nextInt(3), 4));
      case 11 -> Schema.createArray(schema(depth - 1));
      case 12 -> Schema.createMap(schema(depth - 1));
      default ->
          Schema.createRecord(
              typeName(),
              null,
              null,
              false,
              names().stream().map(name -> field(name, depth)).toList());
    };
  }

  private Schema.Field field(String name, int depth) {
    return random.nextInt(4) == 0
        ? new Schema.Field(name, primitive("int"), null, 1)
        : new Schema.Field(name, schema(depth - 1));
  }

  private static Schema primitive(String name) {
    return Schema.create(Schema.Type.valueOf(name.toUpperCase(Locale.ROOT)));
  }

  private Schema fixed(int size) {
    return Schema.createFixed(typeName(), null, null, size);
  }

  private String typeName() {
    String name = anyOf(List.of("A", "B"));
    String full = typeNames.contains(name) ? "n" + typeNames.size() + "." + name : name;
    typeNames.add(full);
    return full;
  }

  private List<String> names() {
    return Stream.generate(() -> anyOf(NAMES)).limit(random.nextInt(3)).distinct().toList();
  }

  /** As Avro's generic writer takes it. */
  Object value(Schema schema) {
    return switch (schema.getType()) {
      case NULL -> null;
      case BOOLEAN -> random.nextBoolean();
      case INT -> (int) whole();
      case LONG -> whole();
      case FLOAT -> (float) fraction();
      case DOUBLE -> fraction();
      case STRING ->
          schema.getLogicalType() == null ? anyOf(TEXTS) : new UUID(whole(), whole()).toString();
      case BYTES ->
          schema.getLogicalType() instanceof LogicalTypes.Decimal type
              ? new DecimalConversion()
                  .toBytes(BigDecimal.valueOf(whole(), type.getScale()), schema, type)
              : ByteBuffer.wrap(anyOf(TEXTS).getBytes(UTF_8));
      case FIXED ->
          schema.getLogicalType() instanceof LogicalTypes.Decimal type
              ? new DecimalConversion()
                  .toFixed(BigDecimal.valueOf(whole(), type.getScale()), schema, type)
              : new GenericData.Fixed(
                  schema, Arrays.copyOf(anyOf(TEXTS).getBytes(UTF_8), schema.getFixedSize()));
      case ENUM -> new GenericData.EnumSymbol(schema, anyOf(schema.getEnumSymbols()));
      case UNION -> value(anyOf(schema.getTypes()));
      case ARRAY -> names().stream().map(any -> value(schema.getElementType())).toList();
      case MAP -> {
        Map<String, Object> map = new LinkedHashMap<>();
        names().forEach(key -> map.put(key, value(schema.getValueType())));
        yield map;
      }
      case RECORD -> {
        var record = new GenericData.Record(schema);
        schema.getFields().forEach(field -> record.put(field.pos(), value(field.schema())));
        yield record;
      }
    };
  }

  private long whole() {
    return random.nextBoolean()
        ? random.nextLong() >> random.nextInt(Long.SIZE)
        : anyOf(List.of(0L, -1L, 7L, 1L << 31, -1L << 31, Long.MIN_VALUE, Long.MAX_VALUE));
  }

  private double fraction() {
    return random.nextBoolean()
        ? Math.scalb(random.nextGaussian(), random.nextInt(-160, 160))
        : anyOf(
            List.of(
                0.0,
                -0.0,
                7.0,
                Double.NaN,
                Double.NEGATIVE_INFINITY,
                Double.MIN_VALUE,
                Double.MAX_VALUE));
  }

  private <T> T anyOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
