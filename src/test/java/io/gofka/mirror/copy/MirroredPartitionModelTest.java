package io.gofka.mirror.copy;

import static io.gofka.mirror.copy.ReformedBatches.seen;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.log.message.FindMirroredEnds.BatchHeader;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.MirroredTopicImage.StopReason;
import io.gofka.mirror.copy.CopyStep.Align;
import io.gofka.mirror.copy.CopyStep.Append;
import io.gofka.mirror.copy.CopyStep.Fetch;
import io.gofka.mirror.copy.CopyStep.FindEnd;
import io.gofka.mirror.copy.CopyStep.FindLeader;
import io.gofka.mirror.copy.CopyStep.FindRange;
import io.gofka.mirror.copy.CopyStep.MoveStart;
import io.gofka.mirror.copy.CopyStep.ReportUnsure;
import io.gofka.mirror.copy.CopyStep.Stop;
import io.gofka.mirror.copy.ReformedBatches.Seen;
import io.gofka.mirror.copy.SimulatedSource.Answer;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.support.Seeds;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Copies from a {@link SimulatedSource} while both sides fail. A copied batch equals the source's,
 * or has the source's records if the source sends {@link ReformedBatches}; nothing is omitted that
 * the source still has, and a topic stops only with cause.
 */
class MirroredPartitionModelTest {
  private static final Seeds SEEDS = Seeds.of(5, 600, 10).sharedBy(2);
  private static final int FAULTY_TURNS = 300;
  private static final int QUIET_TURNS = 400;

  @Test
  void copyEqualsTheSourceOrStopsWithCause() {
    check(false);
  }

  @Test
  void soDoesTheCopyOfASourceThatFormsItsBatchesAnew() {
    check(true);
  }

  private static void check(boolean reforms) {
    Map<StopReason, Integer> outcomes = new EnumMap<>(StopReason.class);
    int unverifiable = 0;
    for (long seed : SEEDS) {
      Run run = new Run(new Random(seed * 0x9E3779B97F4A7C15L), reforms);
      run.run();
      if (SEEDS.isFixed(seed)) {
        outcomes.merge(run.stopped, 1, Integer::sum);
        unverifiable += run.isUnverifiable ? 1 : 0;
      }
    }
    if (SEEDS.isFullSample()) {
      assertEquals(3, outcomes.size(), outcomes.toString());
      assertTrue(outcomes.get(StopReason.NONE) > SEEDS.count() / 3, outcomes.toString());
      assertTrue(unverifiable < SEEDS.count() / 10, unverifiable + " runs can't be judged");
    }
  }

  private static final class Run {
    private final Random random;
    private final SimulatedSource source;
    private final UUID topicId;
    private final boolean isCompacted;
    private final boolean losesRecords;
    private final boolean reforms;
    private final List<RecordBatch> log = new ArrayList<>();
    private long start;
    private long end;
    private MirroredPartition partition;
    private long nowMs;
    private boolean isFaulty = true;
    private StopReason stopped = StopReason.NONE;

    /** The source has removed the batch that would have shown its loss. */
    private boolean isUnverifiable;

    /** The answer that is on its way; null for none. */
    private Runnable answer;

    Run(Random random, boolean reforms) {
      this.reforms = reforms;
      this.random = random;
      this.source = new SimulatedSource(random, new UUID(1, 1));
      this.topicId = source.leader().topicId();
      this.isCompacted = random.nextBoolean();
      this.losesRecords = random.nextBoolean();
    }

    void run() {
      for (int i = random.nextInt(20); i > 0; i--) {
        changeSource();
      }
      electHere();
      for (int turn = 0; turn < FAULTY_TURNS + QUIET_TURNS && stopped == StopReason.NONE; turn++) {
        isFaulty = turn < FAULTY_TURNS;
        nowMs += MirroredPartition.RETRY_MS;
        if (!isFaulty) {
          source.settle();
        } else if (random.nextInt(3) == 0) {
          changeSource();
        } else if (random.nextInt(40) == 0) {
          electHere();
        }
        Runnable arrived = answer;
        answer = null;
        if (arrived != null) {
          arrived.run();
        }
        partition.next(nowMs).ifPresent(step -> answer = carryOut(step));
      }
      if (stopped == StopReason.NONE) {
        checkComplete();
      }
    }

    private void electHere() {
      partition = new MirroredPartition(0, topicId);
      partition.onTopic(State.COPYING, isCompacted);
      answer = null;
    }

    private void changeSource() {
      int dice = random.nextInt(100);
      if (dice < 8) {
        source.elect();
      } else if (dice < 14) {
        source.deleteRecords();
      } else if (dice < 20 && isCompacted) {
        source.compact(nowMs, 0);
      } else if (dice == 20 && losesRecords) {
        source.truncate();
      } else if (dice == 21 && random.nextInt(10) == 0) {
        source.recreate();
      } else {
        // In a compacted topic, only the producer tells two batches with equal offsets apart.
        source.produce(isCompacted && losesRecords);
      }
    }

    private boolean fails() {
      return isFaulty && random.nextInt(20) == 0;
    }

    private Runnable carryOut(CopyStep step) {
      Runnable failure = () -> partition.onFailed(step, "failed", nowMs);
      if (fails()) {
        return failure;
      }
      isUnverifiable |= last().filter(b -> source.hasLost(b) && isRemoved(b)).isPresent();
      Runnable success = succeed(step).orElse(failure);
      return fails() ? failure : success;
    }

