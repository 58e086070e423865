package io.gofka.system.schema;

import static io.gofka.client.Position.earliest;
import static io.gofka.client.Position.latest;
import static io.gofka.support.Hang.LIMIT;
import static io.gofka.support.Hang.LONG_LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.TextFormat;
import io.gofka.client.AvroCodec;
import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.JsonSchemaCodec;
import io.gofka.client.KafkaRecord;
import io.gofka.client.ProtobufCodec;
import io.gofka.client.SchemaRegistry;
import io.gofka.client.Topic;
import io.gofka.schema.WireFormat;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.ForkedProcess;
import io.smallrye.mutiny.Multi;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Unmodified clients of a schema registry, and three nodes. Each client writes a topic for each
 * language. In round n it adds a field to the schema, sends an order of n cents, and is refused an
 * incompatible change.
 */
@Needs(Need.SCHEMA_CLIENTS)
@InLongRuns
class SchemaClientsIT {
  private static final String ITEM = "thé";
  private static final int ROUNDS = 3;
  private static final List<String> LANGUAGES = List.of("avro", "protobuf", "json");
  private static final List<String> TOPICS =
      Stream.of("ours-", "python-", "node-")
          .flatMap(client -> LANGUAGES.stream().map(client::concat))
          .toList();

  @TempDir Path folder;
  private Gofka kafka;

  public record Order(String item, int cents) {}

  /** How our client writes and reads a language. */
  private record Language<T>(Codec<T> codec, T order, Function<T, String> shown) {
    void send(Gofka kafka, String topic) {
      kafka.send(Topic.of(topic, Codec.string(), codec).record(order)).await().atMost(LIMIT);
    }

    Stream<String> read(Gofka kafka, String topic) {
      return values(kafka, topic, codec).stream().map(value -> topic + " " + shown.apply(value));
    }
  }

  @SuppressWarnings("ReferenceEquality") // Each node is one object.
  @Test
  void clientsEvolveSchemasAndReadEachOtherAlthoughTheWriterIsKilled() throws Exception {
    try (var cluster = Cluster.combined(3, BrokerSettings.ofCluster("schema-clients", "250m"))) {
      cluster.start();
      try (var admin = KafkaClients.admin(cluster.bootstrap());
          var registry = SchemaRegistry.at(urls(cluster.nodes().stream())).timeout(LIMIT);
          var connected = Gofka.connect(cluster.bootstrap())) {
        kafka = connected;
        var topics = TOPICS.stream().map(name -> new NewTopic(name, 1, (short) 3)).toList();
        KafkaClients.get(admin.createTopics(topics).all());
        Map<String, Language<?>> ours = languages(registry);
        ours.forEach((name, language) -> language.send(kafka, "ours-" + name));

        Broker writer = cluster.node(writer(admin));
        Broker other = cluster.nodes().stream().filter(node -> node != writer).findAny().get();
        Map<String, Integer> rounds = writeAndKill(cluster, writer, other);
        writer.launch();

        List<String> orders = new ArrayList<>();
        List<String> read = new ArrayList<>();
        List<String> shown = new ArrayList<>();
        for (String topic : TOPICS) {
          IntStream.rangeClosed(1, rounds.get(topic.split("-")[0]))
              .forEach(cents -> orders.add(topic + " " + ITEM + " " + cents));
          ours.get(topic.split("-")[1]).read(kafka, topic).forEach(read::add);
          shown.addAll(onPage(other, topic));
        }
        assertEquals(orders, read);
        assertScriptsRead(orders, cluster, other);

        writer.awaitReady();
        for (Broker node : cluster.nodes()) {
          assertEachIdHasItsSchema(node);
        }
        assertEquals(orders, shown);
      }
    }
  }

  /** Returns how many rounds each client has made. */
  @SuppressWarnings("ReferenceEquality") // Each node is one object.
  private Map<String, Integer> writeAndKill(Cluster cluster, Broker writer, Broker other)
      throws IOException {
    Path stop = folder.resolve("stop");
    // The one for Python knows only one URL. The one for Node.js begins with the first.
    String writerFirst =
        urls(cluster.nodes().stream().sorted(Comparator.comparing(node -> node != writer)));
    try (var python =
            SchemaClients.python(
                Stream.of("write", cluster.bootstrap(), url(other), stop.toString()));
        var node = SchemaClients.node("write", writerFirst, stop.toString())) {
      awaitMoreRounds(python, node);
      writer.kill();
      awaitMoreRounds(python, node);
      Files.createFile(stop);

      List<String> records = SchemaClients.linesOf(node);
      kafka
          .sendAll(
              Multi.createFrom()
                  .iterable(records)
                  .map(line -> line.split(" "))
                  .map(
                      line ->
                          Topic.of(line[0], Codec.string(), Codec.bytes())
                              .record(Base64.getDecoder().decode(line[1]))))
          .collect()
          .asList()
          .await()
          .atMost(LIMIT);
      int ofPython = SchemaClients.linesOf(python).size();
      return Map.of("ours", 1, "python", ofPython, "node", records.size() / LANGUAGES.size());
    }
  }

  private static void awaitMoreRounds(ForkedProcess python, ForkedProcess node) {
    long ofPython = python.out().lines().count() + ROUNDS;
    long ofNode = node.out().lines().count() + (long) ROUNDS * LANGUAGES.size();
    Await.until(
        "both clients go on",
        LONG_LIMIT, // Includes the start of the client for Node.js, which loads thousands of files.
        () ->
            !python.isAlive()
                || !node.isAlive()
                || (python.out().lines().count() >= ofPython
                    && node.out().lines().count() >= ofNode));
    assertTrue(python.isAlive(), python::err);
    assertTrue(node.isAlive(), node::err);
  }

