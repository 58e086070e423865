package io.gofka.metadata.decision;

import io.gofka.metadata.command.FirstUsers;
import io.gofka.metadata.command.RegisterBroker;
import io.gofka.metadata.command.RegisterController;
import io.gofka.metadata.decision.Steps.Step;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.DelegationTokenImage;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.protocol.message.AllocateProducerIdsRequest;
import io.gofka.protocol.message.AlterClientQuotasRequest;
import io.gofka.protocol.message.AlterConfigsRequest;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.gofka.protocol.message.AlterPartitionCommand;
import io.gofka.protocol.message.AlterPartitionReassignmentsRequest;
import io.gofka.protocol.message.AlterUserScramCredentialsRequest;
import io.gofka.protocol.message.BeginRoundCommand;
import io.gofka.protocol.message.BrokerChangeRecord;
import io.gofka.protocol.message.BrokerRecord;
import io.gofka.protocol.message.BrokerRemovalRecord;
import io.gofka.protocol.message.ConfigRecord;
import io.gofka.protocol.message.CreateAclsRequest;
import io.gofka.protocol.message.CreatePartitionsRequest;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.DeleteAclsRequest;
import io.gofka.protocol.message.DeleteTopicsRequest;
import io.gofka.protocol.message.ElectLeadersRequest;
import io.gofka.protocol.message.FeatureLevelRecord;
import io.gofka.protocol.message.FinishRoundCommand;
import io.gofka.protocol.message.IncrementalAlterConfigsRequest;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.RaiseSchemaIdCommand;
import io.gofka.protocol.message.ReplicasFailedCommand;
import io.gofka.protocol.message.RestoreTopicCommand;
import io.gofka.protocol.message.TokenExpiryCommand;
import io.gofka.protocol.message.UnregisterBrokerRequest;
import io.gofka.protocol.message.UpdateFeaturesRequest;
import io.gofka.protocol.message.UpdateMirrorCommand;
import io.gofka.protocol.message.UpdateTiersCommand;
import java.util.List;
import java.util.UUID;
import java.util.function.BiFunction;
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
  private final TopicRules topicRules;
  private final TopicDecisions topics;
  private final PartitionDecisions partitions;
  private final ConfigDecisions configs;
  private final LeaderDecisions leaders;
  private final ReassignmentDecisions reassignments;
  private final FeatureDecisions features;
  private final UserDecisions users;
  private final RandomGenerator random;

  /**
   * @param config this node's static configuration
   * @param topicIds generates unique ids that can't be predicted
   */
  public MetadataDecisions(BrokerConfig config, RandomGenerator random, Supplier<UUID> topicIds) {
    ClusterConfig clusterConfig = new ClusterConfig(config);
    topicRules = new TopicRules(clusterConfig);
    partitions = new PartitionDecisions(random);
    topics = new TopicDecisions(clusterConfig, partitions, topicIds);
    configs = new ConfigDecisions(clusterConfig, topicIds);
    leaders = new LeaderDecisions(topicRules);
    reassignments = new ReassignmentDecisions(topicRules);
    features = new FeatureDecisions(topicRules);
    users = new UserDecisions(topicIds);
    this.random = random;
  }

  /**
   * The steps in which a command is decided.
   *
   * @param asked a request of one of the {@link io.gofka.metadata.command.Commands}
   * @return steps, the last of which has the reply
   * @throws io.gofka.common.ApiException when it is refused at once
   * @throws IllegalArgumentException when the command isn't one about metadata
   */
  public Steps<?> steps(Object asked) {
    if (asked instanceof CreateTopicsRequest create) {
      return atOnce(topics::create, create);
    }
    if (asked instanceof DeleteTopicsRequest delete) {
      return atOnce(topics::delete, delete);
    }
    if (asked instanceof CreatePartitionsRequest create) {
      return atOnce(partitions::create, create);
    }
    if (asked instanceof IncrementalAlterConfigsRequest alter) {
      return atOnce(configs::alter, alter);
    }
    if (asked instanceof AlterConfigsRequest replace) {
      return atOnce(configs::replace, replace);
    }
    if (asked instanceof CreateAclsRequest create) {
      return atOnce(AclDecisions::create, create);
    }
    if (asked instanceof DeleteAclsRequest delete) {
      return atOnce(AclDecisions::delete, delete);
    }
    if (asked instanceof AlterClientQuotasRequest alter) {
      return atOnce(QuotaDecisions::alter, alter);
    }
    if (asked instanceof AlterPartitionCommand alter) {
      return atOnce(leaders::alter, alter);
    }
    if (asked instanceof ReplicasFailedCommand failed) {
      return atOnce(leaders::giveUp, failed);
    }
    if (asked instanceof AlterPartitionReassignmentsRequest alter) {
      return atOnce(reassignments::alter, alter);
    }
    if (asked instanceof ElectLeadersRequest elect) {
      return leaders.elect(elect);
    }
    if (asked instanceof UpdateFeaturesRequest update) {
      return atOnce(features::update, update);
    }
    if (asked instanceof AlterUserScramCredentialsRequest alter) {
      return atOnce(users::alter, alter);
    }
    if (asked instanceof FirstUsers first) {
      return atOnce(users::createFirst, first);
    }
    if (asked instanceof DelegationTokenImage token) {
      return atOnce(TokenDecisions::create, token);
    }
    if (asked instanceof TokenExpiryCommand expiry) {
      return atOnce(TokenDecisions::setExpiry, expiry);
    }
    if (asked instanceof AllocateProducerIdsRequest allocate) {
      return atOnce(BrokerDecisions::allocateProducerIds, allocate);
    }
    if (asked instanceof RegisterController register) {
      return atOnce(BrokerDecisions::registerController, register);
    }
    if (asked instanceof UnregisterBrokerRequest unregister) {
      return atOnce(BrokerDecisions::unregister, unregister);
    }
    if (asked instanceof AlterMirrorRequest alter) {
      return atOnce(new MirrorDecisions(topics, random)::alter, alter);
    }
    if (asked instanceof UpdateMirrorCommand update) {
      return atOnce(
          (image, command) ->
              new MirrorUpdate(topics, partitions, configs, topicRules, image, command).decide(),
          update);
    }
    if (asked instanceof UpdateTiersCommand update) {
      return atOnce(TierDecisions::update, update);
    }
    if (asked instanceof BeginRoundCommand begin) {
      return atOnce(RoundDecisions::begin, begin);
    }
    if (asked instanceof FinishRoundCommand finish) {
      return atOnce(RoundDecisions::finish, finish);
    }
    if (asked instanceof RaiseSchemaIdCommand raise) {
      return atOnce(SchemaIdDecisions::raise, raise);
    }
    if (asked instanceof RestoreTopicCommand restore) {
      return atOnce(
          (image, command) -> RestoreDecisions.restore(image, command, topics, random), restore);
    }
    throw new IllegalArgumentException("no decision for a " + asked.getClass().getSimpleName());
  }

  /**
   * The steps to register a broker, after the check that no other process with its name is running.
   */
  public Steps<RegisterBroker.Registration> register(RegisterBroker broker) {
    return new BrokerRegistration(broker, topicRules);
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
