package io.gofka.dashboard.area.message;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.ReadRecords;
import io.gofka.log.message.ReadRecords.IsolationLevel;
import io.gofka.log.message.ReadRecords.PartitionRead;
import io.gofka.log.message.ReadResult;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * What the log says of the batch that a record is stored in: {@code {first, last, records, bytes,
 * codec, producerId, producerEpoch, transactional, stable}}, for records of a transaction {@code
 * transaction} (see {@link MarkerScan#transactionOf}), and for the marker that ended a transaction
 * {@code marker}: commit or abort. The partition's leader answers.
 */
final class BatchFactsShell {
  static final String CALL = "record.batch";
  private static final String MARKERS_CALL = "record.markers";
  private static final int MOST_MARKERS = 500;

  private static final List<Field> FIELDS =
      List.of(
          Field.required("topic", Field.Type.TEXT, "Name of the topic."),
          Field.required("partition", Field.Type.WHOLE, "Number of the partition."),
          Field.required("offset", Field.Type.WHOLE, "An offset of the batch."));

  private final DashboardContext context;
  private long reads;

  BatchFactsShell(DashboardContext context) {
    this.context = context;
  }

  Call call() {
    return new Call(
        CALL,
        "GET",
        "/topics/{topic}/partitions/{partition}/records/{offset}/batch",
        Access.RECORDS,
        Permission.onTopic(Operation.READ),
        "The batch in which a record is stored.",
        FIELDS,
        asked -> BucketWaits.limit(context, asked, atLeader(CALL, asked, this::batch)));
  }

  Call markersCall() {
    return new Call(
        MARKERS_CALL,
        "GET",
        "/topics/{topic}/partitions/{partition}/markers",
        Access.RECORDS,
        Permission.onTopic(Operation.READ),
        "The next markers of transactions from an offset on, within 2 MB of the log.",
        FIELDS,
        asked -> BucketWaits.limit(context, asked, atLeader(MARKERS_CALL, asked, this::markers)));
  }

  private Future<JsonObject> atLeader(
      String call, Arguments asked, BiFunction<TopicIdPartition, Long, Future<JsonObject>> here) {
    String name = asked.text("topic");
    int partition = Math.toIntExact(asked.whole("partition"));
    TopicImage topic =
        context
            .cluster()
            .image()
            .topic(name)
            .filter(found -> partition >= 0 && partition < found.partitions().size())
            .orElseThrow(
                () -> Refused.notFound("There is no partition " + name + "-" + partition + "."));
    int leader = topic.partitions().get(partition).leader();
    String leaderNode =
        context
            .cluster()
            .image()
            .broker(leader)
            .map(BrokerImage::nodeId)
            .orElseThrow(() -> Refused.unavailable(name + "-" + partition + " has no leader now."));
    long offset = asked.whole("offset");
    return leaderNode.equals(context.cluster().selfNodeId())
        ? here.apply(topic.partition(partition), offset)
        : context
            .cluster()
            .ask(
                leaderNode,
                call,
                asked
                    .caller()
                    .passOn(
                        new JsonObject()
                            .put("topic", name)
                            .put("partition", partition)
                            .put("offset", offset)));
  }

  private Future<JsonObject> batch(TopicIdPartition partition, long offset) {
    return read(partition, offset, 1)
        .map(result -> facts(result, offset))
        .compose(
            facts -> {
              if (!facts.getBoolean("transactional") || facts.containsKey("marker")) {
                return Future.succeededFuture(facts);
              }
              long producerId = facts.getLong("producerId");
              MarkerScan begun = new MarkerScan(facts.getLong("last") + 1);
              return scan(partition, begun, scan -> scan.firstOf(producerId).isPresent())
                  .map(scan -> facts.put("transaction", scan.transactionOf(producerId)));
            });
  }

  private Future<JsonObject> markers(TopicIdPartition partition, long offset) {
    return scan(partition, new MarkerScan(offset), scan -> scan.markers().size() >= MOST_MARKERS)
        .map(
            scan -> {
              JsonArray markers = new JsonArray();
              scan.markers().stream().limit(MOST_MARKERS).forEach(one -> markers.add(one.json()));
              return new JsonObject().put("markers", markers);
            });
  }

  private Future<MarkerScan> scan(
      TopicIdPartition partition, MarkerScan scan, Predicate<MarkerScan> enough) {
    return read(partition, scan.nextOffset(), MarkerScan.READ_BYTES)
        .compose(
            result -> {
              try {
                if (result.error() != ErrorCode.NONE) {
                  throw new ApiException(
                      result.error(), partition + " can't be read at " + scan.nextOffset() + ".");
                }
                scan.onRead((ByteBuf) result.records().part(), result.highWatermark());
              } finally {
                result.records().release();
              }
              return scan.canGoOn() && !enough.test(scan)
                  ? scan(partition, scan, enough)
                  : Future.succeededFuture(scan);
            });
  }

  private Future<ReadResult> read(TopicIdPartition partition, long offset, int maxBytes) {
    ReadRecords read =
        new ReadRecords(
            --reads, // Others count up.
            List.of(new PartitionRead(partition, offset, maxBytes, -1, -1)),
            0,
            maxBytes,
            ReadRecords.BUCKET_WAIT_MS,
            IsolationLevel.READ_UNCOMMITTED,
            ReadRecords.Form.BUFFER);
    int shard = context.shards().of(partition.topic(), partition.partition());
    return context
        .bus()
        .request(LogAddresses.LOG_READ.at(shard), read)
        .map(results -> results.get(0))
        .map(
            result -> {
              if (BucketWaits.isLate(context.cluster(), partition, offset, result)) {
                result.records().release();
                throw Refused.unavailable(
                    BucketWaits.said(partition.topic(), partition.partition()));
              }
              return result;
            });
  }

  private static JsonObject facts(ReadResult result, long offset) {
    try {
      ByteBuf bytes = (ByteBuf) result.records().part();
      if (result.error() != ErrorCode.NONE || bytes.readableBytes() < RecordBatch.HEADER_BYTES) {
        throw Refused.notFound("There is no batch at offset " + offset + ".");
      }
      RecordBatch batch = new RecordBatch(bytes, bytes.readerIndex());
      if (batch.baseOffset() > offset) {
        throw Refused.notFound("The batch at offset " + offset + " was removed.");
      }
      return facts(batch).put("stable", offset < result.lastStableOffset());
    } finally {
      result.records().release();
    }
  }

  private static String codec(RecordBatch batch) {
    return batch.codec().map(codec -> codec.name().toLowerCase(Locale.ROOT)).orElse("unknown");
  }

  private static JsonObject facts(RecordBatch batch) {
    JsonObject facts =
        new JsonObject()
            .put("first", batch.baseOffset())
            .put("last", batch.lastOffset())
            .put("records", batch.recordsCount())
            .put("bytes", batch.sizeInBytes())
            .put("codec", codec(batch))
            .put("producerId", batch.producerId())
            .put("producerEpoch", batch.producerEpoch())
            .put("transactional", batch.isTransactional());
    if (batch.isControl()) {
      facts.put(
          "marker",
          EndTxnMarker.in(batch)
              .map(marker -> marker.type().name().toLowerCase(Locale.ROOT))
              .orElse("other"));
    }
    return facts;
  }
}
