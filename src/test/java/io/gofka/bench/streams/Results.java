package io.gofka.bench.streams;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * A checksum of output that doesn't depend on its order. Of a table, each key's last value counts.
 */
public final class Results {
  /** What is compared. */
  public record Sum(long records, long ofHashes) {}

  private final boolean isTable;
  private final Map<Long, Long> rows = new HashMap<>();
  private long records;
  private long ofHashes;

  Results(boolean isTable) {
    this.isTable = isTable;
  }

  static String ofWindow(long startMs, long count) {
    return startMs + " " + count;
  }

  void add(long key, long value) {
    add(key, ByteBuffer.allocate(Long.BYTES).putLong(value).array());
  }

  void add(long key, String value) {
    add(key, value.getBytes(UTF_8));
  }

  /** {@code null} deletes a row. */
  public void add(long key, byte[] value) {
    Long before = isTable ? rows.remove(key) : null;
    if (before != null) {
      records--;
      ofHashes -= before;
    }
    if (value != null) {
      var crc = new CRC32C();
      crc.update(ByteBuffer.allocate(Long.BYTES).putLong(key).array());
      crc.update(value);
      records++;
      ofHashes += crc.getValue();
      if (isTable) {
        rows.put(key, crc.getValue());
      }
    }
  }

  public Sum sum() {
    return new Sum(records, ofHashes);
  }
}
