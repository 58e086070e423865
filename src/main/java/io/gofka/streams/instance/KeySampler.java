package io.gofka.streams.instance;

import io.gofka.client.Position;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.access.ClusterAccess.LogEnds;
import io.gofka.streams.task.Fetched;
import io.gofka.streams.task.InputOffset;
import io.gofka.streams.task.KeySample;
import io.gofka.streams.topology.Layout;
import io.gofka.streams.topology.Source;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the {@link KeySample} of an instance when a task asks for it: of each partition, the
 * records before and behind the committed offset, until the partition's share of the sample is
 * full.
 */
final class KeySampler {
  private static final long TOPIC_BYTES = 16 << 20;
  private static final long MIN_PARTITION_BYTES = 128 << 10;

  /** A smaller record counts as this large, which bounds the number of keys. */
  private static final long MIN_RECORD_BYTES = 1 << 10;

  private final Scope scope;
  private final ClusterAccess access;
  private final Layout layout;
  private final Position startAt;
  private final Workers.Lane lane;
  private final Readers readers;
  private final KeySample sample;

  /** Empty while the sample isn't needed. */
  private final Map<TopicPartition, Cursor> cursors = new LinkedHashMap<>();

  private List<StoredRecord> unused = new ArrayList<>();

  /** {@code null} between two updates. */
  private Promise<Void> updated;

  /** The ends that the cursors have to reach; {@code null} while no update waits for them. */
  private Map<TopicPartition, LogEnds> awaited;

  KeySampler(
      Scope scope, ClusterAccess access, Layout layout, Position startAt, Workers.Lane lane) {
    this.scope = scope;
    this.access = access;
    this.layout = layout;
    this.startAt = startAt;
    this.lane = lane;
    this.readers = new Readers(scope, access);
    this.sample = new KeySample(layout);
  }

  KeySample sample() {
    return sample;
  }

  /** Completes after the update that is under way, or else after a new update. */
  Future<Void> update() {
    if (updated != null) {
      return updated.future();
    }
    Promise<Void> begun = Promise.promise();
    updated = begun;
    scope.ask(() -> access.ends(sample.partitions()), this::onEnds);
    return begun.future();
  }

  private void onEnds(Map<TopicPartition, LogEnds> ends) {
    if (!cursors.isEmpty()) {
      await(ends);
      return;
    }
    scope.ask(
        this::beginnings,
        beginnings ->
            scope.ask(
                () -> access.recentOffsets(sample.partitions()),
                committed -> {
                  for (TopicPartition each : sample.partitions()) {
                    long first =
                        Math.max(
                            ends.get(each).logStartOffset(), beginnings.getOrDefault(each, 0L));
                    long next = committed.getOrDefault(each, InputOffset.at(first)).offset();
                    cursors.put(each, new Cursor(each, first, next, ends.get(each)));
                  }
                  await(ends);
                }));
  }

  /** Records before {@code startAt} meet nothing, wherever their keys are. */
  private Future<Map<TopicPartition, Long>> beginnings() {
    List<String> streams =
        layout.topology().sources().stream()
            .filter(Source::mayStartLater)
            .map(Source::topicName)
            .toList();
    List<TopicPartition> later =
        sample.partitions().stream().filter(each -> streams.contains(each.topic())).toList();
    return startAt.equals(Position.earliest()) || later.isEmpty()
        ? Future.succeededFuture(Map.of())
        : access.offsetsAt(startAt, later);
  }

  private void await(Map<TopicPartition, LogEnds> ends) {
    awaited = ends;
    maybeUpdate();
  }

  private void maybeUpdate() {
    if (awaited == null
        || cursors.values().stream()
            .anyMatch(
                cursor -> cursor.position < awaited.get(cursor.partition).lastStableOffset())) {
      return;
    }
    awaited = null;
    List<StoredRecord> records = unused;
    unused = new ArrayList<>();
    Map<TopicPartition, Long> positions = new HashMap<>();
    cursors.forEach((partition, cursor) -> positions.put(partition, cursor.position));
    scope.ask(() -> lane.run(() -> sample.update(records, positions)), this::onUpdated);
  }

  private void onUpdated(boolean isNeeded) {
    if (!isNeeded) {
      cursors.values().forEach(cursor -> cursor.reading.end());
      cursors.clear();
      unused.clear();
    }
    Promise<Void> done = updated;
    updated = null;
    done.complete();
  }

  /** Goes on reading between updates, so that a record's wait is short. */
  private final class Cursor implements Readers.Reader {
    final TopicPartition partition;
    final Scope reading = scope.inner();

    /** {@link Long#MAX_VALUE} when it reads no more. */
    long position;

    private long leftBytes;

    /**
     * @param first where the application has begun, if it is known
     * @param next the offset that the application reads next
     */
    Cursor(TopicPartition partition, long first, long next, LogEnds log) {
      this.partition = partition;
      leftBytes = Math.max(MIN_PARTITION_BYTES, TOPIC_BYTES / layout.partitions(partition.topic()));
      long from = Math.min(next, Math.max(first, next - leftBytes / MIN_RECORD_BYTES / 2));
      position = Math.max(from, log.logStartOffset());
      readers.add(partition, position, this, reading);
    }

    @Override
    public void onFetched(Fetched answer) {
      position = answer.position();
      for (StoredRecord record : answer.records()) {
        unused.add(record);
        leftBytes -= Math.max(MIN_RECORD_BYTES, Fetched.sizeOf(record));
        if (leftBytes <= 0) {
          end();
          break;
        }
      }
      maybeUpdate();
    }

    /** The task of the partition deals with records that are gone. */
    @Override
    public void onOutOfRange(long offset) {
      end();
      maybeUpdate();
    }

    private void end() {
      position = Long.MAX_VALUE;
      reading.end();
    }
  }
}
