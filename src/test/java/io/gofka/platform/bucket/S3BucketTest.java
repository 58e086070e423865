package io.gofka.platform.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.tls.Identity;
import io.gofka.common.tls.TestCertificates;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.RemoteConfig;
import io.gofka.support.Alone;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.system.process.S3Server;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;

/** Servers that fail, each with one fixed answer. */
@InCi
@Alone
class S3BucketTest {
  private static final Map<String, String> KEYS =
      Map.of("AWS_ACCESS_KEY_ID", "the-id\n", "AWS_SECRET_ACCESS_KEY", "the-secret");
  private static final Duration SHORT = Duration.ofMillis(300);

  private final List<AutoCloseable> opened = new CopyOnWriteArrayList<>();
  private final CompletableFuture<String> request = new CompletableFuture<>();
  private ServerSocket server = new ServerSocket(0, 9, InetAddress.getLoopbackAddress());
  private String scheme = "http";
  private Map<String, String> environment = KEYS;
  private String truststore = "";
  private boolean awsCredentials;

  S3BucketTest() throws IOException {}

  @AfterEach
  void closeAll() throws Exception {
    server.close();
    for (AutoCloseable each : opened) {
      each.close();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "301,PermanentRedirect,set gofka.remote.region to eu-west-1",
    "400,AuthorizationHeaderMalformed,set gofka.remote.region to eu-west-1",
    "403,RequestTimeTooSkewed,synchronize the clocks",
    "403,AccessDenied,keys to list objects",
    "507,Full,a list with 507 Full"
  })
  void errorsOfTheServerHaveTheirRemedy(int status, String code, String remedy) {
    Bucket bucket =
        answering(status, "<Error><Code>" + code + "</Code><Message>the-id</Message></Error>");
    fails(remedy, () -> bucket.check("k"));
  }

  @ParameterizedTest
  @CsvSource({"200", "404"})
  void anotherWebServerIsNoEmptyBucket(int status) {
    Bucket bucket = answering(status, "<html></html>");
    fails("like S3", () -> bucket.list("", Bucket.Depth.ALL, Bucket.NO_TOKEN));
    fails("like S3", () -> bucket.get("k", 0, ByteBuffer.allocate(1)));
    fails("like S3", () -> bucket.put("k", new byte[0]));
  }

  @Test
  void closedPortIsNamed() throws IOException {
    server.close();
    fails(
        "Connection refused): check gofka.remote.endpoint",
        () -> open("", S3Bucket.CALL_TIMEOUT).check("k"));
  }

  @Test
  void privateCaComesFromTheSettingOrTheVariableAndCanBeReplaced(@TempDir Path folder)
      throws Exception {
    var authority = new TestCertificates("private");
    listenWithTls(authority.node("s3"));
    fails("its CA in " + RemoteConfig.TRUSTSTORE, () -> answering(200, "").delete("k"));

    Path file = folder.resolve("ca.pem");
    environment = new HashMap<>(KEYS);
    environment.put("AWS_CA_BUNDLE", file.toString());
    fails("(AWS_CA_BUNDLE) doesn't exist", () -> answering(200, ""));
    TestCertificates.write(file, new TestCertificates("former").ca().chainPem());
    Bucket bucket = answering(200, "");
    TestCertificates.write(file, authority.ca().chainPem());
    fails("has a certificate", () -> bucket.delete("k"));
    bucket.delete("k");

    truststore = folder.toString();
    fails(RemoteConfig.TRUSTSTORE + ") is not a file", () -> answering(200, ""));
  }

  @Test
  void certificateOfAnotherHostIsRefused(@TempDir Path folder) throws Exception {
    var authority = new TestCertificates("private");
    listenWithTls(authority.client("CN=other"));
    truststore =
        TestCertificates.write(folder.resolve("ca.pem"), authority.ca().chainPem()).toString();
    fails("has a certificate", () -> answering(200, "").delete("k"));
  }

