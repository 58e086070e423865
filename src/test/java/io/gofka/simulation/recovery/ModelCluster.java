package io.gofka.simulation.recovery;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.Uuids;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.command.RegisterBroker;
import io.gofka.metadata.command.RegisterController;
import io.gofka.metadata.decision.BrokerDecisions;
import io.gofka.metadata.decision.Features;
import io.gofka.metadata.decision.LogElections;
import io.gofka.metadata.decision.MetadataDecisions;
import io.gofka.metadata.decision.PartitionSweep;
import io.gofka.metadata.decision.Steps;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.raft.Snapshot;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.MetadataRecordCodec;
import io.gofka.metadata.record.MetadataSnapshot;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.message.AllocateProducerIdsRequest;
import io.gofka.protocol.message.AlterPartitionCommand;
import io.gofka.protocol.message.AlterPartitionCommand.AlterPartitionCommandInSync;
import io.gofka.protocol.message.AlterPartitionCommand.AlterPartitionCommandPartition;
import io.gofka.protocol.message.FeatureLevelRecord;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.ReportReplicasCommand;
import io.gofka.protocol.message.ReportReplicasCommand.ReplicaLogReport;
import io.gofka.protocol.message.ReportReplicasCommand.ReportedEpoch;
import io.gofka.simulation.recovery.ModelNode.Entry;
import io.gofka.simulation.recovery.ModelNode.Replica;
import io.gofka.support.Requests;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A running cluster. It checks that no number is given twice, also across recoveries. */
final class ModelCluster {
  private static final BrokerConfig CONFIG = BrokerConfig.of(Map.of("min.insync.replicas", "2"));
  private static final int MIN_ISR = 2;

  final List<ModelNode> nodes;

  /** The acknowledged records of each partition, from offset 0 on. */
  final Map<TopicIdPartition, List<Entry>> acknowledged = new HashMap<>();

  /** The log of the current quorum, and the image after each of its entries. */
  final List<LogEntry> entries = new ArrayList<>();

  final List<ClusterImage> images = new ArrayList<>();
  final List<Long> timestampsMs = new ArrayList<>();
  ClusterImage image = ClusterImage.EMPTY;
  long term = 1;

  private final SplittableRandom random;
  private final Clock clock;
  private final MetadataDecisions decisions;
  private final Map<TopicIdPartition, Integer> highestEpochs = new HashMap<>();
  private long highestBrokerEpoch = -1;
  private long producerIdEnd;
  private long nextValue;

  ModelCluster(List<ModelNode> nodes, SplittableRandom random, Clock clock) {
    this.nodes = nodes;
    this.random = random;
    this.clock = clock;
    this.decisions = new MetadataDecisions(CONFIG, random, this::newId);
    commit(BrokerDecisions.createCluster(image, Uuids.toBase64(newId()), CONFIG).records());
    if (random.nextInt(5) == 0) {
      commit(
          List.of(
              new FeatureLevelRecord()
                  .feature(Features.ELIGIBLE_LEADER_REPLICAS)
                  .level((short) 0)));
    }
  }

  private UUID newId() {
    return new UUID(random.nextLong(), random.nextLong());
  }

  /** The new quorum begins with its snapshot, and with a sweep like every active controller. */
  void continueFrom(Snapshot snapshot) {
    image = MetadataSnapshot.decode(snapshot.meta().index(), snapshot.content().slice());
    assertTrue(image.firstSafeProducerId() >= producerIdEnd, "a recovery may lose epochs");
    term = snapshot.meta().term() + 1;
    entries.clear();
    images.clear();
    timestampsMs.clear();
    for (TopicIdPartition partition : partitions()) {
      int epoch = state(partition).leaderEpoch();
      assertTrue(epoch > highestEpochs.getOrDefault(partition, -1), "leader epoch of " + partition);
    }
    commit(List.of());
    sweep();
  }

  private void commit(List<MetadataRecord> records) {
    long index = image.metadataOffset() + 1;
    image = ImageUpdate.apply(image, index, records).image();
    entries.add(new LogEntry(term, index, MetadataRecordCodec.encode(records)));
    images.add(image);
    timestampsMs.add(clock.timestampMs());
    partitions().forEach(it -> highestEpochs.merge(it, state(it).leaderEpoch(), Math::max));
    nodes.stream().filter(node -> node.isUp).forEach(this::dropUnassigned);
  }

  private void dropUnassigned(ModelNode node) {
    node.replicas.keySet().removeIf(it -> !exists(it) || !state(it).replicas().contains(node.id));
  }

  boolean exists(TopicIdPartition partition) {
    return image
        .topic(partition.topicId())
        .filter(topic -> partition.partition() < topic.partitions().size())
        .isPresent();
  }

