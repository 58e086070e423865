package io.gofka.simulation;

import io.gofka.common.HostPort;
import io.gofka.metadata.raft.NodeStatus.Standing;
import io.gofka.metadata.raft.VoterSet;
import io.gofka.metadata.raft.formation.AcceptorState;
import io.gofka.metadata.raft.formation.Ballot;
import io.gofka.metadata.raft.storage.ReplicaIdentity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

/**
 * New controllers without a list of each other form their first quorum, while discovery shows each
 * of them others, calls get lost, and nodes crash, restart and move. In the end all is well for
 * more than half of them.
 *
 * <ul>
 *   <li>one quorum: all that ever form one form the same, of more than half of the controllers
 *   <li>joined for a reason: nobody joins before the voters of the quorum are chosen, and none of
 *       these joins unless the cluster is already at work
 *   <li>it is formed: as soon as a majority can talk, all that run have formed or joined
 * </ul>
 *
 * <p>No node loses its disk: a node that forgets its ballot can complete a second majority, which
 * no protocol prevents. {@link Nemesis} wipes the disks of a formed quorum.
 */
final class FormationSimulation {
  private static final long PATIENCE_MICROS = 40 * World.SECONDS;

  private final World world;
  private final FormationNetwork network;
  private final int controllers;
  private final boolean idsAreLearnt;
  private Optional<ReplicaIdentity> formed = Optional.empty();
  private int nextPort = 1000;
  private boolean troubled = true;

  /** What became of a seed. */
  record Result(long seed, long hash, Optional<Violation> violation, String trace)
      implements SeedResult {}

  private FormationSimulation(long seed, boolean tracing) {
    this(seed, tracing, 0);
  }

  /**
   * @param controllers 0 for any number
   */
  private FormationSimulation(long seed, boolean tracing, int controllers) {
    this.world = new World(seed, tracing);
    this.controllers = controllers > 0 ? controllers : (int) world.between(2, 5);
    this.idsAreLearnt = world.chance(0.5);
    this.network = new FormationNetwork(world, this.controllers, this::check);
    for (int i = 0; i < this.controllers; i++) {
      String name = String.valueOf((char) ('a' + i));
      network.nodes().add(new FormationNode(network, world, name, this.controllers, nextPort++));
    }
  }

  static Result run(long seed, boolean tracing) {
    FormationSimulation simulation = new FormationSimulation(seed, tracing);
    Optional<Violation> violation = Optional.empty();
    try {
      simulation.run();
    } catch (Violation found) {
      violation = Optional.of(found);
    } catch (RuntimeException thrown) {
      violation = Optional.of(new Violation("simulation doesn't throw", thrown.toString(), thrown));
    }
    return new Result(seed, simulation.world.hash(), violation, simulation.world.lastTrace());
  }

  /**
   * Three nodes form a quorum without any faults, but one of them is killed before a certain step.
   *
   * @return how many steps there were
   */
  static long runWithKillAt(long step) {
    FormationSimulation simulation = new FormationSimulation(step, false, 3);
    simulation.network.killAt(step);
    simulation.network.nodes().forEach(FormationNode::start);
    for (int second = 0; second < 20; second++) {
      simulation.tellAll();
      simulation.world.runUntil(second * World.SECONDS);
    }
    simulation.requireDecisions();
    return simulation.network.steps();
  }

  private void run() {
    network.trouble(
        world.chance(0.5) ? 0 : world.random().nextDouble(0.3),
        world.random().nextDouble(0.3),
        world.between(1, 300) * World.MILLIS);
    long faultsEndMicros = world.between(0, 15) * World.SECONDS;
    for (FormationNode node : network.nodes()) {
      world.after(world.between(0, 3000) * World.MILLIS, node::start);
    }
    trouble(world.between(20, 1500) * World.MILLIS);
    world.runUntil(faultsEndMicros);
    troubled = false;
    heal();
    world.after(5 * World.SECONDS, this::tellAll); // Also those that have only just started.
    world.runUntil(faultsEndMicros + PATIENCE_MICROS);
    requireDecisions();
  }

  private void requireDecisions() {
    for (FormationNode node : network.nodes()) {
      if (node.isUp() && node.isNew()) {
        throw new Violation("it is formed", node.name() + " is still new, " + describe());
      }
    }
  }

  private String describe() {
    List<String> all = new ArrayList<>();
    network.nodes().forEach(n -> all.add(n.name() + (n.isUp() ? " up " : " down ") + n.identity()));
    return String.join("; ", all);
  }

  private void trouble(long gapMicros) {
    if (!troubled) {
      return;
    }
    world.after(world.about(gapMicros), () -> trouble(gapMicros));
    FormationNode node = any();
    switch ((int) world.between(0, 7)) {
      case 0 -> crash(node);
      case 1, 2 -> node.start();
      case 3 -> {
        if (!node.isUp()) {
          node.move(nextPort++);
        }
      }
      case 4 -> split();
      default -> node.find(hints());
    }
  }

