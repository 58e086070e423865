package io.gofka.schema.avro;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.JsonNode;
import io.gofka.schema.language.JsonText;
import io.gofka.schema.language.SchemaLimits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.util.internal.Accessor;

/** Encodes one record from JSON. No value is rounded but a float or a double. */
final class JsonToAvro {
  /** Trying the branches of unions within unions could take exponential time. */
  private static final int MAX_STEPS = 5_000_000;

  private static final int STEPS_PER_BRANCH = 5;
  private static final Pattern UUID =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
  private static final List<String> NOT_FINITE = List.of("NaN", "Infinity", "-Infinity");

  private static final class Output extends ByteArrayOutputStream {
    void truncate(int size) {
      count = size;
    }
  }

  private final Output payload = new Output();
  private final BinaryEncoder out = EncoderFactory.get().directBinaryEncoder(payload, null);
  private int steps;

  /** Defaults are written as the specification says: without the forms of logical types. */
  private boolean inDefault;

  private JsonToAvro() {}

  static byte[] convert(Schema schema, JsonNode json) {
    JsonToAvro encoder = new JsonToAvro();
    try {
      if (schema.getType() == Schema.Type.BYTES) {
        return encoder.bytes(schema, json); // Confluent's serializers write no length here.
      }
      encoder.value(schema, json, 0);
      return encoder.payload.toByteArray();
    } catch (Misfit misfit) {
      throw misfit.refusal();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static IllegalArgumentException tooDeep(int levels) {
    return new IllegalArgumentException("The record is nested deeper than " + levels + " levels.");
  }

  private void value(Schema schema, JsonNode json, int depth) throws IOException {
    if (depth > SchemaLimits.MAX_DEPTH) {
      throw tooDeep(SchemaLimits.MAX_DEPTH);
    }
    if (++steps > MAX_STEPS || payload.size() > SchemaLimits.MAX_JSON_BYTES) {
      throw new IllegalArgumentException(
          "The record is too large, or has too many unions without the names of their types.");
    }
    switch (schema.getType()) {
      case NULL -> expect(json.isNull(), "null", json);
      case BOOLEAN -> out.writeBoolean(expect(json.isBoolean(), "true or false", json).asBoolean());
      case INT, LONG -> out.writeLong(whole(schema, json));
      case FLOAT -> out.writeFloat((float) fraction(schema, json));
      case DOUBLE -> out.writeDouble(fraction(schema, json));
      case STRING -> out.writeString(unicode(text(schema, json)));
      case BYTES -> out.writeBytes(bytes(schema, json));
      case FIXED -> out.writeFixed(bytes(schema, json));
      case ENUM -> {
        if (!json.isTextual() || !schema.hasEnumSymbol(json.asText())) {
          throw mustBe("one of " + Misfit.some(schema.getEnumSymbols()), json);
        }
        out.writeEnum(schema.getEnumOrdinal(json.asText()));
      }
      case UNION -> union(schema, json, depth);
      case RECORD -> record(schema, expect(json.isObject(), "an object", json), depth);
      case ARRAY -> {
        out.setItemCount(expect(json.isArray(), "an array", json).size());
        for (int i = 0; i < json.size(); i++) {
          part("[" + i + "]", schema.getElementType(), json.get(i), depth);
        }
        out.writeArrayEnd();
      }
      case MAP -> {
        out.setItemCount(expect(json.isObject(), "an object", json).size());
        for (Map.Entry<String, JsonNode> entry : json.properties()) {
          out.writeString(unicode(entry.getKey()));
          part(Misfit.key(entry.getKey()), schema.getValueType(), entry.getValue(), depth);
        }
        out.writeMapEnd();
      }
    }
  }

  private void part(String name, Schema schema, JsonNode json, int depth) throws IOException {
    try {
      value(schema, json, depth + 1);
    } catch (Misfit misfit) {
      throw misfit.in(name);
    }
  }

  private void record(Schema schema, JsonNode json, int depth) throws IOException {
    for (Map.Entry<String, JsonNode> given : json.properties()) {
      if (schema.getField(given.getKey()) == null && !inDefault) {
        List<String> names =
            schema.getFields().stream()
                .map(Schema.Field::name)
                .limit(Misfit.MAX_LISTED + 1)
                .toList();
        throw new Misfit("is not in " + schema.getFullName() + ", which has " + Misfit.some(names))
            .in(given.getKey());
      }
    }
    for (Schema.Field field : schema.getFields()) {
      if (json.has(field.name())) {
        part(field.name(), field.schema(), json.get(field.name()), depth);
      } else if (field.hasDefaultValue()) {
        byDefault(field, depth);
      } else {
        throw new Misfit("is missing, and has no default").in(field.name());
      }
    }
  }

  private void byDefault(Schema.Field field, int depth) throws IOException {
    boolean before = inDefault;
    inDefault = true;
    try {
      value(field.schema(), Accessor.defaultValue(field), depth + 1);
    } catch (Misfit invalid) {
      throw new Misfit("is missing, and its default in the schema doesn't fit its type")
          .in(field.name());
    } finally {
      inDefault = before;
    }
  }

  /** A way to read the JSON of a union. */
  private record Choice(Schema branch, JsonNode json, boolean isNamed) {
    /** Avro's own JSON names the branch, and has the bytes of a decimal in a string. */
    void requireOneMeaning() {
      if (isNamed && json.isTextual() && Logical.of(branch) == Logical.DECIMAL) {
        throw new Misfit(
            "is a decimal, and "
                + JsonText.quoted(json)
                + " could be its digits or its bytes; write a number without quotes");
      }
    }
  }

  private void union(Schema union, JsonNode json, int depth) throws IOException {
    steps += union.getTypes().size();
    List<Choice> plain = new ArrayList<>();
    List<Choice> named = named(union, json);
    for (Schema branch : union.getTypes()) {
      if (json.isNull() == (branch.getType() == Schema.Type.NULL)) {
        plain.add(new Choice(branch, json, false));
      }
    }
    if (!inDefault) {
      plain.sort(Comparator.comparingInt(choice -> preference(choice.branch(), json)));
    }
    List<Misfit> misfits = new ArrayList<>();
    for (List<Choice> choices :
        Unions.isSimple(union) ? List.of(plain, named) : List.of(named, plain)) {
      if (choose(union, choices, depth, misfits)) {
        return;
      }
    }
    if (!named.isEmpty()) {
      throw misfits.get(Unions.isSimple(union) ? plain.size() : 0);
    }
    // The branch that got furthest is most likely the one that was meant.
    throw misfits.stream()
        .filter(misfit -> misfits.size() == 1 || misfit.progress() > 0)
        .max(Comparator.comparingInt(Misfit::progress))
        .orElseGet(() -> mustBe(Unions.describe(union), json));
  }

  /** The branches that the only key of an object names. A full name goes before a short name. */
  private static List<Choice> named(Schema union, JsonNode json) {
    if (!json.isObject() || json.size() != 1) {
      return List.of();
    }
    String name = json.fieldNames().next();
    Integer index = union.getIndexNamed(name);
    return (index == null ? union.getTypes() : List.of(union.getTypes().get(index)))
        .stream()
            .filter(branch -> Unions.isCalled(branch, name))
            .map(branch -> new Choice(branch, json.get(name), true))
            .toList();
  }

  /** Writes the first choice that fits, unless another fits as well and is as good. */
  private boolean choose(Schema union, List<Choice> choices, int depth, List<Misfit> misfits)
      throws IOException {
    Choice chosen = null;
    for (Choice choice : choices) {
      int preference = preference(choice.branch(), choice.json());
      if (chosen != null
          && (inDefault
              || preference == 0
              || preference > preference(chosen.branch(), chosen.json()))) {
        break;
      }
      int start = payload.size();
      try {
        choice.requireOneMeaning();
        out.writeIndex(union.getIndexNamed(choice.branch().getFullName()));
        value(choice.branch(), choice.json(), depth);
      } catch (Misfit misfit) {
        steps += STEPS_PER_BRANCH;
        payload.truncate(start);
        misfits.add(misfit);
        continue;
      }
      if (chosen != null) {
        String name = chosen.branch().getFullName();
        throw new Misfit(
            "fits both "
                + name
                + " and "
                + choice.branch().getFullName()
                + "; name one, as in {\""
                + name
                + "\": …}");
      }
      chosen = choice;
    }
    return chosen != null;
  }

  /** Lower is better. Among records, one that needs no default comes first. */
  private static int preference(Schema branch, JsonNode json) {
    boolean complete =
        branch.getType() == Schema.Type.RECORD && branch.getFields().size() == json.size();
    return complete ? 1 : Unions.rank(branch, json);
  }

  private long whole(Schema schema, JsonNode json) {
    Logical logical = inDefault ? null : Logical.of(schema);
    boolean isInt = schema.getType() == Schema.Type.INT;
    try {
      if (logical != null && json.isTextual()) {
        long value = logical.parse(schema, json.asText());
        return isInt ? Math.toIntExact(value) : value;
      }
      if (json.isIntegralNumber() && (isInt ? json.canConvertToInt() : json.canConvertToLong())) {
        return json.asLong();
      }
    } catch (DateTimeException | ArithmeticException e) {
      // Refused below.
    }
    throw logical != null
        ? mustBeLike(schema, json)
        : mustBe("a whole number of " + (isInt ? 32 : 64) + " bits", json);
  }

  private static double fraction(Schema schema, JsonNode json) {
    if (json.isTextual() && NOT_FINITE.contains(json.asText())) {
      return Double.parseDouble(json.asText());
    }
    expect(json.isNumber(), "a number", json);
    double value = schema.getType() == Schema.Type.FLOAT ? json.floatValue() : json.doubleValue();
    expect(
        json.isDouble() || Double.isFinite(value),
        "within the range of a " + schema.getName(),
        json);
    return value;
  }

  private String text(Schema schema, JsonNode json) {
    String text = expect(json.isTextual(), "a string", json).asText();
    steps += text.length() >> 6;
    if (!inDefault && Logical.of(schema) == Logical.UUID && !UUID.matcher(text).matches()) {
      throw mustBeLike(schema, json);
    }
    return text;
  }

  private static String unicode(String text) {
    if (text.codePoints().anyMatch(each -> Character.getType(each) == Character.SURROGATE)) {
      throw new Misfit("has half of a surrogate pair, which UTF-8 can't store");
    }
    return text;
  }

  private byte[] bytes(Schema schema, JsonNode json) {
    Logical logical = inDefault ? null : Logical.of(schema);
    if (logical == Logical.DECIMAL) {
      return decimal(schema, json);
    }
    String text = text(schema, json);
    if (logical == Logical.UUID) {
      return HexFormat.of().parseHex(text.replace("-", ""));
    }
    expect(
        text.chars().allMatch(c -> c <= 0xff),
        "a string with a character from \\u0000 to \\u00ff for each byte",
        json);
    if (schema.getType() == Schema.Type.FIXED && text.length() != schema.getFixedSize()) {
      throw mustBe(schema.getFixedSize() + " bytes long", json);
    }
    return text.getBytes(ISO_8859_1);
  }

  private static byte[] decimal(Schema schema, JsonNode json) {
    LogicalTypes.Decimal type = (LogicalTypes.Decimal) schema.getLogicalType();
    BigDecimal value;
    try {
      value =
          new BigDecimal(json.asText().length() > 2 * Logical.MAX_DIGITS ? "" : json.asText())
              .stripTrailingZeros();
    } catch (NumberFormatException | ArithmeticException e) {
      throw mustBeLike(schema, json);
    }
    int beforePoint = Math.min(type.getPrecision() - type.getScale(), Logical.MAX_DIGITS);
    if (value.signum() != 0
        && (value.scale() > type.getScale()
            || (long) value.precision() - value.scale() > beforePoint)) {
      throw mustBe(
          "a decimal with at most "
              + beforePoint
              + " digits before the point and "
              + type.getScale()
              + " behind it",
          json);
    }
    byte[] digits = value.setScale(type.getScale()).unscaledValue().toByteArray();
    if (schema.getType() == Schema.Type.BYTES) {
      return digits;
    }
    if (schema.getFixedSize() > Logical.MAX_DIGITS) {
      throw new Misfit("is a decimal of more than " + Logical.MAX_DIGITS + " bytes");
    }
    byte[] sign = new byte[schema.getFixedSize() - digits.length];
    Arrays.fill(sign, (byte) (value.signum() < 0 ? -1 : 0));
    return ByteBuffer.allocate(schema.getFixedSize()).put(sign).put(digits).array();
  }

  private static JsonNode expect(boolean fits, String what, JsonNode json) {
    if (!fits) {
      throw mustBe(what, json);
    }
    return json;
  }

  private static Misfit mustBeLike(Schema schema, JsonNode json) {
    return mustBe(
        "a " + schema.getLogicalType().getName() + " such as " + Logical.of(schema).example, json);
  }

  private static Misfit mustBe(String what, JsonNode json) {
    return new Misfit("must be " + what + ", but is " + JsonText.quoted(json));
  }
}
