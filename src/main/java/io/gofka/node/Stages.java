package io.gofka.node;

import io.gofka.common.Loggers;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import org.slf4j.Logger;

/**
 * The verticles of a node, in stages: a verticle may need those of earlier stages, but none of its
 * own. The stages stop in reverse order.
 */
public final class Stages {
  private static final Logger LOG = Loggers.of(Stages.class);

  private final EventLoops loops;
  private final Deque<List<EventLoops.Deployed>> stages = new ConcurrentLinkedDeque<>();

  public Stages(EventLoops loops) {
    this.loops = loops;
  }

  public EventLoops loops() {
    return loops;
  }

  /** Starts a stage of one verticle on the control loop. */
  Future<Void> control(Deployable verticle) {
    return loops.startOnControlLoop(verticle).map(this::add);
  }

  /** Starts a stage of one verticle on the loop of the HTTP server. */
  Future<Void> page(Deployable verticle) {
    return loops.startOnPageLoop(verticle).map(this::add);
  }

  private Void add(EventLoops.Deployed deployed) {
    stages.push(List.of(deployed));
    return null;
  }

  /** Starts a stage of several verticles, distributed over the data loops. */
  Future<Void> data(int count, IntFunction<Deployable> verticles) {
    List<EventLoops.Deployed> stage = begin();
    List<Future<?>> started = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int loop = i % loops.dataLoops();
      started.add(loops.startOnDataLoop(loop, verticles.apply(i)).onSuccess(stage::add));
    }
    return Future.join(started).mapEmpty();
  }

  /** Adds a stage that its caller fills. */
  public List<EventLoops.Deployed> begin() {
    List<EventLoops.Deployed> stage = new CopyOnWriteArrayList<>();
    stages.push(stage);
    return stage;
  }

  /**
   * Stops all verticles, last stage first. Never fails; completes with whether everything stopped
   * cleanly.
   */
  Future<Boolean> stop() {
    loops.refuseStarts();
    return stop(true);
  }

  /** Stops the remaining stages at once, without waiting for the stage that is stopping. */
  Future<?> stopRemaining() {
    List<Future<?>> stopped = new ArrayList<>();
    while (!stages.isEmpty()) {
      stopped.add(stop(false));
    }
    return Future.join(stopped);
  }

  private Future<Boolean> stop(boolean cleanSoFar) {
    List<EventLoops.Deployed> stage = stages.poll();
    if (stage == null) {
      return Future.succeededFuture(cleanSoFar);
    }
    List<Future<?>> stopped = new ArrayList<>();
    for (EventLoops.Deployed deployed : stage) {
      stopped.add(
          deployed
              .stop()
              .onFailure(
                  cause -> LOG.error("{} did not stop cleanly", deployed.verticle(), cause)));
    }
    return Future.join(stopped).transform(done -> stop(cleanSoFar && done.succeeded()));
  }
}
