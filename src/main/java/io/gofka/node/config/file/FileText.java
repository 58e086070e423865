package io.gofka.node.config.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_32LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.tools.input.ByteOrderMark;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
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
    Charset charset = charset(content);
    String text = charset.equals(UTF_8) ? narrow(content, latin1) : new String(content, charset);
    if (text.indexOf('\0') >= 0) {
      return Optional.empty();
    }
    String visible = INVISIBLE.matcher(text).replaceAll("");
    return Optional.of(BLANKS_BESIDE_SEPARATORS.matcher(visible).replaceAll(" "));
  }

  /**
   * Every configuration begins with ASCII characters, so the zero bytes at its start tell what no
   * byte-order mark does: UTF-16 without a mark, and UTF-32, whose mark begins like that of UTF-16.
   */
  private static Charset charset(byte[] content) {
    Charset marked = ByteOrderMark.charsetOf(content).orElse(UTF_8);
    String start = new String(content, 0, Math.min(4, content.length), ISO_8859_1);
    return switch (start.replaceAll("[^\\x00]", "x").replace('\0', '0')) {
      case "x0x0" -> UTF_16LE;
      case "0x0x" -> UTF_16BE;
      case "xx00" -> marked.equals(UTF_16LE) ? UTF_32LE : marked;
      default -> marked;
    };
  }

  private static String narrow(byte[] content, boolean latin1) {
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(content)).toString();
    } catch (CharacterCodingException notUtf8) {
      String replaced = new String(content, UTF_8);
      // If other characters are valid UTF-8, the file is damaged and not in another encoding.
      boolean mixed = replaced.chars().anyMatch(letter -> letter > 127 && letter != UNREADABLE);
      return latin1 && !mixed
          ? new String(content, ISO_8859_1)
              .replaceAll("[\\u0080-\\u009F]", String.valueOf(UNREADABLE))
          : replaced;
    }
  }
}
