package io.gofka.simulation;

import static io.gofka.platform.config.TopicConfigs.ERRORS_DEADLETTERQUEUE_GROUP_ENABLE;
import static io.gofka.platform.config.TopicConfigs.GOFKA_DURABILITY;

import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.table.GroupSettings;
import io.gofka.coordinator.share.ShareAddresses;
import io.gofka.coordinator.share.state.ShareStateAddresses;
import io.gofka.coordinator.share.state.StateRequest;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.bus.Address;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest;
import io.gofka.simulation.group.AllGroups;
import io.gofka.simulation.group.Tally;
import io.gofka.support.Requests;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The brokers of {@link ReplicationWorkload} with share coordinators and share partitions, and with
 * the clients of {@link AllGroups} and a producer for each partition of the queue.
 */
final class AllGroupsWorkload extends ReplicationWorkload {
  private static final int STATE_PARTITIONS = 2;
  private static final byte GROUP_RESOURCE = 32;

  /** The topics whose leaders are replaced unnoticed; the group coordinator's most often. */
  private static final List<String> REPLACED =
      List.of(
          TopicImage.CONSUMER_OFFSETS,
          TopicImage.CONSUMER_OFFSETS,
          TopicImage.SHARE_GROUP_STATE,
          AllGroups.QUEUE);

  private final World world;
  private final LateCalls lateCalls;
  private final GroupSurroundings surroundings;
  private final AllGroups groups;
  private final BrokerConfig config;
  private final DataAdmin admin;
  private final double killProbability;
  private final boolean hasBlackouts;

  /**
   * @param hasBlackouts as {@link Blackouts#WITH_FSYNC}, for the queue and its dead letters
   */
  AllGroupsWorkload(Cluster cluster, boolean hasBlackouts) {
    super(cluster);
    this.hasBlackouts = hasBlackouts;
    this.world = cluster.world();
    this.lateCalls = new LateCalls(this, 0.01 * world.between(0, 3));
    this.surroundings = new GroupSurroundings(this, lateCalls);
    this.groups = new AllGroups(surroundings, (int) (1_000 + sessionTimeoutMs()));
    this.config = BrokerConfig.of(groups.brokerSettings());
    this.killProbability = 0.002 * world.between(0, 2);
    // Not the queue: this administrator would delete records from it.
    this.admin =
        new DataAdmin(
            dataClients(), Set.of(TopicImage.CONSUMER_OFFSETS, TopicImage.SHARE_GROUP_STATE));
    Map<String, List<CommittedRecords>> watched = new TreeMap<>();
    watch(watched, AllGroups.QUEUE, AllGroups.QUEUE_PARTITIONS, batch -> {});
    watch(watched, AllGroups.DEAD_LETTERS, 1, groups::onDeadLetters);
    watch(watched, TopicImage.CONSUMER_OFFSETS, 1, groups::onGroupRecords);
    watch(watched, TopicImage.SHARE_GROUP_STATE, STATE_PARTITIONS, batch -> {});
    watchOnly(watched);
  }

  private static void watch(
      Map<String, List<CommittedRecords>> watched,
      String topic,
      int partitions,
      CommittedRecords.Listener listener) {
    watched.put(
        topic,
        IntStream.range(0, partitions)
            .mapToObj(index -> new CommittedRecords(topic + "-" + index, listener))
            .toList());
  }

  AllGroups groups() {
    return groups;
  }

  Map<Tally, Long> tallies() {
    return surroundings.tallies();
  }

  // ---- brokers

  @Override
  GroupSettings groupSettings() {
    return GroupSettings.of(config);
  }

  @Override
  void onLogsOpened(SimulatedBroker broker) {
    SimulatedBus bus = broker.services().bus();
    bus.observe((address, message, answer) -> onRequest(broker, address, message, answer));
    new ShareServices(this, lateCalls, config).start(broker);
  }

  /** Brokers also crash while they wait for the share coordinator, and just after its answer. */
  private void onRequest(
      SimulatedBroker broker, Address<?, ?> address, Object message, Future<?> answer) {
    if (address.equals(ShareStateAddresses.SHARE_STATE)) {
      groups.onStateRequest(idOf(broker), (StateRequest) message, answer);
      if (!isHealed() && world.chance(killProbability)) {
        broker.afterwards(world.about(2 * World.MILLIS), () -> crash(broker));
      }
    } else if (world.tracing() && address.equals(ShareAddresses.DEAD_LETTERS_WRITE)) {
      answer.onComplete(done -> broker.trace("answers %s with %s", message, done));
    }
  }

