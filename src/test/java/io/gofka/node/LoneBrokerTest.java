package io.gofka.node;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.Principal;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.command.MirrorAction;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.TiersImage;
import io.gofka.metadata.node.ForwardingVerticle;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.gofka.protocol.message.AlterMirrorResponse;
import io.gofka.protocol.message.RestoreTopicCommand;
import io.gofka.protocol.message.UpdateMirrorCommand;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredCreation;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredEnd;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredPartitionEnd;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A node that is alone. */
@InCi
class LoneBrokerTest {

  @RegisterExtension final TestNode node = new TestNode();

  @Test
  void mirrorOutlastsARestart() throws Exception {
    try (var silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      var create = new AlterMirrorRequest().name("old").sourceClusterId("c");
      create.source("127.0.0.1:" + silent.getLocalPort());
      assertEquals(ErrorCode.NONE, ask(create));
      node.restart();
      assertEquals(ErrorCode.DUPLICATE_RESOURCE, ask(create));
      var remove = new AlterMirrorRequest().name("old").action(MirrorAction.REMOVE.code());
      assertEquals(ErrorCode.NONE, ask(remove));
      assertEquals(ErrorCode.RESOURCE_NOT_FOUND, ask(remove));
    }
  }

  @Test
  void topicIsRestoredOnlyWithABucketAndOutlastsARestart() throws Exception {
    var restore =
        new RestoreTopicCommand()
            .name("clicks")
            .folder("lost/clicks-0")
            .partitions(List.of(new RestoreTopicCommand.RestoredPartition()));
    Callable<Void> ask =
        () ->
            await(
                ForwardingVerticle.ask(
                    node.running().bus(), Commands.RESTORE_TOPIC, restore, Principal.ANONYMOUS));
    String refusal = assertThrows(ExecutionException.class, ask::call).getMessage();
    assertTrue(refusal.contains("gofka.remote.bucket"), refusal);
    try (var silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      node.with("kafka.remote.log.storage.system.enable", true)
          .with("kafka.gofka.remote.bucket", "archive")
          .with("kafka.gofka.remote.endpoint", "http://127.0.0.1:" + silent.getLocalPort());
      node.restart();
      ask.call();
      TiersImage before = image().tiers();
      assertEquals(1, before.topics().size());
      node.restart();
      assertEquals(before, image().tiers());
    }
  }

  @Test
  void promotedTopicRefusesProducersFromBeforeTheMirrorUntilTheyRestart() throws Exception {
    var record = new ProducerRecord<String, String>("orders", "value");
    Map<String, Object> billing = Map.of("transactional.id", "billing");
    try (var idempotent = node.producer(Map.of());
        var transactional = node.producer(billing)) {
      idempotent.send(new ProducerRecord<>("local", "gets an id")).get();
      transactional.initTransactions();
      createPromotedTopic("orders");

      transactional.beginTransaction();
      for (var producer : List.of(idempotent, transactional)) {
        Throwable refused =
            assertThrows(ExecutionException.class, () -> producer.send(record).get()).getCause();
        assertInstanceOf(PolicyViolationException.class, refused);
        assertTrue(refused.getMessage().contains("restart this producer"), refused.getMessage());
      }
      transactional.abortTransaction();
    }
    try (var idempotent = node.producer(Map.of());
        var transactional = node.producer(billing)) {
      assertEquals(0, idempotent.send(record).get().offset()); // No marker came before it.
      transactional.initTransactions();
      transactional.beginTransaction();
      assertEquals(1, transactional.send(record).get().offset());
      transactional.commitTransaction();
    }
  }

  private void createPromotedTopic(String name) throws Exception {
    String source = node.address(); // Has another cluster id: nothing is copied.
    ask(new AlterMirrorRequest().name("old").source(source).sourceClusterId("c"));
    var creation = new MirroredCreation().name(name).partitions(1).replicationFactor((short) 1);
    update(new UpdateMirrorCommand().creations(List.of(creation)));
    UUID id = image().topic(name).orElseThrow().id();
    update(new UpdateMirrorCommand().endings(List.of(id)).force(true));
    var end =
        new MirroredEnd()
            .topicId(id)
            .partitions(List.of(new MirroredPartitionEnd().leaderEpoch(1)));
    update(new UpdateMirrorCommand().ends(List.of(end)));
    assertFalse(image().mirrors().isReadOnly(id));
  }

  private void update(UpdateMirrorCommand command) throws Exception {
    command.mirror("old").mirrorVersion(image().mirrors().mirror("old").orElseThrow().version());
    await(
        ForwardingVerticle.ask(
            node.running().bus(), Commands.UPDATE_MIRROR, command, Principal.ANONYMOUS));
  }

  private ClusterImage image() throws Exception {
    return await(
        node.running()
            .bus()
            .request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage()));
  }

  private ErrorCode ask(AlterMirrorRequest request) throws Exception {
    return ErrorCode.of(node.ask(request, AlterMirrorResponse::read).errorCode());
  }

  @Test
  void unregisteredItRegistersAgainAndServesItsPartitions() throws Exception {
    Admin admin = node.admin();
    try (var producer = node.producer(Map.of())) {
      admin.createTopics(List.of(new NewTopic("kept", 1, (short) 1))).all().get();
      assertEquals(0, producer.send(new ProducerRecord<>("kept", "before")).get().offset());
      for (int round = 1; round <= 3; round++) {
        admin.unregisterBroker(1).all().get();
        assertEquals(round, producer.send(new ProducerRecord<>("kept", "after")).get().offset());
      }
    }
  }
}