  private void sweep() {
    PartitionSweep sweep = decisions.sweep();
    do {
      commit(sweep.next(image));
    } while (!sweep.isDone());
  }

  private <R> R run(Steps<R> steps) {
    while (true) {
      Steps.Step<R> step = steps.next(image, image.metadataOffset() + 1);
      commit(step.records());
      if (step.last()) {
        return step.reply();
      }
    }
  }

  private <Q, R> void command(Command<Q, R> command, Q request) {
    try {
      var _ = run(decisions.steps(command, request));
    } catch (ApiException refused) {
      // Random commands may make no sense.
    }
  }

  List<TopicIdPartition> partitions() {
    return image.topicsByName().values().stream()
        .flatMap(topic -> IntStream.range(0, topic.partitions().size()).mapToObj(topic::partition))
        .toList();
  }

  PartitionImage state(TopicIdPartition partition) {
    return image.topicsById().get(partition.topicId()).partitions().get(partition.partition());
  }

  ModelNode node(int id) {
    return nodes.get(id - 1);
  }

  private Replica replica(int brokerId, TopicIdPartition partition) {
    return node(brokerId).replicas.computeIfAbsent(partition, key -> new Replica());
  }

  void start(ModelNode node) throws IOException {
    List<UUID> logDirs = node.openDirectories(image);
    node.isUp = true;
    dropUnassigned(node);
    var address = Optional.of(node.config.server().hostPort());
    if (node.isController()) {
      command(
          Commands.REGISTER_CONTROLLER,
          new RegisterController(
              node.name(),
              OptionalInt.of(node.id),
              newId(),
              List.of(),
              address,
              Features.supported()));
    }
    if (node.isBroker()) {
      OptionalLong cleanEpoch =
          random.nextBoolean()
              ? image.broker(node.id).stream().mapToLong(BrokerImage::epoch).findFirst()
              : OptionalLong.empty();
      var request =
          new RegisterBroker(
              node.name(),
              OptionalInt.of(node.id),
              Optional.of(newId()),
              List.of(),
              address,
              Optional.empty(),
              logDirs,
              cleanEpoch,
              Features.supported());
      long epoch = run(decisions.register(request)).brokerEpoch();
      assertTrue(epoch > highestBrokerEpoch, "broker epoch");
      highestBrokerEpoch = epoch;
      fence(node, false);
    }
  }