  @Override
  void strike() {
    super.strike();
    if (hasBlackouts && !isHealed() && world.chance(0.2)) {
      losePowerEverywhere();
    }
  }

  private void replaceLeaderSoon(long gapMicros) {
    world.after(
        world.about(gapMicros),
        () -> {
          if (!isHealed()) {
            replaceLeaderUnnoticed();
            replaceLeaderSoon(gapMicros);
          }
        });
  }

  /** A partition gets another leader, and the healthy former one hears it late. */
  private void replaceLeaderUnnoticed() {
    TopicImage topic =
        topic(REPLACED.get((int) world.between(0, REPLACED.size() - 1))).orElse(null);
    if (topic == null) {
      return;
    }
    int index = (int) world.between(0, topic.partitions().size() - 1);
    PartitionImage state = topic.partitions().get(index);
    TopicPartition partition = new TopicPartition(topic.name(), index);
    if (state.hasLeader() && state.isr().size() > 2) {
      // It stops being a replica at once, so its successor can commit without it.
      long micros = world.between(1, 4 * World.SECONDS);
      broker(state.leader()).ifPresent(broker -> broker.stallMetadata(micros));
      admin.moveAway(partition, state.replicas(), state.leader());
      world.after(micros, () -> admin.spread(partition));
    } else {
      admin.spread(partition);
    }
  }

  // ---- clients

  @Override
  void startClients() {
    Map<String, String> deadLetters = queueConfigs();
    deadLetters.put(ERRORS_DEADLETTERQUEUE_GROUP_ENABLE.name(), "true");
    DataClients clients = dataClients();
    clients.createTopic(Requests.topic(AllGroups.DEAD_LETTERS, 1, 3, deadLetters));
    clients.createTopic(Requests.topic(TopicImage.CONSUMER_OFFSETS, 1, 3, topicConfigs()));
    clients.createTopic(
        Requests.topic(TopicImage.SHARE_GROUP_STATE, STATE_PARTITIONS, 3, topicConfigs()));
    clients.createTopic(Requests.topic(AllGroups.INPUT, AllGroups.INPUT_PARTITIONS, 1, Map.of()));
    clients.createTopic(
        Requests.topic(AllGroups.CHANGELOG, AllGroups.INPUT_PARTITIONS, 1, Map.of()));
    configureShareGroup();
    admin.start();
    replaceLeaderSoon(world.between(2, 5) * World.SECONDS);
  }

  private Map<String, String> queueConfigs() {
    Map<String, String> configs = new TreeMap<>(topicConfigs());
    if (hasBlackouts && choosesOs()) {
      configs.put(GOFKA_DURABILITY.name(), "fsync");
    }
    return configs;
  }

  /** Before the queue is created, so that each of its leaders knows the settings. */
  private void configureShareGroup() {
    if (!agreed().image().overrides(ConfigResource.group(AllGroups.SHARE_GROUP)).isEmpty()) {
      dataClients()
          .createTopic(
              Requests.topic(AllGroups.QUEUE, AllGroups.QUEUE_PARTITIONS, 3, queueConfigs()));
      startWhenTopicsExist();
      return;
    }
    var resource =
        new IncrementalAlterConfigsRequest.AlterConfigsResource()
            .resourceType(GROUP_RESOURCE)
            .resourceName(AllGroups.SHARE_GROUP);
    groups
        .shareGroupSettings()
        .forEach(
            (name, value) ->
                resource
                    .configs()
                    .add(
                        new IncrementalAlterConfigsRequest.AlterableConfig()
                            .name(name)
                            .value(value)));
    admin.command(
        Commands.INCREMENTAL_ALTER_CONFIGS,
        new IncrementalAlterConfigsRequest().resources(List.of(resource)));
    surroundings.after(200, this::configureShareGroup);
  }

  private void startWhenTopicsExist() {
    if (topic(AllGroups.QUEUE).isEmpty() || topic(AllGroups.INPUT).isEmpty()) {
      surroundings.after(100, this::startWhenTopicsExist);
      return;
    }
    for (int partition = 0; partition < AllGroups.QUEUE_PARTITIONS; partition++) {
      dataClients().produce(partition, DataProducer.Kind.IDEMPOTENT, 100 + partition, 1);
    }
    groups.start();
  }
}
