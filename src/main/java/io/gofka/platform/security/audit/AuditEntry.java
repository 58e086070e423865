package io.gofka.platform.security.audit;

import io.gofka.common.Principal;
import io.gofka.common.Words;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import java.net.InetAddress;
import java.util.Collection;
import java.util.HexFormat;
import java.util.function.Function;

/**
 * One line of the audit log. All texts may come from clients; none may contain a secret.
 *
 * @param principal as in {@code User:alice}; for a failed login, the name that was given
 * @param action the name of the API, or of what else was requested
 * @param target what the request is about; may be empty
 */
public record AuditEntry(
    String principal, InetAddress host, String action, String target, String result) {
  private static final int MAX_NAME_CHARACTERS = 300;
  private static final int MAX_TEXT_CHARACTERS = 2_000;

  /** The number of items that {@link #list} shows. */
  public static final int MAX_ITEMS = 20;

  /** For a principal that lacks one permission. */
  public static AuditEntry denied(
      Principal principal,
      InetAddress host,
      String action,
      Operation operation,
      ResourceType type,
      String name) {
    return new AuditEntry(
        principal.toString(), host, action, "", "denied: " + permission(operation, type, name));
  }

  /** As in {@code READ on TOPIC orders}. */
  public static String permission(Operation operation, ResourceType type, String name) {
    return operation + " on " + type + " " + shortened(name, MAX_NAME_CHARACTERS);
  }

  /** The first items, each shortened, and the number of the others. */
  public static <T> String list(Collection<T> items, Function<T, String> text) {
    StringBuilder list = new StringBuilder();
    int shown = 0;
    for (T item : items) {
      String next = shortened(text.apply(item), MAX_NAME_CHARACTERS);
      // Leaves room for the number of the others.
      if (shown == MAX_ITEMS || list.length() + next.length() > MAX_TEXT_CHARACTERS - 100) {
        return list + Words.andMore(items.size() - shown);
      }
      list.append(shown++ == 0 ? "" : ", ").append(next);
    }
    return list.toString();
  }

  /** Pairs of the form {@code key="value"}. No value can end its field or the line. */
  public String line() {
    return "principal="
        + quoted(principal, MAX_NAME_CHARACTERS)
        + " host="
        + host.getHostAddress()
        + " action="
        + quoted(action, MAX_NAME_CHARACTERS)
        + (target.isEmpty() ? "" : " target=" + quoted(target, MAX_TEXT_CHARACTERS))
        + " result="
        + quoted(result, MAX_TEXT_CHARACTERS);
  }

  private static String shortened(String text, int characters) {
    return text.length() <= characters ? text : text.substring(0, characters) + "...";
  }

  private static String quoted(String text, int characters) {
    StringBuilder quoted = new StringBuilder("\"");
    for (char c : shortened(text, characters).toCharArray()) {
      if (c == '"' || c == '\\') {
        quoted.append('\\').append(c);
      } else if (isVisible(c)) {
        quoted.append(c);
      } else {
        quoted.append("\\u").append(HexFormat.of().toHexDigits(c));
      }
    }
    return quoted.append('"').toString();
  }

  private static boolean isVisible(char c) {
    return switch (Character.getType(c)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.SURROGATE,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR ->
          false;
      default -> true;
    };
  }
}
