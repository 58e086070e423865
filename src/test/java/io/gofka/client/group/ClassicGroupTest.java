package io.gofka.client.group;

import static io.gofka.client.Position.earliest;
import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.RunningConsumer;
import io.gofka.client.Topic;
import io.gofka.support.InCi;
import io.gofka.system.process.Await;
import io.gofka.testing.GofkaCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Members of this client join a classic group of Kafka's Java client, and leave it as it is. */
@InCi
class ClassicGroupTest {

  private static GofkaCluster cluster;
  private static Admin admin;

  private final Topic<String, String> topic = Topic.ofStrings(cluster.createTopic(4));
  private final String group = topic.name();
  private final List<Gofka> clients = new ArrayList<>();
  private final List<KafkaConsumer<String, String>> javaMembers = new ArrayList<>();

  /** An assignor that only the Java member has. */
  public static final class OwnAssignor extends RangeAssignor {
    @Override
    public String name() {
      return "own";
    }
  }

  @BeforeAll
  static void start() {
    cluster = GofkaCluster.start();
    admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()));
  }

  @AfterAll
  static void stop() {
    admin.close();
    cluster.close();
  }

  @AfterEach
  void close() {
    javaMembers.forEach(KafkaConsumer::close);
    clients.forEach(Gofka::close);
  }

  private void startJavaMember(Class<?>... assignors) {
    Map<String, Object> properties = new HashMap<>();
    properties.put("bootstrap.servers", cluster.bootstrap());
    properties.put("group.id", group);
    properties.put("group.protocol", "classic");
    properties.put("heartbeat.interval.ms", 200);
    properties.put("partition.assignment.strategy", List.of(assignors));
    var member =
        new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer());
    member.subscribe(List.of(topic.name()));
    javaMembers.add(member);
    awaitMembers(1);
  }

  private RunningConsumer startMember(Map<String, ?> properties) {
    Map<String, Object> all = new HashMap<>(properties);
    all.put("heartbeat.interval.ms", 200);
    Gofka kafka = Gofka.builder(cluster.bootstrap()).properties(all).connect();
    clients.add(kafka);
    return kafka.consume(topic).group(group, earliest()).startBlocking(record -> {});
  }

  private ConsumerGroupDescription described() throws Exception {
    return admin.describeConsumerGroups(List.of(group)).all().get().get(group);
  }

  private void awaitMembers(int count) {
    Await.until(
        count + " members are stable",
        () -> {
          javaMembers.forEach(member -> member.poll(Duration.ofMillis(20)));
          ConsumerGroupDescription now = described();
          return now.groupState() == GroupState.STABLE && now.members().size() == count;
        });
  }

  /** The Java member doesn't poll, so that the later members arrive during a rebalance. */
  @Test
  void majorityOfNewMembersChangesNeitherProtocolNorAssignor() throws Exception {
    startJavaMember(RangeAssignor.class, CooperativeStickyAssignor.class);
    startMember(Map.of());
    Await.until("it has joined", () -> described().members().size() == 2);
    startMember(Map.of());
    startMember(Map.of());
    startMember(Map.of("session.timeout.ms", 30_000));
    awaitMembers(5);
    assertEquals(GroupType.CLASSIC, described().type());
    assertEquals("range", described().partitionAssignor());
  }

  @Test
  void groupStaysClassicWhileItsMembersAreStopped() throws Exception {
    startJavaMember(RangeAssignor.class);
    javaMembers.remove(0).close();
    startMember(Map.of());
    awaitMembers(1);
    assertEquals(GroupType.CLASSIC, described().type());
  }

  @Test
  void memberThatAsksForTheConsumerProtocolConvertsTheGroup() throws Exception {
    startJavaMember(RangeAssignor.class);
    startMember(Map.of("group.protocol", "consumer"));
    Await.until("it is converted", () -> described().type() == GroupType.CONSUMER);
    assertEquals(2, described().members().size());
  }

  @Test
  void newGroupIsClassicOnlyWhenItsMemberAsks() throws Exception {
    startMember(Map.of("group.protocol", "classic"));
    awaitMembers(1);
    assertEquals(GroupType.CLASSIC, described().type());
  }

  @Test
  void memberWithoutTheAssignorOfTheGroupIsRefused() throws Exception {
    startJavaMember(OwnAssignor.class);
    RunningConsumer member = startMember(Map.of());
    String message =
        assertThrows(GofkaException.Refused.class, () -> member.closed().await().atMost(LIMIT))
            .getMessage();
    assertTrue(message.contains("assignor"), message);
    assertEquals(GroupType.CLASSIC, described().type());
    assertEquals("own", described().partitionAssignor());
  }
}
