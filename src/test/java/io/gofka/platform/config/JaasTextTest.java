package io.gofka.platform.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.URIParameter;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads each text here, and with Kafka's parser or the JDK's. */
class JaasTextTest {
  private static final String KAFKA = "org.apache.kafka.common.security.";
  private static final String PLAIN = KAFKA + "plain.PlainLoginModule";

  static List<String> options() {
    return List.of(
        "required;",
        "REQUIRED user_a = \"x\"\tuser_b='y' user_c=word-1.a_$ ;",
        "optional\r\n  user_a=\"x\" // user_b=\"y\"\r\n  /* user_c=\"z\";\n */ user_d=\"/*;//\"\r\n;",
        "required / user_b=\"y\"\n user_a=\"x\";",
        "required user_a=\"q\\\"\\\\\\t\\n\\101\\7\\477\\z'\" user_b='\"';",
        "required \"user_a@b.c\"=\"pä€ß {}\" user_jörg=\"007\";",
        "required user_a=\"first\" user_a=\"last\";",
        "required user_a=\"unclosed\n;",
        "required user_a=\"x\"user_b=\"\";// the end");
  }

  private static JaasModule ofKafka(String text) {
    return module(
        JaasContext.loadClientContext(Map.of("sasl.jaas.config", new Password(text)))
            .configurationEntries()
            .get(0));
  }

  @SuppressWarnings("unchecked")
  private static JaasModule module(AppConfigurationEntry entry) {
    return new JaasModule(entry.getLoginModuleName(), (Map<String, String>) entry.getOptions());
  }

  @ParameterizedTest
  @MethodSource("options")
  void settingMeansWhatItMeansToKafka(String options) {
    String text = PLAIN + " " + options;
    JaasModule expected = ofKafka(text);

    assertEquals(List.of(expected), JaasText.modules(text));
    assertEquals(List.of(expected), JaasText.modules(expected.text()));
  }

  @ParameterizedTest
  @MethodSource("options")
  void fileMeansWhatItMeansToTheJdk(String options, @TempDir Path folder) throws Exception {
    String text =
        "// a\nClient{a.B required;};\n\"x.KafkaServer\" {\n a.C sufficient k=v;\n%s %s\n};"
            .formatted(PLAIN, options.replace("'y'", "y").replace("'\"'", "y"));
    Path file = Files.writeString(folder.resolve("jaas.conf"), text);
    AppConfigurationEntry[] entries =
        Configuration.getInstance("JavaLoginConfig", new URIParameter(file.toUri()))
            .getAppConfigurationEntry("x.KafkaServer");

    assertEquals(
        new JaasText.Section("x.KafkaServer", 3, List.of(module(entries[0]), module(entries[1]))),
        JaasText.sections(text).get(1));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        " required \\\n  user_a=\"x\" \\\r\n  user_b=y\\\n;",
        " required \\ user_a=\"x\" \\ user_b=\"y\";\\",
        " required user_a=\\\"x y\\\" \\n user_b=\"one\\\n   two\";"
      })
  void variableMeansWhatItMeansOnceAnImageHasWrittenItIntoAFile(String options) throws IOException {
    Properties file = new Properties();
    file.load(new StringReader("jaas=" + PLAIN + options + "\n"));

    assertEquals(List.of(ofKafka(file.getProperty("jaas"))), JaasText.modules(PLAIN + options));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "plain.PlainLoginModule required user_a=\"hunter2\" | a semicolon is expected at its end",
        "plain.PlainLoginModule user_a=\"hunter2\"; | optional is expected in its line 1 at character 57",
        "plain.PlainLoginModule required user_a=my hunter2; | = is expected",
        "plain.PlainLoginModule required users_a=\"hunter2\"; | option users_a of PlainLoginModule",
        "plain.PlainLoginModule required user_a=\"\"; | empty password",
        "scram.ScramLoginModule required user_a=\"hunter2\"; | login.users.a creates",
        "oauthbearer.OAuthBearerLoginModule required unsecuredValidatorRequiredScope=hunter2; | unsecuredValidatorRequiredScope",
        "Krb5LoginModule required password=hunter2; | without the module"
      })
  void refusalGivesItsReasonAndNoPassword(String text, String told) {
    String message = BrokerConfigs.check("sasl.jaas.config", KAFKA + text).orElseThrow().message();

    assertTrue(message.contains(told), message);
    assertFalse(message.contains("hunter2"), message);
  }
}
