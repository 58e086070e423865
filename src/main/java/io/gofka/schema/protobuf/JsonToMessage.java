package io.gofka.schema.protobuf;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.gofka.schema.language.JsonText;
import io.gofka.schema.language.SchemaLimits;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The message for JSON in Protobuf's mapping. A field has its name in the schema, or that in JSON.
 */
final class JsonToMessage {
  private static final Pattern NUMBER =
      Pattern.compile("-?\\d{1,400}(\\.\\d{1,400})?([eE][-+]?\\d{1,3})?");
  private static final Pattern DURATION = Pattern.compile("-?\\d{1,12}(\\.\\d{1,9})?s");

  private final Symbols symbols;
  private final char[] json;
  private final Deque<String> path = new ArrayDeque<>();
  private final JsonParser in;
  private final MemoryBudget memory = new MemoryBudget();
  private final Map<Descriptor, Map<String, FieldDescriptor>> fieldsByKey = new HashMap<>();
  private int depth;

  private JsonToMessage(Symbols symbols, char[] json) throws IOException {
    this.symbols = symbols;
    this.json = json;
    in =
        MessageToJson.JSON.createParser(json).enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
  }

  static ByteString convert(Symbols symbols, Descriptor type, byte[] json) {
    if (json.length > SchemaLimits.MAX_JSON_BYTES) {
      throw JsonText.tooLarge();
    }
    try {
      JsonToMessage converter =
          new JsonToMessage(
              symbols, UTF_8.newDecoder().decode(ByteBuffer.wrap(json)).toString().toCharArray());
      converter.require(converter.in.nextToken() != null, "there is no JSON");
      Message message = converter.message(type);
      converter.require(converter.in.nextToken() == null, "more text follows the JSON");
      return message.toByteString();
    } catch (IOException invalid) {
      throw JsonText.malformed(invalid);
    }
  }

  private Message message(Descriptor type) throws IOException {
    if (WellKnown.of(type) != WellKnown.NONE && hasBytesAhead()) {
      return ofBytes(type);
    }
    require(
        depth++ <= SchemaLimits.MAX_DEPTH, "it is nested deeper than " + SchemaLimits.MAX_DEPTH);
    memory.takeMessage(type);
    DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
    switch (WellKnown.of(type)) {
      case ANY -> any(message);
      case TIMESTAMP -> timestamp(message);
      case DURATION -> {
        expect(DURATION.matcher(in.getText()).matches(), "a duration like \"1.5s\"");
        BigDecimal seconds = new BigDecimal(in.getText().replace("s", ""));
        set(message, 1, seconds.longValue());
        set(message, 2, seconds.remainder(BigDecimal.ONE).movePointRight(9).intValue());
      }
      case FIELD_MASK -> set(message, 1, WellKnown.paths(string()));
      case WRAPPER -> field(message, type.findFieldByNumber(1));
      case VALUE ->
          field(
              message,
              type.findFieldByName(
                  switch (in.currentToken()) {
                    case VALUE_NULL -> "null_value";
                    case VALUE_STRING -> "string_value";
                    case VALUE_TRUE, VALUE_FALSE -> "bool_value";
                    case START_OBJECT -> "struct_value";
                    case START_ARRAY -> "list_value";
                    default -> "number_value";
                  }));
      case NONE -> fields(message, Set.of());
    }
    depth--;
    return message.buildPartial();
  }

  private boolean hasBytesAhead() throws IOException {
    if (!in.hasToken(JsonToken.START_OBJECT)) {
      return false;
    }
    try (JsonParser ahead = ahead()) {
      return WellKnown.BYTES.equals(ahead.nextFieldName())
          && ahead.nextToken() == JsonToken.VALUE_STRING
          && ahead.nextToken() == JsonToken.END_OBJECT;
    }
  }

  private Message ofBytes(Descriptor type) throws IOException {
    in.nextValue();
    ByteString bytes = bytes();
    in.nextToken();
    try {
      return MessageToJson.parse(symbols, type, bytes, memory);
    } catch (IOException invalid) {
      throw failure("these bytes are no " + type.getFullName());
    }
  }

  /** A second parser at the start of the current object. */
  private JsonParser ahead() throws IOException {
    int from = (int) in.currentTokenLocation().getCharOffset();
    JsonParser ahead = MessageToJson.JSON.createParser(json, from, json.length - from);
    ahead.nextToken();
    return ahead;
  }

  private static void set(Message.Builder message, int number, Object value) {
    message.setField(message.getDescriptorForType().findFieldByNumber(number), value);
  }

