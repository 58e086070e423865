package io.gofka.node.login;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Clock;
import io.gofka.common.http.IssuerAnswer;
import io.gofka.node.TestVertx;
import io.gofka.platform.config.SaslConfig;
import io.gofka.platform.security.oauth.Discovery;
import io.gofka.platform.security.oauth.SigningKeys;
import io.gofka.platform.security.oauth.TestKey;
import io.gofka.support.TestLoop;
import io.gofka.system.process.Await;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the keys of an issuer are fetched, and what a faulty issuer can cost. */
class IssuerKeysTest {
  private static final Vertx VERTX = TestVertx.create();
  private static final long LONG_MS = 3_600_000;

  private final TestIssuer issuer = new TestIssuer();
  private final TestLoop loop = new TestLoop(VERTX);

  @AfterEach
  void stopIssuer() {
    issuer.close();
  }

  @AfterAll
  static void stop() throws Exception {
    TestLoop.await(VERTX.close());
  }

  private static SaslConfig.Bearer keysAt(String url, long backoffMs) {
    return new SaslConfig.Bearer(
        Optional.empty(),
        List.of(),
        false,
        "sub",
        Optional.empty(),
        Optional.empty(),
        Set.of(),
        0,
        Optional.of(url),
        LONG_MS,
        backoffMs,
        backoffMs);
  }

  private String failure(String path, long timeoutMs) throws Exception {
    KeyDownload download =
        new KeyDownload(VERTX, keysAt(issuer.url() + path, 1), Optional.empty(), timeoutMs);
    return loop.run(() -> download.keys().map("no failure").otherwise(Throwable::getMessage));
  }

  @Test
  void fetchIsBoundedInSizeAndTimeAndFollowsNoRedirect() throws Exception {
    assertEquals("it answers with more than 1048576 bytes", failure("/large", LONG_MS));
    assertEquals(issuer.url() + "/moved answers with the status 302", failure("/moved", LONG_MS));
    assertEquals("its content is not a JSON object", failure("/page", LONG_MS));
    assertEquals("no answer", failure("/silent", 50));
  }

  @Test
  void keysMayBeInAFile(@TempDir Path folder) throws Exception {
    JsonObject keySet = TestKey.keySet(TestKey.create("k", "EC", 256));
    Path file = Files.writeString(folder.resolve("the keys"), keySet.encode());
    KeyDownload download =
        new KeyDownload(VERTX, keysAt(file.toUri().toString(), 1), Optional.empty(), LONG_MS);

    assertEquals(SigningKeys.of(keySet), loop.run(download::keys));
  }

  @ParameterizedTest
  @CsvSource({
    "https://127.0.0.1/other, https://127.0.0.1/keys",
    "https://127.0.0.1, http://127.0.0.1/keys",
    "https://127.0.0.1, file:/keys"
  })
  void issuerMustNameItselfAndKeysThatAreAsSafe(String name, String keys) {
    JsonObject description = JsonObject.of("issuer", name, "jwks_uri", keys);

    assertThrows(
        IllegalArgumentException.class,
        () ->
            new Discovery("https://127.0.0.1", new IssuerAnswer(200, Optional.of(description)))
                .endpoint("jwks_uri"));
  }

  @Test
  void knownKeysStayInUseWhileTheIssuerIsDown() throws Exception {
    IssuerShell shell = open(1);
    SigningKeys first = loop.run(shell::fetchAgain);
    issuer.close();

    String failure = loop.run(() -> shell.fetchAgain().map("").otherwise(Throwable::getMessage));

    assertTrue(failure.startsWith("the signing keys of " + issuer.url() + "/keys can't"), failure);
    assertEquals(first, loop.run(() -> Future.succeededFuture(shell.keys())));
    loop.run(() -> Future.succeededFuture().onSuccess(now -> shell.close()));
  }

  @Test
  void loginsWithUnknownKeysWaitForThePauseAndOnlySoMany() throws Exception {
    IssuerShell shell = open(LONG_MS);
    Await.until(
        "the first fetch",
        () -> loop.run(() -> Future.succeededFuture(!shell.keys().keys().isEmpty())));
    List<Future<SigningKeys>> logins = new ArrayList<>();

    loop.run(
        () -> {
          for (int i = 0; i <= LoginVerticle.MAX_WAITING; i++) {
            logins.add(shell.fetchAgain());
          }
          return Future.succeededFuture();
        });

    assertEquals(1, logins.stream().filter(Future::isComplete).count());
    assertTrue(logins.get(LoginVerticle.MAX_WAITING).failed());
    loop.run(() -> Future.succeededFuture().onSuccess(now -> shell.close()));
  }

  private IssuerShell open(long backoffMs) throws Exception {
    SaslConfig.Bearer settings = keysAt(issuer.url() + "/keys", backoffMs);
    return loop.run(
        () ->
            Future.succeededFuture(
                IssuerShell.open(VERTX, settings, Optional.empty(), Clock.SYSTEM)));
  }
}
