package io.gofka.platform.security.sasl;

import io.gofka.common.Principal;
import java.util.Optional;

/** The result of a password, or of one message of a SASL exchange. */
public sealed interface LoginResult {
  /**
   * The client has proved who it is.
   *
   * @param expiresMs wall-clock time at which its credential ends, or {@link #NEVER}
   * @param byToken whether the credential is a delegation token
   * @param answer the server's last message of the exchange, often empty
   */
  record Accepted(Principal principal, long expiresMs, boolean byToken, String answer)
      implements LoginResult {
    public static final long NEVER = Long.MAX_VALUE;

    /** A user whose credential doesn't expire. */
    public static Accepted user(String name, String answer) {
      return new Accepted(new Principal("User", name), NEVER, false, answer);
    }
  }

  /**
   * The exchange goes on; only SCRAM and GSSAPI have several messages.
   *
   * @param first the client's first message
   * @param answer the server's first message
   * @param continuation for a mechanism whose state isn't in these two messages
   */
  record Challenge(String first, String answer, Optional<Continuation> continuation)
      implements LoginResult {
    public Challenge(String first, String answer) {
      this(first, answer, Optional.empty());
    }
  }

  /** Evaluates the next message of one exchange. May block. */
  @FunctionalInterface
  interface Continuation {
    LoginResult evaluate(String message);
  }

  /**
   * The login has failed.
   *
   * @param user the name that the client has given, unchecked; empty when there is none
   * @param forClient the reason that the client may know
   * @param forLog the exact reason, which may tell whether the user exists
   */
  record Refused(String user, String forClient, String forLog) implements LoginResult {
    /** For a reason that the client may know. */
    public static Refused because(String user, String reason) {
      return new Refused(user, reason, reason);
    }

    /** For all reasons that the client must not tell apart. */
    static Refused credentials(String user, String forLog) {
      return new Refused(user, "Invalid username or password", forLog);
    }
  }
}
