package io.gofka.schema.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import java.time.Instant;
import java.util.Optional;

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
