package io.gofka.coordinator.share.partition;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.share.partition.message.AcquireRecords;
import io.gofka.coordinator.share.partition.message.MeasureShares.Stopped;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The share partitions of one group on this broker, with its settings and its open requests. */
final class ShareGroupShell {
  /** More than a group can have; forgetting them only costs a check of the state. */
  private static final int MAX_KNOWN_MEMBERS = 2_000;

  private final BrokerShell broker;
  private final String id;
  private final Map<TopicIdPartition, SharePartitionShell> partitions = new LinkedHashMap<>();
  private final Set<AcquireShell> requests = new LinkedHashSet<>();
  private final Set<String> knownMembers = new HashSet<>();
  private ShareRules rules;

  ShareGroupShell(BrokerShell broker, String id) {
    this.broker = broker;
    this.id = id;
    this.rules = broker.rules(id);
  }

  String id() {
    return id;
  }

  ShareRules rules() {
    return rules;
  }

  /**
   * The share partition, which is made if it isn't there.
   *
   * @throws ApiException when this broker doesn't lead the partition, or has too many
   */
  SharePartitionShell partition(TopicIdPartition partition) {
    SharePartitionShell known = partitions.get(partition);
    if (known == null) {
      known = new SharePartitionShell(broker, this, partition, broker.leaderEpoch(partition));
      broker.addSharePartition();
      partitions.put(partition, known);
    }
    return known;
  }

  /**
   * The share partition, if its state is in memory.
   *
   * @throws ApiException when this broker doesn't lead the partition
   */
  Optional<LoadedPartitionShell> loaded(TopicIdPartition partition) {
    broker.leaderEpoch(partition);
    return Optional.ofNullable(partitions.get(partition)).flatMap(SharePartitionShell::loaded);
  }

  void forget(SharePartitionShell partition) {
    if (partitions.remove(partition.partition(), partition)) {
      broker.removeSharePartition();
    }
  }

  /** Offsets are only reset while a group is empty, so a new member is the sign to check. */
  Future<AcquireRecords.Reply> start(AcquireShell request) {
    if (knownMembers.size() >= MAX_KNOWN_MEMBERS) {
      knownMembers.clear();
    }
    if (knownMembers.add(request.memberId())) {
      forLoaded(partition -> partition.checkStateIfOlder(0));
    }
    requests.add(request);
    return request.start().andThen(done -> requests.remove(request));
  }

  void release(String memberId) {
    knownMembers.remove(memberId);
    requests.stream()
        .filter(request -> request.memberId().equals(memberId))
        .toList()
        .forEach(AcquireShell::cancel);
    forLoaded(partition -> partition.change(core -> core.release(memberId, broker.lockTimeMs())));
  }

  void onConfigsChanged() {
    ShareRules changed = broker.rules(id);
    if (!changed.equals(rules)) {
      rules = changed;
      forLoaded(partition -> partition.onRules(changed));
    }
  }

  /** Drops the partitions of these topics that have another leader or leader epoch now. */
  void onTopicsChanged(Set<UUID> topicIds) {
    for (SharePartitionShell one : List.copyOf(partitions.values())) {
      try {
        if (topicIds.contains(one.partition().topicId())
            && broker.leaderEpoch(one.partition()) != one.leaderEpoch()) {
          one.drop(new ApiException(ErrorCode.NOT_LEADER_OR_FOLLOWER, "a new leader epoch began"));
        }
      } catch (ApiException notLed) {
        one.drop(notLed);
      }
    }
  }

  long waitingDeadLetters() {
    long waiting = 0;
    for (SharePartitionShell partition : partitions.values()) {
      waiting += partition.loaded().map(state -> state.core().waitingDeadLetters()).orElse(0L);
    }
    return waiting;
  }

  List<Stopped> stopped() {
    return partitions.values().stream()
        .flatMap(one -> one.loaded().flatMap(LoadedPartitionShell::stopped).stream())
        .map(at -> new Stopped(id, at))
        .toList();
  }

  void onTimeSkipped() {
    forLoaded(LoadedPartitionShell::onTime);
  }

  /**
   * A partition stays in memory after a backoff, or members that come seldom and briefly would
   * never get the record. Only a write tells such a partition that its group has been deleted.
   */
  void checkKeptStates(long ageMs) {
    forLoaded(
        partition -> {
          if (partition.core().hasEndedBackoff()) {
            partition.checkStateIfOlder(ageMs);
          }
        });
  }

  /** Drops the partitions that match. */
  void drop(Predicate<SharePartitionShell> which, String why) {
    for (SharePartitionShell one : partitions.values().stream().filter(which).toList()) {
      one.drop(new ApiException(ErrorCode.NOT_LEADER_OR_FOLLOWER, why));
    }
  }

  boolean isEmpty() {
    return partitions.isEmpty() && requests.isEmpty();
  }

  private void forLoaded(Consumer<LoadedPartitionShell> action) {
    List.copyOf(partitions.values()).forEach(partition -> partition.loaded().ifPresent(action));
  }
}
