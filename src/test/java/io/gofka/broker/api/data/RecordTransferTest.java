package io.gofka.broker.api.data;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.broker.api.BrokerApis;
import io.gofka.broker.api.NoValidation;
import io.gofka.broker.api.group.GroupBroker;
import io.gofka.broker.api.topic.CreateTopicsHandler;
import io.gofka.broker.api.topic.DeleteTopicsHandler;
import io.gofka.broker.network.ConnectionGate;
import io.gofka.broker.network.KafkaServerVerticle;
import io.gofka.broker.network.ListenerSettings;
import io.gofka.broker.network.LoopTraffic;
import io.gofka.broker.network.RecordTransfer;
import io.gofka.common.Payload;
import io.gofka.log.message.LogDirs;
import io.gofka.platform.quota.RequestQuota;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.Wire;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.gofka.protocol.message.CreateTopicsResponse;
import io.gofka.protocol.message.DeleteTopicsRequest;
import io.gofka.protocol.message.DeleteTopicsResponse;
import io.gofka.protocol.message.FetchRequest;
import io.gofka.protocol.message.FetchRequest.FetchPartition;
import io.gofka.protocol.message.FetchRequest.FetchTopic;
import io.gofka.protocol.message.FetchResponse;
import io.gofka.protocol.message.ProduceRequest;
import io.gofka.protocol.message.ProduceRequest.PartitionProduceData;
import io.gofka.protocol.message.ProduceRequest.TopicProduceData;
import io.gofka.protocol.message.ProduceResponse;
import io.gofka.protocol.message.RequestHeader;
import io.gofka.protocol.message.ResponseHeader;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.gofka.support.Hang;
import io.gofka.support.TestLoop;
import io.gofka.support.WireClient;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Clients get the same bytes whether the operating system sends the records from their segments or
 * this process reads them.
 */
class RecordTransferTest extends GroupBroker {
  private static final short FETCH_VERSION = 12;
  private static final int BATCH_BYTES = 700_000;
  private static final int BATCHES = 10;
  private static final int MAX_BYTES = 50 << 20;

  private final List<Socket> sockets = new ArrayList<>();

  /** Two partitions, each with ten batches that are far larger than what is copied anyway. */
  @BeforeEach
  void produce() throws Exception {
    CreatableTopic topic =
        new CreatableTopic().name("records").numPartitions(2).replicationFactor((short) 1);
    topic.configs().add(new CreatableTopicConfig().name("file.delete.delay.ms").value("0"));
    CreateTopicsRequest create = new CreateTopicsRequest().timeoutMs(Hang.LIMIT_MS);
    create.topics().add(topic);
    ask(CreateTopicsHandler::new, create, 7, CreateTopicsResponse::read);
    Random random = new Random(7);
    for (int i = 0; i < 2 * BATCHES; i++) {
      byte[] value = new byte[BATCH_BYTES];
      random.nextBytes(value);
      ByteBuf batch =
          new RecordBatchBuilder(UnpooledByteBufAllocator.DEFAULT)
              .add(1_000 + i, Optional.empty(), Optional.of(Unpooled.wrappedBuffer(value)))
              .build();
      TopicProduceData data = new TopicProduceData().name("records");
      data.partitionData().add(new PartitionProduceData().index(i % 2).records(Payload.of(batch)));
      ProduceRequest request = new ProduceRequest().acks((short) 1).timeoutMs(Hang.LIMIT_MS);
      request.topicData().add(data);
      ProduceResponse response =
          ask(
              context -> new ProduceHandler(context, new NoValidation()),
              request,
              9,
              ProduceResponse::read);
      assertEquals(NONE, response.responses().get(0).partitionResponses().get(0).errorCode());
    }
  }

