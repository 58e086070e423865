package io.gofka.client.fetch;

import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.Failures;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.connection.UserContext;
import io.gofka.client.connection.Verticles;
import io.gofka.client.value.Place;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.Loggers;
import io.gofka.common.TopicPartition;
import io.smallrye.mutiny.subscription.MultiSubscriber;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;

/**
 * Reads a range for one subscriber, and fails rather than skip a record: see {@link ReadLoss}.
 * Confined to the client's event loop, apart from {@link #begin}.
 *
 * <p>At most two bulks of records are on their way to the subscriber. What it doesn't take yet
 * isn't decoded, and beyond the limits of the {@link Fetcher} isn't fetched.
 */
final class ReadSubscription<T>
    implements SubscriberQueue.Source, RecordMixer.Source, FetchListener {
  private static final Logger LOG = Loggers.of(ReadSubscription.class);

  /** How often the topic is asked for its partitions. */
  private static final long PARTITIONS_CHECK_MS = 10_000;

  private static final long NO_TIMER = -1;
  private static final int MAX_BULKS = 2;
  private static final int MAX_BULK_RECORDS = 256;
  private static final int MAX_BULK_BYTES = 256 * 1024;

  private final ClientLoop loop;
  private final UserContext context;
  private final Promise<Void> ended = Promise.promise();
  private final Set<ReadSubscription<?>> open;
  private final Range range;
  private final Function<StoredRecord, T> toItem;
  private final Function<List<T>, CompletableFuture<?>> prepare;
  private final Cluster cluster;
  private final OffsetLookup lookup;
  private final Fetcher fetcher;
  private final MultiSubscriber<? super T> subscriber;
  private final SubscriberQueue<T> queue;
  private RecordMixer mixer; // Null until the offsets are known.
  private Map<TopicPartition, Long> starts = Map.of();
  private long partitionTimer = NO_TIMER;
  private boolean isWanted;
  private boolean isOver;
  private int bulksUnderWay;
  private int bulkRecords = 1;

  /**
   * @param open contains each subscription from its beginning to its end
   * @param prepare fetches the schemas that items need
   */
  ReadSubscription(
      Cluster cluster,
      FetchSettings settings,
      OffsetLookup lookup,
      Set<ReadSubscription<?>> open,
      Range range,
      Function<StoredRecord, T> toItem,
      Function<List<T>, CompletableFuture<?>> prepare,
      MultiSubscriber<? super T> subscriber) {
    this.cluster = cluster;
    this.loop = cluster.loop();
    this.open = open;
    this.range = range;
    this.toItem = toItem;
    this.prepare = prepare;
    this.lookup = lookup;
    this.fetcher = new Fetcher(cluster, settings, this);
    this.context = loop.callersContext();
    this.queue = new SubscriberQueue<>(context, subscriber, this);
    this.subscriber = subscriber;
  }

  /** Called by the subscriber's thread. */
  void begin() {
    subscriber.onSubscribe(queue);
    try {
      loop.run(this::findOffsets);
      Verticles.endWith(context, this::onUndeployed, ended.future());
    } catch (IllegalStateException | RejectedExecutionException closed) {
      queue.fail(closed);
    }
  }

  /** Called by any thread. A failure, since the subscriber must not take its range for complete. */
  private Future<?> onUndeployed() {
    var cause = new IllegalStateException("the verticle that reads is undeployed");
    loop.deliver(loop.context(), () -> fail(cause));
    return ended.future();
  }

  private void findOffsets() {
    if (isOver) {
      return;
    }
    open.add(this);
    range
        .find(cluster, lookup)
        .onComplete(
            found -> {
              if (found.failed()) {
                fail(found.cause());
              } else if (!isOver) {
                onOffsets(found.result());
              }
            });
  }

  private void onOffsets(OffsetRanges offsets) {
    mixer = new RecordMixer(this, offsets.ends());
    offsets.starts().forEach(mixer::onPosition);
    starts = offsets.starts();
    if (range.growingTopic().isPresent()) {
      partitionTimer = loop.vertx().setPeriodic(PARTITIONS_CHECK_MS, due -> findNewPartitions());
    }
    handOver();
  }

  /** Partitions that are added to the topic are read from their beginning. */
  private void findNewPartitions() {
    cluster
        .refresh(range.growingTopic().orElseThrow())
        .onSuccess(
            topic -> {
              for (PartitionLayout layout : topic.partitions()) {
                if (!isOver && isWanted && !mixer.open().contains(layout.partition())) {
                  mixer.addWithoutEnd(layout.partition());
                  fetcher.seek(layout.partition(), 0);
                }
              }
            });
  }

  private void handOver() {
    if (isOver || mixer == null) {
      return;
    }
    if (isWanted) {
      mixer.open().forEach(this::start);
      starts = Map.of();
    }
    while (bulksUnderWay < MAX_BULKS) {
      List<T> bulk = nextBulk();
      if (bulk.isEmpty()) {
        break;
      }
      bulksUnderWay++;
      queue.add(bulk, prepare.apply(bulk));
    }
    if (mixer.isOver()) {
      queue.complete();
      close();
    }
  }

  private void start(TopicPartition partition) {
    Long offset = starts.get(partition);
    if (offset != null) {
      fetcher.seek(partition, offset);
    }
  }

  /** Small at first, for those who want a few records only. */
  private List<T> nextBulk() {
    bulkRecords = (int) Math.min(MAX_BULK_RECORDS, Math.max(queue.requested(), 2L * bulkRecords));
    List<T> bulk = new ArrayList<>(bulkRecords);
    long[] bytes = {0};
    boolean hasMore = true;
    while (hasMore && bulk.size() < bulkRecords && bytes[0] < MAX_BULK_BYTES) {
      hasMore =
          mixer.takeTurn(
              record -> {
                bulk.add(toItem.apply(record));
                bytes[0] += size(record);
                return bulk.size() < bulkRecords && bytes[0] < MAX_BULK_BYTES;
              });
    }
    return bulk;
  }

  private static int size(StoredRecord record) {
    return (record.key() == null ? 0 : record.key().length)
        + (record.value() == null ? 0 : record.value().length);
  }

  /** Ends the stream with a failure, behind the records that are on their way. */
  Future<Void> fail(Throwable cause) {
    if (isOver) {
      return Future.succeededFuture();
    }
    queue.fail(Failures.toUser(cause));
    return close();
  }

  private Future<Void> close() {
    isOver = true;
    loop.vertx().cancelTimer(partitionTimer);
    open.remove(this);
    ended.tryComplete();
    return fetcher.close();
  }

  // ---- The subscriber

  @Override
  public void onDemand() {
    run(
        () -> {
          isWanted = true;
          handOver();
        });
  }

  @Override
  public void onTaken() {
    run(
        () -> {
          bulksUnderWay--;
          handOver();
        });
  }

  @Override
  public void onCancelled() {
    run(this::close);
  }

  private void run(Runnable task) {
    try {
      loop.run(task);
    } catch (IllegalStateException | RejectedExecutionException closed) {
      LOG.debug("The client is closed, and with it this subscription", closed);
    }
  }

  // ---- What has been fetched

  @Override
  public boolean take(TopicPartition partition, Predicate<StoredRecord> target) {
    return fetcher.take(partition, target);
  }

  @Override
  public long position(TopicPartition partition) {
    return fetcher.position(partition);
  }

  @Override
  public void remove(TopicPartition partition) {
    fetcher.remove(partition);
  }

  @Override
  public void onRecords(TopicPartition partition) {
    mixer.onRecords(partition);
    handOver();
  }

  @Override
  public void onPassed(TopicPartition partition) {
    mixer.onPosition(partition, fetcher.position(partition));
    handOver();
  }

  @Override
  public void onOutOfRange(TopicPartition partition, long offset) {
    lookup
        .find(List.of(partition), new Place.AtOffset(offset))
        .onComplete(nearest -> onNearest(partition, offset, nearest.get(partition)), this::fail);
  }

  private void onNearest(TopicPartition partition, long offset, long nearest) {
    if (isOver) {
      return;
    }
    if (nearest > offset) {
      // Retention and deletions usually reach all partitions at once.
      lookup
          .earliest(List.copyOf(mixer.open()))
          .otherwise(Map.of(partition, nearest))
          .onSuccess(this::failAtDeleted);
    } else if (nearest < offset) {
      onTruncated(partition, offset, nearest);
    } else {
      fetcher.seek(partition, offset); // An old broker didn't know the leader epoch.
    }
  }

  private void failAtDeleted(Map<TopicPartition, Long> logStartOffsets) {
    if (!isOver) {
      fail(ReadLoss.deleted(mixer.unreadBefore(logStartOffsets)));
    }
  }

  /** A reader without an end has had the lost records, and also gets those that replace them. */
  @Override
  public void onTruncated(TopicPartition partition, long offset, long endOffset) {
    if (mixer.hasEnd(partition)) {
      fail(ReadLoss.truncated(partition, endOffset));
      return;
    }
    LOG.warn(
        "{} has lost its records from {} to {}: reading goes on with those that replace them",
        partition,
        endOffset,
        offset);
    fetcher.seek(partition, endOffset);
  }

  @Override
  public void onFailure(TopicPartition partition, Throwable cause) {
    fail(cause);
  }
}
