package io.gofka.log.shard;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.aside.SetAsideFolder;
import io.gofka.log.shard.ReplicatedShards.Broker;
import io.gofka.log.shard.directory.SetAsideExpiry;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.UncleanElection;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.FaultyDisk;
import io.gofka.platform.disk.ForwardingDisk;
import io.gofka.platform.disk.MemoryDisk;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A partition on three brokers with min ISR 2. Broker 1 leads first, and its disk can fail. */
public final class DivergingShards {
  public final ReplicatedShards cluster = new ReplicatedShards(3);
  public final Broker one = cluster.broker(1);
  public final FaultyDisk faults = new FaultyDisk(one.disk(), "/one");
  public final TopicIdPartition id;
  public long freeBytes = Long.MAX_VALUE;

  public DivergingShards(Map<String, String> settings) throws IOException {
    this(settings, ShardFixture.LARGE_JOURNAL);
  }

  public DivergingShards(Map<String, String> settings, int journalBytes) throws IOException {
    cluster.withJournals(journalBytes);
    one.use(
        new ForwardingDisk(faults) {
          @Override
          public boolean refusesWrites(long bytes) {
            return bytes > freeBytes || super.refusesWrites(bytes);
          }
        });
    cluster.start();
    var all =
        new HashMap<>(
            Map.of(
                "min.insync.replicas",
                "2",
                "gofka.durability",
                "fsync",
                "internal.segment.bytes",
                "200"));
    all.putAll(settings);
    cluster.configure("t", all);
    id = cluster.lead("t", 1, 1, 1, 2, 3);
    cluster.connect(2, 3);
    reconnect();
  }

  public void append(int count) {
    for (int i = 0; i < count; i++) {
      cluster.append(id, 1, "v" + i);
      cluster.settle();
    }
  }

  /** Broker 1 gets four records that no other broker has; returns their batches. */
  public byte[] divergeAt(int offset) throws IOException {
    append(offset);
    int common = offset == 0 ? 0 : one.bytes(id).length;
    isolate();
    append(4);
    byte[] all = one.bytes(id);
    return Arrays.copyOfRange(all, common, all.length);
  }

  public void isolate() {
    cluster.cut(1, 2);
    cluster.cut(1, 3);
  }

  public void reconnect() {
    cluster.connect(1, 2);
    cluster.connect(1, 3);
    cluster.advance(2_000);
  }

  /** The first member of the ISR leads in the next epoch. */
  public void elect(Integer... isr) {
    change(state().replicas(), List.of(isr), state().uncleanLeaderEpoch());
  }

  public void electUncleanly(int leader) {
    change(state().replicas(), List.of(leader), state().leaderEpoch() + 1);
  }

  /** As after a crash of all brokers: the leader has all committed records below the offset. */
  public void electByLogs(int leader, long safeEndOffset) {
    PartitionImage next = next(state(), state().replicas(), List.of(leader), 0);
    int epoch = next.leaderEpoch();
    cluster.change(
        "t",
        new PartitionImage(
            next.replicas(),
            next.isr(),
            List.of(),
            List.of(),
            leader,
            epoch,
            next.partitionEpoch(),
            List.of(),
            List.of(),
            next.leaderRecoveryState(),
            List.of(),
            epoch,
            List.of(new UncleanElection(epoch, safeEndOffset))));
    cluster.settle();
  }

  public void removeFirstReplica() {
    change(List.of(2, 3), List.of(2, 3), state().uncleanLeaderEpoch());
  }

  private void change(List<Integer> replicas, List<Integer> isr, int uncleanEpoch) {
    cluster.change("t", next(state(), replicas, isr, uncleanEpoch));
    cluster.settle();
  }

  public static PartitionImage next(
      PartitionImage before, List<Integer> replicas, List<Integer> isr, int uncleanEpoch) {
    return new PartitionImage(
        replicas,
        isr,
        List.of(),
        List.of(),
        isr.isEmpty() ? PartitionImage.NO_LEADER : isr.get(0),
        before.leaderEpoch() + 1,
        before.partitionEpoch() + 1,
        List.of(),
        List.of(),
        LeaderRecoveryState.RECOVERED,
        List.of(),
        uncleanEpoch);
  }

  public PartitionImage state() {
    return cluster.state(id);
  }

  /** So much time passes for broker 1, and it checks its expiring folders. */
  public void checkAfter(long durationMs) {
    one.host().elapse(durationMs);
    cluster.advance(2 * SetAsideExpiry.CHECK_INTERVAL_MS);
  }

  /** Kind, reason and offsets of each folder. */
  public static List<String> setAside(Disk disk) throws IOException {
    return SetAsideFolder.list(disk).stream()
        .map(
            it ->
                "%s %s %d-%d"
                    .formatted(
                        it.kind(),
                        it.note().reason(),
                        it.note().startOffset(),
                        it.note().endOffset()))
        .toList();
  }

  public static byte[] batches(MemoryDisk disk, SetAsideFolder folder) {
    var bytes = new ByteArrayOutputStream();
    folder.segments().forEach(segment -> bytes.writeBytes(disk.content(segment)));
    return bytes.toByteArray();
  }
}
