package io.gofka.broker.api.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.broker.api.AdminBroker;
import io.gofka.broker.api.NoValidation;
import io.gofka.broker.api.topic.CreateTopicsHandler;
import io.gofka.common.ErrorCode;
import io.gofka.common.Payload;
import io.gofka.log.Batches;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.gofka.protocol.message.CreateTopicsResponse;
import io.gofka.protocol.message.ProduceRequest;
import io.gofka.protocol.message.ProduceResponse;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A producer has heard of a new topic from another broker, before its leader knows it. */
class EarlyBatchesTest {
  /** Behind the handler is no shard. */
  private static final ErrorCode PASSED_ON = ErrorCode.COORDINATOR_NOT_AVAILABLE;

  @TempDir Path directory;

  private AdminBroker broker;
  private ProduceHandler handler;
  private volatile long nowMs;

  @BeforeEach
  void start() throws Exception {
    broker = new AdminBroker(directory, Map.of());
    handler = new ProduceHandler(broker.context, new NoValidation(), () -> nowMs);
  }

  @AfterEach
  void close() throws Exception {
    broker.close();
  }

  @Test
  void batchesInFlightBehindTheRefusedOneWaitForIt() throws Exception {
    assertEquals(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, send(7, 0));
    createTopic();

    assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, send(7, 1));
    assertEquals(ErrorCode.NOT_LEADER_OR_FOLLOWER, send(7, 2));
    assertEquals(PASSED_ON, send(8, 1), "another producer");
    assertEquals(PASSED_ON, send(7, 0));
    assertEquals(PASSED_ON, send(7, 1));
  }

  @Test
  void producerThatHasGoneOnAtAnotherBrokerIsNotHeldUpLater() throws Exception {
    assertEquals(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, send(7, 0));
    createTopic();
    nowMs = ProduceHandler.EARLY_KEPT_MS + 1;

    assertEquals(PASSED_ON, send(7, 500));
  }

  private void createTopic() throws Exception {
    CreateTopicsRequest request = new CreateTopicsRequest();
    request
        .topics()
        .add(new CreatableTopic().name("t").numPartitions(1).replicationFactor((short) 1));
    broker.ask(new CreateTopicsHandler(broker.context), request, 7, CreateTopicsResponse::read);
  }

  private ErrorCode send(int producerId, int sequence) throws Exception {
    var records = Payload.of(Batches.produced(producerId, 0, sequence, 1, "value"));
    var topic = new ProduceRequest.TopicProduceData().name("t");
    topic.partitionData().add(new ProduceRequest.PartitionProduceData().records(records));
    ProduceRequest request = new ProduceRequest().acks((short) -1).timeoutMs(1000);
    request.topicData().add(topic);
    var answer = broker.ask(handler, request, 12, ProduceResponse::read).responses().get(0);
    return ErrorCode.of(answer.partitionResponses().get(0).errorCode());
  }
}
