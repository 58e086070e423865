package io.gofka.cluster.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.tls.TlsSettings;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.process.ForkedProcess;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import io.vertx.core.http.HttpClientRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replication accepts and refuses the same nodes as other connections, with either TLS library. */
@InLongRuns
class ReplicationTlsTest extends NodeTlsTest {
  @Override
  NodeDialer newDialer(RpcSettings settings, Greetings greetings) {
    return NodeDialer.forReplication(client.vertx, settings, greetings, new SplittableRandom(1));
  }

  @ParameterizedTest
  @Needs({Need.LINUX, Need.OPENSSL})
  @CsvSource({
    "P-256,   '',      P-256,    '',      BoringSSL",
    "P-384,   '',      rsa:2048, '',      BoringSSL",
    "P-256,   '',      P-256,    SunJSSE, BoringSSL",
    "P-256,   SunJSSE, P-256,    '',      JDK",
    "P-256,   '',      ed25519,  '',      JDK",
    "ed25519, '',      P-256,    '',      JDK",
    "P-256,   '',      P-521,    '',      JDK",
    // Only a leader that has switched to BoringSSL refuses this key.
    "P-521,   '',      P-256,    '',      JDK",
    "P-521,   '',      P-256,    SunJSSE, BoringSSL"
  })
  void followerUsesBoringSslUnlessAKeyOrASettingNeedsTheJdk(
      String followerKey,
      String followerProvider,
      String leaderKey,
      String leaderProvider,
      String expected)
      throws IOException {
    Files.writeString(
        folder.resolve("both.crt"),
        selfSigned("follower", followerKey) + selfSigned("leader", leaderKey));
    restartServer(tlsOf("leader", leaderProvider));
    NodeDialer dialer = dialer(tlsOf("follower", followerProvider));

    String library =
        client.call(
            () ->
                dialer
                    .dial(server.address(), "")
                    .compose(connection -> connection.streamByHand(NodeMethods.REPLICATE_PATH))
                    .map(ReplicationTlsTest::library));

    assertEquals(expected, library);
  }

  private static String library(HttpClientRequest request) {
    SslHandler tls = TalkingNode.channel(request.connection()).pipeline().get(SslHandler.class);
    return tls.engine() instanceof ReferenceCountedOpenSslEngine ? "BoringSSL" : "JDK";
  }

  private String selfSigned(String name, String key) throws IOException {
    String script =
        "cd \"$1\" && openssl req -x509 -nodes -newkey $3 -subj /CN=$2"
            + " -addext subjectAltName=IP:127.0.0.1 -keyout $2.key -out $2.crt";
    String kind = key.startsWith("P-") ? "ec -pkeyopt ec_paramgen_curve:" + key : key;
    var made =
        ForkedProcess.run(
            List.of("sh", "-c", script, "sh", folder.toString(), name, kind), Hang.LIMIT);
    assertEquals(0, made.exitCode(), made.all());
    return Files.readString(folder.resolve(name + ".crt"));
  }

  private Optional<NodeTls> tlsOf(String name, String provider) {
    Path own = folder.resolve(name);
    var settings =
        Map.of(
            "ssl.keystore.location",
            own + ".key," + own + ".crt",
            "ssl.truststore.location",
            folder.resolve("both.crt").toString());
    NodeTls tls = new NodeTls(TlsSettings.of(settings), true, provider);
    tls.load();
    return Optional.of(tls);
  }
}
