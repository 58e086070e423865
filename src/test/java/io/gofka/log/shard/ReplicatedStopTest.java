package io.gofka.log.shard;

import static io.gofka.log.shard.StoppingReplicas.LONG_VALUE;
import static io.gofka.log.shard.StoppingReplicas.SHORT_VALUE;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.QuietRecovery;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.ScrubLogs;
import io.gofka.platform.disk.FaultyDisk;
import io.gofka.platform.disk.FaultyDisk.Fault;
import io.gofka.platform.disk.ForwardingDisk;
import io.gofka.platform.disk.StoppingDisk;
import io.gofka.support.Seeds;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A stop in which replicated logs have only the shared sync, with power failures and damage. */
@ExtendWith(QuietRecovery.class)
class ReplicatedStopTest {
  private final Random random = new Random(Seeds.single(1));
  private FaultyDisk faulty;
  private StoppingDisk stopping;
  private StoppingReplicas replicas;

  private enum SharedSync {
    WORKS,
    FAILS,
    /** It succeeds, but the records of the first log are not on the disk. */
    MISSES_AN_ERROR
  }

  private void start(SharedSync shared, String... values) throws IOException {
    replicas =
        new StoppingReplicas(
            broker -> {
              faulty = new FaultyDisk(broker.disk(), "memory");
              stopping = new StoppingDisk(faulty);
              return new ForwardingDisk(stopping) {
                @Override
                public boolean syncTogether(List<String> folders) {
                  if (shared == SharedSync.MISSES_AN_ERROR) {
                    faulty.fail(Fault.EIO, 1, false);
                  }
                  return shared != SharedSync.FAILS
                      && super.syncTogether(folders.stream().sorted().toList());
                }
              };
            },
            values);
  }

  private void losePowerAndStart() throws IOException {
    faulty.losePower(random);
    faulty.heal();
    stopping.goOn();
    replicas.broker.kill();
  }

  private void assertWhole() throws IOException {
    for (TopicIdPartition partition : replicas.partitions) {
      byte[] expected = replicas.cluster.broker(2).bytes(partition);
      assertTrue(expected.length > 0);
      assertArrayEquals(expected, replicas.broker.bytes(partition), partition.toString());
    }
  }

  private void assertWholeAfterRepairs() throws IOException {
    replicas.connect();
    replicas.cluster.advance(20_000);
    replicas.broker.shard().damage().scrub(new ScrubLogs(Optional.empty()));
    replicas.cluster.advance(20_000);
    assertWhole();
    replicas.cluster.stop();
  }

  @Test
  void powerFailureAtAnyStepDamagesNoLogAndAfterTheLastStepLosesNothing() throws IOException {
    for (SharedSync shared : List.of(SharedSync.WORKS, SharedSync.FAILS)) {
      boolean clean = false;
      for (int steps = 0; !clean; steps++) {
        start(shared, SHORT_VALUE, LONG_VALUE);
        replicas.handOver();
        stopping.stopAfter(steps);
        clean = replicas.stopsCleanly();
        losePowerAndStart();
        for (TopicIdPartition partition : replicas.partitions) {
          assertEquals(List.of(), replicas.broker.log(partition).damage().ranges());
        }
        if (clean) {
          assertWhole();
        }
        assertWholeAfterRepairs();
      }
    }
  }

  @Test
  void writeThatTheSharedSyncHasLostUnnoticedIsRepaired() throws IOException {
    for (String value : List.of(SHORT_VALUE, LONG_VALUE)) {
      start(SharedSync.MISSES_AN_ERROR, value, value);
      replicas.handOver();
      assertTrue(replicas.stopsCleanly());
      losePowerAndStart();
      byte[] segment = replicas.broker.disk().content(LogFiles.segment("t0-0", 0));
      assertArrayEquals(new byte[segment.length], segment);
      assertWholeAfterRepairs();
    }
  }

  @Test
  void lostWriteOfRecordsThatWereCommittedAloneIsNoticed() throws IOException {
    start(SharedSync.MISSES_AN_ERROR, SHORT_VALUE, SHORT_VALUE);
    replicas.isolate();
    TopicIdPartition alone = replicas.cluster.lead("t0", 1, 0, 1);
    replicas.cluster.append(alone, -1, "only copy");
    replicas.cluster.work();
    assertEquals(2, replicas.broker.log(alone).highWatermark());
    assertFalse(replicas.stopsCleanly());
    replicas.cluster.stop();
  }

  @Test
  void damageAfterTheStopIsNotTakenForAnUnfinishedWrite() throws IOException {
    start(SharedSync.WORKS, SHORT_VALUE, SHORT_VALUE);
    assertTrue(replicas.stopsCleanly());
    String segment = LogFiles.segment("t0-0", 0);
    try (var file = replicas.broker.disk().open(segment)) {
      file.truncate(file.size() - 3);
    }
    int sizeBytes = replicas.broker.disk().content(segment).length;
    replicas.broker.kill();
    assertEquals(sizeBytes, replicas.broker.disk().content(segment).length);
    assertFalse(
        replicas.broker.shard().table().partition(replicas.partitions.get(0)).get().isOpen());
    replicas.cluster.stop();
  }
}
