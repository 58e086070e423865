package io.gofka.system.upgrade;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.system.KafkaClients;
import io.gofka.system.ShareQueue;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.EarlierRelease;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Ports;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The last release writes a data directory with all that it can store, and this one opens it:
 * transactions in each state, groups, share state, users, ACLs and quotas.
 */
class ReleasedDataIT {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final ClientQuotaEntity SHOP = new ClientQuotaEntity(Map.of("user", "shop"));
  private static final AclBinding SHOP_READS =
      new AclBinding(
          new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
          new AccessControlEntry("User:shop", "*", AclOperation.READ, AclPermissionType.ALLOW));

  private final String open = "127.0.0.1:" + Ports.free();
  private final String withLogin = "127.0.0.1:" + Ports.free();

  private BrokerSettings settings() {
    return ShareQueue.quick(BrokerSettings.ofCluster("released-data", "256m"))
        .with("listeners", "PLAINTEXT://" + open + ",SASL_PLAINTEXT://" + withLogin)
        .with("authorizer.class.name", "StandardAuthorizer")
        .with("super.users", "User:ANONYMOUS")
        .with("offsets.topic.num.partitions", "1")
        .with("transaction.state.log.num.partitions", "1");
  }

  @ParameterizedTest(name = "killed: {0}")
  @ValueSource(booleans = {false, true})
  void opensWholeAndIsWrittenOn(boolean killed) throws Exception {
    try (var node = new GofkaProcess(settings())) {
      node.replaceJar(EarlierRelease.LATEST.jar());
      node.start();
      try (var queue = new ShareQueue(open).create(Map.of());
          var producer = KafkaClients.producer(open, Map.of("transactional.id", "billing"))) {
        storeAccess(queue.admin);
        storeTransactions(queue.admin, producer);
        storeGroups(queue);

        if (killed) {
          node.kill();
        } else {
          node.stop();
        }
        node.replaceJar(GofkaProcess.jar());
        node.start();

        KafkaClients.send(producer, ORDERS, List.of("new"));
        producer.commitTransaction();
        assertShopReads(List.of("committed", "open", "new"));
        assertAccess(queue.admin);
        assertGroups(queue);
      }
    }
  }

  private static void storeAccess(Admin admin) throws Exception {
    var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
    var user = new UserScramCredentialUpsertion("shop", scram, "pw");
    get(admin.alterUserScramCredentials(List.of(user)).all());
    get(admin.createAcls(List.of(SHOP_READS)).all());
    var rate = new ClientQuotaAlteration.Op("consumer_byte_rate", 1e6);
    get(admin.alterClientQuotas(List.of(new ClientQuotaAlteration(SHOP, List.of(rate)))).all());
  }

  private static void assertAccess(Admin admin) throws Exception {
    assertEquals(
        List.of(SHOP_READS), List.copyOf(get(admin.describeAcls(AclBindingFilter.ANY).values())));
    assertEquals(
        Map.of(SHOP, Map.of("consumer_byte_rate", 1e6)),
        get(admin.describeClientQuotas(ClientQuotaFilter.all()).entities()));
  }

  /** The last one stays open, with an offset. */
  private void storeTransactions(Admin admin, Producer<String, String> producer) throws Exception {
    KafkaClients.createTopic(admin, ORDERS.topic());
    producer.initTransactions();
    producer.beginTransaction();
    KafkaClients.send(producer, ORDERS, List.of("committed"));
    producer.commitTransaction();
    producer.beginTransaction();
    KafkaClients.send(producer, ORDERS, List.of("aborted"));
    producer.abortTransaction();
    producer.beginTransaction();
    KafkaClients.send(producer, ORDERS, List.of("open"));
    try (var consumer = KafkaClients.consumer(open, Map.of("group.id", "copier"))) {
      ConsumerGroupMetadata group = consumer.groupMetadata();
      producer.sendOffsetsToTransaction(Map.of(ORDERS, new OffsetAndMetadata(7)), group);
    }
  }

  private void assertShopReads(List<String> values) {
    Map<String, String> shop =
        Map.of(
            "isolation.level", "read_committed",
            "security.protocol", "SASL_PLAINTEXT",
            "sasl.mechanism", "SCRAM-SHA-256",
            "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=shop password=pw;");
    try (var consumer = KafkaClients.consumer(withLogin, shop)) {
      consumer.assign(List.of(ORDERS));
      consumer.seekToBeginning(List.of(ORDERS));
      assertEquals(values, KafkaClients.valuesOf(KafkaClients.read(consumer, values.size())));
    }
  }

  private void storeGroups(ShareQueue queue) throws Exception {
    queue.send("done", "again", "done too");
    try (var member = ShareQueue.subscribe(open, queue.name, ShareQueue.EXPLICIT)) {
      ShareQueue.acknowledge(
          member,
          ShareQueue.next(member),
          record -> record.offset() == 1 ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT);
    }
    Map<String, String> modern = Map.of("group.id", "readers", "group.protocol", "consumer");
    try (var consumer = KafkaClients.consumer(open, modern)) {
      consumer.subscribe(List.of(queue.name));
      KafkaClients.read(consumer, 3);
      consumer.commitSync(LIMIT);
    }
  }

  private static void assertGroups(ShareQueue queue) throws Exception {
    assertEquals(7, committed(queue.admin, "copier", ORDERS));
    assertEquals(3, committed(queue.admin, "readers", queue.partition()));
    var readers = get(queue.admin.describeConsumerGroups(List.of("readers")).all()).get("readers");
    assertEquals(GroupType.CONSUMER, readers.type());
    assertEquals(
        List.of("again#2"),
        ShareQueue.deliveries(ShareQueue.next(queue.member(ShareQueue.EXPLICIT))));
  }

  private static long committed(Admin admin, String group, TopicPartition partition)
      throws Exception {
    var stable = new ListConsumerGroupOffsetsOptions().requireStable(true);
    return get(admin.listConsumerGroupOffsets(group, stable).partitionsToOffsetAndMetadata())
        .get(partition)
        .offset();
  }
}
