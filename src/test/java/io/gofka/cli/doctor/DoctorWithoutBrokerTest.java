package io.gofka.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.common.tls.CertificateAuthority;
import io.gofka.common.tls.Identity;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Ports;
import io.gofka.tools.doctor.Cause;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The doctor at addresses where no usable broker is. */
@InLongRuns
class DoctorWithoutBrokerTest {
  @TempDir Path folder;

  private interface Conversation {
    void hold(Socket client) throws IOException;
  }

  /** Serves one connection after the other until the server is closed. */
  private static String serve(ServerSocket server, Conversation conversation) {
    Thread thread =
        new Thread(
            () -> {
              while (!server.isClosed()) {
                try (Socket client = server.accept()) {
                  conversation.hold(client);
                } catch (IOException leftOrClosed) {
                  // The doctor ends some connections early.
                }
              }
            });
    thread.setDaemon(true);
    thread.start();
    return "127.0.0.1:" + server.getLocalPort();
  }

  private static ServerSocket server() throws IOException {
    return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  }

  private static ServerSocket server(Identity identity) throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    char[] password = "unused".toCharArray();
    store.setKeyEntry(
        "own", identity.key(), password, identity.chain().toArray(X509Certificate[]::new));
    KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
    keys.init(store, password);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    return context
        .getServerSocketFactory()
        .createServerSocket(0, 50, InetAddress.getLoopbackAddress());
  }

  @Test
  void nameDoesNotResolve() {
    Doctor.at("kafka.invalid:9092").assertStopsAt("name", Cause.UNKNOWN_HOST, "kafka.invalid");
  }

  @Test
  void nothingListensAtLocalhost() {
    Doctor.at("127.0.0.1:" + Ports.free())
        .assertStopsAt("port", Cause.PORT_CLOSED, "localhost is that container");
  }

  @Test
  void portAcceptsAndStaysSilent() throws IOException {
    try (ServerSocket server = server()) {
      Doctor.run(List.of("-b", "127.0.0.1:" + server.getLocalPort()))
          .assertStopsAt("port", Cause.NO_ANSWER, "within 5 s");
    }
  }

  @Test
  void portMappingLeadsNowhereAndCloses() throws IOException {
    try (ServerSocket server = server()) {
      String address = serve(server, client -> {});
      Doctor.at(address).assertStopsAt("port", Cause.CONNECTION_CLOSED, "0.0.0.0");
      Doctor.at(address, "--tls").assertStopsAt("port", Cause.CONNECTION_CLOSED);
    }
  }

  @Test
  void anotherKindOfServerGreets() throws IOException {
    try (ServerSocket server = server()) {
      String address =
          serve(
              server,
              client -> {
                client
                    .getOutputStream()
                    .write("220 ready for mail\r\n".getBytes(StandardCharsets.US_ASCII));
                client.getInputStream().transferTo(OutputStream.nullOutputStream());
              });
      Doctor.at(address).assertStopsAt("port", Cause.NOT_KAFKA);
      Doctor.at(address, "--tls").assertStopsAt("port", Cause.NOT_KAFKA);
    }
  }

  /** A Gofka node doesn't start with such certificates. */
  @Test
  void certificateIsOutOfDate() throws Exception {
    Instant now = Instant.now();
    Duration day = Duration.ofDays(1);
    var ca =
        new CertificateAuthority(
            "CN=ca", now.minus(day.multipliedBy(9)), now.plus(day.multipliedBy(9)));
    String trusted =
        Files.writeString(folder.resolve("ca.pem"), ca.identity().chainPem()).toString();
    Map<Cause, Instant> beginnings =
        Map.of(
            Cause.CERTIFICATE_EXPIRED, now.minus(day.multipliedBy(2)),
            Cause.CERTIFICATE_NOT_YET_VALID, now.plus(day));
    for (Map.Entry<Cause, Instant> each : beginnings.entrySet()) {
      Instant from = each.getValue();
      try (ServerSocket server =
          server(ca.issue("CN=broker", List.of("127.0.0.1"), from, from.plus(day)))) {
        String address = serve(server, client -> ((SSLSocket) client).startHandshake());
        Doctor.at(address, "--tls-ca", trusted).assertStopsAt("tls", each.getKey());
      }
    }
  }

  @Test
  void textEndsWithCauseRemedyAndWhatIsLeftOut() {
    CommandLineCalls calls = new CommandLineCalls();
    String address = "127.0.0.1:" + Ports.free();
    assertEquals(1, calls.run(List.of("doctor", "-b", address, "--topic", "orders")));
    Assertions.assertLinesMatch(
        List.of(
            "Connection",
            "  ok +Name +127.0.0.1 is an IP address.",
            "  FAILURE +Port +Nothing listens at " + address + ".",
            " +Remedy: Check that the broker runs.*",
            "",
            "Not checked after this failure: TLS, Login, Advertised addresses, Topic, the cluster."),
        calls.out.toString().lines().toList());
  }

  @Test
  void bundleOverwritesNoFile() throws IOException {
    Path file = Files.writeString(folder.resolve("report.zip"), "mine");
    CommandLineCalls calls = new CommandLineCalls();
    String address = "127.0.0.1:" + Ports.free();
    assertEquals(2, calls.run(List.of("doctor", "-b", address, "--bundle", file.toString())));
    assertTrue(calls.err.toString().contains("exists already"), calls.err.toString());
    assertEquals("mine", Files.readString(file));
  }
}
