package io.gofka.tools.inspect;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.HexFormat;

/**
 * Text without the differences that a search ignores: upper and lower case, JSON's escapes, the
 * amount of white space, and white space beside JSON's punctuation.
 */
final class FoldedText {
  private static final int UNREADABLE = 0xFFFD;
  private static final int ESCAPE_BYTES = 6;

  /** The folded form of each ASCII character that needs no look at its neighbours; else 0. */
  private static final char[] SIMPLE = new char[128];

  static {
    for (char each = '!'; each < SIMPLE.length; each++) {
      SIMPLE[each] = each == '\\' ? 0 : Character.toLowerCase(each);
    }
  }

  private final byte[] in;
  private final boolean json;
  private final char[] out;
  private int read;
  private int written;
  private boolean hasCombiningMarks;

  /** No character is longer folded than it is in UTF-8. */
  private FoldedText(byte[] in, boolean json) {
    this.in = in;
    this.json = json;
    this.out = new char[in.length];
  }

  /** In text that isn't JSON a backslash stays, as in {@code C:\new}, unless a code follows. */
  static String of(byte[] utf8) {
    return new FoldedText(utf8, JsonText.looksLikeJson(utf8)).text();
  }

  static String ofPlain(String text) {
    return new FoldedText(text.getBytes(StandardCharsets.UTF_8), false).text();
  }

  static String ofEscaped(String text) {
    return new FoldedText(text.getBytes(StandardCharsets.UTF_8), true).text();
  }

  /** The index of the byte from which a character of {@link #of} comes. */
  static int byteIndex(byte[] utf8, int foldedIndex) {
    var folded = new FoldedText(utf8, JsonText.looksLikeJson(utf8));
    folded.fold(foldedIndex);
    return folded.read;
  }

  private String text() {
    fold(Integer.MAX_VALUE);
    String text = new String(out, 0, written);
    return hasCombiningMarks ? Normalizer.normalize(text, Normalizer.Form.NFC) : text;
  }

  private void fold(int maxLength) {
    while (read < in.length && written < maxLength) {
      byte next = in[read];
      if (next >= 0 && SIMPLE[next] != 0) {
        read++;
        add(SIMPLE[next]);
      } else {
        addFolded(next == '\\' ? escaped() : decoded());
      }
    }
  }

  private void add(char folded) {
    if (written > 0 && out[written - 1] == ' ' && isPunctuation(folded)) {
      written--;
    }
    out[written++] = folded;
  }

  private void addFolded(int character) {
    if (Character.isWhitespace(character) || Character.isSpaceChar(character)) {
      if (written == 0 || (out[written - 1] != ' ' && !isPunctuation(out[written - 1]))) {
        out[written++] = ' ';
      }
      return;
    }
    // By way of upper case, since some letters have two lower cases, such as the Greek sigma.
    int folded = Character.toLowerCase(Character.toUpperCase(character));
    if (folded == 'ß') {
      add('s');
      add('s');
    } else if (Character.isBmpCodePoint(folded)) {
      int type = Character.getType(folded);
      hasCombiningMarks |=
          type == Character.NON_SPACING_MARK || type == Character.COMBINING_SPACING_MARK;
      add((char) folded);
    } else {
      written += Character.toChars(folded, out, written);
    }
  }

  private static boolean isPunctuation(char each) {
    return each == ':' || each == ',' || each == '{' || each == '}' || each == '[' || each == ']';
  }

  private int decoded() {
    int first = in[read++] & 0xff;
    if (first < 0x80) {
      return first;
    }
    int more = first >= 0xf0 ? 3 : first >= 0xe0 ? 2 : 1;
    int character = first & (0x3f >> more);
    for (int i = 0; i < more; i++) {
      if (first < 0xc2 || read == in.length || (in[read] & 0xc0) != 0x80) {
        return UNREADABLE;
      }
      character = character << 6 | (in[read++] & 0x3f);
    }
    return Character.isValidCodePoint(character) ? character : UNREADABLE;
  }

  private int escaped() {
    int code = codeAt(read);
    if (code >= 0) {
      read += ESCAPE_BYTES;
      int low = codeAt(read);
      if (low < 0 || !Character.isSurrogatePair((char) code, (char) low)) {
        return code;
      }
      read += ESCAPE_BYTES;
      return Character.toCodePoint((char) code, (char) low);
    }
    int kind = json && read + 1 < in.length ? "\"\\/nrt".indexOf(in[read + 1]) : -1;
    read += kind < 0 ? 1 : 2;
    return kind < 0 ? '\\' : "\"\\/   ".charAt(kind);
  }

  /** The character of an escape with four hex digits; negative when there is none. */
  private int codeAt(int index) {
    if (index + ESCAPE_BYTES > in.length || in[index] != '\\' || in[index + 1] != 'u') {
      return -1;
    }
    int code = 0;
    for (int i = index + 2; i < index + ESCAPE_BYTES; i++) {
      if (!HexFormat.isHexDigit(in[i])) {
        return -1;
      }
      code = code << 4 | HexFormat.fromHexDigit(in[i]);
    }
    return code;
  }
}
