package io.gofka.platform.security.sasl;

import io.gofka.common.Scram;
import java.security.MessageDigest;

/** What a server keeps of a password for one SCRAM mechanism. The arrays must not be changed. */
public final class ScramCredential {
  final byte[] salt;
  final byte[] storedKey;
  final byte[] serverKey;
  final int iterations;

  public ScramCredential(byte[] salt, byte[] storedKey, byte[] serverKey, int iterations) {
    this.salt = salt;
    this.storedKey = storedKey;
    this.serverKey = serverKey;
    this.iterations = iterations;
  }

  /**
   * What is used for a user that doesn't exist. It looks like a real credential, is the same on all
   * nodes and at all times, and has no password.
   */
  static ScramCredential decoy(Scram scram, String user, Users users) {
    byte[] salt = Scram.saltOf(scram.hmac(users.secret(), user));
    byte[] noKey = new byte[scram.keyBytes()];
    return new ScramCredential(salt, noKey, noKey, users.usualIterations(scram));
  }

  /** Takes milliseconds. */
  boolean hasPassword(Scram scram, String password) {
    byte[] salted = scram.saltedPassword(password, salt, iterations);
    return MessageDigest.isEqual(scram.storedKey(salted), storedKey);
  }
}
