package io.gofka.tools.input;

import io.gofka.client.Codec;
import io.gofka.client.Header;
import io.gofka.client.KafkaRecord;
import io.gofka.client.NewRecord;
import io.gofka.client.Topic;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.StoredRecord;
import io.gofka.client.value.TypedRecord;
import io.gofka.tools.inspect.RecordPrinter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Records as they are read, and what becomes of lines. */
public final class Records {
  public static final Topic<byte[], byte[]> TOPIC = Topic.of("copy", Codec.bytes(), Codec.bytes());
  static final long NOW = 1_767_258_840_000L;

  private Records() {}

  public static KafkaRecord<byte[], byte[]> read(byte[] key, byte[] value, Header... headers) {
    return new TypedRecord<>(
        new StoredRecord("orders", 3, 4711, NOW, key, value, List.of(headers)),
        Codec.bytes(),
        Codec.bytes());
  }

  public static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  public static String printed(RecordPrinter printer, KafkaRecord<byte[], byte[]> record) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      printer.print(record, out);
    } catch (IOException impossible) {
      throw new AssertionError(impossible);
    }
    return out.toString(StandardCharsets.UTF_8);
  }

  /** A record as it would be sent. */
  static EncodedRecord sent(NewRecord record) {
    return RecordToSend.of(record).encode(NOW + 1);
  }
}
