package io.gofka.metadata.decision;

import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.command.RegisterBroker;
import io.gofka.metadata.decision.Steps.Step;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.BrokerLogKeys;
import io.gofka.platform.config.BrokerSaslKeys;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.protocol.message.AllocateProducerIdsRequest;
import io.gofka.protocol.message.AllocateProducerIdsResponse;
import io.gofka.protocol.message.AlterPartitionCommand;
import io.gofka.protocol.message.AlterPartitionReply;
import io.gofka.protocol.message.BrokerChangeRecord;
import io.gofka.protocol.message.BrokerRecord;
import io.gofka.protocol.message.BrokerRemovalRecord;
import io.gofka.protocol.message.ConfigRecord;
import io.gofka.protocol.message.FeatureLevelRecord;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.UnregisterControllerResponse;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Passes each command to the class that decides it, and starts the updates of partitions that
 * follow.
 *
 * <p>Confined to one thread, without I/O or clock.
 */
public final class MetadataDecisions {
  private final ClusterConfig clusterConfig;
  private final TopicRules topicRules;
  private final TopicDecisions topics;
  private final PartitionDecisions partitions;
  private final ConfigDecisions configs;
  private final DefaultMinIsr defaultMinIsr;
  private final LeaderDecisions leaders;
  private final LogElections logElections;
  private final ReassignmentDecisions reassignments;
  private final FeatureDecisions features;
  private final UserDecisions users;
  private final ProducerIdBlocks producerIds;
  private final RandomGenerator random;
  private final Map<Command<?, ?>, Function<?, ?>> byCommand = new HashMap<>();

  /**
   * @param config this node's static configuration
   * @param topicIds generates unique ids that can't be predicted
   */
  public MetadataDecisions(BrokerConfig config, RandomGenerator random, Supplier<UUID> topicIds) {
    clusterConfig = new ClusterConfig(config);
    topicRules = new TopicRules(clusterConfig);
    partitions = new PartitionDecisions(clusterConfig, random);
    topics = new TopicDecisions(clusterConfig, partitions, topicIds);
    configs = new ConfigDecisions(clusterConfig, topicIds);
    defaultMinIsr = new DefaultMinIsr(topicRules, configs);
    logElections = new LogElections(topicRules);
    leaders = new LeaderDecisions(topicRules, logElections);
    reassignments = new ReassignmentDecisions(topicRules);
    features = new FeatureDecisions(topicRules);
    users = new UserDecisions(topicIds);
    this.random = random;
    producerIds = new ProducerIdBlocks(random);
    bindCommands();
  }

  private void bindCommands() {
    decide(Commands.CREATE_TOPICS, topics::create);
    decide(Commands.DELETE_TOPICS, topics::delete);
    decide(Commands.CREATE_PARTITIONS, partitions::create);
    decideDeclarable(Commands.INCREMENTAL_ALTER_CONFIGS, configs::alter);
    decideDeclarable(Commands.ALTER_CONFIGS, configs::replace);
    decideDeclarable(Commands.CREATE_ACLS, AclDecisions::create);
    decideDeclarable(Commands.DELETE_ACLS, AclDecisions::delete);
    decideDeclarable(
        Commands.ALTER_USER_GROUPS, (image, request) -> new UserGroupUpdate(image).decide(request));
    decideDeclarable(Commands.ALTER_CLIENT_QUOTAS, QuotaDecisions::alter);
    decideInSteps(Commands.ALTER_PARTITION, command -> alterIsrs(command, follower -> false));
    decide(Commands.REPLICAS_FAILED, leaders::giveUp);
    decide(Commands.ALTER_PARTITION_REASSIGNMENTS, reassignments::alter);
    decideInSteps(Commands.ELECT_LEADERS, leaders::elect);
    decide(Commands.UPDATE_FEATURES, features::update);
    decideDeclarable(Commands.ALTER_USER_SCRAM_CREDENTIALS, users::alter);
    decide(Commands.FIRST_USERS, users::createFirst);
    decide(Commands.CREATE_TOKEN, TokenDecisions::create);
    decide(
        Commands.SET_TOKEN_EXPIRY,
        (image, command) ->
            TokenDecisions.setExpiry(
                image,
                command,
                clusterConfig
                    .under(image)
                    .get(BrokerSaslKeys.DELEGATION_TOKEN_EXPIRY_CHECK_INTERVAL_MS)));
    decide(Commands.REGISTER_CONTROLLER, BrokerDecisions::registerController);
    decide(Commands.UNREGISTER_BROKER, BrokerDecisions::unregister);
    decide(
        Commands.ALTER_MIRROR,
        (image, request) -> new MirrorDecisions(topics, random).alter(image, request));
    decide(
        Commands.UPDATE_MIRROR,
        (image, command) ->
            new MirrorUpdate(topics, partitions, configs, topicRules, image, command).decide());
    decide(Commands.UPDATE_TIERS, TierDecisions::update);
    decide(Commands.BEGIN_ROUND, RoundDecisions::begin);
    decide(Commands.FINISH_ROUND, RoundDecisions::finish);
    decide(Commands.RAISE_SCHEMA_ID, SchemaIdDecisions::raise);
    decideInSteps(Commands.NOTE_DECLARATIONS, command -> DeclarationDecisions.noteFile(command));
    decide(
        Commands.BALANCE_STEP,
        (image, command) -> new BalanceStep(clusterConfig, image, command).decide());
    decide(
        Commands.RESTORE_TOPIC,
        (image, command) -> RestoreDecisions.restore(image, command, topics, random));
  }

