package io.gofka.streams.instance;

import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.access.Threads;
import io.gofka.streams.status.DropReader;
import io.gofka.streams.status.DropRecords;
import io.gofka.streams.status.StoredDrops;
import io.gofka.streams.task.Drops;
import io.gofka.streams.topology.Graph;
import io.gofka.streams.topology.OperatorNames;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The instance's side of {@code APP.dropcounts}. The topic is neither written nor read until a task
 * has something to count, and no task waits for the reading.
 */
final class DropTopic {
  private final DropRecords records;
  private final Map<Integer, String> names;
  private final Scope scope;
  private final Threads threads;
  private final Readers readers;
  private Future<StoredDrops> lastReading = Future.succeededFuture();
  private long readingBeganAtMs = Long.MIN_VALUE;

  DropTopic(DropRecords records, Graph graph, Scope scope, ClusterAccess access, Threads threads) {
    this.records = records;
    this.names = OperatorNames.of(graph);
    this.scope = scope;
    this.threads = threads;
    this.readers = new Readers(scope, access);
  }

  /** All that was committed before this time. Tasks that were opened together share a reading. */
  private Future<StoredDrops> readAfter(long atMs) {
    if (readingBeganAtMs > atMs) {
      return lastReading;
    }
    if (!lastReading.isComplete()) {
      return lastReading.compose(tooOld -> readAfter(atMs));
    }
    Promise<StoredDrops> read = Promise.promise();
    lastReading = read.future();
    readingBeganAtMs = scope.now().nowMs();
    readers.readAll(
        records.partition(),
        scope,
        () -> new DropReader(records),
        (reader, record) -> reader.add(record.key(), record.value()),
        reader -> read.complete(reader.drops()));
    return lastReading;
  }

  /**
   * The counts of one opening of a task.
   *
   * <p>So that keys don't pile up, it takes over those of earlier openings: one transaction adds
   * their counts to its own, and deletes them. Their counts are final, since their transactions had
   * ended when this opening got its offsets. If the task has moved on meanwhile, the transaction
   * fails with its offsets.
   */
  final class Writer {
    private final String ofInput;
    private final Scope opened;
    private final long openedAtMs;

    /** {@code null} until there is something to write. */
    private String name;

    private Map<Integer, Drops> written = Map.of();
    private StoredDrops earlier = StoredDrops.NONE;
    private boolean isTakeoverDue;

    /**
     * @param input any input of the task, but the same at each opening
     */
    Writer(TopicPartition input, Scope opened) {
      this.ofInput = input + "/";
      this.opened = opened;
      this.openedAtMs = opened.now().nowMs();
    }

    /** Whether the task should commit even if its batch is empty. */
    boolean isCommitDue() {
      return isTakeoverDue;
    }

    /**
     * The records for the task's next transaction. If that fails, the opening ends.
     *
     * @param sinceOpened up to the end of the batch, by the ids of the nodes
     */
    List<EncodedRecord> recordsFor(Map<Integer, Drops> sinceOpened) {
      if (sinceOpened.equals(written) && !isTakeoverDue) {
        return List.of();
      }
      if (name == null) {
        name = ofInput + threads.randomId();
        opened.when(readAfter(openedAtMs), this::onRead);
      }
      written = sinceOpened;
      Map<String, Drops> all = earlier.totals();
      sinceOpened.forEach((node, drops) -> all.merge(names.get(node), drops, Drops::plus));
      long timestampMs = opened.now().timestampMs();
      List<EncodedRecord> batch = new ArrayList<>(List.of(records.counts(name, all, timestampMs)));
      if (isTakeoverDue) {
        isTakeoverDue = false;
        earlier.openings().forEach(old -> batch.add(records.takenOver(old.name(), timestampMs)));
      }
      return batch;
    }

    private void onRead(StoredDrops stored) {
      earlier = stored.only(opening -> opening.startsWith(ofInput) && !opening.equals(name));
      isTakeoverDue = !earlier.openings().isEmpty();
    }
  }
}
