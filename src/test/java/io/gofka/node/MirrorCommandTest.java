package io.gofka.node;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.support.Hang.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.client.Gofka;
import io.gofka.client.NewTopic;
import io.gofka.client.Plan;
import io.gofka.client.Topic;
import io.gofka.client.facade.ClientBuilder;
import io.gofka.common.Principal;
import io.gofka.common.tls.CertificateAuthority;
import io.gofka.common.tls.Identity;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage.StopReason;
import io.gofka.metadata.node.ForwardingVerticle;
import io.gofka.metadata.record.ToRecord;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.gofka.protocol.message.AlterMirrorRequest.AlterMirrorConfig;
import io.gofka.protocol.message.UpdateMirrorCommand;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredCreation;
import io.gofka.protocol.message.UpdateMirrorCommand.MirroredStop;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** {@code gofka mirror}, with a source that asks for a certificate and a password. */
@InLongRuns
class MirrorCommandTest {
  private static final String PASSWORD = "hush-hush";
  private static final String AWKWARD = PASSWORD + "\"; \\n $1 \\";

  @TempDir static Path folder;

  @RegisterExtension static final TestNode SOURCE = new TestNode().startedByTest();
  @RegisterExtension static final TestNode NODE = new TestNode().startedByTest();

  @BeforeAll
  static void start() throws Exception {
    Instant from = Instant.parse("2020-01-01T00:00:00Z");
    Instant until = Instant.parse("2049-01-01T00:00:00Z");
    var authority = new CertificateAuthority("CN=ca", from, until);
    Identity own = authority.issue("CN=node", List.of("127.0.0.1"), from, until);
    // Like a store with all public CAs, it is longer than a string of the protocol can be.
    Files.writeString(folder.resolve("ca.pem"), authority.identity().chainPem().repeat(70));
    Files.writeString(folder.resolve("node.pem"), own.keyPem() + own.chainPem());
    Identity user = authority.issue("CN=ann", List.of(), from, until);
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    char[] password = PASSWORD.toCharArray();
    store.setKeyEntry("ann", user.key(), password, user.chain().toArray(Certificate[]::new));
    try (OutputStream out = Files.newOutputStream(folder.resolve("ann.jks"))) {
      store.store(out, password);
    }
    SOURCE.withYaml(
        """
            login.users.ann: %s
            login.users.bob: '%s'
            kafka:
              listeners: SASL_SSL://127.0.0.1:0
              ssl.keystore.location: %s
              ssl.truststore.location: %s
              listener.name.sasl_ssl.ssl.client.auth: required
            """
            .formatted(PASSWORD, AWKWARD, folder.resolve("node.pem"), folder.resolve("ca.pem")));
    NODE.withYaml(
        """
            kafka:
              listeners: PLAINTEXT://127.0.0.1:0
              config.providers: directory
              config.providers.directory.param.allowed.paths: %s
            """
            .formatted(Files.createDirectory(folder.resolve("secrets"))));
    TestNode.startAll(List.of(SOURCE, NODE));
  }

  /** What it prints, also to the standard error. */
  private static String mirror(int exitCode, String line) {
    CommandLineCalls calls = new CommandLineCalls();
    int code = calls.run(List.of(("mirror -b " + NODE.address() + " " + line).split(" +")));
    String printed = calls.out.toString() + calls.err;
    assertEquals(exitCode, code, printed);
    assertFalse(printed.contains(PASSWORD) || printed.contains("PRIVATE KEY"), printed);
    return printed;
  }

  private static void assertPrints(int exitCode, String line, String part) {
    String printed = mirror(exitCode, line);
    assertTrue(printed.contains(part), printed);
  }

