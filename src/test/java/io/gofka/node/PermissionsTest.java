package io.gofka.node;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.OpenTransaction;
import io.gofka.platform.security.audit.AuditLines;
import io.gofka.support.InCi;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.gofka.system.process.Ports;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Nodes with an authorizer, and Kafka's clients as User:ANONYMOUS. */
@InCi
class PermissionsTest {
  private static final String ME = "principal=\"User:ANONYMOUS\" host=127.0.0.1 ";
  private static final String AUTHORIZER = "kafka.authorizer.class.name";
  private static final Map<String, String> CLOSED = Map.of(AUTHORIZER, "StandardAuthorizer");
  private static final Map<String, String> OPEN =
      with(CLOSED, "kafka.allow.everyone.if.no.acl.found", "true");

  @RegisterExtension final TestNode node = node(1);
  @RegisterExtension final TestNode second = node(2);
  private Map<String, String> lastSettings = Map.of();
  private final AuditLines audit = new AuditLines();

  @AfterEach
  void close() {
    second.stop(); // A broker stops faster while its controller runs.
    audit.close();
  }

  private static Map<String, String> with(Map<String, String> settings, String... pairs) {
    Map<String, String> all = new HashMap<>(settings);
    for (int i = 0; i < pairs.length; i += 2) {
      all.put(pairs[i], pairs[i + 1]);
    }
    return all;
  }

  private static TestNode node(int id) {
    return TestNode.inMemory()
        .with("server.id", id)
        .with("kafka.group.initial.rebalance.delay.ms", 0)
        .with("kafka.offsets.topic.num.partitions", 1)
        .with("kafka.transaction.state.log.num.partitions", 1)
        .startedByTest();
  }

  /** Starts the only node, on the data of its last start; returns its address. */
  private String start(Map<String, String> settings) throws Exception {
    lastSettings.keySet().forEach(node::without);
    lastSettings = settings;
    return node.with(settings).restart().address();
  }

  private Admin admin(String address) {
    return Admin.create(node.client(Map.of("bootstrap.servers", address)));
  }

