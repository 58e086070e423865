package io.gofka.mirror.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.connection.Login;
import io.gofka.client.security.WrongSetting;
import io.gofka.common.Clock;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.support.InCi;
import io.gofka.system.process.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.msk.auth.iam.IAMOAuthBearerToken;
import software.amazon.msk.auth.iam.internals.AWS4SignedPayloadGenerator;
import software.amazon.msk.auth.iam.internals.AuthenticationRequestParams;

/** The names of hosts are only signed. Keys come from a map, and STS is on this machine. */
@InCi
class MskLoginTest {
  private static final String CLUSTER = ".shop.a1b2c3.c2.kafka.eu-central-1.amazonaws.com";
  private static final String HOST = "b-1" + CLUSTER;
  private static final String AMAZON = "software.amazon.msk.auth.iam.";
  private static final String ROLE = "awsRoleArn=\"arn:aws:iam::123456789012:role/mirror\"";

  private final AtomicLong timestampMs = new AtomicLong(1_800_000_000_000L);
  private final Clock clock =
      new Clock() {
        @Override
        public long nowMs() {
          return timestampMs.get();
        }

        @Override
        public long timestampMs() {
          return timestampMs.get();
        }
      };
  private final Map<String, String> environment = new HashMap<>();
  private TestSts sts;

  @BeforeEach
  void start() throws IOException {
    sts = new TestSts(clock, Duration.ofHours(1));
    environment.put("AWS_ENDPOINT_URL_STS", sts.url());
    environment.put("AWS_ACCESS_KEY_ID", "NODE");
    environment.put("AWS_SECRET_ACCESS_KEY", TestSts.secretOf("NODE"));
  }

  @AfterEach
  void stop() {
    sts.close();
  }

  private static Map<String, String> iam(String options) {
    return Map.of(
        "security.protocol",
        "SASL_SSL",
        "sasl.mechanism",
        "AWS_MSK_IAM",
        "sasl.jaas.config",
        AMAZON + "IAMLoginModule required " + options + ";",
        "sasl.client.callback.handler.class",
        AMAZON + "IAMClientCallbackHandler");
  }

  private static Map<String, String> bearer() {
    String handler = AMAZON + "IAMOAuthBearerLoginCallbackHandler";
    return Map.of(
        "security.protocol",
        "SASL_SSL",
        "sasl.mechanism",
        "OAUTHBEARER",
        "sasl.jaas.config",
        OAuthLogin.MODULE + "LoginModule required;",
        "sasl.login.callback.handler.class",
        handler,
        "sasl.client.callback.handler.class",
        handler);
  }

  /** As a broker gets the properties from the command line. */
  private Login login(Map<String, String> file) {
    Map<String, String> sent = new HashMap<>(MskLogin.find(file).orElseThrow().properties());
    sent.put("security.protocol", "SASL_SSL");
    SecretReferences.check(sent);
    var config =
        BrokerConfig.of(Map.of("gofka.mirror.allowed.aws.hosts", "*" + CLUSTER + ",msk.example"));
    var machine =
        LoginMachine.ofBroker(
            1, config, any -> TestSts.secretOf("OTHER"), any -> "", any -> {}, environment);
    return MskLogin.find(sent).orElseThrow().login(machine, clock);
  }

  private static String message(Login login, String host) {
    return login.secret().forHost(host).get().join();
  }

  private static String keyId(Login login) {
    return MskMessage.ofPayload(message(login, HOST)).keyId();
  }

  private static void assertRefused(Login login, String host, String part) {
    String why =
        assertThrows(CompletionException.class, () -> message(login, host)).getCause().getMessage();
    assertTrue(why.contains(part), why);
    assertFalse(why.contains("hush"), why);
  }

  /**
   * Amazon's library reads the system's clock twice, so a signature at the turn of a second is
   * valid for a second less. Stops the test's clock at the time of the signature.
   */
  private MskMessage ofAmazon(Callable<MskMessage> signing) {
    var signed = new AtomicReference<MskMessage>();
    Await.until(
        "a signature for 15 minutes",
        () -> {
          signed.set(signing.call());
          return signed.get().get("X-Amz-Expires").equals("900");
        });
    timestampMs.set(signed.get().signedAt().toEpochMilli());
    return signed.get();
  }

