package io.gofka.dashboard.area.group;

import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.area.message.BucketWaits;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.report.RecordTime;
import io.gofka.dashboard.report.RecordTime.Place;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadRecords.PartitionRead;
import io.gofka.log.message.ReadResult;
import io.gofka.metadata.image.TopicImage;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordReader;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Tells when records of partitions that this node leads were written. Reads one batch after the
 * other, so that only one is in memory.
 */
final class RecordTimesCall {
  /** Ids for these reads; those of connections and coordinators are far away. */
  private static final AtomicLong NEXT_READ_ID = new AtomicLong(Long.MIN_VALUE / 2);

  /** Batches in a row without a record for consumers, such as markers of transactions. */
  private static final int MAX_SKIPPED = 20;

  /** Records of one batch that are no further apart count as written at the same time. */
  private static final long SAME_TIME_MS = 100;

  /** For all records of one question; the asker repeats those that are left out. */
  private static final long BUCKET_WAIT_MS = 2_000;

  private final DashboardContext context;

  RecordTimesCall(DashboardContext context) {
    this.context = context;
  }

  Call call() {
    return new Call(
        RecordTime.CALL,
        "GET",
        "/record-times",
        Access.FIGURES,
        Permission.DESCRIBE_ALL,
        "Tells when records were written. Only the leader of their partitions answers.",
        List.of(
            Field.required(
                "records",
                Field.Type.TEXT,
                "Up to "
                    + RecordTimes.MAX_RECORDS
                    + " records, separated by commas, each as topic/partition/offset.")),
        this::answer);
  }

  private Future<JsonObject> answer(Arguments request) {
    String[] records = request.text("records").split(",", -1);
    if (records.length > RecordTimes.MAX_RECORDS) {
      throw new Refused(
          "Nobody looked: "
              + records.length
              + " records are more than "
              + RecordTimes.MAX_RECORDS
              + ". Ask for fewer at a time.");
    }
    Map<String, RecordTime> answer = new LinkedHashMap<>();
    long endMs = Clock.SYSTEM.nowMs() + BUCKET_WAIT_MS;
    Future<Void> all = Future.succeededFuture();
    for (String record : records) {
      Place place = Place.parse(record);
      Optional<TopicImage> topic = context.cluster().image().topic(place.partition().topic());
      int number = place.partition().partition();
      if (topic.isPresent() && number < topic.get().partitions().size()) {
        TopicIdPartition partition = topic.get().partition(number);
        all =
            all.compose(previous -> find(partition, place.offset(), MAX_SKIPPED, endMs))
                .map(
                    found -> {
                      found.ifPresent(time -> answer.put(record, time));
                      return null;
                    });
      }
    }
    return all.map(found -> RecordJson.of(answer));
  }

  /**
   * Empty when this node isn't the leader, the offset is after the log's end, or the bucket is
   * late.
   */
  private Future<Optional<RecordTime>> find(
      TopicIdPartition partition, long offset, int left, long endMs) {
    ReadRecords read =
        new ReadRecords(
            NEXT_READ_ID.getAndIncrement(),
            List.of(new PartitionRead(partition, offset, 1, -1, -1)),
            0,
            1,
            (int) Math.max(0, endMs - Clock.SYSTEM.nowMs()),
            IsolationLevel.READ_UNCOMMITTED,
            ReadRecords.Form.BUFFER);
    return context
        .bus()
        .request(LogAddresses.LOG_READ.at(context.shards().of(partition)), read)
        .compose(
            results -> {
              ReadResult result = results.get(0);
              if (result.error() != ErrorCode.NONE
                  || BucketWaits.isLate(context.cluster(), partition, offset, result)) {
                result.records().release();
                return offset < result.logStartOffset() && left > 0
                    ? find(partition, result.logStartOffset(), left - 1, endMs)
                    : Future.succeededFuture(Optional.empty());
              }
              return context
                  .vertx()
                  .executeBlocking(() -> first(result, offset), false)
                  .compose(
                      found ->
                          found.at().isPresent() || found.offset() == offset || left == 0
                              ? Future.succeededFuture(Optional.of(found))
                              : find(partition, found.offset(), left - 1, endMs));
            });
  }

  /**
   * The first record from this offset on, with its time; without one the offset at which to go on,
   * which is the same at the end of the log.
   */
  private static RecordTime first(ReadResult result, long offset) {
    try {
      ByteBuf bytes = (ByteBuf) result.records().part();
      if (bytes.readableBytes() < RecordBatch.HEADER_BYTES) {
        return RecordTime.none(offset);
      }
      RecordBatch batch = new RecordBatch(bytes, bytes.readerIndex());
      if (batch.isControl()) {
        return RecordTime.none(batch.nextOffset());
      }
      if (batch.maxTimestamp() - batch.baseTimestamp() <= SAME_TIME_MS) {
        return RecordTime.of(Math.max(offset, batch.baseOffset()), batch.baseTimestamp());
      }
      try (RecordReader records = new RecordReader(batch)) {
        while (records.next()) {
          if (records.offset() >= offset) {
            return RecordTime.of(records.offset(), records.timestampMs());
          }
        }
      }
      return RecordTime.none(batch.nextOffset()); // Compaction has removed the rest.
    } finally {
      result.records().release();
    }
  }
}
