package io.gofka.schema.avro;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.schema.language.SchemaLimits;
import io.gofka.schema.language.Utf8;
import java.util.List;
import org.apache.avro.Schema;

/** Checks that a payload is exactly one value of a schema, without building the value. */
final class AvroChecker {
  /** Items such as null take no bytes, so a few bytes can claim any number of them. */
  private static final int MAX_EMPTY_VALUES = 100_000;

  private static final int MAX_VALUES_PER_BYTE = 10;

  private final byte[] bytes;
  private int at;
  private long valuesLeft;

  private AvroChecker(byte[] bytes, int offset) {
    this.bytes = bytes;
    this.at = offset;
    this.valuesLeft = MAX_EMPTY_VALUES + (long) MAX_VALUES_PER_BYTE * bytes.length;
  }

  static void check(Schema schema, byte[] bytes, int offset) {
    if (schema.getType() == Schema.Type.BYTES) {
      return; // Confluent's serializers write no length here.
    }
    checkBare(schema, bytes, offset);
  }

  static void checkBare(Schema schema, byte[] bytes, int offset) {
    try {
      AvroChecker checker = new AvroChecker(bytes, offset);
      checker.value(schema, 0);
      if (checker.at < bytes.length) {
        throw new Misfit(
            "ends " + (bytes.length - checker.at) + " bytes before the end of the record");
      }
    } catch (Misfit misfit) {
      throw misfit.refusal();
    }
  }

  private void value(Schema schema, int depth) {
    if (--valuesLeft < 0) {
      throw new Misfit("is one of too many values for a record of this size");
    }
    if (depth > SchemaLimits.MAX_DEPTH) {
      throw new IllegalArgumentException(
          "It is nested deeper than " + SchemaLimits.MAX_DEPTH + " levels.");
    }
    switch (schema.getType()) {
      case NULL -> {}
      case BOOLEAN -> {
        if ((bytes[skip(1)] & ~1) != 0) {
          throw new Misfit("is neither true nor false");
        }
      }
      case INT -> number(Integer.SIZE);
      case LONG -> number(Long.SIZE);
      case FLOAT -> skip(Float.BYTES);
      case DOUBLE -> skip(Double.BYTES);
      case STRING -> text();
      case BYTES -> skip(number(Integer.SIZE));
      case FIXED -> skip(schema.getFixedSize());
      case ENUM -> index(schema.getEnumSymbols().size());
      case UNION -> value(schema.getTypes().get(index(schema.getTypes().size())), depth);
      case RECORD -> fields(schema.getFields(), depth + 1);
      case ARRAY, MAP -> blocks(schema, depth + 1);
    }
  }

  private void fields(List<Schema.Field> fields, int depth) {
    for (int i = 0; i < fields.size(); i++) {
      try {
        value(fields.get(i).schema(), depth);
      } catch (Misfit misfit) {
        throw misfit.in(fields.get(i).name());
      }
    }
  }

  private void blocks(Schema schema, int depth) {
    boolean isMap = schema.getType() == Schema.Type.MAP;
    Schema items = isMap ? schema.getValueType() : schema.getElementType();
    int index = 0;
    for (long count = number(Long.SIZE); count != 0; count = number(Long.SIZE)) {
      long statedBytes = count < 0 ? number(Long.SIZE) : 0;
      int start = at;
      for (long left = Math.abs(count); left != 0; left--, index++) {
        int keyStart = isMap ? text() : at;
        int keyLength = at - keyStart;
        try {
          value(items, depth);
        } catch (Misfit misfit) {
          throw misfit.in(
              isMap
                  ? Misfit.key(new String(bytes, keyStart, keyLength, UTF_8))
                  : "[" + index + "]");
        }
      }
      if (count < 0
          && statedBytes != at - start) { // A reader without this field skips by the size.
        throw new Misfit("has a block of " + (at - start) + " bytes that claims " + statedBytes);
      }
    }
  }

  private int index(int choices) {
    long index = number(Integer.SIZE);
    if (index < 0 || index >= choices) {
      throw new Misfit("has the index " + index + ", but only " + choices + " choices");
    }
    return (int) index;
  }

  /** Returns where the text begins. */
  private int text() {
    int start = skip(number(Integer.SIZE));
    if (!Utf8.isValid(bytes, start, at)) {
      throw new Misfit("is not valid UTF-8");
    }
    return start;
  }

  private long number(int bits) {
    long zigzag = 0;
    for (int shift = 0; ; shift += 7) {
      if (at == bytes.length) {
        throw new Misfit("goes beyond the end of the record");
      }
      int next = bytes[at++] & 0xff;
      if (bits - shift < 7 && next >> (bits - shift) != 0) {
        throw new Misfit("has a number of more than " + bits + " bits");
      }
      zigzag |= (long) (next & 0x7f) << shift;
      if (next < 0x80) {
        return (zigzag >>> 1) ^ -(zigzag & 1);
      }
    }
  }

  /** Returns where the skipped bytes begin. */
  private int skip(long length) {
    int start = at;
    if (length < 0 || length > bytes.length - start) {
      throw new Misfit(
          "claims "
              + length
              + " bytes, but the record has only "
              + (bytes.length - start)
              + " more");
    }
    at += (int) length;
    return start;
  }
}
