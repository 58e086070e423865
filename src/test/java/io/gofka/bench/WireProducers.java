package io.gofka.bench;

import io.gofka.support.WireClient;
import io.gofka.system.process.Broker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/**
 * Connections to one broker that repeat a prepared produce request, with {@code acks=all} and
 * without idempotence; each has one in flight. Unlike Kafka's producer, they cost the machine
 * little, and the size of their requests is exact.
 */
final class WireProducers implements AutoCloseable {
  static final int RECORD_BYTES = 1_024;

  private static final String TOPIC = "requests";
  private static final int TIMEOUT_MS = 60_000;
  private static final RequestHeader HEADER =
      new RequestHeader(ApiKeys.PRODUCE, (short) 11, "bench", 1);

  private final Broker broker;
  private final int recordsPerRequest;
  private final List<byte[]> frames = new ArrayList<>();
  private final List<Socket> sockets = new ArrayList<>();
  private long acknowledged;

  /** Creates the topic; its partitions share the connections. */
  WireProducers(Broker broker, int recordsPerRequest) throws Exception {
    this.broker = broker;
    this.recordsPerRequest = recordsPerRequest;
    new Load(broker.bootstrap()).createTopic(TOPIC);
    for (int partition = 0; partition < Load.PARTITIONS; partition++) {
      frames.add(frame(partition));
    }
  }

  private byte[] frame(int partition) {
    var records = new SimpleRecord[recordsPerRequest];
    Arrays.fill(records, new SimpleRecord(System.currentTimeMillis(), new byte[RECORD_BYTES]));
    var batch = new PartitionProduceData().setIndex(partition);
    batch.setRecords(MemoryRecords.withRecords(Compression.NONE, records));
    var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(TIMEOUT_MS);
    request.topicData().add(new TopicProduceData().setName(TOPIC).setPartitionData(List.of(batch)));
    ByteBuffer bytes =
        RequestUtils.serialize(HEADER.data(), HEADER.headerVersion(), request, HEADER.apiVersion());
    int size = bytes.remaining();
    return ByteBuffer.allocate(Integer.BYTES + size).putInt(size).put(bytes).array();
  }

  /** Opens them one after the other, each with a first request. */
  void open(int connections) throws IOException {
    for (int i = 0; i < connections; i++) {
      var socket = new Socket(InetAddress.getLoopbackAddress(), broker.port());
      sockets.add(socket);
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(TIMEOUT_MS);
      write(sockets.size() - 1);
      awaitAnswer(sockets.size() - 1);
    }
  }

  /** Returns when each connection has had so many requests acknowledged. */
  void send(int requestsEach) throws IOException {
    for (int turn = 0; turn <= requestsEach; turn++) {
      for (int connection = 0; connection < sockets.size(); connection++) {
        if (turn > 0) {
          awaitAnswer(connection);
        }
        if (turn < requestsEach) {
          write(connection);
        }
      }
    }
  }

  private void write(int connection) throws IOException {
    sockets.get(connection).getOutputStream().write(frames.get(connection % frames.size()));
  }

  private void awaitAnswer(int connection) throws IOException {
    ByteBuffer answer = WireClient.readFrame(sockets.get(connection));
    AbstractResponse.parseResponse(answer, HEADER)
        .errorCounts()
        .keySet()
        .forEach(Errors::maybeThrow);
    acknowledged += recordsPerRequest;
  }

  /** Fails unless the topic has as many records as were acknowledged. */
  void checkTopic() throws Exception {
    new Load(broker.bootstrap()).checkStored(TOPIC, acknowledged);
  }

  @Override
  public void close() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
