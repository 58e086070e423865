package io.gofka.dashboard.area.message;

import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.KafkaRecord;
import io.gofka.client.Position;
import io.gofka.client.Topic;
import io.gofka.client.facade.ClientParts;
import io.gofka.client.fetch.OffsetRanges;
import io.gofka.client.fetch.ReadLoss;
import io.gofka.client.fetch.Reader;
import io.gofka.client.value.Place;
import io.gofka.client.value.TimeAsOffset;
import io.gofka.client.value.TypedTopic;
import io.gofka.common.TopicPartition;
import io.gofka.dashboard.area.message.Lane.Window;
import io.gofka.dashboard.area.message.Search.Range;
import io.gofka.tools.inspect.RecordDecoder;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;

/** Reads some partitions of a topic with a caller's client, whatever the state of the others is. */
final class TopicReads {
  /**
   * Where the records of a selection are.
   *
   * @param heldBack offsets in the selection that are left out because a transaction is open
   * @param firstOffsets that the partitions still have
   */
  record Extent(SortedMap<Integer, Range> ranges, long heldBack, Map<Integer, Long> firstOffsets) {}

  private static final Window NO_REST = new Window(-1, 0, 0);

  /** How often a deletion may overtake the reading of one window. */
  private static final int MAX_DELETIONS = 10;

  private final String topic;
  private final Reader all;
  private final Reader reader;
  private volatile boolean isAbandoned;

  TopicReads(Gofka client, String topic, boolean uncommitted) {
    Reader committed = ClientParts.of(client).reader();
    this.topic = topic;
    this.all = committed.uncommitted();
    this.reader = uncommitted ? all : committed;
  }

  /** For a view: the records that the window still has, ready to be decoded. */
  Multi<KafkaRecord<byte[], byte[]>> read(Window window, RecordDecoder decoder) {
    return decodable(window, decoder, this::read);
  }

  /** For a result that must be complete: fails if records of the window have been deleted. */
  Multi<KafkaRecord<byte[], byte[]>> readWhole(Window window, RecordDecoder decoder) {
    var partition = new TopicPartition(topic, window.partition());
    return decodable(
        window,
        decoder,
        rest ->
            reader.read(
                new OffsetRanges(Map.of(partition, rest.from()), Map.of(partition, rest.until()))));
  }

  /**
   * At a record whose schema is missing, reading stops, and begins there again when the registry
   * has answered; so nothing waits in memory.
   */
  private static Multi<KafkaRecord<byte[], byte[]>> decodable(
      Window window,
      RecordDecoder decoder,
      Function<Window, Multi<KafkaRecord<byte[], byte[]>>> read) {
    var next = new AtomicReference<Uni<Window>>(Uni.createFrom().item(window));
    var fetchedOffset = new AtomicLong(-1);
    Predicate<KafkaRecord<byte[], byte[]>> isReady =
        record -> {
          if (record.offset() == fetchedOffset.get() || decoder.isReady(record)) {
            return true;
          }
          fetchedOffset.set(record.offset());
          Window rest = new Window(window.partition(), record.offset(), window.until());
          next.set(
              Uni.createFrom()
                  .completionStage(decoder.fetch(record).map(rest).toCompletionStage()));
          return false;
        };
    return Multi.createBy()
        .repeating()
        .uni(() -> next.getAndSet(Uni.createFrom().item(NO_REST)))
        .until(NO_REST::equals)
        .onItem()
        .transformToMultiAndConcatenate(rest -> read.apply(rest).select().first(isReady));
  }

  /** The records that the window still has. */
  Multi<KafkaRecord<byte[], byte[]>> read(Window window) {
    var next = new AtomicLong(window.from());
    return Multi.createFrom()
        .deferred(
            () ->
                reader.read(
                    TypedTopic.of(Topic.of(topic, Codec.bytes(), Codec.bytes())),
                    OptionalInt.of(window.partition()),
                    Place.of(Position.offset(next.get())),
                    Optional.of(Place.of(Position.offset(window.until())))))
        .invoke(record -> next.set(record.offset() + 1))
        .onFailure(ReadLoss::isCauseOf)
        .retry()
        .atMost(MAX_DELETIONS);
  }

  /** The offset after the last record that can be read in each partition. */
  Future<Map<Integer, Long>> ends(List<Integer> partitions) {
    return offsets(reader, partitions, Position.latest());
  }

  /** The readable end is asked for last: a record that is just being written isn't held back. */
  Future<Extent> extent(Selection selection, List<Integer> partitions) {
    Future<Map<Integer, Long>> from = offsets(all, partitions, selection.from());
    Future<Map<Integer, Long>> until = offsets(all, partitions, selection.until());
    Future<Map<Integer, Long>> first = offsets(all, partitions, Position.earliest());
    return Future.all(from, until, first)
        .compose(found -> ends(partitions))
        .map(
            ends -> {
              TimeAsOffset.refuse(Place.of(selection.from()), from.result().values());
              SortedMap<Integer, Range> ranges = new TreeMap<>();
              long heldBack = 0;
              for (int partition : partitions) {
                long start = from.result().get(partition);
                long end = Math.max(start, until.result().get(partition));
                long readable = Math.max(start, Math.min(end, ends.get(partition)));
                ranges.put(partition, new Range(start, readable));
                heldBack += end - readable;
              }
              return new Extent(ranges, heldBack, first.result());
            });
  }

  /** Offsets that are found later are dropped: a bucket can delay them until the node stops. */
  void abandon() {
    isAbandoned = true;
  }

  private Future<Map<Integer, Long>> offsets(
      Reader by, List<Integer> partitions, Position position) {
    List<TopicPartition> named =
        partitions.stream().map(partition -> new TopicPartition(topic, partition)).toList();
    return Gofka.toFuture(
            by.offsets(named, Place.of(position))
                .eventually(
                    () -> isAbandoned ? Uni.createFrom().nothing() : Uni.createFrom().voidItem()))
        .map(
            found -> {
              Map<Integer, Long> offsets = new TreeMap<>();
              found.forEach((partition, offset) -> offsets.put(partition.partition(), offset));
              return offsets;
            });
  }
}
