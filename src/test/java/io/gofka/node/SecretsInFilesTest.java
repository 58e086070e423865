package io.gofka.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.EmbeddedNode;
import io.gofka.support.InCi;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka's client logs in at a node whose passwords are not in its configuration. */
@InCi
class SecretsInFilesTest {
  private static final String PLAIN =
      "org.apache.kafka.common.security.plain.PlainLoginModule required";

  @Test
  void usersOfAJaasFileAndOfReferencesLogIn(@TempDir Path folder) throws Exception {
    Files.writeString(folder.resolve("shop"), "007\n");
    Files.writeString(
        folder.resolve("jaas.conf"), "KafkaServer {\n" + PLAIN + " // all\n user_ann=\"a;b\";\n};");
    String yaml =
        """
        server.data_dir: FOLDER/data
        kafka.listeners: SASL_PLAINTEXT://127.0.0.1:0
        login:
          jaas_file: FOLDER/jaas.conf
          users: {shop: "${directory:FOLDER:shop}", ops: "${PATH}"}
        """;
    Path file = folder.resolve("node.yaml");
    Files.writeString(file, yaml.replace("FOLDER", folder.toString()));

    try (EmbeddedNode node = EmbeddedNode.start(file)) {
      assertEquals(1, brokers(node, "ann", "a;b"));
      assertEquals(1, brokers(node, "shop", "007"));
      assertEquals(1, brokers(node, "ops", System.getenv("PATH")));
      assertInstanceOf(
          SaslAuthenticationException.class,
          assertThrows(ExecutionException.class, () -> brokers(node, "ops", "${PATH}")).getCause());
    }
  }

  private static int brokers(EmbeddedNode node, String user, String password) throws Exception {
    Map<String, Object> config =
        Map.of(
            "bootstrap.servers",
            node.bootstrapServers(),
            "security.protocol",
            "SASL_PLAINTEXT",
            "sasl.mechanism",
            "PLAIN",
            "sasl.jaas.config",
            PLAIN + " username=" + user + " password=\"" + password + "\";");
    try (Admin admin = Admin.create(config)) {
      return admin.describeCluster().nodes().get().size();
    }
  }
}
