package io.gofka.dashboard.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.gofka.support.Hang;
import io.gofka.system.process.Await;
import io.gofka.tools.connect.MockWorker;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;

/**
 * A secured node with things whose names occur nowhere else. No ACL names a topic, group or
 * transactional id that begins with {@code secret}.
 */
final class PlantedNames implements AutoCloseable {
  static final String ADMIN = "admin";
  static final String CONNECTOR = "import";
  static final String TOPIC = "orders_4711";
  static final String SECRET_TOPIC = "secret_topic_4711";
  static final String SUBJECT = TOPIC + "-value";
  static final String SECRET_SUBJECT = SECRET_TOPIC + "-value";
  static final String SECRET_GROUP = "secret_group_4711";
  static final String SECRET_ID = "secret_id_4711";
  static final String SECRET_USER = "secret_user_4711";
  static final String SCHEMA = schema("Order", "order_field_4711", "string");

  private static final String CLASSIC = "classic_4711";
  private static final String CONSUMER = "consumer_4711";
  private static final String SHARE = "share_4711";
  private static final String STREAMS = "streams_4711";
  private static final String USER_GROUP = "secret_team_4711";

  /**
   * Groups with members. The first group reads only {@link #TOPIC}; the others read both topics.
   */
  static final List<String> GROUPS = List.of(CLASSIC, CONSUMER, SHARE, STREAMS);

  private static final List<String> TOPICS = List.of(TOPIC, SECRET_TOPIC);
  private static final Map<String, String> RECORDS =
      Map.of(TOPIC, "order_record_4711", SECRET_TOPIC, "secret_record_4711");
  private static final Map<String, String> SCHEMA_FIELDS =
      Map.of(TOPIC, "order_field_4711", SECRET_TOPIC, "secret_field_4711");

  static final List<String> ALL =
      List.of(
          TOPIC,
          SECRET_TOPIC,
          RECORDS.get(TOPIC),
          RECORDS.get(SECRET_TOPIC),
          SCHEMA_FIELDS.get(TOPIC),
          SCHEMA_FIELDS.get(SECRET_TOPIC),
          CLASSIC,
          CONSUMER,
          SHARE,
          STREAMS,
          SECRET_GROUP,
          SECRET_ID,
          SECRET_USER,
          USER_GROUP);

  private static final Duration POLL = Duration.ofMillis(50);

  private final SecuredNode node;
  private final Deque<Runnable> closers = new ArrayDeque<>();

  PlantedNames(Path folder) {
    MockWorker worker =
        new MockWorker()
            .with(CONNECTOR, MockWorker.SOURCE, "topic", SECRET_TOPIC)
            .with("copy-of-" + SECRET_TOPIC, MockWorker.SOURCE, "topic", TOPIC)
            .fail(CONNECTOR, "a.Unreadable: " + String.join(" ", ALL));
    closers.push(worker::close);
    node =
        new SecuredNode(
            folder,
            SecuredNode.LOCKED
                + "visualizer.connect.url: "
                + worker.url()
                + "\n"
                + """
                kafka.offsets.topic.num.partitions: 1
                kafka.transaction.state.log.num.partitions: 1
                kafka.share.coordinator.state.topic.num.partitions: 1
                kafka.group.initial.rebalance.delay.ms: 0
                kafka.group.streams.initial.rebalance.delay.ms: 0
                """);
    closers.push(node::close);
  }

  SecuredNode node() {
    return node;
  }

  void plant(Path streamsFolder) throws Exception {
    try (Admin admin = Admin.create(client(ADMIN, Map.of()));
        var producer = node.node().producer(client(ADMIN, Map.of()))) {
      admin
          .createTopics(TOPICS.stream().map(name -> new NewTopic(name, 1, (short) 1)).toList())
          .all()
          .get();
      for (String topic : TOPICS) {
        producer.send(new ProducerRecord<>(topic, RECORDS.get(topic))).get();
      }
      startStreams(streamsFolder);
      join(CLASSIC, "classic", List.of(TOPIC));
      join(CONSUMER, "consumer", TOPICS);
      joinShareGroup(admin);
      admin
          .alterConsumerGroupOffsets(
              SECRET_GROUP, Map.of(new TopicPartition(TOPIC, 0), new OffsetAndMetadata(0)))
          .all()
          .get();
      Await.until(
          "the streams group has committed",
          () -> admin.listConsumerGroupOffsets(STREAMS).all().get().get(STREAMS).size() == 2);
    }
    leaveTransactionOpen();
    registerSchemas();
    node.addUser(SECRET_USER);
    node.done(
        ADMIN,
        "POST",
        "/user-groups",
        "{'group':'%s','user':'%s'}".formatted(USER_GROUP, SECRET_USER));
    node.allow("Group:" + USER_GROUP, "read", "topic", "unused");
  }

  private void join(String group, String protocol, List<String> topics) {
    var consumer =
        node.node()
            .consumer(
                client(
                    ADMIN,
                    Map.of(
                        "group.id",
                        group,
                        "group.protocol",
                        protocol,
                        "enable.auto.commit",
                        false,
                        "max.poll.interval.ms",
                        Hang.NEVER_MS)));
    closers.push(consumer::close);
    consumer.subscribe(topics);
    Await.until(
        group + " has its partitions",
        () -> {
          consumer.poll(POLL);
          return consumer.assignment().size() == topics.size();
        });
    consumer.commitSync(
        consumer.assignment().stream()
            .collect(Collectors.toMap(partition -> partition, any -> new OffsetAndMetadata(0))));
  }

