package io.gofka.streams.topology;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Topic;
import io.gofka.streams.Aggregate;
import io.gofka.streams.Streams;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class JoinPlanTest {
  @Test
  @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void planningDoesNotFollowEachWayThroughForksThatAreMergedAgain() {
    Streams app = Streams.named("app");
    var stream = app.stream(Topic.ofStrings("in"));
    var counts = stream.repartition("moved").aggregate("n", Aggregate.count());
    for (int fork = 0; fork < 50; fork++) {
      stream = stream.filter(String::isEmpty).merge(stream.filter(value -> !value.isEmpty()));
    }
    stream.join(counts, (value, count) -> value).to(Topic.ofStrings("out"));

    assertEquals(1, Description.of(app).finish().joins().delayed().size());
  }
}
