package io.gofka.tools.inspect;

import io.gofka.client.KafkaRecord;
import java.io.IOException;
import java.io.OutputStream;

/** Writes records for people or for programs. The output is UTF-8, whatever the terminal wants. */
public interface RecordPrinter {
  /** Writes what comes before the first record, also when there is none. */
  default void begin(OutputStream out) throws IOException {}

  void print(KafkaRecord<byte[], byte[]> record, OutputStream out) throws IOException;

  /** Writes what comes after the last record, unless reading has failed or was interrupted. */
  default void end(OutputStream out) throws IOException {}
}
