package io.gofka.system.cli;

import static io.gofka.support.Hang.LIMIT;

import io.gofka.client.Gofka;
import io.gofka.client.Position;
import io.gofka.client.Topic;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.TransactionState;

/** The transactional producer, the share group and the Streams application of a demo. */
final class DemoShop {

  private DemoShop() {}

  /** Only what each does after this call counts. */
  static void awaitProgress(String bootstrap) throws Exception {
    try (Gofka kafka = Gofka.connect(bootstrap);
        Admin admin = KafkaClients.admin(bootstrap)) {
      Await.until(
          "the warehouse has an open transaction",
          () ->
              KafkaClients.get(admin.describeTransactions(List.of("warehouse")).all())
                      .get("warehouse")
                      .state()
                  == TransactionState.ONGOING);
      Await.until("the couriers have parcels", () -> delivered(admin) > 0);
      long before = delivered(admin);
      Await.until("the couriers deliver further parcels", () -> delivered(admin) > before);
      Await.until(
          "a window closes, and is joined with the stock",
          () -> {
            var next = kafka.read(Topic.ofStrings("sales"), Position.latest()).toUni();
            JsonObject sold = new JsonObject(next.await().atMost(LIMIT).value());
            return sold.getLong("ordered") > 0 && sold.getLong("inStock") != null;
          });
    }
  }

  /** They get only committed parcels. */
  private static long delivered(Admin admin) throws Exception {
    var asked = admin.listShareGroupOffsets(Map.of("couriers", new ListShareGroupOffsetsSpec()));
    return KafkaClients.get(asked.partitionsToOffsetInfo("couriers")).values().stream()
        .filter(Objects::nonNull)
        .mapToLong(partition -> partition.startOffset())
        .sum();
  }
}
