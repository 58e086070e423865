package io.gofka.schema.avro;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import io.gofka.schema.language.JsonText;
import io.gofka.schema.language.SchemaLimits;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.avro.InvalidNumberEncodingException;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;

/** Writes one record as JSON. Every value adds to the JSON, so its limit also bounds the time. */
final class AvroToJson {
  /** Items such as null take no bytes, so a few bytes can claim any number of them. */
  private static final int MAX_EMPTY_VALUES = 100_000;

  private static final int MAX_VALUES_PER_BYTE = 100;

  /** The largest numeric of PostgreSQL fits. The time for a decimal grows faster than its size. */
  private static final int MAX_DECIMAL_BYTES = 64 << 10;

  /** The arguments of {@link Unions#needsName}. */
  private record Case(int branch, boolean isSpecial) {}

  private final byte[] record;
  private final ByteArrayOutputStream json = new ByteArrayOutputStream();
  private final IdentityHashMap<Schema, Map<Case, Boolean>> needsName = new IdentityHashMap<>();
  private final BinaryDecoder in;
  private final JsonGenerator out;
  private long valuesLeft;

  private AvroToJson(byte[] bytes, int offset) throws IOException {
    record = bytes;
    in = DecoderFactory.get().binaryDecoder(bytes, offset, bytes.length - offset, null);
    out = JsonText.generator(json);
    valuesLeft = MAX_EMPTY_VALUES + (long) MAX_VALUES_PER_BYTE * remaining();
  }

