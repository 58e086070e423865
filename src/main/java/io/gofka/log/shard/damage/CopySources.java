package io.gofka.log.shard.damage;

import io.gofka.log.message.CopyBatches;
import io.gofka.log.message.CopyBatches.Copy;
import io.gofka.log.message.CopyBatches.Source;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.ReadRemote;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.shard.tier.ShardTier;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TierPointer;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.bus.ToBroker;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where a repair asks for good copies: the other replicas, the bucket, the own disk, and logs that
 * are set aside.
 */
final class CopySources {
  /** Stands for the bucket where a broker id is expected. */
  static final int BUCKET = -1;

  /**
   * A source of copies.
   *
   * @param id of a broker, or {@link #BUCKET}
   * @param isSetAside whether the source is the broker's set-aside logs, which may have another
   *     history
   */
  record Holder(int id, boolean isSetAside) {
    boolean isBucket() {
      return id == BUCKET;
    }
  }

  /** Each wait lasts {@code remote.fetch.max.wait.ms} at most. */
  private static final int MAX_BUCKET_WAITS = 20;

  private final PartitionTable table;
  private final Loop loop;
  private final ShardTier tier;
  private final ShardCopies own;

  CopySources(PartitionTable table, Loop loop, ShardTier tier, ShardCopies own) {
    this.table = table;
    this.loop = loop;
    this.tier = tier;
    this.own = own;
  }

  /**
   * The sources in the order in which to ask them. This broker's replica is among them, since its
   * disk may have failed only for a while. Any broker may have a removed replica's log.
   */
  List<Holder> of(ShardPartition partition, long offset) {
    PartitionImage state = partition.image();
    List<Integer> sources = new ArrayList<>(state.replicas());
    sources.removeIf(id -> id == table.brokerId());
    sources.sort(Comparator.comparing(id -> !state.isr().contains(id)));
    if (pointerWith(partition, offset).isPresent()) {
      sources.add(BUCKET);
    }
    sources.add(table.brokerId());
    return Stream.concat(
            sources.stream().map(id -> new Holder(id, false)),
            table.image().brokers().keySet().stream()
                .filter(table.image()::isActive)
                .map(id -> new Holder(id, true)))
        .toList();
  }

  /** This broker's replica. */
  Holder own() {
    return new Holder(table.brokerId(), false);
  }

  /** Such as {@code broker 2 and the bucket}. */
  static String names(Collection<Integer> sources) {
    return sources.stream()
        .map(source -> source == BUCKET ? "the bucket" : "broker " + source)
        .collect(Collectors.joining(" and "));
  }

  /**
   * @param answered gets nothing if the source can't be reached; may be called at once
   */
  void ask(
      Holder source,
      ShardPartition partition,
      CopyBatches batches,
      Consumer<Optional<Copy>> answered) {
    CopyBatches request = source.isSetAside() ? batches.fromSetAside() : batches;
    if (source.id() == table.brokerId()) {
      own.copy(request, Integer.MAX_VALUE, copy -> answered.accept(Optional.of(copy)));
    } else if (source.isBucket()) {
      askBucket(partition, request, MAX_BUCKET_WAITS, answered);
    } else {
      loop.ask(
          LogAddresses.LOG_COPY_BATCHES.elsewhere(),
          new ToBroker<>(source.id(), request),
          copy -> answered.accept(Optional.of(copy)),
          unreachable -> answered.accept(Optional.empty()));
    }
  }

  private Optional<TierPointer> pointerWith(ShardPartition partition, long offset) {
    return partition
        .openLog()
        .flatMap(log -> log.tier().pointer())
        .filter(pointer -> Math.max(offset, pointer.startOffset()) < pointer.endOffset());
  }

  private void askBucket(
      ShardPartition partition, CopyBatches request, int waits, Consumer<Optional<Copy>> answered) {
    Optional<TierPointer> pointer = pointerWith(partition, request.startOffset());
    if (pointer.isEmpty() || waits < 0 || table.isStopping()) {
      answered.accept(Optional.empty());
      return;
    }
    long start = Math.max(request.startOffset(), pointer.get().startOffset());
    var part = new ReadRemote.Part(partition.id(), pointer.get(), start, CopyBatches.USUAL_BYTES);
    var read = new ReadRemote(List.of(part), CopyBatches.USUAL_BYTES);
    tier.read(
        read,
        results -> {
          ReadRemote.Result found = results.get(0);
          if (found.records().isReadable()) {
            Copy copy = copyOf(found.records(), start, request.endOffset());
            found.records().release();
            answered.accept(Optional.of(copy));
          } else if (found.failure().isPresent()) {
            answered.accept(Optional.empty());
          } else {
            tier.await(read, arrived -> askBucket(partition, request, waits - 1, answered));
          }
        });
  }

  private static Copy copyOf(ByteBuf records, long startOffset, long maxEndOffset) {
    Copy copy = Copy.none(startOffset, Source.UNCOMPACTED);
    ByteBuf batches = Unpooled.buffer();
    for (int position = records.readerIndex(); position < records.writerIndex(); ) {
      RecordBatch batch = new RecordBatch(records, position);
      if (batch.nextOffset() > maxEndOffset) {
        break;
      }
      batches.writeBytes(records, position, batch.sizeInBytes());
      copy =
          new Copy(
              startOffset,
              batch.nextOffset(),
              batches,
              batch.partitionLeaderEpoch(),
              copy.source());
      position += batch.sizeInBytes();
    }
    return copy;
  }
}
