package io.gofka.client.admin;

import static io.gofka.client.Position.earliest;
import static io.gofka.client.Position.latest;
import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.BrokerDescription;
import io.gofka.client.Gofka;
import io.gofka.client.GroupDescription;
import io.gofka.client.NewTopic;
import io.gofka.client.Plan;
import io.gofka.client.Topic;
import io.gofka.client.TopicDescription;
import io.gofka.client.TopicDescription.Partition;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.GofkaProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The client's administration where one broker learns later than another. */
@InLongRuns
class AdminClusterIT {
  private static final int ROUNDS = 10;
  private static final int PARTITIONS = 6;

  private Cluster cluster;

  /** One for each broker: a client goes on asking the one that it began with. */
  private final List<Gofka> clients = new ArrayList<>();

  @BeforeEach
  void start() {
    cluster =
        Cluster.combined(
            3,
            BrokerSettings.ofCluster("admins", "300m")
                .with("offsets.topic.num.partitions", "6")
                .allowingInLog("has been blocked for")
                .allowingInLog("VertxException: Thread blocked"),
            settings ->
                Broker.testsApacheKafka()
                    ? new ApacheKafkaProcess(settings)
                    : new GofkaProcess(settings));
    cluster.start();
    cluster.nodes().forEach(node -> clients.add(Gofka.connect(node.bootstrap())));
  }

  @AfterEach
  void stop() {
    clients.forEach(Gofka::close);
    cluster.close();
  }

  @Test
  void everyBrokerKnowsWhatHasBeenDone() {
    for (int round = 0; round < ROUNDS; round++) {
      Gofka one = clients.get(round % 3);
      Gofka other = clients.get((round + 1) % 3);
      await(one.admin().ensureTopic(NewTopic.of("orders", PARTITIONS).replicas(3)));

      TopicDescription topic = await(other.admin().topic("orders"));
      assertEquals(PARTITIONS, topic.partitions().size());
      for (Partition partition : topic.partitions()) {
        assertEquals(Set.of(1, 2, 3), Set.copyOf(partition.replicas()));
        await(other.send(Topic.ofStrings("orders").record("value").partition(partition.number())));
      }
      assertEquals(
          IntStream.range(0, PARTITIONS)
              .boxed()
              .collect(Collectors.toMap(number -> number, number -> 1L)),
          await(one.admin().offsets("orders", latest())));

      Plan records = await(other.admin().planDeleteRecords("orders", latest()));
      assertEquals("deletes up to 6 records of orders", records.toString());
      await(records.apply());
      Plan deletion = await(other.admin().planDeleteTopic("orders"));
      assertEquals("deletes orders: 6 partitions with 0 records", deletion.toString());
      await(deletion.apply());
    }
    assertEquals(
        List.of(1, 2, 3),
        await(clients.get(0).admin().brokers()).stream().map(BrokerDescription::id).toList());
  }

  @Test
  void groupsAreFoundAtTheirCoordinators() {
    Set<String> names =
        IntStream.range(0, 12).mapToObj(number -> "group-" + number).collect(Collectors.toSet());
    await(clients.get(0).admin().ensureTopic("orders", 1));
    for (String name : names) {
      await(
          clients
              .get(1)
              .admin()
              .planReset(name, "orders", earliest())
              .flatMap(reset -> reset.apply()));
    }
    assertEquals(
        names,
        await(clients.get(2).admin().groups()).stream()
            .map(GroupDescription::name)
            .collect(Collectors.toSet()));
  }
}
