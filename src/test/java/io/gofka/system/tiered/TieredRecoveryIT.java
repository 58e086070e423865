package io.gofka.system.tiered;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.KafkaClients.valuesOf;
import static io.gofka.system.TieredTopic.ONLY_IN_THE_BUCKET;
import static io.gofka.system.tiered.TieredRestoreIT.assertPrints;
import static io.gofka.system.tiered.TieredRestoreIT.gofka;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.platform.bucket.Bucket;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.TieredTopic;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Ports;
import io.gofka.system.process.S3Server;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node with tiered topics loses its metadata, and is recovered from an export. With SeaweedFS.
 */
@InLongRuns
class TieredRecoveryIT {
  private static final BrokerSettings SETTINGS =
      BrokerSettings.named("tiered-recovery").with("log.retention.check.interval.ms", "200");
  private static final BrokerSettings DELETING_SOON =
      SETTINGS.with("gofka.remote.delete.delay.ms", "2000");
  private static final List<String> RECORDS = KafkaClients.values("original", 400);

  /** A delete delay has ten rounds. */
  private static final int ROUNDS_OF_TWO_DELAYS = 25;

  @TempDir Path folder;

  private final S3Server server = S3Server.seaweedFs();
  private final Bucket bucket = server.open(Map.of());

  TieredRecoveryIT() throws IOException {}

  @AfterEach
  void stop() {
    try (server) {
      bucket.close();
    }
  }

  @Test
  void originalGetsItsOwnRecordsAfterACopyHasUploaded() throws Exception {
    try (Broker original = server.node(DELETING_SOON);
        Broker staging = server.node(DELETING_SOON)) {
      original.start();
      create(original, "orders", ONLY_IN_THE_BUCKET);
      upload(original, "orders", RECORDS.subList(0, 100), 100);
      gofka(original, 0, "metadata export " + file("old"));
      original.stop();
      TestFolders.copy(original.dataDir(), staging.dataDir());
      original.start();
      upload(original, "orders", RECORDS.subList(100, 300), 300);
      gofka(original, 0, "metadata export " + file("fresh"));
      loseMetadata(original);
      staging.start();
      for (int end = 125; end <= 300; end += 25) {
        upload(staging, "orders", KafkaClients.values("staging", 25), end);
      }
      awaitRounds(1);
      staging.stop();

      offline(original, 0, "inspect", file("inspection"));
      plan(original, 0, file("fresh"));
      offline(original, 0, "recover", file("plan"), "--yes");
      original.start();

      assertRecords(original, "orders", 300);
      String question = plan(original, 1, file("old"));
      var choices = Pattern.compile("--history (\\d+-\\w+)").matcher(question).results().toList();
      assertEquals(3, choices.size(), question); // Of the copy, the original and the export.
      plan(original, 0, file("old"), "--history", choices.get(1).group(1));
      claimAndAwaitDeletions(original);
      upload(original, "orders", RECORDS.subList(300, 400), 400);
      assertRecords(original, "orders", 400);
    }
  }

