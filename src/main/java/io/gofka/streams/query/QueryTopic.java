package io.gofka.streams.query;

import io.gofka.client.GofkaException;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.Loggers;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.WireException;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.access.Reading;
import io.gofka.streams.access.Threads;
import io.gofka.streams.query.QueryRecords.Message;
import io.gofka.streams.task.Fetched;
import io.gofka.streams.task.TopicShape;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.slf4j.Logger;

/**
 * {@code APP.queries}, as one instance uses it. A question is in the partition of its state, modulo
 * 16; the answer in a partition that the asker has chosen. Confined to the loop.
 *
 * <p>The first instance that asks another one creates the topic. Until then, those with state only
 * look once a second whether it exists. Reading begins at the end, so that old questions stay
 * unanswered.
 */
final class QueryTopic implements Reading.Listener {
  private static final Logger LOG = Loggers.of(QueryTopic.class);
  private static final int PARTITIONS = 16;
  private static final long LOOK_EVERY_MS = 1000;

  /** Only whole segments are deleted. */
  private static final Map<String, String> SETTINGS =
      Map.of(
          "cleanup.policy", "delete",
          "retention.ms", "600000",
          "segment.ms", "600000",
          "segment.bytes", String.valueOf(64 << 20));

  interface Listener {
    void onMessage(Message message);

    /** {@link #replyTo} has become present. */
    void onReadyToAsk();

    /** The broker refuses to create or read the topic. */
    void onRefused(Throwable cause);
  }

  private final String name;
  private final UUID self;
  private final ClusterAccess cluster;
  private final Threads threads;
  private final Listener listener;
  private final Set<TopicPartition> read = new TreeSet<>();
  private Set<TopicPartition> states = Set.of();
  private Reading reading;

  /** 0 until the topic has been found. */
  private int partitions;

  /** The topic has appeared since the last look, so no question in it is old. */
  private boolean isNew;

  private boolean hasAsked;
  private boolean isBusy;
  private boolean isClosed;
  private boolean hasWarned;
  private Runnable cancelLook = () -> {};

  QueryTopic(String name, UUID self, ClusterAccess cluster, Threads threads, Listener listener) {
    this.name = name;
    this.self = self;
    this.cluster = cluster;
    this.threads = threads;
    this.listener = listener;
  }

  /** Reads the questions about these partitions of state from now on. */
  void serve(Set<TopicPartition> changelogs) {
    states = changelogs;
    maybeUpdate();
  }

  /** The partition for this instance's answers, once it is being read. Begins to read it. */
  OptionalInt replyTo() {
    if (!hasAsked) {
      hasAsked = true;
      maybeUpdate();
    }
    return partitions > 0 && read.contains(partitionOf(self.hashCode()))
        ? OptionalInt.of(partitionOf(self.hashCode()).partition())
        : OptionalInt.empty();
  }

  /**
   * @param partition of a state, or of this topic
   */
  Future<Void> send(int partition, List<? extends Message> messages) {
    if (partitions == 0) {
      return Future.failedFuture(new GofkaException.Unavailable(name + " is gone", null, false));
    }
    int to = partitionOf(partition).partition();
    long timestampMs = threads.now().timestampMs();
    return cluster
        .send(
            messages.stream()
                .map(QueryRecords::encode)
                .map(
                    value ->
                        new EncodedRecord(
                            name, null, value, List.of(), to, Optional.empty(), timestampMs))
                .toList())
        .onFailure(
            cause -> {
              if (!(cause instanceof GofkaException.BadData)) {
                beginAgain();
              }
            });
  }

  private TopicPartition partitionOf(int number) {
    return new TopicPartition(name, Math.floorMod(number, partitions));
  }

  private void maybeUpdate() {
    if (isClosed || isBusy) {
      return;
    }
    cancelLook.run();
    if (partitions > 0) {
      maybeSeek();
    } else if (hasAsked || !states.isEmpty()) {
      await(cluster.describe(List.of(name)).compose(this::onDescribed));
    } else {
      isNew = false;
    }
  }

