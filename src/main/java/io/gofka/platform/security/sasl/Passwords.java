package io.gofka.platform.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.common.Scram;
import io.gofka.platform.security.sasl.LoginResult.Accepted;
import io.gofka.platform.security.sasl.LoginResult.Refused;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks passwords that arrive as they are: by PLAIN, or from the dashboard. Immutable. */
public final class Passwords {
  private final List<Map<String, String>> configured;

  /**
   * @param configured passwords by user, from each {@code sasl.jaas.config} that applies
   */
  public Passwords(List<Map<String, String>> configured) {
    this.configured = List.copyOf(configured);
  }

  /** Accepts a user of {@code sasl.jaas.config}, which is quick; empty for all else. */
  public Optional<LoginResult> checkConfigured(PasswordCheck check) {
    byte[] given = digest(check.password());
    boolean right = false;
    for (Map<String, String> users : configured) {
      boolean same = MessageDigest.isEqual(given, digest(users.getOrDefault(check.user(), "")));
      right |= same && users.containsKey(check.user());
    }
    return right ? Optional.of(Accepted.user(check.user(), "")) : Optional.empty();
  }

  /** Digests have one length, so that the comparison doesn't tell that of the password. */
  private static byte[] digest(String password) {
    return Scram.SHA_256.hash(password.getBytes(UTF_8));
  }

  /**
   * Checks against the SCRAM credentials. Takes milliseconds, and for each refusal the same work,
   * whichever credentials the user has.
   */
  public LoginResult checkStored(PasswordCheck check, Users users) {
    String user = check.user();
    boolean known = configured.stream().anyMatch(some -> some.containsKey(user));
    for (Scram scram : Scram.values()) {
      ScramCredential decoy = ScramCredential.decoy(scram, user, users);
      Optional<ScramCredential> stored = users.credential(scram, user);
      if (stored.orElse(decoy).hasPassword(scram, check.password()) && stored.isPresent()) {
        return Accepted.user(user, "");
      }
      known |= stored.isPresent();
    }
    return Refused.credentials(user, known ? "wrong password" : "unknown user");
  }
}
