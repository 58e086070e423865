package io.gofka.streams.instance;

import io.gofka.client.GofkaException;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.ShellCommand;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.streams.access.ClusterAccess.LogEnds;
import io.gofka.streams.state.Checkpoint;
import io.gofka.streams.task.Fetched;
import io.gofka.streams.task.InputOffset;
import io.gofka.streams.task.TopicKeys;
import io.gofka.streams.task.TopicShape;
import io.gofka.streams.topology.Source;
import io.gofka.streams.topology.StateSpec;
import io.gofka.streams.topology.TaskId;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Notices that compaction has removed tombstones of an input table before a task read them.
 *
 * <p>That is possible if the task was behind for long, and unread offsets have no record. But such
 * offsets usually held replaced rows or transaction markers. So the partition is then read in full,
 * and only a stored row whose key is gone from it stops the instance. Once the log start offset has
 * moved, a key can be gone without a tombstone, and nothing is checked.
 */
final class MissedTombstones {
  private final TaskId id;
  private final TopicPartition partition;
  private final Source<?, ?> source;
  private final TopicShape shape;
  private final Scope scope;
  private final Parts parts;
  private final Promise<Void> checked = Promise.promise();
  private int unfinishedAnswers;

  MissedTombstones(TaskId id, TopicPartition partition, Scope scope, Parts parts) {
    this.id = id;
    this.partition = partition;
    this.source = parts.topics().layout().inputs(id).get(partition);
    this.shape = parts.topics().shape(partition.topic()).orElseThrow();
    this.scope = scope;
    this.parts = parts;
  }

  /** A topic whose policy is unknown may be compacted. */
  private boolean isCompactedTable() {
    return !source.isInternal()
        && source.kind() != Source.Kind.STREAM
        && (shape.compacts() || !shape.deletesOld());
  }

  private static boolean hasGap(long from, Fetched answer) {
    return answer.position() - from > answer.records().size();
  }

  /**
   * For a running task, which must be opened again at the first answer that matches.
   *
   * @param offset where the task begins to read
   */
  Predicate<Fetched> watchFrom(long offset) {
    if (!isCompactedTable()) {
      return answer -> false;
    }
    return new Predicate<>() {
      private Checkpoint read = new Checkpoint(Uuids.ZERO, offset, scope.now().timestampMs());
      private boolean hasReachedEnd;

      @Override
      public boolean test(Fetched answer) {
        long keptMs = Checkpoints.whileReading(Checkpoints.tombstonesKeptMs(shape), hasReachedEnd);
        boolean isSuspect =
            hasGap(read.offset(), answer)
                && Checkpoints.isTooOld(read, keptMs, answer.asked().timestampMs());
        read = Checkpoints.after(read, answer);
        hasReachedEnd |= answer.position() >= answer.lastStableOffset();
        return isSuspect;
      }
    };
  }

  /**
   * For a task whose state is restored. The input's time stands in for the moment when the task was
   * last up to date, since an unread tombstone was written after the records that were read.
   *
   * @return fails if the table has rows that were deleted
   */
  Future<Void> check(InputOffset at, LogEnds log) {
    if (!isCompactedTable()
        || log.logStartOffset() > 0
        || at.offset() >= log.lastStableOffset()
        || !at.hasTime()
        || scope.now().timestampMs() - at.timeMs() <= Checkpoints.tombstonesKeptMs(shape) / 2) {
      return Future.succeededFuture();
    }
    Scope reading = scope.inner();
    long[] position = {at.offset()};
    read(
        at.offset(),
        reading,
        answer -> {
          if (hasGap(position[0], answer)) {
            reading.end();
            readKeys(new TopicKeys(source, log.highWatermark()));
          } else if (answer.position() >= log.lastStableOffset()) {
            reading.end();
            checked.complete();
          }
          position[0] = answer.position();
        });
    return checked.future();
  }

  /** Up to the end of that moment, since compaction may replace a key's record by a new record. */
  private void readKeys(TopicKeys keys) {
    Scope reading = scope.inner();
    read(
        0,
        reading,
        answer -> {
          List<StoredRecord> records = answer.records();
          unfinishedAnswers++;
          parts.inputs().pauseIf(true, partition);
          if (answer.position() >= answer.lastStableOffset()) {
            reading.end();
          }
          scope.ask(
              () -> parts.workers().laneOf(id).run(Executors.callable(() -> keys.add(records))),
              added -> {
                if (--unfinishedAnswers > 0 || checked.future().isComplete()) {
                  return;
                }
                if (reading.hasEnded()) {
                  compare(keys);
                } else {
                  parts.inputs().pauseIf(false, partition);
                }
              });
        });
  }

  private void read(long offset, Scope reading, Consumer<Fetched> next) {
    Readers.Reader reader =
        new Readers.Reader() {
          @Override
          public void onFetched(Fetched answer) {
            next.accept(answer);
          }

          // Records have been deleted by other means, so a missing key proves nothing.
          @Override
          public void onOutOfRange(long at) {
            reading.end();
            checked.complete();
          }
        };
    parts.inputs().add(partition, offset, reader, reading);
  }

  private void compare(TopicKeys keys) {
    StateSpec table =
        parts.topics().layout().changelogs(id).values().stream()
            .filter(state -> state.name().equals(source.name()))
            .findFirst()
            .orElseThrow();
    var changelog = new TopicPartition(table.changelog(), id.partition());
    scope.ask(
        () ->
            parts
                .workers()
                .laneOf(id)
                .run(() -> keys.missingOf(parts.states().store().state(changelog), table.format())),
        missing -> {
          if (missing.rows() == 0) {
            checked.complete();
          } else {
            checked.fail(refusal(missing, changelog));
          }
        });
  }

  private GofkaException refusal(TopicKeys.Missing missing, TopicPartition changelog) {
    return new GofkaException.Refused(
        "Compaction has removed tombstones from %s before %s read them, so the table still has deleted rows: %s in all, with keys such as %s. To keep the state, write a tombstone to %1$s again for each key that is only in %s. Or compute everything again after: %s. To prevent this, raise the topic's delete.retention.ms above the longest downtime"
            .formatted(
                partition,
                parts.topics().layout().topology().name(),
                missing.rows(),
                missing.examples(),
                changelog,
                ShellCommand.of(
                    "gofka streams reset %s", parts.topics().layout().topology().name())),
        null);
  }
}
