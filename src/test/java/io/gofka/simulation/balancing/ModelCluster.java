package io.gofka.simulation.balancing;

import io.gofka.common.TopicPartition;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.command.RegisterBroker;
import io.gofka.metadata.decision.BrokerDecisions;
import io.gofka.metadata.decision.Features;
import io.gofka.metadata.decision.MetadataDecisions;
import io.gofka.metadata.decision.PartitionSweep;
import io.gofka.metadata.decision.Steps;
import io.gofka.metadata.image.BrokerDirectories;
import io.gofka.metadata.image.BrokerFacts;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.CordonedDirs;
import io.gofka.protocol.message.AlterPartitionCommand;
import io.gofka.protocol.message.AlterPartitionCommand.AlterPartitionCommandInSync;
import io.gofka.protocol.message.AlterPartitionCommand.AlterPartitionCommandPartition;
import io.gofka.protocol.message.AlterPartitionReassignmentsRequest;
import io.gofka.protocol.message.AlterPartitionReassignmentsRequest.ReassignablePartition;
import io.gofka.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.tools.balance.DiskUsage;
import io.gofka.tools.balance.DiskUsage.Directory;
import io.gofka.tools.balance.DiskUsage.State;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;

/** Metadata that the controller's real decisions change, and brokers that each have one disk. */
public final class ModelCluster {
  /** Size of every disk. */
  public static final long DISK_BYTES = 100_000;

  private static final String DIRECTORY = "/data";

  private final SplittableRandom random;
  private final MetadataDecisions decisions;
  private final Map<TopicPartition, Long> sizes = new HashMap<>();
  private final Map<Integer, Long> otherBytes = new HashMap<>();
  private ClusterImage image = ClusterImage.EMPTY;

  public ModelCluster(long seed) {
    random = new SplittableRandom(seed);
    decisions = new MetadataDecisions(BrokerConfig.DEFAULTS, random, this::newId);
    commit(BrokerDecisions.createCluster(image, "model", BrokerConfig.DEFAULTS).records());
  }

  public ClusterImage image() {
    return image;
  }

  private UUID newId() {
    return new UUID(random.nextLong(), random.nextLong());
  }

  private void commit(List<MetadataRecord> records) {
    if (!records.isEmpty()) {
      image = ImageUpdate.apply(image, image.metadataOffset() + 1, records).image();
    }
    if (MetadataDecisions.touchPartitions(records)) {
      PartitionSweep sweep = decisions.sweep();
      while (!sweep.isDone()) {
        commit(sweep.next(image));
      }
    }
  }

  /**
   * @throws io.gofka.common.ApiException when the controller refuses
   */
  public <Q, R> R ask(Command<Q, R> command, Q asked) {
    return perform(decisions.steps(command, asked));
  }

  private <R> R perform(Steps<R> steps) {
    while (true) {
      Steps.Step<R> step = steps.next(image, image.metadataOffset() + 1);
      commit(step.records());
      if (step.last()) {
        return step.reply();
      }
    }
  }

  // ---- Brokers

  /** Starts a new process of a broker that has lost no record. */
  public void start(int id, Optional<String> rack) {
    register(id, rack, image.broker(id).stream().mapToLong(BrokerImage::epoch).findAny());
  }

  /** Starts a new process of a broker that may have lost records. */
  void startAfterCrash(int id, Optional<String> rack) {
    register(id, rack, OptionalLong.empty());
  }

  private void register(int id, Optional<String> rack, OptionalLong cleanlyEndedEpoch) {
    perform(
        decisions.register(
            new RegisterBroker(
                "n" + id,
                OptionalInt.of(id),
                Optional.of(newId()),
                List.of(),
                Optional.empty(),
                rack,
                List.of(),
                cleanlyEndedEpoch,
                BrokerFacts.withDirectories(
                    Features.supported(), List.of(DIRECTORY), CordonedDirs.NONE))));
    setFenced(id, false);
  }

  public void setFenced(int id, boolean fenced) {
    BrokerImage broker = image.brokers().get(id);
    commit(BrokerDecisions.change(image, id, broker.epoch(), fenced, false).records());
  }

  public List<Integer> activeBrokers() {
    return image.brokers().keySet().stream().filter(image::isActive).toList();
  }

  // ---- Partitions

  /**
   * @param bytes size of each partition
   */
  public void createTopic(String name, List<List<Integer>> replicas, long bytes) {
    CreatableTopic topic =
        new CreatableTopic().name(name).numPartitions(-1).replicationFactor((short) -1);
    for (int index = 0; index < replicas.size(); index++) {
      topic
          .assignments()
          .add(
              new CreatableReplicaAssignment()
                  .partitionIndex(index)
                  .brokerIds(replicas.get(index)));
      sizes.put(new TopicPartition(name, index), bytes);
    }
    var result = ask(Commands.CREATE_TOPICS, new CreateTopicsRequest().topics(List.of(topic)));
    requireNoError(result.topics().get(0).errorCode(), result);
  }

