package io.gofka.client.send;

import static io.gofka.support.Hang.LIMIT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.NewRecord;
import io.gofka.client.Topic;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.ClientSettings;
import io.gofka.client.connection.ClientThreads;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.ScriptedCluster;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.record.compression.Compression;
import io.gofka.support.Hang;
import io.gofka.support.TestLoop;
import io.gofka.system.process.Await;
import io.smallrye.mutiny.Multi;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * What keeps client and node busy at the same time, and the calls that a stream of records costs.
 */
class PipelineBudgetTest {
  private static final Topic<byte[], byte[]> ORDERS =
      Topic.of("orders", Codec.bytes(), Codec.bytes());

  private final Vertx ofNode = Vertx.vertx();
  private final Vertx ofClient = ClientThreads.ownVertx();
  private final ClientLoop loop = new ClientLoop(ofClient, ofClient.getOrCreateContext());
  private final StoringNodes stored = new StoringNodes();
  private ScriptedCluster nodes;
  private Producer producer;

  @BeforeEach
  void start() throws Exception {
    nodes = new ScriptedCluster(ofNode, 1, stored);
    nodes.create("orders", 1);
    stored.name(nodes.topicId("orders"), "orders");
    var patient = new ClientSettings("gofka", Hang.NEVER_MS, Hang.NEVER_MS, 5, 1_000, 100 << 20);
    producer =
        new Producer(
            new Cluster(loop, nodes.addresses(), patient),
            new SendSettings(0, 1 << 17, 32 << 20, 1 << 20, Hang.NEVER_MS, Compression.NONE));
  }

  @AfterEach
  void stop() throws Exception {
    TestLoop.await(Future.join(ofClient.close(), ofNode.close()));
  }

  @Test
  void nextRequestLeavesBeforeASubscriberGetsItsAnswer() throws Exception {
    stored.silent = true;
    var first =
        producer
            .send(ORDERS.record(new byte[1]))
            .invoke(() -> Await.until("the next request has come", () -> produceRequests() == 2))
            .subscribeAsCompletionStage();
    Await.until("the first request has come", () -> !stored.unanswered.isEmpty());
    producer.sendAndForget(ORDERS.record(new byte[1])); // Waits for the producer's first answer.
    TestLoop.await(loop.call(Future::succeededFuture));
    assertEquals(1, produceRequests());

    stored.speak();

    assertEquals(0, first.join().offset());
  }

  private int produceRequests() {
    return nodes.received(ApiKey.PRODUCE).size();
  }

  @Test
  void longStreamIsAskedForManyRecordsAtOnceAndMayReuseItsArray() {
    int count = 2 * StreamedSends.MAX_AHEAD;
    List<String> values = IntStream.range(count, 2 * count).mapToObj(Integer::toString).toList();
    byte[] reused = new byte[values.get(0).length()];
    var requests = new AtomicInteger();
    Multi<NewRecord> records =
        Multi.createFrom()
            .iterable(values)
            .onRequest()
            .invoke(requests::incrementAndGet)
            .invoke(value -> System.arraycopy(value.getBytes(UTF_8), 0, reused, 0, reused.length))
            .map(value -> ORDERS.record(reused));

    producer.sendAll(records).onItem().ignoreAsUni().await().atMost(LIMIT);

    assertEquals(values, stored.values("orders", 0));
    assertTrue(requests.get() <= count / 100, requests + " requests to the stream");
  }
}
