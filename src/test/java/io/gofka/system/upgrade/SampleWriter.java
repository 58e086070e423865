package io.gofka.system.upgrade;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.upgrade.Sample.CLUSTER;
import static io.gofka.system.upgrade.Sample.COPIES;
import static io.gofka.system.upgrade.Sample.JOBS;
import static io.gofka.system.upgrade.Sample.ORDERS;
import static io.gofka.system.upgrade.Sample.RATES;
import static io.gofka.system.upgrade.Sample.SINGLE;
import static io.gofka.system.upgrade.Sample.TIERED;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.platform.disk.FileReserve;
import io.gofka.support.Zips;
import io.gofka.system.KafkaClients;
import io.gofka.system.ShareQueue;
import io.gofka.system.TieredTopic;
import io.gofka.system.clients.StreamsApplication;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.S3Server;
import io.gofka.system.process.TestFolders;
import io.gofka.system.process.Visitor;
import io.gofka.system.upgrade.Sample.End;
import io.gofka.system.upgrade.Sample.Kind;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;

/** Lets the nodes and commands of a release write its {@link Sample}. */
final class SampleWriter {
  private static final List<Integer> ALL_IDS = List.of(1, 2, 3, Sample.SINGLE_ID);

  private final Sample sample;
  private final Path jar;
  private final Path folder;
  private final S3Server bucket;
  private final Admin admin;
  private final Map<Integer, ForkedProcess> nodes = new HashMap<>();

  private SampleWriter(Sample sample, Path jar, Path folder, S3Server bucket, Admin admin) {
    this.sample = sample;
    this.jar = jar;
    this.folder = folder;
    this.bucket = bucket;
    this.admin = admin;
  }

  static void write(Sample sample) throws Exception {
    Path jar = sample.release().jar();
    // Brokers register their log directories with absolute paths, which must name no user's home.
    Path folder = Files.createTempDirectory(Path.of("/tmp"), "gofka-sample");
    try (S3Server bucket = S3Server.rclone(folder.resolve("bucket"), Sample.BUCKET_PORT);
        Admin admin = KafkaClients.admin(CLUSTER)) {
      var writer = new SampleWriter(sample, jar, folder, bucket, admin);
      try {
        writer.writeAll();
      } finally {
        writer.nodes.values().forEach(ForkedProcess::close);
      }
    } finally {
      TestFolders.delete(folder);
    }
  }

  private void writeAll() throws Exception {
    if (sample.has(Kind.CLUSTER_FILE)) {
      Files.writeString(
          folder.resolve("start.yaml"),
          """
          acls:
            - {principal: guest, allow: read, topic: rates}
            - {principal: shop, allow: read, topic: rates}
          """);
    }
    start(ALL_IDS);
    storeUsers();
    storeGroups();
    storeStreamsGroup();
    storeEndedTransactions();
    if (sample.has(Kind.BACKUP)) {
      gofka(0, "backup run backup -b " + CLUSTER);
    }
    if (sample.has(Kind.SCHEMAS)) {
      storeSchemas();
    }
    if (sample.has(Kind.MIRROR)) {
      storeMirror();
    }
    if (sample.has(Kind.BUCKET)) {
      storeTieredTopic();
    }
    removeAclOfTheClusterFile();
    if (sample.has(Kind.DAMAGE_AND_SET_ASIDE_RECORDS)) {
      storeDamageAndSetAsideRecords();
    }
    if (sample.has(Kind.KEY_ORDER)) {
      gofka(0, "groups set-queue ordered --key-order -b " + CLUSTER);
    }
    if (sample.has(Kind.EXPORTS)) {
      storeExports();
    }
    storeOpenTransaction();

    awaitInSync(admin);
    nodes.values().forEach(node -> node.signal("STOP")); // No node sees another node's end.
    nodes.values().forEach(ForkedProcess::kill);
    pack(End.KILLED);
    start(ALL_IDS);
    removeAclOfTheClusterFile(); // Release 0.3.0 applies the whole file at each start.
    awaitInSync(admin);
    stop(ALL_IDS);
    pack(End.STOPPED);
  }

  private void storeUsers() throws Exception {
    var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
    var user = new UserScramCredentialUpsertion("shop", scram, "pw");
    get(admin.alterUserScramCredentials(List.of(user)).all());
    get(admin.createAcls(Sample.ACLS).all());
    var rate = List.of(new ClientQuotaAlteration.Op("consumer_byte_rate", 1e6));
    get(admin.alterClientQuotas(List.of(new ClientQuotaAlteration(Sample.SHOP, rate))).all());
  }

