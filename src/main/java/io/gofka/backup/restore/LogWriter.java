package io.gofka.backup.restore;

import io.gofka.backup.BackupException;
import io.gofka.backup.BackupException.Kind;
import io.gofka.backup.Progress;
import io.gofka.backup.format.Piece;
import io.gofka.backup.format.SavedPartition;
import io.gofka.backup.format.SavedTopic;
import io.gofka.backup.store.ChainReader;
import io.gofka.common.Counts;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.protocol.message.WriteRestoreRequest.RestoreWrite;
import io.gofka.protocol.message.WriteRestoreResponse.RestoredLog;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Brings the logs of a restore to what a point has. It collects pieces of any topics, and sends
 * them together. After an error, it asks where the log ends and continues there.
 */
final class LogWriter {
  private static final long WINDOW_BYTES = 8 << 20;
  private static final int MAX_WRITES_AT_ONCE = 2_000;

  /** A partition and the pieces that wait for it. */
  private static final class Log {
    private final TopicIdPartition id;
    private final SavedPartition saved;
    private final List<Piece> pieces = new ArrayList<>();

    /** The leader's last answer. */
    private RestoredLog state = new RestoredLog().errorCode(ErrorCode.LEADER_NOT_AVAILABLE.code());

    Log(TopicIdPartition id, SavedPartition saved) {
      this.id = id;
      this.saved = saved;
    }

    boolean isKnown() {
      return state.errorCode() == ErrorCode.NONE.code();
    }

    RestoreWrite question() {
      return new RestoreWrite()
          .topicId(id.topicId())
          .partition(id.partition())
          .logEndOffset(state.logEndOffset())
          .batches(Unpooled.EMPTY_BUFFER);
    }

    /** Empty when the log has all waiting pieces. */
    Optional<RestoreWrite> nextAppend() {
      long end = state.logEndOffset();
      long wanted = Math.max(end, saved.startOffset());
      pieces.removeIf(piece -> piece.endOffset() <= wanted);
      if (pieces.isEmpty()) {
        return Optional.empty();
      }
      Piece first = pieces.get(0);
      RecordBatch batch =
          first.batches().stream().filter(it -> it.nextOffset() > wanted).findFirst().orElseThrow();
      if (first.fromOffset() > wanted) {
        throw lost();
      }
      long start = Math.min(saved.startOffset(), batch.baseOffset());
      if (start > end) {
        return Optional.of(question().logStartOffset(start));
      }
      ByteBuf[] parts = pieces.stream().map(Piece::records).toArray(ByteBuf[]::new);
      parts[0] = parts[0].slice(batch.start(), parts[0].writerIndex() - batch.start());
      return Optional.of(question().batches(Unpooled.copiedBuffer(parts)));
    }

    /** Empty when the log is whole and committed. */
    Optional<RestoreWrite> nextCheck() {
      long end = state.logEndOffset();
      if (end != saved.endOffset()
          && (end > saved.endOffset() || saved.startOffset() < saved.endOffset())) {
        throw lost();
      }
      if (state.logStartOffset() < saved.startOffset()) {
        return Optional.of(question().logStartOffset(saved.startOffset()));
      }
      return state.highWatermark() < end ? Optional.of(question()) : Optional.empty();
    }

    private BackupException lost() {
      return new BackupException(
          Kind.UNFINISHED,
          "%s ends at offset %s, which is not where the restore has left it."
              .formatted(id.topicPartition(), state.logEndOffset()));
    }
  }

  private final RestoreTarget target;
  private final String restore;
  private final Progress progress;
  private final Map<TopicIdPartition, Log> logs = new LinkedHashMap<>();
  private final Set<Log> waiting = new LinkedHashSet<>();
  private long waitingBytes;
  private long writtenBytes;

  LogWriter(RestoreTarget target, String restore, Progress progress) {
    this.target = target;
    this.restore = restore;
    this.progress = progress;
  }

