package io.gofka.client.consume;

import io.gofka.client.Codec;
import io.gofka.client.ConsumerBuilder;
import io.gofka.client.ConsumerBuilder.BlockingHandler;
import io.gofka.client.Delivery;
import io.gofka.client.KafkaRecord;
import io.gofka.client.RunningConsumer;
import io.gofka.client.Topic;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.ClientThreads;
import io.gofka.client.connection.UserContext;
import io.gofka.client.connection.Verticles;
import io.gofka.client.consume.ConsumerShell.Guarantee;
import io.gofka.client.consume.order.HandlingRules;
import io.gofka.client.group.Subscription;
import io.gofka.client.observe.ConsumerObserver;
import io.gofka.client.value.CodecWaits;
import io.gofka.client.value.HandlerPolicy;
import io.gofka.client.value.TypedRecord;
import io.smallrye.mutiny.Multi;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Flow.Subscriber;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/** The consumers of a client. May be used from any thread. */
public final class Consumers {
  /** How long running handlers may take before their partition moves. */
  static final long HANDLERS_MS = 30_000;

  /** What is left for the last commits, and for leaving the groups, when all is closed. */
  private static final long LAST_STEPS_MS = 5_000;

  private final ClientLoop loop;
  private final Function<ConsumerPlan, ClusterAccess> access;

  /** For handlers that block. The rules of each consumer limit how many of them run. */
  private final ExecutorService threads = ClientThreads.oneForEachTask("gofka-handler");

  /** Only on the client's event loop. */
  private final Set<Shell> running = new HashSet<>();

  private volatile boolean isClosed;

  public Consumers(ConsumerParts parts) {
    this(
        parts.cluster().loop(),
        plan -> new KafkaAccess(parts, plan.membership(parts.fetching().rack())));
  }

  /**
   * @param access to the cluster, of each consumer its own
   */
  Consumers(ClientLoop loop, Function<ConsumerPlan, ClusterAccess> access) {
    this.loop = loop;
    this.access = access;
  }

  /** Describes a consumer; nothing happens before it is started. */
  public <K, V> ConsumerBuilder<KafkaRecord<K, V>> consume(
      Subscription subscription, Codec<K> key, Codec<V> value) {
    Items<KafkaRecord<K, V>> items = records -> new TypedRecord<>(records.get(0), key, value);
    return new Builder<>(
        this,
        ConsumerPlan.of(subscription),
        CodecWaits.prepares(key, value)
            ? items.preparedBy(task -> CodecWaits.prepare(key, value, task.stored()))
            : items);
  }

  /** The same for topics with their own codecs. */
  public <K, V> ConsumerBuilder<KafkaRecord<K, V>> consume(
      Collection<? extends Topic<? extends K, ? extends V>> topics) {
    TopicList<K, V> list = new TopicList<>(topics);
    return new Builder<>(this, ConsumerPlan.of(new Subscription.ToTopics(list.names())), list);
  }

  /**
   * @param handlers made for the context of the caller and the consumer
   */
  RunningConsumer start(ConsumerPlan plan, BiFunction<UserContext, Shell, Handlers> handlers) {
    return start(plan, plan.handlerRules(), Guarantee.AT_LEAST_ONCE, handlers);
  }

  <T> RunningConsumer startBlocking(
      ConsumerPlan plan, BlockingHandler<? super T> handler, Items<T> item) {
    return start(
        plan,
        plan.handlerRules().ifUnlimited(BlockingHandlers.MAX_PARTITION_THREADS),
        Guarantee.AT_LEAST_ONCE,
        (context, shell) -> new BlockingHandlers<>(threads, context, handler, item, shell));
  }

  /** Whether this thread runs a handler, for which {@link #close} waits. */
  public boolean isInHandler() {
    return BlockingHandlers.isHandlerOn(threads);
  }

  /** As {@link #start}, with offsets that are committed in transactions. */
  RunningConsumer startTransactional(
      ConsumerPlan plan, BiFunction<UserContext, ConsumerShell, Handlers> handlers) {
    if (plan.isQueue()) {
      throw new IllegalStateException(
          "the acknowledgements of a queue can't be part of a transaction; use start, or group(name, position)");
    }
    return start(
        plan,
        plan.handlerRules().inTransactions(),
        Guarantee.EXACTLY_ONCE,
        (context, shell) -> handlers.apply(context, (ConsumerShell) shell));
  }

