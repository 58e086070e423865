package io.gofka.support;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.protocol.ApiKey;
import io.gofka.protocol.MessageReader;
import io.gofka.protocol.Wire;
import io.gofka.protocol.message.ResponseHeader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/** One connection that sends any request in any version, where Kafka's clients choose for you. */
public final class WireClient implements AutoCloseable {
  private static final int PRODUCE_VERSION = 11;

  private final Socket socket;
  private int lastCorrelationId;

  public WireClient(String bootstrap) throws IOException {
    int colon = bootstrap.lastIndexOf(':');
    this.socket =
        new Socket(bootstrap.substring(0, colon), Integer.parseInt(bootstrap.substring(colon + 1)));
    socket.setSoTimeout(Hang.LIMIT_MS);
    socket.setTcpNoDelay(true);
  }

  /** Uses a socket that the test has set up, such as a socket with TLS. */
  public WireClient(Socket socket) {
    this.socket = socket;
  }

  /**
   * @throws EOFException when the broker closes the connection instead of an answer
   */
  public <R> R ask(ApiMessage request, int version, Class<R> answer) throws IOException {
    return answer.cast(receive(send(request, version)));
  }

  /** Sends a request without waiting, and returns the header for {@link #receive}. */
  public RequestHeader send(ApiMessage request, int version) throws IOException {
    RequestHeader header =
        new RequestHeader(
            ApiKeys.forId(request.apiKey()), (short) version, "wire-client", ++lastCorrelationId);
    ByteBuffer bytes =
        RequestUtils.serialize(header.data(), header.headerVersion(), request, (short) version);
    writeFrame(bytes);
    return header;
  }

  /** Whether an answer has begun to arrive. */
  public boolean hasAnswer() throws IOException {
    return socket.getInputStream().available() > 0;
  }

  /** Waits for the answer to the oldest open request. */
  public ApiMessage receive(RequestHeader request) throws IOException {
    return AbstractResponse.parseResponse(readFrame(socket), request).data();
  }

  /** Asks with Gofka's message classes, which also have the APIs that Kafka lacks. */
  public <R extends io.gofka.protocol.ApiMessage> R ask(
      io.gofka.protocol.ApiMessage request, short version, MessageReader<R> answer)
      throws IOException {
    ApiKey api = ApiKey.of(request.apiKey()).orElseThrow();
    var header =
        new io.gofka.protocol.message.RequestHeader()
            .requestApiKey(api.id())
            .requestApiVersion(version)
            .correlationId(++lastCorrelationId)
            .clientId("wire-client");
    var heap = new UnpooledByteBufAllocator(false);
    ByteBuf bytes =
        Unpooled.wrappedBuffer(
            Wire.toByteBuf(heap, header, api.requestHeaderVersion(version)),
            Wire.toByteBuf(heap, request, version));
    try {
      ByteBuf response = Unpooled.wrappedBuffer(exchange(bytes.nioBuffer()));
      assertEquals(
          lastCorrelationId,
          ResponseHeader.read(response, api.responseHeaderVersion(version)).correlationId());
      return Wire.readFully(response, version, answer);
    } finally {
      bytes.release();
    }
  }

  /** Asks in version 0, which every listener answers, also before a login. */
  public ApiVersionsResponseData apiVersions() throws IOException {
    return ask(new ApiVersionsRequestData(), 0, ApiVersionsResponseData.class);
  }

  private ByteBuffer exchange(ByteBuffer request) throws IOException {
    writeFrame(request);
    return readFrame(socket);
  }

  private void writeFrame(ByteBuffer request) throws IOException {
    ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + request.remaining());
    socket.getOutputStream().write(frame.putInt(request.remaining()).put(request).array());
  }

  /**
   * Reads the next response, from its correlation id on, for tests that write their own bytes.
   *
   * @throws EOFException when the connection ends before the response does
   */
  public static ByteBuffer readFrame(Socket socket) throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    byte[] frame = new byte[in.readInt()];
    in.readFully(frame);
    return ByteBuffer.wrap(frame);
  }

  /** Sends the batches as they are, and waits for all replicas that are in sync. */
  public PartitionProduceResponse produce(TopicPartition to, MemoryRecords records)
      throws IOException {
    return produce(to, records, new ProduceRequestData());
  }

  /** The same in a request that has other fields already, such as a transactional id. */
  public PartitionProduceResponse produce(
      TopicPartition to, MemoryRecords records, ProduceRequestData request) throws IOException {
    var batches = new PartitionProduceData().setIndex(to.partition()).setRecords(records);
    request.setAcks((short) -1).setTimeoutMs(Hang.LIMIT_MS);
    request
        .topicData()
        .add(new TopicProduceData().setName(to.topic()).setPartitionData(List.of(batches)));
    var response = ask(request, PRODUCE_VERSION, ProduceResponseData.class);
    return response.responses().iterator().next().partitionResponses().get(0);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
