package io.gofka.platform.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.tls.TestCertificates;
import io.gofka.platform.bucket.MockServer.Request;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.RemoteConfig;
import io.gofka.support.InCi;
import io.gofka.system.process.S3Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProviderChain;
import software.amazon.awssdk.auth.credentials.SystemPropertyCredentialsProvider;
import software.amazon.awssdk.auth.credentials.WebIdentityTokenFileCredentialsProvider;

/** What servers and proxies receive, and how their refusals are shown. */
@InCi
class S3RequestsTest {
  private static final String ENDPOINT = "gofka.remote.endpoint";

  private final MockServer server = new MockServer();
  private final Map<String, String> settings =
      new HashMap<>(
          Map.of(
              "remote.log.storage.system.enable",
              "true",
              "gofka.remote.bucket",
              "archive",
              ENDPOINT,
              "http://" + server.address()));
  private final Map<String, String> environment =
      new HashMap<>(Map.of("AWS_ACCESS_KEY_ID", "the-id", "AWS_SECRET_ACCESS_KEY", "the-secret"));
  private AwsCredentialsProvider chain;

  @TempDir private Path folder;

  S3RequestsTest() throws IOException {}

  @AfterEach
  void close() throws IOException {
    server.close();
  }

  @ParameterizedTest
  @CsvSource({
    "403,AccessDenied,role/kafka is not authorized to perform: kms:GenerateDataKey,kms:Decrypt",
    "403,AccessDenied,s3:PutObject with an explicit deny in a policy,gofka.remote.encryption",
    "400,KMS.DisabledException,key/1234 is disabled.,gofka.remote.kms.key.id",
    "403,SecondLevelDomainForbidden,Use virtual hosted style.,gofka.remote.addressing to virtual",
    "403,PathStyleDomainForbidden,Use virtual hosted style.,gofka.remote.addressing to virtual",
    "400,Unheard,Something else.,400 Unheard"
  })
  void refusalHasTheServersMessageAndRequestId(
      int status, String code, String text, String remedy) {
    server.answers = request -> refusal(status, code, text);
    assertFalse(putFails(text, "R42", remedy).contains("log and load"));
  }

  @Test
  void serversMessageIsOneShortLineWithoutKeys() {
    environment.put("AWS_SESSION_TOKEN", "the/token=");
    String text = "No the-id,\n the-secret or the/token= here. " + "x".repeat(9_000);
    server.answers = request -> refusal(403, "AccessDenied", text);
    assertTrue(putFails("No [hidden], [hidden] or [hidden] here.", "R42").length() < 2_000);
  }

  @Test
  void failureOfTheCredentialsChainHasItsCause() {
    settings.put("gofka.remote.credentials", "aws");
    AwsCredentialsProvider role =
        () -> {
          throw new IllegalStateException("Not authorized: sts:AssumeRoleWithWebIdentity");
        };
    chain = AwsCredentialsProviderChain.of(SystemPropertyCredentialsProvider.create(), role);
    assertFalse(putFails("Not authorized: sts:AssumeRole").contains("SystemProperty"));
  }

