package io.gofka.client.consume;

import io.gofka.client.ConsumerBuilder;
import io.gofka.client.ConsumerEvent;
import io.gofka.client.Delivery;
import io.gofka.client.FailurePolicy;
import io.gofka.client.Position;
import io.gofka.client.RunningConsumer;
import io.gofka.client.Sender;
import io.gofka.client.consume.order.HandlingRules.Lists;
import io.gofka.client.value.HandlerPolicy;
import io.gofka.client.value.Place;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A {@link ConsumerBuilder}.
 *
 * @param item makes what a handler gets
 */
record Builder<T>(Consumers consumers, ConsumerPlan plan, Items<T> item)
    implements ConsumerBuilder<T> {
  private Builder<T> with(ConsumerPlan changed) {
    return new Builder<>(consumers, changed, item);
  }

  @Override
  public ConsumerBuilder<T> group(String name, Position ifNoOffset) {
    return with(plan.withGroup(notBlank("group", name), Optional.of(Place.of(ifNoOffset))));
  }

  @Override
  public ConsumerBuilder<T> queue(String name) {
    return with(plan.withGroup(notBlank("queue", name), Optional.empty()));
  }

  @Override
  public ConsumerBuilder<T> instanceId(String id) {
    return with(plan.withInstanceId(notBlank("instanceId", id)));
  }

  /** Names often come from environment variables, which may not be set. */
  private static String notBlank(String what, String text) {
    if (text == null || text.isBlank()) {
      throw new IllegalArgumentException(
          what + " needs a name, not " + (text == null ? "null" : "an empty one"));
    }
    return text;
  }

  @Override
  public ConsumerBuilder<T> concurrency(int handlers) {
    return with(plan.withConcurrency(atLeastOne("concurrency", handlers)));
  }

  private static int atLeastOne(String what, int number) {
    if (number < 1) {
      throw new IllegalArgumentException(what + " is at least 1, not " + number);
    }
    return number;
  }

  @Override
  public ConsumerBuilder<List<T>> batches(int maxRecords, Duration maxWait) {
    if (maxWait.isNegative()) {
      throw new IllegalArgumentException("a record can't wait for " + maxWait);
    }
    Items<List<T>> lists =
        records -> records.stream().map(record -> item.of(List.of(record))).toList();
    return new Builder<>(
        consumers,
        plan.withLists(new Lists(atLeastOne("maxRecords", maxRecords), maxWait.toMillis())),
        lists.preparedBy(item::prepare));
  }

  @Override
  public ConsumerBuilder<T> onFailure(FailurePolicy policy) {
    return with(plan.withPolicy(HandlerPolicy.of(policy)));
  }

  @Override
  public ConsumerBuilder<T> onEvent(Consumer<ConsumerEvent> listener) {
    return with(plan.withListener(Objects.requireNonNull(listener, "listener")));
  }

  @Override
  public RunningConsumer start(Function<? super T, ? extends Uni<?>> handler) {
    Objects.requireNonNull(handler, "handler");
    return consumers.start(
        plan,
        (context, shell) ->
            new ReactiveHandlers<T>(
                context, () -> handler, item, shell.outcomes(), shell.observer()));
  }

  @Override
  public RunningConsumer startBlocking(BlockingHandler<? super T> handler) {
    Objects.requireNonNull(handler, "handler");
    return consumers.startBlocking(plan, handler, item);
  }

  @Override
  public RunningConsumer startTransactional(
      BiFunction<? super T, Sender, ? extends Uni<?>> handler) {
    Objects.requireNonNull(handler, "handler");
    return consumers.startTransactional(
        plan,
        (context, shell) ->
            new ReactiveHandlers<T>(
                context,
                () -> {
                  TransactionalCommits.Calls calls = shell.transactionCalls();
                  return each -> calls.run(sender -> handler.apply(each, sender));
                },
                item,
                shell.outcomes(),
                shell.observer()));
  }

  @Override
  public Multi<Delivery<T>> stream() {
    return consumers.stream(plan.checked(), item);
  }
}