  /** The option with a file. */
  private static String config(String password, String more) throws Exception {
    String text =
        """
        security.protocol=SASL_SSL
        sasl.mechanism=SCRAM-SHA-256
        sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="ann" password="%s";
        ssl.truststore.location=%s
        ssl.keystore.location=%s
        ssl.keystore.password=%s
        """
            .formatted(password, folder.resolve("ca.pem"), folder.resolve("ann.jks"), PASSWORD);
    return " --source-config "
        + Files.writeString(folder.resolve("source.properties"), text + more);
  }

  private static String create(String name) throws Exception {
    return "create " + name + " --source " + SOURCE.address() + config(PASSWORD, "");
  }

  @Test
  void mirrorIsCreatedChangedAndRemoved() throws Exception {
    assertPrints(
        0,
        create("a") + " --topics x.* --acls",
        "Mirror 'a' copies 0 topics (0 partitions) and the offsets of 0 groups from %s.\nACLs are not copied"
            .formatted(SOURCE.address()));
    assertPrints(0, "--names", "a\n");
    assertPrints(1, create("a"), "already exists");
    assertEquals(
        Set.of(
            "security.protocol",
            "sasl.mechanism",
            "sasl.jaas.config",
            "ssl.keystore.key",
            "ssl.keystore.certificate.chain",
            "ssl.truststore.certificates"),
        stored("a").keySet());
    assertTrue(stored("a").get("ssl.truststore.certificates").length() > Short.MAX_VALUE);
    assertPrints(0, "a", "a: nothing to copy from " + SOURCE.address());
    assertPrints(0, "a", "\nTopics: x.*\nACLs: included\n");

    assertEquals("Mirror 'a' is changed.\n", mirror(0, "set a --no-acls --throttle 1.5"));
    assertPrints(0, "set a" + config(PASSWORD, "acks=1"), "source.properties, not acks.");
    JsonObject shown =
        new JsonObject(mirror(0, "a --json")).getJsonArray("mirrors").getJsonObject(0);
    assertEquals("x.*", shown.getString("topicPattern"));
    assertFalse(shown.getBoolean("acls"));
    assertEquals(3L << 19, shown.getLong("throttleBytesPerSecond"));
    assertEquals(await(imageOf(SOURCE)).clusterId(), shown.getString("sourceClusterId"));

    assertPrints(2, "set a", "Give an option to change");
    assertPrints(2, "set a --source " + NODE.address(), "add --source-config");
    Path empty = Files.writeString(folder.resolve("empty.properties"), "");
    assertPrints(
        1, "set a --source " + NODE.address() + " --source-config " + empty, "copies from cluster");
    assertPrints(1, "verify a", "no topics to compare");
    assertPrints(0, "remove a --dry-run", "Nothing has been changed.");
    assertEquals("Mirror 'a' is removed.\n", mirror(0, "remove a"));
    assertPrints(1, "a", "there is no mirror 'a'");
  }

  @Test
  void noMirrorIsCreatedForASourceThatCannotBeUsed() throws Exception {
    String create = "create b --source " + SOURCE.address();
    assertPrints(1, create + config("wrong", "") + " --json", "SASL_AUTHENTICATION_FAILED");
    assertPrints(2, create + config(PASSWORD, "sasl.mechanism=OAUTHBEARER"), "OAUTHBEARER");
    assertPrints(2, create + config(PASSWORD, "ssl.keystore.location=gone"), "doesn't exist");
    assertPrints(1, "create b --source " + NODE.address(), "the source is this cluster");
    assertPrints(2, "create b", "--source");
    assertPrints(2, create + " --throttle -1", "--throttle takes");
    assertPrints(2, create("promote"), "choose another name");
    assertEquals(Optional.empty(), await(imageOf(NODE)).mirrors().mirror("b"));
  }

  @Test
  void missingLoginIsNamed() throws Exception {
    String create = "create b --source " + SOURCE.address();
    assertPrints(1, create + config(PASSWORD, "security.protocol=SSL"), "it expects a login");
    Path file = folder.resolve("librdkafka.properties");
    Files.writeString(file, "security.protocol=sasl_ssl\nsasl.username=ann");
    assertPrints(2, create + " --source-config " + file, "as for Kafka's Java clients");
  }

