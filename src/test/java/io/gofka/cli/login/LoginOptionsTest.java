package io.gofka.cli.login;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.client.connection.ClientSecurity;
import io.gofka.client.connection.ClientTls;
import io.gofka.client.connection.Login;
import io.gofka.client.security.KerberosProperties;
import io.gofka.mirror.login.MskStandIn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoginOptionsTest {
  private static final String SCRAM =
      "security.protocol=SASL_SSL\nsasl.jaas.config="
          + "org.apache.kafka.common.security.scram.ScramLoginModule required ";

  @TempDir Path folder;

  private String file(String content) throws IOException {
    return Files.writeString(Files.createTempFile(folder, "given", ""), content).toString();
  }

  private static LoginOptions.Given given(
      Map<String, String> options, Map<String, String> variables) {
    return new LoginOptions.Given(name -> Optional.ofNullable(options.get(name)), variables);
  }

  private LoginOptions.Given properties(String content) throws IOException {
    return given(Map.of("--command-config", file(content)), Map.of());
  }

  @Test
  void optionsComeBeforeVariablesAndThoseBeforeTheFile() throws IOException {
    Map<String, String> variables =
        Map.of(
            "GOFKA_USER", "bob",
            "GOFKA_PASSWORD", "two",
            "GOFKA_COMMAND_CONFIG", file(SCRAM + "username=cy password=three;"));
    Map<String, String> options = Map.of("--user", "ann", "--password-file", file(" one\r\nmore"));

    ClientSecurity security = given(options, variables).security();

    assertEquals(Optional.of(new Login("ann", " one")), security.login());
    ClientTls.Stores tls = (ClientTls.Stores) security.tls().orElseThrow();
    assertEquals("HTTPS", tls.engine("a").getSSLParameters().getEndpointIdentificationAlgorithm());
    assertEquals(
        Optional.of(new Login("bob", "two")), given(Map.of(), variables).security().login());
    assertEquals(ClientSecurity.NONE, given(Map.of(), Map.of("GOFKA_TLS", "false")).security());
  }

  private String mskFile(boolean isBearer) throws IOException {
    StringBuilder text = new StringBuilder();
    (isBearer ? MskStandIn.iamBearer("") : MskStandIn.iam(""))
        .forEach((name, value) -> text.append(name + "=" + value + "\n"));
    return file(text.toString());
  }

  /** A signature would let the dashboard or the registry log in at the brokers. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void fileOfAmazonMskSignsOnlyForBrokersAndYieldsToOptions(boolean isBearer) throws IOException {
    Map<String, String> variables =
        Map.of("GOFKA_COMMAND_CONFIG", mskFile(isBearer), "GOFKA_PASSWORD", "one");

    Login login = given(Map.of(), variables).security().login().orElseThrow();

    assertTrue(login.isAwsIam());
    assertTrue(login.authorization().isCompletedExceptionally());
    assertEquals(
        Optional.of(new Login("ann", "one")),
        given(Map.of("--user", "ann"), variables).security().login());
    assertThrows(
        IllegalArgumentException.class,
        () -> given(Map.of("--sasl-mechanism", "PLAIN"), variables).security());
  }

  @Test
  void passwordInBase64NeedsNoQuotes() throws IOException {
    assertEquals(
        Optional.of(new Login("ann", "c2V/jcmV0==")),
        properties(SCRAM + "username=ann password=c2V/jcmV0==;").security().login());
  }

  @Test
  void fileHasQuotedPasswordsTokensAndOtherProperties() throws IOException {
    LoginOptions.Given given =
        properties(
            SCRAM
                + "username='id' password=\"a \\\\\"; b\" tokenauth=true;\n"
                + "sasl.mechanism=SCRAM-SHA-256\nclient.id=tool\nacks=1\nbootstrap.servers=a:1, b:2");

    assertEquals(
        Optional.of(new Login("id", "a \"; b", Optional.of("SCRAM-SHA-256"), true)),
        given.security().login());
    assertEquals(Map.of("client.id", "tool"), given.config().forClient());
    assertEquals(List.of("a:1", "b:2"), given.config().bootstrap());
  }

  @Test
  void whatWouldNotBeHonouredIsRefusedWithoutShowingPasswords() throws IOException {
    Map<String, String> mistakes =
        Map.of(
            "ssl.truststore.password=hush",
            "security.protocol is missing",
            "security.protocol=TLS",
            "security.protocol must be one of",
            "security.protocol=SSL\nssl.engine.factory.class=x.Y",
            "is not supported",
            SCRAM + "username=ann password=\"hush;",
            "sasl.jaas.config must be",
            SCRAM.replace("Scram", "Other") + "username=ann password=hush;",
            "sasl.jaas.config must be",
            SCRAM + "username=ann password=hush; x.PlainLoginModule required;",
            "sasl.jaas.config must be",
            SCRAM + "password=hush;",
            "sasl.jaas.config must be",
            SCRAM + "username=a password=hush;\nsasl.mechanism=GSSAPI",
            "Krb5LoginModule for GSSAPI");
    for (var mistake : mistakes.entrySet()) {
      LoginOptions.Given given = properties(mistake.getKey());
      String message = assertThrows(IllegalArgumentException.class, given::security).getMessage();
      assertTrue(message.contains(mistake.getValue()), message);
      assertFalse(message.contains("hush"), message);
    }
  }

  @Test
  void profileKeepsTheKeytabAndTheServiceOfTheFile() throws IOException {
    String kerberos =
        "security.protocol=SASL_PLAINTEXT\nsasl.jaas.config=com.sun.security.auth.module.Krb5LoginModule"
            + " required useTicketCache=true serviceName=bus;";
    Map<String, String> options =
        Map.of("--user", "ann", "--keytab", "ann.keytab", "--command-config", file(kerberos));

    var kept = KerberosProperties.read(given(options, Map.of()).asProperties());

    assertEquals(Optional.of("ann"), kept.options().principal());
    assertEquals(Optional.of(Path.of("ann.keytab").toAbsolutePath()), kept.options().keytab());
    assertEquals("bus", kept.service());
  }

  @Test
  void keytabNeedsAPrincipalAndNoPassword() {
    Map<Map<String, String>, String> mistakes =
        Map.of(
            Map.of("--keytab", "k"), "--keytab needs --user",
            Map.of("--keytab", "k", "--user", "ann", "--password-file", "p"), "takes no password",
            Map.of("--keytab", "k", "--sasl-mechanism", "PLAIN"), "or other mechanism");
    mistakes.forEach(
        (options, told) -> {
          var mistake =
              assertThrows(IllegalArgumentException.class, given(options, Map.of())::security);
          assertTrue(mistake.getMessage().contains(told), mistake::getMessage);
        });
  }

  @Test
  void profileKeepsTheFileOfAToken() throws IOException {
    String token = file("one\n");
    Map<String, String> options = Map.of("--token-file", token, "--tls", "true");
    Map<String, String> home = Map.of("HOME", folder.toString(), "GOFKA_USER", "bob");
    Profiles.of(home).add("prod", given(options, home).asProperties());
    Login login = given(Map.of("--profile", "prod"), home).security().login().orElseThrow();

    assertEquals("Bearer one", login.authorization().join());
    Files.delete(Path.of(token));
    assertEquals("Bearer one", login.authorization().join());
    LoginOptions.Given open = given(Map.of("--token-file", token), Map.of());
    String message = assertThrows(IllegalArgumentException.class, open::security).getMessage();
    assertTrue(message.startsWith("A token needs TLS"), message);
  }

  @Test
  void passwordIsNoArgument() {
    for (String line : List.of("users list --password hush", "topics --password=hush")) {
      CommandLineCalls calls = new CommandLineCalls();

      assertEquals(2, calls.run(List.of(line.split(" ", -1))));
      assertTrue(calls.err.toString().contains("set GOFKA_PASSWORD"), calls.err.toString());
      assertFalse(calls.err.toString().contains("hush"));
    }
  }
}
