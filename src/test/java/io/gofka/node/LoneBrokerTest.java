package io.gofka.node;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.common.Principal;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.command.MirrorAction;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.TiersImage;
import io.gofka.metadata.node.ForwardingVerticle;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.Wire;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.gofka.protocol.message.AlterMirrorResponse;
import io.gofka.protocol.message.RequestHeader;
import io.gofka.protocol.message.RestoreTopicCommand;
import io.gofka.protocol.message.UpdateMirrorCommand;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredCreation;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredEnd;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredPartitionEnd;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that is alone. */
class LoneBrokerTest {
  @TempDir Path folder;

  private GofkaNode node;
  private String moreSettings = "";

  @BeforeEach
  void start() throws Exception {
    Path file = folder.resolve("node.yaml");
    Files.writeString(
        file,
        """
        server:
          data_dir: %s
        http.port: 0
        kafka:
          listeners: PLAINTEXT://127.0.0.1:0
        %s
        """
            .formatted(folder.resolve("data"), moreSettings.indent(2)));
    node = await(GofkaNode.start(NodeConfigReader.read(Optional.of(file), Map.of())));
  }

  @AfterEach
  void stop() throws Exception {
    await(node.stop());
  }

  @Test
  void mirrorOutlastsARestart() throws Exception {
    try (var silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      var create = new AlterMirrorRequest().name("old").sourceClusterId("c");
      create.source("127.0.0.1:" + silent.getLocalPort());
      assertEquals(ErrorCode.NONE, ask(create));
      stop();
      start();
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
                    node.bus(), Commands.RESTORE_TOPIC, restore, Principal.ANONYMOUS));
    String refusal = assertThrows(ExecutionException.class, ask::call).getMessage();
    assertTrue(refusal.contains("gofka.remote.bucket"), refusal);
    try (var silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      moreSettings =
          """
          remote.log.storage.system.enable: true
          gofka.remote.bucket: archive
          gofka.remote.endpoint: http://127.0.0.1:%s
          """
              .formatted(silent.getLocalPort());
      stop();
      start();
      ask.call();
      TiersImage before = image().tiers();
      assertEquals(1, before.topics().size());
      stop();
      start();
      assertEquals(before, image().tiers());
    }
  }

  @Test
  void promotedTopicRefusesProducersFromBeforeTheMirrorUntilTheyRestart() throws Exception {
    var record = new ProducerRecord<String, String>("orders", "value");
    Map<String, Object> billing = Map.of("transactional.id", "billing");
    try (var idempotent = producer(Map.of());
        var transactional = producer(billing)) {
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
    try (var idempotent = producer(Map.of());
        var transactional = producer(billing)) {
      assertEquals(0, idempotent.send(record).get().offset()); // No marker came before it.
      transactional.initTransactions();
      transactional.beginTransaction();
      assertEquals(1, transactional.send(record).get().offset());
      transactional.commitTransaction();
    }
  }

  private KafkaProducer<String, String> producer(Map<String, Object> settings) {
    Map<String, Object> all = new HashMap<>(settings);
    all.put("bootstrap.servers", node.bootstrapAddresses().get(0));
    return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
  }

  private void createPromotedTopic(String name) throws Exception {
    String source = node.bootstrapAddresses().get(0); // Has another cluster id: nothing is copied.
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
    await(ForwardingVerticle.ask(node.bus(), Commands.UPDATE_MIRROR, command, Principal.ANONYMOUS));
  }

  private ClusterImage image() throws Exception {
    return await(
        node.bus().request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage()));
  }

  private ErrorCode ask(AlterMirrorRequest request) throws Exception {
    var header = new RequestHeader().requestApiKey(ApiKey.ALTER_MIRROR.id()).clientId("test");
    var heap = new UnpooledByteBufAllocator(false);
    ByteBuf frame =
        Unpooled.wrappedBuffer(
            Wire.toByteBuf(heap, header, (short) 2), Wire.toByteBuf(heap, request, (short) 0));
    HostPort address = HostPort.parse(node.bootstrapAddresses().get(0));
    try (Socket socket = new Socket(address.host(), address.port())) {
      var out = new DataOutputStream(socket.getOutputStream());
      out.writeInt(frame.readableBytes());
      out.write(ByteBufUtil.getBytes(frame));
      var in = new DataInputStream(socket.getInputStream());
      ByteBuf response = Unpooled.wrappedBuffer(in.readNBytes(in.readInt()));
      response.skipBytes(Integer.BYTES + 1); // The correlation id, and no tagged fields.
      return ErrorCode.of(AlterMirrorResponse.read(response, (short) 0).errorCode());
    } finally {
      frame.release();
    }
  }

  @Test
  void unregisteredItRegistersAgainAndServesItsPartitions() throws Exception {
    Map<String, Object> bootstrap = Map.of("bootstrap.servers", node.bootstrapAddresses().get(0));
    try (Admin admin = Admin.create(bootstrap);
        var producer =
            new KafkaProducer<>(bootstrap, new StringSerializer(), new StringSerializer())) {
      admin.createTopics(List.of(new NewTopic("kept", 1, (short) 1))).all().get();
      assertEquals(0, producer.send(new ProducerRecord<>("kept", "before")).get().offset());
      for (int round = 1; round <= 3; round++) {
        admin.unregisterBroker(1).all().get();
        assertEquals(round, producer.send(new ProducerRecord<>("kept", "after")).get().offset());
      }
    }
  }
}
