package io.gofka.node;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.broker.network.MeasureTraffic;
import io.gofka.broker.network.MeasureTraffic.Errors;
import io.gofka.broker.network.NetworkAddresses;
import io.gofka.common.DiskHealth;
import io.gofka.dashboard.area.figures.FiguresArea;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.cluster.TestCluster;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.support.TestLoop;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The figures that a node reports, compared with what Kafka's own clients have done. */
@InCi
class ReportedFiguresTest {

  @RegisterExtension static final TestNode NODE = new TestNode();
  private static TestLoop page;
  private static TestCluster cluster;
  private static List<ReportSource<?>> sources;

  @BeforeAll
  static void start() throws Exception {
    Vertx vertx = NODE.running().vertx();
    page = new TestLoop(vertx);
    cluster = new TestCluster();
    sources = new FiguresArea(vertx, NODE.running().bus(), cluster).sources();
  }

  private static JsonObject read(String section) throws Exception {
    return read(section, new JsonObject());
  }

  private static JsonObject read(String section, JsonObject interest) throws Exception {
    cluster.image =
        await(
            NODE.running()
                .bus()
                .request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage()));
    String self = cluster.image.nodeIds().firstKey();
    if (!cluster.nodes.containsKey(self)) {
      cluster.node(self, cluster.image.nodeIds().get(self), Set.of(), new JsonObject());
    }
    ReportSource<?> source =
        sources.stream()
            .filter(each -> each.section().name().equals(section))
            .findFirst()
            .orElseThrow();
    return page.run(() -> source.read(interest).map(RecordJson::of));
  }

  /** Reads the section until it is as expected. */
  private static JsonObject readUntil(String section, Predicate<JsonObject> expected)
      throws Exception {
    return readUntil(section, new JsonObject(), expected);
  }

  private static JsonObject readUntil(
      String section, JsonObject interest, Predicate<JsonObject> expected) throws Exception {
    long deadline = System.nanoTime() + Hang.LIMIT.toNanos();
    JsonObject last = read(section, interest);
    while (!expected.test(last)) {
      assertTrue(System.nanoTime() < deadline, section + " is still " + last);
      last = read(section, interest);
    }
    return last;
  }

  private static void create(String topic, int partitions) throws Exception {
    NODE.admin().createTopics(List.of(new NewTopic(topic, partitions, (short) 1))).all().get();
  }

  private static void produce(String topic, int partition, int records) throws Exception {
    try (KafkaProducer<byte[], byte[]> producer =
        new KafkaProducer<>(
            NODE.client(Map.of("client.id", "shop")),
            new ByteArraySerializer(),
            new ByteArraySerializer())) {
      for (int i = 0; i < records; i++) {
        producer.send(
            new ProducerRecord<>(
                topic,
                partition,
                ("key " + i).getBytes(StandardCharsets.UTF_8),
                ("value " + i).getBytes(StandardCharsets.UTF_8)));
      }
      producer.flush();
    }
  }

  @Test
  void healthOfTheDisksIsReported() throws Exception {
    readUntil("stall", stall -> DiskHealth.of(stall.getInteger("code")) != DiskHealth.UNKNOWN);
  }

  @Test
  void partitionsShowWhatWasProduced() throws Exception {
    create("orders", 3);
    produce("orders", 1, 200);
    JsonObject orders =
        readUntil(
                "partitions",
                all ->
                    all.containsKey("orders")
                        && all.getJsonObject("orders").getJsonObject("1").getLong("hw") == 200)
            .getJsonObject("orders");
    assertEquals(3, orders.size());
    assertEquals(200, orders.getJsonObject("1").getLong("end"));
    assertEquals(0, orders.getJsonObject("0").getLong("end"));
    assertTrue(orders.getJsonObject("1").getLong("size") > 200L * "value 0".length());
    NODE.admin().deleteTopics(List.of("orders")).all().get();
    readUntil("partitions", all -> !all.containsKey("orders"));
  }

  @Test
  void producersAndSamplesShowWhoHasWrittenWhat() throws Exception {
    create("watched", 2);
    JsonObject interest = new JsonObject().put("topics", new JsonArray().add("watched"));

    JsonObject samples = readAroundRecords("samples", interest);
    JsonObject first = samples.getJsonObject("watched").getJsonArray("1").getJsonObject(0);
    assertEquals("key " + first.getLong("offset") % 30, first.getString("key"));
    assertEquals("shop", first.getString("client"));
    JsonObject producers = readAroundRecords("producers", interest);
    double rate = producers.getJsonObject("watched").getJsonObject("shop").getDouble("1");
    assertTrue(rate > 30 / 6.0 && rate <= 30, "30 records in one to five seconds: " + rate);
    assertEquals(new JsonObject(), read("samples"));
  }

  /**
   * Watches the section while 30 records are produced. A section covers only the last seconds, so
   * it is empty if the records took longer, and then the watch begins again.
   */
  private static JsonObject readAroundRecords(String section, JsonObject interest) {
    JsonObject shown = new JsonObject();
    Await.until(
        section + " shows the records",
        () -> {
          read(section); // Ends the watch.
          read(section, interest);
          produce("watched", 1, 30);
          return !shown.mergeIn(read(section, interest)).isEmpty();
        });
    return shown;
  }

  @Test
  void trafficRequestsAndConnectionsShowWhatClientsDid() throws Exception {
    create("busy", 1);
    read("traffic");
    readUntil("traffic", now -> now.getInteger("connections") > 0);
    try (KafkaProducer<byte[], byte[]> producer =
        new KafkaProducer<>(
            NODE.client(Map.of("client.id", "till")),
            new ByteArraySerializer(),
            new ByteArraySerializer())) {
      JsonObject traffic =
          readUntil(
              "traffic",
              now -> {
                producer.send(new ProducerRecord<>("busy", new byte[1_000]));
                producer.flush();
                return now.getDouble("recordsIn", 0.0) > 0 && now.getDouble("produceP99", 0.0) > 0;
              });
      double bytesOfOne = traffic.getDouble("in") / traffic.getDouble("recordsIn");
      assertTrue(bytesOfOne > 1_000 && bytesOfOne < 1_300, traffic.encode());
      assertTrue(traffic.getDouble("produceP50") <= traffic.getDouble("produceP99"));
      JsonObject requests = readUntil("requests", all -> all.containsKey("Produce"));
      assertEquals(0.0, requests.getJsonObject("Produce").getDouble("errors"));
      JsonObject connections =
          readUntil(
              "connections",
              new JsonObject().put("most", 100),
              all -> all.encode().contains("\"till\""));
      JsonObject till =
          connections.stream()
              .map(entry -> (JsonObject) entry.getValue())
              .filter(each -> each.getString("client").equals("till"))
              .findFirst()
              .orElseThrow();
      assertTrue(till.getString("software").startsWith("apache-kafka-java "), till.encode());
      assertTrue(till.getString("address").startsWith("127.0.0.1:"), till.encode());
      assertEquals(new JsonObject(), read("connections"), "only for viewers who want to know");
    }
  }

  @Test
  void countingErrorsEndsWithTheLastViewer() throws Exception {
    read("traffic");
    causeError();
    assertTrue(countsErrors());
    page.run(
        () -> {
          sources.forEach(ReportSource::rest);
          return Future.succeededFuture();
        });
    Await.until("errors are no longer counted", () -> !countsErrors());
    causeError();
    assertFalse(countsErrors());
  }

  private static void causeError() {
    assertThrows(
        ExecutionException.class,
        () -> NODE.admin().describeTopics(List.of("missing")).allTopicNames().get());
  }

  private static boolean countsErrors() throws Exception {
    MeasureTraffic.Traffic traffic =
        await(
            NODE.running()
                .bus()
                .request(
                    NetworkAddresses.TRAFFIC_MEASURE.at(0),
                    new MeasureTraffic(Errors.AS_BEFORE, false)));
    return traffic.requests().stream().anyMatch(each -> each.errors() > 0);
  }

  @Test
  void otherSectionsShowThisNode() throws Exception {
    JsonObject process = read("process");
    assertEquals(ProcessHandle.current().pid(), process.getLong("pid"));
    assertTrue(process.getLong("heapUsed") <= process.getLong("heapMax"), process.encode());
    create("stored", 1);
    produce("stored", 0, 100);
    JsonObject disks =
        readUntil("disks", all -> all.encode().matches(".*\"used\":[1-9][0-9]{3,}.*"));
    JsonObject disk = disks.getJsonObject(disks.fieldNames().iterator().next());
    assertTrue(disk.getLong("free") > 0 && disk.getLong("free") < disk.getLong("size"));
    assertEquals(false, disk.getBoolean("offline"));
    JsonObject raft = read("raft");
    assertEquals("leader", raft.getString("state"));
    assertEquals(raft.getLong("end"), raft.getLong("commit"));
  }
}