  private void assertScriptsRead(List<String> orders, Cluster cluster, Broker registry)
      throws IOException {
    List<String> records = new ArrayList<>();
    for (String topic : TOPICS) {
      values(kafka, topic, Codec.bytes())
          .forEach(value -> records.add(topic + " " + Base64.getEncoder().encodeToString(value)));
    }
    Path file = Files.write(folder.resolve("records"), records);
    Stream<String> arguments = Stream.of("read", cluster.bootstrap(), url(registry));
    try (var python = SchemaClients.python(Stream.concat(arguments, TOPICS.stream()));
        var node = SchemaClients.node("read", url(registry), file.toString())) {
      assertEquals(orders, SchemaClients.linesOf(node));
      assertEquals(
          orders,
          SchemaClients.linesOf(python).stream()
              .sorted(Comparator.comparingInt(line -> TOPICS.indexOf(line.split(" ")[0])))
              .toList());
    }
  }

  /** No two records have the same schema, and no repeated or refused call has left a version. */
  private void assertEachIdHasItsSchema(Broker node) throws IOException {
    Map<Integer, String> given = new HashMap<>();
    for (String topic : TOPICS) {
      List<byte[]> records = values(kafka, topic, Codec.bytes());
      var versions = new JsonArray(get(url(node) + "/schemas?subjectPrefix=" + topic));
      assertEquals(records.size(), versions.size(), topic);
      for (int i = 0; i < records.size(); i++) {
        int id = WireFormat.id(records.get(i));
        assertNull(given.put(id, topic), "id " + id + " is also in " + topic);
        assertEquals(id, versions.getJsonObject(i).getInteger("id"), topic);
        String schema = get(url(node) + "/schemas/ids/" + id + "/schema");
        assertEquals(versions.getJsonObject(i).getString("schema"), schema);
        long added =
            Pattern.compile(topic.split("-")[0] + "\\d+").matcher(schema).results().count();
        assertEquals(topic.startsWith("ours") ? 0 : i + 1, added, schema);
      }
    }
  }

  /** By the export of the page Messages. */
  private static List<String> onPage(Broker node, String topic) throws IOException {
    List<String> orders = new ArrayList<>();
    String export = node.httpAddress() + "/api/v1/topics/" + topic + "/export?format=jsonl";
    String rest = "";
    do {
      var piece = new JsonObject(get(export + (rest.isEmpty() ? "" : "&ranges=" + rest)));
      for (String line : piece.getString("text").lines().toList()) {
        JsonObject order = new JsonObject(line).getJsonObject("valueJson", new JsonObject());
        orders.add(topic + " " + order.getValue("item") + " " + order.getValue("cents"));
      }
      rest = piece.getString("rest");
    } while (!rest.isEmpty());
    return orders;
  }

  private static Map<String, Language<?>> languages(SchemaRegistry registry) throws Exception {
    var avro =
        SchemaBuilder.record("shop.Order")
            .fields()
            .requiredString("item")
            .requiredInt("cents")
            .endRecord();
    String proto =
        """
        name: "order.proto" package: "shop" syntax: "proto3"
        message_type {
          name: "Order"
          field { name: "item" number: 1 type: TYPE_STRING }
          field { name: "cents" number: 2 type: TYPE_INT32 }
        }""";
    FileDescriptorProto file = TextFormat.parse(proto, FileDescriptorProto.class);
    Descriptor type =
        FileDescriptor.buildFrom(file, new FileDescriptor[0]).getMessageTypes().get(0);
    var item = type.findFieldByName("item");
    var cents = type.findFieldByName("cents");
    var message = DynamicMessage.newBuilder(type).setField(item, ITEM).setField(cents, 1).build();
    String json =
        "{\"properties\":{\"item\":{\"type\":\"string\"},\"cents\":{\"type\":\"integer\"}}}";
    return Map.of(
        "avro",
        new Language<>(
            AvroCodec.generic(registry),
            new GenericRecordBuilder(avro).set("item", ITEM).set("cents", 1).build(),
            order -> order.get("item") + " " + order.get("cents")),
        "protobuf",
        new Language<>(
            ProtobufCodec.of(registry, message),
            message,
            order -> order.getField(item) + " " + order.getField(cents)),
        "json",
        new Language<>(
            JsonSchemaCodec.of(registry, Order.class, json),
            new Order(ITEM, 1),
            order -> order.item() + " " + order.cents()));
  }

  private static <T> List<T> values(Gofka kafka, String topic, Codec<T> codec) {
    return kafka
        .read(Topic.of(topic, Codec.string(), codec), earliest(), latest())
        .map(KafkaRecord::value)
        .collect()
        .asList()
        .await()
        .atMost(LIMIT);
  }

  private static int writer(Admin admin) throws Exception {
    var topics = KafkaClients.get(admin.describeTopics(List.of("_schemas")).allTopicNames());
    return topics.get("_schemas").partitions().get(0).leader().id();
  }

  private static String url(Broker node) {
    return node.httpAddress() + "/registry";
  }

  private static String urls(Stream<Broker> nodes) {
    return String.join(",", nodes.map(SchemaClientsIT::url).toList());
  }

  private static String get(String url) throws IOException {
    try (var answer = URI.create(url).toURL().openStream()) {
      return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
