package guide;

import static io.gofka.client.Position.earliest;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Gofka;
import io.gofka.testing.GofkaCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class TestingTest extends Shop {
  private static void startBilling(Gofka kafka) {
    kafka
        .consume(ORDERS)
        .group("billing", earliest())
        .start(
            record ->
                kafka.send(
                    BILLS.record(record.key(), new Bill(record.key(), record.value().cents()))));
  }

  @Test
  void eachOrderIsBilled() {
    try (var cluster = GofkaCluster.start("orders", "bills");
        var kafka = Gofka.connect(cluster.bootstrap())) {
      startBilling(kafka);
      kafka.send(ORDERS.record("o-1", new Order("o-1", "ann", 950))).await().indefinitely();
      var bill = kafka.read(BILLS, earliest()).toUni().await().atMost(Duration.ofSeconds(20));
      assertEquals(950, bill.value().cents());
    }
  }

  @Test
  void leaderIsKilled() {
    var builder = GofkaCluster.builder().nodes(3).topic("orders", 6);
    try (var cluster = builder.start()) {
      int leader = cluster.leader("orders", 0);
      cluster.kill(leader); // as kill -9
      cluster.send("orders", "o-1", "two books");
      cluster.restart(leader);
      cluster.awaitReplicated();

      cluster.advance(Duration.ofDays(8)); // longer than records are kept
      assertEquals(0, cluster.records("orders").size());
    }
  }
}
