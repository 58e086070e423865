package io.gofka.streams.simulation;

import static io.gofka.simulation.World.MILLIS;
import static io.gofka.simulation.World.SECONDS;

import io.gofka.simulation.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Does to instances and brokers what its seed has chosen, at any time or right after an effect. */
final class Nemesis {
  private enum Trouble {
    CRASH,
    PAUSE,
    CUT_OFF,
    CLOSE,
    REPLACE,
    LOSE_LEADER,
    CLEAN
  }

  private static final List<String> EFFECTS =
      List.of("appends", "adds offsets", "commits", "writes", "joins", "syncs", "initializes");

  private final SimulatedCluster cluster;
  private final Instances instances;
  private final Consumer<Machine> start;
  private final Consumer<Machine.Life> query;
  private final World world;
  private final List<Trouble> troubles = new ArrayList<>();
  private final long meanGapMicros;
  private final Map<Machine, Long> downUntilMicros = new HashMap<>();
  private String awaitedEffect;
  private Trouble awaitedTrouble;

  Nemesis(
      SimulatedCluster cluster,
      Instances instances,
      Consumer<Machine> start,
      Consumer<Machine.Life> query) {
    this.cluster = cluster;
    this.instances = instances;
    this.start = start;
    this.query = query;
    this.world = cluster.world();
    this.meanGapMicros = world.between(SECONDS, 5 * SECONDS);
    for (Trouble trouble : Trouble.values()) {
      troubles.addAll(Collections.nCopies((int) world.between(0, 2), trouble));
    }
    troubles.add(Trouble.CLEAN);
    instances.tell(this::onEffect);
  }

  /** Keeps a machine down until then. */
  void delay(Machine machine, long untilMicros) {
    downUntilMicros.put(machine, untilMicros);
  }

  /** Lets time pass, with troubles. Machines that are down start again after a while. */
  void rage(long untilMicros) {
    long nextMicros = world.nowMicros() + world.about(meanGapMicros);
    while (world.nowMicros() < untilMicros) {
      for (Machine machine : instances.all()) {
        if (machine.life().isEmpty()
            && world.nowMicros() >= downUntilMicros.getOrDefault(machine, 0L)) {
          start.accept(machine);
        }
      }
      world.runUntil(world.nowMicros() + world.between(1, 200 * MILLIS));
      if (world.nowMicros() >= nextMicros) {
        nextMicros = world.nowMicros() + world.about(meanGapMicros);
        choose();
      }
      if (world.chance(0.1)) {
        pick(instances.all()).life().ifPresent(query);
      }
    }
    awaitedEffect = null;
  }

  private void choose() {
    Trouble trouble = pick(troubles);
    if (world.chance(0.5)) {
      awaitedTrouble = trouble;
      awaitedEffect = pick(EFFECTS);
    } else {
      strike(trouble, pick(instances.all()));
    }
  }

  private void onEffect(SimulatedProcess process, String what) {
    if (awaitedEffect != null && what.startsWith(awaitedEffect)) {
      awaitedEffect = null;
      instances.of(process).ifPresent(machine -> strike(awaitedTrouble, machine));
    }
  }

  private void strike(Trouble trouble, Machine machine) {
    if (machine.life().isEmpty()) {
      return;
    }
    SimulatedProcess process = machine.life().get().process;
    long micros = duration();
    switch (trouble) {
      case CRASH -> {
        machine.crash();
        if (world.chance(0.2)) {
          machine.loseFolder();
        }
        delay(machine, world.nowMicros() + micros);
      }
      case PAUSE -> {
        process.pause(micros);
        if (world.chance(0.5)) { // It works on for a while before it hears from its group.
          process.cutOff(SimulatedProcess.Peer.GROUP, micros + world.about(2 * SECONDS));
        }
      }
      case CUT_OFF -> process.cutOff(pick(List.of(SimulatedProcess.Peer.values())), micros);
      case CLOSE -> {
        machine.close();
        delay(machine, world.nowMicros() + micros);
      }
      case REPLACE -> {
        process.pause(micros);
        machine.abandon();
      }
      case LOSE_LEADER -> pick(cluster.logs()).loseLeader(micros);
      case CLEAN -> cluster.clean();
    }
  }

  /** Well within a session and a transaction's timeout, or around and beyond them. */
  private long duration() {
    return world.chance(0.5) ? world.about(SECONDS) : world.between(9 * SECONDS, 16 * SECONDS);
  }

  /** All instances are down or suspended until the morning, when the tombstones have expired. */
  void night(long morningMicros) {
    world.trace("the night begins");
    for (Machine machine : instances.running()) {
      if (world.chance(0.5)) {
        machine.crash();
      } else {
        machine.life().orElseThrow().process.pause(morningMicros - world.nowMicros());
      }
    }
    world.runUntil(morningMicros - SECONDS);
    cluster.clean();
    world.runUntil(morningMicros);
  }

  /** Replaces the instances one by one, among the other troubles. */
  void upgrade() {
    world.trace("the upgrade begins");
    for (Machine machine : instances.running()) {
      if (machine.life().isPresent()) {
        machine.close();
      }
      rage(world.nowMicros() + world.about(3 * SECONDS));
    }
  }

  private <T> T pick(List<T> all) {
    return all.get(world.random().nextInt(all.size()));
  }
}
