package io.gofka.client.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.LargeBuffers;
import io.gofka.common.Payload;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.ProduceRequest;
import io.gofka.protocol.message.ProduceRequest.PartitionProduceData;
import io.gofka.protocol.message.ProduceRequest.TopicProduceData;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;

/** The socket copies a frame unless all its parts are direct. */
class RequestFrameBudgetTest {
  private static final int BYTES = 100_000;

  private static ByteBuf frame(ByteBuf records) {
    var topic = new TopicProduceData().name("t");
    topic.partitionData().add(new PartitionProduceData().records(Payload.of(records)));
    var request = new ProduceRequest();
    request.topicData().add(topic);
    return new PendingRequest(ApiKey.PRODUCE, (short) 12, 1, request, 1_000).frame("client");
  }

  @Test
  void frameWithDirectRecordsIsDirectAndOwnsThem() {
    ByteBuf records = LargeBuffers.direct(BYTES).writeZero(BYTES);

    ByteBuf frame = frame(records);

    assertTrue(frame.isDirect());
    assertEquals(frame(Unpooled.wrappedBuffer(new byte[BYTES])), frame);
    assertEquals(1, records.refCnt());
    frame.release();
    assertEquals(0, records.refCnt());
  }
}