  private void joinShareGroup(Admin admin) {
    var consumer =
        new KafkaShareConsumer<>(
            client(ADMIN, Map.of("group.id", SHARE, "max.poll.interval.ms", Hang.NEVER_MS)),
            new StringDeserializer(),
            new StringDeserializer());
    closers.push(consumer::close);
    consumer.subscribe(TOPICS);
    Await.until(
        SHARE + " has its partitions",
        () -> {
          consumer.poll(POLL);
          String described = admin.describeShareGroups(List.of(SHARE)).all().get().toString();
          return TOPICS.stream().allMatch(described::contains);
        });
  }

  private void startStreams(Path folder) {
    StreamsBuilder builder = new StreamsBuilder();
    builder.stream(TOPICS, Consumed.with(Serdes.String(), Serdes.String()))
        .foreach((key, value) -> {});
    Properties settings = new Properties();
    settings.putAll(
        client(
            ADMIN,
            Map.of(
                "application.id",
                STREAMS,
                "group.protocol",
                "streams",
                "commit.interval.ms",
                100,
                "state.dir",
                folder.toString())));
    KafkaStreams streams = new KafkaStreams(builder.build(), settings);
    closers.push(streams::close);
    streams.start();
  }

  private void leaveTransactionOpen() throws Exception {
    var producer =
        node.node()
            .producer(
                client(
                    ADMIN,
                    Map.of("transactional.id", SECRET_ID, "transaction.timeout.ms", 900_000)));
    producer.initTransactions();
    producer.beginTransaction();
    for (String topic : TOPICS) {
      producer.send(new ProducerRecord<>(topic, "open")).get();
    }
  }

  /** The secret schema refers to the other schema, whose readers must not learn of it that way. */
  private void registerSchemas() {
    register(SUBJECT, JsonObject.of("schema", SCHEMA));
    register(
        SECRET_SUBJECT,
        JsonObject.of(
            "schema",
            schema("Secret", SCHEMA_FIELDS.get(SECRET_TOPIC), "Order"),
            "references",
            JsonArray.of(JsonObject.of("name", "Order", "subject", SUBJECT, "version", 1))));
  }

  private void register(String subject, JsonObject request) {
    request.put("metadata", JsonObject.of("properties", JsonObject.of("owner", "us")));
    toRegistry("POST", "/subjects/" + subject + "/versions", request);
    toRegistry("PUT", "/config/" + subject, JsonObject.of("compatibility", "FULL"));
    toRegistry("PUT", "/mode/" + subject, JsonObject.of("mode", "READWRITE"));
  }

  private void toRegistry(String method, String path, JsonObject body) {
    var response =
        node.sendAs(ADMIN, method, "/registry" + path, "application/json", body.encode());
    assertEquals(200, response.statusCode(), response.body());
  }

  private static String schema(String name, String field, String type) {
    return JsonObject.of(
            "type",
            "record",
            "name",
            name,
            "fields",
            JsonArray.of(JsonObject.of("name", field, "type", type)))
        .encode();
  }

  private Map<String, Object> client(String user, Map<String, ?> more) {
    Map<String, Object> all = new HashMap<>(more);
    all.put("security.protocol", "SASL_PLAINTEXT");
    all.put("sasl.mechanism", user.equals(ADMIN) ? "PLAIN" : "SCRAM-SHA-256");
    all.put(
        "sasl.jaas.config",
        "org.apache.kafka.common.security.%s required username=%s password=%s;"
            .formatted(
                user.equals(ADMIN) ? "plain.PlainLoginModule" : "scram.ScramLoginModule",
                user,
                user + user));
    return node.node().client(all);
  }

  /**
   * The names that Kafka's admin client and consumer don't give this user. A schema counts as given
   * with the description of its topic.
   */
  Set<String> hiddenFrom(String user) throws Exception {
    StringBuilder given = new StringBuilder();
    try (Admin admin = Admin.create(client(user, Map.of()))) {
      List<Integer> brokers = admin.describeCluster().nodes().get().stream().map(Node::id).toList();
      assertEquals(1, brokers.size());
      for (KafkaFuture<?> answer :
          List.of(
              admin.listTopics().names(),
              admin.describeLogDirs(brokers).allDescriptions(),
              admin.listGroups().all(),
              admin.describeClassicGroups(List.of(CLASSIC)).all(),
              admin.describeConsumerGroups(List.of(CONSUMER)).all(),
              admin.describeShareGroups(List.of(SHARE)).all(),
              admin.describeStreamsGroups(List.of(STREAMS)).all(),
              admin.listTransactions().all(),
              admin.describeAcls(AclBindingFilter.ANY).values(),
              admin.describeUserScramCredentials().all())) {
        given.append(ifAllowed(answer));
      }
      for (String topic : admin.listTopics().names().get()) {
        given.append(SCHEMA_FIELDS.get(topic));
      }
    }
    TOPICS.forEach(topic -> given.append(firstRecord(user, topic)));
    return ALL.stream().filter(name -> given.indexOf(name) < 0).collect(Collectors.toSet());
  }

  private static String ifAllowed(KafkaFuture<?> answer) throws InterruptedException {
    try {
      return String.valueOf(answer.get());
    } catch (ExecutionException refused) {
      assertInstanceOf(AuthorizationException.class, refused.getCause());
      return "";
    }
  }

  private String firstRecord(String user, String topic) {
    try (var consumer = node.node().consumer(client(user, Map.of("fetch.max.wait.ms", 10)))) {
      var partition = new TopicPartition(topic, 0);
      consumer.assign(List.of(partition));
      consumer.seek(partition, 0);
      return consumer.poll(Hang.LIMIT).iterator().next().value();
    } catch (AuthorizationException denied) {
      return "";
    }
  }

  @Override
  public void close() {
    closers.forEach(Runnable::run);
  }
}
