package io.gofka.tools.inspect;

import io.gofka.client.Codec;
import io.gofka.client.Header;
import io.gofka.client.KafkaRecord;
import io.gofka.client.value.StoredRecord;
import io.gofka.client.value.TypedRecord;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Records at orders-3@4711, of 2026-01-01T09:14:00Z. */
final class Samples {
  private Samples() {}

  static byte[] utf8(String text) {
    return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
  }

  static KafkaRecord<byte[], byte[]> record(byte[] key, byte[] value, Header... headers) {
    return new TypedRecord<>(
        new StoredRecord("orders", 3, 4711, 1767258840000L, key, value, List.of(headers)),
        Codec.bytes(),
        Codec.bytes());
  }

  static DecodedRecord decoded(String key, String value, Header... headers) {
    return RecordDecoder.AUTO.decode(record(utf8(key), utf8(value), headers));
  }
}
