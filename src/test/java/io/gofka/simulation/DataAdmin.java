package io.gofka.simulation;

import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.log.message.DeleteRecordsBefore;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.CommandResult;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.command.UpgradeType;
import io.gofka.metadata.decision.Features;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.message.ElectByLogsRequest;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.gofka.protocol.message.UpdateFeaturesRequest;
import io.gofka.protocol.message.UpdateFeaturesRequest.FeatureUpdateKey;
import io.gofka.support.Requests;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Somebody who moves partitions to other replicas under load, more or fewer ones too, gives such
 * moves up, has preferred replicas lead, and deletes records.
 */
final class DataAdmin {
  /** A sole replica commits alone, and the invariants count on {@code min.insync.replicas}. */
  private static final int MIN_REPLICAS = 2;

  /** Of elections. */
  private static final int PREFERRED = 0;

  private static final int UNCLEAN = 1;

  private final DataClients clients;
  private final ReplicationWorkload workload;
  private final World world;
  private final long gapMicros;
  private final Set<String> topicNames;

  /**
   * @param topicNames those whose partitions it moves
   */
  DataAdmin(DataClients clients, Set<String> topicNames) {
    this.topicNames = topicNames;
    this.clients = clients;
    this.workload = clients.workload();
    this.world = workload.cluster().world();
    this.gapMicros = workload.sessionTimeoutMs() * World.MILLIS * world.between(1, 8);
  }

  void start() {
    clients
        .machine()
        .afterwards(
            world.about(gapMicros),
            () -> {
              if (!workload.isHealed()) {
                doSomething();
                start();
              }
            });
  }

  private void doSomething() {
    List<TopicImage> topics =
        workload.topics().stream().filter(topic -> topicNames.contains(topic.name())).toList();
    if (topics.isEmpty()) {
      return;
    }
    TopicImage topic = topics.get((int) world.between(0, topics.size() - 1));
    int index = (int) world.between(0, topic.partitions().size() - 1);
    TopicPartition partition = new TopicPartition(topic.name(), index);
    switch ((int) world.between(0, 7)) {
      case 0, 1, 2, 3 -> move(partition, Optional.of(someReplicas()));
      case 4 -> move(partition, Optional.empty());
      case 5 -> command(Commands.ELECT_LEADERS, Requests.elect(PREFERRED, partition));
      default -> {
        if (topic.name().equals(ReplicationWorkload.TOPIC)) {
          deleteRecords(index);
        }
      }
    }
  }

  /**
   * Moves a partition to all brokers but this one, or only to its other replicas if they suffice.
   */
  void moveAway(TopicPartition partition, List<Integer> replicas, int brokerId) {
    Collection<Integer> candidates =
        replicas.size() > MIN_REPLICAS ? replicas : workload.knownIds();
    move(partition, Optional.of(candidates.stream().filter(id -> id != brokerId).toList()));
  }

  /** Moves a partition to all brokers. */
  void spread(TopicPartition partition) {
    move(partition, Optional.of(List.copyOf(workload.knownIds())));
  }

  /** Makes a replica the preferred replica, and elects it when the new order is in force. */
  void makeLeader(TopicPartition partition, List<Integer> replicas, int brokerId) {
    List<Integer> reordered = new ArrayList<>(replicas);
    Collections.rotate(reordered, -replicas.indexOf(brokerId));
    move(partition, Optional.of(reordered));
    world.after(
        World.SECONDS, () -> command(Commands.ELECT_LEADERS, Requests.elect(PREFERRED, partition)));
  }

  private List<Integer> someReplicas() {
    List<Integer> known = new ArrayList<>(workload.knownIds());
    List<Integer> chosen = new ArrayList<>();
    long wanted = world.between(MIN_REPLICAS, known.size());
    while (chosen.size() < wanted && !known.isEmpty()) {
      chosen.add(known.remove(/* index */ (int) world.between(0, known.size() - 1)));
    }
    return chosen;
  }

  private void move(TopicPartition partition, Optional<List<Integer>> replicas) {
    if (replicas.isPresent() && replicas.get().size() < MIN_REPLICAS) {
      return;
    }
    command(
        Commands.ALTER_PARTITION_REASSIGNMENTS, Requests.move(partition, replicas.orElse(null)));
  }

  void disableElr() {
    var off =
        new FeatureUpdateKey()
            .feature(Features.ELIGIBLE_LEADER_REPLICAS)
            .maxVersionLevel((short) 0)
            .upgradeType(UpgradeType.SAFE_DOWNGRADE.code());
    command(Commands.UPDATE_FEATURES, new UpdateFeaturesRequest().featureUpdates(List.of(off)));
  }

  void configure(String topic, String key, String value) {
    var change =
        new AlterConfigsResource()
            .resourceType(ConfigResource.Type.TOPIC.code())
            .resourceName(topic);
    change.configs().add(new AlterableConfig().name(key).value(value));
    command(
        Commands.INCREMENTAL_ALTER_CONFIGS,
        new IncrementalAlterConfigsRequest().resources(List.of(change)));
  }

  void electUncleanly(TopicPartition partition) {
    command(Commands.ELECT_LEADERS, Requests.elect(UNCLEAN, partition));
  }

  /** As {@code gofka elect-leaders --without}, for all partitions. */
  void electWithout(int brokerId) {
    command(Commands.ELECT_BY_LOGS, new ElectByLogsRequest().withoutBrokers(List.of(brokerId)));
  }

  <Q, R> Future<CommandResult<R>> command(Command<Q, R> command, Q asked) {
    if (world.tracing()) {
      world.trace("admin: " + asked);
    }
    List<SimulatedBroker> up = workload.brokers().stream().filter(SimulatedBroker::isUp).toList();
    if (up.isEmpty()) {
      return Future.failedFuture("no broker is up");
    }
    SimulatedBroker broker = up.get((int) world.between(0, up.size() - 1));
    return workload
        .calls()
        .ask(
            clients.machine(),
            broker,
            () -> broker.services().ask(command, asked, workload.patienceMs()),
            workload.patienceMs());
  }

  void deleteRecords(int index) {
    deleteRecords(index, workload.chooseDeletion(index));
  }

  void deleteRecords(int index, long before) {
    SimulatedBroker leader =
        clients
            .ask(ReplicationWorkload.TOPIC, index)
            .flatMap(state -> workload.broker(state.leader()))
            .orElse(null);
    if (leader != null) {
      workload.mayDelete(index, before);
      workload
          .calls()
          .ask(
              clients.machine(),
              leader,
              () -> deleteRecords(leader, index, before),
              workload.patienceMs());
    }
  }

  private Future<Void> deleteRecords(SimulatedBroker leader, int index, long before) {
    SimulatedReplicas there = workload.replicas(leader).orElse(null);
    TopicImage topic = leader.services().image().topic(ReplicationWorkload.TOPIC).orElse(null);
    if (there == null || topic == null) {
      return Future.failedFuture(new Calls.Refused(leader.name()));
    }
    TopicIdPartition partition = topic.partition(index);
    Promise<Void> answer = Promise.promise();
    there
        .shard()
        .deleteRecords(
            new DeleteRecordsBefore(
                List.of(new DeleteRecordsBefore.Deletion(partition, before)),
                (int) workload.sessionTimeoutMs()),
            deleted -> answer.tryComplete());
    return answer.future();
  }
}
