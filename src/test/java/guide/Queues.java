package guide;

import io.gofka.client.FailurePolicy;
import io.gofka.client.Gofka;
import io.smallrye.mutiny.Multi;

class Queues extends Shop {
  static void charge(Gofka kafka, Payments payments) {
    kafka
        .consume(ORDERS)
        .queue("charging")
        .concurrency(64)
        .onFailure(FailurePolicy.deadLetter("orders.dead").noRetriesFor(InvalidOrder.class))
        .start(record -> payments.charge(record.value()));
  }

  static Multi<?> byHand(Gofka kafka, Payments payments) {
    Multi<Void> charged =
        kafka.consume(ORDERS).queue("charging").stream()
            .onItem()
            .transformToUniAndConcatenate(
                delivery ->
                    payments
                        .charge(delivery.item().value())
                        .invoke(delivery::ack)
                        .onFailure()
                        .invoke(delivery.deliveryCount() < 3 ? delivery::release : delivery::reject)
                        .onFailure()
                        .recoverWithNull());
    return charged;
  }
}
