package io.gofka.log.tier.format;

import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The key of an object; {@link #toString} is what the bucket gets.
 *
 * @param folder of the partition, without a slash at its end
 * @param generation of the first manifest that may name the object
 * @param random new at each attempt, so that a key never gets other bytes
 */
public record ObjectKey(String folder, long generation, int leaderEpoch, int random, Kind kind) {
  private static final Pattern KEY =
      Pattern.compile(
          "(.+)/(0|[1-9][0-9]{0,17})-(0|[1-9][0-9]{0,9})-([0-9a-f]{8})\\.(log|meta|manifest)");

  public enum Kind {
    LOG,
    META,
    MANIFEST
  }

  /** The folder of one partition within that of its topic. */
  public static String folderOf(String topicFolder, int partition) {
    return topicFolder + "/" + partition;
  }

  /** Empty for a key that no broker has made. */
  public static Optional<ObjectKey> parse(String key) {
    Matcher parts = KEY.matcher(key);
    if (!parts.matches() || Long.parseLong(parts.group(3)) > Integer.MAX_VALUE) {
      return Optional.empty();
    }
    return Optional.of(
        new ObjectKey(
            parts.group(1),
            Long.parseLong(parts.group(2)),
            Integer.parseInt(parts.group(3)),
            HexFormat.fromHexDigits(parts.group(4)),
            Kind.valueOf(parts.group(5).toUpperCase(Locale.ROOT))));
  }

  /** Another object of the same upload. */
  public ObjectKey as(Kind other) {
    return new ObjectKey(folder, generation, leaderEpoch, random, other);
  }

  /** The key without its folder. */
  String name() {
    String suffix = kind.name().toLowerCase(Locale.ROOT);
    return generation + "-" + leaderEpoch + "-" + HexFormat.of().toHexDigits(random) + "." + suffix;
  }

  @Override
  public String toString() {
    return folder + "/" + name();
  }
}
