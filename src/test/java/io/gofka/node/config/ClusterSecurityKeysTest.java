package io.gofka.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ClusterSecret;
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

class ClusterSecurityKeysTest {
  private static final String NEW = "hush-new-0123456789";
  private static final String OLD = "hush-old-0123456789";

  @TempDir Path folder;

  private NodeConfig read(String yaml) throws IOException {
    Path file = Files.writeString(folder.resolve("node.yaml"), yaml);
    return NodeConfigReader.read(Optional.of(file), Map.of());
  }

  @Test
  void secretComesFromTheFileOrTheEnvironmentAndIsNotShown() throws IOException {
    NodeConfig fromFile = read("server.cluster.secret: [" + NEW + ", " + OLD + "]");
    NodeConfig fromEnvironment =
        NodeConfigReader.read(
            Optional.empty(),
            Map.of("SERVER_CLUSTER_SECRET", NEW, "SERVER_CLUSTER_SECRET_REQUIRED", "false"));

    assertEquals(new ClusterSecret(List.of(NEW, OLD), true), fromFile.server().secret());
    assertEquals(new ClusterSecret(List.of(NEW), false), fromEnvironment.server().secret());
    assertEquals(ClusterSecret.NONE, read("").server().secret());
    assertFalse((fromFile + " " + fromEnvironment).contains("hush"));
  }

  @Test
  void mistakesDoNotShowTheSecret() {
    for (String yaml :
        List.of(
            "server.cluster.secret: hush",
            "server.cluster.secret: [" + NEW + ", " + OLD + ", " + OLD + "]",
            "server.cluster.secrets: " + NEW,
            "server.cluster.secret:" + NEW + "\nserver.port: 1",
            "server.cluster.secret=" + NEW + "\nserver.port: 1",
            "server: {cluster: {secret:" + NEW + "}}",
            "server.cluster.secret: \"" + NEW,
            "server.cluster.secret: *" + NEW,
            "server.cluster.secret: !" + NEW,
            "server.cluster.secret: " + NEW + "\nserver.cluster.secret: " + OLD)) {
      String message = assertThrows(ConfigMistakesException.class, () -> read(yaml)).getMessage();
      assertFalse(message.contains("hush"), message);
    }
  }

  @Test
  void tlsNeedsBothStores() throws IOException {
    for (String one :
        List.of("keystore: a.pem", "truststore: a.pem", "password: hush", "required: true")) {
      String message =
          assertThrows(ConfigMistakesException.class, () -> read("server.cluster.tls." + one))
              .getMessage();
      assertTrue(message.contains("it needs server.cluster.tls."), message);
      assertFalse(message.contains("hush"), message);
    }
    assertTrue(
        read("server.cluster.tls: {keystore: [a.key, a.pem], truststore: ca.pem}")
            .server()
            .tls()
            .orElseThrow()
            .verifiesHostNames());
  }

  @Test
  void openPortForNodesIsNotedWhereProtectionIsExpected() throws IOException {
    String node = "server.address: node-1\n";
    String secret = node + "server.cluster.secret: " + NEW;
    String open = "is accepted as a node";
    Setting tls =
        new Setting("kafka.ssl.keystore.location", "a.pem", Origin.byDefault(), Setting.Form.YAML);
    Setting address =
        new Setting("server.address", "node-1", Origin.byDefault(), Setting.Form.YAML);

    assertFalse(read(node).notes().toString().contains(open));
    assertFalse(read(secret).notes().toString().contains(open));
    assertTrue(
        read(secret + "\nserver.cluster.secret_required: false").notes().toString().contains(open));
    assertTrue(
        ClusterSecurityKeys.note(new NodeValues(Map.of(tls.key(), tls, address.key(), address)))
            .isPresent());
  }

  @Test
  void requiredSecretMustBeThere() {
    String message =
        assertThrows(
                ConfigMistakesException.class, () -> read("server.cluster.secret_required: true"))
            .getMessage();

    assertTrue(message.contains("must be left out without server.cluster.secret"), message);
  }

  @Test
  void optionalTlsIsNotedEvenWithASecret() throws IOException {
    String node = "server.address: node-1\nserver.cluster.secret: " + NEW + "\n";
    String tls = "server.cluster.tls: {keystore: a.pem, truststore: ca.pem, required: %s}";

    assertTrue(read(node + tls.formatted(false)).notes().toString().contains("accepts plaintext"));
    assertFalse(read(node + tls.formatted(true)).notes().toString().contains("accepts plaintext"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kafka.listeners: SASL_PLAINTEXT://:9092",
        "kafka.authorizer.class.name: StandardAuthorizer",
        "kafka: {listeners: 'SSL://:9092', ssl: {client.auth: required, keystore.location: a, truststore.location: b}}"
      })
  void openPortForNodesIsRefusedBesideLoginsOrAcls(String rights) throws IOException {
    String node = rights + "\nserver.address: node.invalid\n";

    String message = assertThrows(ConfigMistakesException.class, () -> read(node)).getMessage();

    assertTrue(message.contains("could act as any user. Set server.cluster.secret"), message);
    for (String remedy :
        List.of(
            "server.cluster.secret: " + NEW,
            "server.cluster.tls: {keystore: a.pem, truststore: ca.pem}",
            "server.cluster.secret_required: false",
            "server.bind_address: 127.0.0.1")) {
      assertTrue(read(node + remedy).opensNodePort());
    }
    assertFalse(read(rights).opensNodePort());
  }
}