  private <Q, R> void decide(
      Command<Q, R> command, BiFunction<ClusterImage, Q, Decision<R>> decision) {
    decideInSteps(command, asked -> atOnce(decision, asked));
  }

  /** For a command that changes what a cluster file can declare. */
  private <Q, R> void decideDeclarable(
      Command<Q, R> command, BiFunction<ClusterImage, Q, Decision<R>> decision) {
    decide(
        command,
        (image, asked) -> DeclarationDecisions.withNotes(image, decision.apply(image, asked)));
  }

  private <Q, R> void decideInSteps(Command<Q, R> command, Function<Q, Steps<R>> steps) {
    byCommand.put(command, steps);
  }

  /** The commands that need nothing but the metadata for their decision. */
  public Set<Command<?, ?>> commands() {
    return Collections.unmodifiableSet(byCommand.keySet());
  }

  /**
   * The steps that decide one of the {@link #commands}. The last step has the reply.
   *
   * @throws io.gofka.common.ApiException when the request is refused at once
   */
  @SuppressWarnings("unchecked") // decideInSteps has checked the types.
  public <Q, R> Steps<R> steps(Command<Q, R> command, Q asked) {
    return ((Function<Q, Steps<R>>) byCommand.get(command)).apply(asked);
  }

  /**
   * The steps to register a broker, after the check that no other process with its name is running.
   */
  public Steps<RegisterBroker.Registration> register(RegisterBroker broker) {
    return new BrokerRegistration(broker, topicRules);
  }

  /**
   * @param voters the names of the nodes that have a vote
   */
  public Steps<UnregisterControllerResponse> unregisterController(int id, Set<String> voters) {
    return atOnce((image, asked) -> BrokerDecisions.unregisterController(image, asked, voters), id);
  }

  /**
   * @param timestampMs wall clock
   */
  public Steps<AllocateProducerIdsResponse> allocateProducerIds(
      AllocateProducerIdsRequest request, long timestampMs) {
    return atOnce((image, asked) -> producerIds.allocate(image, asked, timestampMs), request);
  }

  /**
   * @param mustStay the followers that the leader may not remove from an ISR
   */
  public Steps<AlterPartitionReply> alterIsrs(
      AlterPartitionCommand command, IntPredicate mustStay) {
    return atOnce((image, asked) -> leaders.alter(image, asked, mustStay), command);
  }

  public LogElections logElections() {
    return logElections;
  }

  public DefaultMinIsr defaultMinIsr() {
    return defaultMinIsr;
  }

  /** The min.insync.replicas of a topic. */
  public int minIsr(ClusterImage image, String topic) {
    return topicRules.of(image, topic).minIsr();
  }

  /** Updates all partitions, after a change that they depend on. */
  public PartitionSweep sweep() {
    return new PartitionSweep(topicRules, PartitionSweep.IN_ORDER);
  }

  /** Gives these brokers the partitions whose preferred leader they are. */
  public PartitionSweep preferredLeaders(IntPredicate brokers) {
    return leaders.preferredLeaders(brokers);
  }

  /** Whether these records may require an update of partitions. */
  public static boolean touchPartitions(List<MetadataRecord> records) {
    for (MetadataRecord record : records) {
      if (record instanceof BrokerChangeRecord
          || record instanceof BrokerRemovalRecord
          || (record instanceof BrokerRecord registered && !registered.fenced())
          || record instanceof FeatureLevelRecord
          || (record instanceof ConfigRecord set
              && (set.key().equals(TopicConfigs.MIN_INSYNC_REPLICAS.name())
                  || set.key().equals(BrokerLogKeys.GOFKA_RECOVERY_HOLD.name())
                  || set.key().equals(TopicConfigs.UNCLEAN_LEADER_ELECTION_ENABLE.name())))) {
        return true;
      }
    }
    return false;
  }

  private static <C, R> Steps<R> atOnce(
      BiFunction<ClusterImage, C, Decision<R>> decide, C command) {
    return (image, index) -> {
      Decision<R> decision = decide.apply(image, command);
      return Step.last(decision.records(), decision.reply());
    };
  }
}