  private AwsCredentials keys(String session) {
    environment.put("AWS_SESSION_TOKEN", session);
    return session.isEmpty()
        ? AwsBasicCredentials.create("NODE", TestSts.secretOf("NODE"))
        : AwsSessionCredentials.create("NODE", TestSts.secretOf("NODE"), session);
  }

  @ParameterizedTest
  @CsvSource({"''", "Fwo/GZX+Iv=="})
  void payloadEqualsThatOfAmazonsLibrary(String session) {
    var request = AuthenticationRequestParams.create(HOST, keys(session), "any");
    MskMessage expected =
        ofAmazon(
            () ->
                MskMessage.ofPayload(
                    new String(new AWS4SignedPayloadGenerator().signedPayload(request), UTF_8)));

    assertEquals(expected, MskMessage.ofPayload(message(login(iam("")), HOST)));
  }

  @ParameterizedTest
  @CsvSource({"''", "Fwo/GZX+Iv=="})
  void tokenEqualsThatOfAmazonsLibrary(String session) throws Exception {
    var request =
        AuthenticationRequestParams.create(
            "kafka.eu-central-1.amazonaws.com", keys(session), "any");
    MskMessage expected =
        ofAmazon(
            () -> {
              var url = new AWS4SignedPayloadGenerator().presignRequest(request).getUri();
              byte[] text = (url + "&User-Agent=any").getBytes(UTF_8);
              return MskMessage.ofToken(Base64.getUrlEncoder().encodeToString(text));
            });

    String token = message(login(bearer()), HOST);
    assertEquals(expected, MskMessage.ofToken(token));
    assertEquals(timestampMs.get() + 900_000, new IAMOAuthBearerToken(token).lifetimeMs());
  }

  @Test
  void onlyAllowedHostsGetASignature() {
    for (Login login : List.of(login(iam(ROLE)), login(bearer()))) {
      for (String host : List.of("127.0.0.1", HOST + ".example", "x" + CLUSTER.substring(1))) {
        assertRefused(login, host, "add " + host + " to gofka.mirror.allowed.aws.hosts");
      }
    }
    assertEquals(List.of(), sts.requests);
  }

  /** A resolver may read another host or an address from such a text. */
  @ParameterizedTest
  @ValueSource(strings = {"::1%b-1", "localhost\0", "localhost.", ""})
  void wildcardCoversOnlyDnsNames(String start) {
    assertRefused(login(bearer()), start + CLUSTER, "signs for no such host");
  }

  @ParameterizedTest
  @ValueSource(strings = {"*.", "*", "b-*.msk.example", "msk.example:9098", "https://msk.example"})
  void entryThatIsNoHostNameIsRefused(String entry) {
    var settings = Map.of("gofka.mirror.allowed.aws.hosts", "msk.example," + entry);
    String why =
        assertThrows(IllegalArgumentException.class, () -> BrokerConfig.of(settings)).getMessage();
    assertTrue(why.contains("host names without a port"), why);
  }

  @Test
  void regionInTheNameOfAClusterIsNotTheRegionOfItsBrokers() {
    String message = message(login(iam("")), "b-1.copy-of-ap-southeast-2" + CLUSTER);
    assertTrue(message.contains("/eu-central-1/kafka-cluster/"), message);
  }

  /** A broker reads the properties of all mirrors on one event loop, and expects no Error. */
  @Test
  void longRegionIsRefused() {
    var file = iam(ROLE + " awsStsRegion=a" + "-b".repeat(400_000));
    String why = assertThrows(WrongSetting.class, () -> login(file)).getMessage();
    assertTrue(why.contains("must be a region"), why);
  }

  @Test
  void regionOfTheMachineCountsOnlyForANameWithoutRegion() {
    assertRefused(login(iam("")), "msk.example", "has no region; set AWS_REGION");
    environment.put("AWS_REGION", "us-west-2");
    assertTrue(message(login(iam("")), "msk.example").contains("/us-west-2/kafka-cluster/"));
    assertTrue(message(login(iam("")), HOST).contains("/eu-central-1/kafka-cluster/"));
  }

