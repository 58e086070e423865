package io.gofka.schema.protobuf;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One pass over .proto text before Wire's parser sees it. It checks the limits of names and
 * declarations, blanks the comments, and respells what Wire would misread. Lines keep their
 * numbers.
 */
final class ProtoScanner {
  /** Of a word, and of a full name, which each descriptor keeps for itself. */
  static final int MAX_NAME_LENGTH = 512;

  /** Wire compares the name of each with all before it. */
  private static final int MAX_TOP_LEVEL_BLOCKS = 2_000;

  private static final Pattern WORD = Pattern.compile("[0-9.]++[eE]\\+[0-9]++|[\\w.]++");
  private static final Pattern NOT_DECIMAL = Pattern.compile("0([0-7]+)|0[xX](\\p{XDigit}+)");
  private static final Pattern UNICODE =
      Pattern.compile("(?:\\\\u\\p{XDigit}{4}){1,2}|\\\\U00(?:0\\p{XDigit}|10)\\p{XDigit}{4}");

  private final String text;
  private final StringBuilder out = new StringBuilder();
  private final OptionSpelling options = new OptionSpelling();
  private int at;

  private ProtoScanner(String text) {
    this.text = text;
  }

  /** In the result, each character is one byte of UTF-8, as the escapes in strings are. */
  static String prepare(String text) {
    String bytes = asBytes(text.startsWith("\uFEFF") ? text.substring(1) : text);
    // In a text with line feeds, protoc doesn't end a comment at a carriage return.
    return new ProtoScanner(bytes.strip().contains("\n") ? bytes : bytes.replace('\r', '\n'))
        .scan();
  }

  /** Of a string that Wire has read from prepared text. */
  static ByteString bytesOf(String string) {
    return ByteString.copyFrom(string, ISO_8859_1);
  }

  private static String asBytes(String text) {
    return new String(text.getBytes(UTF_8), ISO_8859_1);
  }

  private String scan() {
    Matcher word = WORD.matcher(text);
    int depth = 0;
    int blocks = 0;
    int extendDepth = -1;
    List<String> statement = new ArrayList<>(); // Its words, apart from those of inner blocks.
    while (at < text.length()) {
      char c = text.charAt(at);
      if (text.startsWith("//", at)) {
        int end = text.indexOf('\n', at);
        blank(end < 0 ? text.length() : end);
      } else if (text.startsWith("/*", at)) {
        int end = text.indexOf("*/", at + 2);
        require(end >= 0, "a comment has no end");
        blank(end + 2);
      } else if (c == '"' || c == '\'') {
        string(c);
        options.onString();
      } else if (word.region(at, text.length()).lookingAt()) {
        require(word.end() - at <= MAX_NAME_LENGTH, "a name is longer than " + MAX_NAME_LENGTH);
        require(
            depth > 0 || !statement.isEmpty() || !word.group().equals("edition"),
            Validity.NO_EDITIONS);
        statement.add(word.group());
        options.onWord();
        out.append(decimal(word.group()));
        at = word.end();
      } else {
        if (c == '{') {
          require(
              depth > 0 || ++blocks <= MAX_TOP_LEVEL_BLOCKS,
              "a file may have " + MAX_TOP_LEVEL_BLOCKS + " declarations at its top level");
          // Wire would leave it out without a word.
          require(depth != extendDepth, "a group as an extension is not supported; use a message");
          if (statement.size() == 2 && statement.get(0).equals("extend")) {
            extendDepth = depth + 1;
          }
        }
        depth += "{[<".indexOf(c) >= 0 ? 1 : "}]>".indexOf(c) >= 0 && depth > 0 ? -1 : 0;
        extendDepth = depth < extendDepth ? -1 : extendDepth;
        if ("{};".indexOf(c) >= 0) {
          statement.clear();
        }
        out.append(options.respell(c == '\f' || c == 0x0b ? ' ' : c));
        at++;
      }
    }
    return out.toString();
  }

  private void blank(int end) {
    for (; at < end; at++) {
      out.append(text.charAt(at) == '\n' ? '\n' : ' ');
    }
  }

  private void string(char quote) {
    Matcher unicode = UNICODE.matcher(text);
    out.append(text.charAt(at++));
    while (true) {
      require(at < text.length() && text.charAt(at) != '\n', "a string has no end");
      char c = text.charAt(at);
      if (c == '\\' && unicode.region(at, text.length()).lookingAt()) {
        StringBuilder meant = new StringBuilder();
        for (String digits : unicode.group().substring(2).split("\\\\u", -1)) {
          meant.appendCodePoint(Integer.parseInt(digits, 16));
        }
        out.append(TextFormat.escapeBytes(meant.toString().getBytes(UTF_8)));
        at = unicode.end();
      } else {
        int end = Math.min(text.length(), at + (c == '\\' ? 2 : 1));
        out.append(text, at, end);
        at = end;
        if (c == quote) {
          return;
        }
      }
    }
  }

  private static String decimal(String word) {
    Matcher number = NOT_DECIMAL.matcher(word);
    if (!number.matches()) {
      return word.replace("+", "");
    }
    boolean octal = number.group(1) != null;
    return new BigInteger(number.group(octal ? 1 : 2), octal ? 8 : 16).toString();
  }

  private void require(boolean condition, String problem) {
    if (!condition) {
      long line = 1 + text.chars().limit(at).filter(c -> c == '\n').count();
      throw new IllegalArgumentException("line " + line + ": " + problem);
    }
  }
}
