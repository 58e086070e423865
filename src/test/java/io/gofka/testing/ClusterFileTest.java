package io.gofka.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InCi;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@InCi
class ClusterFileTest {
  private static final String FILE = "src/test/resources/io/gofka/testing/cluster.yaml";

  @Test
  void fileForThreeBrokersWorksWithOneNode() throws Exception {
    try (GofkaCluster cluster = GofkaCluster.builder().clusterFile(Path.of(FILE)).start();
        Admin admin = Admin.create(new HashMap<>(cluster.clientSettings()));
        var subjects = URI.create(cluster.registryUrl() + "/subjects").toURL().openStream()) {
      cluster.send("orders", "a", "1");
      assertEquals(1, cluster.records("orders").size());
      assertEquals(
          4,
          admin
              .describeTopics(Set.of("orders"))
              .allTopicNames()
              .get()
              .get("orders")
              .partitions()
              .size());
      assertEquals(
          "[\"orders-value\"]", new String(subjects.readAllBytes(), StandardCharsets.UTF_8));
    }
  }

  @Test
  void aclsOfTheFileHoldForTheUsersOfTheTest() throws Exception {
    try (GofkaCluster cluster =
            GofkaCluster.builder()
                .nodes(2)
                .user("shop", "secret")
                .setting(
                    "authorizer.class.name",
                    "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .topics("other")
                .clusterFile(Path.of(FILE))
                .start();
        Admin shop = Admin.create(new HashMap<>(cluster.clientSettings("shop")))) {
      assertEquals(Set.of("orders"), shop.listTopics().names().get());
      var orders = shop.describeTopics(Set.of("orders")).allTopicNames().get().get("orders");
      assertEquals(2, orders.partitions().get(0).replicas().size());
    }
  }

  @Test
  void mistakeHasFileAndLine(@TempDir Path folder) throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("c.yaml"), "topics:\n  a:\n    settings: {retention.ms: soon}\n");
    var builder = GofkaCluster.builder().clusterFile(file);
    String message = assertThrows(IllegalArgumentException.class, builder::start).getMessage();
    assertTrue(message.startsWith(file + ":3: "), message);
  }
}
