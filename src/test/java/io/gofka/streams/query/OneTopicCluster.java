package io.gofka.streams.query;

import static java.util.stream.Collectors.toMap;

import io.gofka.client.GofkaException;
import io.gofka.client.Position;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.access.Commits;
import io.gofka.streams.access.Member;
import io.gofka.streams.access.Reading;
import io.gofka.streams.access.Threads;
import io.gofka.streams.task.Fetched;
import io.gofka.streams.task.InputOffset;
import io.gofka.streams.task.Now;
import io.gofka.streams.task.TopicShape;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/** What queries need of a cluster and of threads, for several instances, in virtual time. */
final class OneTopicCluster implements ClusterAccess, Threads {
  static final String TOPIC = "app.queries";
  private static final int MAX_RECORD_BYTES = 1 << 20;

  private record Event(long atMs, long number, Runnable action) {}

  private final TreeSet<Event> events =
      new TreeSet<>(Comparator.comparingLong(Event::atMs).thenComparingLong(Event::number));
  private final Map<Integer, List<StoredRecord>> logs = new TreeMap<>();
  private final List<Reader> readers = new ArrayList<>();
  private long numbers;
  long nowMs;
  int partitions;
  boolean isOnWorker;
  boolean deniesCreation;
  boolean takesRecords = true;
  Predicate<byte[]> loses = value -> false;

  void run(long forMs) {
    long untilMs = nowMs + forMs;
    while (!events.isEmpty() && events.first().atMs() <= untilMs) {
      Event next = events.pollFirst();
      nowMs = next.atMs();
      next.action().run();
    }
    nowMs = untilMs;
  }

  boolean isIdle() {
    return events.isEmpty() && readers.stream().allMatch(reader -> reader.positions.isEmpty());
  }

  List<StoredRecord> records() {
    return logs.values().stream().flatMap(List::stream).toList();
  }

  void append(int partition, byte[] value) {
    List<StoredRecord> log = log(partition);
    log.add(new StoredRecord(TOPIC, partition, log.size(), nowMs, null, value, List.of()));
    readers.forEach(reader -> later(1, reader::fetch));
  }

  private List<StoredRecord> log(int partition) {
    return logs.computeIfAbsent(partition, any -> new ArrayList<>());
  }

  private <T> Future<T> soon(Callable<T> work) {
    Promise<T> done = Promise.promise();
    later(1, () -> Future.<T>future(result -> result.complete(call(work))).onComplete(done));
    return done.future();
  }

  private static <T> T call(Callable<T> work) {
    try {
      return work.call();
    } catch (Exception failure) {
      throw (RuntimeException) failure;
    }
  }

  @Override
  public Future<Map<String, TopicShape>> describe(Collection<String> topics) {
    return soon(
        () ->
            partitions == 0
                ? Map.of()
                : Map.of(TOPIC, new TopicShape(partitions, MAX_RECORD_BYTES, false)));
  }

  @Override
  public Future<Void> create(String topic, int count, Map<String, String> settings) {
    if (deniesCreation) {
      return Future.failedFuture(new GofkaException.AccessDenied("may not create " + topic, null));
    }
    return soon(() -> partitions = count).mapEmpty();
  }

  @Override
  public Future<Map<TopicPartition, LogEnds>> ends(Collection<TopicPartition> asked) {
    return soon(() -> asked.stream().collect(toMap(each -> each, this::endsOf)));
  }

  private LogEnds endsOf(TopicPartition partition) {
    return new LogEnds(
        Uuids.ZERO, 0, log(partition.partition()).size(), log(partition.partition()).size());
  }

  @Override
  public Future<Void> send(List<EncodedRecord> records) {
    if (!takesRecords) {
      return Promise.<Void>promise().future();
    }
    return soon(
        () -> {
          for (EncodedRecord record : records) {
            if (record.value().length > MAX_RECORD_BYTES) {
              throw new GofkaException.BadData("the record is too large", null);
            }
            if (!loses.test(record.value())) {
              append(record.partition(), record.value());
            }
          }
          return null;
        });
  }

  @Override
  public Reading read(Reading.Listener listener) {
    readers.add(new Reader(listener));
    return readers.get(readers.size() - 1);
  }

  private final class Reader implements Reading {
    final Map<TopicPartition, Long> positions = new TreeMap<>();
    private final Listener listener;

    Reader(Listener listener) {
      this.listener = listener;
    }

    void fetch() {
      for (TopicPartition partition : List.copyOf(positions.keySet())) {
        List<StoredRecord> log = log(partition.partition());
        long end = log.size();
        var records = List.copyOf(log.subList(positions.put(partition, end).intValue(), (int) end));
        listener.onFetched(new Fetched(partition, records, end, end, end, now()));
      }
    }

    @Override
    public void seek(TopicPartition partition, long offset) {
      positions.put(partition, offset);
      later(1, this::fetch);
    }

    @Override
    public void remove(TopicPartition partition) {
      positions.remove(partition);
    }

    @Override
    public void pause(TopicPartition partition) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void resume(TopicPartition partition) {
      throw new UnsupportedOperationException();
    }
  }

  @Override
  public Now now() {
    return new Now(nowMs, nowMs);
  }

  @Override
  public void onLoop(Runnable action) {
    later(0, action);
  }

  @Override
  public Runnable later(long delayMs, Runnable action) {
    Event event = new Event(nowMs + delayMs, numbers++, action);
    events.add(event);
    return () -> events.remove(event);
  }

  @Override
  public <T> Future<T> onWorker(Callable<T> work) {
    return soon(
        () -> {
          isOnWorker = true;
          try {
            return work.call();
          } finally {
            isOnWorker = false;
          }
        });
  }

  @Override
  public void onCallersContext(Runnable action) {
    onLoop(action);
  }

  @Override
  public boolean mayWait() {
    return false;
  }

  @Override
  public UUID randomId() {
    return new UUID(0, numbers++);
  }

  @Override
  public Future<Map<TopicPartition, Long>> offsetsAt(
      Position position, Collection<TopicPartition> asked) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Future<Void> deleteRecordsBefore(Map<TopicPartition, Long> offsets) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Future<Map<TopicPartition, InputOffset>> recentOffsets(
      Collection<TopicPartition> partitions) {
    return committedOffsets(partitions);
  }

  @Override
  public Future<Map<TopicPartition, InputOffset>> committedOffsets(
      Collection<TopicPartition> asked) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Member join(Set<String> topics, Optional<String> instanceId, Member.Listener listener) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Commits commits(String transactionalId, Member member) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Future<Void> close() {
    throw new UnsupportedOperationException();
  }
}
