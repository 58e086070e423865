package io.gofka.broker.network;

import static java.util.Collections.nCopies;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.protocol.message.FetchResponse;
import io.gofka.protocol.message.HeartbeatResponse;
import io.gofka.protocol.message.MetadataResponse;
import io.gofka.protocol.message.ProduceResponse;
import io.gofka.protocol.message.ProduceResponse.PartitionProduceResponse;
import io.gofka.protocol.message.ProduceResponse.TopicProduceResponse;
import java.util.AbstractList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ResponseErrorsTest {
  private static ProduceResponse produced(int... errors) {
    TopicProduceResponse topic = new TopicProduceResponse().name("orders");
    for (int error : errors) {
      topic.partitionResponses().add(new PartitionProduceResponse().errorCode((short) error));
    }
    return new ProduceResponse().responses(List.of(topic));
  }

  @Test
  void errorIsFoundAtTheTopAndInLists() {
    assertTrue(ResponseErrors.isIn(new HeartbeatResponse().errorCode((short) 27)));
    assertTrue(ResponseErrors.isIn(produced(0, 0, 6)));
    assertFalse(ResponseErrors.isIn(new HeartbeatResponse()));
    assertFalse(ResponseErrors.isIn(produced(0, 0)));
    assertFalse(ResponseErrors.isIn(new FetchResponse()));
    assertFalse(ResponseErrors.isIn(new MetadataResponse()));
  }

  /** It runs on the loop that serves clients. */
  @Test
  void onlyAPartOfALargeResponseIsLookedAt() {
    AtomicInteger looks = new AtomicInteger();
    List<PartitionProduceResponse> partitions =
        new AbstractList<>() {
          @Override
          public PartitionProduceResponse get(int index) {
            looks.incrementAndGet();
            return new PartitionProduceResponse();
          }

          @Override
          public int size() {
            return 1_000;
          }
        };
    TopicProduceResponse topic = new TopicProduceResponse().partitionResponses(partitions);
    assertFalse(ResponseErrors.isIn(new ProduceResponse().responses(nCopies(1_000, topic))));
    assertTrue(looks.get() <= 1_000, looks + " partitions");
  }
}
