package io.gofka.dashboard.proxy;

import io.gofka.dashboard.call.Refused;

/** The error codes of Confluent's REST Proxy. Their first three digits are an HTTP status. */
public final class ProxyCodes {
  static final int NOT_LOGGED_IN = 40101;
  static final int FORBIDDEN = 40301;
  static final int TOPIC_NOT_FOUND = 40401;
  static final int PARTITION_NOT_FOUND = 40402;
  static final int INVALID = 422;
  static final int KAFKA_ERROR = 50002;
  static final int RETRIABLE_KAFKA_ERROR = 50003;

  private ProxyCodes() {}

  static Refused refusal(int code, String message) {
    return new Refused(Refused.Kind.BAD_REQUEST, Integer.toString(code), message);
  }

  public static int of(Refused refused) {
    if (Character.isDigit(refused.code().charAt(0))) {
      return Integer.parseInt(refused.code());
    }
    return switch (refused.kind()) {
      case NOT_LOGGED_IN -> NOT_LOGGED_IN;
      case FORBIDDEN -> FORBIDDEN;
      case UNAVAILABLE, NO_ANSWER -> RETRIABLE_KAFKA_ERROR;
      default -> refused.kind().status();
    };
  }

  /** A request without an answer in time may have handed its records to the client. */
  public static String message(Refused refused) {
    return refused.getMessage()
        + (refused.kind() == Refused.Kind.NO_ANSWER ? " The records may have been written." : "");
  }

  public static int status(int code) {
    return code < 1_000 ? code : code / 100;
  }
}
