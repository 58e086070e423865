package io.gofka.node.config.file;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Decodes the text of a configuration file: UTF-8 or UTF-16, with or without a byte-order mark.
 * Special blanks, such as a non-breaking space copied from a web page, become plain ones around
 * names and values; within a value they are kept.
 */
public final class FileText {
  /** Stands for a character that can't be decoded, because its encoding is unknown. */
  public static final char UNREADABLE = '\uFFFD';

  private static final String BLANK = "[\\u00A0\\u1680\\u2000-\\u200A\\u202F\\u205F\\u3000]";

  /** Characters without a width, copied from web pages and chats. */
  private static final Pattern INVISIBLE = Pattern.compile("[\\u200B\\u2060\\uFEFF]");

  private static final Pattern BLANKS_BESIDE_SEPARATORS =
      Pattern.compile("(?m)(?<=^|[\\s:=,#-]|%1$s)%1$s|%1$s(?=$|[\\s:=,#]|%1$s)".formatted(BLANK));

  private FileText() {}

  /**
   * Decodes a file.
   *
   * @param latin1 whether bytes that aren't UTF-8 are ISO 8859-1, as in Java's properties;
   *     otherwise such characters become {@link #UNREADABLE}
   * @return empty when it isn't text
   */
  static Optional<String> decode(byte[] content, boolean latin1) {
    Charset wide = wideCharset(content);
    String text = wide != null ? new String(content, wide) : narrow(content, latin1);
    if (text.indexOf('\0') >= 0) {
      return Optional.empty();
    }
    String visible = INVISIBLE.matcher(text).replaceAll("");
    return Optional.of(BLANKS_BESIDE_SEPARATORS.matcher(visible).replaceAll(" "));
  }

  /**
   * UTF-16 or UTF-32, recognised by the byte-order mark or by the zero bytes between ASCII
   * characters, with which every configuration begins; null for encodings of single bytes.
   */
  private static Charset wideCharset(byte[] content) {
    int[] start = new int[4];
    for (int i = 0; i < start.length; i++) {
      start[i] = i < content.length ? content[i] & 0xFF : 1;
    }
    boolean littleMark = start[0] == 0xFF && start[1] == 0xFE;
    boolean bigMark = start[0] == 0xFE && start[1] == 0xFF;
    if (littleMark && start[2] == 0 && start[3] == 0) {
      return Charset.forName("UTF-32LE");
    }
    if (littleMark || (start[0] != 0 && start[1] == 0 && start[2] != 0 && start[3] == 0)) {
      return StandardCharsets.UTF_16LE;
    }
    return bigMark || (start[0] == 0 && start[1] != 0 && start[2] == 0 && start[3] != 0)
        ? StandardCharsets.UTF_16BE
        : null;
  }

  private static String narrow(byte[] content, boolean latin1) {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(content)).toString();
    } catch (CharacterCodingException notUtf8) {
      String replaced = new String(content, StandardCharsets.UTF_8);
      // If other characters are valid UTF-8, the file is damaged and not in another encoding.
      boolean mixed = replaced.chars().anyMatch(letter -> letter > 127 && letter != UNREADABLE);
      return latin1 && !mixed
          ? new String(content, StandardCharsets.ISO_8859_1)
              .replaceAll("[\\u0080-\\u009F]", String.valueOf(UNREADABLE))
          : replaced;
    }
  }
}
