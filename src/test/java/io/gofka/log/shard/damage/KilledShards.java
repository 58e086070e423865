package io.gofka.log.shard.damage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.OffsetRange;
import io.gofka.log.disk.DiskTask;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.message.DescribeDamage;
import io.gofka.log.message.DescribeDamage.Report;
import io.gofka.log.message.GiveUpRecords;
import io.gofka.log.message.GiveUpRecords.Lost;
import io.gofka.log.partition.LogState;
import io.gofka.log.shard.DivergingShards;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.platform.disk.MemoryDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;

/** Brokers are killed, and their only segment, which has no index, is damaged before they start. */
abstract class KilledShards {
  static final String SEGMENT = LogFiles.segment("t-0", 0);
  static final int SECTOR_BYTES = 512;
  static final int RECORDS = 60;

  enum Loss {
    ZEROED,
    GARBLED,
    UNREADABLE
  }

  RottingShards shards;
  private int brokers;
  byte[] written;

  void start(int count) throws IOException {
    brokers = count;
    shards = new RottingShards(count, Map.of("internal.segment.bytes", "100000"));
    for (int broker = 1; broker <= count; broker++) {
      shards.broker(broker).host().boot("first");
    }
    killAll();
    shards.connect();
  }

  void append(int records) throws IOException {
    shards.append(records);
    shards.age();
    written = shards.broker(1).bytes(shards.id);
  }

  @AfterEach
  void stop() {
    shards.cluster.stop();
  }

  MemoryDisk disk(int broker) {
    return shards.broker(broker).disk();
  }

  void sync(int broker) throws IOException {
    DiskTask flush = shards.log(broker).flush();
    flush.run();
    flush.done();
  }

  void lose(int broker, int sector, Loss loss) {
    lose(broker, sector * SECTOR_BYTES, (sector + 1) * SECTOR_BYTES, loss);
  }

  void lose(int broker, int from, int to, Loss loss) {
    byte[] bytes = disk(broker).content(SEGMENT);
    for (int at = from; at < Math.min(to, bytes.length); at++) {
      switch (loss) {
        case ZEROED -> bytes[at] = 0;
        case GARBLED -> disk(broker).flip(SEGMENT, at, at % Byte.SIZE);
        case UNREADABLE -> disk(broker).makeUnreadable(SEGMENT, at);
      }
    }
  }

  void killAll() throws IOException {
    IntStream.rangeClosed(1, brokers).forEach(shards::isolate);
    for (int broker = 1; broker <= brokers; broker++) {
      shards.broker(broker).kill();
    }
  }

  void killAllWithoutALeader() throws IOException {
    killAllWithoutALeader(2, List.of(1, 2, 3));
  }

  void killAllWithoutALeader(int leaderEpoch, List<Integer> isr) throws IOException {
    shards.cluster.change("t", new PartitionImage(List.of(1, 2, 3), isr, -1, leaderEpoch, 100));
    killAll();
    shards.connect();
    shards.cluster.advance(30_000);
  }

  LogState state(int broker) {
    return shards.broker(broker).shard().table().partition(shards.id).orElseThrow().state();
  }

  void assertWhole(int... whole) throws IOException {
    for (int broker : whole) {
      assertEquals(LogState.SERVING, state(broker), "broker " + broker);
      assertArrayEquals(written, shards.broker(broker).bytes(shards.id), "broker " + broker);
      assertEquals(List.of(), DivergingShards.setAside(disk(broker)));
    }
  }

  Lost ask(int broker, List<OffsetRange> confirmed) {
    List<Lost> answer = new ArrayList<>();
    shards
        .broker(broker)
        .shard()
        .damage()
        .giveUp(new GiveUpRecords(shards.id, confirmed), answer::add);
    shards.cluster.settle();
    return answer.get(0);
  }

  Report report(int broker) {
    return shards.broker(broker).shard().damage().describe(new DescribeDamage(Optional.empty()));
  }

  void giveUp(int broker) {
    assertEquals(Optional.empty(), ask(broker, ask(broker, List.of()).ranges()).refusal());
    shards.cluster.advance(20_000);
    assertEquals(0, report(broker).waitingLogs());
  }

  void truncate(int sizeBytes) throws IOException {
    try (var file = disk(1).open(SEGMENT)) {
      file.truncate(sizeBytes);
    }
  }
}
