package io.gofka.schema.avro;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Seeds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Random;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.util.RandomData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AvroCheckerTest {
  private static final Schema ORDER =
      new Schema.Parser()
          .parse(
              """
      {"type": "record", "name": "Order", "fields": [
        {"name": "id", "type": "long"}, {"name": "paid", "type": "boolean"},
        {"name": "state", "type": {"type": "enum", "name": "State", "symbols": ["NEW", "OLD"]}},
        {"name": "lines", "type": {"type": "array", "items": {"type": "map", "values": ["int", "string"]}}},
        {"name": "rest", "type": ["null", "float", "double", "bytes", "Order", {"type": "fixed", "name": "Pair", "size": 2}]}]}
      """);

  @Test
  void whatAvroWritesPassesAndWhatPassesAvroReads() throws IOException {
    for (long seed : Seeds.of(100, 300, 3)) {
      var out = new ByteArrayOutputStream();
      var encoder =
          seed % 2 == 0
              ? EncoderFactory.get().binaryEncoder(out, null)
              : EncoderFactory.get().blockingBinaryEncoder(out, null);
      new GenericDatumWriter<>(ORDER)
          .write(new RandomData(ORDER, 1, seed).iterator().next(), encoder);
      encoder.flush();
      AvroChecker.check(ORDER, out.toByteArray(), 0);

      Random random = new Random(seed);
      for (int i = 0; i < 30; i++) {
        byte[] changed = out.toByteArray();
        changed[random.nextInt(changed.length)] = (byte) random.nextInt();
        try {
          AvroChecker.check(ORDER, changed, 0);
        } catch (IllegalArgumentException refused) {
          continue;
        }
        var decoder = DecoderFactory.get().binaryDecoder(changed, null);
        new GenericDatumReader<>(ORDER).read(null, decoder);
        assertTrue(decoder.isEnd());
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      80                           | The field id goes beyond the end of the record.
      ffffffffffffffffff02         | The field id has a number of more than 64 bits.
      0002                         | The field paid is neither true nor false.
      000104                       | The field state has the index 2, but only 2 choices.
      000100020202610202ff         | The field lines[0]["a"] is not valid UTF-8.
      0001000202026100ffffffff10   | The field lines[0]["a"] has a number of more than 32 bits.
      000100010400                 | The field lines has a block of 1 bytes that claims 2.
      000100000601                 | The field rest claims -1 bytes, but the record has only 0 more.
      00010000000000               | The value ends 2 bytes before the end of the record.
      """)
  void refusalNamesTheField(String hex, String message) {
    assertEquals(message, refusal(ORDER, hex));
  }

  @Test
  void workIsBounded() {
    Schema nulls = Schema.createArray(Schema.create(Schema.Type.NULL));
    assertTrue(refusal(nulls, "feffffffffffffff7f00").contains("too many values"));
    assertEquals(
        "It is nested deeper than 100 levels.", refusal(ORDER, "0001000008".repeat(9_000)));
  }

  private static String refusal(Schema schema, String hex) {
    byte[] bytes = HexFormat.of().parseHex(hex);
    return assertThrows(IllegalArgumentException.class, () -> AvroChecker.check(schema, bytes, 0))
        .getMessage();
  }
}
