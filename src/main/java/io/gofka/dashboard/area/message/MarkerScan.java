package io.gofka.dashboard.area.message;

import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Collects the transaction markers in consecutive reads of a partition, within limits. */
final class MarkerScan {
  static final int READ_BYTES = 512 * 1024;
  private static final int MAX_READS = 4;

  /**
   * @param type commit or abort
   */
  record Marker(long offset, long timestampMs, long producerId, short epoch, String type) {
    JsonObject json() {
      return new JsonObject()
          .put("offset", offset)
          .put("at", timestampMs)
          .put("producerId", producerId)
          .put("producerEpoch", (int) epoch)
          .put("marker", type);
    }
  }

  private final List<Marker> markers = new ArrayList<>();
  private long nextOffset;
  private int reads;
  private boolean atEnd;

  MarkerScan(long fromOffset) {
    this.nextOffset = fromOffset;
  }

  /**
   * @param batches from {@link #nextOffset} on; the last one may be cut off
   */
  void onRead(ByteBuf batches, long highWatermark) {
    int at = batches.readerIndex();
    while (batches.writerIndex() - at >= RecordBatch.HEADER_BYTES) {
      RecordBatch batch = new RecordBatch(batches, at);
      int size = batch.sizeInBytes();
      if (size < RecordBatch.HEADER_BYTES || size > batches.writerIndex() - at) {
        break;
      }
      if (batch.isControl()) {
        EndTxnMarker.in(batch).ifPresent(marker -> markers.add(marker(batch, marker)));
      }
      nextOffset = batch.nextOffset();
      at += size;
    }
    reads++;
    atEnd = nextOffset >= highWatermark;
  }

  private static Marker marker(RecordBatch batch, EndTxnMarker marker) {
    return new Marker(
        batch.baseOffset(),
        batch.maxTimestamp(),
        batch.producerId(),
        batch.producerEpoch(),
        marker.type().name().toLowerCase(Locale.ROOT));
  }

  long nextOffset() {
    return nextOffset;
  }

  boolean canGoOn() {
    return !atEnd && reads < MAX_READS;
  }

  List<Marker> markers() {
    return markers;
  }

  Optional<Marker> firstOf(long producerId) {
    return markers.stream().filter(each -> each.producerId() == producerId).findFirst();
  }

  /**
   * {@code {outcome, marker}} of the producer's transaction at the begin of the scan. The outcome
   * is commit, abort, open, or unknown when its marker is further away than the scan went.
   */
  JsonObject transactionOf(long producerId) {
    return firstOf(producerId)
        .map(found -> new JsonObject().put("outcome", found.type()).put("marker", found.offset()))
        .orElse(new JsonObject().put("outcome", atEnd ? "open" : "unknown"));
  }
}