  public PartitionImage state(TopicPartition partition) {
    return image.topicsByName().get(partition.topic()).partitions().get(partition.partition());
  }

  public SortedMap<TopicPartition, PartitionImage> partitions() {
    return partitionsOf(image);
  }

  static SortedMap<TopicPartition, PartitionImage> partitionsOf(ClusterImage image) {
    SortedMap<TopicPartition, PartitionImage> all = new TreeMap<>();
    for (TopicImage topic : image.topicsByName().values()) {
      for (int index = 0; index < topic.partitions().size(); index++) {
        all.put(new TopicPartition(topic.name(), index), topic.partitions().get(index));
      }
    }
    return all;
  }

  /** The leader reports that a replica has caught up, or has fallen behind. */
  public void setInSync(TopicPartition partition, int brokerId, boolean inSync) {
    PartitionImage state = state(partition);
    List<Integer> isr = new ArrayList<>(state.isr());
    isr.remove(Integer.valueOf(brokerId));
    if (inSync) {
      isr.add(brokerId);
    }
    var change =
        new AlterPartitionCommandPartition()
            .topicId(image.topicsByName().get(partition.topic()).id())
            .partition(partition.partition())
            .leaderEpoch(state.leaderEpoch())
            .partitionEpoch(state.partitionEpoch());
    isr.forEach(
        id -> change.isr().add(new AlterPartitionCommandInSync().brokerId(id).brokerEpoch(-1)));
    ask(
        Commands.ALTER_PARTITION,
        new AlterPartitionCommand()
            .brokerId(state.leader())
            .brokerEpoch(image.brokers().get(state.leader()).epoch())
            .partitions(List.of(change)));
  }

  /** The running brokers whose replicas can catch up. */
  public List<Integer> behind(TopicPartition partition) {
    PartitionImage state = state(partition);
    return state.replicas().stream()
        .filter(id -> state.hasLeader() && image.isActive(id) && !state.isr().contains(id))
        .toList();
  }

  // ---- An operator's requests

  /**
   * Returns whether the controller has accepted it.
   *
   * @param target empty to cancel
   */
  public boolean reassign(TopicPartition partition, Optional<List<Integer>> target) {
    var move =
        new ReassignablePartition()
            .partitionIndex(partition.partition())
            .replicas(target.orElse(null));
    var topic = new ReassignableTopic().name(partition.topic()).partitions(List.of(move));
    var request = new AlterPartitionReassignmentsRequest().topics(List.of(topic));
    var response = ask(Commands.ALTER_PARTITION_REASSIGNMENTS, request);
    return response.responses().get(0).partitions().get(0).errorCode() == 0;
  }

  public void set(ConfigResource resource, String key, Object value) {
    var altered =
        new AlterConfigsResource()
            .resourceType(resource.type().code())
            .resourceName(resource.name())
            .configs(List.of(new AlterableConfig().name(key).value(value.toString())));
    var request = new IncrementalAlterConfigsRequest().resources(List.of(altered));
    var result = ask(Commands.INCREMENTAL_ALTER_CONFIGS, request).responses().get(0);
    requireNoError(result.errorCode(), result.errorMessage());
  }

  public void setCordoned(int brokerId, boolean cordoned) {
    set(ConfigResource.broker(brokerId), "cordoned.log.dirs", cordoned ? "*" : "");
  }

  private static void requireNoError(short code, Object result) {
    if (code != 0) {
      throw new IllegalArgumentException(String.valueOf(result));
    }
  }

  // ---- Disks

  public long size(TopicPartition partition) {
    return sizes.get(partition);
  }

  public void setSize(TopicPartition partition, long bytes) {
    sizes.put(partition, bytes);
  }

  /** Space of a broker's disk that no replica takes. */
  public void setOtherBytes(int brokerId, long bytes) {
    otherBytes.put(brokerId, bytes);
  }

  /** What the running brokers answer. */
  public DiskUsage disks() {
    Map<Integer, Map<TopicPartition, Long>> held = new HashMap<>();
    activeBrokers().forEach(id -> held.put(id, new HashMap<>()));
    partitions()
        .forEach(
            (partition, state) ->
                state.replicas().stream()
                    .filter(held::containsKey)
                    .forEach(id -> held.get(id).put(partition, size(partition))));
    Map<Integer, List<Directory>> directories = new HashMap<>();
    held.forEach(
        (id, replicas) -> {
          long used =
              otherBytes.getOrDefault(id, 0L)
                  + replicas.values().stream().mapToLong(Long::longValue).sum();
          State state =
              BrokerDirectories.areCordoned(image, image.brokers().get(id))
                  ? State.CORDONED
                  : State.OPEN;
          long usable = Math.max(0, DISK_BYTES - used);
          directories.put(
              id, List.of(new Directory(DIRECTORY, DISK_BYTES, usable, state, replicas)));
        });
    return new DiskUsage(directories);
  }
}
