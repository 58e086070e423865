package io.gofka.streams.simulation;

import static io.gofka.simulation.World.MILLIS;
import static io.gofka.streams.Aggregate.sum;
import static io.gofka.streams.Windows.tumbling;

import io.gofka.client.Codec;
import io.gofka.client.Topic;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.StoredRecord;
import io.gofka.simulation.World;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.RunningStreams;
import io.gofka.streams.Streams;
import io.gofka.streams.topology.Description;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Sums numbers in tumbling windows behind a {@code keyBy}, on a simulated cluster of its own. */
final class TimedApplication {
  record Result(Instant end, long sum, Instant writtenAt) {}

  final Streams app = Streams.named(Shop.NAME);
  final SimulatedCluster cluster;
  final List<Result> results = new ArrayList<>();
  final List<Long> late = new ArrayList<>();
  private final Instances instances;
  private final List<TimedApplication> readers = new ArrayList<>();

  /** Each input has two partitions. */
  TimedApplication(World world, Duration size, Duration grace, String... inputs) {
    cluster = new SimulatedCluster(world, new Faults(world), this::onCommitted);
    instances = new Instances(cluster);
    Stream.of(inputs).forEach(topic -> cluster.create(topic, 2, Map.of()));
    Stream.of("sums", "late").forEach(topic -> cluster.create(topic, 1, Map.of()));
    var windows =
        Stream.of(inputs)
            .map(topic -> app.stream(numbers(topic)))
            .reduce(KeyedStream::merge)
            .orElseThrow()
            .withCodec(Codec.int64())
            .grace(grace)
            .keyBy("all", number -> "all", Codec.string())
            .aggregate("windows", tumbling(size), sum(number -> number));
    windows.results().map(window -> window.value()).to(numbers("sums"));
    windows.late().to(numbers("late"));
    app.partitions("all", 1);
  }

  private static Topic<String, Long> numbers(String name) {
    return Topic.of(name, Codec.string(), Codec.int64());
  }

  static Instant now(World world) {
    return Instant.ofEpochMilli(SimulatedCluster.timestampMs(world.nowMicros()));
  }

  static void runUntil(World world, Instant time) {
    world.runUntil((time.toEpochMilli() - SimulatedCluster.timestampMs(0)) * MILLIS);
  }

  void startInstance() {
    startInstance(app);
  }

  void startInstance(Streams version) {
    instances.add(0, false, 1, false).start(process -> Description.of(version).finish());
  }

  List<RunningStreams> running() {
    return instances.running().stream().map(each -> each.life().orElseThrow().running).toList();
  }

  /** Declares the input complete until now, and lets the last windows close. */
  void complete() {
    Instant now = now(cluster.world());
    var _ = running().getFirst().completeUntil(now).subscribeAsCompletionStage();
    runUntil(cluster.world(), now.plusSeconds(10));
  }

  void stop(RunningStreams instance) {
    instances.running().get(running().indexOf(instance)).close();
  }

  void stop() {
    instances.closeAll();
  }

  /** The results go to partition 0 of the reader's topic {@code in}. */
  void writeTo(TimedApplication reader) {
    readers.add(reader);
  }

  /** Sends the number 1 to the topic {@code in}. */
  void send(int partition, Instant timestamp) {
    send("in", partition, timestamp, 1);
  }

  void send(String topic, int partition, Instant timestamp, long number) {
    EncodedRecord record =
        RecordToSend.of(numbers(topic).record("key", number).partition(partition))
            .encode(timestamp.toEpochMilli());
    cluster.logOf(record).append(record, null);
  }

  long total() {
    return results.stream().mapToLong(Result::sum).sum();
  }

  private void onCommitted(StoredRecord record) {
    if (record.topic().equals("late")) {
      late.add(Codec.int64().decode(record.value()));
    } else if (record.topic().equals("sums")) {
      long sum = Codec.int64().decode(record.value());
      Instant last = Instant.ofEpochMilli(record.timestampMs());
      results.add(new Result(last.plusMillis(1), sum, now(cluster.world())));
      readers.forEach(reader -> reader.send("in", 0, last, sum));
    }
  }
}
