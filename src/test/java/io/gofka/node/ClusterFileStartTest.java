package io.gofka.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A single node with a cluster file. */
@InCi
class ClusterFileStartTest {
  @RegisterExtension private final TestNode node = TestNode.inMemory().startedByTest();

  @TempDir private Path folder;

  private Path use(String yaml) throws IOException {
    Path file = Files.writeString(folder.resolve("cluster.yaml"), yaml);
    node.withEnvironment(Map.of("SERVER_CLUSTER_FILE", file.toString(), "SHOP_PASSWORD", "secret"));
    return file;
  }

  private String setting(String topic, String name) throws Exception {
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    return node.admin()
        .describeConfigs(List.of(resource))
        .all()
        .get()
        .get(resource)
        .get(name)
        .value();
  }

  @Test
  void securedNodeHasUsersAclsAndTopicsWhenItsPortOpens() throws Exception {
    use(
        """
        topics: {orders: {}, other: {}}
        users: {shop: {password: '${SHOP_PASSWORD}'}}
        acls: [{principal: shop, allow: read, topic: orders}]
        schemas: {orders-value: {versions: [{schema: '"int"'}]}}
        """);
    node.with("kafka.listeners", "SASL_PLAINTEXT://127.0.0.1:0")
        .with(
            "kafka.authorizer.class.name",
            "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
        .with("kafka.super.users", "User:ops")
        .start();
    try (Admin shop =
        Admin.create(
            node.client(
                Map.of(
                    "security.protocol", "SASL_PLAINTEXT",
                    "sasl.mechanism", "SCRAM-SHA-512",
                    "sasl.jaas.config",
                        "org.apache.kafka.common.security.scram.ScramLoginModule required username=shop password=secret;")))) {
      assertEquals(Set.of("orders"), shop.listTopics().names().get());
    }
  }

  @Test
  void restartAddsAndAltersButDeletesNoRecord() throws Exception {
    use("topics: {a: {settings: {retention.ms: -1}}, b: {partitions: 2}, c: {}, old: {}}");
    node.start().stop();
    use(
        """
        topics:
          a: {partitions: 2, settings: {retention.ms: 1}}
          b: {partitions: 1}
          c: {settings: {compression.type: zstd}}
          new:
        owns: {topics: '*'}
        """);
    node.start();
    assertEquals(Set.of("a", "b", "c", "old", "new"), node.admin().listTopics().names().get());
    assertEquals("-1", setting("a", "retention.ms"));
    assertEquals("zstd", setting("c", "compression.type"));
    assertEquals(
        1,
        node.admin()
            .describeTopics(Set.of("a"))
            .allTopicNames()
            .get()
            .get("a")
            .partitions()
            .size());
  }

  @Test
  void restartKeepsAPasswordThatWasChangedWithFewerIterationsOrMechanisms() throws Exception {
    use(
        """
        users:
          fewer: {password: '${SHOP_PASSWORD}', mechanisms: SCRAM-SHA-512, iterations: 8192}
          single: {password: '${SHOP_PASSWORD}'}
        """);
    var changed = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);
    Admin admin = node.start().admin();
    for (UserScramCredentialAlteration change :
        List.of(
            new UserScramCredentialUpsertion("fewer", changed, "changed"),
            new UserScramCredentialUpsertion("single", changed, "changed"),
            new UserScramCredentialDeletion("single", ScramMechanism.SCRAM_SHA_256))) {
      admin.alterUserScramCredentials(List.of(change)).all().get();
    }
    node.stop();
    var users = node.start().admin().describeUserScramCredentials().all().get();
    assertEquals(List.of(changed), users.get("fewer").credentialInfos());
    assertEquals(List.of(changed), users.get("single").credentialInfos());
  }

  @Test
  void mistakesStopTheStartWithTheirLinesAndChangeNothing() throws Exception {
    Path file = use("topics:\n  a: {partitons: 1}\n");
    assertTrue(node.refusedStart().contains(file + ":2: unknown key partitons"));
    use("topics:\n  fine:\n  wide: {replicas: 3}\nusers:\n  ann: {password: '${ANN_PASSWORD}'}\n");
    String refused = node.refusedStart();
    assertTrue(
        refused.contains(file + ":3: topic wide") && refused.contains("ANN_PASSWORD is not set"),
        refused);
    use("{}");
    assertFalse(node.start().admin().listTopics().names().get().contains("fine"));
  }
}
