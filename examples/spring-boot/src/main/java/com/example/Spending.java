package com.example;

import static io.gofka.streams.Aggregate.sum;

import io.gofka.client.Gofka;
import io.gofka.streams.RunningStreams;
import io.gofka.streams.Streams;
import io.gofka.streams.Table;
import io.smallrye.mutiny.Uni;
import org.springframework.stereotype.Component;

/** A Streams application that sums each customer's orders. */
@Component
class Spending {
  private final Table<String, Long> spent;
  private final RunningStreams running;

  Spending(Gofka kafka) {
    Streams app = Streams.named("spending");
    spent = app.stream(Order.TOPIC).aggregate("spent", sum(Order::cents));
    running = app.on(kafka).start();
  }

  Uni<Long> of(String customer) {
    return running.get(spent, customer).map(cents -> cents.orElse(0L));
  }
}
