package io.gofka.streams.simulation;

import static io.gofka.simulation.World.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.NewRecord;
import io.gofka.client.Position;
import io.gofka.client.Topic;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.common.http.Variables;
import io.gofka.simulation.World;
import io.gofka.streams.RunningStreams;
import io.gofka.streams.Streams;
import io.gofka.streams.instance.Instance;
import io.gofka.streams.instance.InstanceOptions;
import io.gofka.streams.instance.StoreOpener;
import io.gofka.streams.state.HeapStore;
import io.gofka.streams.state.Store;
import io.gofka.streams.topology.Description;
import io.gofka.streams.topology.Topology;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A simulated cluster in which a test causes each event itself, and instances may stop. */
final class Scene {
  static final Topic<String, String> OUT = Topic.ofStrings("out");

  record Started(SimulatedProcess process, RunningStreams running) {}

  final World world;
  final SimulatedCluster cluster;

  /** The committed values of {@link #OUT}. */
  final List<String> output = new ArrayList<>();

  Position startAt = Position.earliest();
  Map<String, String> environment = Map.of();
  Set<String> mayHaveLostState = Set.of();
  private final List<Started> instances = new ArrayList<>();

  Scene(long seed, int partitions, Topic<?, ?>... topics) {
    world = new World(seed, false, 10_000_000);
    cluster = new SimulatedCluster(world, new Faults(world), this::onCommitted);
    cluster.create(OUT.name(), 1, Map.of());
    List.of(topics).forEach(topic -> cluster.create(topic.name(), partitions, Map.of()));
  }

  private void onCommitted(StoredRecord record) {
    if (record.topic().equals(OUT.name()) && record.value() != null) {
      output.add(Codec.string().decode(record.value()));
    }
  }

  Started start(Streams app) {
    return start(app, new HeapStore());
  }

  /**
   * No time passes.
   *
   * @param store stays open, as a folder outlives its instance
   */
  Started start(Streams app, Store store) {
    var process =
        new SimulatedProcess("i" + instances.size(), world, cluster.faults(), (any, what) -> {});
    Topology topology = Description.of(app).finish().withDefaultsOf(new Variables(environment));
    cluster.changelogs().add(topology);
    RunningStreams running =
        Instance.start(
            topology,
            new InstanceOptions(
                0, Optional.empty(), startAt, OptionalLong.empty(), 2, mayHaveLostState),
            new SimulatedAccess(process, cluster),
            process,
            application -> new StoreOpener.Opened(store, Optional.empty(), () -> {}));
    instances.add(new Started(process, running));
    return new Started(process, running);
  }

  void closeAll() {
    instances.forEach(each -> each.running().close());
    instances.clear();
    pass(5);
  }

  /** The record has to name its partition. No time passes. */
  void append(NewRecord record) {
    append(RecordToSend.of(record).encode(SimulatedCluster.timestampMs(world.nowMicros())));
  }

  void append(EncodedRecord record) {
    cluster.logOf(record).append(record, null);
  }

  void send(NewRecord record) {
    append(record);
    pass(2);
  }

  SimulatedLog log(Topic<?, ?> topic, int partition) {
    return cluster.log(new TopicPartition(topic.name(), partition));
  }

  void pass(long seconds) {
    world.runUntil(world.nowMicros() + seconds * SECONDS);
  }

  /** Lets time pass until the query has ended. */
  <T> T answer(Uni<T> query) {
    CompletableFuture<T> answer = query.subscribeAsCompletionStage();
    while (!answer.isDone()) {
      pass(1);
    }
    return answer.join();
  }

  /** The messages of the instances that have stopped by themselves. */
  List<String> failures() {
    return instances.stream()
        .flatMap(each -> each.running().status().failure().stream())
        .map(Throwable::getMessage)
        .toList();
  }

  void assertRuns() {
    assertEquals(List.of(), failures());
  }

  void assertAllStop(String reason) {
    assertEquals(instances.size(), failures().size(), failures()::toString);
    failures().forEach(message -> assertTrue(message.contains(reason), message));
  }
}
