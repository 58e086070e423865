package io.gofka.schema.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Spells the parts of an ECMA 262 pattern for Java's engine. */
final class JavaSyntax {
  /** Matches one character or escape sequence. */
  static final String CHARACTER = "\\\\[pPxu]\\{[\\w=]+}|\\\\0[0-7]?|\\\\c[a-zA-Z]|\\\\.|.";

  private static final Pattern IN_SET = Pattern.compile(CHARACTER, Pattern.DOTALL);
  private static final Pattern PROPERTY =
      Pattern.compile("(\\\\[pP])\\{(?:gc=|General_Category=)?(\\w+)}");
  private static final String SPACES = "\\s\\x{FEFF}\\p{Z}";

  /** Java knows Unicode's general categories only by their short names. */
  private static final Map<String, String> CATEGORIES =
      Pattern.compile("(\\w+)=(\\w+)")
          .matcher(
              """
              Letter=L Cased_Letter=LC Uppercase_Letter=Lu Lowercase_Letter=Ll Titlecase_Letter=Lt
              Modifier_Letter=Lm Other_Letter=Lo Mark=M Nonspacing_Mark=Mn Spacing_Mark=Mc
              Enclosing_Mark=Me Number=N Decimal_Number=Nd digit=Nd Letter_Number=Nl
              Other_Number=No Punctuation=P Connector_Punctuation=Pc Dash_Punctuation=Pd
              Open_Punctuation=Ps Close_Punctuation=Pe Initial_Punctuation=Pi Final_Punctuation=Pf
              Other_Punctuation=Po Symbol=S Math_Symbol=Sm Currency_Symbol=Sc Modifier_Symbol=Sk
              Other_Symbol=So Separator=Z Space_Separator=Zs Line_Separator=Zl
              Paragraph_Separator=Zp Other=C Control=Cc Format=Cf Surrogate=Cs Private_Use=Co
              Unassigned=Cn
              """)
          .results()
          .collect(Collectors.toUnmodifiableMap(pair -> pair.group(1), pair -> pair.group(2)));

  private JavaSyntax() {}

  /** For a part outside of brackets. */
  static String of(String part) {
    return switch (part) {
      case "$" -> "\\z";
      // Only ASCII has word characters here.
      case "\\b" -> "(?:(?<=\\w)(?!\\w)|(?<!\\w)(?=\\w))";
      case "\\B" -> "(?:(?<=\\w)(?=\\w)|(?<!\\w)(?!\\w))";
      case "{" -> "\\{";
      case "\\s" -> "[" + SPACES + "]";
      default -> anywhere(part);
    };
  }

  static String ofSet(String set) {
    return switch (set) {
      case "[]" -> "[^\\s\\S]";
      case "[^]" -> "[\\s\\S]";
      default ->
          "["
              + IN_SET
                  .matcher(set.substring(1))
                  .replaceAll(part -> Matcher.quoteReplacement(inSet(part.group())));
    };
  }

  /** Java allows only letters and digits in the name. */
  static String ofGroupName(String name) {
    return "g" + HexFormat.of().formatHex(name.getBytes(UTF_8));
  }

  private static String inSet(String part) {
    return switch (part) {
      case "[", "&" -> "\\" + part;
      case "\\Q" -> "Q";
      case "\\b" -> "\\x08";
      case "\\s" -> SPACES;
      default -> anywhere(part);
    };
  }

  private static String anywhere(String part) {
    Matcher property = PROPERTY.matcher(part);
    if (property.matches()) {
      String name = CATEGORIES.getOrDefault(property.group(2), property.group(2));
      return property.group(1) + (name.matches("[A-Z][a-z_]{2}\\w*") ? "{Is" : "{") + name + "}";
    }
    return switch (part) {
      case "\\0" -> "\\x00";
      case "\\v" -> "\\x0B";
      case "\\c" -> "\\\\c";
      case "\\S" -> "[^" + SPACES + "]";
      default ->
          part.startsWith("\\c")
              ? "\\c" + Character.toUpperCase(part.charAt(2))
              : part.replace("\\u{", "\\x{");
    };
  }
}
