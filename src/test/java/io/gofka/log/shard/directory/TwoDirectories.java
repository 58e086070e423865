package io.gofka.log.shard.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.DescribeLogs.LogDescription;
import io.gofka.log.message.MoveLogs;
import io.gofka.log.message.MoveLogs.Move;
import io.gofka.log.shard.LogShard;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.log.shard.ShardFixture;
import io.gofka.log.shard.ShardRetries;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.disk.FaultyDisk;
import io.gofka.platform.disk.MemoryDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;

/** A shard with two log directories, and a topic that lies in the first of them. */
abstract class TwoDirectories {
  static final TopicImage TOPIC = ShardFixture.topic("topic", 1);
  static final TopicIdPartition ID = TOPIC.partition(0);

  static final int MEBI = 1 << 20;

  final MemoryDisk memoryA = new MemoryDisk();
  final MemoryDisk memoryB = new MemoryDisk();
  final FaultyDisk a = new FaultyDisk(memoryA, "/a");
  final FaultyDisk b = new FaultyDisk(memoryB, "/b");
  final ShardFixture fixture = new ShardFixture(a, b);
  final ManualShardHost host = fixture.host();
  LogShard shard;

  @BeforeEach
  void start() throws IOException {
    start(ShardFixture.LARGE_JOURNAL);
  }

  void start(int journalBytes) throws IOException {
    fixture.withJournals(journalBytes);
    fixture.change(TOPIC, Map.of("internal.segment.bytes", "700", "gofka.durability", "fsync"));
    restart();
  }

  /** As after the death of the process. */
  void restart() throws IOException {
    restart(List.of(a, b), new TreeMap<>());
  }

  void restart(List<FaultyDisk> disks, SortedMap<String, String> offline) throws IOException {
    fixture.start(disks, offline);
    shard = fixture.shard();
  }

  List<AppendResult> append(String value) {
    return fixture.append(ID, value);
  }

  List<String> appendMany(int from, int count) {
    List<String> values = new ArrayList<>();
    for (int i = from; i < from + count; i++) {
      List<AppendResult> answer = append("v" + i);
      host.runAll();
      assertEquals(ErrorCode.NONE, answer.get(0).error());
      values.add("v" + i);
    }
    return values;
  }

  ErrorCode move(String directory) {
    return move(ID, directory);
  }

  ErrorCode move(TopicIdPartition partition, String directory) {
    return shard
        .moves()
        .move(new MoveLogs(List.of(new Move(partition.topicPartition(), directory))))
        .get(0)
        .error();
  }

  void finishMove() {
    host.runAll();
    for (int i = 0; i < 50; i++) {
      host.advance(ShardRetries.FIRST_TRIAL_MS / 40);
      host.runAll();
    }
  }

  Optional<LogDescription> described(boolean future) {
    return shard.queries().describe().logs().stream()
        .filter(log -> log.partition().equals(ID) && log.isFuture() == future)
        .findFirst();
  }

  String directory() {
    return described(false).orElseThrow().directory();
  }

  List<String> values() {
    return fixture.records(ID).stream()
        .map(record -> record.substring(record.indexOf('=') + 1))
        .toList();
  }

  void throttleMoves(int bytesPerSecond) {
    host.throttle(
        BrokerConfig.of(
            Map.of(
                "replica.alter.log.dirs.io.max.bytes.per.second",
                Integer.toString(bytesPerSecond))));
  }
}
