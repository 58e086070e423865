package io.gofka.platform.security.sasl;

import io.gofka.common.Principal;
import io.gofka.common.Scram;
import java.util.Optional;

/** The SCRAM users and delegation tokens of a cluster at one time. Immutable. */
public interface Users {
  /**
   * A delegation token.
   *
   * @param expiresMs wall-clock time
   */
  record Token(Principal owner, long expiresMs) {}

  Optional<ScramCredential> credential(Scram scram, String user);

  /** The iterations of some credential of this mechanism, which unknown users seem to have, too. */
  int usualIterations(Scram scram);

  /** Random bytes that all nodes share, from which the salts of unknown users are made. */
  byte[] secret();

  Optional<Token> token(String id);
}