  @Test
  void fileMayBeginWithAByteOrderMark() throws Exception {
    String create = create("marked") + " --topics none";
    Path file = folder.resolve("source.properties");
    Files.writeString(file, "\uFEFF" + Files.readString(file).replace("\n", "\r\n"));
    assertPrints(0, create, "\nThe source has no such topic that the mirror may see.");
    mirror(0, "remove marked");
  }

  @Test
  void listsAndWildcardsAreNotTakenForRegularExpressions() {
    for (String option :
        List.of("set x --topics ", "set x --exclude ", "set x --groups ", "promote x --topics ")) {
      assertPrints(2, option + "orders,clicks", "separate names with |");
      for (String wildcard : List.of("*", "orders*", "a|hr-*", "*.dlq")) {
        assertPrints(2, option + wildcard, "write .* for any text");
      }
      assertPrints(1, option + "a.*|b{1,2}|[,a*]*\\d*", "no mirror 'x'; `gofka mirror` lists");
    }
  }

  @Test
  void passwordFromAFileOfTheBrokerIsNotStored() throws Exception {
    Path secrets = folder.resolve("secrets");
    String reference = "${directory:" + secrets.toString().replace('\\', '/') + ":bob}";
    String create = "create c --topics none --source " + SOURCE.address();
    assertPrints(1, create + asBob("${env:PATH}"), "config.providers.env.param.allowlist.pattern");
    assertPrints(1, create + asBob(reference), "bob: the file doesn't exist");
    assertPrints(2, create + config(PASSWORD, "ssl.key.password=" + reference), "Only the pass");
    assertPrints(2, create + config(PASSWORD + "\" x", ""), "sasl.jaas.config must be");

    Files.writeString(secrets.resolve("bob"), AWKWARD + "\n");
    mirror(0, create + asBob(reference));

    assertTrue(stored("c").get("sasl.jaas.config").contains(reference));
    assertFalse(stored("c").toString().contains(PASSWORD));
    mirror(0, "set c" + asBob(AWKWARD.replace("\\", "\\\\\\\\").replace("\"", "\\\\\"")));
    ClusterImage image = await(imageOf(NODE));
    String texts = image + " " + ToRecord.mirror(image.mirrors().mirror("c").orElseThrow());
    assertFalse(texts.contains(PASSWORD), texts);
    mirror(0, "remove c");
  }

  private static String asBob(String password) throws Exception {
    return config(
        PASSWORD,
        "sasl.jaas.config=x.ScramLoginModule required username=bob password=\"%s\";"
            .formatted(password));
  }

