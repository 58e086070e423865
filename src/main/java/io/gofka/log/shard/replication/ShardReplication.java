package io.gofka.log.shard.replication;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.log.message.MeasureLogs.ReplicaMeasures;
import io.gofka.log.message.SampleLeaderships;
import io.gofka.log.partition.LogState;
import io.gofka.log.replica.FollowerMessage;
import io.gofka.log.replica.FollowerMessage.Follow;
import io.gofka.log.replica.LeaderMessage;
import io.gofka.log.replica.LeadershipClaim;
import io.gofka.log.replica.StreamChanged;
import io.gofka.log.shard.append.ShardSyncs;
import io.gofka.log.shard.directory.ShardSetAside;
import io.gofka.log.shard.leader.ShardLeading;
import io.gofka.log.shard.table.LedPartition;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.platform.bus.Loop;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;

/**
 * This broker's roles for the partitions of a shard: determines from the image which ones it leads
 * and which it follows, and distributes the messages of other brokers. Leading is in {@link
 * ShardLeading}, following in {@link ShardFollowing}.
 *
 * <p>No role begins before the image contains the registration of this process: a restarted broker
 * may have lost the end of a log, and must not continue in a leader epoch that it led before.
 */
public final class ShardReplication {
  private final PartitionTable table;
  private final Loop loop;
  private final ShardSyncs syncs;
  private final ShardLeading leading;
  private final ShardSetAside setAside;
  private final ShardAdoptions adoptions;
  private final ShardFollowing following;
  private final int brokerId;
  private final ReplicaSettings settings;
  private ClusterImage image = ClusterImage.EMPTY;
  private boolean begins;
  private boolean otherBrokers;

  public ShardReplication(
      PartitionTable table,
      Loop loop,
      ShardSyncs syncs,
      ShardLeading leading,
      ShardSetAside setAside,
      ShardAdoptions adoptions,
      ShardFollowing following,
      ReplicaSettings settings) {
    this.table = table;
    this.loop = loop;
    this.syncs = syncs;
    this.leading = leading;
    this.setAside = setAside;
    this.adoptions = adoptions;
    this.following = following;
    this.brokerId = table.brokerId();
    this.settings = settings;
  }

  /** Retention has moved the start of a tiered log; a follower tells its leader. */
  public void onTieredStartMoved(ShardPartition partition) {
    following.onLogStartMoved(partition);
  }

  /** Starts the regular checks. */
  public void start() {
    loop.after(settings.lagTimeMaxMs() / 2, this::tick);
  }

  public ReplicaMeasures measure(List<ShardPartition> partitions) {
    int led = 0;
    int followed = 0;
    int underReplicated = 0;
    int underMinIsr = 0;
    long largestLag = 0;
    for (ShardPartition partition : partitions) {
      PartitionImage state = partition.image();
      if (partition.followed().isPresent()) {
        followed++;
      } else if (state.leader() == brokerId) {
        led++;
        underReplicated += state.isUnderReplicated() ? 1 : 0;
        underMinIsr += state.isr().size() < minInsyncReplicas(partition) ? 1 : 0;
        largestLag = Math.max(largestLag, lag(partition));
      }
    }
    return new ReplicaMeasures(led, followed, underReplicated, underMinIsr, largestLag, 0, 0);
  }

  /** The bytes that {@link #measure} leaves out. */
  public ReplicaMeasures measureTransfers() {
    return new ReplicaMeasures(0, 0, 0, 0, 0, leading.pushedBytes(), following.copiedBytes());
  }

  private static int minInsyncReplicas(ShardPartition partition) {
    return Math.min(partition.config().minInsyncReplicas(), partition.image().replicas().size());
  }

  private static long lag(ShardPartition partition) {
    if (partition.led().isEmpty() || !partition.isOpen()) {
      return 0;
    }
    return partition.led().get().replica().largestLag(partition.log().logEndOffset());
  }

  /**
   * Brokers that may have been elected instead of this one without its knowledge.
   *
   * @throws ApiException NOT_LEADER_OR_FOLLOWER when this broker doesn't lead the partition in that
   *     epoch
   */
  public SortedSet<Integer> successors(LeadershipClaim claim) {
    return table
        .partition(claim.partition())
        .flatMap(ShardPartition::led)
        .filter(led -> led.leaderEpoch() == claim.leaderEpoch())
        .map(led -> led.replica().successors())
        .orElseThrow(
            () ->
                new ApiException(
                    ErrorCode.NOT_LEADER_OR_FOLLOWER,
                    claim.partition()
                        + " is not led by this broker in epoch "
                        + claim.leaderEpoch()));
  }

