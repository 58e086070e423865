package io.gofka.common.tls;

import io.gofka.common.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * The rules of {@code ssl.principal.mapping.rules} (KIP-371), which turn the subject of a client
 * certificate into a principal. The first rule that matches the whole subject applies. Immutable.
 */
public final class PrincipalRules {
  /** Up to the next slash without a backslash before it. */
  private static final String PART = "((?:[^/\\\\]|\\\\.)*+)";

  private static final Pattern RULE =
      Pattern.compile("\\s*(?:DEFAULT|RULE:" + PART + "/" + PART + "/([LU]?))\\s*(?:,[,\\s]*|$)");

  private static final Rule DEFAULT = new Rule(Pattern.compile("(?s)^.*$"), "$0", "");

  private record Rule(Pattern subjects, String replacement, String letters) {
    String apply(String subject) {
      String name = subjects.matcher(subject).replaceAll(replacement);
      return switch (letters) {
        case "L" -> name.toLowerCase(Locale.ROOT);
        case "U" -> name.toUpperCase(Locale.ROOT);
        default -> name;
      };
    }
  }

  private final List<Rule> rules = new ArrayList<>();

  /**
   * @param name of the setting, for messages
   * @throws TlsException when the text is no list of rules
   */
  public PrincipalRules(String text, String name) {
    Matcher rule = RULE.matcher(text);
    for (int at = 0; at < text.length() || rules.isEmpty(); at = rule.end()) {
      String which = "rule " + (rules.size() + 1) + " of " + name;
      if (!rule.region(at, text.length()).lookingAt()) {
        throw new TlsException(
            which + " must be DEFAULT or RULE:pattern/replacement/, perhaps followed by L or U");
      }
      rules.add(rule.group(1) == null ? DEFAULT : rule(rule, which));
    }
  }

  private static Rule rule(Matcher parts, String which) {
    try {
      Pattern subjects = Pattern.compile(parts.group(1));
      int groups = subjects.matcher("").groupCount();
      return new Rule(subjects, withPlainDollars(parts.group(2), groups), parts.group(3));
    } catch (PatternSyntaxException wrong) {
      throw new TlsException(which + " has no regular expression: " + wrong.getDescription());
    }
  }

  /** As in Kafka, a reference to a group that the pattern doesn't have stands for itself. */
  private static String withPlainDollars(String replacement, int groups) {
    return Pattern.compile("\\\\.|\\$(\\d|\\{)?")
        .matcher(replacement)
        .replaceAll(
            found -> {
              String next = found.group(1);
              boolean stays =
                  found.group().startsWith("\\")
                      || "{".equals(next)
                      || (next != null && Integer.parseInt(next) <= groups);
              return Matcher.quoteReplacement((stays ? "" : "\\") + found.group());
            });
  }

  /**
   * @param subject in the form of RFC 2253, such as {@code CN=alice,O=Shop}
   * @return empty when no rule gives a name
   */
  public Optional<Principal> principalOf(String subject) {
    for (Rule rule : rules) {
      if (rule.subjects().matcher(subject).matches()) {
        try {
          return Optional.of(new Principal("User", rule.apply(subject)));
        } catch (IllegalArgumentException noSuchNamedGroup) {
          return Optional.empty();
        }
      }
    }
    return Optional.empty();
  }
}
