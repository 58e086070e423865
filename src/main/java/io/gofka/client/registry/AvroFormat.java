package io.gofka.client.registry;

import io.gofka.common.Loggers;
import io.gofka.schema.Envelope;
import io.gofka.schema.SchemaType;
import io.gofka.schema.avro.AvroSchema;
import io.gofka.schema.avro.Resolution;
import io.gofka.schema.language.ParsedSchema;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericContainer;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DatumReader;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.specific.SpecificData;
import org.apache.avro.specific.SpecificRecord;
import org.slf4j.Logger;

/** Avro's binary encoding. */
public final class AvroFormat<T> implements Format<Schema, T> {
  private static final Logger LOG = Loggers.of(AvroFormat.class);

  private static final Map<Class<?>, Schema.Type> PRIMITIVES =
      Map.of(
          String.class, Schema.Type.STRING,
          Integer.class, Schema.Type.INT,
          Long.class, Schema.Type.LONG,
          Float.class, Schema.Type.FLOAT,
          Double.class, Schema.Type.DOUBLE,
          Boolean.class, Schema.Type.BOOLEAN);

  private final Class<T> type;
  private final GenericData model;
  private final Optional<Schema> reader;

  private AvroFormat(Class<T> type, GenericData model, Optional<Schema> reader) {
    this.type = type;
    this.model = model;
    this.reader = reader;
  }

  public static <T> AvroFormat<T> of(Class<T> type) {
    if (PRIMITIVES.containsKey(type)) {
      return new AvroFormat<>(
          type, GenericData.get(), Optional.of(Schema.create(PRIMITIVES.get(type))));
    }
    if (!SpecificRecord.class.isAssignableFrom(type)) {
      throw new IllegalArgumentException(
          type.getName()
              + " is no class that Avro has generated; for others, use AvroCodec.generic and map");
    }
    Schema schema = SpecificData.getForClass(type).getSchema(type);
    return new AvroFormat<>(type, new GeneratedClasses(type, schema), Optional.of(schema));
  }

  public static AvroFormat<GenericRecord> generic() {
    return new AvroFormat<>(GenericRecord.class, GenericData.get(), Optional.empty());
  }

  public static AvroFormat<GenericRecord> generic(Schema reader) {
    return new AvroFormat<>(
        GenericRecord.class,
        GenericData.get(),
        Optional.of(Objects.requireNonNull(reader, "reader")));
  }

  @Override
  public SchemaType type() {
    return SchemaType.AVRO;
  }

  @Override
  public Schema schemaOf(T value) {
    return value instanceof GenericContainer record ? record.getSchema() : reader.orElseThrow();
  }

  @Override
  public String name(Schema schema) {
    return schema.getFullName();
  }

  @Override
  public SchemaText text(Schema schema) {
    return new SchemaText(type(), schema.toString(), Map.of());
  }

  @Override
  public byte[] payload(T value) {
    return write(model, schemaOf(value), value);
  }

  @Override
  public UnaryOperator<byte[]> writer(Schema own, ParsedSchema registered, boolean isOwn) {
    if (isOwn) {
      return UnaryOperator.identity();
    }
    Schema latest = ((AvroSchema) registered).avro();
    text(own).requireToBeReadBy(registered);
    List<String> dropped = Resolution.of(latest, own).droppedFields();
    if (!dropped.isEmpty()) {
      LOG.warn(
          "Records of {} are written without these fields: {}. The codec uses the subject's latest"
              + " version, which lacks them: register the records' schema, and restart",
          own.getFullName(),
          String.join(", ", dropped));
    }
    DatumReader<?> toLatest = GenericData.get().createDatumReader(own, latest);
    return payload -> write(GenericData.get(), latest, read(toLatest, payload, 0));
  }

  @Override
  public Function<Envelope, T> reader(ParsedSchema writer) {
    Schema written = ((AvroSchema) writer).avro();
    // Which branch of a union a record has taken shows only when it is read.
    if (reader.isPresent() && !written.isUnion()) {
      text(reader.get()).requireToRead(writer);
    }
    DatumReader<?> datums = model.createDatumReader(written, reader.orElse(written));
    return data -> {
      Object value = read(datums, data.bytes(), data.payloadOffset());
      return type.cast(value instanceof CharSequence text ? text.toString() : value);
    };
  }

  @SuppressWarnings("unchecked") // Avro returns a raw type.
  private static byte[] write(GenericData model, Schema schema, Object value) {
    var bytes = new ByteArrayOutputStream();
    try {
      model
          .createDatumWriter(schema)
          .write(value, EncoderFactory.get().directBinaryEncoder(bytes, null));
    } catch (IOException failure) {
      throw new IllegalArgumentException(failure);
    }
    return bytes.toByteArray();
  }

  private static Object read(DatumReader<?> datums, byte[] bytes, int offset) {
    BinaryDecoder in =
        DecoderFactory.get().binaryDecoder(bytes, offset, bytes.length - offset, null);
    try {
      return datums.read(null, in);
    } catch (IOException | StackOverflowError failure) {
      throw new IllegalArgumentException("the bytes don't fit their schema: " + failure, failure);
    }
  }
}