  private void storeGroups() throws Exception {
    create(JOBS, Sample.CLUSTER_IDS, Map.of());
    var group = new ConfigResource(ConfigResource.Type.GROUP, JOBS.topic());
    var earliest = new ConfigEntry("share.auto.offset.reset", "earliest");
    var change = List.of(new AlterConfigOp(earliest, AlterConfigOp.OpType.SET));
    get(admin.incrementalAlterConfigs(Map.of(group, change)).all());
    try (var producer = KafkaClients.producer(CLUSTER, Map.of("linger.ms", "10000"))) {
      KafkaClients.send(producer, JOBS, List.of("done", "again", "done too"));
    }
    try (var member = ShareQueue.subscribe(CLUSTER, JOBS.topic(), ShareQueue.EXPLICIT)) {
      ShareQueue.acknowledge(
          member,
          ShareQueue.next(member),
          record -> record.offset() == 1 ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT);
    }
    for (String protocol : List.of("classic", "consumer")) {
      var settings = Map.of("group.id", protocol, "group.protocol", protocol);
      try (var consumer = KafkaClients.consumer(CLUSTER, settings)) {
        consumer.subscribe(List.of(JOBS.topic()));
        KafkaClients.read(consumer, 3);
        consumer.commitSync(LIMIT);
      }
    }
  }