  @Test
  void topicsThatWereCreatedTieredOrRestoredAfterTheExportKeepAllRecords() throws Exception {
    List<String> topics = List.of("created", "switched", "restored", "local");
    try (Broker lost = server.node(SETTINGS);
        Broker node = server.node(DELETING_SOON)) {
      lost.start();
      create(lost, "switched", Map.of());
      create(lost, "restored", ONLY_IN_THE_BUCKET);
      upload(lost, "restored", RECORDS.subList(0, 200), 200);
      gofka(lost, 0, "metadata export " + file("export"));

      create(lost, "created", ONLY_IN_THE_BUCKET);
      upload(lost, "created", RECORDS.subList(0, 300), 300);
      gofka(
          lost,
          0,
          "configs set topic switched remote.storage.enable=true gofka.remote.upload.ms=1 local.retention.ms=1");
      upload(lost, "switched", RECORDS.subList(0, 300), 300);
      gofka(lost, 0, "topics delete restored --yes");
      gofka(lost, 0, "tiered restore restored");
      upload(lost, "restored", RECORDS.subList(200, 300), 300);
      // Two folders with the same name, offsets and leader epochs: only the records differ.
      uploadAndKeep(lost, "local", KafkaClients.values("deleted", 300));
      gofka(lost, 0, "topics delete local --yes");
      uploadAndKeep(lost, "local", RECORDS.subList(0, 300));
      loseMetadata(lost);

      offline(lost, 0, "inspect", file("inspection"));
      String plan = plan(lost, 0, file("export"));
      offline(lost, 0, "recover", file("plan"), "--yes");
      TestFolders.copy(lost.dataDir(), node.dataDir());
      node.start();

      assertAll(topics.stream().map(topic -> () -> assertRecords(node, topic, 300)));
      gofka(node, 0, "configs set topic local local.retention.ms=1");
      gofka(node, 0, "configs set topic created retention.ms=1");
      gofka(node, 0, "configs set topic restored retention.bytes=1");
      assertPrints(
          node,
          0,
          "metadata end-hold --dry-run",
          "created +retention.ms=1 +300 of 300 .*restored +retention.bytes=1 ");
      gofka(node, 0, "configs unset topic created retention.ms");
      gofka(node, 0, "configs unset topic restored retention.bytes");
      assertPrints(node, 0, "metadata end-hold --yes", "Retention deletes nothing");
      claimAndAwaitDeletions(node);
      for (String topic : topics) {
        upload(node, topic, RECORDS.subList(300, 400), 400);
        gofka(node, 0, "tiered verify --content " + topic);
        assertRecords(node, topic, 400);
      }
      String spared = find(plan, "no topic gets.*\\s+(\\S+/local-\\w+)");
      assertPrints(node, 0, "tiered restore " + spared + " --as earlier", "300 records");
    }
  }

  @Test
  void snapshotGetsTheOriginalsLaterUploadsOnlyOnTrust() throws Exception {
    try (Broker node = server.node(SETTINGS)) {
      node.start();
      create(node, "orders", ONLY_IN_THE_BUCKET);
      upload(node, "orders", RECORDS.subList(0, 50), 50);
      gofka(node, 0, "metadata export " + file("export"));
      upload(node, "orders", RECORDS.subList(50, 100), 100);
      String orders = folderOf(node, "orders");
      node.pause();
      TestFolders.copy(node.dataDir(), folder.resolve("snapshot"));
      node.resume();
      upload(node, "orders", KafkaClients.values("later", 100), 200);
      node.kill();
      TestFolders.delete(node.dataDir());
      TestFolders.copy(folder.resolve("snapshot"), node.dataDir());
      TestFolders.delete(node.dataDir().resolve("metadata"));

      offline(node, 0, "inspect", file("inspection"));
      assertHas(plan(node, 1, file("export")), "orders-0: " + orders + " has uploads or deletions");
      assertFalse(Files.exists(folder.resolve("plan")));
      assertHas(plan(node, 0, file("export"), "--trust", orders), "taken without proof");
      plan(node, 0, file("export"), "--distrust", orders);
      offline(node, 0, "recover", file("plan"), "--yes");
      node.start();

      upload(node, "orders", RECORDS.subList(100, 300), 300);
      assertRecords(node, "orders", 300);
    }
  }

  @Test
  void copyThatNeverReachedTheBucketKeepsItsOwnRecords() throws Exception {
    try (Broker original = server.node(SETTINGS);
        Broker staging = server.node(SETTINGS, Map.of("gofka.remote.endpoint", deadEndpoint()))) {
      original.start();
      uploadAndKeep(original, "orders", RECORDS.subList(0, 100));
      gofka(original, 0, "metadata export " + file("export"));
      original.stop();
      TestFolders.copy(original.dataDir(), staging.dataDir());
      var partition = new TopicPartition("orders", 0);
      staging.start();
      KafkaClients.send(staging.bootstrap(), partition, RECORDS.subList(100, 300));
      loseMetadata(staging);
      original.start();
      KafkaClients.send(original.bootstrap(), partition, KafkaClients.values("other", 100));
      awaitOffset(original, "orders", OffsetSpec.latestTiered(), 199);
      original.stop();
      TestFolders.delete(original.dataDir());
      TestFolders.copy(staging.dataDir(), original.dataDir());
      Broker recovered = original; // Its settings reach the bucket.

      offline(recovered, 0, "inspect", file("inspection"));
      String question = plan(recovered, 1, file("export"));
      assertHas(question, "orders-0 has uploads that differ from its logs");
      plan(recovered, 0, file("export"), "--history", find(question, "Or --history (\\S+)"));
      offline(recovered, 0, "recover", file("plan"), "--yes");
      recovered.start();

      gofka(recovered, 0, "metadata end-hold --yes");
      gofka(recovered, 0, "configs set topic orders local.retention.ms=1");
      upload(recovered, "orders", RECORDS.subList(300, 400), 400);
      assertRecords(recovered, "orders", 400);
    }
  }

