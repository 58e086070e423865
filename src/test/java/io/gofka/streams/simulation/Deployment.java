package io.gofka.streams.simulation;

import static io.gofka.simulation.World.MILLIS;
import static io.gofka.simulation.World.SECONDS;

import io.gofka.client.NewRecord;
import io.gofka.client.Topic;
import io.gofka.client.value.RecordToSend;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.simulation.World;
import io.gofka.streams.Streams;
import io.gofka.streams.status.TimeRecords;
import io.gofka.streams.topology.Description;
import io.gofka.streams.topology.Partitioning;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Any applications on one simulated cluster. Times are those of the true wall clock. */
public final class Deployment {
  public static final long START_MS = SimulatedCluster.timestampMs(0);

  /** An instance's wall clock is wrong by at most this much. */
  public static final long MAX_SKEW_MS = SimulatedProcess.MAX_SKEW_MS;

  private static final long MAX_EVENTS = 20_000_000;

  /** Describes an application for one process. */
  public interface Definition {
    /**
     * @param service for {@code mapAsync}: answers with its argument after a random delay
     */
    void describe(Streams app, Function<String, Uni<String>> service);
  }

  /**
   * A time in which no instance of an application runs.
   *
   * @param isCrash false if the instances are closed
   */
  public record Outage(long fromMs, long untilMs, boolean isCrash) {
    public static final long FOREVER_MS = Long.MAX_VALUE;

    public long lengthMs() {
      return untilMs - fromMs;
    }

    boolean includes(long atMs) {
      return fromMs <= atMs && atMs < untilMs;
    }

    @Override
    public String toString() {
      return "%s after %s ms %s"
          .formatted(
              isCrash ? "killed" : "closed",
              fromMs - START_MS,
              untilMs == FOREVER_MS ? "for good" : "for " + lengthMs() + " ms");
    }
  }

  private record Application(
      SimulatedCluster cluster, Instances instances, Consumer<Machine> start, Nemesis nemesis) {
    void startMissingInstances() {
      instances.all().stream().filter(machine -> machine.life().isEmpty()).forEach(start);
    }
  }

  private final World world;
  private final SimulatedCluster cluster;
  private final List<Application> applications = new ArrayList<>();

  /**
   * @param committed is told each record of each topic when it is committed
   */
  public Deployment(long seed, Consumer<StoredRecord> committed) {
    world = new World(seed, false, MAX_EVENTS);
    cluster = new SimulatedCluster(world, new Faults(world), committed);
  }

  public long timestampMs() {
    return SimulatedCluster.timestampMs(world.nowMicros());
  }

  public void create(String topic, int partitions) {
    cluster.create(topic, partitions, Map.of());
  }

  /** Only compaction removes records from the topic. */
  public void create(String topic, int partitions, String cleanupPolicy) {
    cluster.create(
        topic, partitions, Map.of("cleanup.policy", cleanupPolicy, "retention.ms", "-1"));
  }

  /** Each fetch from the partition's backlog takes this long, and brings one record. */
  public void slowDown(String topic, int partition, long msPerRecord) {
    cluster.log(new TopicPartition(topic, partition)).slowDown(msPerRecord * MILLIS);
  }

  /** The application may neither describe nor read the topic. */
  public void forbid(String application, String topic) {
    clusterOf(application).forbid(topic);
  }

  /** Each transaction of the application waits so long before it writes anything. */
  public void delayTransactions(String application, long delayMs) {
    clusterOf(application).transactionDelayMicros = delayMs * MILLIS;
  }

  private SimulatedCluster clusterOf(String application) {
    return applications.stream()
        .map(Application::cluster)
        .filter(own -> own.application().equals(application))
        .findAny()
        .orElseThrow();
  }

