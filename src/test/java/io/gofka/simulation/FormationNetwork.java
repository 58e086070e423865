package io.gofka.simulation;

import io.gofka.common.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Calls between the nodes of a {@link FormationSimulation}: late, lost in either direction, or
 * carried out twice.
 */
final class FormationNetwork {
  private static final long TIMEOUT_MICROS = 2 * World.SECONDS;

  private final World world;
  private final Runnable check;
  private final List<FormationNode> nodes = new ArrayList<>();
  private final boolean[][] cut;
  private double loss;
  private double duplicates;
  private long delayMicros = World.MILLIS;

  /** What the other side does with a call. */
  interface Handler<R> {
    void handle(FormationNode node, Consumer<R> answer, Consumer<String> refusal);
  }

  private long steps;
  private long lastStep = -1;

  /**
   * @param check is called whenever a disk has changed
   */
  FormationNetwork(World world, int nodes, Runnable check) {
    this.world = world;
    this.check = check;
    this.cut = new boolean[nodes][nodes];
  }

  List<FormationNode> nodes() {
    return nodes;
  }

  void check() {
    check.run();
  }

  /** The node that takes this step, counted from 0, is killed before it and started again. */
  void killAt(long step) {
    lastStep = step;
  }

  long steps() {
    return steps;
  }

  /** To be asked before each call and around each write; whether the node is down now. */
  boolean kills(FormationNode node) {
    if (steps++ == lastStep) {
      node.crash();
      world.after(500 * World.MILLIS, node::start);
    }
    return !node.isUp();
  }

  void trouble(double newLoss, double newDuplicates, long newDelayMicros) {
    loss = newLoss;
    duplicates = newDuplicates;
    delayMicros = newDelayMicros;
  }

  void cut(int from, int to, boolean isCut) {
    cut[from][to] = isCut;
  }

  private boolean passes(FormationNode from, FormationNode to) {
    return !cut[nodes.indexOf(from)][nodes.indexOf(to)] && !world.chance(loss);
  }

  <R> void call(
      FormationNode from,
      HostPort address,
      Handler<R> handler,
      Consumer<R> onAnswer,
      Consumer<String> onFailure) {
    boolean[] over = {false};
    Consumer<Runnable> once =
        event -> {
          if (!over[0]) {
            over[0] = true;
            event.run();
          }
        };
    world.after(TIMEOUT_MICROS, () -> once.accept(() -> onFailure.accept("no answer")));
    int times = world.chance(duplicates) ? 2 : 1;
    for (int i = 0; i < times; i++) {
      world.after(
          world.about(delayMicros),
          () -> {
            FormationNode to =
                nodes.stream()
                    .filter(node -> node.isUp() && node.address().equals(address))
                    .findFirst()
                    .orElse(null);
            if (to == null) {
              once.accept(() -> onFailure.accept("refused"));
            } else if (passes(from, to)) {
              handler.handle(
                  to,
                  answer -> reply(from, to, () -> once.accept(() -> onAnswer.accept(answer))),
                  no -> reply(from, to, () -> once.accept(() -> onFailure.accept(no))));
            }
          });
    }
  }

  private void reply(FormationNode from, FormationNode to, Runnable event) {
    if (passes(to, from)) {
      world.after(world.about(delayMicros), event);
    }
  }
}
