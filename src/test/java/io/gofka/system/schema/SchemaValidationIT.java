package io.gofka.system.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.Topic;
import io.gofka.common.ErrorCode;
import io.gofka.schema.Schema;
import io.gofka.schema.SchemaId;
import io.gofka.schema.SchemaType;
import io.gofka.schema.WireFormat;
import io.gofka.schema.rest.RegistryAddress;
import io.gofka.schema.rest.RemoteRegistry;
import io.gofka.support.Hang;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.support.TestNode;
import io.gofka.support.WireClient;
import io.gofka.system.Kcat;
import io.gofka.system.process.Await;
import io.gofka.system.process.WatchedVertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Producers write to topics that validate. */
class SchemaValidationIT {
  private static final String VALUES = "gofka.value.schema.validation=";
  private static final Schema ORDER =
      Schema.of(
          SchemaType.AVRO,
          """
      {"type":"record","name":"Order","namespace":"shop","fields":[{"name":"paid","type":"boolean"}]}""",
          List.of());
  private static final Schema AMOUNT =
      Schema.of(SchemaType.JSON, "{\"properties\":{\"amount\":{\"type\":\"integer\"}}}", List.of());
  private static final String GOOD = "{\"amount\":1}";
  private static final String BAD = "{\"amount\":\"much\"}";
  private static final String WHY = "The field amount doesn't fit: string found, integer expected.";

  @RegisterExtension static final WatchedVertx WATCHED = new WatchedVertx();
  @RegisterExtension static final TestNode NODE = new TestNode().with("http.port", 0);

  private static int register(String subject, Schema schema) {
    String url = NODE.running().page().orElseThrow().resolve("/registry").toString();
    return new RemoteRegistry(WATCHED.vertx(), RegistryAddress.of(url))
        .register(subject, schema, false, OptionalInt.empty(), OptionalInt.empty())
        .await()
        .id();
  }

