package io.gofka.schema.avro;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.gofka.schema.SchemaType;
import io.gofka.schema.language.ParsedSchema;
import io.gofka.schema.language.SchemaSource;
import io.gofka.support.Seeds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.EncoderFactory;
import org.junit.jupiter.api.Test;

class AvroRoundTripTest {
  private static final int VALUES_PER_SCHEMA = 20;

  @Test
  void whatAvroWritesHasTheSameBytesAfterItsWayThroughJson() throws IOException {
    for (long seed : Seeds.of(500, 3_000, 3)) {
      var random = new RandomAvro(seed);
      Schema schema = Schema.createArray(random.schema(2));
      ParsedSchema parsed =
          new AvroSchema(new SchemaSource(SchemaType.AVRO, schema.toString(), List.of()));
      for (int i = 0; i < VALUES_PER_SCHEMA; i++) {
        var written = new ByteArrayOutputStream();
        new GenericDatumWriter<>(schema)
            .write(random.value(schema), EncoderFactory.get().directBinaryEncoder(written, null));

        byte[] json = parsed.toJson(written.toByteArray(), 0);
        Supplier<String> input = () -> new String(json, UTF_8) + " of " + schema;
        byte[] again = assertDoesNotThrow(() -> parsed.fromJson(json, Optional.empty()), input);

        assertArrayEquals(written.toByteArray(), again, input);
      }
    }
  }
}
