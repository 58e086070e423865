package io.gofka.cli.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.login.LoginOptions.Given;
import io.gofka.client.connection.ClientSecurity;
import io.gofka.client.connection.Login;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which cluster a command talks to, and what it sends there. */
class ProfilesTest {
  private static final String PASSWORD = " a\\\"; b=ü€\\";
  private static final String WITH_ISSUER =
      "--bootstrap=SASL_SSL://a:1 --issuer=https://login.example --issuer-client-id=cli";

  @TempDir Path home;

  private Profiles profiles;
  private Path file;

  @BeforeEach
  void addDefaultProfile() {
    profiles = Profiles.of(environment(""));
    Map<String, String> variables = environment("");
    variables.put("GOFKA_PASSWORD", PASSWORD);
    Given given =
        Given.forNewProfile(options("--bootstrap=SASL_SSL://prod:1 --user=ann"), variables);
    file = profiles.add("prod", given.asProperties());
    profiles.setDefault(Optional.of("prod"));
  }

  /** Options and variables are written {@code NAME=VALUE}, with spaces between them. */
  private Map<String, String> environment(String words) {
    Map<String, String> values = new HashMap<>(Map.of("HOME", home.toString()));
    for (String word : words.split(" ", -1)) {
      values.put(word.replaceFirst("=.*", ""), word.replaceFirst("[^=]*=", ""));
    }
    return values;
  }

  private Function<String, Optional<String>> options(String words) {
    return name -> Optional.ofNullable(environment(words).get(name));
  }

  private Given given(String words) {
    return new Given(options(words), environment(words));
  }

