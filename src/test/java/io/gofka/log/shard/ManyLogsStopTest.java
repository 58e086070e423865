package io.gofka.log.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.OffsetRange;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.QuietRecovery;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.partition.LogState;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.FaultyDisk;
import io.gofka.platform.disk.FaultyDisk.Fault;
import io.gofka.platform.disk.ForwardingDisk;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.platform.disk.StoppingDisk;
import io.gofka.support.Seeds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A stop in which the logs of a directory share one sync, with a failure at each of its steps. */
@ExtendWith(QuietRecovery.class)
class ManyLogsStopTest {
  private static final Seeds SEEDS = Seeds.of(2, 4, 12).sharedBy(4);
  private static final String LONG_VALUE = "v".repeat(33 * 1024);

  /** Logs with short and long tails, of which some have been through a kill. */
  private static final class Broker {
    final MemoryDisk memory = new MemoryDisk();
    final FaultyDisk faulty = new FaultyDisk(memory, "memory");
    final StoppingDisk stopping = new StoppingDisk(faulty);
    final ShardFixture fixture;
    final Map<TopicIdPartition, List<String>> records = new LinkedHashMap<>();

    Broker() throws IOException {
      this(UnaryOperator.identity());
    }

    Broker(UnaryOperator<Disk> wrapper) throws IOException {
      fixture = new ShardFixture(wrapper.apply(stopping));
      fixture.host().manyLogs = 2;
      fixture.start();
      append(fixture.create("short-killed", Map.of()), "a");
      append(fixture.create("long-killed", Map.of()), LONG_VALUE);
      faulty.kill();
      fixture.start();
      append(fixture.create("short", Map.of()), "a");
      append(fixture.create("long", Map.of()), LONG_VALUE);
      append(fixture.create("synced", Map.of("gofka.durability", "fsync")), "a");
      TopicIdPartition rolled = fixture.create("rolled", Map.of("internal.segment.bytes", "100"));
      append(rolled, "a");
      append(rolled, "b");
    }

    void append(TopicIdPartition partition, String value) {
      assertEquals(ErrorCode.NONE, fixture.errorOfAppend(partition, value));
      List<String> known = records.computeIfAbsent(partition, any -> new ArrayList<>());
      known.add(known.size() + "=" + value);
    }

    boolean stopsCleanly() {
      assertTrue(fixture.stop());
      return fixture.shard().isAllDurable();
    }

    void startAgain(boolean complete) throws IOException {
      stopping.goOn();
      faulty.heal();
      fixture.start();
      records.forEach(
          (partition, all) -> {
            assertEquals(LogState.SERVING, fixture.state(partition), partition.toString());
            List<String> found = fixture.records(partition);
            assertEquals(complete ? all : all.subList(0, found.size()), found);
            List<String> files = memory.list(partition.toString());
            assertTrue(files.stream().noneMatch(name -> name.endsWith(LogFiles.TEMPORARY)));
          });
    }
  }

  @Test
  void powerFailureAtAnyStepDamagesNoLogAndAfterTheLastStepLosesNothing() throws IOException {
    for (long seed : SEEDS) {
      Random random = new Random(seed);
      boolean clean = false;
      for (int steps = 0; !clean; steps++) {
        Broker broker = new Broker();
        broker.stopping.stopAfter(steps);
        clean = broker.stopsCleanly();
        assertEquals(!broker.stopping.isStopped(), clean, "after " + steps + " steps");
        broker.faulty.losePower(random);
        broker.startAgain(clean);
      }
    }
  }

  @Test
  void killAtAnyStepLosesNothingAndTheNextStopMakesAllDurable() throws IOException {
    for (long seed : SEEDS) {
      Random random = new Random(seed);
      boolean clean = false;
      for (int steps = 0; !clean; steps++) {
        Broker broker = new Broker();
        broker.stopping.stopAfter(steps);
        clean = broker.stopsCleanly();
        broker.faulty.kill();
        broker.startAgain(true);
        assertTrue(broker.stopsCleanly());
        broker.faulty.losePower(random);
        broker.startAgain(true);
      }
    }
  }

  /** Returns a broker whose short tails only the journal has made durable. */
  private static Broker withJournaledLogs() throws IOException {
    Broker broker = new Broker();
    broker.fixture.withJournals(ShardFixture.LARGE_JOURNAL);
    List<TopicIdPartition> partitions = List.copyOf(broker.records.keySet());
    partitions.forEach(each -> broker.fixture.configure(each, Map.of("gofka.durability", "fsync")));
    broker.startAgain(true);
    partitions.forEach(each -> broker.append(each, "journaled"));
    return broker;
  }

