package io.gofka.client.queue;

import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.NodeConnections;
import io.gofka.client.connection.Remedy;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.fetch.FetchSettings;
import io.gofka.client.fetch.OldFormats;
import io.gofka.client.group.GroupSettings;
import io.gofka.client.group.Membership;
import io.gofka.client.group.SubscribedTopics;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.PartitionId;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.common.WarningInterval;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;

/**
 * What the consumer of a queue needs of the cluster: membership, the leaders of its partitions, and
 * a connection to each of them. Confined to the client's event loop.
 */
public final class QueueClient {
  private static final Logger LOG = Loggers.of(QueueClient.class);

  /** How often topics and leaders are asked for. */
  private static final int LOOK_MS = 5_000;

  /** The same while a topic or a leader is missing. */
  private static final int SHORT_LOOK_MS = 250;

  private static final long WARN_EVERY_MS = 60_000;

  /** Called on the client's event loop. */
  public interface Listener {
    /**
     * @param byLeader those of the assigned partitions that have a leader now
     */
    void onPartitions(Set<TopicPartition> assigned, Map<Integer, Set<TopicIdPartition>> byLeader);

    /** Trying again wouldn't help. */
    void onFailed(Throwable cause);
  }

  private final Cluster cluster;
  private final String group;
  private final Listener listener;
  private final SubscribedTopics topics;
  private final ShareMember member;
  private final ShareMessages messages;

  /** One for each broker, since closing it is what ends a session there. */
  private final Map<Integer, NodeConnections> connections = new HashMap<>();

  /** Of every topic that was ever assigned: a session may still answer for a deleted one. */
  private final Map<UUID, String> names = new HashMap<>();

  private final WarningInterval warnings = new WarningInterval(WARN_EVERY_MS);
  private Set<PartitionId> assigned = Set.of();
  private Future<?> looking = Future.succeededFuture();
  private long timer = -1;
  private boolean isIncomplete;
  private boolean isClosed;

  public QueueClient(
      Cluster cluster,
      Membership membership,
      GroupSettings groups,
      FetchSettings fetching,
      Listener listener) {
    String memberId = Uuids.toBase64(Uuids.random()); // Kafka 4.1 takes no other form.
    this.cluster = cluster;
    this.group = membership.group();
    this.listener = listener;
    this.topics = new SubscribedTopics(cluster, membership.subscription());
    this.member =
        new ShareMember(cluster, membership, memberId, groups, this::onAssignment, this::fail);
    this.messages = new ShareMessages(group, memberId, fetching);
  }

  /** Joins, now or as soon as the group can be reached. */
  public void join() {
    look();
  }

  // ---- topics and leaders

  private void look() {
    if (isClosed || !looking.isComplete()) {
      return;
    }
    cluster.loop().vertx().cancelTimer(timer);
    looking =
        topics
            .find()
            .compose(
                found -> {
                  member.subscribe(found);
                  return refreshAssigned();
                });
    looking.onComplete(this::onLooked);
  }

  private Future<?> refreshAssigned() {
    Set<String> wanted = new TreeSet<>();
    for (PartitionId each : assigned) {
      Optional.ofNullable(topics.namesById().get(each.topicId())).ifPresent(wanted::add);
    }
    return Future.join(wanted.stream().map(cluster::refresh).toList()).otherwiseEmpty();
  }

  private void onLooked(AsyncResult<?> result) {
    if (isClosed) {
      return;
    }
    if (result.failed() && !isTemporary(result.cause())) {
      fail(result.cause());
      return;
    }
    tellPartitions();
    boolean isMissing = result.failed() || isIncomplete;
    int pauseMs = isMissing ? SHORT_LOOK_MS : topics.isMissing() ? 4 * SHORT_LOOK_MS : LOOK_MS;
    timer = cluster.loop().vertx().setTimer(pauseMs, due -> look());
  }

  private static boolean isTemporary(Throwable cause) {
    return cause instanceof ApiException refused
        ? Remedy.isTemporary(refused.errorCode())
        : !QueueRefusals.isFinal(cause);
  }

  private void onAssignment(Set<PartitionId> partitions) {
    assigned = partitions;
    tellPartitions();
    if (isIncomplete) {
      look();
    }
  }

  private void tellPartitions() {
    Set<TopicPartition> all = new TreeSet<>();
    Map<Integer, Set<TopicIdPartition>> byLeader = new TreeMap<>();
    isIncomplete = false;
    for (PartitionId each : assigned) {
      String name = topics.namesById().get(each.topicId());
      if (name == null) {
        isIncomplete = true;
        continue;
      }
      names.put(each.topicId(), name);
      TopicPartition partition = new TopicPartition(name, each.partition());
      all.add(partition);
      Optional<PartitionLayout> led =
          cluster.partition(partition).filter(PartitionLayout::hasLeader);
      isIncomplete |= led.isEmpty();
      led.ifPresent(
          layout ->
              byLeader
                  .computeIfAbsent(layout.leaderId(), id -> new LinkedHashSet<>())
                  .add(new TopicIdPartition(each.topicId(), name, each.partition())));
    }
    listener.onPartitions(all, byLeader);
  }

  // ---- share sessions

  /** Fails when the session has ended by that. */
  public Future<ShareAnswer> send(ShareRequest request) {
    NodeConnections connection =
        connections.computeIfAbsent(request.nodeId(), id -> cluster.connections());
    return (request.fetches() ? fetch(connection, request) : acknowledge(connection, request))
        .onSuccess(answer -> answer.fetchErrors().forEach(this::onPartitionError))
        .onFailure(
            cause -> {
              connection.close(); // The broker releases the session's records then.
              onError("broker " + request.nodeId(), cause);
            });
  }

  private Future<ShareAnswer> fetch(NodeConnections connection, ShareRequest request) {
    return connection
        .send(request.nodeId(), messages.fetch(request))
        .compose(response -> OldFormats.converted(connection.loop(), response))
        .map(response -> ShareMessages.answer(response, names));
  }

  private Future<ShareAnswer> acknowledge(NodeConnections connection, ShareRequest request) {
    AtomicReference<ErrorCode> unanswered = new AtomicReference<>(ErrorCode.UNKNOWN_SERVER_ERROR);
    return connection
        .send(
            request.nodeId(),
            messages.acknowledge(request, () -> unanswered.set(ErrorCode.UNSUPPORTED_VERSION)))
        .map(response -> ShareMessages.answer(request, response, names, unanswered.get()));
  }

  private void onPartitionError(TopicIdPartition partition, ErrorCode error) {
    String name = partition.topic() + "-" + partition.partition();
    onError(name, new ApiException(error, name + " can't be read: " + error));
  }

  private void onError(String source, Throwable cause) {
    if (isClosed) {
      return;
    }
    if (QueueRefusals.isFinal(cause)) {
      fail(cause);
      return;
    }
    if (warnings.tryBegin(Clock.SYSTEM.nowMs())) {
      LOG.warn("queue {}: no records from {} now: {}", group, source, cause.getMessage());
    }
    look();
  }

  private void fail(Throwable cause) {
    listener.onFailed(QueueRefusals.explain(group, cause));
  }

  /** Leaves the group. Sessions that are still open end with their connections. */
  public Future<Void> close() {
    isClosed = true;
    cluster.loop().vertx().cancelTimer(timer);
    List<Future<Void>> closing = new ArrayList<>();
    closing.add(member.leave());
    List.copyOf(connections.values()).forEach(connection -> closing.add(connection.close()));
    return Future.join(closing).mapEmpty();
  }
}
