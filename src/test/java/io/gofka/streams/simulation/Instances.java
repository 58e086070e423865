package io.gofka.streams.simulation;

import static io.gofka.simulation.World.MILLIS;
import static io.gofka.simulation.World.SECONDS;

import io.gofka.client.Position;
import io.gofka.simulation.Violation;
import io.gofka.simulation.World;
import io.gofka.streams.StreamsStatus;
import io.gofka.streams.instance.InstanceOptions;
import io.gofka.streams.task.TopicShape;
import io.gofka.streams.topology.Source;
import io.gofka.streams.topology.Subtopology;
import io.gofka.streams.topology.Topology;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** The machines of an application, and whether its tasks have come to rest on them. */
final class Instances {
  private static final long CLOSE_MICROS = 31 * SECONDS;

  private final SimulatedCluster cluster;
  private final List<Machine> machines = new ArrayList<>();
  private SimulatedProcess.Effects effects = (process, what) -> {};

  Instances(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /** Nothing runs on it yet. */
  Machine add(int standbys, boolean isStatic, int parallelism, boolean hasFolder) {
    String name = "m" + machines.size();
    var options =
        new InstanceOptions(
            standbys,
            Optional.of(name).filter(any -> isStatic),
            Position.earliest(),
            machines.size() % 2 == 0 ? OptionalLong.empty() : OptionalLong.of(100),
            parallelism,
            Set.of());
    Machine machine =
        new Machine(
            name,
            new Machine.Setup(options, hasFolder),
            cluster,
            (process, what) -> effects.onEffect(process, what));
    machines.add(machine);
    return machine;
  }

  List<Machine> all() {
    return machines;
  }

  List<Machine> running() {
    return machines.stream().filter(machine -> machine.life().isPresent()).toList();
  }

  /** Empty for a process that has been abandoned. */
  Optional<Machine> of(SimulatedProcess process) {
    return running().stream().filter(each -> lifeOf(each).process.equals(process)).findFirst();
  }

  void tell(SimulatedProcess.Effects listener) {
    effects = listener;
  }

  /** Empty when each task runs once, has its standbys, and each instance has its share. */
  Optional<String> unrest() {
    List<Machine> running = running();
    if (!cluster.group().isStableWith(running.size())) {
      return Optional.of("the group isn't stable with " + running);
    }
    Map<String, List<Machine>> owners = new HashMap<>();
    Map<String, Integer> standbys = new HashMap<>();
    for (Machine machine : running) {
      if (!lifeOf(machine).isReady()) {
        return Optional.of(machine + " isn't ready:\n" + lifeOf(machine).running.status());
      }
      for (StreamsStatus.Task task : lifeOf(machine).running.status().tasks()) {
        String id = task.topics().get(0) + "-" + task.partition();
        switch (task.phase()) {
          case RUNNING -> owners.computeIfAbsent(id, any -> new ArrayList<>()).add(machine);
          case STANDBY -> standbys.merge(id, 1, Integer::sum);
          case RESTORING, STUCK -> {
            return Optional.of(machine + " has\n" + lifeOf(machine).running.status());
          }
        }
      }
    }
    Topology topology = lifeOf(running.get(0)).topology;
    int copies = Math.min(running.get(0).options().standbys(), running.size() - 1);
    for (Subtopology each : topology.subtopologies()) {
      List<String> inputs = each.sources().stream().map(Source::topicName).toList();
      int tasks =
          cluster.shapes(inputs).values().stream()
              .mapToInt(TopicShape::partitions)
              .max()
              .orElseThrow();
      List<Machine> places = new ArrayList<>();
      for (int partition = 0; partition < tasks; partition++) {
        String id = inputs.get(0) + "-" + partition;
        List<Machine> own = owners.getOrDefault(id, List.of());
        int wanted = each.states().isEmpty() ? 0 : copies;
        if (own.size() != 1 || standbys.getOrDefault(id, 0) != wanted) {
          return Optional.of(
              "%s runs on %s, with %s of %s standbys"
                  .formatted(id, own, standbys.getOrDefault(id, 0), wanted));
        }
        places.addAll(own);
      }
      if (!isSpread(places, running)) {
        return Optional.of("the tasks of " + each.name() + " are on " + places);
      }
    }
    return Optional.empty();
  }

  private static boolean isSpread(List<Machine> places, List<Machine> running) {
    double all = running.stream().mapToInt(machine -> machine.options().parallelism()).sum();
    return running.stream()
        .allMatch(
            machine ->
                Math.abs(
                        Collections.frequency(places, machine)
                            - places.size() * machine.options().parallelism() / all)
                    < 1);
  }

  /** Waits for it, and compares the folders with the changelogs. */
  void closeAll() {
    World world = cluster.world();
    running().forEach(Machine::close);
    long deadline = world.nowMicros() + CLOSE_MICROS;
    while (!running().isEmpty()) {
      if (world.nowMicros() > deadline) {
        throw new Violation("an instance closes within 30 seconds", running().toString());
      }
      world.runUntil(world.nowMicros() + 100 * MILLIS);
    }
    machines.forEach(Machine::checkFolder);
  }

  private static Machine.Life lifeOf(Machine machine) {
    return machine.life().orElseThrow();
  }
}
