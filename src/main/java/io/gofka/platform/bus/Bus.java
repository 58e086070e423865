package io.gofka.platform.bus;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.internals.Contexts;
import io.gofka.common.internals.VertxWarnings;
import io.netty.channel.EventLoop;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;

/**
 * The event bus of this process with typed addresses. Messages are immutable and passed by
 * reference; nothing leaves the process.
 *
 * <p>A request whose handler runs on the caller's own event loop is a plain method call: no queue,
 * no wake-up. That is why a log shard shares its loop with a part of the connections.
 *
 * <p>A refused request fails with the {@link ApiException} that the handler threw or returned.
 * {@link ErrorCode#REQUEST_TIMED_OUT} means that there was no answer in time, so that the request
 * may have been carried out or not; {@link ErrorCode#COORDINATOR_NOT_AVAILABLE} that the address
 * has no handler, so that nothing has happened.
 */
public class Bus {
  private static final Logger LOG = Loggers.of(Bus.class);

  /** At least twice the time that a request may ask to wait, so that its handler answers first. */
  private static final long REPLY_TIMEOUT_MS = 600_000;

  private final Vertx vertx;
  private final EventBus eventBus;
  private final DeliveryOptions options;
  private final Map<String, Local<?, ?>> owners = new ConcurrentHashMap<>();
  private final Map<EventLoop, Context> senders = new ConcurrentHashMap<>();

  /** The event loops with listeners, by the name of the announcement. */
  private final Map<String, Set<EventLoop>> listening = new ConcurrentHashMap<>();

  private record Local<Q, R>(
      Context context, Function<Q, Future<R>> handler, MessageConsumer<Q> consumer) {}

  /**
   * A bus over {@code vertx}; make one for each Vert.x instance, because the codec can be
   * registered only once.
   */
  public Bus(Vertx vertx) {
    this(vertx, REPLY_TIMEOUT_MS);
  }

  /**
   * @param replyTimeoutMs time after which a request without an answer fails, unless it is a {@link
   *     WaitingRequest} that may take longer
   */
  Bus(Vertx vertx, long replyTimeoutMs) {
    this.vertx = vertx;
    this.eventBus = vertx.eventBus();
    this.options = options(replyTimeoutMs);
    eventBus.registerCodec(new ByReferenceCodec());
  }

  private static DeliveryOptions options(long replyTimeoutMs) {
    return new DeliveryOptions()
        .setCodecName(ByReferenceCodec.NAME)
        .setLocalOnly(true)
        .setSendTimeout(replyTimeoutMs);
  }

  /** The shared options, unless the request may wait longer than they allow. */
  private DeliveryOptions optionsFor(Object message) {
    long halfMs = options.getSendTimeout() / 2;
    return message instanceof WaitingRequest waiting && waiting.maxWaitMs() > halfMs
        ? options(waiting.maxWaitMs() + halfMs)
        : options;
  }

  /** For tests that deliver messages without Vert.x. */
  protected Bus() {
    this.eventBus = null; // Subclasses override all methods that use it.
    this.vertx = null;
    this.options = null;
  }

  /** Sends a request to {@code address}. The future completes on the caller's context. */
  public <Q, R> Future<R> request(Address<Q, R> address, Q message) {
    Local<Q, R> owner = localOwner(address);
    if (owner != null && Contexts.eventLoop(owner.context).inEventLoop()) {
      return callDirectly(address.name(), owner, message);
    }
    Context caller = vertx.getOrCreateContext();
    Promise<R> answer = Contexts.promise(caller);
    Contexts.callAs(
            senderBeside(caller),
            () -> eventBus.<Reply<R>>request(address.name(), message, optionsFor(message)))
        .onComplete(
            (reply, cause) -> {
              if (cause == null) {
                answer.complete(reply.body().value());
              } else {
                answer.fail(asApiException(address, cause));
              }
            });
    return answer.future();
  }

  /**
   * A context of no verticle on the caller's loop. Vert.x would drop the reply to a verticle that
   * has stopped, but the caller has to release the buffers of the request and of the reply.
   */
  private Context senderBeside(Context caller) {
    EventLoop loop = Contexts.eventLoop(caller);
    Context sender = senders.get(loop);
    return sender != null
        ? sender
        : senders.computeIfAbsent(loop, first -> Contexts.createOn(vertx, loop));
  }

  /**
   * Registers the handler of {@code address}. It is called on the current context, with one message
   * after the other in the order of arrival. A handler that must end with its owner is registered
   * through {@link BusHandlers}.
   *
   * @throws IllegalStateException when the address has a handler already
   */
  public <Q, R> Future<Void> serve(Address<Q, R> address, Function<Q, Future<R>> handler) {
    Context context = Vertx.currentContext();
    if (context == null) {
      throw new IllegalStateException(address.name() + " must be served from a Vert.x context");
    }
    if (owners.containsKey(address.name())) {
      throw new IllegalStateException(address.name() + " has a handler already");
    }
    MessageConsumer<Q> consumer = consumerOf(eventBus, address.name());
    owners.put(address.name(), new Local<>(context, handler, consumer));
    consumer.handler(message -> answer(message, handler));
    return consumer.completion();
  }