  private static void create(String topic, String... settings) throws Exception {
    Map<String, String> configs =
        Stream.of(settings)
            .map(it -> it.split("=", -1))
            .collect(Collectors.toMap(it -> it[0], it -> it[1]));
    NODE.admin()
        .createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(configs)))
        .all()
        .get();
  }

  private static void createForJson(String topic) throws Exception {
    create(topic, VALUES + "json");
    register(topic + "-value", AMOUNT);
  }

  /** Tries again after a retriable error, as a producer does. */
  private static PartitionProduceResponse produce(String topic, MemoryRecords records)
      throws Exception {
    var answer = new AtomicReference<PartitionProduceResponse>();
    try (WireClient client = new WireClient(NODE.address())) {
      Await.until(
          "a final answer",
          () -> {
            answer.set(client.produce(new TopicPartition(topic, 0), records));
            return !ErrorCode.of(answer.get().errorCode()).retriable();
          });
    }
    return answer.get();
  }

  private static List<String> faults(String topic, SimpleRecord... records) throws Exception {
    var answer = produce(topic, MemoryRecords.withRecords(Compression.lz4().build(), records));
    assertEquals(
        answer.recordErrors().isEmpty() ? ErrorCode.NONE : ErrorCode.INVALID_RECORD,
        ErrorCode.of(answer.errorCode()));
    return answer.recordErrors().stream().map(fault -> fault.batchIndexErrorMessage()).toList();
  }

  private static SimpleRecord order(int id, int paid) {
    return new SimpleRecord(WireFormat.write(id, new byte[] {(byte) paid}));
  }

  private static List<String> stored(String topic) {
    List<String> values = new ArrayList<>();
    var partition = new TopicPartition(topic, 0);
    try (var consumer =
        NODE.consumer(Map.of("auto.offset.reset", "earliest", "fetch.max.wait.ms", 10))) {
      consumer.assign(List.of(partition));
      long end = consumer.endOffsets(List.of(partition)).get(partition);
      Await.until(
          "the end of " + topic,
          () -> {
            consumer.poll(Duration.ofMillis(20)).forEach(record -> values.add(record.value()));
            return consumer.position(partition) >= end;
          });
    }
    return values;
  }

  private static double invalid(String topic, String outcome) {
    return NODE.metric(
            "gofka_validation_invalid_records_total{topic=\"%s\",outcome=\"%s\"}"
                .formatted(topic, outcome))
        .orElse(0.0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        VALUES + "id",
        "confluent.value.schema.validation=true",
        "redpanda.value.schema.id.validation=true"
      })
  void idPassesAsSoonAsItBelongsToTheSubject(String setting) throws Exception {
    String topic = setting.substring(0, setting.indexOf('.'));
    create(topic, setting);
    int id = register("other-value", ORDER);
    assertEquals(
        List.of(
            "The value of record 0 has the schema id %d, which is not registered under the subject %s-value."
                .formatted(id, topic)),
        faults(topic, order(id, 7)));
    register(topic + "-value", ORDER);
    assertEquals(List.of(), faults(topic, order(id, 7)));
  }

  @Test
  void refusalNamesRecordAndFieldAndNothingOfTheBatchIsStored() throws Exception {
    create("payload", VALUES + "payload", "compression.type=gzip");
    int id = register("payload-value", ORDER);
    assertEquals(
        List.of(
            "The value of record 1 doesn't fit schema "
                + id
                + ". The field paid is neither true nor false."),
        faults("payload", order(id, 1), order(id, 7), order(id, 0)));
    assertEquals(List.of(), faults("payload", order(id, 1)));
    assertEquals(1, stored("payload").size());
    assertEquals(1, invalid("payload", "refused"));
  }

  @Test
  void lastHeaderHasTheIdAndTombstonesPass() throws Exception {
    create("headers", VALUES + "payload", "gofka.key.schema.validation=id");
    int id = register("headers-key", ORDER);
    register("headers-value", ORDER);
    byte[] paid = {1};
    byte[] guid = new SchemaId.Guid(ORDER.guid()).bytes();
    Header[] headers = {
      new RecordHeader("__value_schema_id", paid),
      new RecordHeader("__value_schema_id", guid),
      new RecordHeader("__key_schema_id", new SchemaId.Id(id).bytes()),
      new RecordHeader("__other_schema_id", paid),
      new RecordHeader("trace", paid)
    };
    var named = new SimpleRecord(0, paid, paid, headers);
    assertEquals(List.of(), faults("headers", named, order(id, 1), new SimpleRecord(paid, null)));
    assertEquals(
        List.of(
            "The key of record 1 has no schema id. Write it with a serializer that uses the schema registry."),
        faults("headers", named, new SimpleRecord(paid, paid)));
  }

  @ParameterizedTest
  @CsvSource({
    "a, io.confluent.kafka.serializers.subject.RecordNameStrategy, shop.Order",
    "b, TopicRecordNameStrategy, b-shop.Order"
  })
  void subjectFollowsTheStrategy(String topic, String strategy, String subject) throws Exception {
    create(topic, VALUES + "id", "confluent.value.subject.name.strategy=" + strategy);
    int id = register(topic + "-value", ORDER);
    assertEquals(1, faults(topic, order(id, 1)).size());
    register(subject, ORDER);
    assertEquals(List.of(), faults(topic, order(id, 1)));
  }

  @Test
  void countedBatchIsStoredAndItsRepetitionIsNeitherCountedNorRefused() throws Exception {
    create("counted", VALUES + "id", "gofka.schema.validation.mode=count");
    var record = new SimpleRecord(BAD.getBytes(UTF_8));
    var batch = MemoryRecords.withIdempotentRecords(Compression.NONE, 99, (short) 0, 0, record);
    assertEquals(0, produce("counted", batch).baseOffset());
    assertEquals(0, produce("counted", batch).baseOffset());
    var refuse =
        new AlterConfigOp(
            new ConfigEntry("gofka.schema.validation.mode", "refuse"), AlterConfigOp.OpType.SET);
    NODE.admin()
        .incrementalAlterConfigs(
            Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "counted"), List.of(refuse)))
        .all()
        .get();

    assertEquals(1, faults("counted", record).size());
    assertEquals(0, produce("counted", batch).baseOffset());
    assertEquals(List.of(BAD), stored("counted"));
    assertEquals(
        List.of(1.0, 1.0), List.of(invalid("counted", "stored"), invalid("counted", "refused")));
  }

  /** A tombstone has its verdict at once, while the batches before it are still being validated. */
  @Test
  void idempotentProducerKeepsItsOrderAndGoesOn() throws Exception {
    createForJson("java");
    var producer = NODE.producer(Map.of("batch.size", 0));
    String key = "k".repeat(100); // Two smaller records could share a batch.
    List<String> values =
        IntStream.range(0, 60)
            .mapToObj(i -> i % 20 == 0 ? BAD : i % 3 == 0 ? null : "{\"amount\":" + i + "}")
            .toList();
    var sent =
        values.stream()
            .map(value -> producer.send(new ProducerRecord<>("java", key, value)))
            .toList();
    producer.flush();

    Throwable cause = assertThrows(ExecutionException.class, sent.get(20)::get).getCause();
    assertTrue(
        assertInstanceOf(InvalidRecordException.class, cause).getMessage().endsWith(WHY),
        cause::toString);
    assertEquals(values.stream().filter(value -> !BAD.equals(value)).toList(), stored("java"));
  }

  @Test
  void transactionalProducerAbortsAndGoesOn() throws Exception {
    createForJson("tx");
    var producer = NODE.producer(Map.of("transactional.id", "tx"));
    producer.initTransactions();
    producer.beginTransaction();
    assertThrows(
        ExecutionException.class, () -> producer.send(new ProducerRecord<>("tx", BAD)).get());
    assertThrows(KafkaException.class, producer::commitTransaction);
    producer.abortTransaction();
    producer.beginTransaction();
    producer.send(new ProducerRecord<>("tx", GOOD)).get();
    producer.commitTransaction();
    assertEquals(List.of(GOOD), stored("tx"));
  }

  @Test
  void refusalWithoutAcksIsCounted() throws Exception {
    create("unacked", VALUES + "id");
    NODE.producer(Map.of("acks", "0")).send(new ProducerRecord<>("unacked", BAD)).get();
    Await.until("the refusal", () -> invalid("unacked", "refused") == 1);
    assertEquals(List.of(), stored("unacked"));
  }

  @Test
  void dashboardHasTheFindingsAndOffersNoSchemaForPlainJson() throws Exception {
    createForJson("shown");
    assertEquals(1, faults("shown", new SimpleRecord(BAD.getBytes(UTF_8))).size());
    assertFalse(api("/topics/shown").contains("\"refused\":0"));
    create("quiet", VALUES + "id");
    Await.until("a zero", () -> api("/views/topic?topic=quiet").contains("\"refused\":0"));
    Await.until("the count", () -> api("/views/topic?topic=shown").contains("\"refused\":1"));
    Await.until("the reason", () -> api("/views/validation?topic=shown").contains(WHY));
    assertEquals("{}", api("/topics/shown/subjects").strip());
  }

  private static String api(String path) throws IOException {
    try (var body =
        NODE.running().page().orElseThrow().resolve("/api/v1" + path).toURL().openStream()) {
      return new String(body.readAllBytes(), UTF_8);
    }
  }

  @Test
  @Needs(Need.KCAT)
  void kcatIsRefused(@TempDir Path folder) throws Exception {
    createForJson("kcat");
    Path line = Files.writeString(folder.resolve("line"), BAD + "\n");
    try (var kcat = Kcat.start(NODE.address(), line, "-P", "-t", "kcat")) {
      var result = kcat.await(Hang.LIMIT);
      assertEquals(1, result.exitCode());
      assertTrue(result.err().contains("Broker failed to validate record"), result.all());
    }
  }

  @Test
  void ownClientFailsEachInvalidRecordWithItsOwnReason() throws Exception {
    createForJson("own");
    var topic = Topic.of("own", Codec.string(), Codec.string());
    try (Gofka kafka = Gofka.builder(NODE.address()).vertx(WATCHED.vertx()).connect()) {
      var sent =
          Stream.of(BAD, "{", GOOD)
              .map(value -> kafka.send(topic.record("k", value)).subscribeAsCompletionStage())
              .toList();
      String first = assertThrows(ExecutionException.class, () -> sent.get(0).get()).getMessage();
      String second = assertThrows(ExecutionException.class, () -> sent.get(1).get()).getMessage();
      assertTrue(first.contains(WHY), first);
      assertTrue(second.contains("not valid JSON"), second);
      sent.get(2).get();
    }
    assertEquals(List.of(GOOD), stored("own"));
  }
}
