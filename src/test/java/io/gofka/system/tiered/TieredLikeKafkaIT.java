package io.gofka.system.tiered;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InLongRuns;
import io.gofka.support.WireClient;
import io.gofka.system.KafkaClients;
import io.gofka.system.TieredTopic;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.KafkaTool;
import io.gofka.system.process.S3Server;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.AlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.FetchResponse;
import org.junit.jupiter.api.Test;

/**
 * The same steps with Gofka and with Apache Kafka, which has its {@code LocalTieredStorage}, give
 * the same answers, except for those that are listed here.
 */
@InLongRuns
class TieredLikeKafkaIT {
  private static final BrokerSettings SETTINGS =
      BrokerSettings.ofCluster("tiered-like-kafka", "512m")
          .with("log.retention.check.interval.ms", "200");
  private static final String ON = "remote.storage.enable=true";
  private static final String OFF = "remote.storage.enable=false";
  private static final String MAY_DELETE = " remote.log.delete.on.disable=true";
  private static final String NO_COPY = " remote.log.copy.disable=true";

  /** Two records fill a segment. */
  private static final int RECORD_BYTES = 400_000;

  private static final List<String> OFFSET_NAMES =
      List.of(
          "latest",
          "earliest",
          "max-timestamp",
          "earliest-local",
          "latest-tiered",
          "earliest-pending-upload");

  private interface Steps {
    void run(Run run) throws Exception;
  }

  private static void assertDifferences(String expected, Steps steps) throws Exception {
    try (S3Server server = S3Server.seaweedFs()) {
      Broker kafka = ApacheKafkaProcess.withLocalTieredStorage(SETTINGS);
      assertEquals(expected, differences(kafka, server.node(SETTINGS), steps));
    }
  }

  private static String differences(Broker kafka, Broker gofka, Steps steps) throws Exception {
    Map<String, String> ours = answers(gofka, steps);
    Map<String, String> theirs = answers(kafka, steps);
    assertEquals(theirs.keySet(), ours.keySet());
    return theirs.keySet().stream()
        .filter(step -> !theirs.get(step).equals(ours.get(step)))
        .map(step -> "%s: Kafka %s, Gofka %s\n".formatted(step, theirs.get(step), ours.get(step)))
        .collect(Collectors.joining());
  }

  private static Map<String, String> answers(Broker broker, Steps steps) throws Exception {
    try (broker) {
      broker.start();
      try (Admin admin = KafkaClients.admin(broker.bootstrap());
          WireClient wire = new WireClient(broker.bootstrap())) {
        Run run = new Run(broker.bootstrap(), admin, wire, new LinkedHashMap<>());
        steps.run(run);
        return run.answers();
      }
    }
  }

  @Test
  void brokersWithoutTieredStorageRefuseTheSame() throws Exception {
    Steps steps =
        run -> {
          for (String settings : List.of(ON, OFF, "local.retention.ms=5" + NO_COPY + MAY_DELETE)) {
            run.tryToCreate(settings);
            run.tryToChange("", settings);
          }
        };
    assertEquals(
        "", differences(new ApacheKafkaProcess(SETTINGS), new GofkaProcess(SETTINGS), steps));
  }

  @Test
  void settingsAndRefusalsAreTheSame() throws Exception {
    // Kafka accepts the setting for internal topics, and doesn't follow it. Gofka compares local
    // and total retention for each tiered topic, which may have a total retention of its own.
    assertDifferences(
        """
        create __consumer_offsets remote.storage.enable=true: Kafka NONE, Gofka INVALID_CONFIG
        create __transaction_state remote.storage.enable=true: Kafka NONE, Gofka INVALID_CONFIG
        all brokers log.local.retention.ms=-1: Kafka INVALID_REQUEST, Gofka NONE
        all brokers log.retention.ms=10 log.local.retention.ms=20: Kafka INVALID_REQUEST, Gofka NONE
        """,
        TieredLikeKafkaIT::trySettings);
  }

