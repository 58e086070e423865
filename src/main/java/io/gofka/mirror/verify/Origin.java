package io.gofka.mirror.verify;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.Header;
import io.gofka.client.value.StoredRecord;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * Says which record of the other cluster a recovered record is. It names no cluster and no topic
 * id, because a restore changes those.
 *
 * @param checksum of topic, partition, key and value. Applications pass headers on to the records
 *     that they derive, and such a header must not count.
 */
record Origin(long offset, long timestampMs, long checksum) {
  private static final String HEADER = "gofka-recovered";
  private static final Pattern TEXT = Pattern.compile("(\\d{1,18}):(-?\\d{1,19}):(\\d{1,10})");

  /** What a copy of this record has in its header. */
  static Origin of(StoredRecord original) {
    return new Origin(original.offset(), original.timestampMs(), checksum(original));
  }

  /** Empty unless a recovery has appended this record. The latest recovery counts. */
  static Optional<Origin> in(StoredRecord record) {
    return record.headers().stream()
        .filter(header -> header.name().equals(HEADER) && header.value() != null)
        .reduce((earlier, later) -> later)
        .map(header -> TEXT.matcher(new String(header.value(), UTF_8)))
        .filter(Matcher::matches)
        .map(text -> new Origin(number(text, 1), number(text, 2), number(text, 3)))
        .filter(origin -> origin.checksum == checksum(record));
  }

  Header header() {
    return new Header(HEADER, (offset + ":" + timestampMs + ":" + checksum).getBytes(UTF_8));
  }

  private static long number(Matcher text, int group) {
    return new BigInteger(text.group(group)).longValue(); // 19 digits may exceed a long.
  }

  private static long checksum(StoredRecord record) {
    var crc = new CRC32C();
    byte[] partition = (record.topic() + "-" + record.partition()).getBytes(UTF_8);
    for (byte[] part : Arrays.asList(partition, record.key(), record.value())) {
      crc.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, part == null ? -1 : part.length));
      if (part != null) {
        crc.update(part);
      }
    }
    return crc.getValue();
  }
}
