package io.gofka.system;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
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
  private static final int TIMEOUT_MS = 60_000;
  private static final int PRODUCE_VERSION = 11;

  private final Socket socket;
  private final DataInputStream in;
  private final DataOutputStream out;
  private int lastCorrelationId;

  public WireClient(String bootstrap) throws IOException {
    int colon = bootstrap.lastIndexOf(':');
    this.socket =
        new Socket(bootstrap.substring(0, colon), Integer.parseInt(bootstrap.substring(colon + 1)));
    socket.setSoTimeout(TIMEOUT_MS);
    socket.setTcpNoDelay(true);
    this.in = new DataInputStream(socket.getInputStream());
    this.out = new DataOutputStream(socket.getOutputStream());
  }

  /**
   * @throws EOFException when the broker closes the connection instead of an answer
   */
  public <R> R ask(ApiMessage request, int version, Class<R> answer) throws IOException {
    RequestHeader header =
        new RequestHeader(
            ApiKeys.forId(request.apiKey()), (short) version, "wire-client", ++lastCorrelationId);
    ByteBuffer bytes =
        RequestUtils.serialize(header.data(), header.headerVersion(), request, (short) version);
    out.writeInt(bytes.remaining());
    out.write(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
    out.flush();
    ByteBuffer response = ByteBuffer.wrap(in.readNBytes(in.readInt()));
    return answer.cast(AbstractResponse.parseResponse(response, header).data());
  }

  /** Sends the batches as they are, and waits for all replicas that are in sync. */
  PartitionProduceResponse produce(TopicPartition to, MemoryRecords records) throws IOException {
    var batches = new PartitionProduceData().setIndex(to.partition()).setRecords(records);
    var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(TIMEOUT_MS);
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
