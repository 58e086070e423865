package io.gofka.simulation.group;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.epoch.Profile;
import io.gofka.simulation.group.Surroundings.Broker;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** One client process. It can stall; once it has ended, its timers and answers are dropped. */
abstract class Client {
  /** After these a client looks for the broker again, and doesn't know what has been done. */
  private static final Set<ErrorCode> RETRIABLE =
      Set.of(
          ErrorCode.NOT_COORDINATOR,
          ErrorCode.COORDINATOR_NOT_AVAILABLE,
          ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
          ErrorCode.REQUEST_TIMED_OUT,
          ErrorCode.NETWORK_EXCEPTION,
          ErrorCode.NOT_LEADER_OR_FOLLOWER,
          ErrorCode.UNKNOWN_TOPIC_ID,
          ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
          ErrorCode.KAFKA_STORAGE_ERROR);

  final Surroundings world;
  final String name;
  final Link coordinator;
  private long stalledUntilMs;
  private boolean ended;

  Client(Surroundings world, String name) {
    this.world = world;
    this.name = name;
    this.coordinator = Link.toCoordinator(world);
  }

  abstract void start();

  /** Tells the group that it leaves, with one attempt. It has ended already. */
  void sayGoodbye() {}

  /** Ends without telling anybody. */
  void vanish() {
    world.trace(() -> name + " ends");
    ended = true;
  }

  final void leave() {
    vanish();
    sayGoodbye();
  }

  final void stall(long durationMs) {
    stalledUntilMs = world.nowMs() + durationMs;
  }

  final void after(long delayMs, Runnable action) {
    world.after(delayMs, () -> run(action));
  }

  final void soon(Runnable action) {
    after(world.between(20, 200), action);
  }

  private void run(Runnable action) {
    if (world.nowMs() < stalledUntilMs) {
      after(stalledUntilMs - world.nowMs(), action);
    } else if (!ended) {
      action.run();
    }
  }

  /**
   * @param request runs when it arrives at the broker
   */
  final <R> void ask(
      Link link,
      Function<Broker, Future<R>> request,
      Consumer<R> answered,
      Consumer<ErrorCode> failed) {
    link.ask(request)
        .onComplete(
            answer -> run(() -> answered.accept(answer)),
            cause -> {
              if (!(cause instanceof ApiException refused)) {
                throw world.violation("requests fail with an error code", name + ": " + cause);
              }
              run(() -> failed.accept(refused.errorCode()));
            });
  }

  /** Accepts no error, a retriable one, or one of those given. */
  final void expect(Link link, ErrorCode error, ErrorCode... allowed) {
    if (error != ErrorCode.NONE) {
      world.trace(() -> name + " gets " + error);
    }
    if (isRetriable(error)) {
      link.forgetLeader();
    } else if (error != ErrorCode.NONE && !List.of(allowed).contains(error)) {
      throw world.violation("clients can go on", name + " gets " + error);
    }
  }

  static boolean isRetriable(ErrorCode error) {
    return RETRIABLE.contains(error);
  }

  final Profile.Client profile(Optional<String> instanceId) {
    return new Profile.Client(instanceId, Optional.empty(), name, "/127.0.0.1");
  }

  @Override
  public String toString() {
    return name;
  }
}
