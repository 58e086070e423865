package io.gofka.dashboard.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.common.Scram;
import java.security.SecureRandom;
import java.util.Base64;

/** Random texts and digests, in base64url. The first login loads this class. */
public final class Secrets {
  private static final int BYTES = 32;
  private static final SecureRandom RANDOM = new SecureRandom();

  private Secrets() {}

  public static String create() {
    byte[] bytes = new byte[BYTES];
    RANDOM.nextBytes(bytes);
    return text(bytes);
  }

  /** SHA-256. */
  public static String digest(String text) {
    return text(Scram.SHA_256.hash(text.getBytes(UTF_8)));
  }

  private static String text(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