  /** The step returns whether the next one may follow at once. */
  private void await(Future<Boolean> step) {
    isBusy = true;
    step.onComplete(this::onStepEnded);
  }

  private void onStepEnded(AsyncResult<Boolean> step) {
    isBusy = false;
    if (step.succeeded() && step.result()) {
      maybeUpdate();
      return;
    }
    if (step.failed()) {
      onProblem(step.cause());
    }
    lookLater();
  }

  private void lookLater() {
    cancelLook.run();
    if (!isClosed) {
      cancelLook = threads.later(LOOK_EVERY_MS, this::maybeUpdate);
    }
  }

  private Future<Boolean> onDescribed(Map<String, TopicShape> found) {
    if (found.containsKey(name)) {
      partitions = Math.min(PARTITIONS, found.get(name).partitions());
      return Future.succeededFuture(true);
    }
    isNew = true;
    if (!hasAsked || isClosed) {
      return Future.succeededFuture(false);
    }
    return cluster
        .create(name, PARTITIONS, SETTINGS)
        .map(
            created -> {
              partitions = PARTITIONS;
              return true;
            });
  }

  private void maybeSeek() {
    Set<TopicPartition> wanted = new TreeSet<>();
    states.forEach(state -> wanted.add(partitionOf(state.partition())));
    if (hasAsked) {
      wanted.add(partitionOf(self.hashCode()));
    }
    read.stream().filter(each -> !wanted.contains(each)).forEach(each -> reading.remove(each));
    read.retainAll(wanted);
    wanted.removeAll(read);
    if (!wanted.isEmpty()) {
      await(cluster.ends(wanted).map(this::seek));
    }
  }

  private boolean seek(Map<TopicPartition, ClusterAccess.LogEnds> ends) {
    if (isClosed || partitions == 0) {
      return false;
    }
    if (reading == null) {
      reading = cluster.read(this);
    }
    ends.forEach(
        (partition, end) ->
            reading.seek(partition, isNew ? end.logStartOffset() : end.highWatermark()));
    isNew = false;
    read.addAll(ends.keySet());
    if (hasAsked && ends.containsKey(partitionOf(self.hashCode()))) {
      listener.onReadyToAsk();
    }
    return true;
  }

  /** The topic may have been deleted, and perhaps created again. */
  private void beginAgain() {
    if (!isClosed && partitions > 0) {
      read.forEach(partition -> reading.remove(partition));
      read.clear();
      partitions = 0;
      lookLater();
    }
  }

  private void onProblem(Throwable cause) {
    beginAgain();
    if (!isClosed && !(cause instanceof GofkaException.Unavailable)) {
      warnOnce("Queries between instances need the topic " + name + ": " + cause.getMessage());
      listener.onRefused(cause);
    }
  }

  private void warnOnce(String text) {
    if (!hasWarned) {
      hasWarned = true;
      LOG.warn("{}", text);
    }
  }

  @Override
  public void onFetched(Fetched answer) {
    for (StoredRecord record : answer.records()) {
      try {
        QueryRecords.decode(record.value(), self).ifPresent(listener::onMessage);
      } catch (WireException unreadable) {
        warnOnce(
            "Skipping the record at offset %s of %s, and any more that are no queries: %s"
                .formatted(record.offset(), answer.partition(), unreadable.getMessage()));
      }
    }
  }

  @Override
  public void onFetchFailed(TopicPartition partition) {}

  @Override
  public void onOutOfRange(TopicPartition partition, long offset) {
    beginAgain();
  }

  @Override
  public void onFailure(TopicPartition partition, Throwable cause) {
    onProblem(cause);
  }

  void close() {
    beginAgain();
    isClosed = true;
    cancelLook.run();
  }
}
