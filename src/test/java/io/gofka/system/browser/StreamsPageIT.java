package io.gofka.system.browser;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.client.Gofka;
import io.gofka.client.Topic;
import io.gofka.streams.Aggregate;
import io.gofka.streams.RunningStreams;
import io.gofka.streams.Streams;
import io.gofka.streams.Windows;
import io.gofka.support.InLongRuns;
import io.gofka.system.clients.StreamsApplication;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.TestFolders;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The group's page of an application of Gofka Streams or Kafka Streams. */
@InLongRuns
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

  @Test
  void stoppedApplicationShowsItsCauseAndItsDroppedRecords() {
    Topic<String, String> visits = Topic.ofStrings("visits");
    Streams app = Streams.named("site").idleAfter(Duration.ofDays(36_500));
    app.onFailure(FailurePolicy.deadLetter("visits.dead").retries(0));
    app.stream(visits)
        .grace(Duration.ofSeconds(5))
        .aggregate("hourly", Windows.tumbling(Duration.ofHours(1)), Aggregate.count());
    Instant hour = Instant.parse("2020-01-01T10:00:00Z");
    try (Gofka kafka = Gofka.connect(NODE.bootstrap())) {
      kafka.admin().ensureTopic(visits.name(), 1).await().atMost(LIMIT);
      kafka.send(visits.record("ann", "/").timestamp(hour.plusSeconds(200))).await().atMost(LIMIT);
      kafka.send(visits.record("bob", "/").timestamp(hour.minusSeconds(1))).await().atMost(LIMIT);
      kafka.admin().ensureTopic("visits.dead", 1).await().atMost(LIMIT);
      kafka.send(visits.record(null, "/").timestamp(hour)).await().atMost(LIMIT);
      kafka.send(visits.tombstone("ann").timestamp(hour)).await().atMost(LIMIT);
      RunningStreams running = app.on(kafka).start();
      Await.until(
          "all is read",
          () -> running.status().tasks().stream().anyMatch(task -> task.processed() == 4));
      running.close();
      Streams changed = Streams.named("site");
      changed.stream(visits).aggregate("hourly", Aggregate.count());
      changed.on(kafka).start().closed().onFailure().recoverWithNull().await().atMost(LIMIT);
    }

    BROWSER.open(Browser.pageOf(NODE.broker()) + "/groups/site");

    BROWSER.see("site: no instance runs");
    BROWSER.see("ago: This version of site can't use the state");
    BROWSER.see("Dropped records");
    assertEquals(
        "visits|–|1|–|–, aggregate hourly|1|–|1|4m",
        BROWSER.run(
            """
            return [...document.querySelectorAll('.dropped tbody tr')]
              .map(row => [...row.cells].slice(0, 5).map(cell => cell.textContent).join('|')).join(', ');
            """));
  }

  @Test
  void applicationOfKafkaStreamsIsDrawn() throws Exception {
    try (Gofka kafka = Gofka.connect(NODE.bootstrap())) {
      for (String topic : List.of("lines", "orders", "payments")) {
        kafka.admin().ensureTopic(topic, topic.equals("lines") ? 3 : 1).await().atMost(LIMIT);
      }
    }
    var settings = new Properties();
    settings.put("bootstrap.servers", NODE.bootstrap());
    settings.put("application.id", "words");
    settings.put("group.protocol", "streams");
    settings.put("state.dir", TestFolders.create("streams-state").toString());
    settings.put("dsl.store.suppliers.class", InMemoryDslStoreSuppliers.class);
    try (var application = StreamsApplication.create(settings)) {
      application.start();
      BROWSER.open(Browser.pageOf(NODE.broker()) + "/groups/words");
      BROWSER.see("words: Kafka Streams on 1 instance");
      BROWSER.see("Subtopology 1");
      BROWSER.seeNot("0 tasks");
      assertEquals(
          "3 tasks, words-words-repartition, aggregate, tostream, mapvalues, foreach, to",
          BROWSER.run(
              """
              const box = document.querySelectorAll('.subtopology')[1];
              return [...box.querySelectorAll('header span, b')].map(one => one.textContent).join(', ').normalize('NFKC');
              """));
    }
  }
}
