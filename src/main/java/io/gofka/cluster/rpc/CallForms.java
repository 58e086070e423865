package io.gofka.cluster.rpc;

import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;

/**
 * Converts the messages of a {@link BrokerCall} to and from those of {@code node.proto}. Reading an
 * invalid message throws.
 *
 * @param <Q> the question on the bus
 * @param <A> its answer
 * @param <F> the request between the brokers
 * @param <G> its reply
 */
public interface CallForms<Q, A, F, G> {
  /**
   * Makes the function that takes all questions for one broker.
   *
   * @param call sends one request to that broker
   */
  Function<Q, Future<A>> client(Function<F, Future<G>> call);

  /**
   * The reply to another broker. The future doesn't fail: errors are part of the reply.
   *
   * @param here asks the address on this broker
   */
  Future<G> serve(F request, Function<Q, Future<A>> here);

  /** Each question has a request of its own, which is answered or refused as a whole. */
  interface Single<Q, A, F, G> extends CallForms<Q, A, F, G> {
    F request(Q question);

    Q question(F request);

    G reply(A answer);

    G refusal(Throwable cause);

    /** Throws the error of a refusal. */
    A answer(G reply, Q question);

    @Override
    default Function<Q, Future<A>> client(Function<F, Future<G>> call) {
      return question -> call.apply(request(question)).map(reply -> answer(reply, question));
    }

    @Override
    default Future<G> serve(F request, Function<Q, Future<A>> here) {
      return Future.succeededFuture(request)
          .map(this::question)
          .compose(here)
          .map(this::reply)
          .otherwise(this::refusal);
    }
  }

  /** Under load, questions share a request; see {@link GatheredCalls}. */
  interface Gathered<Q, A, F, G> extends CallForms<Q, A, F, G> {
    /** What the question counts towards {@link GatheredCalls#MAX_PARTITIONS_PER_CALL}. */
    int weight(Q question);

    F request(List<Q> questions);

    /** One for each question, in their order. */
    List<A> answers(G reply, List<Q> questions);

    @Override
    default Function<Q, Future<A>> client(Function<F, Future<G>> call) {
      GatheredCalls<Q, A> calls =
          new GatheredCalls<>(
              this::weight, all -> call.apply(request(all)).map(reply -> answers(reply, all)));
      return calls::ask;
    }
  }
}
