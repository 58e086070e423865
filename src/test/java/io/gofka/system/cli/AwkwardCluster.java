package io.gofka.system.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.cli.CommandLineCalls;
import io.gofka.cli.HelpTextsTest;
import io.gofka.support.Hang;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * A node, and the source of its mirror, with each of the {@link #NAMES} as a group, a member's
 * client id and rack, a transactional id, a user, a user group, in ACLs, quotas, settings, patterns
 * and schemas, and in the key, value and headers of a record.
 */
final class AwkwardCluster implements AutoCloseable {
  /** Is in each awkward name, and survives all quoting. */
  static final String MARK = "PLANTED";

  /** Follows a line feed in a name, so no line may begin with it. */
  static final String FORGED = "FORGED";

  static final String FOR_SHELLS = "my $(echo RAN); it's \"" + MARK + "\"";
  static final String FOR_TERMINALS = "-" + MARK + " \033[31m\2332J\177\u202e\7\r\n" + FORGED;

  /** Has no character below the space, so it passes for text, and is a valid subject. */
  static final String AS_TEXT = MARK + "\u202e\u2066 text `id`";

  static final List<String> NAMES = List.of(FOR_SHELLS, FOR_TERMINALS, AS_TEXT);

  /** The only awkward character that a topic can have is the first. */
  static final String TOPIC = "-orders";

  static final String PROTECTED = "kept";
  static final String MIRROR = "old";
  static final String USER_WITHOUT_RIGHTS = "ann";

  /** Before a name, it names a group whose member never commits. */
  static final String STUCK = "stuck ";

  private static final String PASSWORD = "a long password";
  private static final String NEVER = String.valueOf(Hang.NEVER_MS);

  private final CommandLine root = HelpTextsTest.commands().get(0);
  private final List<KafkaConsumer<String, String>> members = new ArrayList<>();
  private final Path files;
  private final TestNode source = new TestNode();
  private final TestNode node =
      new TestNode()
          .with("http.port", 0)
          .with("kafka.listeners", "PLAINTEXT://127.0.0.1:0,SASL_PLAINTEXT://127.0.0.1:0")
          .with("kafka.authorizer.class.name", "StandardAuthorizer")
          .with("kafka.super.users", "User:ANONYMOUS;User:root")
          .with("kafka.group.initial.rebalance.delay.ms", 0)
          .with("kafka.transaction.max.timeout.ms", NEVER)
          .with("login.users.root", PASSWORD)
          .with("login.users." + USER_WITHOUT_RIGHTS, PASSWORD);

  /**
   * @param files an empty folder
   */
  AwkwardCluster(Path files) {
    this.files = files;
  }

  void start() throws Exception {
    Files.writeString(passwordFile(), PASSWORD);
    TestNode.startAll(List.of(node, source));
    prepare("topics create --partitions=1 --", TOPIC);
    prepare("topics create", PROTECTED);
    var topic = new NewTopic("mirrored", 1, (short) 1);
    source.admin().createTopics(List.of(topic)).all().get();
    for (String name : NAMES) {
      plantRecords(name);
      plantGroups(name);
      prepare("users set --new-password-file=" + passwordFile() + " --", name);
      prepare(
          "acls allow --topic=x",
          "--group=" + name,
          "--transactional-id=" + name,
          "--",
          name,
          "all");
      prepare("quotas set", "user=" + name, "client-id=" + name, "producer_byte_rate=1MiB");
      prepare("configs set -- group", name, "consumer.session.timeout.ms=50000");
      prepare("user-groups add team --", name);
    }
    for (String subject : List.of(FOR_SHELLS, AS_TEXT)) {
      prepare("schemas register", subject, schemaFile().toString());
    }
    String pattern = "|\\Q" + String.join("", NAMES) + "\\E";
    prepare(
        "configs set broker all",
        "gofka.topic.policy.protected.pattern=" + PROTECTED + pattern,
        "gofka.topic.policy.unprotected.pattern=" + liftingPattern());
    prepare("mirror create " + MIRROR + " --source=" + source(), "--groups=.*" + pattern);
    prepare("backup run", backup().toString());
  }

  private static String liftingPattern() {
    return "\\Q" + FOR_SHELLS + FOR_TERMINALS + "\\E";
  }

  private void plantRecords(String name) throws Exception {
    var record = new ProducerRecord<>(TOPIC, name, name);
    record.headers().add(name, name.getBytes(UTF_8));
    node.producer(Map.of("client.id", name)).send(record).get();
    var open = node.producer(Map.of("transactional.id", name, "transaction.timeout.ms", NEVER));
    open.initTransactions();
    open.beginTransaction();
    open.send(new ProducerRecord<>(PROTECTED, name)).get();
  }

  private void plantGroups(String name) throws Exception {
    var start = new OffsetAndMetadata(0, name);
    for (String group : List.of(name, STUCK + name)) {
      var offsets = Map.of(new TopicPartition(TOPIC, 0), start);
      node.admin().alterConsumerGroupOffsets(group, offsets).all().get();
    }
    var mirrored = Map.of(new TopicPartition("mirrored", 0), start);
    source.admin().alterConsumerGroupOffsets(name + " there", mirrored).all().get();
    var member =
        node.consumer(
            Map.of(
                "group.id", STUCK + name,
                "client.id", name,
                "client.rack", name,
                "enable.auto.commit", false,
                "max.poll.interval.ms", NEVER));
    members.add(member);
    member.subscribe(List.of(TOPIC));
    Await.until("the member reads", () -> !member.poll(Duration.ofMillis(50)).isEmpty());
  }

  private void prepare(String words, String... more) {
    CommandLineCalls calls = new CommandLineCalls();
    List<String> line = line(words, more);
    assertEquals(0, calls.run(line), () -> line + ": " + calls.err);
  }

  /**
   * A command line with the options that lead to this cluster.
   *
   * @param words with spaces between them
   */
  List<String> line(String words, String... more) {
    List<String> line = new ArrayList<>(List.of(words.split(" ", -1)));
    CommandLine command = root;
    int depth = 0;
    while (depth < line.size() && command.getSubcommands().containsKey(line.get(depth))) {
      command = command.getSubcommands().get(line.get(depth++));
    }
    line.addAll(depth, connection(command.getCommandSpec()));
    line.addAll(List.of(more));
    return line;
  }

  private List<String> connection(CommandSpec command) {
    List<String> options = new ArrayList<>();
    if (command.findOption("--timeout") != null) {
      options.addAll(List.of("--bootstrap", bootstrap(), "--timeout=" + Hang.LIMIT.toSeconds()));
    } else if (command.findOption("--page") != null) {
      String page = node.running().page().orElseThrow().toString();
      options.addAll(List.of("--page=" + page, "--user=root", "--password-file=" + passwordFile()));
    }
    if (command.findOption("--registry-user") != null) {
      options.addAll(List.of("--registry-user=root", "--registry-password-file=" + passwordFile()));
    }
    return options;
  }

  String bootstrap() {
    return node.address();
  }

  String withLogin() {
    return "SASL_PLAINTEXT://" + node.running().bootstrapAddresses().get(1);
  }

  String source() {
    return source.address();
  }

  Path passwordFile() {
    return files.resolve("password");
  }

  Path backup() {
    return files.resolve("backup");
  }

  private Path schemaFile() throws IOException {
    var schema = JsonObject.of("type", "string", "doc", String.join("", NAMES));
    return Files.writeString(files.resolve("schema.avsc"), schema.encode());
  }

  @Override
  public void close() {
    members.forEach(KafkaConsumer::close);
    TestNode.closeAll(List.of(node, source));
  }
}
