package io.gofka.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.metadata.command.MirrorAction;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.Wire;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.gofka.protocol.message.AlterMirrorResponse;
import io.gofka.protocol.message.RequestHeader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.vertx.core.Future;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node that is alone. */
@Timeout(60)
class LoneBrokerTest {
  @TempDir Path folder;

  private GofkaNode node;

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
        """
            .formatted(folder.resolve("data")));
    node = await(GofkaNode.start(NodeConfigReader.read(Optional.of(file), Map.of())));
  }

  @AfterEach
  void stop() throws Exception {
    await(node.stop());
  }

  private static <T> T await(Future<T> future) throws Exception {
    return future.toCompletionStage().toCompletableFuture().get(20, TimeUnit.SECONDS);
  }

  @Test
  void mirrorOutlastsARestart() throws Exception {
    var create = new AlterMirrorRequest().name("old").source("127.0.0.1:1").sourceClusterId("c");
    assertEquals(ErrorCode.NONE, ask(create));
    stop();
    start();
    assertEquals(ErrorCode.DUPLICATE_RESOURCE, ask(create));
    var remove = new AlterMirrorRequest().name("old").action(MirrorAction.REMOVE.code());
    assertEquals(ErrorCode.NONE, ask(remove));
    assertEquals(ErrorCode.RESOURCE_NOT_FOUND, ask(remove));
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