  private RunningConsumer start(
      ConsumerPlan plan,
      HandlingRules rules,
      Guarantee guarantee,
      BiFunction<UserContext, Shell, Handlers> handlers) {
    if (isClosed) {
      throw closedFailure();
    }
    UserContext context = loop.handlersContext();
    Shell shell = shell(plan, rules, guarantee, context, HANDLERS_MS);
    DeadLetters.Store letters =
        guarantee == Guarantee.EXACTLY_ONCE
            ? DeadLetters.inTransactions((ConsumerShell) shell)
            : DeadLetters.directly(shell.cluster());
    begin(shell, plan, handlers.apply(context, shell), letters);
    endWithVerticle(context, shell, HANDLERS_MS);
    return new StartedConsumer(loop, shell);
  }

  /**
   * As {@link ConsumerBuilder#stream} of a queue, for a subscriber that may block. The member
   * renews the locks, and acquires at most this number of records in all.
   */
  public static <T> Multi<Delivery<T>> streamWithLocks(ConsumerBuilder<T> queue, long maxRecords) {
    Builder<T> builder = (Builder<T>) queue;
    return builder.consumers().stream(
        builder.plan(), builder.item(), shell -> ((QueueShell) shell).keepLocks(maxRecords));
  }

  <T> Multi<Delivery<T>> stream(ConsumerPlan described, Items<T> item) {
    return stream(described, item, shell -> {});
  }

  private <T> Multi<Delivery<T>> stream(
      ConsumerPlan described, Items<T> item, Consumer<Shell> prepare) {
    ConsumerPlan plan = described.withPolicy(HandlerPolicy.FOREVER); // There is no handler.
    return Multi.createFrom()
        .deferred(
            () ->
                isClosed
                    ? Multi.createFrom().failure(closedFailure())
                    : Multi.createFrom()
                        .publisher(subscriber -> subscribe(plan, item, prepare, subscriber)));
  }

  private <T> void subscribe(
      ConsumerPlan plan,
      Items<T> item,
      Consumer<Shell> prepare,
      Subscriber<? super Delivery<T>> subscriber) {
    UserContext context = loop.callersContext();
    Shell shell =
        shell(plan, plan.streamRules(), Guarantee.AT_LEAST_ONCE, context, DeliveryStream.ACKS_MS);
    prepare.accept(shell);
    Deliveries<T> deliveries = new Deliveries<>(context, subscriber, item, shell);
    deliveries.onSubscribe(new DeliveryStream(loop, shell, deliveries));
    begin(shell, plan, deliveries, DeadLetters.directly(shell.cluster()));
    shell.closed().onComplete(end -> deliveries.end(Optional.ofNullable(end.cause())));
    endWithVerticle(context, shell, DeliveryStream.ACKS_MS);
  }

  private void endWithVerticle(UserContext context, Shell shell, long handlersMs) {
    Verticles.endWith(
        context,
        () -> {
          loop.deliver(loop.context(), () -> shell.close(Optional.empty(), handlersMs));
          return shell.closed();
        },
        shell.closed());
  }

  private Shell shell(
      ConsumerPlan plan,
      HandlingRules rules,
      Guarantee guarantee,
      UserContext context,
      long handlersMs) {
    ClusterAccess cluster = access.apply(plan.checked());
    String name = (plan.isQueue() ? "queue " : "group ") + plan.group().orElseThrow();
    var observer =
        new ConsumerObserver(loop.observer(), plan.group().orElseThrow(), plan.lists().isPresent());
    var events = new ConsumerEvents(loop, observer, name, context, plan.listener());
    Shell shell =
        plan.isQueue()
            ? new QueueShell(loop, plan, rules, cluster, events, handlersMs)
            : new ConsumerShell(loop, plan, rules, guarantee, cluster, events, handlersMs);
    shell.closed().onComplete(end -> observer.meters().close());
    return shell;
  }

  private static IllegalStateException closedFailure() {
    return new IllegalStateException("the client is closed");
  }

  private void begin(Shell shell, ConsumerPlan plan, Handlers handlers, DeadLetters.Store letters) {
    Handlers deadLetters =
        plan.policy()
            .deadLetterTopic()
            .<Handlers>map(
                topic ->
                    new DeadLetters(letters, topic, shell.outcomes(), loop.observer().tracer()))
            .orElse(handlers);
    loop.run(
        () -> {
          if (isClosed) {
            shell.close(Optional.empty(), 0);
          } else {
            running.add(shell);
            shell.closed().onComplete(end -> running.remove(shell));
            shell.begin(handlers, deadLetters);
          }
        });
  }

  /**
   * Closes all within a time: running handlers finish, and offsets are committed. Blocking handlers
   * that take longer are interrupted.
   */
  public Future<Void> close(long timeoutMs) {
    isClosed = true;
    long maxMs = Math.max(0, timeoutMs - LAST_STEPS_MS);
    return loop.call(
        () ->
            Future.join(
                    List.copyOf(running).stream()
                        .map(shell -> shell.close(Optional.empty(), maxMs))
                        .toList())
                .onComplete(closed -> threads.shutdownNow())
                .mapEmpty());
  }
}
