package io.gofka.platform.config;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import java.util.List;
import java.util.function.Function;

/**
 * A client's regular expression for whole names, in the syntax of RE2 (KIP-848, KIP-1152). Matching
 * takes linear time, but the compiler of RE2/J has no limits, so the text is checked before it is
 * compiled. All methods throw {@link ApiException} with INVALID_REGULAR_EXPRESSION.
 */
public final class NamePattern {
  static final int MAX_LENGTH = 1_000;

  /** Instructions of a compiled expression. Matching recurses up to this depth. */
  private static final int MAX_PROGRAM_SIZE = 2_000;

  /** The most that the compiler may be asked to produce; the estimate is far above the truth. */
  private static final double MAX_ESTIMATED_SIZE = 200_000;

  /** Instructions times characters of all ids: some seconds in the worst case. */
  private static final long MAX_STEPS = 500_000_000;

  /** RE2/J never ends when it looks for the other case of some letters from here on. */
  private static final char FIRST_UNSAFE_LETTER = 0x1c80;

  private static final Pattern REPETITION = Pattern.compile("\\{(\\d+)(?:,(\\d*))?\\}");
  private static final Pattern IGNORES_CASE = Pattern.compile("\\(\\?[a-zA-Z]*i");

  private final Pattern pattern;

  private final String what;

  /**
   * @param what the names in errors: {@code topics}, for example
   */
  public NamePattern(String text, String what) {
    this.what = what;
    if (text.length() > MAX_LENGTH) {
      throw invalid("is longer than " + MAX_LENGTH + " characters");
    }
    if (estimatedSize(text) > MAX_ESTIMATED_SIZE) {
      throw invalid("repeats too much; use * or + instead of counts");
    }
    if (IGNORES_CASE.matcher(text).find()
        && (text.contains("\\x{") || text.chars().anyMatch(c -> c >= FIRST_UNSAFE_LETTER))) {
      throw invalid("can't ignore case together with \\x{...} or characters from U+1C80 on");
    }
    try {
      pattern = Pattern.compile(text);
    } catch (PatternSyntaxException wrong) {
      throw invalid("is not valid: " + wrong.getMessage());
    }
    if (pattern.programSize() > MAX_PROGRAM_SIZE) {
      throw invalid("repeats too much; use * or + instead of counts");
    }
  }

  /**
   * An upper bound of the size with all counts written out. A count after a group or a quotation is
   * taken to repeat the whole expression; any other count repeats one character.
   */
  private static double estimatedSize(String text) {
    double size = text.length();
    double factor = 1;
    var counts = REPETITION.matcher(text);
    while (counts.find()) {
      String upper = counts.group(2);
      double count = Double.parseDouble(upper == null || upper.isEmpty() ? counts.group(1) : upper);
      if (text.startsWith(")", counts.start() - 1) || text.startsWith("\\E", counts.start() - 2)) {
        factor *= Math.max(1, count);
      } else {
        size += count;
      }
    }
    return size * factor;
  }

  /** Does nothing if the text is a pattern that may be used. */
  public static void check(String text, String what) {
    var _ = new NamePattern(text, what);
  }

  public boolean matches(String name) {
    return pattern.matches(name);
  }

  /** An upper bound of the work of {@link #matches}. */
  public long steps(String name) {
    return (long) name.length() * pattern.programSize();
  }

  /** Those whose whole id matches. May take seconds. */
  public <T> List<T> filter(List<T> all, Function<T, String> id) {
    long characters = all.stream().mapToLong(each -> id.apply(each).length()).sum();
    if (characters * pattern.programSize() > MAX_STEPS) {
      throw invalid("is too complex for " + all.size() + " ids; simplify it, or add other filters");
    }
    return all.stream().filter(each -> pattern.matches(id.apply(each))).toList();
  }

  private ApiException invalid(String why) {
    return new ApiException(
        ErrorCode.INVALID_REGULAR_EXPRESSION, "the pattern for " + what + " " + why);
  }
}
