package io.gofka.dashboard.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.dashboard.cluster.ClusterEvent.Level;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageDifference;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.MirroredTopicImage.StopReason;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.ConfigResource;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.pcollections.HashTreePMap;
import org.pcollections.TreePMap;

/** What is told of changes of the metadata. */
class ClusterMemoryTest {
  private static final long START_MS = 1_000_000;

  private final ClusterMemory memory = new ClusterMemory();
  private ClusterImage image = ClusterImage.EMPTY;

  @BeforeEach
  void begin() {
    for (int id = 1; id <= 3; id++) {
      image = with(broker(id, false));
    }
    image = with(topic("orders", 6, 1, List.of(1, 2, 3))).withControllerId(1);
    memory.begin(image, START_MS);
  }

  private static BrokerImage broker(int id, boolean fenced) {
    return new BrokerImage(id, "gofka-" + id, 1, List.of(), Optional.empty(), fenced);
  }

  private static TopicImage topic(String name, int partitions, int leader, List<Integer> isr) {
    List<PartitionImage> all = new ArrayList<>();
    for (int i = 0; i < partitions; i++) {
      all.add(new PartitionImage(List.of(1, 2, 3), isr, leader, leader, leader * 10 + isr.size()));
    }
    return new TopicImage(UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)), name, all);
  }

  private ClusterImage with(BrokerImage broker) {
    return image(image.brokers().plus(broker.id(), broker), image.topicsByName(), image.configs());
  }

  private ClusterImage with(TopicImage topic) {
    return image(image.brokers(), image.topicsByName().plus(topic.name(), topic), image.configs());
  }

  private ClusterImage image(
      org.pcollections.PSortedMap<Integer, BrokerImage> brokers,
      org.pcollections.PSortedMap<String, TopicImage> topics,
      org.pcollections.PSortedMap<ConfigResource, org.pcollections.PMap<String, String>> configs) {
    org.pcollections.PMap<UUID, TopicImage> byId = HashTreePMap.empty();
    for (TopicImage topic : topics.values()) {
      byId = byId.plus(topic.id(), topic);
    }
    return new ClusterImage(
        "one", image.metadataOffset() + 1, image.controllerId(), brokers, topics, byId, configs);
  }

  private void become(ClusterImage next, long atMs) {
    memory.onChange(ImageDifference.between(image, next), atMs);
    image = next;
  }

  private List<String> told() {
    return memory.events().stream().map(ClusterEvent::text).toList();
  }

  @Test
  void mirrorsAndTheirStoppedAndPromotedTopicsAreEvents() {
    become(Images.mirrored(image, "orders", topic -> topic), START_MS);
    become(Images.mirrored(image, "orders", it -> it.withCompleteness(9, false)), START_MS);
    become(Images.mirrored(image, "orders", it -> it.stopped(StopReason.DELETED, "")), START_MS);
    become(Images.mirrored(image, "orders", State.ENDING), START_MS);
    become(Images.mirrored(image, "orders", State.PROMOTED), START_MS);
    become(Images.withMirrors(image, image.mirrors().withoutMirror("old"), 99), START_MS);
    assertEquals(
        List.of(
            "Mirror old was created. It copies from kafka-1:9092.",
            "orders was stopped by the mirror.",
            "orders was promoted and accepts writes.",
            "Mirror old was removed."),
        told());
  }

  @Test
  void partitionsThatMoveInSeveralStepsAreOneEvent() {
    become(with(broker(1, true)), START_MS + 1);
    for (int moved = 1; moved <= 6; moved++) {
      TopicImage topic = image.topicsByName().get("orders");
      become(
          with(
              topic.with(
                  moved - 1,
                  new PartitionImage(List.of(1, 2, 3), List.of(2, 3), 2 + moved % 2, 2, 99))),
          START_MS + 1 + moved);
    }
    assertEquals(
        List.of(
            "Broker 1 was fenced: it sent no heartbeats, or its disk is stalled.",
            "Brokers 2 and 3 lead 6 partitions that broker 1 led.",
            "Broker 1 is no longer in sync for 6 partitions."),
        told());
    assertEquals(Level.OK, memory.events().get(1).level());
    assertEquals(START_MS + 2, memory.events().get(1).atMs());
    assertEquals(START_MS + 7, memory.events().get(1).about().getLong("lastAt"));
  }

  @Test
  void lostLeaderIsNamedWithItsPartition() {
    TopicImage topic = image.topicsByName().get("orders");
    PartitionImage alone =
        new PartitionImage(List.of(1, 2, 3), List.of(1), PartitionImage.NO_LEADER, 2, 98);
    become(with(topic.with(4, alone)), START_MS + 1);
    ClusterEvent event = memory.events().get(0);
    assertEquals("orders-4 has no leader.", event.text());
    assertEquals(Level.BAD, event.level());
    assertEquals("orders", event.about().getString("topic"));
    assertEquals(4, event.about().getInteger("partition"));
  }

  @Test
  void movementMuchLaterIsAnotherEvent() {
    become(with(topic("orders", 6, 2, List.of(1, 2, 3))), START_MS + 1);
    become(with(topic("orders", 6, 1, List.of(1, 2, 3))), START_MS + 60_000);
    become(with(topic("orders", 6, 2, List.of(1, 2, 3))), START_MS + 120_000);
    assertEquals(
        List.of(
            "Broker 2 leads 6 partitions that broker 1 led.",
            "Broker 1 leads 6 partitions that broker 2 led.",
            "Broker 2 leads 6 partitions that broker 1 led."),
        told());
  }

  @Test
  void brokersComeAndGo() {
    become(with(broker(4, true)), START_MS + 1);
    become(with(broker(4, false)), START_MS + 2);
    become(with(broker(2, true)), START_MS + 3);
    become(with(broker(2, false)), START_MS + 4);
    become(image(image.brokers().minus(4), image.topicsByName(), image.configs()), START_MS + 5);
    assertEquals(
        List.of(
            "Broker 4 is new in the cluster.",
            "Broker 2 was fenced: it sent no heartbeats, or its disk is stalled.",
            "Broker 2 is back.",
            "Broker 4 has left the cluster."),
        told());
  }

  @Test
  void brokerThatRestartsWithoutTheOnlyReplicaIsAWarning() {
    become(with(registered(1, 2, new UUID(1, 1))), START_MS);
    become(with(registered(1, 3, new UUID(1, 2))), START_MS);
    assertEquals(List.of(), told(), "other brokers have all partitions");

    PartitionImage alone = new PartitionImage(List.of(1), List.of(1), 1, 1, 1);
    become(with(new TopicImage(new UUID(2, 1), "one", List.of(alone))), START_MS);
    become(with(registered(1, 4, new UUID(1, 2))), START_MS);
    become(with(registered(1, 5, new UUID(1, 3))), START_MS);
    assertEquals(
        List.of(
            "one was created with one partition.",
            "Broker 1 (gofka-1) has restarted without its data. 1 partition without another"
                + " complete replica has lost what only this broker had: one-0."),
        told());
    assertEquals(Level.WARN, memory.events().get(1).level());
    assertEquals(ClusterEvent.Type.DATA_LOST, memory.events().get(1).type());
  }

  private static BrokerImage registered(int id, long epoch, UUID logDir) {
    return new BrokerImage(
        id,
        "gofka-" + id,
        epoch,
        new UUID(0, epoch),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        false,
        false,
        List.of(logDir),
        TreePMap.empty());
  }

  @Test
  void electionNamesTheControllerBefore() {
    become(image.withControllerId(-1), START_MS + 1);
    become(image.withControllerId(3), START_MS + 2);
    assertEquals(
        List.of(
            "Controller 1 is no longer active; an election is under way.",
            "Controller 3 was elected, after controller 1."),
        told());
  }

  @Test
  void topicsAreNamedUnlessTheyAreMany() {
    become(with(topic("clicks", 1, 1, List.of(1, 2, 3))), START_MS + 1);
    become(with(topic("clicks", 12, 1, List.of(1, 2, 3))), START_MS + 2);
    ClusterImage many = image;
    for (int i = 0; i < 1_500; i++) {
      image = with(topic("t" + i, 1, 1, List.of(1, 2, 3)));
    }
    ClusterImage after = image;
    image = many;
    become(after, START_MS + 3);
    assertEquals(
        List.of(
            "clicks was created with one partition.",
            "clicks has 12 partitions instead of 1.",
            "1,500 topics were created."),
        told());
  }

  @Test
  void settingsOfTopicsAreToldWithValuesAndThoseOfBrokersWithout() {
    become(
        image(
            image.brokers(),
            image.topicsByName(),
            TreePMap.<ConfigResource, org.pcollections.PMap<String, String>>empty()
                .plus(
                    new ConfigResource(ConfigResource.Type.TOPIC, "orders"),
                    HashTreePMap.from(Map.of("retention.ms", "60000")))
                .plus(
                    new ConfigResource(ConfigResource.Type.BROKER, "2"),
                    HashTreePMap.from(Map.of("ssl.keystore.password", "secret")))),
        START_MS + 1);
    assertEquals(
        List.of(
            "Somebody set retention.ms to 60000 for orders.",
            "Somebody set ssl.keystore.password for broker 2."),
        told().stream().sorted((a, b) -> a.length() - b.length()).toList());
  }

  @Test
  void listsOfThrottledReplicasAreNotTold() {
    Map<String, String> lists =
        Map.of(
            "leader.replication.throttled.replicas", "0:1",
            "follower.replication.throttled.replicas", "0:2");
    become(
        image(
            image.brokers(),
            image.topicsByName(),
            TreePMap.<ConfigResource, org.pcollections.PMap<String, String>>empty()
                .plus(ConfigResource.topic("orders"), HashTreePMap.from(lists))
                .plus(
                    new ConfigResource(ConfigResource.Type.BROKER, "2"),
                    HashTreePMap.from(Map.of("leader.replication.throttled.rate", "1000")))),
        START_MS + 1);
    assertEquals(List.of("Somebody set leader.replication.throttled.rate for broker 2."), told());
  }

  @Test
  void otherNodesHearWhatOnlyThisOneKnowsOnce() {
    memory.tell(
        START_MS + 5,
        ClusterEvent.Type.FAULT_BEGUN,
        Level.FAULT,
        "Broker 2 is killed.",
        new JsonObject());
    ClusterMemory other = new ClusterMemory();
    other.begin(image, START_MS);
    ReportedEvents report =
        RecordJson.read(
            new JsonObject(RecordJson.of(memory.report()).toBuffer()), ReportedEvents.class);
    other.hear("gofka-1", report);
    other.hear("gofka-1", report);
    assertEquals(
        List.of("Broker 2 is killed."), other.events().stream().map(ClusterEvent::text).toList());
    assertEquals(ClusterEvent.Type.FAULT_BEGUN, other.events().get(0).type());
  }

  @Test
  void eventOfARestartedNodeIsHeardAlthoughItsNumberWasUsedBefore() {
    ReportedEvents before = reportOfNewProcess(START_MS + 1, "The disk is full.");
    ReportedEvents after = reportOfNewProcess(START_MS + 2, "A record is damaged.");
    assertEquals(before.told().keySet(), after.told().keySet());
    ClusterMemory other = new ClusterMemory();
    other.hear("gofka-1", before);
    other.hear("gofka-1", after);
    other.hear("gofka-1", after);
    assertEquals(
        List.of("The disk is full.", "A record is damaged."),
        other.events().stream().map(ClusterEvent::text).toList());
  }

  private ReportedEvents reportOfNewProcess(long atMs, String text) {
    ClusterMemory started = new ClusterMemory();
    started.begin(image, atMs);
    started.tell(atMs, ClusterEvent.Type.OTHER, Level.INFO, text, new JsonObject());
    return started.report();
  }

  @Test
  void nodeThatHasRestartedHearsWhatWasBefore() {
    become(with(topic("clicks", 1, 1, List.of(1, 2, 3))), START_MS + 1);
    become(with(topic("later", 1, 1, List.of(1, 2, 3))), START_MS + 20);
    ClusterMemory restarted = new ClusterMemory();
    restarted.begin(image, START_MS + 10);
    restarted.tell(
        START_MS + 30, ClusterEvent.Type.OTHER, Level.INFO, "Something.", new JsonObject());
    restarted.hearBefore(memory.events(), START_MS);
    assertEquals(
        List.of("clicks was created with one partition.", "Something."),
        restarted.events().stream().map(ClusterEvent::text).toList());
    assertTrue(restarted.events().get(0).number() < restarted.events().get(1).number());
    assertEquals(START_MS, restarted.sinceMs());
  }

  @Test
  void metadataOfAnEarlierTimeIsFoundAgain() {
    ClusterImage before = image;
    become(with(topic("clicks", 1, 1, List.of(1, 2, 3))), START_MS + 10);
    assertEquals(before, memory.imageAt(START_MS + 9));
    assertEquals(image, memory.imageAt(START_MS + 10));
    assertEquals(before, memory.imageAt(0));
  }

  @Test
  void memoryIsBounded() {
    for (int i = 0; i < 3_000; i++) {
      become(with(topic("orders", 6, 1 + i % 3, List.of(1, 2, 3))), START_MS + i * 10_000L);
    }
    assertEquals(500, memory.events().size());
    assertTrue(memory.imagesSinceMs() > START_MS + 2_400 * 10_000L);
  }
}
