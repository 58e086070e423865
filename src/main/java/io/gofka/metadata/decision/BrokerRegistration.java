package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Uuids;
import io.gofka.metadata.command.ProducerIdBlock;
import io.gofka.metadata.command.RegisterBroker;
import io.gofka.metadata.command.RegisterBroker.Registration;
import io.gofka.metadata.decision.PartitionSweep.Wish;
import io.gofka.metadata.image.BrokerBucket;
import io.gofka.metadata.image.BrokerFacts;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.config.BrokerLogKeys;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.NodeIdRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Registers a broker. It was already checked that a previous process may be replaced.
 *
 * <p>Steps: the broker is fenced if necessary. It is removed from the ISR and as leader of all its
 * partitions. It also moves from the ELR to the last known ELR, since the end of its log may be
 * lost (KIP-966), unless it stopped cleanly with its last known epoch and still has all log
 * directories. Then it gets the new epoch. It can't be unfenced earlier: no node knows the new
 * epoch yet, and heartbeats with the old one are ignored meanwhile. If the same process registers
 * again, it only gets a new epoch; if it sends its current epoch, to change its endpoints, it keeps
 * that.
 *
 * <p>The only broker of a single node is never fenced, and stays the leader of its partitions.
 *
 * <p>A single node leads {@code __transaction_state} without an election, also after a power
 * failure or from a backup. So each of its starts raises {@link ClusterImage#firstSafeProducerId}.
 */
public final class BrokerRegistration implements Steps<Registration> {
  private final RegisterBroker command;
  private final TopicRules topicRules;
  private Optional<PartitionSweep> sweep = Optional.empty();

  public BrokerRegistration(RegisterBroker command, TopicRules topicRules) {
    this.command = command;
    this.topicRules = topicRules;
  }

  /**
   * @throws ApiException INVALID_REGISTRATION when the id it is configured with belongs to another
   *     node, or the node has another id already, or lacks a bucket for tiered topics, or would
   *     delete more of a topic than it may; UNSUPPORTED_VERSION when it can't work with the
   *     cluster's features
   */
  @Override
  public Step<Registration> next(ClusterImage image, long index) {
    int id = NodeIds.idOf(image, command.nodeId(), command.brokerId());
    List<MetadataRecord> records = new ArrayList<>();
    if (sweep.isEmpty()) {
      FeatureDecisions.checkSupported(image, command.nodeId(), command.features());
      checkBucket(image);
      TopicProtection.in(image).checkStart(id, command.features());
      if (needsNewLeaderEpochs(image)) {
        sweep = Optional.of(new PartitionSweep(topicRules, newLeaderEpochs(id)));
        return next(image, index);
      }
      if (!needsSweep(image, id)) {
        return register(image, index, id, records);
      }
      BrokerImage known = image.brokers().get(id);
      if (known != null && !known.fenced()) {
        records.add(ToRecord.brokerChange(known, true, known.inControlledShutdown()));
      }
      sweep = Optional.of(new PartitionSweep(topicRules, wish(image, known, id)));
      return Step.more(records);
    }
    records.addAll(sweep.get().next(image));
    return sweep.get().isDone() ? register(image, index, id, records) : Step.more(records);
  }

  /** Without a bucket, it could not serve the records that are only there. */
  private void checkBucket(ClusterImage image) {
    var tiered = image.tiers().topics();
    if (!tiered.isEmpty() && BrokerFacts.of(command.features()).bucket().isEmpty()) {
      throw new ApiException(
          ErrorCode.INVALID_REGISTRATION,
          "node %s has no bucket, but the cluster has tiered topics such as '%s';"
                  .formatted(command.nodeId(), image.topicsById().get(tiered.firstKey()).name())
              + " set remote.log.storage.system.enable=true and gofka.remote.bucket");
    }
  }

  /**
   * Not needed for a new node, which has no partitions, and for the same process, which has lost
   * nothing.
   */
  private boolean needsSweep(ClusterImage image, int id) {
    BrokerImage known = image.brokers().get(id);
    boolean sameProcess =
        known != null && command.incarnationId().filter(known.incarnationId()::equals).isPresent();
    return command.incarnationId().isPresent()
        && !sameProcess
        && image.nodeIds().containsKey(command.nodeId());
  }

  /**
   * A power failure may have removed records that a share group has acknowledged, and new records
   * get their offsets. The group finds that out by where the former leader epoch ends. A recovery
   * tells its uploads from a copy's by the first batch of an epoch. In a cluster every restart ends
   * the epochs; a single node does that work only if it has share groups or a bucket. A clean stop
   * is no exception: a partition's folder may have been removed or restored since.
   */
  private boolean needsNewLeaderEpochs(ClusterImage image) {
    return command.isStartOfSingleNode()
        && (image.topic(TopicImage.SHARE_GROUP_STATE).isPresent()
            || BrokerBucket.locationCount(image) > 0);
  }

  private static Wish newLeaderEpochs(int id) {
    return (topic, partition, rules) -> {
      var state = topic.partitions().get(partition);
      return state.leader() == id && !TopicImage.isInternal(topic.name())
          ? new PartitionChange(state, rules).withNewLeaderEpoch().result()
          : Optional.empty();
    };
  }

  private Wish wish(ClusterImage image, BrokerImage known, int id) {
    OptionalLong previous = command.previousBrokerEpoch();
    boolean clean =
        known != null
            && previous.isPresent()
            && previous.getAsLong() == known.epoch()
            // After a clean shutdown, logs in a missing directory are lost, too.
            && command.logDirs().containsAll(known.logDirs());
    if (clean) {
      return PartitionSweep.IN_ORDER;
    }

    // A recovery's choice is elected without a comparison, so any missing directory counts then.
    boolean hasLostLogs =
        known != null
            && !command.logDirs().containsAll(known.logDirs())
            && (Collections.disjoint(command.logDirs(), known.logDirs()) || isOnHold(image));
    return afterUncleanRestart(id, hasLostLogs, known == null);
  }

  private static Wish afterUncleanRestart(int id, boolean hasLostLogs, boolean wasUnregistered) {
    return (topic, partition, rules) -> {
      var state = topic.partitions().get(partition);
      // Nothing tells whether an unregistered broker returns with the disks that it had.
      boolean isLost = hasLostLogs || (wasUnregistered && rules.byLogs());
      if (isLost && state.replicas().size() > 1 && state.hadAllRecords(id)) {
        return new PartitionChange(state, rules).withLostLog(id).result();
      }
      return state.isr().contains(id) || state.elr().contains(id)
          ? new PartitionChange(state, rules).withUncleanRestart(id).result()
          : PartitionSweep.IN_ORDER.next(topic, partition, rules);
    };
  }

  private static boolean isOnHold(ClusterImage image) {
    return Boolean.parseBoolean(
        image.overrides(ConfigResource.ALL_BROKERS).get(BrokerLogKeys.GOFKA_RECOVERY_HOLD.name()));
  }

  private Step<Registration> register(
      ClusterImage image, long index, int id, List<MetadataRecord> records) {
    BrokerImage known = image.brokers().get(id);
    boolean sameProcess =
        known != null && command.incarnationId().filter(known.incarnationId()::equals).isPresent();
    boolean keepsEpoch =
        sameProcess && command.previousBrokerEpoch().equals(OptionalLong.of(known.epoch()));
    if (!image.nodeIds().containsKey(command.nodeId())) {
      records.add(new NodeIdRecord().nodeId(command.nodeId()).numericId(id));
    }
    if (command.isStartOfSingleNode() && image.topic(TopicImage.TRANSACTION_STATE).isPresent()) {
      records.add(ToRecord.lostEpochs(image.nextProducerId() + ProducerIdBlock.SIZE));
    }
    records.add(
        ToRecord.broker(
            new BrokerImage(
                id,
                command.nodeId(),
                keepsEpoch ? known.epoch() : ToRecord.EPOCH_OF_ENTRY,
                command.incarnationId().orElse(Uuids.ZERO),
                command.endpoints(),
                command.address(),
                command.rack(),
                sameProcess ? known.fenced() : command.incarnationId().isPresent(),
                sameProcess && known.inControlledShutdown(),
                command.logDirs(),
                BrokerFacts.of(command.features()),
                Optional.ofNullable(known).flatMap(BrokerImage::lastServed),
                Optional.empty())));
    return Step.last(
        records, new Registration(id, image.clusterId(), keepsEpoch ? known.epoch() : index));
  }
}
