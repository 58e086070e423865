package io.gofka.log.shard.append;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.journal.JournalScan;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.DeleteRecordsBefore;
import io.gofka.log.message.DeleteRecordsBefore.Deletion;
import io.gofka.log.partition.LogState;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.log.shard.ShardFixture;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.disk.BrokenFolderDisk;
import io.gofka.platform.disk.FaultyDisk;
import io.gofka.platform.disk.FaultyDisk.Fault;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.platform.disk.StoppingDisk;
import io.gofka.support.Seeds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * A shard with a journal dies again and again, at a random call of its disk: in appends, rolls,
 * deletions, checkpoints, replays and stops. Each record that was acknowledged or readable stays.
 */
public class JournalCrashTest {
  private static final Seeds SEEDS = Seeds.of(20, 400, 0).sharedBy(3);
  private static final List<Fault> FAULTS = List.of(Fault.values());
  private static final int LIVES = 6;
  private static final int STEPS = 120;
  private static final TopicImage TOPIC = ShardFixture.topic("topic", 3);

  @Test
  void powerFailuresLoseNothingAndLeaveNothingBehind() {
    SEEDS.forEach(seed -> run(seed, false));
  }

  @Test
  void powerFailuresLoseNothingOnADiskThatFails() {
    SEEDS.forEach(seed -> run(seed, true));
  }

  @Test
  void powerFailuresLoseNothingOfALogThatCannotBeSynced() {
    SEEDS.forEach(
        seed -> assertDoesNotThrow(new Run(seed, seed % 2 == 1, true)::run, "seed " + seed));
  }

  public static void run(long seed, boolean hasFaults) {
    assertDoesNotThrow(new Run(seed, hasFaults, false)::run, "seed " + seed);
  }

  private record Sent(TopicIdPartition partition, List<String> values, List<AppendResult> answer) {}

  private record Stored(TopicIdPartition partition, long offset, String value) {}

  private static final class Run {
    private final boolean hasFaults;
    private final boolean breaksFolders;
    private final Random random;
    private final MemoryDisk memory = new MemoryDisk();
    private final FaultyDisk faulty = new FaultyDisk(memory, "faulty");
    private final BrokenFolderDisk broken = new BrokenFolderDisk(faulty);
    private final StoppingDisk disk = new StoppingDisk(broken);
    private final ShardFixture fixture = new ShardFixture(disk);
    private final ManualShardHost host = fixture.host();
    private final List<Sent> unanswered = new ArrayList<>();
    private final List<Stored> acknowledged = new ArrayList<>();
    private final long[] readUpTo = new long[TOPIC.partitions().size()];
    private final long[] deletedBefore = new long[TOPIC.partitions().size()];
    private int sent;

    Run(long seed, boolean hasFaults, boolean breaksFolders) {
      this.hasFaults = hasFaults;
      this.breaksFolders = breaksFolders;
      this.random = new Random(seed);
    }

    void run() throws IOException {
      fixture.withJournals(random.nextBoolean() ? 16_384 : 1 << 20);
      String segmentBytes = random.nextBoolean() ? "900" : "200000";
      fixture.change(
          TOPIC, Map.of("gofka.durability", "fsync", "internal.segment.bytes", segmentBytes));
      for (int life = 0; life < LIVES; life++) {
        live();
        die();
        if (life == LIVES - 1 || random.nextBoolean()) {
          check();
        }
      }
    }

    private void live() throws IOException {
      disk.stopAfter(random.nextInt(random.nextBoolean() ? 40 : 400));
      try {
        fixture.start();
      } catch (StoppingDisk.StoppedException inTheStart) {
        return;
      }
      if (hasFaults) {
        Fault fault = FAULTS.get(random.nextInt(FAULTS.size()));
        faulty.fail(fault, random.nextInt(100), false);
      }
      for (int step = 0; step < STEPS && !disk.isStopped(); step++) {
        step();
        maybeBreakFolder();
        observe();
      }
      if (random.nextInt(4) == 0) {
        assertTrue(fixture.stop());
      }
    }