  private static void trySettings(Run run) throws Exception {
    run.create("described", ON);
    run.describe(new ConfigResource(ConfigResource.Type.TOPIC, "described"), "remote.", "local.");
    run.describe(
        new ConfigResource(ConfigResource.Type.BROKER, "1"),
        "log.local.",
        "remote.fetch.",
        "remote.log.reader.threads",
        "remote.log.manager.copy.max",
        "remote.log.storage.system");
    List<String> settings =
        new ArrayList<>(
            List.of(
                "cleanup.policy=compact",
                "cleanup.policy=compact,delete",
                "cleanup.policy=",
                "remote.log.copy.disable=maybe",
                NO_COPY.trim(),
                MAY_DELETE.trim()));
    for (String unit : List.of("ms", "bytes")) {
      for (long total : List.of(-1L, 1000L)) {
        for (long local : List.of(-3L, -2L, -1L, 0L, 999L, 1000L, 1001L)) {
          String both = "retention.%s=%s local.retention.%1$s=%s".formatted(unit, total, local);
          settings.addAll(List.of(both, both + NO_COPY));
        }
      }
    }
    for (String each : settings) {
      run.tryToCreate(each);
      run.tryToCreate(ON + " " + each);
      run.tryToChange(ON, each);
    }
    run.tryToCreate("remote.storage.enable=maybe");
    run.tryToChange("", ON);
    run.tryToChange("cleanup.policy=compact", ON);
    run.tryToChange("cleanup.policy=compact", ON + " cleanup.policy=delete");
    run.tryToChange("retention.ms=10 local.retention.ms=20", ON);
    run.tryToChange(ON + " local.retention.ms=20", "retention.ms=10");
    run.tryToChange(ON + " local.retention.ms=20", NO_COPY.trim());
    run.tryToChange(ON + " local.retention.ms=20", "local.retention.ms" + NO_COPY);
    for (String before : List.of(ON, ON + MAY_DELETE, ON + NO_COPY)) {
      for (String change : List.of(OFF, OFF + MAY_DELETE, "remote.storage.enable")) {
        run.tryToChange(before, change);
      }
      run.tryToChange(before, OFF + MAY_DELETE + " cleanup.policy=compact");
      run.tryToReplace(before, "retention.ms=5");
      run.tryToReplace(before, MAY_DELETE.trim());
    }
    for (String internal : List.of("__consumer_offsets", "__transaction_state")) {
      run.note("create " + internal + " " + ON, run.creation(internal, ON));
    }
    var brokers = new ConfigResource(ConfigResource.Type.BROKER, "");
    for (String change :
        List.of(
            "remote.log.storage.system.enable=false",
            "remote.fetch.max.wait.ms=0",
            "remote.fetch.max.wait.ms=100",
            "remote.log.reader.threads=0",
            "remote.log.reader.threads=12",
            "remote.log.manager.copy.max.bytes.per.second=0",
            "remote.log.manager.copy.max.bytes.per.second=1000000",
            "log.local.retention.ms=-3",
            "log.local.retention.ms=1000",
            "log.local.retention.ms=-1",
            "log.retention.ms=10 log.local.retention.ms=20")) {
      run.note("all brokers " + change, run.change(brokers, change));
    }
  }

  @Test
  void offsetsSizesAndToolsAreTheSame() throws Exception {
    long firstMs = System.currentTimeMillis() - 60_000;
    // Gofka answers "earliest" without the bucket, so it doesn't know that offset's epoch. Kafka
    // seeks the highest timestamp among all local records, deleted ones included, and no others.
    assertDifferences(
        """
        deleted locally, earliest: Kafka 0 in epoch 0, Gofka 0 in epoch -1
        deleted locally, max-timestamp: Kafka 8 in epoch 0 at time 8, Gofka 3 in epoch 0 at time 50
        deleted before 3, earliest: Kafka 3 in epoch 0, Gofka 3 in epoch -1
        deleted before 3, max-timestamp: Kafka 8 in epoch 0 at time 8, Gofka 3 in epoch 0 at time 50
        all deleted, max-timestamp: Kafka 8 in epoch 0 at time 8, Gofka -1 in epoch -1
        all deleted, latest-tiered: Kafka 7 in epoch -1, Gofka 7 in epoch 0
        uploads stopped, earliest: Kafka 0 in epoch 0, Gofka 0 in epoch -1
        uploads stopped, max-timestamp: Kafka 4 in epoch 0 at time 4, Gofka 3 in epoch 0 at time 50
        expired before 4, earliest: Kafka 4 in epoch 0, Gofka 4 in epoch -1
        all uploaded, earliest: Kafka 0 in epoch 0, Gofka 0 in epoch -1
        all uploaded, max-timestamp: Kafka -1 in epoch -1, Gofka 0 in epoch 0 at time 0
        """,
        run -> followOffsets(run, firstMs));
  }

