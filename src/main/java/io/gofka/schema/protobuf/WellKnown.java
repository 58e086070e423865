package io.gofka.schema.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Message;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The messages that have a form of their own in JSON. */
enum WellKnown {
  ANY,
  TIMESTAMP,
  DURATION,
  FIELD_MASK,
  VALUE,
  /** Shown as its only field: the wrappers, Struct and ListValue. */
  WRAPPER,
  NONE;

  /** The key for bytes that the schema doesn't explain, in base64. */
  static final String UNKNOWN = "@unknown";

  static final String TYPE = "@type";

  /** The only key of a message that doesn't {@link #fitsForm fit its form}, with all its bytes. */
  static final String BYTES = "@bytes";

  private static final long MAX_DURATION_SECONDS = 999_999_999_999L;

  private static final long FIRST_SECOND = Instant.parse("0001-01-01T00:00:00Z").getEpochSecond();
  private static final long LAST_SECOND = Instant.parse("9999-12-31T23:59:59Z").getEpochSecond();

  static WellKnown of(Descriptor type) {
    return switch (type.getFile().getName()) {
      case "google/protobuf/any.proto" -> ANY;
      case "google/protobuf/timestamp.proto" -> TIMESTAMP;
      case "google/protobuf/duration.proto" -> DURATION;
      case "google/protobuf/field_mask.proto" -> FIELD_MASK;
      case "google/protobuf/wrappers.proto" -> WRAPPER;
      case "google/protobuf/struct.proto" -> type.getName().equals("Value") ? VALUE : WRAPPER;
      default -> NONE;
    };
  }

  /** Whether the message's usual JSON would give the same message again. */
  static boolean fitsForm(Message message) {
    Descriptor type = message.getDescriptorForType();
    WellKnown form = of(type);
    if (form != NONE && message.getUnknownFields().getSerializedSize() > 0) {
      return false;
    }
    return switch (form) {
      case NONE, ANY -> true;
      case TIMESTAMP -> isTimestamp((Long) get(message, 1), (Integer) get(message, 2));
      case DURATION -> isDuration((Long) get(message, 1), (Integer) get(message, 2));
      case FIELD_MASK ->
          ((List<?>) get(message, 1))
              .stream()
                  .allMatch(path -> paths(Symbols.camelCase((String) path)).equals(List.of(path)));
      case VALUE -> message.getAllFields().values().stream().anyMatch(WellKnown::isJsonValue);
      case WRAPPER ->
          !type.getName().equals("Struct") || !hasOnlyKey((List<?>) get(message, 1), BYTES);
    };
  }

  private static boolean hasOnlyKey(List<?> entries, String key) {
    return !entries.isEmpty()
        && entries.stream().allMatch(entry -> get((Message) entry, 1).equals(key));
  }

  private static boolean isJsonValue(Object kind) {
    if (kind instanceof Double number) {
      return Double.isFinite(number);
    } else if (kind instanceof EnumValueDescriptor constant) {
      return constant.getNumber() == 0;
    }
    return !(kind instanceof Message inner) || fitsForm(inner);
  }

  private static boolean isDuration(long seconds, int nanos) {
    return seconds >= -MAX_DURATION_SECONDS
        && seconds <= MAX_DURATION_SECONDS
        && Math.abs((long) nanos) < 1_000_000_000
        && Long.signum(seconds) * Integer.signum(nanos) >= 0;
  }

  /** The paths of a FieldMask in JSON. */
  static List<String> paths(String mask) {
    return Stream.of(mask.split(",", -1))
        .filter(path -> !path.isEmpty())
        .map(path -> path.replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT))
        .toList();
  }

  static Object get(Message message, int number) {
    return message.getField(message.getDescriptorForType().findFieldByNumber(number));
  }

  static boolean isNull(FieldDescriptor field) {
    return field.getJavaType() == JavaType.ENUM
        && field.getEnumType().getFullName().equals("google.protobuf.NullValue");
  }

  static boolean isTimestamp(long seconds, int nanos) {
    return seconds >= FIRST_SECOND && seconds <= LAST_SECOND && nanos >= 0 && nanos < 1_000_000_000;
  }

  /** What an Any with this URL holds. The URL is only a name. */
  static Optional<Descriptor> content(String typeUrl, Symbols symbols) {
    String name = typeUrl.substring(typeUrl.lastIndexOf('/') + 1);
    return symbols.find(name, Descriptor.class).or(() -> BuiltInFiles.wellKnownMessage(name));
  }
}
