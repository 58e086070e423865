package io.gofka.log.shard;

import io.gofka.common.Clock;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.journal.Journals;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.CleanLog;
import io.gofka.log.message.DeleteRecordsBefore;
import io.gofka.log.message.DescribeDamage;
import io.gofka.log.message.FindOffsets;
import io.gofka.log.message.FindOpenTransactions.Open;
import io.gofka.log.message.GiveUpRecords;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogDirs;
import io.gofka.log.message.LogShards;
import io.gofka.log.message.MeasureTiers;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadResult;
import io.gofka.log.message.ScrubLogs;
import io.gofka.log.message.WriteTransactionMarkers;
import io.gofka.log.partition.Cleanings;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.replica.FollowerMessage;
import io.gofka.log.replica.FromFollower;
import io.gofka.log.replica.FromLeader;
import io.gofka.log.replica.LeaderMessage;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.log.replica.StreamChanged;
import io.gofka.log.segment.LogSlice;
import io.gofka.log.segment.Segment;
import io.gofka.log.shard.table.LedPartition;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.work.TransferThrottles;
import io.gofka.log.tier.LazyBucket;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.Disks;
import io.gofka.platform.disk.FileReserve;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.platform.disk.ReserveUse;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Creates the {@link LogShardVerticle} of a simulated broker, and lets the simulation look into its
 * logs.
 */
public final class SimulatedShard {
  /** A broker's bucket, and the size of the pieces that it uploads. */
  public record Tier(LazyBucket bucket, int pieceBytes) {}

  /**
   * A batch in a log.
   *
   * @param crc computed over all but offset and epoch, so that damaged records show
   */
  public record Batch(
      long baseOffset,
      long nextOffset,
      int leaderEpoch,
      long crc,
      long producerId,
      int producerEpoch,
      int baseSequence) {
    public static Batch of(RecordBatch batch) {
      return new Batch(
          batch.baseOffset(),
          batch.nextOffset(),
          batch.partitionLeaderEpoch(),
          batch.computedCrc(),
          batch.producerId(),
          batch.producerEpoch(),
          batch.baseSequence());
    }
  }

  private final Bus bus;
  private final LogShardVerticle verticle;
  private final Clock clock;
  private final Map<Segment, Places> places = new HashMap<>();

  public SimulatedShard(
      Bus bus,
      int brokerId,
      long brokerEpoch,
      BrokerConfig config,
      MemoryDisk disk,
      int journalBytes,
      String bootId,
      Optional<Tier> tier,
      Clock clock,
      Supplier<UUID> uniqueIds) {
    this.bus = bus;
    this.clock = clock;
    LogDirs directories =
        new LogDirs(
            new OneDisk(disk, Optional.of(bootId)),
            List.of("data"),
            new TreeMap<>(),
            Map.of(),
            Optional.empty(),
            new Journals(journalBytes));
    this.verticle =
        new LogShardVerticle(
            bus,
            0,
            new LogShards(1),
            brokerId,
            brokerEpoch,
            directories,
            config,
            new TransferThrottles(config, clock.nowMs()),
            tier.map(Tier::bucket),
            clock,
            uniqueIds,
            tier.map(Tier::pieceBytes).orElse(0),
            // About every second process stops and creates folders as if it had many logs.
            brokerEpoch % 2 == 0 ? 1 : ShardClosing.MANY_LOGS);
  }

  public LogShardVerticle verticle() {
    return verticle;
  }

  // ---- requests

  private <Q, R> void ask(Address<Q, R> address, Q request, Consumer<R> reply) {
    bus.request(address.at(0), request)
        .onComplete(
            reply::accept,
            refused -> {
              throw new IllegalStateException(address.name() + " has failed", refused);
            });
  }

  public void append(AppendRecords request, Consumer<List<AppendResult>> reply) {
    ask(LogAddresses.LOG_APPEND, request, reply);
  }

  public void writeMarkers(
      WriteTransactionMarkers request, Consumer<List<WriteTransactionMarkers.Written>> reply) {
    ask(LogAddresses.LOG_WRITE_MARKERS, request, reply);
  }

  public void read(ReadRecords request, Consumer<List<ReadResult>> reply) {
    ask(LogAddresses.LOG_READ, request, reply);
  }

  public void findOffsets(FindOffsets request, Consumer<List<FindOffsets.Found>> reply) {
    ask(LogAddresses.LOG_FIND_OFFSETS, request, reply);
  }

  public void deleteRecords(
      DeleteRecordsBefore request, Consumer<List<DeleteRecordsBefore.Deleted>> reply) {
    ask(LogAddresses.LOG_DELETE_RECORDS, request, reply);
  }

  /** Begins a round of compaction, if the partition is due for one. */
  public void clean(TopicIdPartition partition) {
    ask(LogAddresses.LOG_CLEAN, new CleanLog(partition, Cleanings.UNLIMITED), begun -> {});
  }