  private static void followOffsets(Run run, long firstMs) throws Exception {
    TieredTopic plain = run.create("plain", "");
    run.append(plain, firstMs, 0, 1);
    run.look("not tiered", plain, firstMs);

    TieredTopic topic = run.create("clicks", ON + " segment.bytes=1048576");
    run.look("empty", topic, firstMs);
    run.append(topic, firstMs, 0, 2);
    // Kafka refuses a search by time until it has loaded the partition's remote metadata.
    topic.awaitOffset(OffsetSpec.forTimestamp(firstMs), 0);
    run.look("before the first upload", topic, firstMs);
    run.append(topic, firstMs, 2, 9);
    topic.awaitOffset(OffsetSpec.latestTiered(), 7);
    run.look("uploaded", topic, firstMs);
    topic.set("local.retention.bytes", "" + 3 * RECORD_BYTES);
    run.awaitDisk(topic, 6, 3);
    run.look("deleted locally", topic, firstMs);
    for (String name : OFFSET_NAMES.stream().filter(it -> !it.startsWith("max")).toList()) {
      run.tool("GetOffsetShell", "--topic", "clicks", "--time", name);
    }

    Path file = TestFolders.create("delete-records").resolve("offsets.json");
    Files.writeString(
        file,
        """
        {"version": 1, "partitions": [{"topic": "clicks", "partition": 0, "offset": 3}]}""");
    run.tool("DeleteRecordsCommand", "--offset-json-file", file.toString());
    run.look("deleted before 3", topic, firstMs);
    run.deleteBefore(topic, 1);
    run.deleteBefore(topic, 10);
    run.deleteBefore(topic, 7);
    run.awaitDisk(topic, 7, 3);
    run.look("deleted before 7", topic, firstMs);
    run.deleteBefore(topic, -1);
    run.awaitDisk(topic, 9, 1);
    run.look("all deleted", topic, firstMs);

    String small = ON + " segment.bytes=1048576 local.retention.bytes=1";
    TieredTopic stopped = run.create("stopped", small);
    run.append(stopped, firstMs, 0, 5);
    run.awaitDisk(stopped, 4, 1);
    run.note("stop uploads", run.change(resource(stopped), "local.retention.bytes" + NO_COPY));
    run.look("uploads stopped", stopped, firstMs);
    run.note("switch off", run.change(resource(stopped), OFF + MAY_DELETE));
    stopped.awaitOffset(OffsetSpec.earliest(), 4);
    run.look("switched off", stopped, firstMs);

    TieredTopic expiring = run.create("expiring", small);
    run.append(expiring, firstMs, 0, 9);
    run.awaitDisk(expiring, 8, 1);
    expiring.set("retention.bytes", "" + 4 * RECORD_BYTES);
    expiring.awaitOffset(OffsetSpec.earliest(), 4);
    run.look("expired before 4", expiring, firstMs);

    // Kafka uploads the active segment when its local retention ends, Gofka by a setting.
    TieredTopic idle = run.create("idle", ON + " local.retention.ms=1");
    run.change(resource(idle), "gofka.remote.upload.ms=1");
    run.append(idle, firstMs, 0, 1);
    run.awaitDisk(idle, 1, 0);
    run.look("all uploaded", idle, firstMs);
  }

  private static ConfigResource resource(TieredTopic topic) {
    return new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
  }

