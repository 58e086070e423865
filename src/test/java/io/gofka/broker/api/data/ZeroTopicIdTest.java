package io.gofka.broker.api.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.NoValidation;
import io.gofka.broker.api.RefusingAuthorizer;
import io.gofka.broker.api.ScriptedCluster;
import io.gofka.common.ErrorCode;
import io.gofka.common.Payload;
import io.gofka.common.Uuids;
import io.gofka.log.Batches;
import io.gofka.protocol.message.FetchRequest;
import io.gofka.protocol.message.FetchResponse;
import io.gofka.protocol.message.ProduceRequest;
import io.gofka.protocol.message.ProduceResponse;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A topic id of zeros is an unknown id, also for a client without rights. */
class ZeroTopicIdTest {
  private static final int FIRST_VERSION_WITH_TOPIC_IDS = 13;

  private final ScriptedCluster cluster = new ScriptedCluster();
  private final BrokerContext broker =
      cluster.context.withAuthorizer(new RefusingAuthorizer(any -> true));

  @AfterEach
  void close() throws Exception {
    cluster.close();
  }

  @Test
  void produceAnswersUnknownTopicId() throws Exception {
    var batch = Payload.of(Batches.plain(1, "a"));
    var topic = new ProduceRequest.TopicProduceData().topicId(Uuids.ZERO);
    topic.partitionData().add(new ProduceRequest.PartitionProduceData().records(batch));
    var request = new ProduceRequest().acks((short) -1).topicData(List.of(topic));
    var handler = new ProduceHandler(broker, new NoValidation());

    var response =
        cluster.ask(handler, request, FIRST_VERSION_WITH_TOPIC_IDS, ProduceResponse::read);

    assertEquals(
        ErrorCode.UNKNOWN_TOPIC_ID,
        ErrorCode.of(response.responses().get(0).partitionResponses().get(0).errorCode()));
  }

  @Test
  void fetchAnswersUnknownTopicId() throws Exception {
    var topic = new FetchRequest.FetchTopic().topicId(Uuids.ZERO);
    topic.partitions().add(new FetchRequest.FetchPartition().partitionMaxBytes(1000));
    var request = new FetchRequest().maxBytes(1000).sessionEpoch(-1).topics(List.of(topic));
    var handler = new FetchHandler(broker, 1000, 1, 1 << 20, ReplicaSelector.LEADER);

    var response = cluster.ask(handler, request, FIRST_VERSION_WITH_TOPIC_IDS, FetchResponse::read);

    assertEquals(
        ErrorCode.UNKNOWN_TOPIC_ID,
        ErrorCode.of(response.responses().get(0).partitions().get(0).errorCode()));
  }
}
