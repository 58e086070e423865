package io.gofka.cli.aside;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.client.Gofka;
import io.gofka.client.connection.Call;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.Uuids;
import io.gofka.log.aside.SetAsideFolder.Kind;
import io.gofka.log.aside.SetAsideNote;
import io.gofka.log.aside.SetAsideReason;
import io.gofka.log.disk.LogFiles;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.ApiRequest;
import io.gofka.protocol.message.DeleteSetAsideRequest;
import io.gofka.protocol.message.ReadSetAsideRequest;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.tools.admin.Tools;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command, the doctor and the metrics of a node whose folders the test has made. */
@InCi
class SetAsideCommandTest {
  @TempDir Path data;
  private final TestNode node = new TestNode();

  @BeforeEach
  void start() {
    node.with("server.data_dir", data)
        .with("http.port", 0)
        .with("kafka.authorizer.class.name", "StandardAuthorizer")
        .with("kafka.allow.everyone.if.no.acl.found", true)
        .start();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private Path path(String folder) {
    return data.resolve("logs").resolve(folder);
  }

  private String folder(Kind kind, String topic, UUID topicId) throws IOException {
    String name = kind.nameFor(topic + "-0", UUID.randomUUID());
    var note =
        new SetAsideNote(
            new TopicIdPartition(topicId, topic, 0),
            0,
            0,
            0,
            SetAsideReason.DIVERGED,
            System.currentTimeMillis());
    Path staged = Files.createDirectory(data.resolve(name));
    Files.write(staged.resolve(SetAsideNote.FILE), note.encode());
    Files.move(staged, path(name));
    return name;
  }

  private UUID createTopic(String name) throws Exception {
    var id =
        node.admin().createTopics(List.of(new NewTopic(name, 1, (short) 1))).topicId(name).get();
    return new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
  }

  private String assertSays(String command, int exitCode, String part) {
    var calls = new CommandLineCalls();
    int found = calls.run(List.of((command + " --timeout 600 -b " + node.address()).split(" ")));
    String output = (calls.out.toString() + calls.err).replaceAll(" +", " ");
    assertTrue(output.contains(part), output);
    assertEquals(exitCode, found, output);
    return output;
  }

  private Optional<Double> metric(String kind) {
    return node.metric("gofka_set_aside_folders{directory=\"" + data + "\",kind=\"" + kind + "\"}");
  }

  private void deny(ResourceType type, String name, AclOperation operation) throws Exception {
    var resource = new ResourcePattern(type, name, PatternType.LITERAL);
    var all = new AccessControlEntry("User:*", "*", AclOperation.ALL, AclPermissionType.ALLOW);
    var denial = new AccessControlEntry("User:*", "*", operation, AclPermissionType.DENY);
    node.admin()
        .createAcls(List.of(new AclBinding(resource, all), new AclBinding(resource, denial)))
        .all()
        .get();
  }

  @Test
  void onlyAKeptFolderWarns() throws Exception {
    UUID id = createTopic("orders");
    assertSays("set-aside", 0, "Nothing is set aside.");
    assertSays("set-aside", 0, folder(Kind.EXPIRING, "orders", id));
    assertSays("doctor", 0, "ok Set aside Only as a precaution: 1 folder");
    assertEquals(Optional.of(1.0), metric("expiring"));
    assertEquals(Optional.of(0.0), metric("kept"));

    folder(Kind.KEPT, "orders", id);
    assertSays("doctor", 0, "WARNING Set aside Records of orders-0 on broker");
    assertEquals(Optional.of(1.0), metric("kept"));
  }

  @Test
  void directoryThatIsGoneDoesNotLookEmpty() throws Exception {
    Files.move(path(""), data.resolve("away"));
    assertSays("set-aside", 1, "can't be listed");
    assertSays("set-aside --json", 1, "KAFKA_STORAGE_ERROR");
    assertSays("doctor", 0, "not checked Set aside");
    assertEquals(Optional.empty(), metric("kept"));
    Files.move(data.resolve("away"), path(""));
  }

  @Test
  void unreadableFolderIsListedAndCanBeDeleted() throws Exception {
    String name = Kind.KEPT.nameFor("orders-0", new UUID(1, 1));
    Files.createDirectories(path(name).resolve(SetAsideNote.FILE));
    assertSays("set-aside --topic orders", 0, "kept unreadable");
    assertSays("set-aside delete --yes " + name, 0, "Done.");
  }

  @Test
  void listHasAllPages() throws Exception {
    for (int i = 0; i < 2_001; i++) {
      folder(Kind.KEPT, "orders", Uuids.ZERO);
    }
    var listed = new JsonObject(assertSays("set-aside --json", 0, "folders"));
    assertEquals(2_001, listed.getJsonArray("folders").size());
  }

  @Test
  void deletionAsksAndTakesOnlyTheChosenFolders() throws Exception {
    String orders = folder(Kind.KEPT, "orders", Uuids.ZERO);
    String clicks = folder(Kind.KEPT, "clicks", Uuids.ZERO);
    assertSays("set-aside delete --yes", 2, "or --all");
    assertSays("set-aside delete --json " + orders, 2, "add --yes");
    assertSays("set-aside delete --dry-run " + orders, 0, "may have the last copy");
    assertSays("set-aside delete --yes " + orders + " typo", 1, "no set-aside folder 'typo'");
    assertSays("set-aside --broker 77 delete --all --yes", 1, "there is no broker 77");
    assertSays("set-aside --topic clicks delete --all --yes", 0, "Done.");
    assertTrue(Files.exists(path(orders)));
    assertFalse(Files.exists(path(clicks)));
  }

  @Test
  void aclsOfTheTopicApplyAndADeletedTopicNeedsAnAdministrator() throws Exception {
    String orders = folder(Kind.KEPT, "orders", createTopic("orders"));
    String earlier = folder(Kind.KEPT, "orders", new UUID(1, 1));
    String salaries = folder(Kind.KEPT, "salaries", createTopic("salaries"));
    deny(ResourceType.TOPIC, "salaries", AclOperation.ALL);
    assertSays("set-aside print " + salaries, 1, "Topic authorization failed");
    assertSays("set-aside delete --yes " + salaries, 1, "Topic authorization failed");
    assertSays("set-aside print " + earlier, 0, "");

    deny(ResourceType.CLUSTER, "kafka-cluster", AclOperation.ALTER);
    assertSays("set-aside print " + orders, 0, "");
    assertSays("set-aside print " + earlier, 1, "Cluster authorization failed");
    assertSays("set-aside delete --yes " + orders, 1, "Cluster authorization failed");
  }

  @Test
  void brokerRefusesEveryPathThatIsNoSetAsideFolder() throws Exception {
    String real = folder(Kind.KEPT, "orders", createTopic("orders"));
    node.producer(Map.of()).send(new ProducerRecord<>("orders", "a")).get();
    Path outside = Files.createDirectories(data.resolve("other/logs/x-stray"));
    try (Gofka client = Gofka.connect(node.address())) {
      Tools tools = Tools.of(client);
      for (String name :
          List.of("", "..", "orders-0", "../other/logs/x-stray", outside.toString())) {
        assertNotFound(tools, data, name);
      }
      assertNotFound(tools, data.resolve("other"), "x-stray");
      var read =
          new ReadSetAsideRequest()
              .directory(data.toString())
              .folder(real)
              .file("../" + LogFiles.segment("orders-0", 0));
      assertEquals(ErrorCode.INVALID_REQUEST.code(), ask(tools, read).errorCode());
    }
  }

  private static void assertNotFound(Tools tools, Path directory, String name) {
    var read = new ReadSetAsideRequest().directory(directory.toString()).folder(name);
    var delete = new DeleteSetAsideRequest().directory(directory.toString()).folder(name);
    assertEquals(ErrorCode.RESOURCE_NOT_FOUND.code(), ask(tools, read).errorCode(), name);
    assertEquals(ErrorCode.RESOURCE_NOT_FOUND.code(), ask(tools, delete).errorCode(), name);
  }

  private static <R extends ApiMessage> R ask(Tools tools, ApiRequest<R> request) {
    return tools.askOnce(Call.of(request)).await().atMost(Hang.LIMIT);
  }
}