  @Test
  void powerFailureAtAnyStepLosesNoJournaledRecord() throws IOException {
    Random random = new Random(Seeds.single(1));
    boolean hasEnded = false;
    for (int steps = 0; !hasEnded; steps++) {
      Broker broker = withJournaledLogs();
      broker.stopping.stopAfter(steps);
      assertTrue(broker.fixture.stop());
      hasEnded = !broker.stopping.isStopped();
      broker.faulty.losePower(random);
      broker.startAgain(true);
    }
  }

  @Test
  void faultAtAnyStepOfTheStartAfterAKillLosesNoJournaledRecord() throws IOException {
    Random random = new Random(Seeds.single(1));
    boolean met = true;
    for (int at = 1; met; at++) {
      Broker broker = withJournaledLogs();
      broker.faulty.kill();
      broker.faulty.fail(Fault.EIO, at, false);
      try {
        broker.fixture.start();
      } catch (IOException unreadableDirectory) {
        assertTrue(broker.faulty.hasMetFault());
      }
      met = broker.faulty.hasMetFault();
      broker.faulty.losePower(random);
      broker.startAgain(true);
    }
  }

  /** Among the faults are a shared sync that fails, and one that hides a write error. */
  @Test
  void stopWithADiskFaultCountsAsCleanOnlyIfAllIsDurable() throws IOException {
    Random random = new Random(Seeds.single(1));
    for (Fault fault : List.of(Fault.EIO, Fault.SHORT)) {
      boolean met = true;
      for (int at = 1; met; at++) {
        Broker broker = new Broker();
        broker.faulty.fail(fault, at, false);
        boolean clean = broker.stopsCleanly();
        met = broker.faulty.hasMetFault();
        assertTrue(met || clean);
        broker.faulty.losePower(random);
        broker.startAgain(clean);
      }
    }
  }

  @Test
  void stopOnAFullDiskSyncsAllRecords() throws IOException {
    for (long seed : SEEDS) {
      Broker broker = new Broker();
      broker.faulty.fail(Fault.FULL, 0, true);
      assertFalse(broker.stopsCleanly());
      broker.faulty.losePower(new Random(seed));
      broker.startAgain(true);
    }
  }

  @Test
  void logsAreSyncedOneByOneWhenTheSharedSyncThrows() throws IOException {
    Broker broker =
        new Broker(
            disk ->
                new ForwardingDisk(disk) {
                  @Override
                  public boolean syncTogether(List<String> folders) {
                    throw new IllegalStateException("no thread can wait for the program");
                  }
                });
    assertTrue(broker.stopsCleanly());
    broker.faulty.losePower(new Random(Seeds.single(1)));
    broker.startAgain(true);
  }

  @Test
  void recordsBehindAnEarlierStopAreSyncedByTheNextStop() throws IOException {
    for (long seed : SEEDS) {
      Broker broker = new Broker();
      assertTrue(broker.stopsCleanly());
      broker.startAgain(true);
      List.copyOf(broker.records.keySet()).forEach(partition -> broker.append(partition, "c"));
      assertTrue(broker.stopsCleanly());
      broker.faulty.losePower(new Random(seed));
      broker.startAgain(true);
    }
  }

  @Test
  void damageToAShortTailAfterTheStopCostsARange() throws IOException {
    Broker broker = new Broker();
    TopicIdPartition partition = broker.fixture.create("damaged", Map.of());
    broker.append(partition, "value");
    assertTrue(broker.stopsCleanly());
    assertFalse(broker.memory.files("").contains(LogFiles.index(partition.toString(), 0)));
    byte[] segment = broker.memory.content(LogFiles.segment(partition.toString(), 0));
    segment[segment.length - 2] ^= 3; // More than the CRC can locate.

    broker.fixture.start();

    assertEquals(LogState.SERVING, broker.fixture.state(partition));
    assertEquals(List.of(new OffsetRange(0, 1)), broker.fixture.log(partition).damage().ranges());
  }

  @Test
  void producerOfAShortTailIsKnownAfterTheStop() throws IOException {
    Broker broker = new Broker();
    TopicIdPartition partition = broker.fixture.create("idempotent", Map.of());
    for (int life = 0; life < 2; life++) {
      var batch = Batches.produced(7, 0, 0, ManualShardHost.NOW, "value");
      var answer = broker.fixture.append(partition, batch, Origin.CLIENT, 1);
      broker.fixture.host().runAll();
      assertEquals(0, answer.get(0).baseOffset());
      assertTrue(broker.stopsCleanly());
      broker.startAgain(true);
    }
  }
}
