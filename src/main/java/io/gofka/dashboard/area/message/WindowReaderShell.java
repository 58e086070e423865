package io.gofka.dashboard.area.message;

import io.gofka.client.KafkaRecord;
import io.gofka.common.Clock;
import io.gofka.dashboard.area.message.Lane.Window;
import io.gofka.dashboard.area.message.Search.Part;
import io.gofka.tools.inspect.DecodedRecord;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Flow;
import java.util.function.Consumer;

/**
 * Reads a few neighbouring records of a partition, no faster than the {@link ReadBudget} allows.
 * Records are searched where they arrive; only what was found reaches the owner, on its context.
 */
final class WindowReaderShell implements Flow.Subscriber<KafkaRecord<byte[], byte[]>> {
  private static final int PART_RECORDS = 256;

  private final Vertx vertx;
  private final Context owner;
  private final ReadBudget budget;
  private final Selection selection;
  private final Window window;
  private final Consumer<Part> onPart;
  private final Promise<Optional<Long>> over = Promise.promise();
  private volatile Flow.Subscription subscription;

  // Since the last part; only touched by the subscriber's methods, which come one after the other.
  private List<RecordRow> rows = new ArrayList<>();
  private int records;
  private long bytes;
  private long edgeMs;
  private boolean hasRecords;
  private final boolean newestFirst;

  WindowReaderShell(
      Vertx vertx, ReadBudget budget, Selection selection, Window window, Consumer<Part> onPart) {
    this.vertx = vertx;
    this.owner = vertx.getOrCreateContext();
    this.budget = budget;
    this.selection = selection;
    this.newestFirst = selection.newestFirst();
    this.window = window;
    this.onPart = onPart;
  }

  /** Completes with the time of the oldest record, or of the newest when these come last. */
  Future<Optional<Long>> read(TopicReads reads) {
    reads.read(window, selection.decoder()).subscribe().withSubscriber(this);
    return over.future();
  }

  Window window() {
    return window;
  }

  void cancel() {
    if (subscription != null) {
      subscription.cancel();
    }
  }

  @Override
  public void onSubscribe(Flow.Subscription given) {
    subscription = given;
    given.request(PART_RECORDS);
  }

  @Override
  public void onNext(KafkaRecord<byte[], byte[]> record) {
    records++;
    bytes += RecordRow.size(record);
    long atMs = record.timestamp().toEpochMilli();
    edgeMs = !hasRecords ? atMs : newestFirst ? Math.min(edgeMs, atMs) : Math.max(edgeMs, atMs);
    hasRecords = true;
    DecodedRecord decoded = selection.decoder().decode(record);
    if (selection.matches(decoded)) {
      rows.add(RecordRow.of(decoded, selection));
    }
    if (records == PART_RECORDS) {
      handOver(record.offset() + 1 - window.from());
      long waitMs = budget.spend(bytes, Clock.SYSTEM.timestampMs());
      bytes = 0;
      if (waitMs > 0) {
        vertx.setTimer(waitMs, due -> subscription.request(PART_RECORDS));
      } else {
        subscription.request(PART_RECORDS);
      }
    }
  }

  private void handOver(long offsets) {
    Part part = new Part(window, offsets, records, rows);
    rows = new ArrayList<>();
    records = 0;
    owner.runOnContext(now -> onPart.accept(part));
  }

  @Override
  public void onComplete() {
    handOver(window.until() - window.from());
    budget.spend(bytes, Clock.SYSTEM.timestampMs());
    Optional<Long> edge = hasRecords ? Optional.of(edgeMs) : Optional.empty();
    owner.runOnContext(now -> over.complete(edge));
  }

  @Override
  public void onError(Throwable cause) {
    owner.runOnContext(now -> over.fail(cause));
  }
}
