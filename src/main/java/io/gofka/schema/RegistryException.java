package io.gofka.schema;

/** A registry's refusal. Its message is for the user, with cause and remedy. */
public final class RegistryException extends RuntimeException {
  public static final int NOT_LOGGED_IN = 401;
  public static final int INCOMPATIBLE = 409;
  public static final int DENIED = 40301;
  public static final int SUBJECT_NOT_FOUND = 40401;
  public static final int VERSION_NOT_FOUND = 40402;
  public static final int SCHEMA_NOT_FOUND = 40403;
  public static final int SUBJECT_SOFT_DELETED = 40404;
  public static final int SUBJECT_NOT_SOFT_DELETED = 40405;
  public static final int VERSION_SOFT_DELETED = 40406;
  public static final int VERSION_NOT_SOFT_DELETED = 40407;
  public static final int NO_CONFIG_OF_SUBJECT = 40408;
  public static final int NO_MODE_OF_SUBJECT = 40409;
  public static final int INVALID_SCHEMA = 42201;
  public static final int INVALID_VERSION = 42202;
  public static final int INVALID_COMPATIBILITY = 42203;
  public static final int INVALID_MODE = 42204;
  public static final int NOT_PERMITTED = 42205;
  public static final int REFERENCED = 42206;
  public static final int INVALID_SUBJECT = 42208;
  public static final int STORE_FAILED = 50001;
  public static final int TIMED_OUT = 50002;
  public static final int UNREACHABLE = 50003;

  private static final long serialVersionUID = 1;

  private final int code;
  private final boolean isAnswer;

  /**
   * @param code the REST API's error_code; it begins with the digits of the HTTP status
   */
  public RegistryException(int code, String message) {
    this(code, message, false);
  }

  private RegistryException(int code, String message, boolean isAnswer) {
    super(message);
    this.code = code;
    this.isAnswer = isAnswer;
  }

  /** An error that a registry has sent over HTTP. */
  public static RegistryException answered(int code, String message) {
    return new RegistryException(code, message, true);
  }

  /** Whether a registry has sent this error. With {@link #UNREACHABLE}, it runs but can't serve. */
  public boolean isAnswer() {
    return isAnswer;
  }

  public int code() {
    return code;
  }

  public int status() {
    return code < 1_000 ? code : code / 100;
  }

  /** Whether the same call may succeed later. */
  public boolean isTemporary() {
    return status() >= 500 || status() == 408 || status() == 429;
  }
}
