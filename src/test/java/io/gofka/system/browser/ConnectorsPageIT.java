package io.gofka.system.browser;

import static io.gofka.system.process.PostgresServer.DATABASE;
import static io.gofka.system.process.PostgresServer.PASSWORD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.support.TestNode;
import io.gofka.system.ConnectWorker;
import io.gofka.system.KafkaClients;
import io.gofka.system.TopicReader;
import io.gofka.system.browser.Browser.Kind;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.DashboardProcess;
import io.gofka.system.process.PostgresServer;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The page Connectors with a real worker, Debezium and PostgreSQL, through an outage of the
 * database.
 */
@InLongRuns
@Needs(Need.POSTGRESQL)
class ConnectorsPageIT {
  private static final String TOPIC = "shop.public.orders";

  @RegisterExtension static final Browser BROWSER = new Browser();

  @Test
  void onTheNodesPage() throws Exception {
    withNode(new ConnectWorker());
  }

  @Test
  void withAWorkerOfKafka28() throws Exception {
    withNode(ConnectWorker.ofKafka28());
  }

  @Test
  void withApacheKafka() throws Exception {
    ConnectWorker worker = new ConnectWorker();
    try (var kafka = new ApacheKafkaProcess(BrokerSettings.named("connectors"))) {
      kafka.start();
      try (var dashboard =
          DashboardProcess.start(kafka.bootstrap(), "--commands", "--connect", worker.url())) {
        everyRowArrives(worker, kafka.bootstrap(), dashboard.page() + "/");
      }
    }
  }

  private static void withNode(ConnectWorker worker) throws Exception {
    try (TestNode node =
        TestNode.inMemory().with("http.port", 0).with("visualizer.connect.url", worker.url())) {
      node.start();
      everyRowArrives(worker, node.address(), node.running().page().orElseThrow().toString());
    }
  }

  private static void everyRowArrives(ConnectWorker worker, String bootstrap, String page)
      throws Exception {
    try (var database = new PostgresServer();
        var process = worker.process()) {
      worker.withDebezium().launch(bootstrap, Map.of("offset.flush.interval.ms", "500"));
      database.start();
      database.sql(DATABASE, "create table orders (id int primary key)");
      insert(database, 1, 100);
      try (var admin = KafkaClients.admin(bootstrap)) {
        KafkaClients.createTopic(admin, TOPIC, 1, Map.of());
      }
      worker.awaitReady();
      BROWSER.open(page + "connectors");
      create(database);

      try (var reader = TopicReader.uncommitted(bootstrap, TOPIC, 1)) {
        insert(database, 101, 200);
        process.await("the first rows arrive", () -> ids(reader).size() == 200);
        insert(database, 201, 300);
        database.stop();
        BROWSER.see("shop has failed.");
        String headline = (String) BROWSER.run("return document.querySelector('h1').innerText");
        assertTrue(headline.matches("(?is).*Task 0: .*(connection|database).*"), headline);
        BROWSER.see("pgoutput");
        assertFalse(BROWSER.run("return document.body.textContent").toString().contains(PASSWORD));

        database.start();
        insert(database, 301, 400);
        BROWSER.click(Kind.BUTTON, "Restart failed tasks");
        BROWSER.see("shop is running.");
        process.await("the last row arrives", () -> ids(reader).contains(400));
        assertEquals(
            IntStream.rangeClosed(1, 400).boxed().collect(Collectors.toSet()), ids(reader));
        BROWSER.click(Kind.LINK, TOPIC);
        BROWSER.see("shop writes");
      }
      BROWSER.click(Kind.LINK, "Connectors");
      BROWSER.see("Workers");
      BROWSER.see(worker.url());
      boolean isOlder = BROWSER.text().contains("has version 2.8.2, which has no health check");
      assertEquals(!isOlder, BROWSER.text().contains("Version 4."), BROWSER.text());
      BROWSER.open("about:blank");
    }
  }

  private static void create(PostgresServer database) {
    BROWSER.click(Kind.BUTTON, "Create connector");
    BROWSER.see("PostgresConnector");
    BROWSER.type("Name", "shop");
    BROWSER.type("Plugin", "PostgresConnector");
    BROWSER.type("database.hostname", PostgresServer.HOST);
    BROWSER.type("database.port", "none");
    BROWSER.type("database.user", PostgresServer.USER);
    BROWSER.type("database.password", PASSWORD);
    BROWSER.type(
        "Add settings",
        """
        database.dbname=%s
        topic.prefix=shop
        plugin.name=pgoutput
        errors.max.retries=0
        key.converter=org.apache.kafka.connect.json.JsonConverter
        value.converter=org.apache.kafka.connect.json.JsonConverter
        value.converter.schemas.enable=false"""
            .formatted(DATABASE));
    BROWSER.click(Kind.BUTTON, "Create it");
    BROWSER.see("See database.port.");
    BROWSER.type("database.port", String.valueOf(database.port()));
    BROWSER.click(Kind.BUTTON, "Create it");
    BROWSER.see("shop is running.");
  }

  private static void insert(PostgresServer database, int first, int last) {
    database.sql(
        DATABASE, "insert into orders select generate_series(%s, %s)".formatted(first, last));
  }

  /** After a restart, a row may come twice. */
  private static Set<Integer> ids(TopicReader reader) {
    return KafkaClients.valuesOf(reader.poll()).stream()
        .map(value -> new JsonObject(value).getJsonObject("after").getInteger("id"))
        .collect(Collectors.toSet());
  }
}
