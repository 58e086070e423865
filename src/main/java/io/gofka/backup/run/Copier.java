package io.gofka.backup.run;

import io.gofka.backup.format.Piece;
import io.gofka.backup.format.SavedTopic;
import io.gofka.backup.store.Storage;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.mirror.copy.MirrorFetcher;
import io.gofka.mirror.copy.PendingStep;
import io.gofka.mirror.copy.SourceSteps;
import io.gofka.protocol.record.RecordBatch;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Fetches the batches of topics and stores them in packs. A pack has all partitions of its topic,
 * so a round writes one object for each topic with new records, and one more for each 8 MiB.
 * Confined to the source's event loop.
 */
final class Copier {
  private static final long PACK_BYTES = 8 << 20;

  /** Above it, the topics with the most unpacked bytes get a pack. */
  private static final long MAX_UNPACKED_BYTES = 24 << 20;

  /** Nothing is fetched while the packs that are being stored have more. */
  private static final long MAX_STORING_BYTES = 24 << 20;

  /** When no partition has got further for so long, the remaining partitions are given up. */
  private static final long MAX_STALL_MS = 60_000;

  private final BackupSource source;
  private final Storage storage;
  private final MirrorImage selection;
  private final RandomGenerator random;
  private final SourceSteps steps;

  private List<TopicCopy> topics = List.of();
  private Runnable onTick = () -> {};

  /** Null between two calls of {@link #copy}, so that the round may read the topics. */
  private Promise<Void> running;

  private long untilMs;
  private long storingBytes;
  private long progress;
  private long progressAtMs;
  private boolean isScheduled;
  private boolean storesPacks = true;
  private boolean isReading;

  /** Null until a pack can't be stored or read. */
  private Throwable failure;

  Copier(BackupSource source, Storage storage, MirrorImage selection, RandomGenerator random) {
    this.source = source;
    this.storage = storage;
    this.selection = selection;
    this.random = random;
    this.steps = new SourceSteps(source.openLogs(), source, this::schedule);
  }

  /**
   * Copies until all partitions have ended, or the time has come. Batches that fill no pack stay in
   * the topics, so that a later pass adds to the same pack.
   */
  Future<Void> copy(List<TopicCopy> wanted, long deadlineMs, Runnable eachTick) {
    topics = wanted;
    untilMs = deadlineMs;
    onTick = eachTick;
    progressAtMs = source.nowMs();
    Promise<Void> promise = Promise.promise();
    running = promise;
    tick(promise);
    return promise.future();
  }

  /** Begins no pack, for whose upload the caller would have to wait. */
  Future<Void> copyBriefly(List<TopicCopy> wanted, long deadlineMs) {
    storesPacks = false;
    return copy(wanted, deadlineMs, () -> {}).andThen(ended -> storesPacks = true);
  }

  /** Completes when all batches that the topics have taken are stored. */
  Future<Void> storeAll(List<TopicCopy> all) {
    all.forEach(this::store);
    return copy(all, Long.MIN_VALUE, () -> {});
  }

  private void tick(Promise<Void> of) {
    if (!of.future().isComplete()) {
      source.pause(MirrorFetcher.TICK_MS).onComplete(paused -> tick(of), of::tryFail);
      proceed(true);
    }
  }

  /** The answers about many topics arrive one by one, and each pass looks at all partitions. */
  private void schedule() {
    if (!isScheduled && running != null) {
      isScheduled = true;
      source
          .pause(1)
          .onComplete(
              paused -> {
                isScheduled = false;
                proceed(false);
              });
    }
  }

  private void proceed(boolean isTick) {
    if (running == null) {
      return;
    }
    try {
      if (hasWork()) {
        fetch(isTick);
      }
      if (!hasWork()) {
        maybeFinish();
      }
    } catch (RuntimeException bug) {
      failure = bug;
    }
  }

  private boolean hasWork() {
    return failure == null
        && source.nowMs() < untilMs
        && !topics.stream().allMatch(TopicCopy::hasEnded);
  }

  private void maybeFinish() {
    if (storingBytes == 0 && !isReading) {
      Promise<Void> finished = running;
      running = null;
      finished.complete(null, failure);
    }
  }

  private void fetch(boolean isTick) {
    List<PendingStep> due = new ArrayList<>();
    long reached = 0;
    for (TopicCopy topic : topics) {
      for (PartitionCopy partition : topic.partitions()) {
        partition.next().ifPresent(due::add);
        reached += partition.copiedBytes() + (partition.hasEnded() ? 1 : 0);
      }
    }
    if (reached != progress || storingBytes > 0 || isReading) {
      progress = reached;
      progressAtMs = source.nowMs();
    } else if (source.nowMs() - progressAtMs > MAX_STALL_MS) {
      topics.forEach(topic -> topic.partitions().forEach(PartitionCopy::giveUp));
    }
    if (storesPacks) {
      storeFullPacks();
    }
    steps.carryOut(due, selection);
    // A partition that waits for its last batch holds its answer, so no further answer may come.
    Optional<TopicCopy> waiting = topics.stream().filter(TopicCopy::needsLastBatch).findFirst();
    if (waiting.isPresent()) {
      maybeReadLastBatches(waiting.get());
    } else if (storingBytes <= MAX_STORING_BYTES) {
      steps.maybeFetch(selection, isTick);
    }
    if (isTick) {
      onTick.run();
    }
  }

  /** The last pack may be on its way to the storage. */
  private void maybeReadLastBatches(TopicCopy topic) {
    if (isReading || storingBytes > 0) {
      return;
    }
    List<PartitionCopy> all = topic.partitions();
    List<Integer> waiting =
        IntStream.range(0, all.size()).filter(i -> all.get(i).needsLastBatch()).boxed().toList();
    SavedTopic saved = topic.saved();
    Map<Integer, RecordBatch> found = new ConcurrentHashMap<>();
    isReading = true;
    source
        .offload(() -> found.putAll(LastBatches.read(storage, saved, waiting)))
        .map(
            read -> {
              waiting.forEach(i -> all.get(i).onLastBatch(Optional.ofNullable(found.get(i))));
              return null;
            })
        .onComplete(
            read -> {
              isReading = false;
              failure = read.failed() ? read.cause() : failure;
              schedule();
            });
  }

  private void storeFullPacks() {
    topics.stream().filter(topic -> topic.unpackedBytes() >= PACK_BYTES).forEach(this::store);
    long excessBytes =
        topics.stream().mapToLong(TopicCopy::unpackedBytes).sum() - MAX_UNPACKED_BYTES;
    if (excessBytes > 0) {
      List<TopicCopy> bySize = new ArrayList<>(topics);
      bySize.sort(Comparator.comparingLong(TopicCopy::unpackedBytes).reversed());
      for (int i = 0; excessBytes > 0; i++) {
        excessBytes -= bySize.get(i).unpackedBytes();
        store(bySize.get(i));
      }
    }
  }

  private void store(TopicCopy topic) {
    if (topic.unpackedBytes() == 0) {
      return;
    }
    TopicCopy.Pack pack = topic.pack(random.nextLong());
    storingBytes += pack.sizeBytes();
    source
        .offload(() -> storage.put(pack.name().key(), Piece.pack(pack.name(), pack.pieces())))
        .onComplete(
            stored -> {
              storingBytes -= pack.sizeBytes();
              failure = stored.failed() ? stored.cause() : failure;
              schedule();
            });
  }

  Future<Void> close() {
    return steps.close();
  }
}
