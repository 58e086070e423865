package io.gofka.system.reactive;

import static io.gofka.client.Position.earliest;
import static io.gofka.support.Hang.LONG_LIMIT;
import static io.gofka.support.Hang.await;
import static io.gofka.system.KafkaClients.fresh;
import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.ConsumerEvent;
import io.gofka.client.Gofka;
import io.gofka.client.GroupDetails;
import io.gofka.client.Topic;
import io.gofka.client.TopicPartition;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.smallrye.mutiny.Multi;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Groups of the reactive client whose protocol changes while they run. */
@InLongRuns
class ClientProtocolChangeIT {
  private static final int PARTITIONS = 6;

  @RegisterExtension
  static final BrokerFixture FIXTURE = new BrokerFixture(BrokerSettings.named("client-protocols"));

  private final Topic<String, String> orders = Topic.ofStrings(fresh("orders"));
  private final String group = fresh("billing");
  private final List<String> handled = new CopyOnWriteArrayList<>();
  private final Map<Gofka, Set<TopicPartition>> members = new ConcurrentHashMap<>();
  private Gofka kafka;
  private int sent;

  @BeforeEach
  void connect() {
    kafka = Gofka.connect(FIXTURE.bootstrap());
    await(kafka.admin().ensureTopic(orders.name(), PARTITIONS));
  }

  @AfterEach
  void close() {
    members.keySet().forEach(Gofka::close);
    kafka.close();
  }

  private Gofka start(Map<String, ?> properties) {
    Gofka client = Gofka.builder(FIXTURE.bootstrap()).properties(properties).connect();
    Set<TopicPartition> owned = ConcurrentHashMap.newKeySet();
    members.put(client, owned);
    client
        .consume(orders)
        .group(group, earliest())
        .onEvent(
            event -> {
              if (event instanceof ConsumerEvent.Assigned assigned) {
                owned.addAll(assigned.partitions());
              } else if (event instanceof ConsumerEvent.Revoked revoked) {
                owned.removeAll(revoked.partitions());
              }
            })
        .startBlocking(record -> handled.add(record.value()));
    return client;
  }

  private void stop(Gofka client) {
    client.close();
    members.remove(client);
  }

  /** Sends records during the rebalance, and waits for its end and for them. */
  private void settle() {
    Multi<Integer> numbers = Multi.createFrom().range(sent, sent + 100);
    await(kafka.sendAll(numbers.map(i -> orders.record("k" + i, "v" + i))).collect().asList());
    sent += 100;
    Await.until(
        () -> "partitions are shared evenly: " + members.values(),
        () -> members.values().stream().allMatch(own -> own.size() == PARTITIONS / members.size()));
    Await.until("all is handled", () -> Set.copyOf(handled).size() == sent);
  }

  private GroupDetails.Type type() {
    return await(kafka.admin().groupDetails(group)).type();
  }

  @ParameterizedTest
  @ValueSource(strings = {"auto", "consumer"})
  void classicMembersAreReplacedOneByOneAndNoRecordComesTwice(String protocol) {
    boolean converts = protocol.equals("consumer");
    // Apache Kafka doesn't convert a group whose assignments have user data, as ours do.
    if (converts) {
      Need.GOFKA_AS_BROKER.require();
    }
    Map<String, ?> classic = Map.of("session.timeout.ms", 45_000);
    List<Gofka> old = List.of(start(classic), start(classic), start(classic));
    settle();
    assertEquals(GroupDetails.Type.CLASSIC, type());

    for (Gofka member : old) {
      stop(member);
      settle();
      start(Map.of("group.protocol", protocol));
      settle();
    }

    assertEquals(sent, handled.size());
    assertEquals(converts ? GroupDetails.Type.CONSUMER : GroupDetails.Type.CLASSIC, type());
  }

  private static void setGroupVersion(int level, UpgradeType direction) throws Exception {
    try (var admin = KafkaClients.admin(FIXTURE.bootstrap())) {
      var update = Map.of("group.version", new FeatureUpdate((short) level, direction));
      get(admin.updateFeatures(update, new UpdateFeaturesOptions()).all());
    }
  }

  @Test
  void membersGoOnWithTheClassicProtocolWhenTheOtherIsSwitchedOff() throws Exception {
    start(Map.of());
    start(Map.of());
    settle();
    assertEquals(GroupDetails.Type.CONSUMER, type());

    setGroupVersion(0, UpgradeType.SAFE_DOWNGRADE);
    try {
      Await.until(
          "the group is classic",
          LONG_LIMIT, // The sessions of the former members have to end.
          () ->
              await(kafka.admin().groupDetails()).stream()
                  .anyMatch(
                      each ->
                          each.name().equals(group) && each.type() == GroupDetails.Type.CLASSIC));
      settle();
    } finally {
      setGroupVersion(1, UpgradeType.UPGRADE);
    }
  }
}