  private void listenWithTls(Identity identity) throws Exception {
    SSLContext tls = MockServer.tls(identity);
    server.close();
    server =
        tls.getServerSocketFactory().createServerSocket(0, 9, InetAddress.getLoopbackAddress());
    scheme = "https";
  }

  @Test
  void downloadThatStopsEndsAtTheDeadline() {
    Bucket bucket =
        open(
            "HTTP/1.1 206 OK\r\nContent-Range: bytes 0-8/9\r\nContent-Length: 9\r\n\r\nhalf",
            SHORT);
    fails("in time", () -> bucket.get("k", 0, ByteBuffer.allocate(9)));
  }

  @Test
  void uploadThatStopsEndsAtTheDeadlineWithoutAnInterrupt() {
    Bucket bucket = open("HTTP/1.1 100 Continue\r\n\r\n", SHORT);
    Bucket.Source zeros = (target, at) -> target.position(target.limit());
    // No interrupt ends a write to a socket.
    assertTimeoutPreemptively(
        Hang.LIMIT,
        () -> {
          fails("in time", () -> bucket.put("k", zeros, 0, 16 << 20, new byte[16]));
          assertFalse(Thread.interrupted());
        });
  }

  @Test
  void closingEndsRunningCalls() {
    Bucket bucket = open("", S3Bucket.CALL_TIMEOUT);
    request.thenRunAsync(bucket::close);
    fails("stopping", () -> bucket.delete("k"));
  }

  @Test
  void missingKeysAreNamedAndNotLookedForElsewhere() {
    environment = Map.of();
    fails("set AWS_ACCESS_KEY_ID", () -> open("", S3Bucket.CALL_TIMEOUT).delete("k"));
    assertFalse(request.isDone());
  }

  @Test
  void keysOfTheChainSignRequests() {
    awsCredentials = true;
    answering(200, "").delete("k");
    assertTrue(request.join().contains("Credential=of-chain/"), request.join());
  }

  private static void fails(String part, Executable call) {
    long startNanos = System.nanoTime();
    BucketException failure = assertThrows(BucketException.class, call);
    // The timeout of the socket must not be what ends the call.
    Hang.assertWithin(S3Bucket.CALL_TIMEOUT.minusSeconds(5), startNanos, "the call");
    assertTrue(failure.getMessage().contains(part), failure.getMessage());
    assertFalse(failure.getMessage().contains("the-id"));
    assertFalse(failure.isMissingObject());
  }

  private Bucket answering(int status, String body) {
    String headers =
        " X\r\nConnection: close\r\nx-amz-bucket-region: eu-west-1\r\nContent-Length: ";
    return open(
        "HTTP/1.1 " + status + headers + body.length() + "\r\n\r\n" + body, S3Bucket.CALL_TIMEOUT);
  }

  private Bucket open(String answer, Duration timeout) {
    new Thread(() -> serve(answer)).start();
    S3Server.keepSdkOnThisMachine();
    var settings =
        Map.of(
            "remote.log.storage.system.enable",
            "true",
            "gofka.remote.bucket",
            "archive",
            "gofka.remote.endpoint",
            scheme + "://127.0.0.1:" + server.getLocalPort(),
            "gofka.remote.ssl.truststore.location",
            truststore,
            "gofka.remote.credentials",
            awsCredentials ? "aws" : "environment");
    RemoteConfig config = RemoteConfig.of(BrokerConfig.of(settings)).orElseThrow();
    Bucket bucket =
        new S3Bucket(
            config, environment, () -> () -> AwsBasicCredentials.create("of-chain", "s"), timeout);
    opened.add(bucket);
    return bucket;
  }

  /** Reads only the beginning of each request, and leaves the connection open. */
  private void serve(String answer) {
    while (!server.isClosed()) {
      try {
        Socket socket = server.accept();
        opened.add(socket);
        byte[] head = new byte[8192];
        int length = Math.max(0, socket.getInputStream().read(head));
        request.complete(new String(head, 0, length, UTF_8));
        socket.getOutputStream().write(answer.getBytes(UTF_8));
      } catch (IOException ended) {
        // The client has left, or the test is over.
      }
    }
  }
}
