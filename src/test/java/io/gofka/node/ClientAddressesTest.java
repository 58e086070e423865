package io.gofka.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.support.WireClient;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A node checks where a client comes from, and which node the client expects. */
@InCi
class ClientAddressesTest {
  @RegisterExtension
  static final TestNode NODE =
      new TestNode()
          .with(
              "kafka.authorizer.class.name",
              "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
          .with("kafka.allow.everyone.if.no.acl.found", true);

  @Test
  void clientThatExpectsAnotherNodeOrClusterIsSentBackToItsBootstrapServers() throws Exception {
    var cluster = NODE.admin().describeCluster();
    String clusterId = cluster.clusterId().get();
    int nodeId = cluster.nodes().get().iterator().next().id();

    assertEquals(Errors.NONE, greet(clusterId, nodeId));
    assertEquals(Errors.NONE, greet(null, -1));
    assertEquals(Errors.REBOOTSTRAP_REQUIRED, greet(clusterId, nodeId + 1));
    assertEquals(Errors.REBOOTSTRAP_REQUIRED, greet("another", nodeId));
    assertEquals(Errors.INVALID_REQUEST, greet(null, nodeId));
  }

  private static Errors greet(String clusterId, int nodeId) throws Exception {
    var request =
        new ApiVersionsRequestData()
            .setClientSoftwareName("test")
            .setClientSoftwareVersion("1")
            .setClusterId(clusterId)
            .setNodeId(nodeId);
    try (var client = new WireClient(NODE.address())) {
      return Errors.forCode(client.ask(request, 5, ApiVersionsResponseData.class).errorCode());
    }
  }

  @Test
  void aclForASubnetAppliesOnlyToItsAddresses() throws Exception {
    NODE.admin()
        .createTopics(
            List.of(new NewTopic("near", 1, (short) 1), new NewTopic("far", 1, (short) 1)))
        .all()
        .get();
    NODE.admin()
        .createAcls(
            List.of(
                allowing("near", "127.0.0.0/8"),
                allowing("far", "10.0.0.0/8"),
                allowing("far", "::/0")))
        .all()
        .get();

    assertEquals(Set.of("near"), NODE.admin().listTopics().names().get());
  }

  private static AclBinding allowing(String topic, String host) {
    return new AclBinding(
        new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
        new AccessControlEntry("User:*", host, AclOperation.ALL, AclPermissionType.ALLOW));
  }
}
