package io.gofka.common.kerberos;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Why the JDK's Kerberos has failed. Its exceptions are internal, so only their texts give the
 * error codes of RFC 4120, section 7.5.9.
 */
public enum KerberosError {
  CLOCK,
  UNKNOWN_CLIENT,
  LOCKED_CLIENT,
  UNKNOWN_SERVICE,
  WRONG_KEY,
  NO_COMMON_ENCRYPTION,
  EXPIRED_TICKET,
  REPLAY,
  KDC_UNREACHABLE,
  NO_KDC_CONFIGURED,
  OTHER;

  private static final Pattern CODE = Pattern.compile("\\((\\d{1,3})\\)");

  public static KerberosError of(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      KerberosError error = ofText(String.valueOf(cause.getMessage()));
      if (error != OTHER) {
        return error;
      }
      if (cause.getClass().getPackageName().equals("java.net")) {
        return KDC_UNREACHABLE;
      }
    }
    return OTHER;
  }

  private static KerberosError ofText(String text) {
    if (text.matches("(?s).*(Cannot locate (KDC|default realm)|Unable to locate KDC).*")) {
      return NO_KDC_CONFIGURED;
    }
    if (text.contains("Cannot get a KDC reply")) {
      return KDC_UNREACHABLE;
    }
    if (text.contains("Checksum failed") || text.contains("Cannot find key of appropriate type")) {
      return WRONG_KEY;
    }
    Matcher code = CODE.matcher(text);
    return switch (code.find() ? Integer.parseInt(code.group(1)) : 0) {
      case 11, 33, 37 -> CLOCK;
      case 6 -> UNKNOWN_CLIENT;
      case 1, 18, 23 -> LOCKED_CLIENT;
      case 7 -> UNKNOWN_SERVICE;
      case 24, 31, 44, 45 -> WRONG_KEY;
      case 14 -> NO_COMMON_ENCRYPTION;
      case 32 -> EXPIRED_TICKET;
      case 34 -> REPLAY;
      case 29 -> KDC_UNREACHABLE;
      default -> OTHER;
    };
  }

  /** The JDK's own words for the first cause, in one line. */
  public static String detail(Throwable failure) {
    Optional<String> text = Optional.empty();
    Throwable first = failure;
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      first = cause;
      String message = cause.getMessage();
      // The innermost exception of a KDC's refusal is about parsing that refusal as a ticket.
      if (message != null && !message.endsWith("(906)")) {
        text = Optional.of(message);
      }
    }
    return text.orElse(first.getClass().getSimpleName()).replaceAll("\\p{Cntrl}", " ").strip();
  }
}
