package io.gofka.system.share;

import static io.gofka.system.KafkaClients.failureOf;
import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.ShareQueue.EXPLICIT;
import static io.gofka.system.ShareQueue.accept;
import static io.gofka.system.ShareQueue.deliveries;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.ShareQueue;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.junit.jupiter.api.Test;

/** Kafka's admin client on the offsets of a share group whose partitions are on three nodes. */
@InLongRuns
class ShareOffsetsIT {
  private static final int NODES = 3;
  private static final BrokerSettings NODE =
      BrokerSettings.ofCluster("share-offsets", "256m")
          .with("offsets.topic.num.partitions", "3")
          .with("share.coordinator.state.topic.num.partitions", "3");

  private ShareQueue queue;

  @Test
  void offsetsAreDescribedAlteredAndDeletedAndMembersFollow() throws Exception {
    try (var cluster = Cluster.combined(NODES, NODE, Broker::create)) {
      cluster.start();
      try (var opened = new ShareQueue(cluster.bootstrap())) {
        queue = opened;
        fill(cluster.bootstrap());
        alterBeforeTheFirstMember();
        refuseChangesWhileThereIsAMember();
        alterAndRestartTheCoordinator(cluster);
        deleteOffsetsAndGroup();
      }
    }
  }

  /** Each node leads one partition, with three records. */
  private void fill(String bootstrap) throws Exception {
    var replicas = Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 1), 2, List.of(3, 1, 2));
    get(queue.admin.createTopics(List.of(new NewTopic(queue.name, replicas))).all());
    queue.set("share.auto.offset.reset", "earliest");
    for (int index = 0; index < NODES; index++) {
      KafkaClients.send(bootstrap, partition(index), KafkaClients.values("p" + index + "-", 3));
    }
  }

  private void alterBeforeTheFirstMember() throws Exception {
    var offsets = Map.of(partition(0), 1L, partition(1), 2L, partition(2), 3L);
    get(queue.admin.alterShareGroupOffsets(queue.name, offsets).all());
    awaitOffsets(Map.of(0, "1, lag 2", 1, "2, lag 1", 2, "3, lag 0"));
    assertEquals(List.of("p0-1#1", "p0-2#1", "p1-2#1"), consume(3));
    awaitOffsets(Map.of(0, "3, lag 0", 1, "3, lag 0", 2, "3, lag 0"));
  }

  private void refuseChangesWhileThereIsAMember() throws Exception {
    try (var member = queue.member(EXPLICIT)) {
      Await.until(
          "the member has all partitions",
          () -> {
            member.poll(ShareQueue.POLL);
            return describe().members().stream()
                .anyMatch(one -> one.assignment().topicPartitions().size() == NODES);
          });
      assertEquals(GroupState.STABLE, describe().groupState());
      for (var change :
          List.of(
              queue.admin.alterShareGroupOffsets(queue.name, Map.of(partition(0), 0L)).all(),
              queue.admin.deleteShareGroupOffsets(queue.name, Set.of(queue.name)).all(),
              queue.admin.deleteShareGroups(List.of(queue.name)).all())) {
        assertInstanceOf(GroupNotEmptyException.class, failureOf(change));
      }
    }
    awaitEmpty();
  }

  private void alterAndRestartTheCoordinator(Cluster cluster) throws Exception {
    get(queue.admin.alterShareGroupOffsets(queue.name, Map.of(partition(1), 2L)).all());
    assertEquals(List.of("p1-2#1"), consume(1));

    get(queue.admin.alterShareGroupOffsets(queue.name, Map.of(partition(2), 1L)).all());
    Broker coordinator = cluster.node(describe().coordinator().id());
    coordinator.kill();
    coordinator.start();
    awaitOffsets(Map.of(0, "3, lag 0", 1, "3, lag 0", 2, "1, lag 2"));
    assertEquals(List.of("p2-1#1", "p2-2#1"), consume(2));
  }

  private void deleteOffsetsAndGroup() throws Exception {
    get(queue.admin.deleteShareGroupOffsets(queue.name, Set.of(queue.name)).all());
    assertEquals(Map.of(), offsets());
    assertEquals(9, Set.copyOf(consume(9)).size());

    get(queue.admin.deleteShareGroups(List.of(queue.name)).all());
    assertInstanceOf(
        GroupIdNotFoundException.class,
        failureOf(queue.admin.describeShareGroups(List.of(queue.name)).all()));
    assertEquals(Map.of(), offsets());
    queue.set("share.auto.offset.reset", "earliest");
    assertEquals(9, Set.copyOf(consume(9)).size());
  }

  /** One member accepts this number of records and leaves. */
  private List<String> consume(int count) throws Exception {
    List<String> consumed;
    try (var member = queue.member(EXPLICIT)) {
      consumed = deliveries(accept(member, count)).stream().sorted().toList();
    }
    awaitEmpty();
    return consumed;
  }

  private void awaitEmpty() {
    Await.until("the group is empty", () -> describe().groupState() == GroupState.EMPTY);
  }

  private ShareGroupDescription describe() throws Exception {
    return get(queue.admin.describeShareGroups(List.of(queue.name)).all()).get(queue.name);
  }

  private void awaitOffsets(Map<Integer, String> expected) {
    var seen = new TreeMap<Integer, String>();
    Await.until(
        () -> "the offsets are " + expected + ", not " + seen,
        () -> {
          seen.putAll(offsets());
          return seen.equals(expected);
        });
  }

  private Map<Integer, String> offsets() throws Exception {
    var listed =
        queue.admin.listShareGroupOffsets(Map.of(queue.name, new ListShareGroupOffsetsSpec()));
    var offsets = new TreeMap<Integer, String>();
    get(listed.partitionsToOffsetInfo(queue.name))
        .forEach(
            (partition, info) ->
                offsets.put(
                    partition.partition(),
                    info == null
                        ? "none"
                        : info.startOffset() + ", lag " + info.lag().orElse(-1L)));
    return offsets;
  }

  private TopicPartition partition(int index) {
    return new TopicPartition(queue.name, index);
  }
}
