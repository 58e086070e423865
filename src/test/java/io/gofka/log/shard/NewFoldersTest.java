package io.gofka.log.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.log.Batches;
import io.gofka.log.QuietRecovery;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.LogState;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.FaultyDisk;
import io.gofka.platform.disk.FaultyDisk.Fault;
import io.gofka.platform.disk.ForwardingDisk;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.platform.disk.StoppingDisk;
import io.gofka.support.Seeds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Folders that are created before their first records, while other things happen. */
@ExtendWith(QuietRecovery.class)
class NewFoldersTest {
  private static final int PARTITIONS = 3;
  private static final TopicImage TOPIC = ShardFixture.topic("topic", PARTITIONS);

  private static final class Broker {
    final MemoryDisk memory = new MemoryDisk();
    final FaultyDisk faulty = new FaultyDisk(memory, "memory");
    final StoppingDisk stopping = new StoppingDisk(faulty);
    final List<String> created = new ArrayList<>();
    final ShardFixture fixture =
        new ShardFixture(
            new ForwardingDisk(stopping) {
              @Override
              public void createFolder(String name) throws IOException {
                super.createFolder(name);
                created.add(name);
              }

              // As a real disk answers after an I/O error.
              @Override
              public boolean isFolder(String name) {
                return !(hidesFolders && faulty.hasMetFault()) && super.isFolder(name);
              }
            });
    boolean hidesFolders;

    Broker() throws IOException {
      fixture.host().manyLogs = PARTITIONS;
      fixture.start();
    }

    /** Returns before the worker has run. */
    void beginCreation(TopicImage topic) {
      fixture.change(topic, Map.of());
      fixture.host().endTurn();
    }

    List<String> folders() {
      return memory.list(Disk.ROOT).stream().filter(memory::isFolder).toList();
    }

    void assertWritable(TopicImage topic) throws IOException {
      for (int i = 0; i < PARTITIONS; i++) {
        assertEquals(LogState.SERVING, fixture.state(topic.partition(i)));
        assertEquals(ErrorCode.NONE, fixture.errorOfAppend(topic.partition(i), "first"));
      }
      assertTrue(fixture.stop());
      faulty.losePower(new Random(Seeds.single(1)));
      fixture.start();
      for (int i = 0; i < PARTITIONS; i++) {
        assertEquals(List.of("0=first"), fixture.records(topic.partition(i)));
      }
      assertTrue(folders().stream().noneMatch(name -> name.endsWith(LogDirectory.STRAY_SUFFIX)));
    }
  }

  @Test
  void appendWaitsForTheFolder() throws IOException {
    Broker broker = new Broker();
    broker.beginCreation(TOPIC);
    var batch = Batches.plain(ManualShardHost.NOW, "early");
    var answer = broker.fixture.append(TOPIC.partition(0), batch, Origin.CLIENT, 1);
    broker.fixture.host().endTurn();
    assertEquals(List.of(), answer);
    broker.fixture.host().runAll();
    assertEquals(ErrorCode.NONE, answer.get(0).error());
    assertEquals(List.of("0=early"), broker.fixture.records(TOPIC.partition(0)));
  }

  @Test
  void topicThatIsCreatedAgainMeanwhileGetsFoldersOfItsOwn() throws IOException {
    Broker broker = new Broker();
    broker.beginCreation(TOPIC);
    broker.fixture.delete(TOPIC.partition(0));
    var again = new TopicImage(new UUID(9, 9), TOPIC.name(), TOPIC.partitions());
    broker.beginCreation(again);
    broker.fixture.host().runAll();
    broker.assertWritable(again);
  }

  @Test
  void powerFailureAtAnyStepLeavesWritablePartitionsAndNoKeptFolder() throws IOException {
    Random random = new Random(Seeds.single(1));
    boolean isComplete = false;
    for (int steps = 0; !isComplete; steps++) {
      Broker broker = new Broker();
      broker.stopping.stopAfter(steps);
      broker.beginCreation(TOPIC);
      broker.fixture.host().runAll();
      isComplete = !broker.stopping.isStopped();
      assertTrue(!isComplete || broker.folders().size() == PARTITIONS);
      broker.faulty.losePower(random);
      broker.stopping.goOn();
      broker.fixture.start();
      broker.assertWritable(TOPIC);
    }
  }

  /** A move to another directory depends on whether the log has a folder. */
  @Test
  void diskFaultAtAnyStepIsLeftToTheFirstAppend() throws IOException {
    boolean met = true;
    for (int at = 1; met; at++) {
      Broker broker = new Broker();
      broker.faulty.fail(Fault.EIO, at, false);
      broker.hidesFolders = true;
      broker.beginCreation(TOPIC);
      broker.fixture.host().runAll();
      met = broker.faulty.hasMetFault();
      broker.faulty.heal();
      broker.hidesFolders = false;
      for (int i = 0; i < PARTITIONS; i++) {
        boolean hasFolder = broker.created.contains(TOPIC.partition(i).toString());
        assertEquals(hasFolder, broker.fixture.log(TOPIC.partition(i)).isOnDisk());
      }
      broker.assertWritable(TOPIC);
    }
  }

  @Test
  void stopWaitsForOneTaskOnly() throws IOException {
    Broker broker = new Broker();
    broker.beginCreation(ShardFixture.topic("large", 3 * ShardNewFolders.CREATED_AT_ONCE));
    assertTrue(broker.fixture.stop());
    assertEquals(ShardNewFolders.CREATED_AT_ONCE, broker.folders().size());
  }

  /** The check of a later start tells a lost replica by its missing folder. */
  @Test
  void startCreatesNoFolder() throws IOException {
    Broker broker = new Broker();
    broker.beginCreation(TOPIC);
    broker.fixture.start();
    assertEquals(List.of(), broker.folders());
    assertFalse(broker.fixture.log(TOPIC.partition(0)).isOnDisk());
  }
}
