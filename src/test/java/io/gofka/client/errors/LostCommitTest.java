package io.gofka.client.errors;

import static io.gofka.client.Position.earliest;
import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Gofka;
import io.gofka.client.KafkaRecord;
import io.gofka.client.Topic;
import io.gofka.common.HostPort;
import io.gofka.protocol.ApiKey;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.gofka.system.process.Ports;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A transactional consumer that gets no answer to its commit asks the group how it has ended. */
@InLongRuns
class LostCommitTest {
  private static final Topic<String, String> ORDERS = Topic.ofStrings("orders");
  private static final Topic<String, String> BILLS = Topic.ofStrings("bills");

  private final Vertx vertx = Vertx.vertx();
  private final AtomicBoolean hasSent = new AtomicBoolean();
  private final AtomicBoolean hasLostCommit = new AtomicBoolean();
  private final AtomicBoolean hasAskedGroup = new AtomicBoolean();
  @RegisterExtension final TestNode node = new TestNode().startedByTest();
  private ErrorProxy proxy;
  private Gofka kafka;
  private Gofka impatient;

  @BeforeEach
  void start() throws Exception {
    int own = Ports.free();
    int port = Ports.free();
    node.with("kafka.listeners", "PLAINTEXT://127.0.0.1:" + own)
        .with("kafka.advertised.listeners", "PLAINTEXT://127.0.0.1:" + port)
        .with("kafka.group.initial.rebalance.delay.ms", 0)
        .with("kafka.offsets.topic.num.partitions", 1)
        .with("kafka.transaction.state.log.num.partitions", 1)
        .start();
    proxy = new ErrorProxy(vertx, port, new HostPort("127.0.0.1", own));
    kafka = Gofka.connect("127.0.0.1:" + port);
    impatient =
        Gofka.builder("127.0.0.1:" + port)
            .properties(Map.of("delivery.timeout.ms", 2_000))
            .connect();
    kafka.admin().ensureTopic("orders", 1).await().atMost(LIMIT);
    kafka.admin().ensureTopic("bills", 1).await().atMost(LIMIT);
  }

  @AfterEach
  void stop() {
    impatient.close();
    kafka.close();
    vertx.close().await();
  }

  /** Every EndTxn from the first bill on. */
  private boolean isLost(ApiKey key) {
    if (key == ApiKey.OFFSET_FETCH && hasLostCommit.get()) {
      hasAskedGroup.set(true);
    }
    if (key == ApiKey.END_TXN && hasSent.get()) {
      hasLostCommit.set(true);
      return true;
    }
    return false;
  }

  private void billUntilTheGroupIsAsked() {
    kafka.send(ORDERS.record("first")).await().atMost(LIMIT);
    impatient
        .consume(ORDERS)
        .group("billing", earliest())
        .instanceId("one")
        .startTransactional(
            (record, tx) -> tx.send(BILLS.record(record.value())).invoke(() -> hasSent.set(true)));
    Await.until("the consumer asks for its offsets", hasAskedGroup::get);
  }

  private void assertEachOrderIsBilledOnce() {
    kafka.send(ORDERS.record("second")).await().atMost(LIMIT);
    assertEquals(
        List.of("first", "second"),
        kafka
            .read(BILLS, earliest())
            .map(KafkaRecord::value)
            .select()
            .first(2)
            .collect()
            .asList()
            .await()
            .atMost(LIMIT));
  }

  @Test
  void recordsOfACommitWhoseAnswerWasLostAreNotHandledAgain() {
    proxy.losesResponse = this::isLost;
    billUntilTheGroupIsAsked();
    proxy.losesResponse = key -> false;

    assertEachOrderIsBilledOnce();
  }

  @Test
  void recordsOfACommitThatWasLostAndThenFencedAreHandledAgain() {
    proxy.losesRequest = this::isLost;
    billUntilTheGroupIsAsked();
    kafka.transaction("billing-one", tx -> Uni.createFrom().voidItem()).await().atMost(LIMIT);
    proxy.losesRequest = key -> false;

    assertEachOrderIsBilledOnce();
  }
}