  private void crash(FormationNode node) {
    world.trace(node.name() + " crashes");
    node.crash();
  }

  private FormationNode any() {
    return network.nodes().get((int) world.between(0, controllers - 1));
  }

  /** Some addresses of nodes, also those without a node. */
  private List<HostPort> hints() {
    List<HostPort> hints = new ArrayList<>();
    for (FormationNode node : network.nodes()) {
      if (world.chance(0.6)) {
        hints.add(node.address());
      }
    }
    if (world.chance(0.2)) {
      hints.add(new HostPort(any().name(), (int) world.between(1000, nextPort)));
    }
    return hints;
  }

  /** Any connection may be cut, in either direction or both. */
  private void split() {
    double share = world.chance(0.3) ? 0 : world.random().nextDouble();
    for (int from = 0; from < controllers; from++) {
      for (int to = 0; to < controllers; to++) {
        network.cut(from, to, from != to && world.chance(share));
      }
    }
  }

  /** More than half of the nodes run and see each other; if a quorum is formed, one that knows. */
  private void heal() {
    world.trace("=== heal");
    network.trouble(0, 0, World.MILLIS);
    for (int from = 0; from < controllers; from++) {
      for (int to = 0; to < controllers; to++) {
        network.cut(from, to, false);
      }
    }
    List<FormationNode> order = new ArrayList<>(network.nodes());
    Collections.shuffle(order, new Random(world.random().nextLong()));
    order.sort((a, b) -> Boolean.compare(hasFormed(b), hasFormed(a)));
    int survivors = (int) world.between(controllers / 2 + 1, controllers);
    for (int i = 0; i < controllers; i++) {
      if (i < survivors) {
        order.get(i).start();
      } else {
        crash(order.get(i));
      }
    }
    tellAll();
  }

  private void tellAll() {
    List<HostPort> all = network.nodes().stream().map(FormationNode::address).toList();
    network.nodes().forEach(node -> node.find(all));
  }

  private static boolean hasFormed(FormationNode node) {
    return node.identity().standing() == Standing.FORMED;
  }

  // ---- Invariants, whenever a disk has changed.

  private void check() {
    chosen = chosen(); // Before a later ballot splits the majority that shows it.
    for (FormationNode node : network.nodes()) {
      ReplicaIdentity identity = node.identity();
      world.note(identity.hashCode());
      if (identity.standing() == Standing.FORMED) {
        checkFormed(node, identity);
      } else if (identity.standing() == Standing.JOINED) {
        checkJoined(node);
      }
    }
  }

  private void checkJoined(FormationNode node) {
    VoterSet voters =
        chosen()
            .orElseThrow(
                () -> new Violation("joined for a reason", node.name() + " has joined no quorum"));
    if (!idsAreLearnt && voters.voters().containsKey(node.name())) {
      throw new Violation("joined for a reason", node.name() + " is one of " + voters);
    }
  }

  private void checkFormed(FormationNode node, ReplicaIdentity identity) {
    ReplicaIdentity first = formed.orElse(identity);
    boolean same =
        first.firstVoters().equals(identity.firstVoters())
            && first.formedWith().equals(identity.formedWith());
    if (!same) {
      throw new Violation("one quorum", first + " and " + identity);
    }
    VoterSet voters = identity.firstVoters().orElseThrow();
    boolean right =
        voters.voters().size() >= controllers / 2 + 1
            && voters.voters().keySet().equals(identity.formedWith().keySet())
            && identity.directoryId().equals(identity.formedWith().get(node.name()));
    if (!right || chosen().filter(voters::equals).isEmpty()) {
      throw new Violation("one quorum", node.name() + " has formed " + voters);
    }
    formed = Optional.of(identity);
    if (idsAreLearnt && identity.clusterId().isEmpty() && isAtWork(voters)) {
      node.learn("cluster");
    }
  }

  /** A cluster has an id once a majority of its voters can commit it. */
  private boolean isAtWork(VoterSet voters) {
    return network.nodes().stream().filter(FormationSimulation::hasFormed).count()
        >= voters.majority();
  }

  /** What more than half of the controllers have accepted in the same attempt, or had before. */
  private Optional<VoterSet> chosen() {
    TreeMap<Ballot, Integer> accepted = new TreeMap<>();
    for (FormationNode node : network.nodes()) {
      AcceptorState state = node.promises();
      if (state.accepted().isPresent()) {
        int count = accepted.merge(state.acceptedIn(), 1, Integer::sum);
        if (count >= controllers / 2 + 1) {
          chosen = state.accepted();
        }
      }
    }
    return chosen;
  }

  private Optional<VoterSet> chosen = Optional.empty();
}
