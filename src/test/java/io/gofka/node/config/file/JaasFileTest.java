package io.gofka.node.config.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.node.config.ConfigMistakesException;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.platform.config.SaslConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JaasFileTest {
  private static final String PLAIN =
      "org.apache.kafka.common.security.plain.PlainLoginModule required";

  @TempDir Path folder;

  private final Map<String, String> environment =
      new HashMap<>(
          Map.of(
              "KAFKA_LISTENERS", "A://127.0.0.1:9092,B://127.0.0.1:9094,C://127.0.0.1:9095",
              "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP",
                  "A:SASL_PLAINTEXT,B:SASL_PLAINTEXT,C:SASL_PLAINTEXT"));

  private NodeConfig read(String jaas) throws IOException {
    Path file = Files.writeString(folder.resolve("jaas.conf"), jaas.replace("PLAIN", PLAIN));
    environment.put("LOGIN_JAAS_FILE", file.toString());
    return NodeConfigReader.read(Optional.empty(), environment);
  }

  private static Map<String, String> users(NodeConfig config, String listener) {
    return new SaslConfig(config.kafka().listener(listener)).plainUsers();
  }

  @Test
  void settingOfAMechanismComesBeforeTheListenersSectionAndThatBeforeKafkaServer()
      throws IOException {
    environment.put("KAFKA_LISTENER_NAME_C_PLAIN_SASL_JAAS_CONFIG", PLAIN + " \\\n user_c=\"3\";");
    environment.put("KAFKA_SASL_JAAS_CONFIG", PLAIN + " user_unused=\"4\";");
    environment.put("KAFKA_OPTS", "-Dsecond=$2");

    NodeConfig config =
        read(
            """
            KafkaServer {
              org.apache.kafka.common.security.scram.ScramLoginModule required username="x" password="y";
              PLAIN user_a="1 #\\"";
              PLAIN user_a="later" user_z="9";
            };
            b.KafkaServer { PLAIN user_b="${second}"; };
            Client { org.apache.zookeeper.server.auth.DigestLoginModule required; };
            """);

    assertEquals(Map.of("a", "1 #\"", "z", "9"), users(config, "A"));
    assertEquals(Map.of("b", "$2"), users(config, "B"));
    assertEquals(Map.of("c", "3"), users(config, "C"));
    String notes = config.notes().toString();
    assertTrue(notes.contains("other programs: Client"), notes);
    assertTrue(notes.contains("kafka.sasl.jaas.config is not used"), notes);
    assertTrue(notes.contains("the JAAS option username"), notes);
  }

  @Test
  void optionOfTheJvmNamesTheFile() throws IOException {
    Path file = Files.writeString(folder.resolve("j"), "KafkaServer {" + PLAIN + " user_a=b;};");
    System.setProperty(JaasFile.PROPERTY, "=" + file.toUri());
    try {
      assertEquals(
          Map.of("a", "b"), users(NodeConfigReader.read(Optional.empty(), environment), "A"));
    } finally {
      System.clearProperty(JaasFile.PROPERTY);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "KafkaServer { PLAIN user_a=\"hunter2\" }; | a semicolon is expected in its line 1",
        "KafkaServer { PLAIN usr_a=\"hunter2\"; }; | without the option usr_a",
        "KafkaServer { PLAIN user_a=\"${unset}hunter2\"; }; | add -Dunset=",
        "A.KafkaServer { PLAIN user_a=\"hunter2\"; }; | in lower case",
        "d.KafkaServer { PLAIN user_a=\"hunter2\"; }; | which has no D",
        "KafkaServer { PLAIN; }; KafkaServer { PLAIN user_a=hunter2; }; | is also at"
      })
  void mistakeNamesTheFileAndNoPassword(String jaas, String told) {
    String mistake = assertThrows(ConfigMistakesException.class, () -> read(jaas)).getMessage();

    assertTrue(mistake.contains(told) && mistake.contains("jaas.conf"), mistake);
    assertFalse(mistake.contains("hunter2"), mistake);
  }

  @Test
  void missingFileStopsOnlyANodeWithSasl() {
    Map<String, String> missing = Map.of("LOGIN_JAAS_FILE", folder.resolve("none").toString());
    environment.putAll(missing);

    assertTrue(
        NodeConfigReader.read(Optional.empty(), missing).notes().toString().contains("not read"));
    assertThrows(
        ConfigMistakesException.class, () -> NodeConfigReader.read(Optional.empty(), environment));
  }
}