  /**
   * @param topics by their ids in this cluster
   */
  void write(Map<UUID, RestorePlan.Topic> topics, ChainReader chains) {
    topics.forEach(
        (id, topic) -> {
          for (int index = 0; index < topic.saved().partitions().size(); index++) {
            var partition = new TopicIdPartition(id, topic.name(), index);
            logs.put(partition, new Log(partition, topic.saved().partitions().get(index)));
          }
        });
    send(logs.values(), log -> Optional.empty());
    topics.forEach(
        (id, topic) ->
            chains.read(
                missing(id, topic),
                piece -> add(new TopicIdPartition(id, topic.name(), piece.partition()), piece)));
    flush();
    // A log may have lost records since its last answer.
    logs.values().forEach(log -> log.state.errorCode(ErrorCode.LEADER_NOT_AVAILABLE.code()));
    send(logs.values(), Log::nextCheck);
  }

  /** The topic without the records that an earlier command has restored. */
  private SavedTopic missing(UUID id, RestorePlan.Topic topic) {
    SavedTopic all = topic.saved();
    List<SavedPartition> rest =
        IntStream.range(0, all.partitions().size())
            .mapToObj(index -> logs.get(new TopicIdPartition(id, topic.name(), index)))
            .map(log -> log.saved.from(log.state.logEndOffset()))
            .toList();
    return new SavedTopic(
        all.name(), all.id(), all.replicas(), all.problem(), all.settings(), all.chain(), rest);
  }

  private void add(TopicIdPartition partition, Piece piece) {
    Log log = logs.get(partition);
    // A slice would keep the whole pack in memory.
    log.pieces.add(
        new Piece(piece.partition(), piece.fromOffset(), Unpooled.copiedBuffer(piece.records())));
    waiting.add(log);
    waitingBytes += piece.records().readableBytes();
    if (waitingBytes >= WINDOW_BYTES) {
      flush();
    }
  }

  private void flush() {
    send(waiting, Log::nextAppend);
    waiting.clear();
    writtenBytes += waitingBytes;
    waitingBytes = 0;
    progress.onProgress(
        writtenBytes,
        logs.values().stream()
            .mapToLong(log -> Math.max(0, log.state.logEndOffset() - log.saved.startOffset()))
            .sum(),
        logs.values().stream()
            .mapToLong(log -> log.saved.endOffset() - log.saved.startOffset())
            .sum());
  }

  /** A broker closes the connection of a request that is too large. */
  private static String sizeHint(Log log, RestoreWrite write) {
    int bytes = write.batches().readableBytes();
    return log.state.errorCode() == ErrorCode.BROKER_NOT_AVAILABLE.code() && bytes > WINDOW_BYTES
        ? " The write has %s bytes; the broker's socket.request.max.bytes may be too low for it."
            .formatted(Counts.text(bytes))
        : "";
  }

  /** Repeats until the state of each log is known, and no log needs a write. */
  private void send(Collection<Log> some, Function<Log, Optional<RestoreWrite>> next) {
    var patience = new Patience(target);
    List<Log> open = new ArrayList<>(some);
    while (!open.isEmpty()) {
      Map<TopicIdPartition, RestoreWrite> writes = new LinkedHashMap<>();
      List<Log> asked = new ArrayList<>();
      List<Log> later = new ArrayList<>();
      for (Log log : open) {
        if (writes.size() == MAX_WRITES_AT_ONCE) {
          later.add(log);
        } else {
          (log.isKnown() ? next.apply(log) : Optional.of(log.question()))
              .ifPresent(
                  write -> {
                    writes.put(log.id, write);
                    asked.add(log);
                  });
        }
      }
      boolean hasAdvanced = later.size() + asked.size() < open.size();
      Map<TopicIdPartition, RestoredLog> answers =
          writes.isEmpty() ? Map.of() : target.write(restore, writes);
      Optional<String> obstacle = Optional.empty();
      for (Log log : asked) {
        boolean isWaiting = log.state.equals(answers.get(log.id));
        log.state = answers.get(log.id);
        if (!log.isKnown() || isWaiting) {
          String why =
              log.isKnown()
                  ? "waits for its in-sync replicas"
                  : "answers " + ErrorCode.of(log.state.errorCode());
          obstacle =
              Optional.of(
                  log.id.topicPartition() + " " + why + "." + sizeHint(log, writes.get(log.id)));
        }
      }
      if (hasAdvanced) {
        patience = new Patience(target);
      }
      obstacle.ifPresent(patience::pause);
      later.addAll(asked);
      open = later;
    }
  }
}
