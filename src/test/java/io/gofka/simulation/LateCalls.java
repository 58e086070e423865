package io.gofka.simulation;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.platform.bus.Address;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * {@link Calls} whose connection may break: the caller gets an error, and the request is handled
 * all the same, possibly long after the caller has repeated it.
 */
final class LateCalls {
  private final ReplicationWorkload workload;
  private final World world;
  private final double probability;

  /**
   * @param probability of each fault: a delayed request, a delayed answer, a lost answer
   */
  LateCalls(ReplicationWorkload workload, double probability) {
    this.workload = workload;
    this.world = workload.cluster().world();
    this.probability = probability;
  }

  /** Stands in for the network when {@code from} asks {@code address} on another broker. */
  <Q, R> void forward(SimulatedBroker from, Address<Q, R> address) {
    forward(from, address, message -> message);
  }

  /**
   * @param sent what arrives of a message
   */
  <Q, R> void forward(SimulatedBroker from, Address<Q, R> address, UnaryOperator<Q> sent) {
    from.services()
        .bus()
        .serve(
            address.elsewhere(),
            asked -> {
              SimulatedBroker to = workload.broker(asked.brokerId()).orElseThrow();
              Q message = sent.apply(asked.message());
              return ask(from, to, () -> to.services().bus().request(address, message));
            });
  }

  /** Fails with an {@link ApiException} unless there is a bug. */
  <R> Future<R> ask(SimulatedProcess from, SimulatedBroker to, Supplier<Future<R>> question) {
    return workload
        .calls()
        .ask(from, to, () -> onArrival(to, question), workload.sessionTimeoutMs())
        .recover(cause -> cause instanceof Calls.Refused ? broken() : Future.failedFuture(cause));
  }

  private <R> Future<R> onArrival(SimulatedBroker at, Supplier<Future<R>> question) {
    // No delay reaches beyond the healing, since progress is timed from then on.
    long leftMicros = workload.cluster().mix().faultPhaseMicros() - world.nowMicros();
    if (leftMicros <= 0 || !world.chance(3 * probability)) {
      return question.get();
    }
    // From a moment, which races with the repeated request, to beyond every timeout.
    long longest = (4 * workload.sessionTimeoutMs() * World.MILLIS) >> world.between(0, 8);
    long delayMicros = Math.min(leftMicros, world.between(1, longest));
    Promise<R> answer = Promise.promise();
    return switch ((int) world.between(0, 2)) {
      case 0 -> question.get().transform(lost -> broken());
      case 1 -> {
        question.get().onComplete(done -> at.afterwards(delayMicros, () -> answer.handle(done)));
        yield answer.future();
      }
      default -> {
        at.afterwards(
            delayMicros,
            () -> Future.succeededFuture().compose(due -> question.get()).onComplete(answer));
        yield world.chance(0.8) ? broken() : answer.future();
      }
    };
  }

  private static <R> Future<R> broken() {
    return Future.failedFuture(
        new ApiException(ErrorCode.NETWORK_EXCEPTION, "the connection is broken"));
  }
}