  @ParameterizedTest
  @CsvSource({"'','',''", "AES256,'',AES256", "'',alias/k,aws:kms", "aws:kms:dsse,k,aws:kms:dsse"})
  void onlyUploadsAskForEncryption(String encryption, String keyId, String header) {
    settings.put("gofka.remote.encryption", encryption);
    settings.put("gofka.remote.kms.key.id", keyId);
    try (Bucket bucket = open()) {
      bucket.put("k", new byte[1]);
      assertEquals(header, server.last().header("x-amz-server-side-encryption"));
      assertEquals(keyId, server.last().header("x-amz-server-side-encryption-aws-kms-key-id"));
      bucket.delete("k");
      assertEquals("", server.last().header("x-amz-server-side-encryption"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "auto,s3.localhost/archive",
    "path,s3.localhost/archive",
    "virtual,archive.s3.localhost"
  })
  void bucketIsInThePathOrInTheHost(String addressing, String url) {
    settings.put(ENDPOINT, "http://s3.localhost");
    settings.put("gofka.remote.addressing", addressing);
    environment.put("HTTP_PROXY", server.address());
    assertEquals("PUT http://" + url + "/k", put().line());
  }

  @Test
  void regionIsTheSettingsOrElseTheVariables() {
    assertEquals("us-east-1", region(put()));
    environment.put("AWS_DEFAULT_REGION", "eu-west-1");
    assertEquals("eu-west-1", region(put()));
    environment.put("AWS_REGION", "eu-west-2");
    assertEquals("eu-west-2", region(put()));
    settings.put("gofka.remote.region", "us-east-1");
    assertEquals("us-east-1", region(put()));
  }

  @Test
  void bucketInTheDefaultRegionWorksFromAMachineInAnotherRegion() {
    environment.put("AWS_REGION", "eu-west-2");
    String elsewhere = refusal(301, "PermanentRedirect", "Use another endpoint.");
    server.answers = request -> region(request).equals("us-east-1") ? MockServer.OK : elsewhere;
    try (Bucket bucket = open()) {
      bucket.put("k", new byte[1]);
      bucket.delete("k");
    }
    assertEquals(
        List.of("eu-west-2", "us-east-1", "us-east-1"),
        server.requests.stream().map(S3RequestsTest::region).toList());

    server.answers = request -> elsewhere;
    putFails("is not in the region eu-west-2: set gofka.remote.region");
  }

  @Test
  void wrongSecretKeyIsNotCalledAWrongRegion() {
    environment.put("AWS_REGION", "eu-west-2");
    server.answers =
        request ->
            region(request).equals("eu-west-2")
                ? refusal(403, "SignatureDoesNotMatch", "Check your key.")
                : refusal(301, "PermanentRedirect", "Use another endpoint.");
    putFails("correct AWS_SECRET_ACCESS_KEY", "Check your key.");
  }

  /** With the bucket's name in the endpoint, a server takes a listing for a download. */
  @Test
  void refusedListingIsNoMissingObject() {
    server.answers = request -> refusal(404, "NoSuchKey", "No such key.");
    try (Bucket bucket = open()) {
      var refused =
          assertThrows(
              BucketException.class, () -> bucket.list("t/", Bucket.Depth.ALL, Bucket.NO_TOKEN));
      assertFalse(refused.isMissingObject());
      assertTrue(refused.getMessage().contains(ENDPOINT), refused.getMessage());
      bucket.delete("k");
    }
  }

  @Test
  void roleIsAssumedThroughTheProxy() throws IOException {
    S3Server.keepSdkOnThisMachine();
    Properties before = (Properties) System.getProperties().clone();
    try {
      System.setProperty("https.proxyHost", "127.0.0.1");
      System.setProperty("https.proxyPort", server.address().split(":")[1]);
      System.setProperty("aws.region", "eu-west-2");
      System.setProperty(
          "aws.endpointUrlSts", "http://sts." + server.address().replace("127.0.0.1", "localhost"));
      S3Connections.useForCredentials();
      settings.put("gofka.remote.credentials", "aws");
      String error = "<Error><Code>AccessDenied</Code><Message>Not trusted.</Message></Error>";
      server.answers =
          request -> MockServer.answer(403, "", "<ErrorResponse>" + error + "</ErrorResponse>");
      try (var role =
          WebIdentityTokenFileCredentialsProvider.builder()
              .roleArn("arn:aws:iam::111122223333:role/kafka")
              .webIdentityTokenFile(Files.writeString(folder.resolve("token"), "hush"))
              .build()) {
        chain = role;
        assertFalse(putFails("Not trusted.").contains("hush"));
      }
      assertTrue(
          server.last().line().startsWith("POST http://sts.localhost"), server.last().line());
    } finally {
      System.setProperties(before);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"HTTPS_PROXY", "https_proxy", "HTTP_PROXY"})
  void tlsPassesThroughATunnelOfTheProxy(String variable) throws Exception {
    useTls();
    environment.put(variable, "http://" + server.address());
    assertEquals("PUT /archive/k", put().line());
    assertEquals("CONNECT s3.localhost:443", server.requests.get(0).line());
  }

  @Test
  void onlyTheProxyGetsItsLogin() throws Exception {
    useTls();
    demandLogin("CONNECT");
    environment.put("HTTPS_PROXY", "http://kafka:p%40ss+:@" + server.address());
    assertEquals("", put().header("Proxy-Authorization"));

    environment.put("HTTPS_PROXY", "http://kafka:hush@" + server.address());
    assertFalse(putFails("proxy " + server.address(), "login", "HTTPS_PROXY").contains("hush"));
  }

  @Test
  void uploadWithoutTlsHasTheProxysLogin() {
    settings.put(ENDPOINT, "http://s3.localhost");
    demandLogin("PUT");
    environment.put("HTTP_PROXY", "http://kafka:p%40ss+:@" + server.address());
    assertEquals("PUT http://s3.localhost/archive/k", put().line());
  }

  @Test
  void proxyThatRefusesOrIsDownIsNamed() throws Exception {
    useTls();
    environment.put("HTTPS_PROXY", server.address());
    server.answers = request -> MockServer.answer(403, "", "<html>Blocked</html>");
    putFails("403", "proxy " + server.address(), "NO_PROXY");
    server.close();
    putFails("can't be reached", "proxy " + server.address(), "NO_PROXY");
  }

  @ParameterizedTest
  @ValueSource(strings = {"socks5://u:hush@127.0.0.1", "http://my_proxy.localhost:3128"})
  void unusableProxyBlocksOnlyTheHostsThatItServes(String url) {
    // This spelling of the loopback address is not exempt from the proxy.
    settings.put(ENDPOINT, "http://" + server.address().replace("127.0.0.1", "[::ffff:127.0.0.1]"));
    environment.put("HTTP_PROXY", url);
    assertFalse(putFails("proxy in HTTP_PROXY").contains("hush"));
    assertEquals(List.of(), server.requests);
    environment.put("NO_PROXY", "::ffff:127.0.0.1");
    assertEquals("PUT /archive/k", put().line());
  }

  private void demandLogin(String method) {
    String login = "Basic " + Base64.getEncoder().encodeToString("kafka:p@ss+:".getBytes(UTF_8));
    server.answers =
        request ->
            request.line().startsWith(method)
                    && !request.header("Proxy-Authorization").equals(login)
                ? MockServer.answer(407, "Proxy-Authenticate: Basic realm=\"office\"\r\n", "")
                : MockServer.OK;
  }

  private void useTls() throws Exception {
    var authority = new TestCertificates("private");
    server.tunnelTls = MockServer.tls(authority.server("s3.localhost"));
    Path file = TestCertificates.write(folder.resolve("ca.pem"), authority.ca().chainPem());
    settings.put(RemoteConfig.TRUSTSTORE, file.toString());
    settings.put(ENDPOINT, "https://s3.localhost");
  }

  private static String refusal(int status, String code, String message) {
    String body = "<Error><Code>%s</Code><Message>%s</Message></Error>".formatted(code, message);
    return MockServer.answer(status, "x-amz-request-id: R42\r\n", body);
  }

  private static String region(Request request) {
    return request.header("Authorization").split("/")[2];
  }

  private String putFails(String... parts) {
    String message = assertThrows(BucketException.class, this::put).getMessage();
    List.of(parts).forEach(part -> assertTrue(message.contains(part), message));
    return message;
  }

  private Request put() {
    try (Bucket bucket = open()) {
      bucket.put("k", new byte[1]);
    }
    return server.last();
  }

  private Bucket open() {
    S3Server.keepSdkOnThisMachine();
    RemoteConfig config = RemoteConfig.of(BrokerConfig.of(settings)).orElseThrow();
    return new S3Bucket(config, environment, () -> chain, S3Bucket.CALL_TIMEOUT);
  }
}