  /** Settings are words such as {@code key=value}; a key alone removes the setting. */
  private record Run(String bootstrap, Admin admin, WireClient wire, Map<String, String> answers) {
    void note(String step, Object answer) {
      assertEquals(null, answers.put(step.trim(), answer.toString()), step);
    }

    private static Map<String, String> parse(String settings) {
      Map<String, String> parsed = new HashMap<>();
      Arrays.stream(settings.split(" "))
          .filter(word -> !word.isEmpty())
          .map(word -> word.split("=", 2))
          .forEach(pair -> parsed.put(pair[0], pair.length == 2 ? pair[1] : null));
      return parsed;
    }

    private static Errors errorOf(KafkaFuture<?> future) throws Exception {
      try {
        get(future);
        return Errors.NONE;
      } catch (ExecutionException refused) {
        return Errors.forException(refused.getCause());
      }
    }

    Errors creation(String name, String settings) throws Exception {
      var topic = new NewTopic(name, 1, (short) 1).configs(parse(settings));
      return errorOf(admin.createTopics(List.of(topic)).all());
    }

    TieredTopic create(String name, String settings) throws Exception {
      assertEquals(Errors.NONE, creation(name, settings), settings);
      var topic = new TieredTopic(name, admin, null);
      topic.awaitOffset(OffsetSpec.latest(), 0);
      return topic;
    }

    Errors change(ConfigResource resource, String settings) throws Exception {
      List<AlterConfigOp> changes = new ArrayList<>();
      parse(settings)
          .forEach(
              (key, value) ->
                  changes.add(
                      new AlterConfigOp(
                          new ConfigEntry(key, value),
                          value == null ? OpType.DELETE : OpType.SET)));
      return errorOf(admin.incrementalAlterConfigs(Map.of(resource, changes)).all());
    }

    void tryToCreate(String settings) throws Exception {
      note("create " + settings, creation("t" + answers.size(), settings));
    }

    void tryToChange(String before, String settings) throws Exception {
      String name = "t" + answers.size();
      assertEquals(Errors.NONE, creation(name, before), before);
      var topic = new ConfigResource(ConfigResource.Type.TOPIC, name);
      note("change [" + before + "] " + settings, change(topic, settings));
    }

    /** With AlterConfigs, which removes the settings that it doesn't name. */
    void tryToReplace(String before, String settings) throws Exception {
      var topic =
          new AlterConfigsResource()
              .setResourceType(ConfigResource.Type.TOPIC.id())
              .setResourceName(create("t" + answers.size(), before).name());
      parse(settings)
          .forEach(
              (key, value) ->
                  topic.configs().add(new AlterableConfig().setName(key).setValue(value)));
      var request = new AlterConfigsRequestData();
      request.resources().add(topic);
      var answer = wire.ask(request, 2, AlterConfigsResponseData.class).responses().get(0);
      note("replace [" + before + "] " + settings, Errors.forCode(answer.errorCode()));
    }

    void describe(ConfigResource resource, String... prefixes) throws Exception {
      Config config = get(admin.describeConfigs(List.of(resource)).all()).get(resource);
      for (ConfigEntry entry : config.entries()) {
        if (Arrays.stream(prefixes).anyMatch(entry.name()::startsWith)) {
          note(
              "describe " + entry.name(),
              List.of(entry.value(), entry.type(), entry.source(), entry.isReadOnly()));
        }
      }
    }

    /** A batch for each offset. The record at offset 3 has the highest timestamp. */
    void append(TieredTopic topic, long firstMs, int from, int end) throws IOException {
      for (int offset = from; offset < end; offset++) {
        var record =
            new SimpleRecord(firstMs + (offset == 3 ? 50 : offset), new byte[RECORD_BYTES]);
        var batch = MemoryRecords.withRecords(Compression.NONE, record);
        assertEquals(offset, wire.produce(topic.partition(), batch).baseOffset());
      }
    }

    void deleteBefore(TieredTopic topic, long offset) throws Exception {
      var deleted =
          admin
              .deleteRecords(Map.of(topic.partition(), RecordsToDelete.beforeOffset(offset)))
              .lowWatermarks()
              .get(topic.partition());
      Errors error = errorOf(deleted);
      note("delete before " + offset, error == Errors.NONE ? get(deleted).lowWatermark() : error);
    }