  /**
   * Declares the application's input complete until a time that has passed. Returns false if the
   * application has yet to create the topic for that.
   */
  public boolean complete(String application, long untilMs) {
    EncodedRecord record = new TimeRecords(application).complete(untilMs, timestampMs());
    if (cluster.shapes(List.of(record.topic())).isEmpty()) {
      return false;
    }
    cluster.logOf(record).append(record, null);
    return true;
  }

  /** Removes all that the settings of each topic allow. */
  public void clean() {
    cluster.clean();
  }

  /** The partition that a producer chooses for this key. */
  public static int partitionOf(String key, int partitions) {
    EncodedRecord record = RecordToSend.of(Topic.ofStrings("any").tombstone(key)).encode(0);
    return Partitioning.of(record, partitions).orElseThrow();
  }

  /** Appends the record to the partition that it names, at the given time. */
  public void write(NewRecord record, long atMs) {
    EncodedRecord encoded = RecordToSend.of(record).encode(atMs);
    world.at(micros(atMs), () -> cluster.logOf(encoded).append(encoded, null));
  }

  public void add(String name, int instanceCount, Definition definition) {
    add(name, instanceCount, List.of(), definition);
  }

  /** The instances start when time passes. */
  public void add(String name, int instanceCount, List<Outage> outages, Definition definition) {
    SimulatedCluster own = cluster.forApplication(name);
    Instances instances = new Instances(own);
    int standbys = (int) world.between(0, 1);
    boolean isStatic = world.chance(0.4);
    for (int i = 0; i < instanceCount; i++) {
      instances.add(standbys, isStatic, (int) world.between(1, 3), world.chance(0.7));
    }
    Consumer<Machine> start =
        machine -> {
          if (outages.stream().noneMatch(outage -> outage.includes(timestampMs()))) {
            machine.start(
                process -> {
                  Streams app = Streams.named(name);
                  definition.describe(app, value -> call(process, value));
                  return Description.of(app).finish();
                });
          }
        };
    var added =
        new Application(
            own, instances, start, new Nemesis(own, instances, start, this::maybePause));
    applications.add(added);
    outages.forEach(outage -> schedule(outage, added));
  }

  private void schedule(Outage outage, Application application) {
    Consumer<Machine> stop = outage.isCrash() ? Machine::crash : Machine::close;
    world.at(micros(outage.fromMs()), () -> application.instances().running().forEach(stop));
    if (outage.untilMs() != Outage.FOREVER_MS) {
      world.at(micros(outage.untilMs()), application::startMissingInstances);
    }
  }

  private void maybePause(Machine.Life life) {
    if (world.chance(0.05)) {
      life.running.pause();
      life.process.after(world.between(1, 15 * SECONDS), life.running::resume);
    }
  }

  private Uni<String> call(SimulatedProcess process, String value) {
    return Uni.createFrom()
        .emitter(
            answer ->
                process.after(10 * cluster.faults().delayMicros(), () -> answer.complete(value)));
  }

  /** Lets time pass without new faults. Instances that are down start first, outside outages. */
  public void run(long durationMs) {
    applications.forEach(Application::startMissingInstances);
    world.runUntil(world.nowMicros() + durationMs * MILLIS);
  }

  /** Lets time pass with crashes, pauses, lost messages and the other troubles. */
  public void runWithFaults(long durationMs) {
    long untilMicros = world.nowMicros() + durationMs * MILLIS;
    cluster.faults().begin();
    while (world.nowMicros() < untilMicros) {
      applications.forEach(each -> each.nemesis().rage(world.nowMicros() + 10 * SECONDS));
    }
    cluster.faults().end();
  }

  /** The status of each running instance. */
  public String status() {
    return applications.stream()
        .flatMap(each -> each.instances().running().stream())
        .map(machine -> machine.life().orElseThrow().running.status().toString())
        .collect(Collectors.joining("\n"));
  }

  /** Closes all instances, and compares their folders with the changelogs. */
  public void close() {
    applications.forEach(each -> each.instances().closeAll());
  }

  private static long micros(long timestampMs) {
    return (timestampMs - START_MS) * MILLIS;
  }
}
