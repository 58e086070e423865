package io.gofka.system.process;

import io.gofka.common.tls.TestCertificates;
import io.gofka.support.Need;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A real OpenID provider on 127.0.0.1: npm's oidc-provider. A test declares {@link
 * Need#IDENTITY_PROVIDER}.
 *
 * <p>Its users are alice in the group payments, and bob in the group shipping. Access tokens have
 * the audience {@value #AUDIENCE}, the user's name in {@code sub} and {@code preferred_username},
 * and the claim {@code groups}. Each refresh token works once; its second use revokes the login.
 */
public final class IdentityProvider implements AutoCloseable {
  public static final String AUDIENCE = "kafka";

  /** A confidential client with the authorization code flow. It must use PKCE. */
  public static final String PAGE_CLIENT = "gofka-page";

  public static final String PAGE_SECRET = "secret-of-the-page";

  /** A public client with the device flow. */
  public static final String DEVICE_CLIENT = "gofka-cli";

  /** A client with client credentials. Its tokens have its name, and the group services. */
  public static final String SERVICE_CLIENT = "gofka-service";

  public static final String SERVICE_SECRET = "secret-of-the-service";

  private static final Path SCRIPT = Path.of("src/test/resources/system/identity/provider.mjs");

  private final Path folder = TestFolders.create("provider");
  private final Optional<TestCertificates> certificates;
  private final String issuer;
  private final Visitor control;
  private final ForkedProcess process;

  private IdentityProvider(Optional<TestCertificates> certificates) {
    Need.IDENTITY_PROVIDER.require();
    this.certificates = certificates;
    int port = Ports.free();
    issuer = (certificates.isPresent() ? "https" : "http") + "://127.0.0.1:" + port;
    List<String> command = new ArrayList<>(List.of("node", SCRIPT.toString()));
    command.addAll(List.of(Need.IDENTITY_PROVIDER_MODULES.toString(), Integer.toString(port)));
    if (certificates.isPresent()) {
      TestCertificates.write(caFile(), certificates.get().ca().chainPem());
      String pem = TestCertificates.pem(certificates.get().node("provider"));
      command.add(TestCertificates.write(folder.resolve("provider.pem"), pem).toString());
    }
    control = visitor();
    process = ForkedProcess.logging(command, Map.of(), folder.resolve("provider.log"));
    Await.until(
        () -> "the provider answers: " + process.out(),
        () -> !process.isAlive() || !change(new JsonObject()).isEmpty());
    if (!process.isAlive()) {
      throw new AssertionError("The provider did not start: " + process.out());
    }
  }

  /** Starts a provider with plain HTTP. */
  public static IdentityProvider start() {
    return new IdentityProvider(Optional.empty());
  }

  /** Starts a provider with HTTPS and a certificate of the CA in {@link #caFile}. */
  public static IdentityProvider startWithPrivateCa() {
    return new IdentityProvider(Optional.of(new TestCertificates("CA of the provider")));
  }

  public static String passwordOf(String user) {
    return "password-of-" + user;
  }

  public String issuer() {
    return issuer;
  }

  public String tokenEndpoint() {
    return issuer + "/token";
  }

  /** The certificate of the private CA, in PEM. */
  public Path caFile() {
    return folder.resolve("ca.pem");
  }

  /** A new visitor without cookies, who trusts the provider's CA. */
  public Visitor visitor() {
    return new Visitor(certificates.map(TestCertificates::ca));
  }

  /** An access token, as after a login of the user. */
  public String accessToken(String user) {
    return control.get(issuer + "/test/token?user=" + user).body();
  }

  /** Does what a user does with the {@code verification_uri_complete} of the device flow. */
  public void approveDevice(String verificationUriComplete, String user) {
    String page = answerDevice(verificationUriComplete, credentials(user));
    if (!page.contains("Device approved")) {
      throw new AssertionError("The provider did not approve the device: " + page);
    }
  }

  public void denyDevice(String verificationUriComplete) {
    answerDevice(verificationUriComplete, Map.of("cancel", ""));
  }

  private String answerDevice(String url, Map<String, String> login) {
    Visitor visitor = visitor();
    var confirmation = visitor.submit(visitor.follow(visitor.get(url)), Map.of());
    var loginForm = visitor.follow(visitor.submit(confirmation, Map.of()));
    return visitor.follow(visitor.submit(loginForm, login)).body();
  }

  /** The fields of the provider's login form. */
  public static Map<String, String> credentials(String user) {
    return Map.of("name", user, "password", passwordOf(user));
  }

  /** Registers addresses to which the page's client may return after a login or logout. */
  public void allowRedirects(String... urls) {
    for (String url : urls) {
      change(JsonObject.of("redirects", JsonObject.of(url, true)));
    }
  }

  /** Sets the groups in the user's next tokens. Adds the user if the name is new. */
  public void setGroups(String user, List<String> groups) {
    change(JsonObject.of("groups", JsonObject.of(user, groups)));
  }

  /** Refuses the user's logins and refresh tokens from now on. */
  public void block(String user) {
    change(JsonObject.of("blocked", JsonObject.of(user, true)));
  }

  /** Sets the lifetime of the next access tokens. It is an hour at first. */
  public void setTokenSeconds(int seconds) {
    change(JsonObject.of("options", JsonObject.of("tokenSeconds", seconds)));
  }

  /** While the provider is down, it answers with status 503. */
  public void setDown(boolean down) {
    change(JsonObject.of("options", JsonObject.of("down", down)));
  }

  /** How many token requests with this {@code grant_type} have succeeded. */
  public int grants(String grantType) {
    return change(new JsonObject()).getJsonObject("grants").getInteger(grantType, 0);
  }

  /** How many token requests with this {@code grant_type} were refused. */
  public int refusals(String grantType) {
    return change(new JsonObject()).getJsonObject("refusals").getInteger(grantType, 0);
  }

  /** All access, refresh and ID tokens that the token endpoint has issued. */
  public List<String> issuedTokens() {
    return change(new JsonObject()).getJsonArray("tokens").stream().map(String::valueOf).toList();
  }

  /** Whether the provider no longer knows a refresh token that it has issued. */
  public boolean hasRevoked(String refreshToken) {
    return issuedTokens().contains(refreshToken)
        && control.get(issuer + "/test/revoked?token=" + refreshToken).body().equals("true");
  }

  /** Returns the provider's state after the change. */
  private JsonObject change(JsonObject changes) {
    return new JsonObject(
        control.send("POST", issuer + "/test/state", Map.of(), changes.encode()).body());
  }

  @Override
  public void close() {
    process.close();
  }
}