  /** See {@link SampleLeaderships}. */
  public Map<SortedSet<Integer>, LeadershipClaim> sampleLeaderships() {
    Map<SortedSet<Integer>, LeadershipClaim> samples = new LinkedHashMap<>();
    for (ShardPartition partition : table.partitions()) {
      partition
          .led()
          .ifPresent(
              led ->
                  samples.putIfAbsent(
                      led.replica().successors(),
                      new LeadershipClaim(partition.id(), led.leaderEpoch())));
    }
    return samples;
  }

  private void tick() {
    if (!table.isStopping()) {
      leading.onTick();
      start();
    }
  }

  /** The broker stops: waiting requests are refused, so that clients ask other brokers. */
  public void stop() {
    table.partitions().forEach(this::resign);
  }

  // ---- roles

  /** Sets the current image; {@link #update} follows for each changed partition. */
  public void onImage(ClusterImage changed) {
    begins |= !table.isRegisteredIn(image) && table.isRegisteredIn(changed);
    otherBrokers |= !image.brokers().equals(changed.brokers());
    image = changed;
  }

  /** All partitions have been updated: handles changes that concern all of them. */
  public void onImageApplied() {
    if (begins) {
      table.partitions().forEach(this::update);
    } else if (otherBrokers) {
      // The state of the brokers also decides which followers may be in the ISR.
      table.partitions().stream().filter(each -> !each.hasSingleReplica()).forEach(this::update);
    }
    begins = false;
    otherBrokers = false;
  }

  /** To be called when the partition, or the state of its log, may have changed. */
  public void update(ShardPartition partition) {
    // A write in progress belongs to the current role.
    partition
        .appends()
        .whenNotWriting(
            () -> {
              if (partition.appends().isWriting()) {
                update(partition); // Another write has started meanwhile.
              } else {
                assume(partition);
                syncs.maybeSync(partition);
              }
            });
  }

  private void assume(ShardPartition partition) {
    if (partition.state() == LogState.OFFLINE && !table.isStopping() && table.isRegistered()) {
      setAside.maybeCopyAgain(partition);
    }
    if (!partition.isOpen() || table.isStopping() || !table.isRegistered()) {
      resign(partition);
    } else if (partition.image().leader() == brokerId) {
      following.resign(partition);
      adoptions.lead(partition);
    } else if (partition.image().leader() == PartitionImage.NO_LEADER) {
      resign(partition);
    } else if (partition.state() == LogState.SERVING) {
      leading.resign(partition);
      following.follow(partition);
    } else {
      // A replica that can't write is not in sync, however far it has copied the log.
      resign(partition);
    }
  }

  /** Ends the current role, whether leader or follower. */
  public void resign(ShardPartition partition) {
    leading.resign(partition);
    following.resign(partition);
  }

  /** More of the partition's log is durable. */
  public void onLogChanged(ShardPartition partition) {
    leading.onLogChanged(partition);
    following.onDurable(partition);
  }

  // ---- messages of other brokers

  /**
   * A follower's broker has sent messages.
   *
   * @param brokerEpoch of the process that sent them
   */
  public void onFollowerMessages(int followerId, long brokerEpoch, List<FollowerMessage> messages) {
    for (FollowerMessage message : messages) {
      Optional<ShardPartition> partition = table.partition(message.topicId(), message.partition());
      Optional<LedPartition> led = partition.flatMap(ShardPartition::led);
      if (led.isPresent()) {
        leading.onFollower(partition.get(), led.get(), followerId, brokerEpoch, message);
      } else if (message instanceof Follow) {
        leading.send(followerId, refused(message, partition.isPresent()));
      }
    }
  }

  private static LeaderMessage refused(FollowerMessage message, boolean isKnown) {
    return new LeaderMessage.Refused(
        message.topicId(),
        message.partition(),
        message.leaderEpoch(),
        message.session(),
        isKnown ? ErrorCode.NOT_LEADER_OR_FOLLOWER : ErrorCode.UNKNOWN_TOPIC_ID,
        -1);
  }

  /**
   * A leader's broker has sent messages.
   *
   * @param takenIn called when the next messages may come
   */
  public void onLeaderMessages(int leaderId, List<LeaderMessage> messages, Runnable takenIn) {
    following.onMessages(leaderId, messages, takenIn);
  }

  public void onStream(StreamChanged change) {
    if (change.leading()) {
      following.onStream(change.brokerId(), change.up());
    } else {
      leading.onStream(change.brokerId(), change.up());
    }
  }
}
