package io.gofka.tools.inspect;

import io.gofka.client.Codec;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * How the bytes of a key or value are written as text. Numbers are those of Kafka's serializers.
 */
public enum DataFormat {
  /** Text if it is some, otherwise base64. */
  AUTO {
    @Override
    public Optional<String> print(byte[] bytes) {
      return Optional.of(isText(bytes) ? utf8(bytes) : BASE64.print(bytes).orElseThrow());
    }

    @Override
    public byte[] read(String text) {
      return text.getBytes(StandardCharsets.UTF_8);
    }
  },
  TEXT {
    @Override
    public Optional<String> print(byte[] bytes) {
      return Optional.of(utf8(bytes));
    }

    @Override
    public byte[] read(String text) {
      return text.getBytes(StandardCharsets.UTF_8);
    }
  },
  JSON {
    @Override
    public Optional<String> print(byte[] bytes) {
      try {
        return Optional.of(JsonText.compact(bytes));
      } catch (BadDataException otherwise) {
        return Optional.empty();
      }
    }

    @Override
    public byte[] read(String text) throws BadDataException {
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
      JsonText.compact(bytes);
      return bytes;
    }
  },
  HEX {
    @Override
    public Optional<String> print(byte[] bytes) {
      return Optional.of(HexFormat.of().formatHex(bytes));
    }

    @Override
    public byte[] read(String text) throws BadDataException {
      try {
        return HexFormat.of().parseHex(text.strip());
      } catch (IllegalArgumentException malformed) {
        throw new BadDataException("not hex digits, two for each byte: " + shortened(text));
      }
    }
  },
  BASE64 {
    @Override
    public Optional<String> print(byte[] bytes) {
      return Optional.of(Base64.getEncoder().encodeToString(bytes));
    }

    @Override
    public byte[] read(String text) throws BadDataException {
      try {
        return Base64.getDecoder().decode(text.strip());
      } catch (IllegalArgumentException malformed) {
        throw new BadDataException("not base64: " + shortened(text));
      }
    }
  },
  INT16 {
    @Override
    public Optional<String> print(byte[] bytes) {
      return sized(bytes, Short.BYTES).map(data -> Short.toString(data.getShort()));
    }

    @Override
    public byte[] read(String text) throws BadDataException {
      short number = (short) number(text, Short.MIN_VALUE, Short.MAX_VALUE);
      return ByteBuffer.allocate(Short.BYTES).putShort(number).array();
    }
  },
  INT32 {
    @Override
    public Optional<String> print(byte[] bytes) {
      return sized(bytes, Integer.BYTES).map(data -> Integer.toString(data.getInt()));
    }

    @Override
    public byte[] read(String text) throws BadDataException {
      return Codec.int32().encode((int) number(text, Integer.MIN_VALUE, Integer.MAX_VALUE));
    }
  },
  INT64 {
    @Override
    public Optional<String> print(byte[] bytes) {
      return sized(bytes, Long.BYTES).map(data -> Long.toString(data.getLong()));
    }

    @Override
    public byte[] read(String text) throws BadDataException {
      return Codec.int64().encode(number(text, Long.MIN_VALUE, Long.MAX_VALUE));
    }
  },
  FLOAT32 {
    @Override
    public Optional<String> print(byte[] bytes) {
      // "NaN" stands for one of the many patterns of bits that are no number.
      return sized(bytes, Float.BYTES)
          .filter(data -> Float.floatToIntBits(data.getFloat(0)) == data.getInt(0))
          .map(data -> plain(Float.toString(data.getFloat())));
    }

    @Override
    public byte[] read(String text) throws BadDataException {
      float number = Float.parseFloat(decimal(text));
      checkRange(number, text);
      return ByteBuffer.allocate(Float.BYTES).putFloat(number).array();
    }
  },
  FLOAT64 {
    @Override
    public Optional<String> print(byte[] bytes) {
      return sized(bytes, Double.BYTES)
          .filter(data -> Double.doubleToLongBits(data.getDouble(0)) == data.getLong(0))
          .map(data -> plain(Double.toString(data.getDouble())));
    }

    @Override
    public byte[] read(String text) throws BadDataException {
      double number = Double.parseDouble(decimal(text));
      checkRange(number, text);
      return ByteBuffer.allocate(Double.BYTES).putDouble(number).array();
    }
  };