  static byte[] convert(Schema schema, byte[] bytes, int offset) {
    try {
      return new AvroToJson(bytes, offset).all(schema);
    } catch (Misfit misfit) {
      throw misfit.refusal();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private byte[] all(Schema schema) throws IOException {
    if (schema.getType() == Schema.Type.BYTES) {
      bytes(schema, take(remaining())); // Confluent's serializers write no length here.
    } else {
      value(schema);
    }
    if (remaining() > 0) {
      throw new Misfit("ends " + remaining() + " bytes before the end of the record");
    }
    out.close();
    if (json.size() > SchemaLimits.MAX_JSON_BYTES) {
      throw JsonText.tooLarge();
    }
    return json.toByteArray();
  }

  private void value(Schema schema) throws IOException {
    if (json.size() > SchemaLimits.MAX_JSON_BYTES) {
      throw JsonText.tooLarge();
    }
    if (--valuesLeft < 0) {
      throw new Misfit("is one of too many values for a record of this size");
    }
    if (out.getOutputContext().getNestingDepth() > SchemaLimits.MAX_SHOWN_DEPTH) {
      throw JsonToAvro.tooDeep(SchemaLimits.MAX_SHOWN_DEPTH);
    }
    try {
      switch (schema.getType()) {
        case NULL -> out.writeNull();
        case BOOLEAN -> out.writeBoolean(in.readBoolean());
        case INT -> whole(schema, in.readInt());
        case LONG -> whole(schema, in.readLong());
        case FLOAT -> out.writeNumber(in.readFloat());
        case DOUBLE -> out.writeNumber(in.readDouble());
        case STRING -> out.writeString(text());
        case BYTES -> bytes(schema, take(in.readLong()));
        case FIXED -> bytes(schema, take(schema.getFixedSize()));
        case ENUM -> out.writeString(schema.getEnumSymbols().get(index(schema.getEnumSymbols())));
        case UNION -> branch(schema, index(schema.getTypes()));
        case RECORD -> {
          out.writeStartObject();
          for (Schema.Field field : schema.getFields()) {
            out.writeFieldName(field.name());
            try {
              value(field.schema());
            } catch (Misfit misfit) {
              throw misfit.in(field.name());
            }
          }
          out.writeEndObject();
        }
        case ARRAY -> {
          out.writeStartArray();
          items(schema.getElementType(), false);
          out.writeEndArray();
        }
        case MAP -> {
          out.writeStartObject();
          items(schema.getValueType(), true);
          out.writeEndObject();
        }
      }
    } catch (EOFException e) {
      throw new Misfit("goes beyond the end of the record");
    } catch (InvalidNumberEncodingException e) {
      throw new Misfit("has an invalid number");
    }
  }

  private void items(Schema schema, boolean withKeys) throws IOException {
    int index = 0;
    for (long count = in.readLong(); count != 0; count = in.readLong()) {
      if (count < 0) {
        in.readLong(); // The size of the block, for those who skip it.
      }
      for (long left = Math.abs(count); left != 0; left--, index++) {
        String key = withKeys ? text() : null;
        try {
          if (withKeys) {
            out.writeFieldName(key);
          }
          value(schema);
        } catch (Misfit misfit) {
          throw misfit.in(withKeys ? Misfit.key(key) : "[" + index + "]");
        }
      }
    }
  }

  private void branch(Schema union, int index) throws IOException {
    Schema branch = union.getTypes().get(index);
    if (Unions.isSimple(union)
        || !needsName
            .computeIfAbsent(union, any -> new HashMap<>())
            .computeIfAbsent(
                new Case(index, isNextSpecial(branch)),
                found -> Unions.needsName(union, branch, found.isSpecial()))) {
      value(branch);
      return;
    }
    out.writeStartObject();
    out.writeFieldName(branch.getFullName());
    value(branch);
    out.writeEndObject();
  }

  private boolean isNextSpecial(Schema branch) throws IOException {
    return switch (branch.getType()) {
      case FLOAT -> !Float.isFinite(ahead().readFloat());
      case DOUBLE -> !Double.isFinite(ahead().readDouble());
      case INT, LONG -> {
        long value = ahead().readLong();
        Logical logical = Logical.of(branch);
        yield logical == null ? value == (int) value : !logical.hasText(branch, value);
      }
      default -> false;
    };
  }

  /** Reads the next value, and leaves it in the input. */
  private BinaryDecoder ahead() throws IOException {
    return DecoderFactory.get()
        .binaryDecoder(record, record.length - remaining(), remaining(), null);
  }

  private void whole(Schema schema, long value) throws IOException {
    Logical logical = Logical.of(schema);
    if (logical != null && logical.hasText(schema, value)) {
      out.writeString(logical.format(schema, value));
    } else {
      out.writeNumber(value);
    }
  }

  private void bytes(Schema schema, byte[] bytes) throws IOException {
    Logical logical = Logical.of(schema);
    if (logical == Logical.DECIMAL) {
      if (bytes.length > MAX_DECIMAL_BYTES) {
        throw new Misfit("is a decimal of more than " + MAX_DECIMAL_BYTES + " bytes");
      }
      BigInteger digits = bytes.length == 0 ? BigInteger.ZERO : new BigInteger(bytes);
      int scale = ((LogicalTypes.Decimal) schema.getLogicalType()).getScale();
      out.writeNumber(new BigDecimal(digits, scale).toPlainString());
    } else if (logical == Logical.UUID) {
      ByteBuffer halves = ByteBuffer.wrap(bytes);
      out.writeString(new UUID(halves.getLong(), halves.getLong()).toString());
    } else {
      out.writeString(new String(bytes, ISO_8859_1));
    }
  }

  private int index(List<?> choices) throws IOException {
    int index = in.readInt();
    if (index < 0 || index >= choices.size()) {
      throw new Misfit("has the index " + index + ", but only " + choices.size() + " choices");
    }
    return index;
  }

  private String text() throws IOException {
    return new String(take(in.readLong()), UTF_8);
  }

  private byte[] take(long length) throws IOException {
    if (length < 0 || length > remaining()) {
      throw new Misfit(
          "claims " + length + " bytes, but the record has only " + remaining() + " more");
    }
    byte[] bytes = new byte[(int) length];
    in.readFixed(bytes);
    return bytes;
  }

  private int remaining() throws IOException {
    return in.inputStream().available();
  }
}
