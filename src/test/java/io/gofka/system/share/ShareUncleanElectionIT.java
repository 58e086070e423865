package io.gofka.system.share;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InLongRuns;
import io.gofka.system.ShareQueue;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;

/** A share group whose acknowledged records are lost with the only replica that had them. */
@InLongRuns
class ShareUncleanElectionIT {
  private static final BrokerSettings NODE =
      ShareQueue.quick(BrokerSettings.ofCluster("share-unclean", "256m"))
          .with("offsets.topic.num.partitions", "1")
          .with("share.coordinator.state.topic.min.isr", "1");

  @Test
  void recordsThatGetTheOffsetsOfLostOnesAreDelivered() throws Exception {
    try (Cluster cluster = Cluster.combined(3, NODE, Broker::create)) {
      cluster.start();
      try (var queue = new ShareQueue(cluster.bootstrap())) {
        var topic =
            new NewTopic(queue.name, Map.of(0, List.of(1, 2)))
                .configs(
                    Map.of("unclean.leader.election.enable", "true", "min.insync.replicas", "1"));
        get(queue.admin.createTopics(List.of(topic)).all());
        queue.set("share.auto.offset.reset", "earliest").send("kept");
        try (var before =
            ShareQueue.subscribe(cluster.bootstrap(), queue.name, ShareQueue.EXPLICIT)) {
          assertEquals(List.of("kept#1"), ShareQueue.deliveries(ShareQueue.accept(before, 1)));
          cluster.node(2).kill();
          queue.send("lost", "lost");
          ShareQueue.accept(before, 2);
        }
        queue.awaitStartOffset(3);

        cluster.node(1).kill();
        cluster.node(2).start();
        queue.send("a", "b", "c");
        var after = queue.member(ShareQueue.EXPLICIT);
        assertEquals(List.of("a#1", "b#1", "c#1"), ShareQueue.deliveries(ShareQueue.next(after)));
      }
    }
  }
}
