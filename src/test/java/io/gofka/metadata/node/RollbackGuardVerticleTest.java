package io.gofka.metadata.node;

import static io.gofka.support.TestLoop.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.MetadataFeed;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.raft.Recovery;
import io.gofka.metadata.raft.storage.ReplicaIdentity;
import io.gofka.metadata.record.MetadataRecordCodec;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.support.TestLoop;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RollbackGuardVerticleTest {
  private static final String STARTS = "starts";

  private final MemoryDisk disk = new MemoryDisk();
  private ReplicaIdentity identity = ReplicaIdentity.of(new UUID(1, 1)).of("one", Optional.empty());

  @BeforeEach
  void applyThreeEntries() throws Exception {
    assertEquals(STARTS, runWithLog(10, 20, 30));
  }

  /** A broker starts and stops. Each number makes an entry; the last entry is the registration. */
  private String runWithLog(int... contents) throws Exception {
    List<LogEntry> log = new ArrayList<>();
    for (int content : contents) {
      log.add(
          new LogEntry(
              1, log.size(), MetadataRecordCodec.encode(List.of(ToRecord.lostEpochs(content)))));
    }
    Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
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
                              bus.request(
                                      CommandAddresses.METADATA_FEED, new MetadataFeed.Entries(log))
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