  private void fields(DynamicMessage.Builder message, Set<String> skipped) throws IOException {
    Descriptor type = message.getDescriptorForType();
    expect(in.hasToken(JsonToken.START_OBJECT), "an object");
    Set<FieldDescriptor> given = new HashSet<>();
    for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
      in.nextToken();
      path.addLast("." + name);
      if (name.equals(WellKnown.UNKNOWN)) {
        message.setUnknownFields(unknownFields());
      } else if (!skipped.contains(name)) {
        FieldDescriptor field = find(type, name);
        require(given.add(field), "it is given under both of its names");
        if (!in.hasToken(JsonToken.VALUE_NULL) || takesNull(field)) {
          OneofDescriptor oneof = field.getContainingOneof();
          if (oneof != null && message.hasOneof(oneof)) {
            throw failure(
                "%s is set too, and the oneof %s takes only one"
                    .formatted(message.getOneofFieldDescriptor(oneof).getName(), oneof.getName()));
          }
          field(message, field);
        }
      }
      path.removeLast();
    }
    for (FieldDescriptor field : type.getFields()) {
      if (field.isRequired() && !message.hasField(field)) {
        path.addLast("." + field.getName());
        throw failure("it is required");
      }
    }
  }

  private UnknownFieldSet unknownFields() throws IOException {
    try {
      ByteString bytes = bytes();
      memory.takeValues(bytes.size());
      return UnknownFieldSet.parseFrom(bytes);
    } catch (InvalidProtocolBufferException invalid) {
      throw failure("these bytes are no Protobuf fields");
    }
  }

  private static boolean takesNull(FieldDescriptor field) {
    return !field.isRepeated()
        && (WellKnown.isNull(field)
            || (field.getJavaType() == JavaType.MESSAGE
                && WellKnown.of(field.getMessageType()) == WellKnown.VALUE));
  }

  private FieldDescriptor find(Descriptor type, String name) {
    FieldDescriptor field = fieldsByKey.computeIfAbsent(type, this::byKey).get(name);
    if (field == null) {
      String known = Symbols.some(type.getFields(), FieldDescriptor::getName);
      throw failure(
          type.getFullName() + " has no such field. It has " + (known.isEmpty() ? "none" : known));
    }
    return field;
  }

  private Map<String, FieldDescriptor> byKey(Descriptor type) {
    Map<String, FieldDescriptor> fields = new HashMap<>();
    type.getFields().forEach(field -> fields.put(field.getJsonName(), field));
    type.getFields().forEach(field -> fields.put(field.getName(), field));
    symbols
        .extensionsOf(type)
        .values()
        .forEach(one -> fields.put("[" + one.getFullName() + "]", one));
    return fields;
  }

  private void field(Message.Builder message, FieldDescriptor field) throws IOException {
    if (field.isMapField()) {
      expect(in.hasToken(JsonToken.START_OBJECT), "an object");
      Descriptor type = field.getMessageType();
      while (in.nextToken() == JsonToken.FIELD_NAME) {
        path.addLast("." + in.getText());
        memory.takeMessage(type);
        Message.Builder entry = DynamicMessage.newBuilder(type);
        set(entry, 1, value(type.findFieldByNumber(1)));
        in.nextToken();
        set(entry, 2, value(type.findFieldByNumber(2)));
        message.addRepeatedField(field, entry.buildPartial());
        path.removeLast();
      }
    } else if (field.isRepeated()) {
      expect(in.hasToken(JsonToken.START_ARRAY), "an array");
      for (int i = 0; in.nextToken() != JsonToken.END_ARRAY; i++) {
        path.addLast("[" + i + "]");
        message.addRepeatedField(field, value(field));
        path.removeLast();
      }
    } else {
      message.setField(field, value(field));
    }
  }

  private Object value(FieldDescriptor field) throws IOException {
    memory.takeValues(1);
    return switch (field.getType()) {
      case INT32, SINT32, SFIXED32 -> integer(Integer.MIN_VALUE, Integer.MAX_VALUE).intValue();
      case UINT32, FIXED32 -> integer(0, 0xffff_ffffL).intValue();
      case INT64, SINT64, SFIXED64 -> integer(Long.MIN_VALUE, Long.MAX_VALUE).longValue();
      case UINT64, FIXED64 -> integer(0, -1).longValue();
      case FLOAT -> Float.valueOf(decimal(Float::valueOf).floatValue());
      case DOUBLE -> decimal(Double::valueOf);
      case BOOL -> {
        expect(in.getText().equals("true") || in.getText().equals("false"), "true or false");
        yield Boolean.valueOf(in.getText());
      }
      case STRING -> string();
      case BYTES -> bytes();
      case ENUM -> constant(field);
      case MESSAGE, GROUP -> message(field.getMessageType());
    };
  }

  /**
   * @param max without a sign
   */
  private BigInteger integer(long min, long max) throws IOException {
    String highest = Long.toUnsignedString(max);
    if (NUMBER.matcher(in.getText()).matches()) {
      BigDecimal number = new BigDecimal(in.getText());
      if (number.stripTrailingZeros().scale() <= 0
          && number.compareTo(BigDecimal.valueOf(min)) >= 0
          && number.compareTo(new BigDecimal(highest)) <= 0) {
        return number.toBigInteger();
      }
    }
    throw unexpected("a whole number from " + min + " to " + highest);
  }

  private Number decimal(Function<String, Number> parse) throws IOException {
    String text = in.getText();
    if (!List.of("NaN", "Infinity", "-Infinity").contains(text)) {
      expect(NUMBER.matcher(text).matches(), "a number");
      expect(Double.isFinite(parse.apply(text).doubleValue()), "a smaller number");
    }
    return parse.apply(text);
  }

  private String string() throws IOException {
    expect(in.hasToken(JsonToken.VALUE_STRING) || in.hasToken(JsonToken.FIELD_NAME), "a string");
    require(
        in.getText().codePoints().noneMatch(c -> Character.getType(c) == Character.SURROGATE),
        "the string has half of a surrogate pair");
    return in.getText();
  }

  private ByteString bytes() throws IOException {
    String text = string().replace('-', '+').replace('_', '/');
    try {
      return ByteString.copyFrom(Base64.getDecoder().decode(text));
    } catch (IllegalArgumentException invalid) {
      throw unexpected("bytes in base64");
    }
  }

  private EnumValueDescriptor constant(FieldDescriptor field) throws IOException {
    EnumDescriptor type = field.getEnumType();
    EnumValueDescriptor value = null;
    if (in.hasToken(JsonToken.VALUE_NULL) && WellKnown.isNull(field)) {
      value = type.findValueByNumber(0);
    } else if (NUMBER.matcher(in.getText()).matches()) {
      int number = integer(Integer.MIN_VALUE, Integer.MAX_VALUE).intValue();
      value =
          type.isClosed()
              ? type.findValueByNumber(number)
              : type.findValueByNumberCreatingIfUnknown(number);
    } else if (in.hasToken(JsonToken.VALUE_STRING)) {
      value = type.findValueByName(in.getText());
    }
    if (value == null) {
      throw unexpected("one of " + Symbols.some(type.getValues(), EnumValueDescriptor::getName));
    }
    return value;
  }

  private void timestamp(Message.Builder message) throws IOException {
    String expected = "a time like \"2030-01-31T12:00:00Z\"";
    try {
      Instant time = OffsetDateTime.parse(in.getText()).toInstant();
      expect(WellKnown.isTimestamp(time.getEpochSecond(), time.getNano()), expected);
      set(message, 1, time.getEpochSecond());
      set(message, 2, time.getNano());
    } catch (DateTimeException invalid) {
      throw unexpected(expected);
    }
  }

  private void any(Message.Builder any) throws IOException {
    expect(in.hasToken(JsonToken.START_OBJECT), "an object");
    String typeUrl = typeUrlAhead();
    set(any, 1, typeUrl);
    Optional<Descriptor> type = WellKnown.content(typeUrl, symbols);
    if (type.isPresent() && WellKnown.of(type.get()) == WellKnown.NONE) {
      memory.takeMessage(type.get());
      DynamicMessage.Builder content = DynamicMessage.newBuilder(type.get());
      fields(content, Set.of(WellKnown.TYPE));
      set(any, 2, content.buildPartial().toByteString());
      return;
    }
    for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
      in.nextToken();
      if (name.equals(type.isPresent() ? "value" : WellKnown.UNKNOWN)) {
        set(any, 2, type.isPresent() ? message(type.get()).toByteString() : bytes());
      } else if (name.equals(WellKnown.TYPE)) {
        string();
      } else {
        throw failure(
            type.isPresent()
                ? "it takes only \"@type\" and \"value\""
                : "its \"@type\" is \"" + typeUrl + "\", which is no message of the schema");
      }
    }
  }

  /** The type of an Any may follow its fields. */
  private String typeUrlAhead() throws IOException {
    try (JsonParser ahead = ahead()) {
      for (String name = ahead.nextFieldName(); name != null; name = ahead.nextFieldName()) {
        ahead.nextToken();
        if (name.equals(WellKnown.TYPE)) {
          return ahead.getText();
        }
        ahead.skipChildren();
      }
      return "";
    }
  }

  private void expect(boolean condition, String expected) throws IOException {
    if (!condition) {
      throw unexpected(expected);
    }
  }

  private IllegalArgumentException unexpected(String expected) throws IOException {
    return failure(
        "expected "
            + expected
            + ", but found "
            + switch (in.currentToken()) {
              case START_OBJECT -> "an object";
              case START_ARRAY -> "an array";
              case VALUE_STRING, FIELD_NAME -> "\"%.60s\"".formatted(in.getText());
              default -> "%.60s".formatted(in.getText());
            });
  }

  private void require(boolean condition, String problem) {
    if (!condition) {
      throw failure(problem);
    }
  }

  private IllegalArgumentException failure(String problem) {
    String place = String.join("", path).replaceFirst("^\\.", "");
    return new IllegalArgumentException(
        (place.isEmpty() ? "The record" : "Field \"%.300s\"".formatted(place))
            + ": "
            + problem
            + ".");
  }
}
