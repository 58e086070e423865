package io.gofka.coordinator.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.runtime.CoordinatorSettings;
import io.gofka.coordinator.runtime.CoordinatorVerticle;
import io.gofka.coordinator.runtime.LogBatch;
import io.gofka.coordinator.runtime.RecordCodec;
import io.gofka.coordinator.schema.SchemaAddresses.Entry;
import io.gofka.coordinator.schema.SchemaAddresses.Excerpt;
import io.gofka.coordinator.schema.SchemaAddresses.Exchange;
import io.gofka.log.message.FindOffsets;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogShards;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadRecords.PartitionRead;
import io.gofka.log.message.ReadResult;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.bus.Bus;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.compression.Codec;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** Appends to {@code _schemas} and reads it for all brokers, while this broker leads it. */
public final class SchemaWriterVerticle extends CoordinatorVerticle<Entry, SchemaWriter> {
  /** A key of the first partition, however many the topic has. */
  private static final String KEY = "";

  private static final int MAX_READ_BYTES = 1 << 20;

  /** The reads don't wait, so nobody needs their ids to end them. */
  private static final long READ_ID = -1;

  private final LogShards shards;

  public SchemaWriterVerticle(Bus bus, int brokerId, LogShards shards, Clock clock) {
    super(
        bus,
        brokerId,
        shards,
        new CoordinatorSettings(
            TopicImage.SCHEMAS, RegistryVerticle.MAX_EXCHANGE_MS, MAX_READ_BYTES, Codec.NONE),
        new EntryCodec(),
        clock);
    this.shards = shards;
  }

  @Override
  protected SchemaWriter newStateMachine(TopicIdPartition partition, int coordinatorEpoch) {
    return new SchemaWriter(partition.topicId(), coordinatorEpoch);
  }

  @Override
  protected void serveRequests() {
    serveProven(SchemaAddresses.SCHEMAS_WRITE, asked -> KEY, SchemaWriter::on);
    register(
        SchemaAddresses.SCHEMAS_EXCHANGE,
        asked ->
            bus.request(SchemaAddresses.SCHEMAS_WRITE, asked).compose(epoch -> read(asked, epoch)));
  }

  private Future<Excerpt> read(Exchange asked, int leaderEpoch) {
    var partition = new TopicIdPartition(asked.topicId(), TopicImage.SCHEMAS, 0);
    return (asked.offset() == 0
            ? logStartOffset(partition, leaderEpoch)
            : Future.succeededFuture(asked.offset()))
        .compose(
            offset ->
                read(
                    new PartitionRead(
                        partition, offset, MAX_READ_BYTES, leaderEpoch, asked.lastEpoch())));
  }

  private Future<Long> logStartOffset(TopicIdPartition partition, int leaderEpoch) {
    var earliest = new FindOffsets.Query(partition, leaderEpoch, FindOffsets.EARLIEST);
    return bus.request(
            LogAddresses.LOG_FIND_OFFSETS.at(shards.of(partition)),
            new FindOffsets(List.of(earliest), IsolationLevel.READ_UNCOMMITTED))
        .map(
            found -> {
              check(found.get(0).error());
              return found.get(0).offset();
            });
  }

  private Future<Excerpt> read(PartitionRead read) {
    return bus.request(
            LogAddresses.LOG_READ.at(shards.of(read.partition())),
            new ReadRecords(
                READ_ID,
                List.of(read),
                0,
                MAX_READ_BYTES,
                0,
                IsolationLevel.READ_COMMITTED,
                ReadRecords.Form.BUFFER))
        .map(results -> excerpt(read, results.get(0)));
  }

  private static Excerpt excerpt(PartitionRead read, ReadResult result) {
    try {
      check(result.divergingEpoch().isPresent() ? ErrorCode.OFFSET_OUT_OF_RANGE : result.error());
      ByteBuf bytes =
          Unpooled.wrappedBuffer(ByteBufUtil.getBytes((ByteBuf) result.records().part()));
      LogBatch.scan(bytes, result.abortedTransactions()).stream()
          .filter(batch -> !batch.deliverable())
          .forEach(batch -> new RecordBatch(bytes, batch.position()).markAsControl());
      return new Excerpt(
          bytes, read.fetchOffset(), result.lastStableOffset(), read.currentLeaderEpoch());
    } finally {
      result.records().release();
    }
  }

  private static void check(ErrorCode error) {
    if (error != ErrorCode.NONE) {
      throw new ApiException(error, "its log can't be read: " + error);
    }
  }

  private static final class EntryCodec implements RecordCodec<Entry> {
    @Override
    public ByteBuf key(ByteBufAllocator allocator, Entry entry) {
      return Unpooled.wrappedBuffer(entry.key().getBytes(UTF_8));
    }

    @Override
    public Optional<ByteBuf> value(ByteBufAllocator allocator, Entry entry) {
      return entry.value().map(json -> Unpooled.wrappedBuffer(json.getBytes(UTF_8)));
    }

    @Override
    public Optional<Entry> read(ByteBuf key, Optional<ByteBuf> value) {
      return Optional.empty();
    }
  }
}
