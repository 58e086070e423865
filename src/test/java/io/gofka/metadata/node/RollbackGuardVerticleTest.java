package io.gofka.metadata.node;

import static io.gofka.support.TestLoop.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.MetadataFeed;
import io.gofka.metadata.controller.MetadataStateMachine;
import io.gofka.metadata.image.ControllerImage;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.raft.Recovery;
import io.gofka.metadata.raft.storage.ReplicaIdentity;
import io.gofka.metadata.record.MetadataRecordCodec;
import io.gofka.metadata.record.MetadataSnapshot;
import io.gofka.metadata.record.ToRecord;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.message.ClusterRecord;
import io.gofka.support.HeldTimers;
import io.gofka.support.TestLoop;
import io.gofka.system.process.Await;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RollbackGuardVerticleTest {
  private static final String STARTS = "starts";
  private static final int ELECTION = 0;

  private final MemoryDisk disk = new MemoryDisk();
  private ReplicaIdentity identity = ReplicaIdentity.of(new UUID(1, 1)).of("one", Optional.empty());

  @BeforeEach
  void applyThreeEntries() throws Exception {
    assertEquals(STARTS, runWithLog(10, 20, 30));
  }

  /** A broker starts and stops. Each number makes an entry; the last entry is the registration. */
  private String runWithLog(int... contents) throws Exception {
    return run(new MetadataFeed.Entries(log(contents)));
  }

  /** The same, but a snapshot has replaced the entries. */
  private String runWithSnapshot(int... contents) throws Exception {
    var machine = new MetadataStateMachine();
    for (LogEntry entry : log(contents)) {
      machine.onCommitted(
          entry.index(),
          () -> entry.isData() ? MetadataRecordCodec.decode(entry.payload()) : List.of());
    }
    var snapshot = MetadataSnapshot.encode(machine.committed());
    return run(new MetadataFeed.WholeState(contents.length - 1, snapshot));
  }

  /** The first entry creates the cluster. A negative number registers a controller process. */
  private static List<LogEntry> log(int... contents) {
    List<LogEntry> log = new ArrayList<>();
    for (int content : contents) {
      ByteBuf payload = Unpooled.EMPTY_BUFFER;
      if (log.isEmpty()) {
        payload = MetadataRecordCodec.encode(List.of(new ClusterRecord().clusterId("one")));
      } else if (content > 0) {
        payload = MetadataRecordCodec.encode(List.of(ToRecord.lostEpochs(content)));
      } else if (content < 0) {
        var controller =
            new ControllerImage(
                1, "c", new UUID(0, -content), List.of(), Optional.empty(), new TreeMap<>());
        payload = MetadataRecordCodec.encode(List.of(ToRecord.controller(controller)));
      }
      log.add(new LogEntry(1, log.size(), payload));
    }
    return log;
  }

  private String run(MetadataFeed feed) throws Exception {
    Vertx vertx = TestVertx.create(new VertxOptions().setEventLoopPoolSize(1));
    try {
      Bus bus = new Bus(vertx);
      var guard = new RollbackGuardVerticle(bus, List.of(disk), identity);
      await(vertx.deployVerticle(new MetadataVerticle(bus)));
      await(vertx.deployVerticle(new MetadataFollowerVerticle(bus)));
      return new TestLoop(vertx)
          .run(
              () ->
                  vertx
                      .deployVerticle(guard)
                      .compose(
                          id ->
                              bus.request(CommandAddresses.METADATA_FEED, feed)
                                  .compose(next -> guard.onRegistered(next - 1))
                                  .eventually(() -> vertx.undeploy(id)))
                      .map(STARTS)
                      .otherwise(Throwable::getMessage));
    } finally {
      await(vertx.close());
    }
  }

  private static void assertLost(String outcome) {
    assertTrue(outcome.contains("their log lacks entry 2"), outcome);
  }

  @Test
  void logThatContinuesIsAccepted() throws Exception {
    assertEquals(STARTS, runWithLog(10, 20, 30, 40));
  }

  @Test
  void longerLogWithAnotherEntryIsRefused() throws Exception {
    assertLost(runWithLog(10, 20, 31, 40));
  }

  @Test
  void shorterLogIsRefusedUntilTheFileIsDeleted() throws Exception {
    assertLost(runWithLog(10, 21));
    assertLost(runWithLog(10, 21, 30, 40));
    disk.delete(FileKnownEntry.NAME);
    assertEquals(STARTS, runWithLog(10, 21, 30, 40));
  }

  @Test
  void snapshotOfALogThatContinuesIsAccepted() throws Exception {
    assertEquals(STARTS, runWithLog(10, 20, 30, ELECTION, -1, 40));
    assertEquals(STARTS, runWithSnapshot(10, 20, 30, ELECTION, -1, 40, ELECTION, -2, 50));
    assertEquals(STARTS, runWithLog(10, 20, 30, ELECTION, -1, 40, ELECTION, -2, 50, 60));
  }

  @Test
  void snapshotWithAnElectionInPlaceOfTheKnownEntryIsRefused() throws Exception {
    assertEquals(STARTS, runWithLog(10, 20, 30, -1, 40));
    String outcome = runWithSnapshot(10, 20, 30, -1, ELECTION, -2, 50);
    assertTrue(outcome.contains("their log lacks entry 4"), outcome);
  }

  /** Each start from the same backup has its election and registration at the same indexes. */
  @Test
  void snapshotWithAnotherControllerProcessIsRefused() throws Exception {
    assertEquals(STARTS, runWithLog(10, 20, 30, ELECTION, -1, 40));
    String outcome = runWithSnapshot(10, 20, 30, ELECTION, -2, 40, 50);
    assertTrue(outcome.contains("their log lacks entry 5"), outcome);
  }

  @Test
  void entryIsStoredWithoutATimerOrAStop() throws Exception {
    Vertx vertx = TestVertx.create(new VertxOptions().setEventLoopPoolSize(1));
    try {
      Bus bus = new Bus(vertx);
      HeldTimers timers = new HeldTimers(vertx);
      timers.hold();
      var guard = new RollbackGuardVerticle(bus, List.of(disk), identity);
      await(vertx.deployVerticle(new MetadataVerticle(bus)));
      await(vertx.deployVerticle(new MetadataFollowerVerticle(bus)));
      var feed = new MetadataFeed.Entries(log(10, 20, 30, 40));
      new TestLoop(vertx)
          .run(
              () -> {
                guard.init(timers, vertx.getOrCreateContext());
                return guard
                    .start()
                    .compose(on -> bus.request(CommandAddresses.METADATA_FEED, feed));
              });

      var file = new FileKnownEntry(List.of(disk));
      Await.until("the write", () -> file.read("one").orElseThrow().entry().index() == 3);
    } finally {
      await(vertx.close());
    }
  }

  @Test
  void recoveryEndsTheRefusal() throws Exception {
    assertLost(runWithLog(10, 21));
    identity =
        ReplicaIdentity.of(new UUID(1, 1))
            .of("one", Optional.of(new Recovery(1, new UUID(2, 2), 0, 0, 0, 0)));
    assertEquals(STARTS, runWithLog(5));
  }

  @Test
  void damagedFileIsIgnored() throws Exception {
    disk.replace(FileKnownEntry.NAME, new byte[20]);
    assertEquals(STARTS, runWithLog(5));
  }
}
