package io.gofka.broker.telemetry;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * Steps through the fields of one protobuf message, without copying. Throws INVALID_RECORD for
 * bytes that aren't a message.
 */
final class ProtobufFields {
  private static final int VARINT = 0;
  private static final int FIXED_64 = 1;
  private static final int DELIMITED = 2;
  private static final int FIXED_32 = 5;

  private final ByteBuffer bytes;
  private long field;
  private long number;
  private ByteBuffer content;

  ProtobufFields(ByteBuffer message) {
    bytes = message.slice().order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Moves to the next field; false at the end. */
  boolean next() {
    if (!bytes.hasRemaining()) {
      return false;
    }
    long tag = varint();
    field = tag >>> 3;
    content = null;
    switch ((int) (tag & 7)) {
      case VARINT -> number = varint();
      case FIXED_64 -> number = bytes.getLong(skip(Long.BYTES));
      case FIXED_32 -> number = bytes.getInt(skip(Integer.BYTES));
      case DELIMITED -> {
        long length = varint();
        content = bytes.slice(skip(length), (int) length);
      }
      default -> throw invalid("wire type " + (tag & 7));
    }
    return true;
  }

  /** Moves to the next field with this number; false at the end. */
  boolean next(int wanted) {
    while (next()) {
      if (is(wanted)) {
        return true;
      }
    }
    return false;
  }

  boolean is(int wanted) {
    return field == wanted;
  }

  long number() {
    if (content != null) {
      throw invalid("field " + field + " is not a number");
    }
    return number;
  }

  ByteBuffer content() {
    if (content == null) {
      throw invalid("field " + field + " is a number");
    }
    return content;
  }

  ProtobufFields message() {
    return new ProtobufFields(content());
  }

  String text() {
    return StandardCharsets.UTF_8.decode(content().duplicate()).toString();
  }

  /** Returns where the skipped bytes begin. */
  private int skip(long length) {
    if (length < 0 || length > bytes.remaining()) {
      throw invalid("a field is longer than its message");
    }
    int start = bytes.position();
    bytes.position(start + (int) length);
    return start;
  }

  private long varint() {
    long value = 0;
    for (int shift = 0; shift < Long.SIZE; shift += 7) {
      byte part = bytes.get(skip(1));
      value |= (part & 0x7FL) << shift;
      if (part >= 0) {
        return value;
      }
    }
    throw invalid("a number has more than 10 bytes");
  }

  private static ApiException invalid(String why) {
    return new ApiException(ErrorCode.INVALID_RECORD, "the metrics are not OTLP protobuf: " + why);
  }
}
