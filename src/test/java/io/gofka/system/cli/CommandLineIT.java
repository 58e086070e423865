package io.gofka.system.cli;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.KafkaClients.fresh;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Int32Value;
import com.google.protobuf.MessageLite;
import com.google.protobuf.StringValue;
import com.sun.net.httpserver.HttpServer;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.RegistryCalls;
import io.gofka.system.ShareQueue;
import io.gofka.system.Shell;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands as people use them: in a shell, joined by pipes, stopped by a signal. */
class CommandLineIT {
  @RegisterExtension
  static final BrokerFixture FIXTURE =
      new BrokerFixture(ShareQueue.quick(BrokerSettings.named("command-line")));

  private static final int PARTITIONS = 3;

  private static Shell shell;
  private static Admin admin;

  @BeforeAll
  static void load() {
    shell = new Shell(FIXTURE.bootstrap());
    admin = KafkaClients.admin(FIXTURE.bootstrap());
  }

  @AfterAll
  static void close() {
    admin.close();
  }

  private static String topic(String prefix) throws Exception {
    String topic = fresh(prefix);
    KafkaClients.createTopic(admin, topic, PARTITIONS, Map.of());
    return topic;
  }

  /** A topic with the numbers from 1 on. */
  private static String numbers(String prefix, int last) throws Exception {
    String topic = topic(prefix);
    sendNumbers(topic, 1, last);
    return topic;
  }

  private static void sendNumbers(String topic, int first, int last) {
    try (var producer = KafkaClients.producer(FIXTURE.bootstrap(), Map.of())) {
      for (int number = first; number <= last; number++) {
        producer.send(new ProducerRecord<>(topic, number % PARTITIONS, null, "" + number));
      }
    }
  }

  private static List<String> sorted(String lines) {
    return lines.lines().sorted().toList();
  }

  @Test
  @InLongRuns
  void jsonIsEncodedByASchemaOfTheBrokersRegistryAndCopiedByteForByte() throws Exception {
    String from = topic("refunds");
    String to = topic("refunds-copy");
    String schema = "syntax='proto3'; message Payment {} message Refund { string why = 1; }";
    RegistryCalls.register(FIXTURE.broker(), from + "-value", "PROTOBUF", schema);

    var run =
        shell.run(
            """
            printf '{"why":"late"}\\n{"how":1}\\n' | gofka produce %1$s --value-message Refund
            gofka consume %1$s --filter 'value.why = late' --json | tee lines | gofka produce %2$s --json
            tail -1 lines
            """
                .formatted(from, to));

    assertTrue(run.err().matches("Line 2: .*how.*\\s+"), run.err());
    JsonObject line = new JsonObject(run.out().lines().toList().get(2));
    assertEquals(JsonObject.of("why", "late"), line.getJsonObject("valueJson"));
    assertEquals(from + "-value", line.getJsonObject("valueSchema").getString("subject"));
    assertArrayEquals(all(from).get(0).value(), all(to).get(0).value());
  }

  @Test
  @InLongRuns
  void copyToAProfileStopsAtASchemaIdThatItsRegistryCanNotRead() throws Exception {
    String from = topic("returns");
    String to = fresh("returns-copy");
    String schema = "syntax='proto3'; message Return { string why = 1; }";
    RegistryCalls.register(FIXTURE.broker(), from + "-value", "PROTOBUF", schema);
    String script =
        """
        export XDG_CONFIG_HOME=$PWD/copy-config
        echo '{"why":"late"}' | gofka produce %2$s --value-message Return
        loaded_gofka profiles add same -b %1$s
        loaded_gofka profiles add other -b %1$s --registry http://127.0.0.1:%4$s
        gofka topics copy %2$s %3$s --target-profile other
        gofka topics copy %2$s %3$s --target-profile same
        """;
    var emptyRegistry =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    emptyRegistry.start();
    try {
      var run =
          shell.run(
              script.formatted(
                  FIXTURE.bootstrap(), from, to, emptyRegistry.getAddress().getPort()));

      assertTrue(run.err().matches("(?s).*schema id \\d+, but the target's registry.*"), run.all());
      assertTrue(
          run.out()
              .endsWith(
                  "1 record copied from %s to %s at %s.\n"
                      .formatted(from, to, FIXTURE.bootstrap())),
          run.all());
      assertArrayEquals(all(from).get(0).value(), all(to).get(0).value());
    } finally {
      emptyRegistry.stop(0);
    }
  }

