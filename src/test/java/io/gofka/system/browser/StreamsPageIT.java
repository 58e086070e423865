package io.gofka.system.browser;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.Topic;
import io.gofka.streams.Aggregate;
import io.gofka.streams.RunningStreams;
import io.gofka.streams.Streams;
import io.gofka.streams.Windows;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The group's page of an application of Gofka Streams. */
class StreamsPageIT {
  private static final Topic<String, String> ORDERS = Topic.ofStrings("orders");

  @RegisterExtension
  static final BrokerFixture NODE = new BrokerFixture(BrokerSettings.named("streams-page"));

  @RegisterExtension static final Browser BROWSER = new Browser();

  @Test
  void graphIsDrawnAndAStuckTaskIsNamedAsHoldingTimeBack() {
    Streams app = Streams.named("shop");
    app.stream(ORDERS)
        .grace(Duration.ZERO)
        .keyBy("by-customer", Long::valueOf, Codec.int64())
        .aggregate("hourly", Windows.tumbling(Duration.ofHours(1)), Aggregate.count());
    try (Gofka kafka = Gofka.connect(NODE.bootstrap())) {
      kafka.admin().ensureTopic(ORDERS.name(), 1).await().atMost(LIMIT);
      kafka.send(ORDERS.record("o-1", "<b>7</b>")).await().atMost(LIMIT);
      RunningStreams running = app.on(kafka).start();
      BROWSER.open(Browser.pageOf(NODE.broker()) + "/groups/shop");
      BROWSER.see("orders-0 holds time back, also for by-customer: it is stuck.");
      BROWSER.see("Time stands still in shop.");
      BROWSER.see("<b>7</b>");
      assertEquals(
          "orders, grace, keyBy, by-customer, aggregate",
          BROWSER.run(
              """
              const left = one => one.getBoundingClientRect().left;
              return [...document.querySelectorAll('.operators b')]
                .sort((a, b) => left(a) - left(b)).map(one => one.textContent).join(', ');
              """));

      running.close();
      BROWSER.seeNot("holds time back");
    }
  }
}
