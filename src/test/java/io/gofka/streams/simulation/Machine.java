package io.gofka.streams.simulation;

import static io.gofka.simulation.World.MILLIS;

import io.gofka.client.GofkaException;
import io.gofka.simulation.Violation;
import io.gofka.streams.RunningStreams;
import io.gofka.streams.instance.Instance;
import io.gofka.streams.instance.InstanceOptions;
import io.gofka.streams.topology.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A place where one instance runs at a time, with its options and its folder. */
final class Machine {
  /**
   * @param hasFolder false for state on the heap
   */
  record Setup(InstanceOptions options, boolean hasFolder) {}

  /** One life of an instance. */
  static final class Life {
    final SimulatedProcess process;
    final Topology topology;
    final RunningStreams running;
    private boolean isReady;
    private boolean isClosing;

    private Life(SimulatedProcess process, Topology topology, RunningStreams running) {
      this.process = process;
      this.topology = topology;
      this.running = running;
    }

    boolean isReady() {
      return isReady;
    }

    boolean isClosing() {
      return isClosing;
    }
  }

  private final String name;
  private final Setup setup;
  private final SimulatedCluster cluster;
  private final SimulatedProcess.Effects effects;
  private final List<SimulatedAccess> ofAllLives = new ArrayList<>();
  private SimulatedFolder folder;
  private Life life;

  /** Two processes have had its instance id at once, so either may be fenced. */
  private boolean hadTwins;

  Machine(String name, Setup setup, SimulatedCluster cluster, SimulatedProcess.Effects effects) {
    this.name = name;
    this.setup = setup;
    this.cluster = cluster;
    this.effects = effects;
    loseFolder();
  }

  InstanceOptions options() {
    return setup.options();
  }

  /** Empty while nothing runs. */
  Optional<Life> life() {
    return Optional.ofNullable(life).filter(last -> last.process.isAlive());
  }

  boolean hasFormerOwner() {
    return ofAllLives.stream().anyMatch(SimulatedAccess::isFormerOwner);
  }

  /**
   * @param application described anew for each process
   */
  void start(Function<SimulatedProcess, Topology> application) {
    var process =
        new SimulatedProcess(
            name + "." + ofAllLives.size(), cluster.world(), cluster.faults(), effects);
    process.trace("starts");
    if (!setup.hasFolder()) {
      loseFolder();
    }
    Topology topology = application.apply(process);
    cluster.changelogs().add(topology);
    SimulatedAccess access = new SimulatedAccess(process, cluster);
    ofAllLives.add(access);
    Life own =
        new Life(
            process,
            topology,
            Instance.start(
                topology,
                setup.options(),
                access,
                process,
                folder.openerFor(process, setup.hasFolder())));
    life = own;
    own.running.ready().subscribe().with(ready -> own.isReady = true, stopped -> {});
    own.running
        .closed()
        .subscribe()
        .with(closed -> onEnded(own, access, null), cause -> onEnded(own, access, cause));
  }

  private void onEnded(Life ended, SimulatedAccess access, Throwable cause) {
    if (!ended.process.isAlive()) {
      return;
    }
    ended.process.trace("has ended: " + cause);
    ended.process.kill();
    if (cause == null ? !ended.isClosing : !(hadTwins && cause instanceof GofkaException.Fenced)) {
      throw new Violation("no fault stops an instance", ended.process + ": " + cause, cause);
    }
    if (!access.isClosed()) {
      throw new Violation("an instance closes its connections", ended.process.toString());
    }
  }

  /** Of the process alone, or of the whole machine: either may lose the last writes. */
  void crash() {
    life.process.kill();
    folder.loseLastWrites();
  }

  void close() {
    Life closing = life;
    closing.isClosing = true;
    closing.process.trace("is closed");
    closing.process.onLoop(closing.running::close);
  }

  /** Leaves a paused process behind, so that the next one starts with its name and no state. */
  void abandon() {
    hadTwins = true;
    life.isClosing = true;
    Life abandoned = life;
    abandoned.process.later(SimulatedGroup.SESSION_MICROS * 4 / MILLIS, abandoned.process::kill);
    life = null;
    loseFolder();
  }

  /** While nothing runs. */
  void loseFolder() {
    folder = new SimulatedFolder(cluster);
  }

  void checkFolder() {
    folder.check();
  }

  @Override
  public String toString() {
    return name;
  }
}
