package io.gofka.mirror.verify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.mirror.verify.Recovery.Stopped;
import io.gofka.mirror.verify.Verification.Side;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@InCi
class RecoveryWriterTest {
  @RegisterExtension
  final TestNode node =
      TestNode.inMemory()
          .with("kafka.transaction.state.log.num.partitions", 1)
          .with("kafka.authorizer.class.name", "StandardAuthorizer")
          .with("kafka.allow.everyone.if.no.acl.found", true);

  @Test
  void recordBehindAnotherProducersRecordIsAborted() throws Exception {
    node.admin().createTopics(List.of(new NewTopic("t", 2, (short) 1))).all().get();
    try (var producer = node.producer(Map.of())) {
      producer.send(new ProducerRecord<>("t", 0, "k", "newer")).get();
    }
    var older = new StoredRecord("t", 0, 7, 1, "k".getBytes(UTF_8), new byte[] {1}, List.of());
    var written = new TopicPartition("t", 0);
    // The writer looks at the empty partition, as if the producer had come just after that look.
    var seen = new TopicPartition("t", 1);

    try (Gofka client = Gofka.connect(node.address());
        var here = new ClusterSide(Side.HERE, client)) {
      var writer = new RecoveryWriter(client, here);
      assertThrows(Stopped.class, () -> writer.appendAt(seen, 0, List.of(older).iterator()));

      Await.until("the marker is written", () -> here.end(written, true) == 3);
      List<Long> committed = new ArrayList<>();
      here.read(written, 0, 3, (side, record) -> committed.add(record.offset()));
      assertEquals(List.of(0L), committed);
    }
  }

  @Test
  void refusalNamesTheMissingAclWhichIsEnough() throws Exception {
    allowWrite("User:other");
    try (Gofka client = Gofka.connect(node.address());
        var here = new ClusterSide(Side.HERE, client)) {
      var writer = new RecoveryWriter(client, here);
      String refusal = assertThrows(Stopped.class, writer::fenceEarlierRuns).getMessage();
      assertTrue(refusal.contains("Write on the transactional id gofka-recover"), refusal);

      allowWrite("User:ANONYMOUS");
      writer.fenceEarlierRuns();
    }
  }

  private void allowWrite(String principal) throws Exception {
    var id =
        new ResourcePattern(ResourceType.TRANSACTIONAL_ID, "gofka-recover", PatternType.LITERAL);
    var entry = new AccessControlEntry(principal, "*", AclOperation.WRITE, AclPermissionType.ALLOW);
    var acl = new AclBinding(id, entry);
    node.admin().createAcls(List.of(acl)).all().get();
    Await.until(
        "the ACL holds", () -> !node.admin().describeAcls(acl.toFilter()).values().get().isEmpty());
  }
}
