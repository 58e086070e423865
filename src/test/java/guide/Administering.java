package guide;

import static io.gofka.client.Position.*;

import io.gofka.client.*;
import java.time.Duration;

class Administering extends Shop {
  static void administer(Gofka kafka, Pager pager) {
    Admin admin = kafka.admin();
    admin
        .ensureTopic(NewTopic.of("orders", 6).replicas(3).retention(Duration.ofDays(30)))
        .await()
        .indefinitely();

    GroupLag lag = admin.lag("billing").await().indefinitely();
    if (lag.time().toMinutes() > 5) pager.call("billing is " + lag.records() + " records behind");

    OffsetReset reset =
        admin.planReset("billing", "orders", ago(Duration.ofHours(2))).await().indefinitely();
    System.out.println(
        reset); // billing reads up to 12,480 records of orders again, from 2026-01-01T09:14Z
    reset.apply().await().indefinitely();
  }
}