  @Test
  void topicsAreShownComparedAndDeletedOnlyOnRequest() throws Exception {
    mirror(0, create("old") + " --topics none");
    try (Gofka there = connectToSource()) {
      there.admin().ensureTopic("orders", 1).await().atMost(LIMIT);
      there.admin().ensureTopic(NewTopic.of("customers", 1).compacted()).await().atMost(LIMIT);
    }
    mirror(0, "set old --topics " + MirrorImage.DEFAULT_TOPICS);
    UUID orders = copied("orders");
    var stop = new MirroredStop().topicId(orders).reason(StopReason.DELETED.code()).detail("gone");
    update("old", new UpdateMirrorCommand().stops(List.of(stop)));
    UUID customers = copied("customers");
    String verify = "verify old" + config(PASSWORD, "");
    update("old", new UpdateMirrorCommand().unsure(List.of(customers)));
    assertPrints(0, verify, "customers: 0 keys have the same values. It has missed no deletion.");
    assertFalse(await(imageOf(NODE)).mirrors().topic(customers).orElseThrow().unsure());
    assertPrints(0, "promote old --topics cust.* --force --yes", "1 topic accepts writes.");
    assertEquals(
        """
        old: nothing to copy from %s; 1 stopped: deleted; 1 promoted

        TOPIC      PARTITIONS  STATE             OFFSETS BEHIND  TIME BEHIND
        customers           1  promoted                       -            -
        orders              1  stopped: deleted               -            -

        orders: gone. Keep the records with `gofka mirror promote --force`, or delete the topic here to copy it again.
        """
            .formatted(SOURCE.address()),
        mirror(0, "old").replaceFirst("; group offsets.*", ""));
    assertPrints(0, "", "1 stopped: deleted; 1 promoted");

    Topic<String, String> topic = Topic.ofStrings("customers");
    try (Gofka there = connectToSource();
        Gofka here = Gofka.connect(NODE.address())) {
      there.admin().planDeleteTopic("orders").chain(Plan::apply).await().atMost(LIMIT);
      assertPrints(1, verify, "orders: can't be read at the source");
      there.admin().ensureTopic("orders", 1).await().atMost(LIMIT);
      there.send(topic.record("ann", "1")).await().atMost(LIMIT);
      here.send(topic.record("ann", "2")).await().atMost(LIMIT);
      assertEquals(
          "customers: not compared, because it is promoted.\norders: 0 records are equal.\n",
          mirror(0, verify));
    }
    JsonObject found = new JsonObject(mirror(0, verify + " --json"));
    assertEquals("promoted", found.getJsonArray("topics").getJsonObject(0).getString("result"));

    assertPrints(1, "remove old", "--delete-topics");
    assertPrints(0, "remove old --delete-topics --dry-run", "with all records: orders.");
    assertPrints(0, "remove old --delete-topics --yes", "Its 1 promoted topic stays.");
    assertEquals(Optional.empty(), await(imageOf(NODE)).topic("orders"));
    assertTrue(await(imageOf(NODE)).topic("customers").isPresent());
  }

  @Test
  void topicIsPromotedByForceThoughTheClientRefusesTheProperties() throws Exception {
    var wrong =
        new AlterMirrorConfig()
            .key("security.protocol")
            .value(Unpooled.copiedBuffer("NONE", UTF_8));
    var create = new AlterMirrorRequest().name("broken").clientProperties(List.of(wrong));
    create.source(SOURCE.address()).sourceClusterId("other");
    await(
        ForwardingVerticle.ask(
            NODE.running().bus(), Commands.ALTER_MIRROR, create, Principal.ANONYMOUS));
    var topic = new MirroredCreation().name("left").partitions(1).replicationFactor((short) 1);
    update("broken", new UpdateMirrorCommand().creations(List.of(topic)));

    Await.until(
        () -> mirror(0, "broken"), () -> mirror(0, "broken").contains("correct --source-config"));
    assertPrints(0, "promote broken --force --yes", "1 topic accepts writes.");
    mirror(0, "remove broken");
  }

  private static Map<String, String> stored(String mirror) throws Exception {
    return await(imageOf(NODE)).mirrors().mirror(mirror).orElseThrow().clientProperties();
  }

  private static Gofka connectToSource() throws Exception {
    return new ClientBuilder(SOURCE.address()).properties(stored("old")).connect();
  }

  /** Waits until the manager has created it. */
  private static UUID copied(String name) throws Exception {
    Await.until(() -> "topic " + name, () -> await(imageOf(NODE)).topic(name).isPresent());
    return await(imageOf(NODE)).topic(name).orElseThrow().id();
  }

  private static void update(String mirror, UpdateMirrorCommand command) throws Exception {
    long version = await(imageOf(NODE)).mirrors().mirror(mirror).orElseThrow().version();
    command.mirror(mirror).mirrorVersion(version);
    await(
        ForwardingVerticle.ask(
            NODE.running().bus(), Commands.UPDATE_MIRROR, command, Principal.ANONYMOUS));
  }

  private static Future<ClusterImage> imageOf(TestNode of) {
    return of.running()
        .bus()
        .request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage());
  }
}