  @Test
  void foldersThatFitOnlyByTheirOffsetsNeedAChoice() throws Exception {
    try (Broker node = server.node(SETTINGS)) {
      node.start();
      createTopicThatIdentifiesTheCluster(node);
      for (String topic : List.of("same", "source", "replaced")) {
        create(node, topic, ONLY_IN_THE_BUCKET);
      }
      upload(node, "same", RECORDS.subList(0, 100), 100);
      upload(node, "source", RECORDS.subList(0, 100), 100);
      upload(node, "replaced", KafkaClients.values("deleted", 100), 100);
      String same = folderOf(node, "same");
      String source = folderOf(node, "source");
      String replaced = folderOf(node, "replaced");
      gofka(node, 0, "metadata export " + file("export"));
      for (String topic : List.of("same", "source", "replaced")) {
        gofka(node, 0, "topics delete " + topic + " --yes");
      }
      gofka(node, 0, "tiered restore same");
      gofka(node, 0, "tiered restore " + source + " --as replaced");
      assertRecords(node, "same", 100);
      assertRecords(node, "replaced", 100);
      loseMetadata(node);

      offline(node, 0, "inspect", file("inspection"));
      assertHas(plan(node, 1, file("export")), "--distrust " + replaced + "," + same + " ");
      assertHas(plan(node, 1, file("export"), "--trust", same), "--distrust " + replaced + " ");
      String plan = plan(node, 0, file("export"), "--trust", same, "--distrust", replaced);
      offline(node, 0, "recover", file("plan"), "--yes");
      node.start();

      assertHas(plan, "replaced-0 begins at offset 100");
      assertRecords(node, "same", 100);
      assertRecords(node, "source", 100);
      awaitOffset(node, "replaced", OffsetSpec.earliest(), 100);
    }
  }

  @Test
  void recoveryWithoutTheBucketNamesThePartitionsAndAClaimDeletesNoneOfTheirRecords()
      throws Exception {
    try (Broker node = server.node(DELETING_SOON)) {
      node.start();
      createTopicThatIdentifiesTheCluster(node);
      gofka(node, 0, "metadata export " + file("untiered"));
      create(node, "known", ONLY_IN_THE_BUCKET);
      upload(node, "known", RECORDS.subList(0, 100), 100);
      gofka(node, 0, "metadata export " + file("export"));
      awaitRounds(2);
      upload(node, "known", RECORDS.subList(100, 300), 300);
      create(node, "created", ONLY_IN_THE_BUCKET);
      upload(node, "created", RECORDS.subList(0, 300), 300);
      String known = folderOf(node, "known");
      loseMetadata(node);
      String endpoint = server.settings().get("gofka.remote.endpoint");
      Files.writeString(
          config(node), Files.readString(config(node)).replace(endpoint, deadEndpoint()));

      offline(node, 0, "inspect", file("inspection"));
      assertHas(plan(node, 0, file("untiered")), "known-0 begins at offset 300");
      assertHas(plan(node, 1, file("export")), "add --without-bucket");
      String plan = plan(node, 0, file("export"), "--without-bucket");
      offline(node, 0, "recover", file("plan"), "--yes");
      node.start();

      assertHas(plan, "created-0 begins at offset 300");
      assertHas(plan, "known-0: Offsets before 300 can't be read.");
      awaitOffset(node, "known", OffsetSpec.earliest(), 300);
      try (Admin admin = KafkaClients.admin(node.bootstrap())) {
        var gap = Map.of(new TopicPartition("known", 0), RecordsToDelete.beforeOffset(300));
        admin.deleteRecords(gap).all().get(LIMIT.toSeconds(), TimeUnit.SECONDS);
      }
      upload(node, "known", RECORDS.subList(300, 400), 400);
      gofka(node, 0, "metadata end-hold --yes");
      claimAndAwaitDeletions(node);
      gofka(node, 0, "tiered restore created --as created2");
      gofka(node, 0, "tiered restore " + known + " --as known2 --history 0-0000000000000000");
      assertRecords(node, "created2", 300);
      assertRecords(node, "known2", 300);
    }
  }

