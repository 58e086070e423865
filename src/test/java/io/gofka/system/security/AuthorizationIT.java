package io.gofka.system.security;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.gofka.broker.api.MessageText;
import io.gofka.platform.security.audit.AuditLines;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.Wire;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.support.TestNode;
import io.gofka.support.WireClient;
import io.gofka.system.KafkaClients;
import io.gofka.system.Kcat;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.Ports;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Users without rights: the answers to the requests of authorization.yaml beside those of Apache
 * Kafka, and what real clients and tools tell them.
 */
@InLongRuns
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AuthorizationIT {
  private static final String MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule";

  /** What differs between any two clusters, and the SCRAM user, whose name Kafka doesn't repeat. */
  private static final List<String> NOT_COMPARED =
      List.of("errorMessage", "clusterId", "port", "user");

  private static final Pattern REFUSAL = Pattern.compile("\\w+_AUTHORIZATION_FAILED");

  /** Operations on all resources of a type, for the users with some rights. */
  private static final Map<String, List<String>> RIGHTS =
      Map.of(
          "viewer",
          List.of(
              "DESCRIBE TOPIC", "DESCRIBE GROUP", "DESCRIBE TRANSACTIONAL_ID", "DESCRIBE CLUSTER"),
          "member",
          List.of("READ GROUP", "DELETE GROUP", "WRITE TRANSACTIONAL_ID"),
          "writer",
          List.of("WRITE TOPIC", "WRITE TRANSACTIONAL_ID"),
          "reader",
          List.of("READ TOPIC", "DESCRIBE_CONFIGS TOPIC", "DESCRIBE_CONFIGS CLUSTER"));

  /** The table's refusals exceed the audit log's limit, which then leaves out other lines, too. */
  private static final int BEFORE_THE_TABLE = 1;

  private static final String GOFKA = "127.0.0.1:" + Ports.free();
  private static final String KAFKA = "127.0.0.1:" + Ports.free();
  @RegisterExtension static final TestNode NODE = TestNode.inMemory().startedByTest();
  private static Broker kafka;

  @BeforeAll
  static void start() throws Exception {
    String controller = "127.0.0.1:" + Ports.free();
    BrokerSettings apache = BrokerSettings.ofCluster("authorization", "512m");

    NODE.with("kafka.listeners", "SASL_PLAINTEXT://" + GOFKA);
    for (var setting : sharedSettings().entrySet()) {
      apache = apache.with(setting.getKey(), setting.getValue());
      NODE.with("kafka." + setting.getKey(), setting.getValue());
    }
    String listeners = "SASL_PLAINTEXT://%s,CONTROLLER://%s,PLAINTEXT://127.0.0.1:%d";
    kafka =
        new ApacheKafkaProcess(
            apache
                .with("listeners", listeners.formatted(KAFKA, controller, Ports.free()))
                .with("controller.quorum.bootstrap.servers", controller)
                .with(
                    "listener.security.protocol.map",
                    "SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT")
                .with("super.users", "User:admin;User:ANONYMOUS")); // Kafka's own connections.
    kafka.launch();
    NODE.start();
    prepare(GOFKA);
    kafka.awaitReady();
    prepare(KAFKA);
  }

  private static Map<String, String> sharedSettings() {
    String users =
        Stream.concat(Stream.of("admin", "nobody", "newcomer"), RIGHTS.keySet().stream())
            .map(user -> " user_" + user + "=\"hunter2\"")
            .collect(Collectors.joining());
    return Map.of(
        "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        "super.users", "User:admin",
        "sasl.enabled.mechanisms", "PLAIN",
        "listener.name.sasl_plaintext.plain.sasl.jaas.config", MODULE + " required" + users + ";",
        "offsets.topic.num.partitions", "1",
        "transaction.state.log.num.partitions", "1");
  }

  private static void prepare(String address) throws Exception {
    List<AclBinding> acls = new ArrayList<>();
    RIGHTS.forEach((user, rights) -> rights.forEach(right -> acls.add(acl(user, right))));
    try (Admin admin = Admin.create(properties(address, "admin"))) {
      get(admin.createAcls(acls).all());
      TopicPartition topic = KafkaClients.createTopic(admin, "topic");
      get(admin.alterConsumerGroupOffsets("group", Map.of(topic, new OffsetAndMetadata(0))).all());
      get(admin.fenceProducers(List.of("transaction")).all());
      assertEquals(
          Set.copyOf(acls), Set.copyOf(get(admin.describeAcls(AclBindingFilter.ANY).values())));
    }
  }

  private static AclBinding acl(String user, String right) {
    String[] words = right.split(" ", -1);
    ResourceType type = ResourceType.valueOf(words[1]);
    return new AclBinding(
        new ResourcePattern(
            type, type == ResourceType.CLUSTER ? "kafka-cluster" : "*", PatternType.LITERAL),
        new AccessControlEntry(
            "User:" + user, "*", AclOperation.valueOf(words[0]), AclPermissionType.ALLOW));
  }

  private static Map<String, String> login(String user) {
    return Map.of(
        "security.protocol", "SASL_PLAINTEXT",
        "sasl.mechanism", "PLAIN",
        "sasl.jaas.config", MODULE + " required username=\"" + user + "\" password=\"hunter2\";");
  }

  private static Properties properties(String address, String user) {
    Properties properties = new Properties();
    properties.putAll(login(user));
    properties.put("bootstrap.servers", address);
    return properties;
  }

  @AfterAll
  static void stop() {
    if (kafka != null) {
      kafka.close();
    }
  }

  // ---- beside Apache Kafka

  /** Requests that need a right. */
  private static Stream<Map.Entry<ApiKey, JsonNode>> table() throws IOException {
    JsonNode table;
    try (InputStream yaml = MessageText.class.getResourceAsStream("authorization.yaml")) {
      table = MessageText.tree(yaml);
    }
    return Stream.of(ApiKey.values())
        .filter(key -> ApiKeys.hasId(key.id()))
        .filter(key -> !table.path(key.apiName()).path("asks").isEmpty())
        .map(key -> Map.entry(key, table.get(key.apiName())));
  }

  @TestFactory
  Stream<DynamicTest> userWithoutRightsGetsKafkasAnswer() throws IOException {
    return table()
        .map(
            row ->
                DynamicTest.dynamicTest(
                    row.getKey().apiName(),
                    () -> assertEquals(ask(KAFKA, "nobody", row), ask(GOFKA, "nobody", row))));
  }

  @TestFactory
  Stream<DynamicTest> usersWithSomeRightsAreRefusedWhatKafkaRefuses() throws IOException {
    return table()
        .map(
            row ->
                DynamicTest.dynamicTest(
                    row.getKey().apiName(),
                    () -> assertEquals(refusals(KAFKA, row), refusals(GOFKA, row))));
  }

  private static Map<String, List<String>> refusals(String address, Map.Entry<ApiKey, JsonNode> row)
      throws Exception {
    Map<String, List<String>> byUser = new TreeMap<>();
    for (String user : new TreeSet<>(RIGHTS.keySet())) {
      String answer = ask(address, user, row);
      byUser.put(user, REFUSAL.matcher(answer).results().map(MatchResult::group).sorted().toList());
    }
    return byUser;
  }

  private static String ask(String address, String user, Map.Entry<ApiKey, JsonNode> row)
      throws Exception {
    ApiKey key = row.getKey();
    short version = (short) row.getValue().path("version").asInt(key.highestVersion());
    ApiMessage request = MessageText.request(key, row.getValue().get("request"));
    try (WireClient client = new WireClient(address)) {
      client.ask(
          new SaslHandshakeRequestData().setMechanism("PLAIN"), 1, SaslHandshakeResponseData.class);
      var password =
          new SaslAuthenticateRequestData()
              .setAuthBytes(KafkaClients.bytes("\0" + user + "\0hunter2"));
      assertEquals(0, client.ask(password, 2, SaslAuthenticateResponseData.class).errorCode());
      var answer =
          client.ask(
              forKafka(key, request, version),
              version,
              org.apache.kafka.common.protocol.ApiMessage.class);
      ByteBuf bytes =
          Unpooled.wrappedBuffer(MessageUtil.toByteBufferAccessor(answer, version).buffer());
      String text =
          MessageText.write(Wire.readFully(bytes, version, key::readResponse), NOT_COMPARED);
      return sorted(MessageText.tree(text)).toString();
    }
  }

  private static org.apache.kafka.common.protocol.ApiMessage forKafka(
      ApiKey key, ApiMessage request, short version) {
    ByteBuf bytes = Wire.toByteBuf(UnpooledByteBufAllocator.DEFAULT, request, version);
    var converted = ApiKeys.forId(key.id()).messageType.newRequest();
    converted.read(new ByteBufferAccessor(ByteBuffer.wrap(ByteBufUtil.getBytes(bytes))), version);
    bytes.release();
    if (converted instanceof ProduceRequestData produce) { // Kafka can't handle null records.
      produce
          .topicData()
          .forEach(t -> t.partitionData().forEach(p -> p.setRecords(MemoryRecords.EMPTY)));
    }
    return converted;
  }

  /** Kafka answers for topics and groups in no fixed order. */
  private static JsonNode sorted(JsonNode node) {
    List<JsonNode> children = new ArrayList<>();
    node.forEach(child -> children.add(sorted(child)));
    if (node instanceof ArrayNode list) {
      children.sort(Comparator.comparing(JsonNode::toString));
      list.removeAll().addAll(children);
    }
    return node;
  }

  // ---- real clients

  private static void assertAudited(AuditLines audit, String user, String result) {
    List<String> lines = audit.take();
    assertTrue(
        lines.stream().anyMatch(line -> line.contains("User:" + user) && line.contains(result)),
        lines::toString);
    assertFalse(lines.toString().contains("hunter2"));
  }

  @Test
  @Order(BEFORE_THE_TABLE)
  void javaClientsAndTheLogNameWhatIsRefused() throws Exception {
    Map<String, String> transactional = new HashMap<>(login("reader"));
    transactional.put("transactional.id", "billing");
    Map<String, String> member = new HashMap<>(login("reader"));
    member.put("group.id", "readers");
    try (AuditLines audit = new AuditLines();
        var plain = KafkaClients.producer(GOFKA, withoutIdempotence(login("reader")));
        var producer = KafkaClients.producer(GOFKA, transactional);
        var consumer = KafkaClients.consumer(GOFKA, member)) {
      var sent = plain.send(new ProducerRecord<>("topic", "one"));
      var refusal = assertThrows(ExecutionException.class, sent::get).getCause();
      assertEquals(
          Set.of("topic"),
          assertInstanceOf(TopicAuthorizationException.class, refusal).unauthorizedTopics());
      assertAudited(audit, "reader", "denied: WRITE on TOPIC topic");

      assertThrows(TransactionalIdAuthorizationException.class, producer::initTransactions);
      assertAudited(audit, "reader", "on TRANSACTIONAL_ID billing");

      consumer.subscribe(List.of("topic"));
      assertEquals(
          "readers",
          assertThrows(GroupAuthorizationException.class, () -> consumer.poll(LIMIT)).groupId());
      assertAudited(audit, "reader", "on GROUP readers");
    }
  }

  private static Map<String, String> withoutIdempotence(Map<String, String> settings) {
    Map<String, String> all = new HashMap<>(settings);
    all.put("enable.idempotence", "false");
    return all;
  }

  @Test
  @Order(BEFORE_THE_TABLE)
  @Needs(Need.KCAT)
  void kcatAndTheLogNameWhatIsRefused() {
    String args =
        "-X security.protocol=SASL_PLAINTEXT -X sasl.mechanism=PLAIN -X sasl.username=newcomer"
            + " -X sasl.password=hunter2 -C -t topic -e";
    try (AuditLines audit = new AuditLines();
        ForkedProcess kcat = Kcat.start(GOFKA, null, args.split(" ", -1))) {
      String told = kcat.await(LIMIT).all();
      assertTrue(told.contains("Topic authorization failed"), told);
      assertAudited(audit, "newcomer", "denied: DESCRIBE on TOPIC topic");
    }
  }

  @Test
  void kafkaAclsAddsListsAndRemovesForAnAdministratorOnly(@TempDir Path folder) throws Exception {
    String rule =
        " --allow-principal User:carol --consumer --topic shop- --group shop-"
            + " --resource-pattern-type prefixed";
    String list = "--list --topic shop-orders --resource-pattern-type match";
    ForkedProcess.Result refused = kafkaAcls(folder, "newcomer", "--add" + rule);
    assertEquals(1, refused.exitCode());
    assertTrue(refused.all().contains("User:newcomer may not"), refused.all());

    assertEquals(0, kafkaAcls(folder, "admin", "--add" + rule).exitCode());
    String listed = kafkaAcls(folder, "admin", list).out();
    assertTrue(listed.contains("principal=User:carol, host=*, operation=READ"), listed);

    assertEquals(0, kafkaAcls(folder, "admin", "--remove --force" + rule).exitCode());
    try (Admin admin = Admin.create(properties(GOFKA, "admin"))) {
      assertFalse(
          get(admin.describeAcls(AclBindingFilter.ANY).values()).toString().contains("carol"));
    }
  }

  private static ForkedProcess.Result kafkaAcls(Path folder, String user, String args)
      throws IOException {
    Path file = folder.resolve(user + ".properties");
    try (var out = Files.newBufferedWriter(file)) {
      properties(GOFKA, user).store(out, null);
    }
    List<String> all = new ArrayList<>(List.of(args.split(" ", -1)));
    all.addAll(List.of("--bootstrap-server", GOFKA, "--command-config", file.toString()));
    return ForkedProcess.run(
        Java.onTestClassPath("256m", "org.apache.kafka.tools.AclCommand", all), LIMIT);
  }
}
