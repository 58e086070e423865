package io.gofka.client.group;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.TreeSet;
import java.util.zip.CRC32;

/**
 * The metadata with which offsets tell later members whether their group has begun. Brokers keep
 * it, so its words and its checksum must stay as they are.
 */
final class BeginningMark {
  /** Some partitions that were there before the group may still lack an offset. */
  static final String BEGINNING = "gofka-beginning";

  private static final String BEGUN = "gofka-begun-";

  private BeginningMark() {}

  /** Each partition of this subscription that was there before the group has got an offset. */
  static String begun(Subscription subscription) {
    String text =
        switch (subscription) {
          case Subscription.ToPattern pattern ->
              pattern.names().flags() + " " + pattern.except().orElse("") + " " + pattern.names();
          case Subscription.ByName named -> String.join(" ", new TreeSet<>(named.topics()));
        };
    CRC32 checksum = new CRC32();
    checksum.update(text.getBytes(StandardCharsets.UTF_8));
    return BEGUN + HexFormat.of().toHexDigits((int) checksum.getValue());
  }

  /** Whether the group has begun with some subscription that includes the offset's topic. */
  static boolean isBegun(String metadata) {
    return metadata.contains(BEGUN);
  }

  /** Whether it has one of the two marks. */
  static boolean isIn(String metadata) {
    return metadata.contains(BEGINNING) || isBegun(metadata);
  }
}
