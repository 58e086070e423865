package io.gofka.schema.json;

import com.networknt.schema.regex.RegularExpression;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A pattern of ECMA 262 on Java's engine, which has the lookaheads that RE2 lacks. That engine
 * backtracks, so each look at the text counts as {@link Effort}.
 */
final class BoundedPattern implements RegularExpression {
  private static final int MAX_LENGTH = 10_000;
  private static final long DEEP_STACK_BYTES = 32 << 20;
  private static final long STEPS_PER_THREAD = 100_000;

  /** Asks the text for its length. Behind each choice, it counts the ways that read nothing. */
  private static final String COUNTED = "(?=)";

  private static final Pattern TOKEN =
      Pattern.compile(
          "(?s)(?<choice>\\||(?:[?*+]|\\{(?<min>\\d{1,9})(?:,\\d*)?})[?+]?)"
              + "|(?<open>\\(\\?<|\\\\k<)(?<name>[\\p{L}_$][\\p{L}\\d_$]*+)>|\\(\\?[a-zA-Z-]*"
              + "|(?<set>\\[(?:[^]\\\\]++|\\\\.)*+])|"
              + JavaSyntax.CHARACTER);

  private final Pattern pattern;

  /** The most that the engine can do between two counts. */
  private final long stepsPerChoice;

  /**
   * @throws PatternSyntaxException when it is not valid
   */
  BoundedPattern(String text) {
    if (text.length() > MAX_LENGTH) {
      throw new PatternSyntaxException("Longer than " + MAX_LENGTH + " characters", "", -1);
    }
    Effort.current().spend((long) text.length() * text.length() / 100);
    StringBuilder java = new StringBuilder();
    long repeats = 0;
    for (Matcher token = TOKEN.matcher(text); token.find(); ) {
      String part = token.group();
      if (token.group("choice") != null) {
        repeats =
            Math.max(repeats, token.group("min") == null ? 0 : Long.parseLong(token.group("min")));
        java.append(part).append(COUNTED);
      } else if (token.group("name") != null) {
        java.append(token.group("open"))
            .append(JavaSyntax.ofGroupName(token.group("name")))
            .append('>');
      } else if (part.equals("\\Q") || (part.startsWith("(?") && part.contains("x"))) {
        throw new PatternSyntaxException(part + " is not part of ECMA 262", text, -1);
      } else {
        java.append(token.group("set") == null ? JavaSyntax.of(part) : JavaSyntax.ofSet(part));
      }
    }
    pattern = Pattern.compile(java.toString());
    stepsPerChoice = 1 + repeats + text.length() / 100;
  }

  @Override
  public boolean matches(String value) {
    Effort effort = Effort.current();
    effort.spend(value.length() * stepsPerChoice / 10);
    Matcher matcher =
        pattern.matcher(new CountedText(value, effort, stepsPerChoice)).useTransparentBounds(true);
    try {
      return matcher.find();
    } catch (StackOverflowError tooDeep) {
      effort.spend(STEPS_PER_THREAD);
      return findOnDeepStack(matcher.reset());
    }
  }

  /**
   * The engine recurses for each repetition of a group such as (a|b). A usual stack holds about
   * 1,000 repetitions.
   */
  private static boolean findOnDeepStack(Matcher matcher) {
    Executor deep = work -> new Thread(null, work, "json-pattern", DEEP_STACK_BYTES).start();
    try {
      return CompletableFuture.supplyAsync(matcher::find, deep).join();
    } catch (CompletionException failure) {
      if (failure.getCause() instanceof Error tooComplex) {
        throw tooComplex;
      }
      throw failure;
    }
  }

  private record CountedText(String text, Effort effort, long stepsPerChoice)
      implements CharSequence {
    @Override
    public int length() {
      effort.spend(stepsPerChoice);
      return text.length();
    }

    @Override
    public char charAt(int index) {
      effort.spend(1);
      return text.charAt(index);
    }

    @Override
    public CharSequence subSequence(int start, int end) {
      return text.subSequence(start, end);
    }

    @Override
    public String toString() {
      return text;
    }
  }
}
