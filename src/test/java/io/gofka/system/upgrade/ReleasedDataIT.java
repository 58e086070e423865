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
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.cli.CommandLineCalls;
import io.gofka.common.MovableClock;
import io.gofka.metadata.recovery.RecoveryFiles;
import io.gofka.node.Machine;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.support.WireClient;
import io.gofka.support.Zips;
import io.gofka.system.KafkaClients;
import io.gofka.system.ShareQueue;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.S3Server;
import io.gofka.system.process.Visitor;
import io.gofka.system.upgrade.Sample.End;
import io.gofka.system.upgrade.Sample.Kind;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * What each release has stored opens whole, and is written on. The nodes' clock starts at the
 * {@link Sample}'s time, so nothing has expired. {@code -Dgofka.rewrite=true} writes missing
 * samples.
 */
class ReleasedDataIT {
  private static final String SAMPLES = "io.gofka.system.upgrade.Sample#ALL";
  static final List<Sample> EARLIER_SAMPLES = Sample.ALL.subList(0, Sample.ALL.size() - 1);
  private static final Map<String, String> COMMITTED = Map.of("isolation.level", "read_committed");

  @TempDir Path folder;
  private MovableClock clock;
  private Admin admin;
  private Admin single;

  @ParameterizedTest
  @FieldSource(SAMPLES)
  void clusterThatWasStoppedAsAWholeOpens(Sample sample) throws Exception {
    open(sample, End.STOPPED);
  }

  @Test
  void clusterOfTheLastReleaseThatWasKilledAsAWholeOpens() throws Exception {
    open(Sample.ALL.getLast(), End.KILLED);
  }

  @InLongRuns
  @ParameterizedTest
  @FieldSource("EARLIER_SAMPLES")
  void clusterOfAnEarlierReleaseThatWasKilledAsAWholeOpens(Sample sample) throws Exception {
    open(sample, End.KILLED);
  }

  private void open(Sample sample, End end) throws Exception {
    if (Boolean.getBoolean("gofka.rewrite") && !Files.exists(sample.archive(end))) {
      SampleWriter.write(sample);
    }
    Zips.unpack(sample.archive(end), folder);
    clock = new MovableClock(Long.parseLong(Files.readString(folder.resolve(Sample.END_TIME))));
    List<TestNode> nodes = new ArrayList<>();
    try (S3Server bucket = S3Server.rclone(folder.resolve("bucket"), Sample.BUCKET_PORT)) {
      Map<String, String> settings =
          sample.has(Kind.BUCKET) ? bucket.settingsInThisJvm() : Map.of();
      for (int id = 1; id <= Sample.SINGLE_ID; id++) {
        var machine = Machine.inFolders(clock, 1);
        var node = new TestNode(machine).withYaml(sample.yaml(id, folder, settings));
        // A leader that moves while it delivers a job uses up one of the job's deliveries.
        nodes.add(node.with("kafka.auto.leader.rebalance.enable", false));
      }
      try {
        TestNode.startAll(nodes);
        admin = nodes.getFirst().admin();
        single = nodes.getLast().admin();
        assertAll(sample);
      } finally {
        TestNode.closeAll(nodes);
      }
    }
  }

  private void assertAll(Sample sample) throws Exception {
    assertLevelIsRaised();
    assertUsers();
    assertTransactions();
    assertGroups();
    if (sample.has(Kind.SCHEMAS)) {
      assertSchemas();
    }
    if (sample.has(Kind.MIRROR)) {
      assertMirrorGoesOn();
    }
    if (sample.has(Kind.BUCKET)) {
      assertUploadsGoOn();
    }
    if (sample.has(Kind.EXPORTS)) {
      assertExports();
    }
    if (sample.has(Kind.CLUSTER_FILE)) {
      assertClusterFileBringsNothingBack();
    }
    if (sample.has(Kind.BACKUP)) {
      assertBackupIsRestored(sample);
    }
    SampleWriter.awaitInSync(admin);
    if (sample.has(Kind.DAMAGE_AND_SET_ASIDE_RECORDS)) {
      assertDamageAndSetAsideRecords();
    } else {
      assertEquals(new JsonArray(), setAsideFolders());
    }
    if (sample.has(Kind.KEY_ORDER)) {
      assertHas("gofka.share.key.order", gofka(0, "export --only groups=ordered -b " + CLUSTER));
    }
  }

  private void assertLevelIsRaised() {
    Await.until(
        "the cluster has gofka.version 5",
        () -> {
          var levels = get(admin.describeFeatures().featureMetadata()).finalizedFeatures();
          return levels.containsKey("gofka.version")
              && levels.get("gofka.version").maxVersionLevel() == 5;
        });
  }

