package io.gofka.node.config;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.tls.CertificateAuthority;
import io.gofka.common.tls.Identity;
import io.gofka.node.TestVertx;
import io.gofka.support.Hang;
import io.gofka.tools.connect.ConnectAddress;
import io.gofka.tools.connect.Connectors;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectKeysTest {
  private static final String PREFIX = "VISUALIZER_CONNECT_";

  @TempDir private Path folder;

  @Test
  void workerGetsTokenAndCertificateOnlyIfItsCaIsTrusted() throws Exception {
    Instant from = Instant.now().minusSeconds(3_600);
    Instant until = from.plusSeconds(86_400);
    var authority = new CertificateAuthority("CN=ca", from, until);
    Identity identity = authority.issue("CN=both", List.of("127.0.0.1"), from, until);
    String ca = write("ca.pem", authority.identity().chainPem());
    String both = write("both.pem", identity.keyPem() + identity.chainPem());
    var options =
        new HttpServerOptions()
            .setSsl(true)
            .setClientAuth(ClientAuth.REQUIRED)
            .setTrustOptions(new PemTrustOptions().addCertPath(ca))
            .setKeyCertOptions(new PemKeyCertOptions().addKeyPath(both).addCertPath(both));
    Vertx vertx = TestVertx.forTest();
    List<String> logins = new CopyOnWriteArrayList<>();
    var worker =
        vertx
            .createHttpServer(options)
            .requestHandler(
                request -> {
                  logins.add(request.getHeader("Authorization"));
                  request.response().end("[]");
                });
    String url = "https://127.0.0.1:" + await(worker.listen(0, "127.0.0.1")).actualPort();
    var variables =
        new HashMap<>(Map.of(PREFIX + "URL", url, PREFIX + "TOKEN", "t", PREFIX + "CERT", both));

    String refusal =
        await(
            connectors(vertx, variables).plugins().list().map("").otherwise(Throwable::getMessage));
    assertTrue(refusal.contains("can't be reached") && refusal.contains("certificate"), refusal);
    variables.put(PREFIX + "CA", ca);
    assertEquals(List.of(), await(connectors(vertx, variables).plugins().list()));
    assertEquals(List.of("Bearer t"), logins);
  }

  private String write(String name, String text) throws Exception {
    return Files.writeString(folder.resolve(name), text).toString();
  }

  private static Connectors connectors(Vertx vertx, Map<String, String> variables) {
    ConnectAddress address =
        ConnectKeys.workers(NodeConfigReader.read(Optional.empty(), variables)).orElseThrow();
    return new Connectors(vertx, address.withTimeout(Hang.LONG_LIMIT));
  }

  @ParameterizedTest
  @CsvSource({
    "URL, ann:hidden@127.0.0.1, a list of URLs",
    "TOKEN, hidden, it needs visualizer.connect.url",
    "PASSWORD, hidden, it needs visualizer.connect.user"
  })
  void mistakeIsNamedWithoutTheSecret(String name, String value, String expected) {
    String message =
        assertThrows(
                ConfigMistakesException.class,
                () -> NodeConfigReader.read(Optional.empty(), Map.of(PREFIX + name, value)))
            .getMessage();

    assertTrue(message.contains(expected), message);
    assertFalse(message.contains("hidden"), message);
  }
}
