package io.gofka.streams.simulation;

import static io.gofka.streams.Aggregate.sum;
import static io.gofka.streams.Windows.tumbling;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.Codec;
import io.gofka.client.Header;
import io.gofka.client.NewRecord;
import io.gofka.client.Topic;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.http.Variables;
import io.gofka.simulation.World;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.RunningStreams;
import io.gofka.streams.Streams;
import io.gofka.streams.status.TimeRecords;
import io.gofka.streams.topology.Description;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applications that sum numbers, on one simulated cluster whose day begins at 09:00. */
final class SumChain {
  private final World world = new World(0, false, 50_000_000);
  private final List<StoredRecord> committed = new ArrayList<>();
  final SimulatedCluster cluster = new SimulatedCluster(world, new Faults(world), committed::add);
  private final Map<String, SimulatedCluster> clusters = new HashMap<>();
  private final Map<String, Instances> instances = new HashMap<>();
  long sent;
  Map<String, String> environment = Map.of();

  SumChain() {
    Stream.of("in", "mid", "copy", "out", "late")
        .forEach(topic -> cluster.create(topic, 2, Map.of()));
  }

  static Topic<String, Long> numbers(String name) {
    return Topic.of(name, Codec.string(), Codec.int64());
  }

  /** All sums have one key, so one partition of the output stays empty. */
  static Streams summing(String name, String input, int minutes, String output) {
    Streams app = Streams.named(name);
    sumUp(app.stream(numbers(input)), minutes, output);
    return app;
  }

  static void sumUp(KeyedStream<String, Long> numbers, int minutes, String output) {
    var windows =
        numbers
            .keyBy("all", number -> "all", Codec.string())
            .grace(Duration.ofSeconds(5))
            .aggregate("sums", tumbling(Duration.ofMinutes(minutes)), sum(number -> number));
    windows.results().map(window -> window.value()).to(numbers(output));
    windows.late().to(numbers("late"));
  }

  SimulatedCluster clusterOf(String application) {
    return clusters.computeIfAbsent(application, cluster::forApplication);
  }

  /** Starts one more instance. */
  RunningStreams start(Streams app) {
    String name = Description.of(app).name();
    Machine machine =
        instances
            .computeIfAbsent(name, any -> new Instances(clusterOf(name)))
            .add(0, false, 1, false);
    machine.start(
        process -> Description.of(app).finish().withDefaultsOf(new Variables(environment)));
    return machine.life().orElseThrow().running;
  }

  void stop(String application) {
    instances.get(application).closeAll();
  }

  /** Declares the application's input complete until now, and lets its last windows close. */
  void complete(String application) {
    Instant now = now();
    append(new TimeRecords(application).complete(now.toEpochMilli(), now.toEpochMilli()));
    TimedApplication.runUntil(world, now.plusSeconds(20));
  }

  String status(String application) {
    return instances.get(application).running().stream()
        .map(machine -> machine.life().orElseThrow().running.status().toString())
        .collect(Collectors.joining());
  }

  static Instant at(String time) {
    return Instant.parse("2026-01-01T" + (time.length() == 5 ? time + ":00" : time) + "Z");
  }

  void runUntil(String time) {
    TimedApplication.runUntil(world, at(time));
  }

  /** Sends the number 1 to both partitions of {@code in} every ten seconds. */
  void sendUntil(String time) {
    for (Instant now = now(); now.isBefore(at(time)); now = now()) {
      send(0, now);
      send(1, now);
      TimedApplication.runUntil(world, now.plusSeconds(10));
    }
  }

  private Instant now() {
    return TimedApplication.now(world);
  }

  void send(int partition, Instant timestamp) {
    append(numbers("in").record("key", 1L).partition(partition), timestamp, List.of());
    sent++;
  }

  void append(NewRecord record, Instant timestamp, List<Header> headers) {
    append(RecordToSend.of(record).encode(timestamp.toEpochMilli()).withHeaders(headers));
  }

  void append(EncodedRecord record) {
    cluster.logOf(record).append(record, null);
  }

  List<StoredRecord> records(String topic) {
    return committed.stream().filter(record -> record.topic().equals(topic)).toList();
  }

  /** The records of an application's {@code APP.streams} whose keys begin so. */
  List<StoredRecord> statusRecords(String application, String prefix) {
    return records(application + ".streams").stream()
        .filter(record -> new String(record.key(), UTF_8).startsWith(prefix))
        .toList();
  }

  long total(String topic) {
    return records(topic).stream().mapToLong(record -> Codec.int64().decode(record.value())).sum();
  }
}
