package io.gofka.tools.inspect;

import io.gofka.client.Header;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Words and "phrases" that must all occur in a record: in its value, its key or its headers. Both
 * sides are compared as {@link FoldedText}. A name of JSON with its value, such as {@code "status":
 * "FAILED"}, counts as one word.
 */
final class TextSearch {
  static final int MAX_LENGTH = 1_000;

  private static final String QUOTED = "\"(?:[^\"\\\\]++|\\\\.)*+\"";
  private static final Pattern PHRASE = Pattern.compile(QUOTED);
  private static final Pattern WORD =
      Pattern.compile("(?U)(?:" + QUOTED + "(?:\\s*+:\\s*+)?|\\S)++");

  /** A backslash may be meant as itself, or be copied from JSON. */
  record Term(String plain, String escaped) {
    static Term of(String text) {
      return new Term(FoldedText.ofPlain(text), FoldedText.ofEscaped(text));
    }

    int indexIn(String folded) {
      int index = folded.indexOf(plain);
      return index >= 0 || plain.equals(escaped) ? index : folded.indexOf(escaped);
    }
  }

  private final List<Term> terms;

  TextSearch(String search) {
    if (search.length() > MAX_LENGTH) {
      throw new IllegalArgumentException(
          "The search has " + search.length() + " characters. Shorten it to " + MAX_LENGTH + ".");
    }
    terms = WORD.matcher(search).results().map(word -> Term.of(unquoted(word.group()))).toList();
  }

  private static String unquoted(String word) {
    return word.length() > 2 && PHRASE.matcher(word).matches()
        ? word.substring(1, word.length() - 1)
        : word;
  }

  boolean isEmpty() {
    return terms.isEmpty();
  }

  boolean matches(DecodedRecord record) {
    List<Term> missing = new ArrayList<>(terms);
    removeFound(missing, record.value());
    removeFound(missing, record.key());
    for (Header header : record.stored().headers()) {
      removeFound(missing, header.value());
      missing.removeIf(term -> term.indexIn(FoldedText.ofPlain(header.name())) >= 0);
    }
    return missing.isEmpty();
  }

  private static void removeFound(List<Term> missing, byte[] text) {
    if (text != null && !missing.isEmpty()) {
      String folded = FoldedText.of(text);
      missing.removeIf(term -> term.indexIn(folded) >= 0);
    }
  }

  int indexIn(byte[] text) {
    String folded = text == null || terms.isEmpty() ? "" : FoldedText.of(text);
    return terms.stream()
        .mapToInt(term -> term.indexIn(folded))
        .filter(index -> index >= 0)
        .map(index -> FoldedText.byteIndex(text, index))
        .findFirst()
        .orElse(RecordFilter.NOT_FOUND);
  }
}
