package io.gofka.system.apps;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InLongRuns;
import io.gofka.system.ConnectWorker;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.FrameworkProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.TestFolders;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/** Iceberg's sink, with the artifacts and the settings of docs/data-in-and-out.md. */
@InLongRuns
class IcebergIT {
  private static final String TOPIC = DataGuide.TOPIC;

  /** The part of Debezium's record that the sink reads. */
  private static final String CHANGE =
      """
      {"schema": {"type": "struct", "fields": [{"field": "after", "type": "struct", "fields": [
        {"field": "id", "type": "int32"}, {"field": "article", "type": "string"}]}]},
       "payload": {"after": {"id": %s, "article": "%s"}}}
      """;

  private static final int PARTITIONS = 3;
  private static final int ORDERS_PER_SEND = 300;

  private final Path warehouse = TestFolders.create("warehouse");
  private final Path table = warehouse.resolve("shop/orders");
  private final ConnectWorker connect = new ConnectWorker();
  private final List<String> orders = new ArrayList<>();

  @Test
  void eachOrderIsOneRowThroughAKillOfTheBroker() throws Exception {
    String jars = DataGuide.icebergJars();
    var settings =
        BrokerSettings.named("iceberg").with("transaction.state.log.num.partitions", "2");
    try (Broker broker = Broker.create(settings);
        FrameworkProcess worker = connect.process()) {
      broker.start();
      try (Admin admin = KafkaClients.admin(broker.bootstrap())) {
        KafkaClients.createTopic(admin, TOPIC, PARTITIONS, Map.of());
        KafkaClients.createTopic(admin, "control-iceberg");
      }
      connect.withPlugin("iceberg", jars).launch(broker.bootstrap(), DataGuide.WORKER);
      connect.createConnector(
          "iceberg",
          JsonObject.mapFrom(DataGuide.icebergSettings())
              .put("iceberg.catalog.warehouse", warehouse.toUri().toString())
              .put("iceberg.control.commit.interval-ms", "1000")
              .put("iceberg.control.commit.timeout-ms", "5000"));
      send(broker);
      worker.await("the table has the first orders", () -> numRows() >= orders.size());

      long files = numDataFiles();
      send(broker);
      // A task writes its file just before the transaction that reports it.
      worker.await("the sink writes a file", () -> numDataFiles() > files);
      broker.kill();
      broker.start();
      send(broker);
      worker.await("the table has all orders", () -> numRows() >= orders.size());
      worker.stop();
    }

    var read =
        ForkedProcess.run(
            Java.onClassPath(
                jars,
                "256m",
                "src/test/resources/iceberg/PrintOrders.java",
                List.of(table.toString())),
            LIMIT);
    assertEquals(0, read.exitCode(), read.all());
    assertEquals(orders.stream().sorted().toList(), read.out().lines().sorted().toList());
  }

  /** An aborted order, and then committed orders. */
  private void send(Broker broker) {
    try (var producer =
        KafkaClients.producer(broker.bootstrap(), Map.of("transactional.id", "shop"))) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(order(0, "aborted"));
      producer.flush();
      producer.abortTransaction();
      producer.beginTransaction();
      for (int i = 0; i < ORDERS_PER_SEND; i++) {
        producer.send(order(orders.size(), "tea"));
        orders.add(orders.size() + " tea");
      }
      producer.commitTransaction();
    }
  }

  private static ProducerRecord<String, String> order(int id, String article) {
    return new ProducerRecord<>(TOPIC, id % PARTITIONS, null, CHANGE.formatted(id, article));
  }

  /** By the table's metadata, which is cheaper to poll than Iceberg's reader. */
  private long numRows() throws IOException {
    String version = Files.readString(table.resolve("metadata/version-hint.text")).strip();
    JsonArray snapshots =
        new JsonObject(Files.readString(table.resolve("metadata/v" + version + ".metadata.json")))
            .getJsonArray("snapshots");
    return snapshots.isEmpty()
        ? 0
        : Long.parseLong(
            snapshots
                .getJsonObject(snapshots.size() - 1)
                .getJsonObject("summary")
                .getString("total-records"));
  }

  private long numDataFiles() throws IOException {
    try (Stream<Path> files = Files.list(table.resolve("data"))) {
      return files.count();
    }
  }
}