    /** Batches that are formed anew show nothing of a record that compaction has removed. */
    private boolean isRemoved(RecordBatch last) {
      long offset = last.lastOffset();
      return source.hasRemoved(offset)
          || (reforms
              && offset < source.logEndOffset()
              && !(hasRecord(source.batches(), offset) && hasRecord(List.of(last), offset)));
    }

    private static boolean hasRecord(List<RecordBatch> batches, long offset) {
      return seen(batches).stream().anyMatch(it -> it.offset() == offset);
    }

    private Optional<Runnable> succeed(CopyStep step) {
      return switch (step) {
        case FindLeader _ -> {
          var leader = source.leader();
          yield Optional.of(
              fails()
                  ? () -> partition.onTopicMissing(nowMs)
                  : () -> partition.onLeader(leader, nowMs));
        }
        case Fetch fetch -> fetch(fetch);
        case FindRange _ -> {
          long earliest = source.logStartOffset();
          yield source
              .latest()
              .filter(latest -> !isRecreated())
              .map(latest -> () -> partition.onRange(earliest, latest, nowMs));
        }
        case FindEnd _ ->
            Optional.of(() -> partition.onLocalLog(start, start, end, last().map(BatchHeader::of)));
        case Align align -> {
          var compared = last().filter(batch -> align.comparedOffset().isPresent());
          yield compared.isPresent() == align.comparedOffset().isPresent()
              ? Optional.of(() -> partition.onAligned(Alignment.of(align, compared), nowMs))
              : Optional.empty();
        }
        case Stop stop -> {
          stop(stop.reason());
          yield Optional.of(partition::onDone);
        }
        case ReportUnsure _ -> {
          assertTrue(isCompacted, "only compaction makes a topic unsure");
          yield Optional.of(partition::onDone);
        }
        case Append append -> append(append) ? Optional.of(partition::onDone) : Optional.empty();
        case MoveStart move -> move(move) ? Optional.of(partition::onDone) : Optional.empty();
        case CopyStep.End _, CopyStep.ReportEnd _ ->
            throw new AssertionError("nobody promotes: " + step);
      };
    }

    private Optional<Runnable> fetch(Fetch fetch) {
      int maxBytes = isFaulty ? random.nextInt(400) : Integer.MAX_VALUE;
      Answer stored = source.fetch(fetch.leader(), fetch.offset(), maxBytes);
      Answer got = reforms ? stored.reformed(fetch.offset(), random) : stored;
      if (got.records().isReadable(RecordBatch.HEADER_BYTES) && fails()) {
        got.records().setByte(RecordBatch.RECORDS_COUNT_AT, 0x55);
      }
      return switch (got.error()) {
        case NONE ->
            Optional.of(
                () ->
                    partition.onFetched(
                        got.logStartOffset(), got.highWatermark(), got.records(), nowMs));
        case OFFSET_OUT_OF_RANGE -> Optional.of(partition::onOutOfRange);
        default -> Optional.empty();
      };
    }

    private boolean isOfTheSource(RecordBatch batch) {
      return reforms
          ? seen(source.everWritten()).containsAll(seen(List.of(batch)))
          : source.hasStored(batch);
    }

    private boolean append(Append append) {
      assertEquals(end, append.logEndOffset());
      for (int at = 0; at < append.records().writerIndex(); ) {
        RecordBatch batch = new RecordBatch(append.records(), at);
        assertTrue(isOfTheSource(batch), batch + " is not the source's");
        assertTrue(batch.baseOffset() >= end, batch + " overlaps the log");
        log.add(batch);
        end = batch.nextOffset();
        at += batch.sizeInBytes();
        if (fails()) {
          return false;
        }
      }
      return true;
    }

    private boolean move(MoveStart move) {
      assertEquals(end, move.logEndOffset());
      assertTrue(move.logStartOffset() > start);
      assertTrue(isRecreated() || move.logStartOffset() <= source.logStartOffset());
      start = Math.min(end, move.logStartOffset());
      log.removeIf(batch -> batch.nextOffset() <= start);
      if (fails()) {
        return false;
      }
      end = Math.max(end, move.logStartOffset()); // The filler.
      if (fails()) {
        return false;
      }
      start = move.logStartOffset();
      return true;
    }

    private void stop(StopReason reason) {
      stopped = reason;
      if (reason == StopReason.DELETED) {
        assertTrue(isRecreated());
      } else {
        assertEquals(StopReason.DIVERGED, reason);
        assertTrue(isUnverifiable || log.stream().anyMatch(source::hasLost), "nothing is lost");
      }
    }

    private void checkComplete() {
      assertFalse(isRecreated(), "the topic is another one");
      if (isUnverifiable) {
        return;
      }
      assertEquals(List.of(), log.stream().filter(source::hasLost).toList());
      if (reforms) {
        List<Seen> omitted = new ArrayList<>(seen(source.batches()));
        omitted.removeIf(it -> it.offset() < source.logStartOffset());
        omitted.removeAll(seen(log));
        assertEquals(List.of(), omitted);
      } else {
        List<Long> copied = log.stream().map(RecordBatch::maxTimestamp).toList();
        for (RecordBatch batch : source.batches()) {
          assertTrue(copied.contains(batch.maxTimestamp()), batch + " is omitted");
        }
      }
      assertEquals(source.logStartOffset(), start);
      assertEquals(source.logEndOffset(), end);
      assertTrue(partition.lag().isCaughtUp(), partition.lag().toString());
    }

    private boolean isRecreated() {
      return !source.leader().topicId().equals(topicId);
    }

    private Optional<RecordBatch> last() {
      return log.isEmpty() ? Optional.empty() : Optional.of(log.get(log.size() - 1));
    }
  }
}