  public void scrub() {
    ask(LogAddresses.LOG_SCRUB, new ScrubLogs(Optional.empty()), begun -> {});
  }

  public void giveUp(GiveUpRecords request, Consumer<GiveUpRecords.Lost> reply) {
    ask(LogAddresses.LOG_GIVE_UP, request, reply);
  }

  public void onFollowerMessages(int followerId, long brokerEpoch, List<FollowerMessage> messages) {
    ask(
        ReplicaAddresses.REPLICA_FROM_FOLLOWER,
        new FromFollower(followerId, brokerEpoch, messages),
        done -> {});
  }

  public void onLeaderMessages(int leaderId, List<LeaderMessage> messages, Runnable takenIn) {
    ask(
        ReplicaAddresses.REPLICA_FROM_LEADER,
        new FromLeader(leaderId, messages),
        done -> takenIn.run());
  }

  public void onStream(StreamChanged change) {
    ask(ReplicaAddresses.REPLICA_STREAM, change, done -> {});
  }

  // ---- what is in it

  private Optional<ShardPartition> partition(TopicIdPartition partition) {
    return verticle.core().flatMap(core -> core.table().partition(partition));
  }

  private Optional<PartitionLog> log(TopicIdPartition partition) {
    return partition(partition).flatMap(ShardPartition::openLog);
  }

  /**
   * How far a replica is.
   *
   * @param leadsInEpoch in which it takes itself for the leader, -1 when it doesn't
   */
  public record Standing(
      long logStartOffset, long logEndOffset, long highWatermark, int leadsInEpoch) {}

  /** Nothing when it hasn't the partition's log open. */
  public Optional<Standing> standing(TopicIdPartition partition) {
    ShardPartition here = partition(partition).orElse(null);
    PartitionLog log = here == null ? null : here.openLog().orElse(null);
    if (log == null) {
      return Optional.empty();
    }
    LedPartition led = here.led().orElse(null);
    return Optional.of(
        new Standing(
            log.logStartOffset(),
            log.logEndOffset(),
            log.highWatermark(),
            led == null ? -1 : led.leaderEpoch()));
  }

  /** As far as this replica knows it; empty if the topic is not tiered. */
  public Optional<TierPointer> pointer(TopicIdPartition partition) {
    return log(partition).flatMap(log -> log.tier().pointer());
  }

  /** Of the tiered partitions that it leads. */
  public List<MeasureTiers.Partition> measureTiers() {
    return verticle.core().orElseThrow().tier().measure();
  }

  public List<Open> openTransactions(TopicIdPartition partition) {
    return log(partition)
        .orElseThrow()
        .producers()
        .oldestOpen(partition.topicPartition(), 0, Integer.MAX_VALUE);
  }

  /** Whether it has the partition's log open. */
  public boolean has(TopicIdPartition partition) {
    return log(partition).isPresent();
  }

  /** -1 when it has none. */
  public long highWatermark(TopicIdPartition partition) {
    return log(partition).map(PartitionLog::highWatermark).orElse(-1L);
  }

  /** -1 when it has none. */
  public long logEndOffset(TopicIdPartition partition) {
    return log(partition).map(PartitionLog::logEndOffset).orElse(-1L);
  }

  /** Whether the log has records below this offset that aren't synced. */
  public boolean hasUnsyncedBelow(TopicIdPartition partition, long offset) {
    return log(partition)
        .filter(log -> log.durability().durableOffset() < Math.min(offset, log.logEndOffset()))
        .isPresent();
  }

  /** -1 when it has none. */
  public long lastStableOffset(TopicIdPartition partition) {
    return log(partition).map(PartitionLog::lastStableOffset).orElse(-1L);
  }

  /** The epoch in which it takes itself for the leader, -1 when it doesn't. */
  public int leadsInEpoch(TopicIdPartition partition) {
    return partition(partition)
        .flatMap(ShardPartition::led)
        .map(LedPartition::leaderEpoch)
        .orElse(-1);
  }

  /** The batches at or behind an offset, in order. */
  public List<Batch> batches(TopicIdPartition partition, long fromOffset) {
    return rawBatches(partition, fromOffset).stream().map(Batch::of).toList();
  }

  /** The same with their bytes, which are the disk's. */
  public List<RecordBatch> rawBatches(TopicIdPartition partition, long fromOffset) {
    PartitionLog log = log(partition).orElseThrow();
    List<RecordBatch> found = new ArrayList<>();
    for (Segment segment : log.segments()) {
      if (segment.endOffset() > fromOffset) {
        places.computeIfAbsent(segment, any -> new Places()).addBatches(segment, fromOffset, found);
      }
    }
    return found;
  }

