package io.gofka.node;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.broker.network.MeasureTraffic;
import io.gofka.broker.network.MeasureTraffic.Errors;
import io.gofka.broker.network.NetworkAddresses;
import io.gofka.dashboard.area.figures.FiguresArea;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.cluster.TestCluster;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.support.TestLoop;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The figures that a node reports, compared with what Kafka's own clients have done. */
class ReportedFiguresTest {
  @TempDir static Path folder;

  private static GofkaNode node;
  private static Admin admin;
  private static Vertx vertx;
  private static TestLoop page;
  private static TestCluster cluster;
  private static List<ReportSource<?>> sources;

  @BeforeAll
  static void start() throws Exception {
    int port;
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = socket.getLocalPort();
    }
    Path file = folder.resolve("node.yaml");
    Files.writeString(
        file,
        """
        server:
          data_dir: %s
        http:
          port: -1
        kafka:
          listeners: PLAINTEXT://127.0.0.1:%d
        """
            .formatted(folder.resolve("data"), port));
    vertx = GofkaNode.makeVertx();
    node = await(GofkaNode.start(NodeConfigReader.read(Optional.of(file), Map.of()), () -> vertx));
    admin = Admin.create(Map.of("bootstrap.servers", bootstrap()));
    page = new TestLoop(vertx);
    cluster = new TestCluster();
    sources = new FiguresArea(vertx, node.bus(), cluster).sources();
  }

  @AfterAll
  static void stop() throws Exception {
    admin.close();
    await(node.stop());
  }

  private static String bootstrap() {
    return String.join(",", node.bootstrapAddresses());
  }

  private static JsonObject read(String section) throws Exception {
    return read(section, new JsonObject());
  }

  private static JsonObject read(String section, JsonObject interest) throws Exception {
    cluster.image =
        await(node.bus().request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage()));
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
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
    JsonObject last = read(section, interest);
    while (!expected.test(last)) {
      assertTrue(System.nanoTime() < deadline, section + " is still " + last);
      last = read(section, interest);
    }
    return last;
  }

  private static void create(String topic, int partitions) throws Exception {
    admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1))).all().get();
  }

  private static void produce(String topic, int partition, int records) throws Exception {
    try (KafkaProducer<byte[], byte[]> producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", bootstrap(), "client.id", "shop"),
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
    admin.deleteTopics(List.of("orders")).all().get();
    readUntil("partitions", all -> !all.containsKey("orders"));
  }

  @Test
  void producersAndSamplesShowWhoHasWrittenWhat() throws Exception {
    create("watched", 2);
    JsonObject interest = new JsonObject().put("topics", new JsonArray().add("watched"));
    read("producers", interest);
    read("samples", interest);
    produce("watched", 1, 30);
    JsonObject samples = readUntil("samples", interest, all -> !all.isEmpty());
    JsonObject first = samples.getJsonObject("watched").getJsonArray("1").getJsonObject(0);
    assertEquals("key " + first.getLong("offset"), first.getString("key"));
    assertEquals("shop", first.getString("client"));
    JsonObject producers = readUntil("producers", interest, all -> !all.isEmpty());
    double rate = producers.getJsonObject("watched").getJsonObject("shop").getDouble("1");
    assertTrue(rate > 30 / 6.0 && rate <= 30, "30 records in one to five seconds: " + rate);
    assertEquals(new JsonObject(), read("samples"));
  }

  @Test
  void trafficRequestsAndConnectionsShowWhatClientsDid() throws Exception {
    create("busy", 1);
    read("traffic");
    readUntil("traffic", now -> now.getInteger("connections") > 0);
    try (KafkaProducer<byte[], byte[]> producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", bootstrap(), "client.id", "till"),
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
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
    while (countsErrors()) {
      assertTrue(System.nanoTime() < deadline, "errors are still counted");
    }
    causeError();
    assertFalse(countsErrors());
  }

  private static void causeError() {
    assertThrows(
        ExecutionException.class,
        () -> admin.describeTopics(List.of("missing")).allTopicNames().get());
  }

  private static boolean countsErrors() throws Exception {
    MeasureTraffic.Traffic traffic =
        await(
            node.bus()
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
