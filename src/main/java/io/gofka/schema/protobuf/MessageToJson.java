package io.gofka.schema.protobuf;

import static io.gofka.schema.protobuf.WellKnown.get;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import io.gofka.schema.language.JsonText;
import io.gofka.schema.language.SchemaLimits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** One message as JSON, by Protobuf's mapping, with the schema's field names and with defaults. */
final class MessageToJson {
  static final JsonFactory JSON =
      JsonFactory.builder().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES).build();

  private final Symbols symbols;
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final JsonGenerator out = JSON.createGenerator(bytes);
  private final MemoryBudget memory;
  private long measuredValues;

  private MessageToJson(Symbols symbols, MemoryBudget memory) throws IOException {
    this.memory = memory;
    this.symbols = symbols;
  }

  static byte[] convert(Symbols symbols, Descriptor type, ByteString payload) {
    try {
      MessageToJson converter = new MessageToJson(symbols, new MemoryBudget());
      converter.message(converter.parse(type, payload, 0), 0);
      converter.checkSize();
      converter.out.close();
      return converter.bytes.toByteArray();
    } catch (IOException invalid) {
      throw new IllegalArgumentException(
          "The bytes can't be shown as " + type.getFullName() + ": " + invalid.getMessage(),
          invalid);
    }
  }

  /** Whether the payload is a valid message of this type, without unknown fields at any level. */
  static boolean knowsAllFields(Symbols symbols, Descriptor type, ByteString payload) {
    try {
      return !hasUnknownFields(parse(symbols, type, payload, new MemoryBudget()));
    } catch (IOException | IllegalArgumentException misfit) {
      return false;
    }
  }

  private static boolean hasUnknownFields(Object value) {
    if (value instanceof Message message) {
      return message.getUnknownFields().getSerializedSize() > 0
          || message.getAllFields().values().stream().anyMatch(MessageToJson::hasUnknownFields);
    }
    return value instanceof List<?> items
        && items.stream().anyMatch(MessageToJson::hasUnknownFields);
  }

  static Message parse(Symbols symbols, Descriptor type, ByteString payload, MemoryBudget memory)
      throws IOException {
    return new MessageToJson(symbols, memory).parse(type, payload, 0);
  }

  private Message parse(Descriptor type, ByteString payload, int depth) throws IOException {
    memory.takeBytes(payload.size());
    measure(type, payload.newCodedInput(), depth);
    return DynamicMessage.parseFrom(type, payload, symbols.extensions);
  }

  /**
   * Estimates the memory for a message before it is taken.
   *
   * @param type null for a group that the schema doesn't know
   */
  private void measure(Descriptor type, CodedInputStream in, int depth) throws IOException {
    checkDepth(depth);
    memory.takeMessage(type);
    Set<FieldDescriptor> seen = new HashSet<>();
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      int wireType = WireFormat.getTagWireType(tag);
      FieldDescriptor field =
          type == null ? null : fieldOf(type, WireFormat.getTagFieldNumber(tag));
      Descriptor inner =
          field != null && field.getJavaType() == JavaType.MESSAGE ? field.getMessageType() : null;
      memory.takeValues(1);
      if (field == null) {
        memory.takeMessage(null);
      }
      measuredValues++;
      if (inner != null && !field.isRepeated() && !seen.add(field)) {
        memory.takeValues(measuredValues); // To merge two parts of a message, the library copies.
      }
      if (wireType == WireFormat.WIRETYPE_END_GROUP) {
        return;
      } else if (wireType == WireFormat.WIRETYPE_START_GROUP) {
        measure(
            field != null && field.getType() == FieldDescriptor.Type.GROUP ? inner : null,
            in,
            depth + 1);
      } else if (wireType != WireFormat.WIRETYPE_LENGTH_DELIMITED) {
        in.skipField(tag);
      } else if (field != null && field.getType() == FieldDescriptor.Type.MESSAGE) {
        int outerLimit = in.pushLimit(in.readRawVarint32());
        measure(inner, in, depth + 1);
        in.popLimit(outerLimit);
      } else if (field != null && field.getType() == FieldDescriptor.Type.STRING) {
        // In proto2, the library would replace such bytes without a word.
        if (!in.readBytes().isValidUtf8()) {
          throw new InvalidProtocolBufferException(field.getFullName() + " is not UTF-8");
        }
      } else {
        int length = in.readRawVarint32();
        in.skipRawBytes(length);
        if (field != null && field.isPackable()) {
          memory.takeValues(length / smallestSize(field));
        }
      }
    }
  }

  private FieldDescriptor fieldOf(Descriptor type, int number) {
    FieldDescriptor field = type.findFieldByNumber(number);
    return field == null ? symbols.extensionsOf(type).get(number) : field;
  }

  private static int smallestSize(FieldDescriptor field) {
    return switch (field.getLiteType().getWireType()) {
      case WireFormat.WIRETYPE_FIXED64 -> 8;
      case WireFormat.WIRETYPE_FIXED32 -> 4;
      default -> 1;
    };
  }

  private static void checkDepth(int depth) throws IOException {
    if (depth > SchemaLimits.MAX_DEPTH) {
      throw new IOException("it is nested deeper than " + SchemaLimits.MAX_DEPTH);
    }
  }

  private void checkSize() {
    if (bytes.size() + out.getOutputBuffered() > SchemaLimits.MAX_JSON_BYTES) {
      throw JsonText.tooLarge();
    }
  }

  private void message(Message message, int depth) throws IOException {
    checkDepth(depth);
    Descriptor type = message.getDescriptorForType();
    if (!WellKnown.fitsForm(message)) {
      asBytes(message);
      return;
    }
    switch (WellKnown.of(type)) {
      case ANY -> any(message, depth);
      case TIMESTAMP ->
          out.writeString(timestamp((Long) get(message, 1), (Integer) get(message, 2)));
      case DURATION -> out.writeString(duration((Long) get(message, 1), (Integer) get(message, 2)));
      case FIELD_MASK ->
          out.writeString(
              ((List<?>) get(message, 1))
                  .stream()
                      .map(path -> Symbols.camelCase((String) path))
                      .collect(Collectors.joining(",")));
      case WRAPPER -> field(type.findFieldByNumber(1), get(message, 1), depth);
      case VALUE -> {
        FieldDescriptor kind = message.getOneofFieldDescriptor(type.getOneofs().get(0));
        value(kind, message.getField(kind), depth);
      }
      case NONE -> {
        out.writeStartObject();
        fields(message, depth);
        out.writeEndObject();
      }
    }
  }

  private void asBytes(Message message) throws IOException {
    out.writeStartObject();
    out.writeBinaryField(WellKnown.BYTES, message.toByteArray());
    out.writeEndObject();
  }

  /** For a message whose JSON has no place for other fields. */
  private static void checkAllKnown(Message message) throws IOException {
    if (message.getUnknownFields().getSerializedSize() > 0) {
      throw new IOException(
          message.getDescriptorForType().getFullName()
              + " has the unknown fields "
              + message.getUnknownFields().asMap().keySet());
    }
  }

  private void fields(Message message, int depth) throws IOException {
    Descriptor type = message.getDescriptorForType();
    for (FieldDescriptor field : type.getFields()) {
      if (!field.hasPresence() || message.hasField(field)) {
        out.writeFieldName(field.getName());
        field(field, message.getField(field), depth);
      }
    }
    if (type.isExtendable()) {
      for (Map.Entry<FieldDescriptor, Object> set : message.getAllFields().entrySet()) {
        if (set.getKey().isExtension()) {
          out.writeFieldName("[" + set.getKey().getFullName() + "]");
          field(set.getKey(), set.getValue(), depth);
        }
      }
    }
    unknown(message.getUnknownFields().toByteString());
  }

  private void unknown(ByteString unknown) throws IOException {
    if (!unknown.isEmpty()) {
      out.writeBinaryField(WellKnown.UNKNOWN, unknown.toByteArray());
    }
  }

  private void field(FieldDescriptor field, Object value, int depth) throws IOException {
    checkSize();
    if (field.isMapField()) {
      Descriptor type = field.getMessageType();
      Map<String, Object> entries = new LinkedHashMap<>(); // The last one of a key counts.
      for (Object entry : (List<?>) value) {
        checkAllKnown((Message) entry);
        Object key = get((Message) entry, 1);
        entries.put(
            key instanceof String text ? text : Options.value(type.findFieldByNumber(1), key),
            get((Message) entry, 2));
      }
      out.writeStartObject();
      for (Map.Entry<String, Object> entry : entries.entrySet()) {
        out.writeFieldName(entry.getKey());
        value(type.findFieldByNumber(2), entry.getValue(), depth);
      }
      out.writeEndObject();
    } else if (field.isRepeated()) {
      out.writeStartArray();
      for (Object item : (List<?>) value) {
        value(field, item, depth);
      }
      out.writeEndArray();
    } else {
      value(field, value, depth);
    }
  }

  private void value(FieldDescriptor field, Object value, int depth) throws IOException {
    checkSize();
    switch (field.getJavaType()) {
      case INT -> out.writeNumber(Options.value(field, value));
      case LONG -> out.writeString(Options.value(field, value));
      case FLOAT -> out.writeNumber((float) value);
      case DOUBLE -> out.writeNumber((double) value);
      case BOOLEAN -> out.writeBoolean((boolean) value);
      case STRING -> out.writeString((String) value);
      case BYTE_STRING -> out.writeBinary(((ByteString) value).toByteArray());
      case MESSAGE -> message((Message) value, depth + 1);
      case ENUM -> {
        int number = ((EnumValueDescriptor) value).getNumber();
        EnumValueDescriptor known = field.getEnumType().findValueByNumber(number);
        if (WellKnown.isNull(field) && known != null) {
          out.writeNull();
        } else if (known == null) {
          out.writeNumber(number);
        } else {
          out.writeString(known.getName());
        }
      }
    }
  }

  private void any(Message any, int depth) throws IOException {
    String typeUrl = (String) get(any, 1);
    ByteString content = (ByteString) get(any, 2);
    Optional<Descriptor> type = WellKnown.content(typeUrl, symbols);
    Optional<Message> inner;
    try {
      inner =
          type.isEmpty() ? Optional.empty() : Optional.of(parse(type.get(), content, depth + 1));
    } catch (InvalidProtocolBufferException otherContent) {
      asBytes(any); // The record is valid whatever the content of an Any is.
      return;
    }
    out.writeStartObject();
    if (!typeUrl.isEmpty()) {
      out.writeStringField(WellKnown.TYPE, typeUrl);
    }
    if (inner.isEmpty()) {
      unknown(content);
    } else if (WellKnown.of(type.get()) == WellKnown.NONE) {
      fields(inner.get(), depth + 1);
    } else {
      out.writeFieldName("value");
      message(inner.get(), depth + 1);
    }
    out.writeEndObject();
  }

  private static String timestamp(long seconds, int nanos) {
    return Instant.ofEpochSecond(seconds, nanos).toString();
  }

  private static String duration(long seconds, int nanos) {
    int digits = nanos == 0 ? 0 : nanos % 1_000_000 == 0 ? 3 : nanos % 1_000 == 0 ? 6 : 9;
    return BigDecimal.valueOf(seconds)
            .add(BigDecimal.valueOf(nanos, 9))
            .setScale(digits)
            .toPlainString()
        + "s";
  }
}