  public DescribeDamage.Report damage() {
    return verticle.core().orElseThrow().damage().describe(new DescribeDamage(Optional.empty()));
  }

  /**
   * A batch that the next read gets from the disk.
   *
   * @param nextBatch the offset at which the next batch begins
   * @param segmentEnd where the segment may end once it is complete
   */
  public record ColdBatch(
      String path,
      int position,
      int sizeBytes,
      long baseOffset,
      long nextBatch,
      long segmentStart,
      long segmentEnd) {}

  public List<ColdBatch> coldBatches(TopicIdPartition partition, MemoryDisk disk) {
    List<ColdBatch> cold = new ArrayList<>();
    Optional<PartitionLog> log =
        partition(partition)
            .filter(here -> !here.isBeingTruncated())
            .flatMap(ShardPartition::openLog)
            .filter(open -> !open.compaction().isSwapping());
    Set<String> files = Set.copyOf(disk.files(LogFiles.SEGMENT));
    for (Segment segment : log.map(PartitionLog::segments).orElse(List.of())) {
      if (files.contains(segment.path())) {
        addCold(log.get(), segment, disk, cold);
      }
    }
    return cold;
  }

  private void addCold(PartitionLog log, Segment segment, MemoryDisk disk, List<ColdBatch> cold) {
    ByteBuf bytes = Unpooled.wrappedBuffer(disk.content(segment.path()));
    boolean isActive = segment == log.segments().get(log.segmentCount() - 1);
    for (int at = 0; at < segment.sizeBytes(); ) {
      RecordBatch batch = new RecordBatch(bytes, at);
      int end = at + batch.sizeInBytes();
      boolean isWarm = new LogSlice(Optional.of(segment), at, end - at).isVerified(clock.nowMs());
      if (!isWarm && batch.baseOffset() >= log.logStartOffset()) {
        cold.add(
            new ColdBatch(
                segment.path(),
                at,
                end - at,
                at == 0 ? segment.baseOffset() : batch.baseOffset(),
                end < segment.sizeBytes()
                    ? new RecordBatch(bytes, end).baseOffset()
                    : batch.nextOffset(),
                segment.baseOffset(),
                isActive ? Long.MAX_VALUE : segment.endOffset()));
      }
      at = end;
    }
  }

  /** Whether the records from the log's start on are on the disk as they were written. */
  public boolean readsAsWritten(TopicIdPartition partition) {
    PartitionLog log = log(partition).orElseThrow();
    try {
      for (Segment segment : log.reader().segmentsFrom(log.logStartOffset())) {
        if (segment.baseOffset() >= log.logStartOffset() && segment.sizeBytes() > 0) {
          ByteBuffer read = ByteBuffer.allocate(segment.sizeBytes());
          segment.file().read(read, 0);
          if (!Arrays.equals(read.array(), MemoryDisk.bytes(segment.file()))) {
            return false;
          }
        }
      }
      return true;
    } catch (IOException unreadable) {
      return false;
    }
  }

  /** Known start positions of a segment's batches. */
  private static final class Places {
    private final TreeMap<Long, Integer> positions = new TreeMap<>();
    private int knownBytes;

    private void addBatches(Segment segment, long fromOffset, List<RecordBatch> found) {
      ByteBuf bytes;
      try {
        bytes = Unpooled.wrappedBuffer(MemoryDisk.bytes(segment.file()));
      } catch (IOException impossible) {
        throw new UncheckedIOException(impossible);
      }
      int end = segment.sizeBytes();
      if (end < knownBytes) {
        positions.clear(); // It has been cut.
      }
      knownBytes = end;
      Map.Entry<Long, Integer> before = positions.floorEntry(fromOffset);
      for (int at = before == null ? 0 : before.getValue(); at < end; ) {
        RecordBatch batch = new RecordBatch(bytes, at);
        positions.put(batch.baseOffset(), at);
        if (batch.nextOffset() > fromOffset) {
          found.add(batch);
        }
        at += batch.sizeInBytes();
      }
    }
  }

  /** The only log directory, which outlives the broker's process. */
  private record OneDisk(MemoryDisk content, Optional<String> bootId) implements Disks {
    @Override
    public Disk disk(
        String directory,
        String description,
        FileReserve reserve,
        Function<String, ReserveUse> reserveUse) {
      return content;
    }

    @Override
    public Closeable lock(String directory) {
      return () -> {};
    }

    @Override
    public FileReserve reserve(String directory) {
      return FileReserve.none();
    }

    @Override
    public boolean areOnOneDisk(String one, String other) {
      return true;
    }

    @Override
    public boolean areInMemory() {
      return true;
    }

    @Override
    public boolean mayBeSlow() {
      return true;
    }

    @Override
    public Space space(String directory) {
      return new Space(Long.MAX_VALUE, Long.MAX_VALUE);
    }
  }
}