  private void assertUsers() throws Exception {
    assertEquals(
        Set.copyOf(Sample.ACLS),
        Set.copyOf(get(admin.describeAcls(AclBindingFilter.ANY).values())));
    assertEquals(
        Map.of(Sample.SHOP, Map.of("consumer_byte_rate", 1e6)),
        get(admin.describeClientQuotas(ClientQuotaFilter.all()).entities()));
    Map<String, String> shop =
        Map.of(
            "security.protocol",
            "SASL_PLAINTEXT",
            "sasl.mechanism",
            "SCRAM-SHA-256",
            "sasl.jaas.config",
            "org.apache.kafka.common.security.scram.ScramLoginModule required username=shop password=pw;");
    assertReads(Sample.CLUSTER_WITH_LOGIN, shop, ORDERS, "committed", "aborted", "open");
  }

  private void assertTransactions() throws Exception {
    var stored = get(admin.describeTransactions(List.of("ended", "open")).all());
    assertEquals(TransactionState.COMPLETE_ABORT, stored.get("ended").state());
    var open = stored.get("open");
    assertEquals(TransactionState.ONGOING, open.state());
    assertRepeatedBatchIsRecognised(open);
    var commit =
        new EndTxnRequestData()
            .setTransactionalId("open")
            .setProducerId(open.producerId())
            .setProducerEpoch((short) open.producerEpoch())
            .setCommitted(true);
    Await.until(
        "the open transaction is committed",
        () -> {
          var now = get(admin.describeTransactions(List.of("open")).description("open"));
          try (var coordinator = new WireClient(Sample.address(now.coordinatorId()))) {
            return coordinator.ask(commit, 5, EndTxnResponseData.class).errorCode()
                == Errors.NONE.code();
          }
        });
    try (var producer = KafkaClients.producer(CLUSTER, Map.of("transactional.id", "ended"))) {
      producer.initTransactions();
      producer.beginTransaction();
      sendNew(producer, ORDERS);
      producer.commitTransaction();
    }
    assertReads(CLUSTER, COMMITTED, ORDERS, "committed", "open", "new");
    assertEquals(7, committed(admin, "copier", ORDERS));
  }

  /** The batch follows two transactions, each with a record and a marker. */
  private void assertRepeatedBatchIsRecognised(TransactionDescription open) throws Exception {
    var batch =
        MemoryRecords.withTransactionalRecords(
            Compression.NONE,
            open.producerId(),
            (short) open.producerEpoch(),
            0,
            new SimpleRecord(clock.timestampMs(), "open".getBytes(UTF_8)));
    var topic = get(admin.describeTopics(List.of(ORDERS.topic())).allTopicNames());
    int leaderId = topic.get(ORDERS.topic()).partitions().getFirst().leader().id();
    try (var leader = new WireClient(Sample.address(leaderId))) {
      var answer =
          leader.produce(ORDERS, batch, new ProduceRequestData().setTransactionalId("open"));
      assertEquals(4, answer.baseOffset(), answer::toString);
    }
  }

  private void assertGroups() throws Exception {
    for (String group : List.of("classic", "consumer", "streams")) {
      assertEquals(3, committed(admin, group, JOBS), group);
    }
    var groups = get(admin.describeConsumerGroups(List.of("classic", "consumer")).all());
    assertEquals(GroupType.CLASSIC, groups.get("classic").type());
    assertEquals(GroupType.CONSUMER, groups.get("consumer").type());
    var streams = get(admin.describeStreamsGroups(List.of("streams")).all()).get("streams");
    assertEquals(List.of(JOBS.topic()), streams.subtopologies().iterator().next().sourceTopics());
    assertReads(CLUSTER, Map.of(), COPIES, "done", "again", "done too");
    assertEquals(List.of("again#2"), waitingJobs(CLUSTER));
  }

  private static void assertSchemas() {
    var registry = new Visitor(Optional.empty());
    List<String> schemas = List.of("\"int\"", "\"long\"");
    for (int version = 1; version <= schemas.size(); version++) {
      String url = Sample.REGISTRY + "/subjects/rates-value/versions/" + version;
      var answer = registry.send("GET", url, Sample.REGISTRY_HEADERS, "");
      assertEquals(200, answer.statusCode(), answer.body());
      var stored = new JsonObject(answer.body());
      assertEquals(schemas.get(version - 1), stored.getString("schema"));
      assertEquals(version, stored.getInteger("id"));
    }
  }

  private void assertMirrorGoesOn() throws Exception {
    try (var producer = KafkaClients.producer(SINGLE, Map.of())) {
      sendNew(producer, RATES);
    }
    assertReads(CLUSTER, Map.of(), RATES, "copied", "new");
  }

