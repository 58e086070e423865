package io.gofka.log.tier.format;

import io.gofka.metadata.image.Lineage;
import io.gofka.metadata.image.Mark;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * A {@link Mark} in the bucket: {@code <cluster id>/marks/<round, 12 digits>-<run, 16 hex digits>}.
 * Later rounds sort later, so a listing can't miss both a mark and the mark that replaces it.
 *
 * <p>Its content is the cluster's {@link Lineage}: "GTL1", int64 run and int64 last round for each
 * run, and an int32 CRC-32C of all earlier bytes.
 */
public final class MarkObject {
  private static final int MAGIC = 0x47544c31;
  private static final int RUN_BYTES = 2 * Long.BYTES;
  private static final int FRAME_BYTES = 2 * Integer.BYTES;
  private static final Pattern KEY = Pattern.compile(".+/marks/([0-9]{12})-([0-9a-f]{16})");

  public static final int MAX_BYTES = FRAME_BYTES + Lineage.MAX_RUNS * RUN_BYTES;

  private MarkObject() {}

  /** Of all marks of the cluster, and of the {@link LoanKey}s for its folders. */
  public static String prefix(String clusterId) {
    return clusterId + "/marks/";
  }

  public static String key(String clusterId, Mark mark) {
    return prefix(clusterId) + String.format(Locale.ROOT, "%012d-%016x", mark.round(), mark.run());
  }

  /** Empty for any other key. */
  public static Optional<Mark> parse(String key) {
    return Optional.of(KEY.matcher(key))
        .filter(Matcher::matches)
        .map(
            parts ->
                new Mark(
                    Long.parseLong(parts.group(1)), HexFormat.fromHexDigitsToLong(parts.group(2))));
  }

  public static byte[] encode(Lineage lineage) {
    ByteBuffer out =
        ByteBuffer.allocate(FRAME_BYTES + lineage.lastRounds().size() * RUN_BYTES).putInt(MAGIC);
    lineage.lastRounds().forEach((run, round) -> out.putLong(run).putLong(round));
    return out.putInt(crc(out.slice(0, out.position()))).array();
  }

  /** Empty if the object is damaged. */
  public static Optional<Lineage> decode(ByteBuffer object) {
    ByteBuffer in = object.slice();
    int end = in.limit() - Integer.BYTES;
    if (in.limit() % RUN_BYTES != FRAME_BYTES
        || in.getInt(end) != crc(in.slice(0, end))
        || in.getInt() != MAGIC) {
      return Optional.empty();
    }
    Lineage lineage = Lineage.EMPTY;
    while (in.position() < end) {
      long run = in.getLong();
      lineage = lineage.with(new Mark(in.getLong(), run));
    }
    return Optional.of(lineage);
  }

  private static int crc(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }
}
