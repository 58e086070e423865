package io.gofka.log.shard.tier;

import io.gofka.common.Loggers;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.FindOffsets.Found;
import io.gofka.log.message.FindRemote;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.ReadRemote;
import io.gofka.log.message.ReadRemote.Part;
import io.gofka.log.message.ReadRemote.Result;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bus.Loop;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;

/**
 * Sends a shard's reads and searches in the bucket to {@code RemoteReadsVerticle}.
 *
 * <p>A failure is logged and shown in the partition's status. There, a search counts as a read at
 * its first offset. A failure is ignored if the pointer has changed meanwhile: retention or a newer
 * manifest may have removed the object.
 */
final class ShardRemoteReads {
  private static final Logger LOG = Loggers.of(ShardRemoteReads.class);

  /** A failure is logged once in this time, however many fetches meet it. */
  private static final long LOG_INTERVAL_MS = 600_000;

  private static final int MAX_LOGGED = 1_000;

  private final PartitionTable table;
  private final Loop loop;
  private final Function<TopicIdPartition, Optional<PartitionUploads>> uploads;
  private final Set<String> logged = new HashSet<>();
  private long loggedSinceMs;

  ShardRemoteReads(
      PartitionTable table,
      Loop loop,
      Function<TopicIdPartition, Optional<PartitionUploads>> uploads) {
    this.table = table;
    this.loop = loop;
    this.uploads = uploads;
  }

  void read(ReadRemote request, Consumer<List<Result>> found) {
    Consumer<List<Result>> received =
        results -> {
          List<Result> current = new ArrayList<>(results.size());
          for (int i = 0; i < results.size(); i++) {
            Part part = request.parts().get(i);
            Result result = results.get(i);
            boolean isOutdated =
                result.failure().isPresent()
                    && !report(
                        part.partition(), part.pointer(), part.offset(), result.failure().get());
            if (result.records().isReadable()) {
              uploads.apply(part.partition()).ifPresent(it -> it.onRead(part.offset()));
            }
            current.add(isOutdated ? Result.NOT_YET : result);
          }
          found.accept(current);
        };
    loop.ask(
        LogAddresses.LOG_READ_REMOTE,
        request,
        received,
        failure ->
            received.accept(
                Collections.nCopies(request.parts().size(), Result.failed(failure.toString()))));
  }

  void find(FindRemote asked, Consumer<Optional<Found>> found, Runnable again, Runnable failed) {
    if (hasOnlyEarlierTimes(asked)) {
      found.accept(Optional.empty());
      return;
    }
    loop.ask(
        LogAddresses.LOG_FIND_REMOTE,
        asked,
        result -> {
          uploads.apply(asked.partition()).ifPresent(it -> it.onRead(asked.fromOffset()));
          found.accept(result);
        },
        failure ->
            (report(asked.partition(), asked.pointer(), asked.fromOffset(), failure.getMessage())
                    ? failed
                    : again)
                .run());
  }

  /** The leader's own manifest lets searches for recent times go on without the bucket. */
  private boolean hasOnlyEarlierTimes(FindRemote asked) {
    return uploads
        .apply(asked.partition())
        .flatMap(PartitionUploads::manifest)
        .filter(manifest -> manifest.endOffset() >= asked.endOffset())
        .filter(
            manifest ->
                manifest.from(asked.fromOffset()).stream()
                    .takeWhile(piece -> piece.baseOffset() < asked.endOffset())
                    .allMatch(piece -> piece.maxTimestampMs() < asked.timestampMs()))
        .isPresent();
  }

  /** Reports the failure and returns true, unless the pointer has changed. */
  private boolean report(TopicIdPartition id, TierPointer asked, long offset, String sentence) {
    Optional<TierPointer> current =
        table.partition(id).flatMap(ShardPartition::openLog).flatMap(log -> log.tier().pointer());
    if (!current.equals(Optional.of(asked))) {
      return false;
    }
    uploads.apply(id).ifPresent(it -> it.onReadFailed(offset, sentence));
    if (logged.isEmpty() || loop.nowMs() - loggedSinceMs >= LOG_INTERVAL_MS) {
      logged.clear();
      loggedSinceMs = loop.nowMs();
    }
    if (logged.size() < MAX_LOGGED && logged.add(sentence)) {
      LOG.error("Records of {} can't be read from the bucket. {}", id, sentence);
    }
    return true;
  }

  void readLastMeta(TierPointer pointer, Consumer<PieceMeta> found, Consumer<Throwable> failed) {
    loop.ask(LogAddresses.LOG_READ_LAST_META, pointer, found, failed);
  }

  /** Always calls {@code ended}: with true when a part has records or a failure. */
  void await(ReadRemote asked, Consumer<Boolean> ended) {
    loop.ask(LogAddresses.LOG_AWAIT_REMOTE, asked, ended, failure -> ended.accept(false));
  }
}
