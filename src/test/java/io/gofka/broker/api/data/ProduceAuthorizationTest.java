package io.gofka.broker.api.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.broker.api.NoValidation;
import io.gofka.broker.api.RefusingAuthorizer;
import io.gofka.broker.api.ScriptedCluster;
import io.gofka.common.ErrorCode;
import io.gofka.common.Payload;
import io.gofka.log.Batches;
import io.gofka.protocol.message.ProduceRequest;
import io.gofka.protocol.message.ProduceResponse;
import io.netty.buffer.ByteBuf;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ProduceAuthorizationTest {
  private final ScriptedCluster cluster = new ScriptedCluster();

  @AfterEach
  void close() throws Exception {
    cluster.close();
  }

  @Test
  void transactionalIdIsCheckedFirstIfAnyBatchIsTransactional() throws Exception {
    assertEquals(
        ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
        sendWithoutRights(Batches.plain(1, "a"), Batches.transactional(7, 0, 0, 1, "b")));
    assertEquals(
        ErrorCode.TOPIC_AUTHORIZATION_FAILED, sendWithoutRights(Batches.produced(7, 0, 0, 1, "a")));
  }

  private ErrorCode sendWithoutRights(ByteBuf... batches) throws Exception {
    var topic = new ProduceRequest.TopicProduceData().name("resting");
    for (int index = 0; index < batches.length; index++) {
      topic
          .partitionData()
          .add(
              new ProduceRequest.PartitionProduceData()
                  .index(index)
                  .records(Payload.of(batches[index])));
    }
    var request =
        new ProduceRequest().transactionalId("t").acks((short) -1).topicData(List.of(topic));
    var handler =
        new ProduceHandler(
            cluster.context.withAuthorizer(new RefusingAuthorizer(any -> true)),
            new NoValidation());
    return ErrorCode.of(
        cluster
            .ask(handler, request, 12, ProduceResponse::read)
            .responses()
            .get(0)
            .partitionResponses()
            .get(0)
            .errorCode());
  }
}