  @Test
  void everyByteSurvivesAPipeFromTopicToTopic() throws Exception {
    String from = topic("from");
    String to = topic("to");
    Map<String, ProducerRecord<byte[], byte[]>> sent = new HashMap<>();
    try (var producer = KafkaClients.bytesProducer(FIXTURE.bootstrap(), Map.of())) {
      for (int i = 0; i < 300; i++) {
        byte[] value = i % 7 == 0 ? null : new byte[] {0, (byte) i, (byte) 200, '\n', '"'};
        var record =
            new ProducerRecord<>(
                from, i % PARTITIONS, 1_767_258_840_000L + i, KafkaClients.bytes("k" + i), value);
        record.headers().add(new RecordHeader("h", new byte[] {(byte) i}));
        record.headers().add(new RecordHeader("h", null));
        producer.send(record);
        sent.put("k" + i, record);
      }
    }

    var none =
        shell.run("gofka consume " + from + " --value-format hex --filter 'value.misspelt exists'");
    assertEquals(
        List.of("", "No match among 300 records."), List.of(none.out(), none.err().strip()));
    String told =
        shell.out(
            "gofka consume "
                + from
                + " --json | gofka produce "
                + to
                + " --json -z zstd --allow-old-records");

    assertEquals(
        new JsonObject().put("topic", to).put("sent", 300).put("failed", 0).put("unknown", 0),
        new JsonObject(told));
    List<ConsumerRecord<byte[], byte[]>> copies = all(to);
    assertEquals(300, copies.size());
    for (var copy : copies) {
      var original = sent.remove(new String(copy.key(), StandardCharsets.UTF_8));
      assertArrayEquals(original.value(), copy.value());
      assertEquals(original.timestamp(), copy.timestamp());
      assertEquals(original.headers(), copy.headers());
    }
  }