  private void assertUploadsGoOn() throws Exception {
    try (var producer = KafkaClients.producer(CLUSTER, Map.of())) {
      sendNew(producer, TIERED);
    }
    var onDisk = Map.of(TIERED, OffsetSpec.earliestLocal());
    Await.until(
        "all records are only in the bucket",
        () -> get(admin.listOffsets(onDisk).partitionResult(TIERED)).offset() == 3);
    assertReads(CLUSTER, Map.of(), TIERED, "first upload", "second upload", "new");
  }

  private void assertExports() throws Exception {
    gofka(0, "diff " + folder.resolve("cluster.yaml") + " -b " + CLUSTER);
    byte[] bytes = Files.readAllBytes(folder.resolve("cluster.export"));
    var exported = RecoveryFiles.export("cluster.export", bytes).image();
    for (String topic : get(admin.listTopics().names())) {
      assertTrue(exported.topic(topic).isPresent(), topic);
    }
  }

  /** The file has the ACL of the user {@code guest} too, which was removed later. */
  private void assertClusterFileBringsNothingBack() throws Exception {
    assertEquals(
        List.of("User:shop"),
        get(single.describeAcls(AclBindingFilter.ANY).values()).stream()
            .map(acl -> acl.entry().principal())
            .distinct()
            .toList());
  }

  private void assertBackupIsRestored(Sample sample) throws Exception {
    gofka(0, "backup restore " + folder.resolve("backup") + " --yes -b " + SINGLE);
    assertReads(SINGLE, Map.of(), ORDERS, "committed", "aborted");
    try (var producer = KafkaClients.producer(SINGLE, Map.of())) {
      sendNew(producer, ORDERS);
    }
    assertReads(SINGLE, COMMITTED, ORDERS, "committed", "new");
    assertEquals(3, committed(single, "consumer", JOBS));
    if (sample.has(Kind.QUEUES_IN_BACKUP)) {
      assertEquals(List.of("again#1", "done too#1"), waitingJobs(SINGLE));
    }
  }

  private static void assertDamageAndSetAsideRecords() {
    assertHas("Damaged: damaged-0 on broker 1, offset 1", gofka(1, "scrub --status -b " + CLUSTER));
    assertReads(CLUSTER, Map.of(), new TopicPartition("diverged", 0), "before", "after");
    JsonArray folders = setAsideFolders();
    assertEquals(1, folders.size(), folders::encode);
    String[] print = {
      "set-aside", "print", folders.getJsonObject(0).getString("folder"), "--json", "-b", CLUSTER
    };
    var printed = ForkedProcess.run(GofkaProcess.shortLived("64m", List.of(), print), LIMIT);
    assertEquals(
        List.of("dropped"),
        printed.out().lines().map(line -> new JsonObject(line).getString("value")).toList(),
        printed::all);
  }

  private static JsonArray setAsideFolders() {
    return new JsonObject(gofka(0, "set-aside --json -b " + CLUSTER)).getJsonArray("folders");
  }

  private void sendNew(Producer<String, String> producer, TopicPartition to) throws Exception {
    producer.send(new ProducerRecord<>(to.topic(), 0, clock.timestampMs(), null, "new")).get();
  }

  private static void assertReads(
      String bootstrap, Map<String, String> settings, TopicPartition from, String... values) {
    try (var consumer = KafkaClients.consumer(bootstrap, settings)) {
      consumer.assign(List.of(from));
      assertEquals(
          List.of(values), KafkaClients.valuesOf(KafkaClients.read(consumer, values.length)));
    }
  }

  private static List<String> waitingJobs(String bootstrap) {
    try (var member = ShareQueue.subscribe(bootstrap, JOBS.topic(), ShareQueue.EXPLICIT)) {
      return ShareQueue.deliveries(ShareQueue.next(member));
    }
  }

  private static long committed(Admin admin, String group, TopicPartition partition)
      throws Exception {
    var stable = new ListConsumerGroupOffsetsOptions().requireStable(true);
    return get(admin.listConsumerGroupOffsets(group, stable).partitionsToOffsetAndMetadata())
        .get(partition)
        .offset();
  }

  @CanIgnoreReturnValue
  private static String gofka(int exitCode, String line) {
    var calls = new CommandLineCalls();
    int actual = calls.run(List.of((line + " --timeout 600").split(" ", -1)));
    assertEquals(exitCode, actual, () -> calls.out + "\n" + calls.err);
    return calls.out.toString();
  }

  private static void assertHas(String part, String text) {
    assertTrue(text.contains(part), text);
  }
}