  private static final int SHORT = 40;
  private static final Pattern DECIMAL =
      Pattern.compile("NaN|[+-]?(?:Infinity|(?:\\d++\\.?\\d*+|\\.\\d++)(?:[eE][+-]?\\d++)?)");
  private static final Pattern SMALL_EXPONENT = Pattern.compile(".*E-?1?\\d");
  private static final Pattern NOT_ZERO = Pattern.compile("[^eE1-9]*+[1-9]");

  /** The format with this {@link #label}, in any case. */
  public static Optional<DataFormat> named(String label) {
    return Arrays.stream(values()).filter(each -> each.label().equalsIgnoreCase(label)).findAny();
  }

  /** The name in options, URLs and JSON lines. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Empty when the bytes are nothing of this kind, such as three bytes for a whole number. */
  public abstract Optional<String> print(byte[] bytes);

  public abstract byte[] read(String text) throws BadDataException;

  /** The text as UTF-8; the bytes themselves when they are text already, or not of this kind. */
  byte[] decode(byte[] bytes) {
    return bytes == null || this == AUTO || this == TEXT || this == JSON
        ? bytes
        : print(bytes).map(text -> text.getBytes(StandardCharsets.UTF_8)).orElse(bytes);
  }

  /** Whether data with a schema is shown as JSON in this format. */
  public boolean allowsSchema() {
    return this == AUTO || this == JSON;
  }

  /** The format in which {@link #AUTO} writes these bytes; for the others, themselves. */
  public DataFormat chosenFor(byte[] bytes) {
    if (this != AUTO) {
      return this;
    }
    return isText(bytes) ? TEXT : BASE64;
  }

  /**
   * Whether people can read it. Control characters are a sign of binary data: the number 5 in four
   * bytes would be valid UTF-8.
   */
  public static boolean isText(byte[] bytes) {
    boolean ascii = true;
    for (byte each : bytes) {
      if (each >= 0 && each < ' ' && each != '\n' && each != '\t' && each != '\r') {
        return false;
      }
      ascii &= each >= 0;
    }
    return ascii || isUtf8(bytes);
  }

  public static boolean isUtf8(byte[] bytes) {
    try {
      StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
      return true;
    } catch (CharacterCodingException otherwise) {
      return false;
    }
  }

  private static String utf8(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private static Optional<ByteBuffer> sized(byte[] bytes, int size) {
    return bytes.length == size ? Optional.of(ByteBuffer.wrap(bytes)) : Optional.empty();
  }

  /** 0.00000001 for Java's 1.0E-8. */
  private static String plain(String number) {
    return SMALL_EXPONENT.matcher(number).matches()
        ? new BigDecimal(number).stripTrailingZeros().toPlainString()
        : number;
  }

  private static String decimal(String text) throws BadDataException {
    if (!DECIMAL.matcher(text.strip()).matches()) {
      throw new BadDataException("not a number such as 19.9: " + shortened(text));
    }
    return text.strip();
  }

  private static void checkRange(double number, String text) throws BadDataException {
    if ((Double.isInfinite(number) || number == 0) && NOT_ZERO.matcher(text).lookingAt()) {
      throw new BadDataException("a number beyond the range of its format: " + shortened(text));
    }
  }

  private static long number(String text, long min, long max) throws BadDataException {
    try {
      long number = Long.parseLong(text.strip());
      if (number >= min && number <= max) {
        return number;
      }
    } catch (NumberFormatException other) {
      // Told below, as for numbers that are too large.
    }
    throw new BadDataException(
        "not a whole number from " + min + " to " + max + ": " + shortened(text));
  }

  private static String shortened(String text) {
    return "'" + (text.length() <= SHORT ? text : text.substring(0, SHORT) + "...") + "'";
  }
}