  private void fence(ModelNode node, boolean fenced) {
    node.isUp = !fenced;
    long epoch = image.brokers().get(node.id).epoch();
    commit(BrokerDecisions.change(image, node.id, epoch, fenced, false).records());
    sweep();
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** Something happens. */
  void step() throws IOException {
    List<ModelNode> brokers = nodes.stream().filter(ModelNode::isBroker).toList();
    ModelNode broker = any(brokers);
    String topic = any(List.of("a", "b"));
    int kind = random.nextInt(100);
    if (kind < 4) {
      command(Commands.CREATE_TOPICS, Requests.create(Requests.topic(topic, 1, 3)));
    } else if (kind == 4 && random.nextBoolean()) {
      command(Commands.DELETE_TOPICS, Requests.delete(topic));
    } else if (kind == 5) {
      command(Commands.CREATE_PARTITIONS, Requests.grow(Requests.to(topic, random.nextInt(2, 4))));
    } else if (kind == 6 && image.broker(broker.id).isPresent()) {
      allocateProducerIds(broker);
    } else if (kind < 12 && broker.isUp) {
      fence(broker, true);
    } else if (kind < 24 && !broker.isUp) {
      start(broker);
    } else if (kind == 24) {
      broker
          .replicas
          .values()
          .forEach(replica -> replica.storedHighWatermark = replica.highWatermark);
    } else if (!partitions().isEmpty()) {
      step(any(partitions()), brokers);
    }
  }

  void allocateProducerIds(ModelNode broker) {
    var block =
        run(decisions.allocateProducerIds(new AllocateProducerIdsRequest().brokerId(broker.id), 0));
    assertTrue(block.producerIdStart() >= producerIdEnd, "producer ids");
    producerIdEnd = block.producerIdStart() + block.producerIdLen();
  }

  private void step(TopicIdPartition partition, List<ModelNode> brokers) {
    PartitionImage state = state(partition);
    if (!state.hasLeader()) {
      state.replicas().stream().filter(id -> node(id).isUp).forEach(id -> report(id, partition));
      return;
    }
    int follower = any(state.replicas());
    int kind = random.nextInt(40);
    if (kind < 10) {
      append(
          replica(state.leader(), partition), List.of(new Entry(state.leaderEpoch(), nextValue++)));
    } else if (kind < 32) {
      copy(partition, follower, random.nextInt(1, 6));
    } else if (kind == 32 && follower != state.leader()) {
      changeIsr(partition, state.isr().stream().filter(id -> id != follower).toList());
    } else {
      List<Integer> next =
          new ArrayList<>(
              kind < 35 ? brokers.stream().map(it -> it.id).toList() : state.replicas());
      Collections.rotate(next, random.nextInt(next.size()));
      command(
          Commands.ALTER_PARTITION_REASSIGNMENTS,
          Requests.move(partition.topicPartition(), next.subList(0, 3)));
      command(Commands.ELECT_LEADERS, Requests.elect(0, partition.topicPartition()));
    }
  }

  private void report(int brokerId, TopicIdPartition partition) {
    Replica replica = replica(brokerId, partition);
    var log =
        new ReplicaLogReport()
            .topicId(partition.topicId())
            .partition(partition.partition())
            .leaderEpoch(state(partition).leaderEpoch())
            .readable(true)
            .continuesBucket(true)
            .endOffset(replica.entries.size())
            .highWatermark(replica.highWatermark);
    for (int offset = 0; offset < replica.entries.size(); offset++) {
      int epoch = replica.entries.get(offset).leaderEpoch();
      if (offset == 0 || epoch != replica.entries.get(offset - 1).leaderEpoch()) {
        log.epochs().add(new ReportedEpoch().leaderEpoch(epoch).startOffset(offset));
      }
    }
    var command =
        new ReportReplicasCommand()
            .brokerId(brokerId)
            .incarnationId(image.brokers().get(brokerId).incarnationId())
            .logs(List.of(log));
    var moment = new LogElections.Moment(clock.nowMs(), id -> node(id).isUp, 0, 30_000, 300_000);
    var decision = decisions.logElections().onReport(image, command, moment);
    commit(decision.records());
    decision.reply().rethrowBug();
  }

  private void append(Replica replica, List<Entry> more) {
    if (replica.entries.isEmpty()) {
      replica.createdMs = clock.timestampMs();
    }
    replica.entries.addAll(more);
  }

  /** A follower truncates, copies up to so many records, and joins the ISR if it has caught up. */
  void copy(TopicIdPartition partition, int followerId, int maxRecords) {
    PartitionImage state = state(partition);
    if (!state.hasLeader() || !node(followerId).isUp || !state.replicas().contains(followerId)) {
      return;
    }
    Replica leader = replica(state.leader(), partition);
    Replica follower = replica(followerId, partition);
    int common = 0;
    while (common < Math.min(leader.entries.size(), follower.entries.size())
        && leader.entries.get(common).equals(follower.entries.get(common))) {
      common++;
    }
    follower.entries.subList(common, follower.entries.size()).clear();
    append(
        follower,
        List.copyOf(
            leader.entries.subList(common, Math.min(leader.entries.size(), common + maxRecords))));
    follower.matchedInEpoch = state.leaderEpoch();
    follower.highWatermark = Math.min(leader.highWatermark, follower.entries.size());
    acknowledge(partition, state, leader);
    if (!state.isr().contains(followerId) && follower.entries.size() == leader.entries.size()) {
      changeIsr(partition, Stream.concat(state.isr().stream(), Stream.of(followerId)).toList());
    }
  }

  private void acknowledge(TopicIdPartition partition, PartitionImage state, Replica leader) {
    if (state.isr().size() < Math.min(MIN_ISR, state.replicas().size())) {
      return;
    }
    leader.matchedInEpoch = state.leaderEpoch();
    int end =
        state.isr().stream()
            .map(id -> replica(id, partition))
            .mapToInt(it -> it.matchedInEpoch == state.leaderEpoch() ? it.entries.size() : 0)
            .min()
            .orElseThrow();
    leader.highWatermark = Math.max(leader.highWatermark, end);
    if (end > acknowledged.getOrDefault(partition, List.of()).size()) {
      acknowledged.put(partition, List.copyOf(leader.entries.subList(0, end)));
    }
  }

  private void changeIsr(TopicIdPartition partition, List<Integer> isr) {
    PartitionImage state = state(partition);
    var change =
        new AlterPartitionCommandPartition()
            .topicId(partition.topicId())
            .partition(partition.partition())
            .leaderEpoch(state.leaderEpoch())
            .partitionEpoch(state.partitionEpoch())
            .isr(
                isr.stream()
                    .map(id -> new AlterPartitionCommandInSync().brokerId(id).brokerEpoch(-1))
                    .toList());
    long brokerEpoch = image.brokers().get(state.leader()).epoch();
    command(
        Commands.ALTER_PARTITION,
        new AlterPartitionCommand()
            .brokerId(state.leader())
            .brokerEpoch(brokerEpoch)
            .partitions(List.of(change)));
  }

  /** Sets a setting for all brokers, or removes it. */
  void configure(String key, Optional<String> value) {
    commit(List.of(ToRecord.config(ConfigResource.ALL_BROKERS, key, value)));
    sweep();
  }
}