  private static void assertRefused(String why, Executable call) {
    String message = assertThrows(IllegalArgumentException.class, call).getMessage();
    assertTrue(message.contains(why), message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                                                  | ''
          --registry=https://other                                            | ''
          --registry-login=true                                               | ann
          --registry=https://other --registry-login=true                      | ann
          --registry=http://other --registry-login=true                       | ''
          --registry=http://127.0.0.1:1 --registry-login=true                 | ann
          --profile=paged                                                     | ann
          --profile=paged --registry=https://other                            | ''
          --profile=own                                                       | bob
          --profile=own --registry=https://other                              | ''
          GOFKA_REGISTRY_USER=eve GOFKA_REGISTRY_PASSWORD=x                   | eve
          """)
  void passwordGoesOnlyToARegistryThatItIsMeantFor(String words, String user) {
    String login = "--bootstrap=prod:1 --user=ann ";
    Map<String, String> secret = environment("GOFKA_PASSWORD=x");
    profiles.add(
        "paged", Given.forNewProfile(options(login + "--page=a:1"), secret).asProperties());
    secret.put("GOFKA_REGISTRY_PASSWORD", "y");
    String own = login + "--registry=https://own --registry-user=bob";
    profiles.add("own", Given.forNewProfile(options(own), secret).asProperties());

    Given given = given(words);
    RegistryLogin.Given registry = given.registry();
    var address = registry.address(registry.url().orElse("https://broker"), given::security);

    String sent =
        address
            .servers()
            .get(0)
            .authorization()
            .map(header -> header.get().toCompletableFuture().join())
            .orElse("Basic ")
            .substring(6);
    assertEquals(user, new String(Base64.getDecoder().decode(sent), UTF_8).split(":", -1)[0]);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                                  | prod:1 TLS ann
          GOFKA_PROFILE=prod                                  | prod:1 TLS ann
          --profile=prod GOFKA_BOOTSTRAP=a:1 GOFKA_USER=bob   | prod:1 TLS ann
          --profile=prod --bootstrap=a:1                      | a:1 TLS ann
          --bootstrap=a:1                                     | a:1
          --bootstrap=a:1 GOFKA_PROFILE=prod                  | a:1
          GOFKA_BOOTSTRAP=a:1                                 | a:1
          --bootstrap=PLAINTEXT://a:1,plaintext://[::1]:2     | a:1,[::1]:2
          --bootstrap=SSL://a:1,b:2 GOFKA_TLS=false           | a:1,b:2 TLS
          GOFKA_BOOTSTRAP=SSL://a:1                           | a:1 TLS
          --bootstrap=SASL_PLAINTEXT://a:1 --user=bob GOFKA_PASSWORD=b | a:1 bob
          """)
  void loginOfAProfileGoesToAnotherAddressOnlyOnDemand(String words, String expected) {
    ClientSecurity security = given(words).security();
    assertEquals(
        expected,
        given(words).bootstrap().text()
            + security.tls().map(tls -> " TLS").orElse("")
            + security.login().map(login -> " " + login.user()).orElse(""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --bootstrap=INTERNAL://a:1                 | INTERNAL:// doesn't say whether to encrypt
          --bootstrap=SSL://a:1,PLAINTEXT://b:1      | both SSL:// and PLAINTEXT://
          --bootstrap=SASL_SSL://a:1                 | needs a login
          --profile=prod --bootstrap=PLAINTEXT://a:1 | but TLS is asked for
          GOFKA_PROFILE=prod GOFKA_BOOTSTRAP=a:1     | Both GOFKA_PROFILE and GOFKA_BOOTSTRAP
          --profile=prod --command-config=a          | Give either
          --profile=prd                              | There is no profile 'prd'; there are prod
          --profile=../prod                          | The name of a profile has
          """)
  void whatContradictsItselfIsRefused(String words, String why) {
    assertRefused(why, () -> given(words).security());
  }

  @ParameterizedTest
  @CsvSource({
    "--profile=etl, https://own, true",
    "--profile=etl --connect=https://other, https://other, false",
    "--connect=https://other --user=ann GOFKA_PASSWORD=x, https://other, false"
  })
  void workerGetsOnlyTheLoginThatIsMeantForIt(String words, String url, boolean isSent) {
    String own = "--bootstrap=prod:1 --connect=https://own --connect-user=bob";
    var secret = environment("GOFKA_CONNECT_PASSWORD=y");
    profiles.add("etl", Given.forNewProfile(options(own), secret).asProperties());

    var worker = given(words).connect().address().orElseThrow().rest().servers().get(0);

    assertEquals(url, worker.url());
    assertEquals(isSent, worker.authorization().isPresent());
    assertTrue(profiles.peek("etl").hasSecrets());
  }

  private void addWithIssuer(String words) {
    profiles.add("sso", Given.forNewProfile(options(words), environment("")).asProperties());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --issuer-client-id=                 | needs both --issuer
          --issuer=http://login.example       | must be a URL with https
          --issuer=https://a:b@login.example  | without a login
          --issuer-ca=missing.pem             | missing.pem (--issuer-ca) doesn't exist
          --user=ann                          | Give either --issuer or --user
          --bootstrap=a:1                     | A token needs TLS
          """)
  void issuerThatCannotBeFollowedIsRefused(String words, String why) {
    assertRefused(why, () -> addWithIssuer(WITH_ISSUER + " " + words));
  }

  private void addWithIssuerFromFile(String line) throws IOException {
    String text =
        """
        bootstrap.servers=a:1
        security.protocol=SASL_SSL
        gofka.login.issuer=https://login.example
        gofka.login.client.id=cli
        """;
    addWithIssuer("--command-config=" + Files.writeString(home.resolve("given"), text + line));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sasl.mechanism=PLAIN                                  | no other mechanism
          sasl.oauthbearer.token.endpoint.url=https://a.example | can't be used together with gofka.login.issuer
          gofka.login.ssl.truststore.password=x                 | needs gofka.login.ssl.truststore.location
          """)
  void propertyThatTheIssuerWouldDropIsRefused(String line, String why) {
    assertRefused(why, () -> addWithIssuerFromFile(line));
  }

  @Test
  void extensionsOfAFileAreSavedWithItsIssuer() throws IOException {
    addWithIssuerFromFile(
        "sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule"
            + " required extension_pool=\"blue\";");

    assertEquals(
        Optional.of(Map.of("pool", "blue")),
        given("--profile=sso").security().login().map(Login::extensions));
  }

  @Test
  void loginAtAnIssuerNeedsAProfileWithAnIssuer() throws IOException {
    addWithIssuer(WITH_ISSUER);
    Path saved = file.resolveSibling("sso.properties");

    assertRefused("Profile 'prod' has no issuer", given("")::issuerLogin);
    assertRefused("needs a profile", given("--command-config=" + saved)::security);
    assertRefused("no other mechanism", given("--profile=sso --sasl-mechanism=PLAIN")::security);
    Files.writeString(saved, Files.readString(saved) + "gofka.login.scopes=a");
    assertRefused("gofka.login.scopes is not supported", given("--profile=sso")::security);
  }

  @ParameterizedTest
  @CsvSource({
    "'', https://broker, true",
    "'', http://broker, false",
    "--registry=https://other, https://other, false",
    "--user=bob GOFKA_PASSWORD=x, https://broker, false"
  })
  void tokenOfTheIssuerGoesToTheClustersOwnRegistry(String words, String url, boolean isSent) {
    addWithIssuer(WITH_ISSUER);
    Given given = given("--profile=sso " + words);

    var server = given.registry().address(url, given::security).servers().get(0);

    assertEquals(isSent, server.authorization().isPresent());
  }

  @Test
  void dashboardAtAnotherAddressGetsNoLogin() {
    for (String words : List.of("--page=a:1", "GOFKA_PAGE=a:1")) {
      assertEquals(
          ClientSecurity.NONE, Given.forPage(options(words), environment(words)).pageSecurity());
    }
  }

  @Test
  void passwordIsKeptExactlyAndOnlyForItsOwner() throws IOException {
    assertEquals(Optional.of(new Login("ann", PASSWORD)), given("").security().login());
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));

    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));

    assertRefused("chmod 600 " + file, () -> given(""));
  }

  @Test
  void profileIsNotOverwrittenAndTakesItsDefaultWithIt() {
    assertRefused("already", () -> profiles.add("prod", Map.of()));
    assertEquals(List.of("prod"), profiles.names());

    profiles.remove("prod");

    assertEquals(List.of(), profiles.names());
    assertEquals("127.0.0.1:9092", given("").bootstrap().text());
  }
}
