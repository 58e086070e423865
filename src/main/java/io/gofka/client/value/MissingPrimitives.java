package io.gofka.client.value;

import java.util.function.Supplier;

/**
 * What the JSON codecs do where a field of a primitive type has no value. A record fails, because a
 * 0 would falsify sums. What Streams has stored is read as 0, so that its classes can get new
 * fields.
 */
public final class MissingPrimitives {
  /** Reaches a JSON codec also through the user's codecs around it. */
  private static final ScopedValue<Boolean> AS_ZERO = ScopedValue.newInstance();

  private MissingPrimitives() {}

  public static <T> T asZero(Supplier<T> decoding) {
    return ScopedValue.where(AS_ZERO, true).call(decoding::get);
  }

  static boolean areZero() {
    return AS_ZERO.isBound();
  }

  /** Whether Jackson takes this text for {@code null}. */
  static boolean isNull(String text, Class<?> type) {
    return type == char.class ? text.isEmpty() : text.isBlank() || text.strip().equals("null");
  }

  /** Any other value of a field that the JSON lacks is a default that its class has set. */
  static boolean isUnset(Object value) {
    return switch (value) {
      case Number number -> number.doubleValue() == 0;
      case Boolean flag -> !flag;
      case Character letter -> letter == 0;
      case null, default -> true;
    };
  }

  static String problem(String field, Class<?> type) {
    return "the %s \"%s\" is missing or null. If it is optional, give it a type that can be null"
        .formatted(type, field);
  }
}
