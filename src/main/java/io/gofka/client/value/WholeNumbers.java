package io.gofka.client.value;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Which JSON numbers a Java type for whole numbers holds without a change of their value. */
final class WholeNumbers {
  private static final Map<Class<?>, Integer> BITS =
      Map.ofEntries(
          Map.entry(byte.class, Byte.SIZE),
          Map.entry(Byte.class, Byte.SIZE),
          // Binary data has signed or unsigned bytes. Jackson refuses a number beyond both ranges.
          Map.entry(byte[].class, Byte.SIZE + 1),
          Map.entry(short.class, Short.SIZE),
          Map.entry(Short.class, Short.SIZE),
          Map.entry(short[].class, Short.SIZE),
          Map.entry(int.class, Integer.SIZE),
          Map.entry(Integer.class, Integer.SIZE),
          Map.entry(int[].class, Integer.SIZE),
          Map.entry(AtomicInteger.class, Integer.SIZE),
          Map.entry(OptionalInt.class, Integer.SIZE),
          Map.entry(long.class, Long.SIZE),
          Map.entry(Long.class, Long.SIZE),
          Map.entry(long[].class, Long.SIZE),
          Map.entry(AtomicLong.class, Long.SIZE),
          Map.entry(OptionalLong.class, Long.SIZE));

  private WholeNumbers() {}

  /** Whether the type is for whole numbers, or is a primitive array of whole numbers. */
  static boolean isWhole(Class<?> type) {
    return type == BigInteger.class || BITS.containsKey(type);
  }

  /** Jackson checks the range of an integer itself, except that it reads 200 as the byte -56. */
  static boolean wrapsAround(Class<?> type) {
    return type == byte.class || type == Byte.class;
  }

  /** Why the type can't hold the number. Empty for a text that is no number: Jackson judges it. */
  static Optional<String> problem(String text, Class<?> type) {
    BigDecimal number;
    try {
      number = new BigDecimal(text.trim()).stripTrailingZeros();
    } catch (NumberFormatException | ArithmeticException noNumber) {
      return Optional.empty();
    }
    String name = type.getSimpleName();
    if (number.scale() > 0) {
      return Optional.of(
          "%s is not a whole number, as %s requires. Correct the data, or use BigDecimal or double"
              .formatted(text, name));
    }
    if (type == BigInteger.class) {
      return Optional.empty();
    }
    BigDecimal end = BigDecimal.valueOf(2).pow(BITS.get(type) - 1);
    return number.compareTo(end) < 0 && number.compareTo(end.negate()) >= 0
        ? Optional.empty()
        : Optional.of(
            "%s is out of the range of %s. Correct the data, or use a larger type"
                .formatted(text, name));
  }
}
