package io.gofka.client.admin;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Admin;
import io.gofka.client.BrokerDescription;
import io.gofka.client.ConfigResource;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.NewTopic;
import io.gofka.client.Position;
import io.gofka.client.Setting;
import io.gofka.client.Setting.Source;
import io.gofka.client.TopicDescription;
import io.gofka.client.TopicDescription.Partition;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The client's administration, against a broker. */
class AdminIT {

  @RegisterExtension
  static final BrokerFixture FIXTURE = new BrokerFixture(BrokerSettings.named("admin"));

  private static Gofka kafka;
  private static Admin admin;

  @BeforeAll
  static void connect() {
    kafka = Gofka.connect(FIXTURE.bootstrap());
    admin = kafka.admin();
  }

  @AfterAll
  static void close() {
    kafka.close();
  }

  @Test
  void topicIsCreatedOnceWithItsSettings() {
    NewTopic orders =
        NewTopic.of("created", 3).replicas(1).retention(Duration.ofDays(30)).compacted();
    await(
        Uni.join()
            .all(admin.ensureTopic(orders), admin.ensureTopic(orders), admin.ensureTopic(orders))
            .andFailFast());
    await(admin.ensureTopic("created", 5));

    TopicDescription topic = await(admin.topic("created"));
    assertEquals(3, topic.partitions().size());
    assertEquals(false, topic.internal());
    Partition last = topic.partitions().get(2);
    assertEquals(
        new Partition(2, OptionalInt.of(1), List.of(1), List.of(1), last.sizeBytes()), last);
    assertTrue(last.sizeBytes().isPresent());
    assertTrue(await(admin.topics()).contains(topic));
  }

  @Test
  void whatIsNotThereIsRefusedAtOnce() {
    for (Uni<?> question :
        List.of(
            admin.topic("none"),
            admin.offsets("none", Position.latest()),
            admin.ensurePartitions("none", 3),
            admin.settings(ConfigResource.topic("none")))) {
      var refused = assertThrows(GofkaException.Refused.class, () -> await(question));
      assertEquals(Optional.of("UNKNOWN_TOPIC_OR_PARTITION"), refused.code());
      assertTrue(refused.getMessage().contains("none"), refused.getMessage());
    }
  }

  @Test
  void partitionsAreAddedButNotTakenAway() {
    await(admin.ensureTopic("growing", 2));
    await(admin.ensurePartitions("growing", 4));
    await(admin.ensurePartitions("growing", 3));
    assertEquals(4, await(admin.topic("growing")).partitions().size());
    assertEquals(
        Map.of(0, 0L, 1, 0L, 2, 0L, 3, 0L), await(admin.offsets("growing", Position.latest())));
  }

  @Test
  void settingsTellWhereTheyComeFrom() {
    ConfigResource topic = ConfigResource.topic("configured");
    await(admin.ensureTopic(NewTopic.of("configured", 1).retention(Duration.ofHours(1))));
    await(admin.ensureSettings(topic, Map.of("segment.bytes", "2097152")));

    Map<String, Setting> settings = await(admin.settings(topic));
    assertEquals(Optional.of("3600000"), settings.get("retention.ms").value());
    assertEquals(Source.OWN, settings.get("retention.ms").source());
    assertEquals(Optional.of("2097152"), settings.get("segment.bytes").value());
    assertEquals(Source.DEFAULT, settings.get("cleanup.policy").source());
    assertTrue(settings.get("cleanup.policy").documentation().length() > 20);

    await(admin.ensureDefaults(topic, Set.of("retention.ms", "flush.ms")));
    assertEquals(Source.DEFAULT, await(admin.settings(topic)).get("retention.ms").source());

    var refused =
        assertThrows(
            GofkaException.Refused.class,
            () -> await(admin.ensureSettings(topic, Map.of("retention.ms", "long"))));
    assertTrue(refused.getMessage().contains("topic configured"), refused.getMessage());
  }

  @Test
  void brokersHaveSettingsOfTheirOwnAndOfAll() {
    ConfigResource all = ConfigResource.allBrokers();
    await(admin.ensureSettings(all, Map.of("log.cleaner.threads", "2")));
    await(admin.ensureSettings(ConfigResource.broker(1), Map.of("max.connections", "5000")));

    assertEquals(Source.FILE, sourceAtBroker("offsets.topic.num.partitions"));
    Await.until( // A broker applies them a little later.
        "the broker has both",
        () ->
            sourceAtBroker("log.cleaner.threads") == Source.ALL_BROKERS
                && sourceAtBroker("max.connections") == Source.OWN);
    assertEquals(Source.OWN, await(admin.settings(all)).get("log.cleaner.threads").source());
  }

  private static Source sourceAtBroker(String name) {
    return await(admin.settings(ConfigResource.broker(1))).get(name).source();
  }

  @Test
  void brokersTellWhereTheyStorePartitions() {
    BrokerDescription broker = await(admin.brokers()).get(0);
    assertEquals(FIXTURE.bootstrap(), broker.host() + ":" + broker.port());
    assertEquals(1, broker.id());
    assertEquals(1, broker.logDirectories().size());
    assertTrue(broker.logDirectories().get(0).freeBytes().orElseThrow() > 0);
  }
}