    void tool(String mainClass, String... args) {
      List<String> all = new ArrayList<>(List.of(args));
      all.addAll(List.of("--bootstrap-server", bootstrap));
      var command = KafkaTool.command(bootstrap, "org.apache.kafka.tools." + mainClass, all);
      ForkedProcess.Result result = ForkedProcess.run(command, LIMIT);
      assertEquals(0, result.exitCode(), result::all);
      note(mainClass + " " + Path.of(args[args.length - 1]).getFileName(), result.out().trim());
    }

    /** All special offsets, some times, some fetches, and the size on the disk. */
    void look(String state, TieredTopic topic, long firstMs) throws Exception {
      for (int i = 0; i < OFFSET_NAMES.size(); i++) {
        note(state + ", " + OFFSET_NAMES.get(i), listOffsets(topic, -1 - i, firstMs));
      }
      for (int afterMs : List.of(0, 2, 7, 51)) {
        note(state + ", time " + afterMs, listOffsets(topic, firstMs + afterMs, firstMs));
      }
      for (int offset : List.of(0, 3, 7, 10)) {
        note(state + ", fetch at " + offset, fetch(topic, offset));
      }
      note(state + ", records on the disk", recordsOnTheDisk(topic));
    }

    /** Segments are deleted a moment after the local start has moved. */
    void awaitDisk(TieredTopic topic, long localStart, int mostRecords) {
      topic.awaitOffset(OffsetSpec.earliestLocal(), localStart);
      Await.until("segments are deleted", () -> recordsOnTheDisk(topic) <= mostRecords);
    }

    private long recordsOnTheDisk(TieredTopic topic) throws Exception {
      var directories = get(admin.describeLogDirs(List.of(1)).descriptions().get(1));
      var replica = directories.values().iterator().next().replicaInfos().get(topic.partition());
      return replica.size() / RECORD_BYTES;
    }

    private String listOffsets(TieredTopic topic, long timestamp, long firstMs) throws IOException {
      var asked =
          new ListOffsetsTopic()
              .setName(topic.name())
              .setPartitions(List.of(new ListOffsetsPartition().setTimestamp(timestamp)));
      var request =
          new ListOffsetsRequestData()
              .setReplicaId(-1)
              .setTimeoutMs(60_000)
              .setTopics(List.of(asked));
      var found =
          wire.ask(request, 11, ListOffsetsResponseData.class).topics().get(0).partitions().get(0);
      if (found.errorCode() != 0) {
        return Errors.forCode(found.errorCode()).name();
      }
      String time = found.timestamp() < 0 ? "" : " at time " + (found.timestamp() - firstMs);
      return found.offset() + " in epoch " + found.leaderEpoch() + time;
    }

    /** The first answer with records or an error; at the end of the log, the first of all. */
    private String fetch(TieredTopic topic, long offset) {
      var asked =
          new FetchTopic()
              .setTopic(topic.name())
              .setPartitions(
                  List.of(new FetchPartition().setFetchOffset(offset).setPartitionMaxBytes(1)));
      var request =
          new FetchRequestData().setMaxWaitMs(100).setMinBytes(1).setTopics(List.of(asked));
      String[] answer = {""};
      Await.until(
          "an answer at " + offset,
          () -> {
            var part =
                wire.ask(request, 12, FetchResponseData.class)
                    .responses()
                    .get(0)
                    .partitions()
                    .get(0);
            var batches = FetchResponse.recordsOrFail(part).batches().iterator();
            boolean hasRecords = batches.hasNext();
            answer[0] =
                part.errorCode() != 0
                    ? Errors.forCode(part.errorCode()).name()
                    : "%s of %s to %s"
                        .formatted(
                            hasRecords ? batches.next().baseOffset() : "nothing",
                            part.logStartOffset(),
                            part.highWatermark());
            return hasRecords || part.errorCode() != 0 || offset >= part.highWatermark();
          });
      return answer[0];
    }
  }
}