  @Test
  void keysAreOnlyInTheEnvironmentByDefault() {
    environment.remove("AWS_ACCESS_KEY_ID");
    assertRefused(login(iam("")), HOST, "there are no keys; set AWS_ACCESS_KEY_ID");
  }

  @Test
  void keysOfARoleAreRenewedAndServeUntilTheyExpire() {
    Login login = login(iam(ROLE + " awsRoleExternalId=x7 awsAddDefaultProviders=false"));
    assertEquals("ROLE1", keyId(login));
    timestampMs.addAndGet(Duration.ofMinutes(29).toMillis());
    assertEquals("ROLE1", keyId(login));
    assertEquals(
        List.of(
            "NODE eu-central-1 Action=AssumeRole&Version=2011-06-15"
                + "&RoleArn=arn:aws:iam::123456789012:role/mirror&RoleSessionName=gofka-mirror&ExternalId=x7"),
        sts.requests);

    timestampMs.addAndGet(Duration.ofMinutes(1).toMillis());
    assertEquals("ROLE2", keyId(login));
    sts.refuses = true;
    timestampMs.addAndGet(Duration.ofMinutes(59).toMillis());
    assertEquals("ROLE2", keyId(login));
    timestampMs.addAndGet(Duration.ofMinutes(1).toMillis());
    assertRefused(login, HOST, "role/mirror can't be assumed: not for [hidden]");

    sts.refuses = false;
    timestampMs.addAndGet(Duration.ofMinutes(1).toMillis());
    assertEquals("ROLE3", keyId(login));
  }

  @Test
  void roleIsAssumedWithItsOwnKeysAndRegion() {
    String options =
        " awsRoleAccessKeyId=OTHER awsRoleSecretAccessKey=\"${env:X}\" awsStsRegion=us-west-2"
            + " awsRoleSessionName=copy";
    Login login = login(iam(ROLE + options));
    sts.refuses = true;
    assertRefused(login, HOST, "not for [hidden]"); // So the reference has given the secret.
    assertTrue(
        sts.requests.get(0).matches("OTHER us-west-2 .*SessionName=copy"), sts.requests::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "awsProfileName=msk | awsProfileName, which needs gofka.remote.credentials=aws",
        "awsProfileName=msk awsRoleArn=a | awsProfileName, which can't be used together",
        "awsRoleSessionName=a | awsRoleSessionName, which needs awsRoleArn",
        "awsRoleArn=a awsRoleSecretAccessKey=hush | needs both awsRoleAccessKeyId and",
        "awsRoleArn=a awsStsRegion=example.com/ | awsStsRegion, which must be a region",
        "awsRoleArn='' | awsRoleArn, which must not be empty",
        "awsAddDefaultProviders=true | never falls back",
        "awsDebugCreds=true | awsDebugCreds, which is not supported",
        "awsShouldUseFips=true | AWS_USE_FIPS_ENDPOINT",
        "awsMaxRetries=7 | awsMaxRetries, which is not supported",
        "awsMskRegionProvider=a.B | awsMskRegionProvider, which is not supported",
        "password=hush | password, which is not supported",
        "\"hush | must be software.amazon.msk.auth.iam.IAMLoginModule"
      })
  void optionIsRefusedByName(String options, String part) {
    String why = assertThrows(WrongSetting.class, () -> login(iam(options))).getMessage();
    assertTrue(why.contains(part) && !why.contains("hush"), why);
  }

  @ParameterizedTest
  @CsvSource({
    "security.protocol, SASL_PLAINTEXT",
    "sasl.client.callback.handler.class, a.B",
    "sasl.oauthbearer.token.endpoint.url, file:token"
  })
  void propertyIsRefusedByName(String name, String value) {
    for (Map<String, String> right : List.of(iam(""), bearer())) {
      Map<String, String> file = new HashMap<>(right);
      file.put(name, value);
      assertEquals(name, assertThrows(WrongSetting.class, () -> login(file)).name());
    }
  }
}
