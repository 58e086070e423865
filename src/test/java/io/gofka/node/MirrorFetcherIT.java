package io.gofka.node;

import static io.gofka.support.TestLoop.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.broker.api.BrokerContext;
import io.gofka.cli.CommandLineCalls;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.ClientSettings;
import io.gofka.client.connection.Cluster;
import io.gofka.common.HostPort;
import io.gofka.common.Principal;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.MirroredTopicImage.StopReason;
import io.gofka.metadata.node.ForwardingVerticle;
import io.gofka.mirror.copy.MirrorFetcher;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.gofka.protocol.message.AlterMirrorRequest.AlterMirrorConfig;
import io.gofka.protocol.message.UpdateMirrorCommand;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredCreation;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node in this process copies from a broker in another. */
@Timeout(120)
class MirrorFetcherIT {
  private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");

  private static Broker source;
  private static Admin admin;
  private static GofkaNode node;
  private static ClientLoop loop;

  private final Map<String, UUID> sourceIds = new HashMap<>();
  private Cluster cluster;
  private MirrorFetcher fetcher;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    source = Broker.create(BrokerSettings.named("mirror-source").withQuickCompilerOnly());
    source.launch();
    Path file = folder.resolve("node.yaml");
    Files.writeString(
        file,
        "{server.data_dir: '%s', http.port: 0, kafka: {listeners: 'PLAINTEXT://127.0.0.1:0'}}"
            .formatted(folder.resolve("data")));
    node = await(GofkaNode.start(NodeConfigReader.read(Optional.of(file), Map.of())));
    loop = new ClientLoop(node.context().vertx(), node.context().vertx().getOrCreateContext());
    source.awaitReady();
    admin = Admin.create(Map.of("bootstrap.servers", source.bootstrap()));
  }

  @AfterAll
  static void stop() throws Exception {
    try {
      admin.close();
      await(node.stop());
    } finally {
      source.close();
    }
  }

  @AfterEach
  void closeFetcher() throws Exception {
    if (fetcher != null) {
      await(loop.call(() -> fetcher.close().eventually(cluster::close)));
    }
  }

  @Test
  void aCreatedMirrorCopiesATopicAndFollowsItsPartitionsSettingsAndDeletions() throws Exception {
    Map<String, String> settings = Map.of("retention.ms", "-1", "segment.ms", "7200000");
    admin.createTopics(List.of(new NewTopic("events", 2, (short) 1).configs(settings))).all().get();
    create("events-old", 1);
    create("other", 1);
    try (var producer = producer("acks", "all")) {
      send(producer, "events", 3);
    }
    var create = new AlterMirrorRequest().name("all").topics("events.*");
    alter(create.source(source.bootstrap()).sourceClusterId(clusterId()));

    until(() -> image().topic("events").isPresent() && image().topic("events-old").isPresent());
    List<String> first = read(source.bootstrap(), "events", "read_uncommitted");
    assertEquals(6, first.size());
    until(() -> first.equals(read(here(), "events", "read_uncommitted")));
    assertTrue(overrides("events").entrySet().containsAll(settings.entrySet()));
    assertEquals(Optional.empty(), image().topic("other"));

    admin.createPartitions(Map.of("events", NewPartitions.increaseTo(3))).all().get();
    var changes =
        List.of(
            new AlterConfigOp(new ConfigEntry("retention.ms", "86400000"), OpType.SET),
            new AlterConfigOp(new ConfigEntry("segment.ms", ""), OpType.DELETE));
    var events = new ConfigResource(ConfigResource.Type.TOPIC, "events");
    admin.incrementalAlterConfigs(Map.of(events, changes)).all().get();
    admin.deleteTopics(List.of("events-old")).all().get();
    try (var producer = producer("acks", "all")) {
      var unused = producer.send(new ProducerRecord<>("events", 2, "k", "v"));
    }

    UUID deleted = image().topic("events-old").orElseThrow().id();
    until(() -> state(deleted).reason() == StopReason.DELETED);
    until(() -> "86400000".equals(overrides("events").get("retention.ms")));
    assertNull(overrides("events").get("segment.ms"));
    List<String> all = read(source.bootstrap(), "events", "read_uncommitted");
    assertEquals(7, all.size());
    until(() -> all.equals(read(here(), "events", "read_uncommitted")));
  }

  @Test
  void aLoginThatCouldNameAFileOfTheBrokerIsRefused() throws Exception {
    var login =
        new AlterMirrorConfig()
            .key("sasl.mechanism")
            .value(Unpooled.copiedBuffer("OAUTHBEARER", UTF_8));
    var create = new AlterMirrorRequest().name("token").clientProperties(List.of(login));
    create.source(source.bootstrap()).sourceClusterId(clusterId());

    Exception refused = assertThrows(Exception.class, () -> alter(create));
    assertTrue(refused.getMessage().contains("can't log in with OAUTHBEARER"), refused::toString);
  }

  @Test
  void consumersReadTheSameFromBothAndPromotionAbortsTheOpenTransaction() throws Exception {
    create("orders", 2);
    for (String codec : CODECS) {
      try (var producer = producer("compression.type", codec)) {
        send(producer, "orders", 10);
      }
    }
    var inside = Map.of(new TopicPartition("orders", 0), RecordsToDelete.beforeOffset(13));
    admin.deleteRecords(inside).all().get();
    UUID topicId = mirror("orders", 2, clusterId());
    try (var producer = producer("transactional.id", "shop")) {
      producer.initTransactions();
      producer.beginTransaction();
      send(producer, "orders", 3);
      producer.abortTransaction();
      producer.beginTransaction();
      send(producer, "orders", 3);
      producer.commitTransaction();
      replaceFetcher("orders");
      producer.beginTransaction();
      send(producer, "orders", 2);
      List<String> all = read(source.bootstrap(), "orders", "read_uncommitted");
      assertEquals(2 * (50 + 8) - 13, all.size());
      until(() -> all.equals(read(here(), "orders", "read_uncommitted")));

      update("orders", new UpdateMirrorCommand().endings(List.of(topicId)));
      until(() -> state(topicId).state() == State.PROMOTED);
      assertEquals(
          read(source.bootstrap(), "orders", "read_committed"),
          read(here(), "orders", "read_committed"));
      try (var local = new KafkaProducer<>(bootstrap(here()), text(), text())) {
        assertEquals(61, local.send(new ProducerRecord<>("orders", 0, "k", "v")).get().offset());
      }
      assertEquals(2 * (50 + 3) - 13 + 1, read(here(), "orders", "read_committed").size());
    }
  }

  @Test
  void otherRecordsAtTheSourceStopTheTopicAndTheCopyStays() throws Exception {
    create("clicks", 1);
    // Without the source's topic id, only the comparison can tell.
    UUID topicId = mirror("clicks", 1, clusterId(), new UUID(0, 0));
    try (var producer = producer("acks", "all")) {
      send(producer, "clicks", 1);
    }
    List<String> copied = read(source.bootstrap(), "clicks", "read_uncommitted");
    until(() -> copied.equals(read(here(), "clicks", "read_uncommitted")));
    admin.deleteTopics(List.of("clicks")).all().get();
    create("clicks", 1);
    try (var producer = producer("acks", "all")) {
      send(producer, "clicks", 5);
    }
    until(() -> state(topicId).state() == State.STOPPED);
    assertEquals(StopReason.DIVERGED, state(topicId).reason());
    assertEquals(copied, read(here(), "clicks", "read_uncommitted"));
  }

  @Test
  void recordsThatTheSourceDeletesTooEarlyAreCountedInTheMetadata() throws Exception {
    create("logs", 1);
    UUID topicId = mirror("logs", 1, clusterId());
    try (var producer = producer("acks", "all")) {
      send(producer, "logs", 2);
      until(() -> read(here(), "logs", "read_uncommitted").size() == 2);
      await(loop.call(fetcher::close));
      send(producer, "logs", 5);
      send(producer, "logs", 1);
    }
    var start = Map.of(new TopicPartition("logs", 0), RecordsToDelete.beforeOffset(7));
    admin.deleteRecords(start).all().get();
    replaceFetcher("logs");
    List<String> rest = read(source.bootstrap(), "logs", "read_uncommitted");
    until(() -> rest.equals(read(here(), "logs", "read_uncommitted")));
    assertEquals(Map.of(0, new MirroredTopicImage.Skip(5, 7)), state(topicId).skips());
  }

  @Test
  void createCountsGroupsBeforeTheirTopicsAreHere() throws Exception {
    create("counted", 2);
    var offsets = Map.of(new TopicPartition("counted", 1), new OffsetAndMetadata(0));
    admin.alterConsumerGroupOffsets("counting", offsets).all().get();
    CommandLineCalls calls = new CommandLineCalls();
    String line = "mirror create counts --topics counted -b %s --source %s";
    assertEquals(0, calls.run(List.of(line.formatted(here(), source.bootstrap()).split(" "))));
    assertEquals(
        "Mirror 'counts' copies 1 topic (2 partitions) and the offsets of 1 group from %s."
            .formatted(source.bootstrap()),
        calls.out.toString().strip());
  }

  @Test
  void anotherClusterAtTheAddressIsNamedAndNotCopied() throws Exception {
    create("views", 1);
    UUID topicId = mirror("views", 1, "expected");
    String problem = "The source's address leads to cluster " + clusterId() + ", not expected.";
    until(
        () ->
            on(fetcher::lags).values().stream()
                .anyMatch(lag -> lag.problem().equals(problem) && lag.offsets().isEmpty()));
    assertEquals(State.COPYING, state(topicId).state());
  }

  private static String here() {
    return node.bootstrapAddresses().get(0);
  }

  private static String clusterId() throws Exception {
    return admin.describeCluster().clusterId().get();
  }

  private void create(String topic, int partitions) throws Exception {
    var created = admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1)));
    Uuid id = created.topicId(topic).get();
    sourceIds.put(topic, new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits()));
  }

  private UUID mirror(String topic, int partitions, String clusterId) throws Exception {
    return mirror(topic, partitions, clusterId, sourceIds.get(topic));
  }

  /**
   * A mirror with the name of its only topic, and a fetcher that the test owns. The node's fetcher
   * and manager are paused, because the stored address leads to another cluster than the source.
   */
  private UUID mirror(String topic, int partitions, String clusterId, UUID sourceTopicId)
      throws Exception {
    alter(new AlterMirrorRequest().name(topic).source(here()).sourceClusterId(clusterId));
    var creation = new MirroredCreation().name(topic).sourceTopicId(sourceTopicId);
    creation.partitions(partitions).replicationFactor((short) 1);
    update(topic, new UpdateMirrorCommand().creations(List.of(creation)));
    cluster =
        new Cluster(loop, List.of(HostPort.parse(source.bootstrap())), ClientSettings.defaults());
    replaceFetcher(topic);
    return image().topic(topic).orElseThrow().id();
  }

  /** A new fetcher knows only the log, as after an election here. */
  private void replaceFetcher(String mirror) throws Exception {
    NodeContext context = node.context();
    var broker =
        new BrokerContext(
            context.vertx(),
            context.bus(),
            1,
            context.shards(),
            MirrorFetcherIT::image,
            () -> BrokerConfig.DEFAULTS);
    if (fetcher != null) {
      await(loop.call(fetcher::close));
    }
    fetcher = on(() -> new MirrorFetcher(mirror, broker, cluster));
    tellImage();
  }

  private void update(String mirror, UpdateMirrorCommand command) throws Exception {
    command.mirror(mirror).mirrorVersion(image().mirrors().mirror(mirror).orElseThrow().version());
    var reply =
        ForwardingVerticle.ask(node.bus(), Commands.UPDATE_MIRROR, command, Principal.ANONYMOUS);
    assertEquals(List.of(), await(reply).refusals());
    if (fetcher != null) {
      tellImage();
    }
  }

  private static void alter(AlterMirrorRequest request) throws Exception {
    await(ForwardingVerticle.ask(node.bus(), Commands.ALTER_MIRROR, request, Principal.ANONYMOUS));
  }

  private static Map<String, String> overrides(String topic) {
    return image().overrides(io.gofka.platform.config.ConfigResource.topic(topic));
  }

  private void tellImage() {
    ClusterImage image = image();
    loop.run(() -> fetcher.onImage(image));
  }

  private static MirroredTopicImage state(UUID topicId) {
    return image().mirrors().topic(topicId).orElseThrow();
  }

  private static ClusterImage image() {
    var current = new ImageAddresses.CurrentImage();
    return join(node.bus().request(ImageAddresses.METADATA_IMAGE, current));
  }

  private static <T> T on(Supplier<T> action) {
    return join(loop.call(() -> Future.succeededFuture(action.get())));
  }

  private static <T> T join(Future<T> future) {
    return future.toCompletionStage().toCompletableFuture().join();
  }

  private void until(Callable<Boolean> condition) {
    Await.until(
        () -> "the copy, at " + (fetcher == null ? image().mirrors() : on(fetcher::lags)),
        Duration.ofSeconds(40),
        condition);
  }

  private static Map<String, Object> bootstrap(String address) {
    return new HashMap<>(Map.of("bootstrap.servers", address));
  }

  private static StringSerializer text() {
    return new StringSerializer();
  }

  private static KafkaProducer<String, String> producer(String key, String value) {
    Map<String, Object> config = bootstrap(source.bootstrap());
    config.putAll(Map.of(key, value, "linger.ms", 20_000));
    return new KafkaProducer<>(config, text(), text());
  }

  /** One batch for each partition. */
  private static void send(KafkaProducer<String, String> producer, String topic, int records) {
    for (int partition = producer.partitionsFor(topic).size() - 1; partition >= 0; partition--) {
      for (int i = 0; i < records; i++) {
        var unused = producer.send(new ProducerRecord<>(topic, partition, "k" + i, "v" + i));
      }
    }
    producer.flush();
  }

  private static List<String> read(String address, String topic, String isolation) {
    Map<String, Object> config = bootstrap(address);
    config.putAll(
        Map.of(
            "isolation.level",
            isolation,
            "auto.offset.reset",
            "earliest",
            "fetch.max.wait.ms",
            10));
    try (var consumer =
        new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      List<TopicPartition> partitions =
          consumer.partitionsFor(topic).stream()
              .map(info -> new TopicPartition(topic, info.partition()))
              .toList();
      consumer.assign(partitions);
      Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
      List<String> records = new ArrayList<>();
      while (partitions.stream().anyMatch(one -> consumer.position(one) < ends.get(one))) {
        for (var one : consumer.poll(Duration.ofMillis(20))) {
          records.add(
              List.of(one.partition(), one.offset(), one.timestamp(), one.key(), one.value())
                  .toString());
        }
      }
      return records.stream().sorted().toList();
    }
  }
}
