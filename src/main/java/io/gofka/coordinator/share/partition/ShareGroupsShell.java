package io.gofka.coordinator.share.partition;

import io.gofka.coordinator.share.partition.message.AcknowledgeRecords;
import io.gofka.coordinator.share.partition.message.AcquireRecords;
import io.gofka.coordinator.share.partition.message.MeasureShares;
import io.gofka.coordinator.share.partition.message.ReleaseRecords;
import io.gofka.metadata.image.ImageChange;
import io.gofka.platform.config.ConfigResource;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** The share groups of one {@link SharePartitionsVerticle}: takes requests and events to them. */
final class ShareGroupsShell {
  /** A share partition that nobody has asked for in this time is dropped from memory. */
  static final long IDLE_MS = 300_000;

  private static final long IDLE_CHECK_MS = 60_000;

  private final BrokerShell broker;
  private final Map<String, ShareGroupShell> groups = new LinkedHashMap<>();
  private final Map<Long, AcquireShell> requests = new HashMap<>();
  private long idleTimer = BrokerShell.NO_TIMER;

  ShareGroupsShell(BrokerShell broker) {
    this.broker = broker;
  }

  // ---- requests

  Future<AcquireRecords.Reply> acquire(AcquireRecords message) {
    ShareGroupShell group = group(message.member().groupId());
    AcquireShell request = new AcquireShell(broker, group, message);
    requests.put(message.acquireId(), request);
    return group
        .start(request)
        .andThen(
            done -> {
              requests.remove(message.acquireId(), request);
              maybeForget(group);
            });
  }

  Future<Void> endWait(AcquireRecords.EndWait message) {
    Optional.ofNullable(requests.get(message.acquireId())).ifPresent(AcquireShell::cancel);
    return Future.succeededFuture();
  }

  Future<AcknowledgeRecords.Reply> acknowledge(AcknowledgeRecords message) {
    ShareGroupShell group = group(message.member().groupId());
    var applied = new AcknowledgeShell(group, message.member().memberId(), message.partitions());
    maybeForget(group);
    return applied
        .commit()
        .map(results -> new AcknowledgeRecords.Reply(results, group.rules().lockDurationMs()));
  }

  Future<Void> release(ReleaseRecords message) {
    Optional.ofNullable(groups.get(message.member().groupId()))
        .ifPresent(group -> group.release(message.member().memberId()));
    return Future.succeededFuture();
  }

  MeasureShares.Measures measure() {
    Map<String, Long> waiting = new HashMap<>();
    groups.forEach((id, group) -> waiting.put(id, group.waitingDeadLetters()));
    waiting.values().removeIf(count -> count == 0);
    var stopped = groups.values().stream().flatMap(group -> group.stopped().stream()).toList();
    return new MeasureShares.Measures(broker.counts().all(), waiting, stopped);
  }

  private ShareGroupShell group(String id) {
    if (idleTimer == BrokerShell.NO_TIMER) {
      idleTimer = broker.after(IDLE_CHECK_MS, this::onIdleCheck);
    }
    return groups.computeIfAbsent(id, missing -> new ShareGroupShell(broker, id));
  }

  private void maybeForget(ShareGroupShell group) {
    if (group.isEmpty()) {
      groups.remove(group.id(), group);
    }
  }

  // ---- events

  void onMetadataChanged(ImageChange change) {
    broker.onImage(change.image());
    Set<UUID> topicIds = new HashSet<>();
    change.changedTopics().forEach(topic -> topicIds.add(topic.id()));
    change.deletedTopics().forEach(topic -> topicIds.add(topic.id()));
    if (!topicIds.isEmpty()) {
      allGroups().forEach(group -> group.onTopicsChanged(topicIds));
    }
    boolean ofBrokers =
        change.changedConfigs().contains(ConfigResource.ALL_BROKERS)
            || change.changedConfigs().contains(ConfigResource.broker(broker.id()));
    for (ShareGroupShell group : allGroups()) {
      if (ofBrokers || change.changedConfigs().contains(ConfigResource.group(group.id()))) {
        group.onConfigsChanged();
      }
    }
  }

  void onTimeSkipped(long byMs) {
    broker.onTimeSkipped(byMs);
    dropIdle();
    allGroups().forEach(ShareGroupShell::onTimeSkipped);
  }

  /** Answers all who wait. */
  void close() {
    broker.cancel(idleTimer);
    allGroups().forEach(group -> group.drop(partition -> true, "this broker is stopping"));
  }

  private void onIdleCheck() {
    dropIdle();
    idleTimer =
        groups.isEmpty() ? BrokerShell.NO_TIMER : broker.after(IDLE_CHECK_MS, this::onIdleCheck);
  }

  private void dropIdle() {
    for (ShareGroupShell group : allGroups()) {
      group.checkKeptStates(IDLE_MS);
      group.drop(partition -> partition.isIdleFor(IDLE_MS), "the share partition was idle");
      maybeForget(group);
    }
  }

  private List<ShareGroupShell> allGroups() {
    return List.copyOf(groups.values());
  }
}