  private static List<ConsumerRecord<byte[], byte[]>> all(String topic) {
    try (var consumer = KafkaClients.bytesConsumer(FIXTURE.bootstrap(), Map.of())) {
      List<TopicPartition> partitions =
          IntStream.range(0, PARTITIONS)
              .mapToObj(number -> new TopicPartition(topic, number))
              .toList();
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      long expected = consumer.endOffsets(partitions).values().stream().mapToLong(it -> it).sum();
      List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
      Await.until(
          "all records of " + topic + " are read",
          () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(records::add);
            return records.size() >= expected;
          });
      return records;
    }
  }

  /** The file is what Notepad saves as Unicode; the broker refuses the long line. */
  @Test
  void badLinesAreNamedAndTheOthersAreSent() throws Exception {
    String topic = fresh("lines");
    KafkaClients.createTopic(admin, topic, 1, Map.of("max.message.bytes", "2000"));
    String file = "\uFEFFann:größe\r\nno separator\r\nlong:" + "x".repeat(5_000) + "\r\nbob:5 €";
    Files.writeString(shell.folder().resolve("windows.txt"), file, StandardCharsets.UTF_16LE);

    var produced = shell.run("gofka produce " + topic + " windows.txt -K :");

    assertEquals(1, produced.exitCode(), produced.all());
    List<String> errors = sorted(produced.err());
    assertEquals(2, errors.size(), produced.err());
    assertEquals("Line 2: no ':' between key and value", errors.get(0));
    assertTrue(errors.get(1).startsWith("Line 3: "), produced.err());
    assertEquals("2 records sent to " + topic + ", 2 lines not sent.\n", produced.out());
    assertEquals("ann=größe\nbob=5 €\n", shell.out("gofka consume " + topic + " -K ="));
  }

  @Test
  @InLongRuns
  void profileNamesTheClusterAndFileAndArgumentsArriveUnchangedInAnyLocale() throws Exception {
    String topic = topic("whole");
    Files.writeString(shell.folder().resolve("order.json"), "{\r\n  \"a\": 1\r\n}\r\n");
    String script =
        """
        export XDG_CONFIG_HOME=$PWD/config GOFKA_PROFILE=here LC_ALL=C
        loaded_gofka profiles add here -b PLAINTEXT://%s >/dev/null
        loaded_gofka produce %s order.json
        loaded_gofka produce %2$s order.json --whole -k $'Zo\\xc3\\xab' -H @@a=b
        """;

    var produced = shell.run(script.formatted(FIXTURE.bootstrap(), topic));

    assertTrue(produced.err().startsWith("Nothing is sent, because line 1"), produced.all());
    assertEquals("1 record sent to " + topic + ".\n", produced.out());
    var record = all(topic).get(0);
    assertArrayEquals(KafkaClients.bytes("Zoë"), record.key());
    assertArrayEquals(Files.readAllBytes(shell.folder().resolve("order.json")), record.value());
    assertEquals("@@a", record.headers().toArray()[0].key());
  }

  @Test
  @InLongRuns
  void openTransactionIsNamedAndItsRecordsCanBeFiltered() throws Exception {
    String topic = topic("held");
    String id = fresh("import");
    try (var producer =
        KafkaClients.producer(FIXTURE.bootstrap(), Map.of("transactional.id", id))) {
      producer.initTransactions();
      producer.beginTransaction();
      for (int i = 0; i < 20; i++) {
        String city = i % 2 == 0 ? "Москва" : "Минск";
        producer.send(
            new ProducerRecord<>(topic, 1, null, "{\"n\":" + i + ",\"city\":\"" + city + "\"}"));
      }
      producer.flush();

      var committed = shell.run("gofka consume " + topic);
      String uncommitted =
          shell.out(
              "gofka consume --pattern '"
                  + topic
                  + "|none' --isolation-level read_uncommitted --search москва"
                  + " --filter 'value.n < 9' --last 2 --format '%p@%o %{value.n};'");

      assertEquals(List.of(0, ""), List.of(committed.exitCode(), committed.out()));
      assertTrue(
          committed
              .err()
              .startsWith(
                  "Records of " + topic + "-1 are held back by the open transaction '" + id + "'"),
          committed.err());
      assertEquals("1@6 6;1@8 8;", uncommitted);
      producer.abortTransaction();
    }
  }

  @Test
  void closedPipeEndsQuietly() throws Exception {
    String topic = numbers("pipe", 200_000);
    var head = shell.run("gofka consume " + topic + " | head -2; echo ${PIPESTATUS[0]}");
    assertEquals("", head.err());
    List<String> lines = head.out().lines().toList();
    assertEquals(3, lines.size(), head.out());
    assertEquals("0", lines.get(2));
  }

  @Test
  @InLongRuns
  void memberOfAQueueAcceptsOnlyWhatItPrintsAndTakesNothingBeyondItsLimit() throws Exception {
    try (var queue = new ShareQueue(FIXTURE.bootstrap()).create(Map.of())) {
      queue.send(IntStream.rangeClosed(1, 302).mapToObj(String::valueOf).toArray(String[]::new));
      String consume = "gofka consume %1$s --queue %1$s".formatted(queue.name);
      var unwritable = shell.run(consume + " > /dev/full");
      assertTrue(unwritable.err().contains("The output can't be written"), unwritable.all());

      assertEquals(
          IntStream.rangeClosed(1, 300).mapToObj(String::valueOf).sorted().toList(),
          sorted(shell.out(consume + " --limit 300")));

      var rest = ShareQueue.accept(queue.member(ShareQueue.EXPLICIT), 2);
      assertEquals(List.of("301#1", "302#1"), ShareQueue.deliveries(rest));
    }
  }

  @Test
  @InLongRuns
  void groupGoesOnWhereItsMemberWasStopped() throws Exception {
    String topic = numbers("shared", 50);
    String group = fresh("member");
    String first;
    try (ForkedProcess member = shell.startAlone("consume", topic, "--group", group)) {
      Await.until("50 lines are printed", () -> member.out().lines().count() == 50);
      member.terminate();
      var ended = member.await(LIMIT);
      assertEquals(143, ended.exitCode());
      assertEquals("", ended.err());
      first = ended.out();
    }
    sendNumbers(topic, 51, 60);

    String second = shell.out("gofka consume " + topic + " --end --group " + group);

    assertEquals(
        IntStream.rangeClosed(1, 60).mapToObj(String::valueOf).sorted().toList(),
        sorted(first + second));
    JsonObject lag = new JsonObject(shell.out("gofka groups --json " + group));
    assertEquals(0, lag.getJsonArray("groups").getJsonObject(0).getInteger("lagRecords"));
    String preview =
        shell.out("gofka groups reset " + group + " --to=-5 --dry-run --topic " + topic);
    assertTrue(
        preview.startsWith(
            group + ": 15 offsets of " + topic + " are read again, 0 are skipped.\nPARTITION"),
        preview);
    shell.out("gofka groups reset " + group + " --to=-5 --yes --partition 0 --topic " + topic);
    assertEquals(
        List.of("48", "51", "54", "57", "60"),
        sorted(shell.out("gofka consume " + topic + " --end -g " + group)));
  }

  @Test
  @InLongRuns
  void blankLinesAreNoValuesOfASchema() throws Exception {
    String topic = numbers("typed", 1);
    shell.out("echo '\"int\"' > int.avsc && gofka schemas register " + topic + "-value int.avsc");

    String report = shell.out("printf '1\\n\\n2\\n \\n' | gofka produce --value-schema " + topic);

    assertEquals("2 records sent to " + topic + ".", report.strip());
  }

  @Test
  @InLongRuns
  void timeIsNotTakenForAnOffset() throws Exception {
    String topic = numbers("timed", 3);
    for (String command :
        List.of(
            "groups reset g --yes --to=%s --topic ",
            "records delete --yes --before=%s ", "consume --from=%s ")) {
      var refused = shell.run("gofka " + command.formatted(1735707600) + topic);
      assertTrue(refused.err().contains("@1735707600000"), refused.err());
    }
    assertEquals(3, shell.out("gofka consume --from @1735707600000 " + topic).lines().count());
  }

  /** The pipe holds the command back until the records are deleted. */
  @ParameterizedTest
  @ValueSource(strings = {"", "--follow --from earliest", "--end --group overtaken"})
  void recordsThatAreDeletedUnderASlowReaderAreNamed(String options) throws Exception {
    String topic = topic("overtaken");
    try (var producer = KafkaClients.producer(FIXTURE.bootstrap(), Map.of())) {
      for (int i = 0; i < 4_000; i++) {
        producer.send(new ProducerRecord<>(topic, 0, null, "v".repeat(10_000)));
      }
    }

    var result =
        shell.run(
            "gofka consume %1$s %2$s | { read -r; gofka records delete %1$s --before 3990 --yes >/dev/null; echo; cat; } | wc -l"
                .formatted(topic, options));

    long printed = Long.parseLong(result.out().strip());
    boolean goesOn = options.contains("--group");
    assertEquals(goesOn ? 0 : 1, result.exitCode(), result.all());
    String named = "offsets %s to 3989 of %s-0".formatted(goesOn ? printed - 10 : printed, topic);
    assertTrue(result.err().contains(named), result.all());
  }

  @Test
  @InLongRuns
  void deletedRecordsAreNotCountedAsSkipped() throws Exception {
    String topic = numbers("pruned", 30);
    String reset = "gofka groups reset " + fresh("late") + " --topic " + topic;
    shell.out(reset + " --to earliest --yes");
    admin
        .deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(4)))
        .all()
        .get();

    List<String> preview =
        shell.out(reset + " --to latest --partition 0,1 --dry-run").lines().toList();

    assertTrue(preview.get(0).endsWith(" 16 are skipped."), preview.get(0));
    assertEquals("0 0 10 0 6", preview.get(2).strip().replaceAll(" +", " "));
  }

  @Test
  @InLongRuns
  void nothingIsDeletedWithoutAnAnswer() throws Exception {
    String topic = numbers("precious", 9);
    var unanswered = shell.run("gofka topics delete " + topic);
    assertEquals(2, unanswered.exitCode(), unanswered.all());
    assertTrue(unanswered.err().contains("add --yes"), unanswered.err());
    String refused = shell.out("echo n | gofka records delete --before latest " + topic);
    assertTrue(refused.endsWith("Nothing has been changed.\n"), refused);
    assertEquals(9, all(topic).size());

    shell.out("echo y | gofka topics delete " + topic);

    var gone = shell.run("gofka topics --json " + topic);
    assertEquals(1, gone.exitCode());
    assertEquals(
        "UNKNOWN_TOPIC_OR_PARTITION",
        new JsonObject(gone.err()).getJsonObject("error").getString("code"));
  }

  @Test
  @InLongRuns
  void misspeltNamesAreNoSuccess() throws Exception {
    String topic = topic("names");
    var unset = shell.run("gofka configs unset topic " + topic + " retentoin.ms");
    assertEquals(1, unset.exitCode(), unset.all());
    assertTrue(unset.err().contains("did you mean 'retention.ms'?"), unset.err());
    var consumed = shell.run("gofka consume " + topic + " --partition 7");
    assertEquals(2, consumed.exitCode(), consumed.all());
    assertTrue(
        consumed.err().contains("'" + topic + "' has no partition 7, only "), consumed.err());
  }

  @Test
  @InLongRuns
  void tabKeyFindsTopicsAndOptions() throws Exception {
    String topic = topic("found-by-tab");
    String tab =
        """
        tab() {
          COMP_LINE="$*" COMP_WORDS=("$@") COMP_CWORD=$(($# - 1))
          _gofka
          echo "${COMPREPLY[@]}"
        }
        tab gofka consume found-by
        tab gofka topics create x --repl
        tab gofka gro
        """;
    assertEquals(topic + "\n--replicas\ngroups\n", shell.out(tab));
  }

  @Test
  @InLongRuns
  void tabKeyQuotesNamesFromTheClusterAndDoesNotRunThem() {
    String script =
        """
        gofka() { [[ $1 == transactions ]] && printf '%s\\n' 'id$(echo run)' 'id 2' other; }
        COMP_WORDS=(gofka transactions end id); COMP_CWORD=3
        _gofka
        printf '%s\\n' "${COMPREPLY[@]}"
        """;
    assertEquals("id\\$\\(echo\\ run\\)\nid\\ 2\n", shell.out(script));
  }

  @Test
  @InLongRuns
  void tabKeyFindsTheFileOfAServerButNoFileForTheSettingsOfATopic() {
    String script =
        """
        touch node.yaml
        COMP_WORDS=(gofka %s --config no); COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
        _gofka
        echo "${COMPREPLY[*]}"
        """;
    assertEquals("node.yaml", shell.out(script.formatted("server")).strip());
    assertEquals("", shell.out(script.formatted("topics create")).strip());
  }

  @Test
  @InLongRuns
  void topicDecidesHowLargeARecordMayBe() throws Exception {
    String large = fresh("large");
    KafkaClients.createTopic(admin, large, 1, Map.of("max.message.bytes", "4000000"));
    String send = "head -c 3000000 /dev/zero | tr '\\0' a | gofka produce ";
    assertEquals("1 record sent to " + large + ".", shell.out(send + large).strip());
    var refused = shell.run(send + topic("small"));
    assertEquals(1, refused.exitCode());
    assertTrue(refused.err().contains("see max.message.bytes of the topic"), refused.err());
  }

  @Test
  @InLongRuns
  void clusterMayBeNamedByTheEnvironment() throws Exception {
    String topic = topic("environment");
    String names =
        shell.out("GOFKA_BOOTSTRAP='" + FIXTURE.bootstrap() + "' loaded_gofka topics --names");
    assertTrue(names.lines().anyMatch(topic::equals), names);
  }

  @Test
  @InLongRuns
  void measurementsTellRecordsAndPercentiles() throws Exception {
    String topic = topic("perf");
    JsonObject produced =
        new JsonObject(shell.out("gofka perf produce --json -n 5000 -s 100 " + topic));
    assertEquals(5_000, produced.getInteger("records"));
    assertTrue(produced.getJsonObject("latencyMs").getDouble("maximum") > 0, produced.encode());
    String consumed = shell.out("gofka perf consume " + topic);
    assertTrue(consumed.startsWith("5,000 records in "), consumed);
    String latency = shell.out("gofka perf latency -n 50 " + topic);
    assertTrue(latency.matches("(?s)50 records in .*\nlatency: average .* ms\n"), latency);
  }

  @Test
  @InLongRuns
  void keySentOverHttpIsFoundInEveryPartitionAndReadByAProtoFile() throws Exception {
    String topic = topic("plain");
    JsonArray records =
        JsonArray.of(
            plain("a", 0, StringValue.of("zero")),
            plain("a", 1, StringValue.of("one")),
            plain("ab", 1, StringValue.of("other")),
            plain("a", 2, Int32Value.of(7)));
    var request =
        HttpRequest.newBuilder(
                URI.create(FIXTURE.broker().httpAddress() + "/api/rest-proxy/topics/" + topic))
            .header("Content-Type", "application/vnd.kafka.binary.v2+json")
            .POST(HttpRequest.BodyPublishers.ofString(JsonObject.of("records", records).encode()));
    assertEquals(
        200,
        HttpClient.newHttpClient()
            .send(request.build(), HttpResponse.BodyHandlers.discarding())
            .statusCode());

    var run =
        shell.run(
            """
            mkdir -p protos/shop
            echo 'syntax="proto3"; message Tag {}' > protos/shop/tag.proto
            echo 'syntax="proto3"; import "shop/tag.proto"; message Note { string text = 1; Tag tag = 2; }' > protos/shop/note.proto
            gofka consume %s --key a --value-schema-file protos/shop/note.proto
            """
                .formatted(topic));

    assertEquals(
        List.of("CAc=", "{\"text\":\"one\"}", "{\"text\":\"zero\"}"), sorted(run.out()), run.err());
    assertTrue(run.err().contains("-2@0 doesn't fit protos/shop/note.proto"), run.err());
  }

  private static JsonObject plain(String key, int partition, MessageLite value) {
    Base64.Encoder base64 = Base64.getEncoder();
    return JsonObject.of(
        "key",
        base64.encodeToString(KafkaClients.bytes(key)),
        "value",
        base64.encodeToString(value.toByteArray()),
        "partition",
        partition);
  }
}
