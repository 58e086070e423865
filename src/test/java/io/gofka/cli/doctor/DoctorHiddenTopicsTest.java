package io.gofka.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import java.util.List;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

/** A user who may describe all topics, except those that an ACL denies. */
@InCi
class DoctorHiddenTopicsTest {
  private static AclBinding denial(String user, String prefix) {
    return new AclBinding(
        new ResourcePattern(ResourceType.TOPIC, prefix, PatternType.PREFIXED),
        new AccessControlEntry("User:" + user, "*", AclOperation.ALL, AclPermissionType.DENY));
  }

  private static AclBinding allTopics() {
    return new AclBinding(
        new ResourcePattern(ResourceType.TOPIC, "*", PatternType.LITERAL),
        new AccessControlEntry("User:*", "*", AclOperation.ALL, AclPermissionType.ALLOW));
  }

  @Test
  void replicasDoNotPassWhileAnAclHidesATopic() throws Exception {
    try (TestNode node =
        TestNode.inMemory()
            .with("kafka.authorizer.class.name", "StandardAuthorizer")
            .with("kafka.allow.everyone.if.no.acl.found", true)) {
      node.start().admin().createAcls(List.of(allTopics(), denial("shop", "pay"))).all().get();
      assertEquals("There is no topic.", Doctor.at(node.address()).text("replicas"));

      node.admin().createTopics(List.of(new NewTopic("payroll", 1, (short) 1))).all().get();
      Await.until("the topic shows", () -> !node.admin().listTopics().names().get().isEmpty());
      node.admin().createAcls(List.of(denial("ANONYMOUS", "pay"))).all().get();
      Await.until("the topic is hidden", () -> node.admin().listTopics().names().get().isEmpty());

      Doctor doctor = Doctor.at(node.address());
      assertTrue(doctor.problems().contains("replicas not_checked"), doctor.output());
    }
  }
}