  /** A plan refuses an export that knows none of the logs. */
  private static void createTopicThatIdentifiesTheCluster(Broker node) throws Exception {
    create(node, "plain", Map.of());
    KafkaClients.send(node.bootstrap(), new TopicPartition("plain", 0), RECORDS.subList(0, 1));
  }

  private static String deadEndpoint() {
    return "http://127.0.0.1:" + Ports.free();
  }

  private static String folderOf(Broker node, String topic) {
    return find(gofka(node, 0, "tiered --json " + topic), "\"folder\" *: *\"([^\"]+)");
  }

  private static String find(String printed, String patternWithGroup) {
    Matcher found = Pattern.compile(patternWithGroup).matcher(printed);
    assertTrue(found.find(), printed);
    return found.group(1);
  }

  private static void assertHas(String printed, String text) {
    assertTrue(printed.contains(text), printed);
  }

  private static Path config(Broker node) {
    return node.dataDir().resolveSibling("node.yaml");
  }

  private static void loseMetadata(Broker node) {
    node.kill();
    TestFolders.delete(node.dataDir().resolve("metadata"));
  }

  @CanIgnoreReturnValue
  private String plan(Broker node, int exitCode, String... more) throws Exception {
    var usual = Stream.of("plan", "--out", file("plan"), file("inspection"));
    return offline(node, exitCode, Stream.concat(usual, Stream.of(more)).toArray(String[]::new));
  }

  /** In a process of its own, which has the bucket's keys. */
  @CanIgnoreReturnValue
  private String offline(Broker node, int exitCode, String... step) throws Exception {
    List<String> arguments = new ArrayList<>(List.of("metadata"));
    arguments.addAll(List.of(step));
    arguments.addAll(List.of("--config", config(node).toString()));
    var command = GofkaProcess.shortLived("256m", List.of(), arguments.toArray(String[]::new));
    try (var process = ForkedProcess.start(command, server.environment(), null)) {
      assertEquals(exitCode, process.await(LIMIT).exitCode(), process.err());
      return process.out() + process.err();
    }
  }

  private String file(String name) {
    return folder.resolve(name).toString();
  }

  private static void create(Broker node, String topic, Map<String, String> settings)
      throws Exception {
    try (Admin admin = KafkaClients.admin(node.bootstrap())) {
      KafkaClients.createTopic(admin, topic, 1, settings);
    }
  }

  /** Returns when the records have left the disk. */
  private void upload(Broker node, String topic, List<String> values, long endOffset)
      throws Exception {
    KafkaClients.send(node.bootstrap(), new TopicPartition(topic, 0), values);
    awaitOffset(node, topic, OffsetSpec.earliestLocal(), endOffset);
  }

  private void uploadAndKeep(Broker node, String topic, List<String> values) throws Exception {
    create(node, topic, Map.of("remote.storage.enable", "true", "gofka.remote.upload.ms", "1"));
    KafkaClients.send(node.bootstrap(), new TopicPartition(topic, 0), values);
    awaitOffset(node, topic, OffsetSpec.latestTiered(), values.size() - 1);
  }

  private void awaitOffset(Broker node, String topic, OffsetSpec spec, long offset) {
    try (Admin admin = KafkaClients.admin(node.bootstrap())) {
      new TieredTopic(topic, admin, bucket).awaitOffset(spec, offset);
    }
  }

  private static void assertRecords(Broker node, String topic, int count) {
    try (var consumer =
        KafkaClients.consumer(
            node.bootstrap(), Map.of("auto.offset.reset", "none", "fetch.max.wait.ms", "50"))) {
      var partition = new TopicPartition(topic, 0);
      consumer.assign(List.of(partition));
      consumer.seek(partition, 0);
      assertIterableEquals(
          RECORDS.subList(0, count), valuesOf(KafkaClients.read(consumer, count)), topic);
    }
  }

  private void claimAndAwaitDeletions(Broker node) {
    assertPrints(node, 0, "tiered claim --yes", "The bucket is claimed");
    awaitRounds(ROUNDS_OF_TWO_DELAYS);
  }

  private void awaitRounds(int count) {
    long round = TieredCopiesIT.lastRound(bucket) + count;
    Await.slowlyUntil(() -> "round " + round, () -> TieredCopiesIT.lastRound(bucket) >= round);
  }
}