    private void step() {
      TopicIdPartition partition = TOPIC.partition(random.nextInt(readUpTo.length));
      switch (random.nextInt(20)) {
        case 0 -> send(partition, "x".repeat(135_000) + sent++);
        case 1, 2, 3, 4, 5, 6, 7 -> send(partition, "a" + sent++, "b" + sent++);
        case 8 -> deleteRecords(partition);
        case 9 -> host.advance(TimeUnit.MINUTES.toMillis(31));
        case 10 -> host.advance(200);
        case 11 -> host.runAll();
        default -> host.runSome();
      }
    }

    /** The folder stays broken through the next start, or is mended. */
    private void maybeBreakFolder() {
      if (!breaksFolders || random.nextInt(25) > 0) {
        return;
      }
      if (random.nextInt(3) == 0) {
        broken.mend();
      } else {
        broken.breakFolder(TOPIC.partition(random.nextInt(readUpTo.length)).toString());
      }
      for (int second = 0; second < 65; second++) {
        host.advance(1_000);
        host.runAll();
      }
    }

    private void send(TopicIdPartition partition, String... values) {
      unanswered.add(new Sent(partition, List.of(values), fixture.arrive(partition, values)));
    }

    private void deleteRecords(TopicIdPartition partition) {
      int index = partition.partition();
      long offset = random.nextLong(readUpTo[index] + 1);
      deletedBefore[index] = Math.max(deletedBefore[index], offset);
      fixture
          .shard()
          .deletion()
          .deleteRecords(
              new DeleteRecordsBefore(List.of(new Deletion(partition, offset)), 1000), _ -> {});
    }

    /** What happens after the disk has stopped reaches no client. */
    private void observe() {
      if (disk.isStopped()) {
        return;
      }
      for (Sent each : unanswered) {
        if (!each.answer().isEmpty() && each.answer().getFirst().error() == ErrorCode.NONE) {
          long offset = each.answer().getFirst().baseOffset();
          for (String value : each.values()) {
            acknowledged.add(new Stored(each.partition(), offset++, value));
          }
        }
      }
      unanswered.removeIf(each -> !each.answer().isEmpty());
      for (int i = 0; i < readUpTo.length; i++) {
        if (fixture.partition(TOPIC.partition(i)).isOpen()) {
          readUpTo[i] = Math.max(readUpTo[i], fixture.log(TOPIC.partition(i)).highWatermark());
        }
      }
    }

    private void die() {
      unanswered.clear();
      if (random.nextInt(4) == 0) {
        faulty.kill();
      } else {
        faulty.losePower(random);
      }
      faulty.heal();
      disk.goOn();
    }

    private void check() throws IOException {
      broken.mend();
      boolean isJournalDamaged = JournalScan.read(memory).isDamaged();
      fixture.start();
      for (int i = 0; i < readUpTo.length; i++) {
        TopicIdPartition partition = TOPIC.partition(i);
        assertEquals(LogState.SERVING, fixture.state(partition), partition::toString);
        long lacking = Math.max(0, readUpTo[i] - fixture.log(partition).highWatermark());
        assertEquals(0, lacking, partition + " lacks readable records below " + readUpTo[i]);
        Set<String> records = new HashSet<>(fixture.records(partition));
        for (Stored each : acknowledged) {
          if (each.partition().equals(partition) && each.offset() >= deletedBefore[i]) {
            assertTrue(
                records.contains(each.offset() + "=" + each.value()),
                () -> partition + " has lost offset " + each.offset());
          }
        }
      }
      if (!hasFaults) {
        assertFalse(isJournalDamaged);
        assertEquals(List.of(), memory.files("").stream().filter(Run::isLeftOver).toList());
      }
      die();
    }

    private static boolean isLeftOver(String file) {
      return file.endsWith(LogFiles.DAMAGED)
          || file.endsWith(LogFiles.UNREPORTED_CUT)
          || file.contains("-stray/")
          || file.contains("-aside/");
    }
  }
}
