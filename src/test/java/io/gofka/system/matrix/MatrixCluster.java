package io.gofka.system.matrix;

import static io.gofka.system.KafkaClients.get;

import io.gofka.support.Hang;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.DashboardProcess;
import io.gofka.system.process.OlderKafka;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Brokers 1 and 2 of Apache Kafka, with logins and ACLs, filled by Kafka's own clients. Commands
 * connect to broker 2. With ZooKeeper, broker 1 is the controller.
 *
 * <ul>
 *   <li>The topics of {@link #SPLIT} have partition 0 on broker 1, and partition 1 on broker 2. The
 *       topics of {@link #WHOLE} have one partition, on broker 1. Each partition has two records.
 *   <li>The groups of {@link #GROUPS} have read one record of each partition of {@code lone}.
 *   <li>The group {@code backed-up} has read one record of {@code fine}.
 *   <li>The groups {@code working-consumer} and {@code working-admin} have one member each.
 *   <li>The transactions {@code open} and {@code ended} are open in the topic {@code pending}.
 *   <li>The consumer may read the topics {@code lone} and {@code fine}, and the groups of {@link
 *       #GROUPS_OF_CONSUMER}.
 * </ul>
 */
final class MatrixCluster implements AutoCloseable {
  private static final List<String> SPLIT =
      List.of(
          "lone",
          "deleted",
          "grown",
          "trimmed",
          "written",
          "timed",
          "page-deleted",
          "page-grown",
          "page-trimmed");
  private static final List<String> WHOLE =
      List.of("fine", "speed", "pending", "moved", "tuned", "page-emptied");
  private static final List<String> GROUPS_OF_CONSUMER =
      List.of(
          "billing",
          "backed-up",
          "rewound-consumer",
          "reader-consumer",
          "page-moved-consumer",
          "working-consumer");
  private static final List<String> GROUPS =
      List.of(
          "billing",
          "rewound-consumer",
          "rewound-admin",
          "page-moved-consumer",
          "page-moved-admin",
          "unwanted",
          "page-unwanted");
  private static final String NEVER = String.valueOf(Hang.NEVER_MS);

  private final Release release;
  private final Path files;
  private final Optional<OlderKafka> older;
  private final Cluster cluster;
  private final Map<User, Consumer<String, String>> members = new EnumMap<>(User.class);
  private final Map<User, String> memberIds = new EnumMap<>(User.class);

  /**
   * @param files an empty folder
   */
  MatrixCluster(Release release, Path files) throws IOException {
    this.release = release;
    this.files = files;
    Optional<String> version = release.olderVersion();
    older = version.isEmpty() ? Optional.empty() : Optional.of(new OlderKafka(version.get()));
    cluster =
        Cluster.combined(
            2,
            settings(),
            each -> older.isEmpty() ? new ApacheKafkaProcess(each) : older.get().broker(each));
  }

  private BrokerSettings settings() {
    return BrokerSettings.ofCluster("kafka-" + release.word, "300m")
        .withJvmOption("-XX:+UseSerialGC")
        .with("listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT")
        .with("inter.broker.listener.name", "PLAINTEXT")
        .with("sasl.enabled.mechanisms", "PLAIN")
        .with("sasl.mechanism.inter.broker.protocol", "PLAIN")
        .with(
            "listener.name.plaintext.plain.sasl.jaas.config",
            module(User.ADMIN) + " user_admin=\"hush\" user_consumer=\"hush\";")
        .with("authorizer.class.name", release.authorizer)
        .with("super.users", "User:ANONYMOUS;User:admin")
        .with("auto.create.topics.enable", "false")
        .with("auto.leader.rebalance.enable", "false")
        .with("group.initial.rebalance.delay.ms", "0")
        .with("offsets.topic.num.partitions", "2")
        .with("offsets.topic.replication.factor", "1")
        .with("transaction.state.log.num.partitions", "1")
        .with("transaction.state.log.replication.factor", "1")
        .with("transaction.state.log.min.isr", "1")
        .with("transaction.max.timeout.ms", NEVER)
        .with("zookeeper.session.timeout.ms", "60000")
        .with("broker.session.timeout.ms", "60000")
        .with("password.encoder.secret", "hush")
        .with("log.cleaner.dedupe.buffer.size", "2000000");
  }

  private static String module(User user) {
    return "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"%s\" password=\"hush\""
        .formatted(user.word());
  }

  /** For Kafka's clients. */
  static Map<String, String> login(User user) {
    return Map.of(
        "security.protocol", "SASL_PLAINTEXT",
        "sasl.mechanism", "PLAIN",
        "sasl.jaas.config", module(user) + ";");
  }

  void start() throws Exception {
    for (User user : User.values()) {
      var properties = new Properties();
      properties.putAll(login(user));
      try (var out = Files.newBufferedWriter(clientFile(user))) {
        properties.store(out, null);
      }
    }
    if (release.hasZooKeeper()) {
      cluster.node(1).start();
    }
    cluster.start();
    try (Admin admin = admin()) {
      Await.until("both brokers run", () -> get(admin.describeCluster().nodes()).size() == 2);
      allowConsumer(admin);
      createTopics(admin);
      write();
      var one = new OffsetAndMetadata(1);
      var offsets = Map.of(new TopicPartition("lone", 0), one, new TopicPartition("lone", 1), one);
      for (String group : GROUPS) {
        get(admin.alterConsumerGroupOffsets(group, offsets).all());
      }
      // The group stays when its offsets in "lone" are deleted.
      var other = Map.of(new TopicPartition("fine", 0), one);
      get(admin.alterConsumerGroupOffsets("page-unwanted", other).all());
      get(admin.alterConsumerGroupOffsets("backed-up", other).all());
    }
    Stream.of(User.values()).forEach(this::join);
  }

  private void join(User user) {
    Map<String, String> settings = new HashMap<>(login(user));
    settings.put("group.id", "working-" + user.word());
    settings.put("client.id", "worker");
    settings.put("session.timeout.ms", "300000");
    settings.put("max.poll.interval.ms", NEVER);
    var member = KafkaClients.consumer(bootstrap(), settings);
    members.put(user, member);
    member.subscribe(List.of("lone"));
    Await.until(
        "the member has its partitions",
        () -> {
          var _ = member.poll(Duration.ofMillis(50));
          return !member.assignment().isEmpty();
        });
    memberIds.put(user, member.groupMetadata().memberId());
  }

  String memberId(User user) {
    return memberIds.get(user);
  }

  private static void allowConsumer(Admin admin) throws Exception {
    List<AclBinding> acls = new ArrayList<>();
    for (String topic : List.of("lone", "fine")) {
      acls.add(allow(AclOperation.READ, ResourceType.TOPIC, topic));
      acls.add(allow(AclOperation.DESCRIBE, ResourceType.TOPIC, topic));
    }
    GROUPS_OF_CONSUMER.forEach(it -> acls.add(allow(AclOperation.READ, ResourceType.GROUP, it)));
    get(admin.createAcls(acls).all());
  }

  private static AclBinding allow(AclOperation operation, ResourceType type, String name) {
    return new AclBinding(
        new ResourcePattern(type, name, PatternType.LITERAL),
        new AccessControlEntry("User:consumer", "*", operation, AclPermissionType.ALLOW));
  }

  private static void createTopics(Admin admin) throws Exception {
    List<NewTopic> topics = new ArrayList<>();
    SPLIT.forEach(name -> topics.add(new NewTopic(name, Map.of(0, List.of(1), 1, List.of(2)))));
    WHOLE.forEach(name -> topics.add(new NewTopic(name, Map.of(0, List.of(1)))));
    topics.forEach(topic -> topic.configs(Map.of("segment.ms", "86400000")));
    get(admin.createTopics(topics).all());
  }

  private void write() throws Exception {
    List<TopicPartition> partitions = new ArrayList<>();
    Stream.concat(SPLIT.stream(), WHOLE.stream())
        .forEach(name -> partitions.add(new TopicPartition(name, 0)));
    SPLIT.forEach(name -> partitions.add(new TopicPartition(name, 1)));
    try (var producer = KafkaClients.producer(bootstrap(), login(User.ADMIN))) {
      for (TopicPartition to : partitions) {
        KafkaClients.send(producer, to, List.of("first of " + to, "second of " + to));
      }
    }
    for (String id : List.of("open", "ended")) {
      Map<String, String> settings = new HashMap<>(login(User.ADMIN));
      settings.putAll(Map.of("transactional.id", id, "transaction.timeout.ms", NEVER));
      var producer = KafkaClients.producer(bootstrap(), settings);
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("pending", id)).get();
      producer.close(Duration.ZERO); // Leaves the transaction open.
    }
  }

  /** Kafka's own client, as the super user. The caller closes it. */
  Admin admin() {
    Map<String, Object> settings = new HashMap<>(login(User.ADMIN));
    settings.put("bootstrap.servers", bootstrap());
    return Admin.create(settings);
  }

  Release release() {
    return release;
  }

  String bootstrap() {
    return cluster.node(2).bootstrap();
  }

  Broker broker(int id) {
    return cluster.node(id);
  }

  /** The user's login, for {@code --command-config}. */
  Path clientFile(User user) {
    return files.resolve(user.word() + ".properties");
  }

  /** The caller closes it. */
  DashboardProcess dashboard(User user) {
    return DashboardProcess.start(
        bootstrap(),
        "--commands",
        "--command-config=" + clientFile(user),
        "--timeout=" + Hang.LIMIT.toSeconds());
  }

  /** The brokers are killed, because a clean stop takes long. */
  @Override
  public void close() {
    try (cluster) {
      members.values().forEach(member -> member.close(CloseOptions.timeout(Duration.ZERO)));
      cluster.nodes().stream().filter(Broker::isRunning).forEach(Broker::kill);
    } finally {
      older.ifPresent(OlderKafka::close);
    }
  }
}
