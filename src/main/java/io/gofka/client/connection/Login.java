package io.gofka.client.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.common.Scram;
import io.gofka.common.kerberos.KerberosOptions;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A user and its password, a bearer token, or Kerberos tickets.
 *
 * @param user with a bearer token, only a name for messages
 * @param mechanism the only one to use; empty for the strongest that a broker offers
 * @param isToken whether these are the id and the HMAC of a delegation token
 * @param extensions sent with a bearer token (KIP-342)
 */
public record Login(
    String user,
    Secret secret,
    Optional<String> mechanism,
    boolean isToken,
    Map<String, String> extensions) {
  public static final String GSSAPI = KerberosOptions.MECHANISM;
  public static final String PLAIN = "PLAIN";
  public static final String BEARER = "OAUTHBEARER";

  /** Of Amazon MSK, for mirrors and commands. The secret is the whole message. */
  public static final String MSK_IAM = "AWS_MSK_IAM";

  /** The user of a login with AWS IAM, whose name only the server knows. */
  public static final String AWS_IDENTITY = "the AWS identity";

  /** Those for passwords with the strongest first, then those for tokens and tickets. */
  public static final List<String> MECHANISMS =
      List.of(Scram.SHA_512.mechanism(), Scram.SHA_256.mechanism(), PLAIN, BEARER, GSSAPI);

  public Login {
    requireText(user, "user");
  }

  public Login(String user, String password, Optional<String> mechanism, boolean isToken) {
    this(user, new Secret.Fixed(requireText(password, "password")), mechanism, isToken, Map.of());
  }

  public Login(String user, String password) {
    this(user, password, Optional.empty(), false);
  }

  public static Login bearer(Secret token, Map<String, String> extensions) {
    return new Login("the client", token, Optional.of(BEARER), false, extensions);
  }

  public static String requireText(String text, String name) {
    if (Objects.requireNonNull(text, name).isEmpty() || text.indexOf('\0') >= 0) {
      throw new IllegalArgumentException(
          "the " + name + " of a login must not be empty or contain the character 0");
    }
    return text;
  }

  public Login withMechanism(String only) {
    return new Login(user, secret, Optional.of(only), isToken, extensions);
  }

  public boolean isKerberos() {
    return mechanism.equals(Optional.of(GSSAPI));
  }

  public boolean isBearer() {
    return mechanism.equals(Optional.of(BEARER));
  }

  /** With either mechanism of Amazon MSK. */
  public boolean isAwsIam() {
    return user.equals(AWS_IDENTITY) && canChange();
  }

  boolean canChange() {
    return !(secret instanceof Secret.Fixed);
  }

  /** The value of HTTP's header Authorization. */
  public CompletableFuture<String> authorization() {
    if (isKerberos()) {
      return CompletableFuture.failedFuture(
          new ClientException(
              ClientException.Kind.LOGIN_REFUSED,
              "Kerberos is only for Kafka's protocol; give a password or a token for HTTP"));
    }
    return secret.get().thenApply(text -> isBearer() ? "Bearer " + text : basic(text));
  }

  private String basic(String password) {
    return "Basic " + Base64.getEncoder().encodeToString((user + ':' + password).getBytes(UTF_8));
  }

  /** The mechanisms to choose from, the strongest first. PLAIN sends the password itself. */
  public List<String> mechanisms(boolean isEncrypted) {
    int usable = MECHANISMS.indexOf(isEncrypted ? BEARER : PLAIN);
    return mechanism.map(List::of).orElse(MECHANISMS.subList(0, usable));
  }

  /** Without the password. */
  @Override
  public String toString() {
    return "Login[" + user + "]";
  }
}