  /** Removes the handler that {@link #serve} registered; later requests fail. */
  public Future<Void> withdraw(Address<?, ?> address) {
    Local<?, ?> owner = owners.remove(address.name());
    return owner == null ? Future.succeededFuture() : owner.consumer.unregister();
  }

  /** Sends an event to all listeners, each on its own context. */
  public <T> void announce(Announcement<T> announcement, T event) {
    eventBus.publish(announcement.name(), event, options);
  }

  /**
   * Completes when all listeners have handled what was announced before this call. The future
   * completes on the caller's context.
   */
  public Future<Void> delivered(Announcement<?> announcement) {
    List<Future<Void>> turns = new ArrayList<>();
    for (EventLoop loop : listening.getOrDefault(announcement.name(), Set.of())) {
      Promise<Void> turn = Promise.promise();
      loop.execute(turn::complete); // Behind the announcements, since a loop keeps the order.
      turns.add(turn.future());
    }
    Promise<Void> all = Contexts.callersPromise();
    Future.all(turns).<Void>mapEmpty().onComplete(all);
    return all.future();
  }

  /** Calls {@code listener} on the current context for each event announced from now on. */
  public <T> Future<Void> listen(Announcement<T> announcement, Consumer<T> listener) {
    Context context = Vertx.currentContext();
    if (context != null) {
      listening
          .computeIfAbsent(announcement.name(), name -> ConcurrentHashMap.newKeySet())
          .add(Contexts.eventLoop(context));
    }
    return Bus.<T>consumerOf(eventBus, announcement.name())
        .handler(message -> listener.accept(message.body()))
        .completion();
  }

  /**
   * A local consumer, also for the untyped addresses that browsers send to. It silently drops a
   * message that is on its way when the consumer ends: that is normal at a stop.
   */
  public static <T> MessageConsumer<T> consumerOf(EventBus eventBus, String address) {
    MessageConsumer<T> consumer = eventBus.localConsumer(address);
    VertxWarnings.onDiscard(
        consumer,
        () -> {
          if (consumer.isRegistered()) {
            LOG.warn("A message to {} is discarded: too many are waiting", address);
          }
        });
    return consumer;
  }

  @SuppressWarnings(
      "unchecked") // The address's type parameters are those with which it was served.
  private <Q, R> Local<Q, R> localOwner(Address<Q, R> address) {
    return (Local<Q, R>) owners.get(address.name());
  }

  /**
   * Runs the handler in the owner's context, so that its timers and workers don't end with the
   * caller.
   */
  private static <Q, R> Future<R> callDirectly(String address, Local<Q, R> owner, Q message) {
    Future<R> reply = Contexts.callAs(owner.context, () -> call(address, owner.handler, message));
    Promise<R> answer = Contexts.callersPromise();
    reply.onComplete(
        (value, cause) -> answer.complete(value, cause == null ? null : refusal(cause)));
    return answer.future();
  }

  /** Logs a bug of the handler here, because a sender may keep only the error code. */
  private static <Q, R> Future<R> call(String address, Function<Q, Future<R>> handler, Q message) {
    try {
      Future<R> reply = handler.apply(message);
      return reply.succeeded() ? reply : reply.onFailure(cause -> logIfBug(address, cause));
    } catch (RuntimeException | Error thrown) { // The sender must get an answer in any case.
      logIfBug(address, thrown);
      return Future.failedFuture(thrown);
    }
  }

  private static void logIfBug(String address, Throwable cause) {
    if (!(cause instanceof ApiException)) {
      LOG.error("Request to {} failed because of a bug", address, cause);
    }
  }

  private <Q, R> void answer(Message<Q> message, Function<Q, Future<R>> handler) {
    call(message.address(), handler, message.body())
        .onComplete(
            value -> message.reply(new Reply<>(value), options), cause -> fail(message, cause));
  }

  private static void fail(Message<?> message, Throwable cause) {
    ApiException refused = refusal(cause);
    message.fail(refused.errorCode().code(), refused.getMessage());
  }

  private static ApiException refusal(Throwable cause) {
    return cause instanceof ApiException refused
        ? refused
        : new ApiException(ErrorCode.UNKNOWN_SERVER_ERROR, cause.toString());
  }

  private static ApiException asApiException(Address<?, ?> address, Throwable cause) {
    if (cause instanceof ReplyException failure) {
      if (failure.failureType() == ReplyFailure.RECIPIENT_FAILURE) {
        return new ApiException(ErrorCode.of((short) failure.failureCode()), failure.getMessage());
      }
      if (failure.failureType() == ReplyFailure.TIMEOUT) {
        return new ApiException(
            ErrorCode.REQUEST_TIMED_OUT, address.name() + " didn't answer in time");
      }
      return new ApiException(
          ErrorCode.COORDINATOR_NOT_AVAILABLE, address.name() + " has no handler");
    }
    return refusal(cause);
  }

  /** Wraps a reply, which may be null, because the codec can't transfer null. */
  private record Reply<R>(R value) {}
}