  private void storeStreamsGroup() throws Exception {
    create(COPIES, Sample.CLUSTER_IDS, Map.of());
    var settings = new Properties();
    settings.setProperty("bootstrap.servers", CLUSTER);
    settings.setProperty("application.id", "streams");
    settings.setProperty("group.protocol", "streams");
    settings.setProperty("state.dir", TestFolders.create("streams-state").toString());
    KafkaStreams instance =
        StreamsApplication.create(
            settings, builder -> builder.stream(JOBS.topic()).to(COPIES.topic()));
    try {
      instance.start();
      KafkaClients.readAll(CLUSTER, COPIES, 3);
    } finally {
      instance.close(
          CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP)
              .withTimeout(LIMIT));
    }
  }

  private void storeEndedTransactions() throws Exception {
    create(ORDERS, Sample.CLUSTER_IDS, Map.of());
    try (var producer = transactional("ended")) {
      producer.beginTransaction();
      KafkaClients.send(producer, ORDERS, List.of("committed"));
      producer.commitTransaction();
      producer.beginTransaction();
      KafkaClients.send(producer, ORDERS, List.of("aborted"));
      producer.abortTransaction();
    }
    int withMarkers = 4;
    awaitOffset(ORDERS, OffsetSpec.latest(), withMarkers);
  }

  private static void storeOpenTransaction() throws Exception {
    Producer<String, String> producer = transactional("open");
    try (var consumer = KafkaClients.consumer(CLUSTER, Map.of("group.id", "copier"))) {
      producer.beginTransaction();
      KafkaClients.send(producer, ORDERS, List.of("open"));
      producer.sendOffsetsToTransaction(
          Map.of(ORDERS, new OffsetAndMetadata(7)), consumer.groupMetadata());
    } finally {
      producer.close(Duration.ZERO); // Otherwise it aborts the transaction.
    }
  }

  private static Producer<String, String> transactional(String id) {
    var settings = Map.of("transactional.id", id, "transaction.timeout.ms", "900000");
    Producer<String, String> producer = KafkaClients.producer(CLUSTER, settings);
    producer.initTransactions();
    return producer;
  }

  private static void storeSchemas() {
    var registry = new Visitor(Optional.empty());
    for (String schema : List.of("\"int\"", "\"long\"")) {
      var answer =
          registry.send(
              "POST",
              Sample.REGISTRY + "/subjects/rates-value/versions",
              Sample.REGISTRY_HEADERS,
              JsonObject.of("schema", schema).encode());
      assertEquals(200, answer.statusCode(), answer.body());
    }
  }

  private void storeMirror() throws Exception {
    try (Admin source = KafkaClients.admin(SINGLE)) {
      KafkaClients.createTopic(source, RATES.topic());
    }
    KafkaClients.send(SINGLE, RATES, List.of("copied"));
    gofka(
        0, "mirror create old --topics rates --groups none --source " + SINGLE + " -b " + CLUSTER);
    awaitOffset(RATES, OffsetSpec.latest(), 1);
  }

  private void storeTieredTopic() throws Exception {
    create(TIERED, Sample.CLUSTER_IDS, TieredTopic.ONLY_IN_THE_BUCKET);
    List<String> values = List.of("first upload", "second upload");
    for (int i = 0; i < values.size(); i++) {
      KafkaClients.send(CLUSTER, TIERED, List.of(values.get(i)));
      awaitOffset(TIERED, OffsetSpec.earliestLocal(), i + 1);
    }
  }

  private static void removeAclOfTheClusterFile() throws Exception {
    var guest =
        new AccessControlEntryFilter("User:guest", null, AclOperation.ANY, AclPermissionType.ANY);
    try (Admin single = KafkaClients.admin(SINGLE)) {
      get(single.deleteAcls(List.of(new AclBindingFilter(ResourcePatternFilter.ANY, guest))).all());
    }
  }

  /** Broker 1 misses an unclean election, and a bit of its disk flips meanwhile. */
  private void storeDamageAndSetAsideRecords() throws Exception {
    var damaged = new TopicPartition("damaged", 0);
    create(damaged, List.of(1), Map.of("internal.segment.bytes", "1024"));
    for (String letter : List.of("a", "b", "c")) {
      KafkaClients.send(CLUSTER, damaged, List.of(letter.repeat(600)));
    }
    var diverged = new TopicPartition("diverged", 0);
    create(
        diverged,
        List.of(1, 2),
        Map.of("unclean.leader.election.enable", "true", "min.insync.replicas", "1"));
    KafkaClients.send(CLUSTER, diverged, List.of("before"));
    awaitInSync(admin);
    stop(List.of(2));
    KafkaClients.send(Sample.address(1), diverged, List.of("dropped"));
    stop(List.of(1));
    Path segment = folder.resolve("node-1/logs/damaged-0/00000000000000000001.log");
    String bytes = Files.readString(segment, ISO_8859_1);
    Files.writeString(segment, bytes.replaceFirst("bbbb", "bbbc"), ISO_8859_1);
    start(List.of(2));
    KafkaClients.send(Sample.address(2), diverged, List.of("after"));
    start(List.of(1));
    awaitInSync(admin);
    gofka(1, "scrub damaged -b " + CLUSTER);
  }

  private void storeExports() throws IOException {
    gofka(0, "user-groups add guests ann -b " + CLUSTER);
    gofka(0, "metadata export cluster.export -b " + CLUSTER);
    String only = "--only topics --only groups --only users --only user-groups --only acls";
    Files.writeString(
        folder.resolve("cluster.yaml"),
        gofka(0, "export " + only + " --only quotas -b " + CLUSTER));
  }

  private void create(TopicPartition first, List<Integer> replicas, Map<String, String> settings)
      throws Exception {
    var topic = new NewTopic(first.topic(), Map.of(0, replicas)).configs(settings);
    get(admin.createTopics(List.of(topic)).all());
  }

  private void awaitOffset(TopicPartition partition, OffsetSpec spec, long offset) {
    Await.slowlyUntil(
        () -> partition + " has the offset " + offset,
        () ->
            get(admin.listOffsets(Map.of(partition, spec)).partitionResult(partition)).offset()
                == offset);
  }

  static void awaitInSync(Admin admin) {
    Await.slowlyUntil(
        () -> "all replicas are in sync",
        () -> {
          var names = get(admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
          return get(admin.describeTopics(names).allTopicNames()).values().stream()
              .flatMap(topic -> topic.partitions().stream())
              .allMatch(partition -> partition.isr().size() == partition.replicas().size());
        });
  }

  private void pack(End end) throws IOException {
    Files.writeString(folder.resolve(Sample.END_TIME), Long.toString(System.currentTimeMillis()));
    for (int id : ALL_IDS) {
      // Megabytes of random bytes, which a node writes again.
      Files.deleteIfExists(folder.resolve("node-" + id).resolve(FileReserve.NAME));
    }
    Zips.pack(folder, sample.archive(end));
  }

  private void start(List<Integer> ids) throws IOException {
    for (int id : ids) {
      String yaml =
          sample.yaml(id, Path.of(""), sample.has(Kind.BUCKET) ? bucket.settings() : Map.of());
      Path file = Files.writeString(TestFolders.create("sample").resolve("node.yaml"), yaml);
      List<String> command = command(List.of("server", "--config", file.toString()));
      nodes.put(id, ForkedProcess.start(command, bucket.environment(), null));
    }
    for (int id : ids) {
      ForkedProcess node = nodes.get(id);
      Await.until(node::out, () -> node.out().contains(" is ready for ") || !node.isAlive());
      assertTrue(node.isAlive(), () -> node.out() + node.err());
    }
  }

  private void stop(List<Integer> ids) {
    ids.forEach(id -> nodes.get(id).terminate());
    ids.forEach(id -> nodes.get(id).await(LIMIT));
  }

  @CanIgnoreReturnValue
  private String gofka(int exitCode, String line) {
    List<String> words = List.of((line + " --timeout 600").split(" ", -1));
    ForkedProcess.Result result = ForkedProcess.run(command(words), LIMIT);
    assertEquals(exitCode, result.exitCode(), result::all);
    return result.out();
  }

  /** Runs in the sample's folder. */
  private List<String> command(List<String> words) {
    var options = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    options.addAll(List.of("-Daws.disableEc2Metadata=true", "-jar", jar.toString()));
    options.addAll(words);
    var command = new ArrayList<>(List.of("env", "-C", folder.toString()));
    command.addAll(Java.command("256m", options));
    return command;
  }
}
