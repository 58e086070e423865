package io.gofka.bench.mixed;

import static java.util.stream.Collectors.toMap;

import io.gofka.system.process.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Calls of Kafka's admin client that outlast a restart of a node. A request whose response is lost
 * is repeated, so "exists" counts as created and "unknown" as deleted.
 */
final class AdminCalls implements AutoCloseable {
  private final Admin admin;
  private final short nodes;

  /**
   * @param nodes each has a replica of every partition
   */
  AdminCalls(Clients clients, int nodes) {
    this.admin = clients.admin();
    this.nodes = (short) nodes;
  }

  /** Returns the model of the empty topic. */
  Written createTopic(String name, Map<String, String> configs) {
    var topic = new NewTopic(name, Numbered.PARTITIONS, nodes).configs(configs);
    change(
        "create " + name,
        () -> admin.createTopics(List.of(topic)).all(),
        TopicExistsException.class);
    return new Written(name);
  }

  /** Gives each partition a replica on every node, and spreads the preferred leaders. */
  void replicateToAllNodes(List<TopicPartition> partitions) {
    Map<TopicPartition, Optional<NewPartitionReassignment>> targets = new HashMap<>();
    for (TopicPartition partition : partitions) {
      List<Integer> replicas =
          IntStream.range(0, nodes).mapToObj(i -> (partition.partition() + i) % nodes + 1).toList();
      targets.put(partition, Optional.of(new NewPartitionReassignment(replicas)));
    }
    call("reassign " + partitions, () -> admin.alterPartitionReassignments(targets).all());
  }

  void deleteTopic(String name) {
    change(
        "delete " + name,
        () -> admin.deleteTopics(List.of(name)).all(),
        UnknownTopicOrPartitionException.class);
  }

  void deleteGroup(String group) {
    change(
        "delete the group " + group,
        () -> admin.deleteConsumerGroups(List.of(group)).all(),
        GroupIdNotFoundException.class);
  }

  void set(ConfigResource.Type type, String name, String setting, String value) {
    var change = new AlterConfigOp(new ConfigEntry(setting, value), AlterConfigOp.OpType.SET);
    var resource = new ConfigResource(type, name);
    call(
        "set " + setting + " of " + name,
        () -> admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all());
  }

  void createAcls(List<AclBinding> acls) {
    call("create ACLs", () -> admin.createAcls(acls).all());
  }

  void deleteRecordsBefore(Map<TopicPartition, Long> offsets) {
    var before = mapValues(offsets, RecordsToDelete::beforeOffset);
    call("delete records before " + offsets, () -> admin.deleteRecords(before).all());
  }

  Map<TopicPartition, Long> offsets(Collection<TopicPartition> partitions, OffsetSpec spec) {
    var specs = partitions.stream().collect(toMap(partition -> partition, any -> spec));
    var found = call("list offsets of " + partitions, () -> admin.listOffsets(specs).all());
    return mapValues(found, info -> info.offset());
  }

  void commit(String group, Map<TopicPartition, Long> offsets) {
    var commits = mapValues(offsets, offset -> new OffsetAndMetadata(offset));
    call("commit for " + group, () -> admin.alterConsumerGroupOffsets(group, commits).all());
  }

  Map<TopicPartition, Long> committed(String group) {
    return mapValues(
        call(
            "list offsets of " + group,
            () -> admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata()),
        OffsetAndMetadata::offset);
  }

  /** Waits until every node is in the ISR of every partition. */
  void awaitInSync() {
    var behind = new AtomicReference<List<String>>();
    Await.slowlyUntil(
        () -> "all replicas are in sync; these topics are behind: " + behind,
        Clients.LIMIT,
        () -> {
          var names = admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
          List<String> found = new ArrayList<>();
          for (var topic : admin.describeTopics(names).topicNameValues().entrySet()) {
            if (isBehind(topic.getValue())) {
              found.add(topic.getKey());
            }
          }
          behind.set(found);
          return found.isEmpty();
        });
  }

  private boolean isBehind(KafkaFuture<TopicDescription> topic)
      throws ExecutionException, InterruptedException {
    try {
      return topic.get().partitions().stream().anyMatch(it -> it.isr().size() < nodes);
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof UnknownTopicOrPartitionException) {
        return false; // The load has deleted the topic meanwhile.
      }
      throw failed;
    }
  }

  static <A, B> Map<TopicPartition, B> mapValues(Map<TopicPartition, A> map, Function<A, B> to) {
    return map.entrySet().stream().collect(toMap(Map.Entry::getKey, it -> to.apply(it.getValue())));
  }

  private static void change(
      String what, Supplier<KafkaFuture<Void>> request, Class<? extends Exception> doneAlready) {
    repeat(
        what,
        () -> {
          try {
            request.get().get();
          } catch (ExecutionException failed) {
            if (!doneAlready.isInstance(failed.getCause())) {
              throw failed;
            }
          }
        });
  }

  private static <T> T call(String what, Supplier<KafkaFuture<T>> request) {
    var result = new AtomicReference<T>();
    repeat(what, () -> result.set(request.get().get()));
    return result.get();
  }

  private interface Attempt {
    void run() throws ExecutionException, InterruptedException;
  }

  private static void repeat(String what, Attempt attempt) {
    Await.slowlyUntil(
        () -> what,
        Clients.LIMIT,
        () -> {
          try {
            attempt.run();
            return true;
          } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
            return false;
          } catch (ExecutionException failed) {
            if (isTemporary(failed.getCause())) {
              throw failed;
            }
            throw new AssertionError("failed to " + what, failed.getCause());
          }
        });
  }

  /** A node that is down lacks for a new topic, and can have lost a member's request to leave. */
  private static boolean isTemporary(Throwable error) {
    return error instanceof RetriableException
        || error instanceof InvalidReplicationFactorException
        || error instanceof GroupNotEmptyException;
  }

  @Override
  public void close() {
    admin.close(Duration.ZERO);
  }
}
