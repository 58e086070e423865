package io.gofka.backup.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A pack's place in its chain.
 *
 * @param folder see {@link #folderOf}
 */
public record PackName(String folder, long chain, long number, long id, long previousId) {
  public static final String FOLDER = "topics/";

  private static final Pattern KEY =
      Pattern.compile(
          "("
              + FOLDER
              + "[0-9a-f]{16}/)([0-9a-f]{16})-(\\d{12})-([0-9a-f]{16})-([0-9a-f]{16})\\.pack");

  /** A hash, because some file systems ignore case or refuse names that topics may have. */
  public static String folderOf(String topic) {
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(topic.getBytes(UTF_8));
      return FOLDER + HexFormat.of().formatHex(hash, 0, Long.BYTES) + "/";
    } catch (NoSuchAlgorithmException missing) {
      throw new IllegalStateException("Every JVM has SHA-256.", missing);
    }
  }

  /** Empty for the key of anything else. */
  public static Optional<PackName> of(String key) {
    Matcher parts = KEY.matcher(key);
    return parts.matches()
        ? Optional.of(
            new PackName(
                parts.group(1),
                HexFormat.fromHexDigitsToLong(parts.group(2)),
                Long.parseLong(parts.group(3)),
                HexFormat.fromHexDigitsToLong(parts.group(4)),
                HexFormat.fromHexDigitsToLong(parts.group(5))))
        : Optional.empty();
  }

  public String key() {
    return String.format(
        Locale.ROOT, "%s%016x-%012d-%016x-%016x.pack", folder, chain, number, id, previousId);
  }
}