  @AfterEach
  void closeSockets() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  private Socket connect(RecordTransfer transfer) throws Exception {
    ListenerSettings settings =
        new ListenerSettings(
            "PLAINTEXT", "127.0.0.1", 0, 1 << 20, 1 << 20, -1, 64 * 1024, -1, 50, transfer);
    KafkaServerVerticle server =
        new KafkaServerVerticle(
            settings,
            new ConnectionGate(broker.context.vertx().getOrCreateContext()),
            RequestQuota.UNLIMITED,
            BrokerApis.create(
                broker.context, 1, LogDirs.of(directory.toString()), new NoValidation()),
            new LoopTraffic(),
            1);
    TestLoop.await(broker.context.vertx().deployVerticle(server));
    Socket socket = new Socket();
    sockets.add(socket);
    socket.setReceiveBufferSize(64 * 1024); // What the client doesn't read stays with the broker.
    socket.setSoTimeout(Hang.LIMIT_MS);
    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.actualPort()));
    return socket;
  }

  private static void sendFetch(Socket socket, int correlationId) throws IOException {
    FetchTopic topic = new FetchTopic().topic("records");
    for (int index = 0; index < 2; index++) {
      topic.partitions().add(new FetchPartition().partition(index).partitionMaxBytes(MAX_BYTES));
    }
    FetchRequest request = new FetchRequest().minBytes(1).maxBytes(MAX_BYTES).sessionEpoch(-1);
    request.topics().add(topic);
    RequestHeader header =
        new RequestHeader()
            .requestApiKey(ApiKey.FETCH.id())
            .requestApiVersion(FETCH_VERSION)
            .correlationId(correlationId);
    short headerVersion = ApiKey.FETCH.requestHeaderVersion(FETCH_VERSION);
    for (Object part :
        Wire.frame(
            UnpooledByteBufAllocator.DEFAULT, header, headerVersion, request, FETCH_VERSION)) {
      ByteBuf bytes = (ByteBuf) part;
      bytes.readBytes(socket.getOutputStream(), bytes.readableBytes());
      bytes.release();
    }
  }

  private static FetchResponse response(byte[] frame) {
    ByteBuf bytes = Unpooled.wrappedBuffer(frame);
    ResponseHeader.read(bytes, ApiKey.FETCH.responseHeaderVersion(FETCH_VERSION));
    return Wire.readFully(bytes, FETCH_VERSION, FetchResponse::read);
  }

  @Test
  void bytesAreTheSameEitherWay() throws Exception {
    Socket sending = connect(RecordTransfer.SENDFILE);
    Socket reading = connect(RecordTransfer.READ);
    for (int i = 0; i < 3; i++) { // Several responses on their way at a time.
      sendFetch(sending, i);
      sendFetch(reading, i);
    }
    for (int i = 0; i < 3; i++) {
      byte[] sent = WireClient.readFrame(sending).array();
      assertArrayEquals(sent, WireClient.readFrame(reading).array());
      for (FetchResponse.PartitionData partition : response(sent).responses().get(0).partitions()) {
        assertEquals(NONE, partition.errorCode());
        assertTrue(partition.records().size() > BATCHES * BATCH_BYTES);
      }
    }
  }

  @Test
  void whatIsOnItsWayOutlivesItsSegments() throws Exception {
    Socket other = connect(RecordTransfer.SENDFILE);
    sendFetch(other, 1);
    byte[] expected = WireClient.readFrame(other).array();
    List<DataInputStream> begun = new ArrayList<>();
    for (RecordTransfer transfer : RecordTransfer.values()) {
      Socket socket = connect(transfer);
      sendFetch(socket, 1);
      DataInputStream in = new DataInputStream(socket.getInputStream());
      assertEquals(expected.length, in.readInt()); // The response has been made.
      begun.add(in);
    }

    DeleteTopicsRequest delete = new DeleteTopicsRequest().timeoutMs(Hang.LIMIT_MS);
    delete.topicNames().add("records");
    ask(DeleteTopicsHandler::new, delete, 5, DeleteTopicsResponse::read);
    while (hasSegments("records")) {
      Thread.onSpinWait();
    }

    for (DataInputStream in : begun) {
      byte[] frame = new byte[expected.length];
      in.readFully(frame);
      assertArrayEquals(expected, frame);
    }
  }

  private boolean hasSegments(String topic) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.anyMatch(
          file -> file.toString().contains("/" + topic + "-") && file.toString().endsWith(".log"));
    } catch (UncheckedIOException changedMeanwhile) {
      return true;
    }
  }
}
