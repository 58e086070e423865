package io.gofka.platform.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.common.Scram;
import io.gofka.platform.security.sasl.LoginResult.Accepted;
import io.gofka.platform.security.sasl.LoginResult.Challenge;
import io.gofka.platform.security.sasl.LoginResult.Refused;
import java.util.Base64;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The server's side of SCRAM (RFC 5802), for users and, with the extension {@code tokenauth=true},
 * for delegation tokens (KIP-48). An unknown user gets a challenge like any other and fails at the
 * proof. Immutable.
 */
public final class ScramExchange {
  private static final Pattern FIRST =
      Pattern.compile("n=(?<user>[^,\\x00]++),r=(?<nonce>[\\x21-\\x7e&&[^,]]++)(?<more>,.*+)?");

  private static final Pattern FINAL =
      Pattern.compile("c=(?<binding>[^,]*+),r=(?<nonce>[^,]++)(?:,.*+)?");

  private static final String PROOF = ",p=";

  private final Scram scram;
  private final String first;
  private final Gs2Header header;
  private final String user;
  private final String clientNonce;
  private final boolean byToken;

  /**
   * @param first the client's first message
   * @throws InvalidMessageException when it has another form, or asks to act as another user
   */
  public ScramExchange(Scram scram, String first) {
    this.scram = scram;
    this.first = first;
    header = Gs2Header.of(first);
    Matcher parts = FIRST.matcher(first.substring(header.text().length()));
    if (!parts.matches()) {
      throw new InvalidMessageException("", "the first SCRAM message must be n,,n=USER,r=NONCE");
    }
    user = Gs2Header.name(parts.group("user"));
    clientNonce = parts.group("nonce");
    String extensions = Objects.requireNonNullElse(parts.group("more"), "") + ",";
    byToken = extensions.toLowerCase(Locale.ROOT).contains(",tokenauth=true,");
    if (!header.allows(user)) {
      throw new InvalidMessageException(user, InvalidMessageException.OTHER_USER);
    }
  }

  /** Whether a delegation token logs in; {@link #finish} takes milliseconds then. */
  public boolean byToken() {
    return byToken;
  }

  /**
   * The answer to the first message.
   *
   * @param serverNonce random, without commas
   */
  public Challenge challenge(Users users, String serverNonce) {
    ScramCredential credential = credential(users);
    int iterations = byToken ? Scram.MIN_ITERATIONS : credential.iterations;
    return new Challenge(
        first,
        "r=" + clientNonce + serverNonce + ",s=" + base64(credential.salt) + ",i=" + iterations);
  }

  private ScramCredential credential(Users users) {
    // A token's salt must not be the decoy of the same name, or it would tell which users exist.
    ScramCredential decoy = ScramCredential.decoy(scram, byToken ? "\0" + user : user, users);
    return byToken ? decoy : users.credential(scram, user).orElse(decoy);
  }

  /**
   * Evaluates the client's final message.
   *
   * @param tokenKey empty when delegation tokens are disabled
   * @param timestampMs wall-clock time
   * @throws InvalidMessageException when it has another form, or belongs to another exchange
   */
  public LoginResult finish(
      Challenge challenge,
      String message,
      Users users,
      Optional<TokenKey> tokenKey,
      long timestampMs) {
    int proofAt = message.lastIndexOf(PROOF);
    String withoutProof = message.substring(0, Math.max(0, proofAt));
    checkFinal(challenge, withoutProof);
    byte[] proof = proof(message.substring(proofAt + PROOF.length()));
    String signed =
        String.join(",", first.substring(header.text().length()), challenge.answer(), withoutProof);
    if (byToken) {
      return tokenKey.isPresent()
          ? finishToken(proof, signed, users, tokenKey.get(), timestampMs)
          : Refused.because(user, "delegation tokens are disabled on this node");
    }
    ScramCredential credential = credential(users);
    boolean proved = scram.isProof(proof, credential.storedKey, signed);
    if (users.credential(scram, user).isEmpty()) {
      return Refused.credentials(user, "unknown user, or no password for this mechanism");
    }
    return proved
        ? Accepted.user(user, signature(credential.serverKey, signed))
        : Refused.credentials(user, "wrong password");
  }

  private void checkFinal(Challenge challenge, String withoutProof) {
    Matcher parts = FINAL.matcher(withoutProof);
    if (!parts.matches()) {
      throw new InvalidMessageException(
          user, "the final SCRAM message must be c=HEADER,r=NONCE,p=PROOF");
    }
    String nonce = challenge.answer().substring("r=".length(), challenge.answer().indexOf(','));
    String sent = parts.group("nonce");
    // librdkafka before 2.6.1 repeats its own nonce in front of the combined one.
    if (!sent.equals(nonce) && !sent.equals(clientNonce + nonce)) {
      throw new InvalidMessageException(user, "the nonce is not the one of this exchange");
    }
    if (!parts.group("binding").equals(base64(header.text().getBytes(UTF_8)))) {
      throw new InvalidMessageException(user, "c= must repeat the header of the first message");
    }
  }

  private byte[] proof(String text) {
    try {
      return Base64.getDecoder().decode(text);
    } catch (IllegalArgumentException noBase64) {
      throw new InvalidMessageException(user, "the proof is not in base64");
    }
  }

  private LoginResult finishToken(
      byte[] proof, String signed, Users users, TokenKey key, long timestampMs) {
    byte[] salted =
        scram.saltedPassword(key.password(user), credential(users).salt, Scram.MIN_ITERATIONS);
    boolean proved = scram.isProof(proof, scram.storedKey(salted), signed);
    Optional<Users.Token> token = users.token(user);
    if (!proved) {
      return Refused.credentials(
          user,
          token.isEmpty()
              ? "unknown delegation token"
              : "wrong HMAC of a delegation token, or the nodes differ in"
                  + " delegation.token.secret.key");
    }
    // Only a client that has the token's HMAC gets this far.
    if (token.isEmpty() || token.get().expiresMs() <= timestampMs) {
      return Refused.because(user, "the delegation token has expired");
    }
    String answer = signature(scram.serverKey(salted), signed);
    return new Accepted(token.get().owner(), token.get().expiresMs(), true, answer);
  }

  private String signature(byte[] serverKey, String signed) {
    return "v=" + base64(scram.serverSignature(serverKey, signed));
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }
}