  private static <T> T get(java.util.concurrent.Future<T> future) throws Exception {
    return future.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  private static <E extends Exception> E assertFails(Class<E> type, Callable<?> call) {
    return assertInstanceOf(type, assertThrows(ExecutionException.class, call::call).getCause());
  }

  /** From a text like "ALLOW READ TOPIC orders"; a name that ends with "-" is a prefix. */
  private static AclBinding acl(String text) {
    String[] words = text.split(" ", -1);
    PatternType pattern = words[3].endsWith("-") ? PatternType.PREFIXED : PatternType.LITERAL;
    return new AclBinding(
        new ResourcePattern(ResourceType.valueOf(words[2]), words[3], pattern),
        new AccessControlEntry(
            "User:ANONYMOUS",
            "127.0.0.1",
            AclOperation.valueOf(words[1]),
            AclPermissionType.valueOf(words[0])));
  }

  private static void create(Admin admin, String... acls) throws Exception {
    get(admin.createAcls(Stream.of(acls).map(PermissionsTest::acl).toList()).all());
  }

  private static List<NewTopic> topics(String... names) {
    return Stream.of(names).map(name -> new NewTopic(name, 1, (short) 1)).toList();
  }

  @Test
  void aclsNeedAnAuthorizerAndAnAuthorizerNeedsSomebodyWithRights() throws Exception {
    try (Admin admin = admin(start(Map.of()))) {
      assertFails(
          SecurityDisabledException.class,
          () -> get(admin.describeAcls(AclBindingFilter.ANY).values()));
      assertFails(
          SecurityDisabledException.class,
          () -> get(admin.createAcls(List.of(acl("ALLOW READ TOPIC a"))).all()));
    }
    node.stop();
    String message = node.with(CLOSED).refusedStart();
    assertTrue(message.contains("neither super.users nor ACLs"), message);
  }

  @Test
  void changeOfAclsHoldsWithItsAnswerAndOnlyRefusalsAndChangesAreAudited() throws Exception {
    try (Admin admin = admin(start(OPEN))) {
      get(admin.createTopics(topics("public", "secret-a")).all());
      // Without an ACL on the cluster, everybody could delete all topics.
      create(
          admin, "ALLOW ALTER CLUSTER kafka-cluster", "ALLOW ALTER_CONFIGS CLUSTER kafka-cluster");
      audit.take();
      AclBinding denial = acl("DENY ALL TOPIC secret-");
      get(admin.createAcls(List.of(denial)).all());
      assertEquals(Set.of("public"), get(admin.listTopics().names()));
      assertEquals(
          List.of(denial), List.copyOf(get(admin.describeAcls(denial.toFilter()).values())));
      assertFails(
          TopicAuthorizationException.class,
          () -> get(admin.describeTopics(List.of("secret-a")).allTopicNames()));
      assertFails(
          TopicAuthorizationException.class,
          () -> get(admin.deleteTopics(List.of("public", "secret-a")).all()));
      assertEquals(
          List.of(denial), List.copyOf(get(admin.deleteAcls(List.of(denial.toFilter())).all())));
      assertEquals(Set.of("secret-a"), get(admin.listTopics().names()));
      var password = new ConfigEntry("my.password", "hunter2");
      var change = List.of(new AlterConfigOp(password, AlterConfigOp.OpType.SET));
      var broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
      get(admin.incrementalAlterConfigs(Map.of(broker, change)).all());
    }
    List<String> expected =
        List.of(
            "action='CreateAcls' target='DENY User:ANONYMOUS ALL on TOPIC prefix secret- from"
                + " 127.0.0.1' result='OK'",
            "action='DescribeTopicPartitions' result='denied: DESCRIBE on TOPIC secret-a'",
            "action='DeleteTopics' target='public, secret-a' result='1 OK, 1"
                + " TOPIC_AUTHORIZATION_FAILED; denied: DESCRIBE on TOPIC secret-a'",
            "action='DeleteAcls' target='DENY User:ANONYMOUS ALL on TOPIC PREFIXED secret- from"
                + " 127.0.0.1' result='OK'",
            "action='IncrementalAlterConfigs' target='BROKER 1 (my.password)' result='OK'");
    assertEquals(
        expected.stream().map(line -> ME + line.replace('\'', '"')).toList(),
        audit.take().stream()
            .map(line -> line.replace("secret-a, public", "public, secret-a"))
            .toList());
  }

  @Test
  void afterARestartRightsOnTheirOwnResourcesAreEnoughForGroupsAndTransactions() throws Exception {
    try (Admin admin = admin(start(with(CLOSED, "kafka.super.users", "User:ANONYMOUS")))) {
      get(admin.createTopics(topics("orders")).all());
      create(
          admin,
          "ALLOW WRITE TOPIC orders",
          "ALLOW READ TOPIC orders",
          "ALLOW READ GROUP shop-",
          "ALLOW WRITE TRANSACTIONAL_ID shop-");
    }
    String address = start(CLOSED);
    audit.take();
    Map<String, Object> member =
        Map.of(
            "group.id", "shop-1",
            "auto.offset.reset", "earliest",
            "isolation.level", "read_committed");
    try (Admin admin = admin(address);
        var producer = node.producer(Map.of("transactional.id", "shop-1"));
        var consumer = node.consumer(member)) {
      producer.initTransactions();
      producer.beginTransaction();
      get(producer.send(new ProducerRecord<>("orders", "one")));
      producer.commitTransaction();
      consumer.subscribe(List.of("orders"));
      Await.until("the record", () -> !consumer.poll(Duration.ofMillis(100)).isEmpty());
      consumer.commitSync();
      var options = new DescribeTopicsOptions().includeAuthorizedOperations(true);
      assertEquals(
          Set.of(AclOperation.READ, AclOperation.WRITE, AclOperation.DESCRIBE),
          get(admin.describeTopics(List.of("orders"), options).allTopicNames())
              .get("orders")
              .authorizedOperations());
      assertEquals(List.of(), audit.take());
      assertFails(
          ClusterAuthorizationException.class,
          () -> get(admin.createAcls(List.of(acl("ALLOW ALL TOPIC *"))).all()));
    }
  }

  @Test
  void transactionWhoseIdIsHiddenIsNotTakenForAnOrphan() throws Exception {
    String address = start(OPEN);
    try (Admin admin = admin(address);
        var producer = node.producer(Map.of("transactional.id", "payroll-1"));
        Gofka gofka = Gofka.connect(address)) {
      get(admin.createTopics(topics("orders")).all());
      producer.initTransactions();
      producer.beginTransaction();
      get(producer.send(new ProducerRecord<>("orders", "one")));
      create(
          admin,
          "ALLOW WRITE TRANSACTIONAL_ID payroll-",
          "DENY DESCRIBE TRANSACTIONAL_ID payroll-");

      OpenTransaction open = gofka.admin().transactions().await().atMost(LIMIT).get(0);

      assertEquals(OpenTransaction.State.UNKNOWN, open.state());
      assertThrows(
          GofkaException.Refused.class,
          () -> gofka.admin().planEndTransaction(open).await().atMost(LIMIT));
      producer.commitTransaction();
    }
  }

  @Test
  @InLongRuns
  void brokerStartsWithTheAclsThatWereCreatedAtTheControllerWhileItWasDown() throws Exception {
    int port = Ports.free();
    String tools = "127.0.0.1:" + Ports.free();
    Map<String, String> cluster =
        with(OPEN, "server.address", "127.0.0.1", "server.cluster.peers", "one=127.0.0.1:" + port);
    Map<String, String> broker =
        with(cluster, "server.roles", "broker", "server.port", "" + Ports.free());
    Map<String, String> controller =
        with(cluster, "server.roles", "controller", "server.port", "" + port);
    controller.put("server.node_id", "one");
    controller.put("kafka.listeners", "CONTROLLER://" + tools);
    controller.put("kafka.controller.listener.names", "CONTROLLER");
    TestNode.startAll(List.of(node.with(controller), second.with(broker)));
    try (Admin admin = admin(second.address())) {
      get(admin.createTopics(topics("public", "first", "second")).all());
      create(admin, "DENY ALL TOPIC first");
      assertEquals(Set.of("public", "second"), get(admin.listTopics().names()));
    }
    second.stop();
    try (Admin admin = Admin.create(Map.of("bootstrap.controllers", tools))) {
      create(admin, "DENY ALL TOPIC second");
      assertEquals(2, get(admin.describeAcls(AclBindingFilter.ANY).values()).size());
    }
    try (Admin admin = admin(second.start().address())) {
      assertEquals(Set.of("public"), get(admin.listTopics().names()));
    }
  }
}
