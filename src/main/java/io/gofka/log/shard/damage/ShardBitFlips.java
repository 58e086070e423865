package io.gofka.log.shard.damage;

import io.gofka.common.Loggers;
import io.gofka.common.StreamsTopics;
import io.gofka.log.message.DamageBatch;
import io.gofka.log.message.DamageBatch.Damaged;
import io.gofka.log.message.DamageBatch.Target;
import io.gofka.log.message.ScrubLogs;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.segment.BatchScanner;
import io.gofka.log.segment.Segment;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.ShardWork;
import io.gofka.platform.disk.DiskFile;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * Flips a bit in a segment file on purpose. Nothing tells the log where: a read or the scrub has to
 * find the damage.
 *
 * <p>The bit is in a batch's CRC. A response that is already on its way is sent from the file
 * without another check, so a bit in the records could reach a consumer as a false value.
 */
public final class ShardBitFlips {
  private static final Logger LOG = Loggers.of(ShardDamage.class);

  private final PartitionTable table;
  private final ShardWork work;
  private final ShardDamage damage;

  public ShardBitFlips(PartitionTable table, ShardWork work, ShardDamage damage) {
    this.table = table;
    this.work = work;
    this.damage = damage;
  }

  public void flip(DamageBatch request, Consumer<Optional<Damaged>> reply) {
    Optional<Target> target = request.target().or(this::choose);
    Optional<Segment> segment = target.flatMap(this::segmentOf);
    if (segment.isEmpty()) {
      reply.accept(Optional.empty());
      return;
    }
    try {
      flipOnWorker(target.get(), segment.get(), reply);
    } catch (IOException failure) {
      onFailure(target.get(), failure, reply);
    }
  }

  /** The middle of a log is far from retention, and from the consumers at its end. */
  private Optional<Target> choose() {
    return table.partitions().stream()
        .filter(this::isSuitable)
        .max(
            Comparator.comparing(ShardPartition::leads)
                .thenComparingLong(ShardBitFlips::committedRecords)
                .thenComparing(ShardPartition::id))
        .map(
            chosen ->
                new Target(
                    chosen.id().topicPartition(),
                    chosen.log().logStartOffset() + committedRecords(chosen) / 2));
  }

  /** Compaction or Streams could remove the damaged batch before the scrub reads it. */
  private boolean isSuitable(ShardPartition partition) {
    List<Integer> isr = partition.image().isr();
    return table.isReadable(partition)
        && isr.size() > 1
        && isr.contains(table.brokerId())
        && !partition.config().compact()
        && !StreamsTopics.hasTypicalEnding(partition.id().topic())
        && partition.log().damage().isEmpty()
        && committedRecords(partition) > 0;
  }

  private static long committedRecords(ShardPartition partition) {
    return partition.log().highWatermark() - partition.log().logStartOffset();
  }

  private Optional<Segment> segmentOf(Target target) {
    return table
        .partition(target.partition())
        .filter(partition -> table.isReadable(partition) && !partition.isBeingTruncated())
        .map(ShardPartition::log)
        .filter(log -> has(log, target.offset()))
        .map(log -> log.reader().segmentFor(target.offset()));
  }

  private static boolean has(PartitionLog log, long offset) {
    return log.logStartOffset() <= offset && offset < log.batchesEndOffset();
  }

  private void flipOnWorker(Target target, Segment segment, Consumer<Optional<Damaged>> reply)
      throws IOException {
    DiskFile file = segment.file().retain();
    int sizeBytes = segment.sizeBytes();
    segment.distrust(); // Records that were just written would be served without a verification.
    work.inOrder(
        () -> flipInFile(target, file, segment.baseOffset(), sizeBytes),
        damaged -> {
          segment.distrust(); // A read may have verified the batch just before the flip.
          damage.scrub(new ScrubLogs(Optional.of(target.partition().topic())));
          reply.accept(damaged);
        },
        failure -> onFailure(target, failure, reply));
  }

  /** Releases the file. A damaged batch stays as it is, since a second flip would heal it. */
  private static Optional<Damaged> flipInFile(
      Target target, DiskFile file, long baseOffset, int sizeBytes) throws IOException {
    try (file;
        var scanner =
            new BatchScanner(file, 0, sizeBytes, baseOffset, BatchScanner.SCAN_CHUNK_BYTES)) {
      while (scanner.next() && scanner.header().baseOffset() <= target.offset()) {
        RecordBatch batch = scanner.header();
        if (target.offset() < batch.nextOffset() && scanner.crcMatches()) {
          file.write(
              Unpooled.copyInt((int) batch.crc() ^ 1),
              0,
              Integer.BYTES,
              (long) scanner.position() + RecordBatch.CRC_AT);
          return Optional.of(new Damaged(target.partition(), batch.baseOffset()));
        }
      }
      return Optional.empty();
    }
  }

  private static void onFailure(
      Target target, Throwable failure, Consumer<Optional<Damaged>> reply) {
    LOG.warn("{}: no batch was damaged on purpose: {}", target.partition(), failure.toString());
    reply.accept(Optional.empty());
  }
}
