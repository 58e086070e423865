package io.gofka.system.mirror;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Await;
import io.gofka.system.process.GofkaProcess;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;

/** The built-in registry on a mirrored {@code _schemas}. */
@InLongRuns
class MirroredSchemasIT {
  private static final String TOPIC = "_schemas";

  private final HttpClient http = HttpClient.newHttpClient();

  @Test
  void registryFollowsAnotherGofkasAndTakesOverAtThePromotion() throws Exception {
    try (var both =
        new MirrorFixture(
            new Side(new GofkaProcess(MirrorFixture.SOURCE)),
            new Side(new GofkaProcess(MirrorFixture.TARGET)))) {
      assertEquals("[]", ask(both.target, "/subjects"));
      assertEquals(1, idOf(register(both.source, "a")));
      both.create("old");
      awaitSchema(both.target, 1, "a");
      assertEquals(2, idOf(register(both.source, "b")));
      awaitSchema(both.target, 2, "b");

      assertEquals(1, idOf(register(both.target, "a")));
      assertHas(register(both.target, "c"), "'gofka mirror promote old'");
      write(both.source, ":.test:d", 1);
      Await.until("the context is copied", () -> ask(both.target, "/warnings").contains(".test"));
      assertHas(both.mirror("promote", "old", "--force", "--yes"), "The context .test is skipped");

      assertEquals(3, idOf(register(both.target, "c")));
    }
  }

  @Test
  void topicOfAnotherRegistryReplacesOursIsCopiedAgainAndPromoted() throws Exception {
    var source = MirrorFixture.SOURCE.with("log.cleaner.backoff.ms", "100");
    try (var both =
        new MirrorFixture(
            new Side(new ApacheKafkaProcess(source)),
            new Side(new GofkaProcess(MirrorFixture.TARGET)))) {
      assertEquals(1, idOf(register(both.target, "ours")));
      awaitSchema(both.target, 1, "ours");
      writeCompactedTopicWithAMovedStart(both.source);
      both.create("old");
      both.awaitStatus("old", "schemas are in it");

      delete(both.target);
      both.awaitSame(TOPIC);
      assertHas(ask(both.target, "/schemas/ids/1"), "first");
      assertEquals("[\"first\",\"last\"]", ask(both.target, "/subjects"));

      delete(both.source);
      both.awaitStatus("old", "stopped: deleted");
      assertHas(ask(both.target, "/schemas/ids/40"), "last");
      assertHas(register(both.target, "new"), "Mirror 'old'");

      writeCompactedTopicWithAMovedStart(both.source);
      write(both.source, "later", 41);
      delete(both.target);
      awaitSchema(both.target, 41, "later");
      assertFalse(ask(both.target, "/mode").contains("READWRITE"));
      both.mirror("promote", "old", "--force", "--yes");
      both.mirror("remove", "old");
      Await.until(
          "the registry has marked the topic",
          () -> both.target.read(TOPIC, "read_committed").toString().contains("gofka:written"));
      both.target.nodes().get(0).kill();
      both.target.nodes().get(0).start();
      assertEquals(42, idOf(register(both.target, "new")));

      write(both.target, "moved", 43);
      assertHas(register(both.target, "next"), "take-over");
    }
  }

  private static void writeCompactedTopicWithAMovedStart(Side side) throws Exception {
    side.createTopic(
        TOPIC,
        1,
        Map.of(
            "cleanup.policy", "compact,delete",
            "segment.ms", "1",
            "min.cleanable.dirty.ratio", "0"));
    write(side, "gone", 2);
    var start = Map.of(new TopicPartition(TOPIC, 0), RecordsToDelete.beforeOffset(2));
    get(side.admin().deleteRecords(start).all());
    var policy = new AlterConfigOp(new ConfigEntry("cleanup.policy", "compact"), OpType.SET);
    var topic = new ConfigResource(ConfigResource.Type.TOPIC, TOPIC);
    get(side.admin().incrementalAlterConfigs(Map.of(topic, List.of(policy))).all());
    write(side, "first", 1);
    Await.until(
        "compaction has left a gap",
        () -> {
          write(side, "last", 40);
          List<Side.Seen> left = side.read(TOPIC, "read_committed");
          return left.get(left.size() - 1).offset() - left.get(0).offset() >= left.size();
        });
  }

  /** In the format of Confluent's registry, followed by the record with which that starts. */
  private static void write(Side side, String name, int id) throws Exception {
    JsonObject version = JsonObject.of("subject", name, "version", 1);
    String key = version.copy().put("magic", 1).put("keytype", "SCHEMA").encode();
    String value = version.put("id", id).put("schema", schema(name)).encode();
    try (var producer = side.producer(Map.of())) {
      producer.send(new ProducerRecord<>(TOPIC, key, value)).get();
      producer.send(new ProducerRecord<>(TOPIC, "{\"keytype\":\"NOOP\",\"magic\":0}", null)).get();
    }
  }

  private static void delete(Side side) throws Exception {
    get(side.admin().deleteTopics(List.of(TOPIC)).all());
  }

  private static String schema(String name) {
    return JsonObject.of("type", "fixed", "name", name, "size", 1).encode();
  }

  private void awaitSchema(Side side, int id, String name) {
    String quoted = "\\\"" + name + "\\\"";
    Await.until("schema " + id, () -> ask(side, "/schemas/ids/" + id).contains(quoted));
  }

  private String register(Side side, String name) throws Exception {
    return send(
        request(side, "/subjects/" + name + "/versions")
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(JsonObject.of("schema", schema(name)).encode())));
  }

  private String ask(Side side, String path) throws Exception {
    return send(request(side, path));
  }

  private String send(HttpRequest.Builder request) throws Exception {
    return http.send(request.timeout(LIMIT).build(), BodyHandlers.ofString()).body();
  }

  private static HttpRequest.Builder request(Side side, String path) {
    return HttpRequest.newBuilder(
        URI.create(side.nodes().get(0).httpAddress() + "/registry" + path));
  }

  private static int idOf(String answer) {
    assertHas(answer, "\"id\"");
    return new JsonObject(answer).getInteger("id");
  }

  private static void assertHas(String text, String part) {
    assertTrue(text.contains(part), text);
  }
}
