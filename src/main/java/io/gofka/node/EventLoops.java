package io.gofka.node;

import io.gofka.common.internals.CloseHooks;
import io.gofka.common.internals.Contexts;
import io.gofka.common.internals.Deployments;
import io.gofka.common.internals.VertxWarnings;
import io.netty.channel.EventLoop;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Decides which event loop each verticle runs on. Vert.x would distribute verticles round robin;
 * here it matters: a log shard shares a loop with a part of the client connections, so that their
 * requests need no message between threads, and verticles that decide about other nodes never share
 * a loop with one that writes to a disk.
 *
 * <p>The {@code data} loops run the former, the {@code control} loop the latter. The {@code page}
 * loop has the HTTP server, so that nobody who looks at the dashboard delays either of them.
 */
public final class EventLoops {
  /** System property: how long one event may hold a loop before the log warns, in milliseconds. */
  static final String BLOCKED_MS = "gofka.event.loop.blocked.ms";

  private static final long DEFAULT_BLOCKED_MS = 2_000;

  /** Loops beside those for data: control and page. */
  private static final int OTHERS = 2;

  private final Vertx vertx;
  private final List<EventLoop> data;
  private final EventLoop control;
  private final EventLoop page;
  private volatile boolean refusesStarts;

  /**
   * @param loops those for data, then the others
   */
  private EventLoops(Vertx vertx, List<EventLoop> loops) {
    this.vertx = vertx;
    int dataLoops = loops.size() - OTHERS;
    this.data = List.copyOf(loops.subList(0, dataLoops));
    this.control = loops.get(dataLoops);
    this.page = loops.get(dataLoops + 1);
  }

  /**
   * Number of data loops that is worth having: one for two processors. A message from one loop to
   * another has to wake it, and most requests concern partitions of all loops: on two processors, a
   * second loop made a broker no faster and used a fifth more processor time. The other half is
   * left to the kernel, the worker threads and the compiler.
   */
  static int dataLoops(int processors) {
    return (processors + 1) / 2;
  }

  /** Options for a Vert.x instance with exactly the loops that are needed. */
  public static VertxOptions options(int dataLoops) {
    return new VertxOptions()
        .setEventLoopPoolSize(dataLoops + OTHERS)
        .setPreferNativeTransport(true)
        // Nothing is served from files; the cache would be a folder for each start.
        .setFileSystemOptions(
            new FileSystemOptions()
                .setFileCachingEnabled(false)
                .setClassPathResolvingEnabled(false))
        .setMaxEventLoopExecuteTime(blockedMs())
        .setMaxEventLoopExecuteTimeUnit(TimeUnit.MILLISECONDS)
        .setBlockedThreadCheckInterval(checkIntervalMs())
        .setBlockedThreadCheckIntervalUnit(TimeUnit.MILLISECONDS);
  }

  private static long blockedMs() {
    return Long.getLong(BLOCKED_MS, DEFAULT_BLOCKED_MS);
  }

  private static long checkIntervalMs() {
    return Math.max(1, blockedMs() / 2);
  }

  /**
   * Divides the loops of an instance that was created with {@link #options}.
   *
   * @throws IllegalStateException when the instance has too few
   */
  public static EventLoops of(Vertx vertx, int dataLoops) {
    int wanted = dataLoops + OTHERS;
    Set<EventLoop> distinct = new LinkedHashSet<>();
    for (int i = 0; i < 2 * wanted && distinct.size() < wanted; i++) {
      distinct.add(Contexts.eventLoop(Contexts.create(vertx)));
    }
    if (distinct.size() < wanted) {
      throw new IllegalStateException(
          "Vert.x has " + distinct.size() + " event loops, but needs " + wanted);
    }
    List<EventLoop> loops = new ArrayList<>(distinct);
    watch(vertx, loops);
    return new EventLoops(vertx, loops);
  }

  private static void watch(Vertx vertx, List<EventLoop> loops) {
    ProcessorWaits waits = ProcessorWaits.begin(checkIntervalMs());
    CloseHooks.of(vertx)
        .add(
            closed -> {
              waits.close();
              closed.succeed();
            });
    loops.forEach(loop -> loop.execute(waits::watchThisThread));
    BlockedThreadLog log = new BlockedThreadLog(waits::since);
    VertxWarnings.onLongEvent(vertx, log::onLongEvent);
  }

  /**
   * A running verticle.
   *
   * @param outside belongs to no verticle. The steps after a start or a stop run there, so that
   *     their timers don't end with this verticle.
   */
  public record Deployed(EventLoops loops, Deployable verticle, Context context, Context outside) {
    private Future<Deployed> start() {
      return call(context, () -> verticle.deploy(context).map(this))
          .recover(cause -> close().transform(closed -> Future.failedFuture(cause)));
    }

    /** Stops the verticle, and then ends its timers, listeners, sockets and worker pools. */
    public Future<?> stop() {
      return call(
          outside,
          () -> call(context, () -> verticle.undeploy(context).mapEmpty()).eventually(this::close));
    }

    /** A closing Vert.x undeploys by itself, and logs an error if somebody else is doing so. */
    private Future<Void> close() {
      return loops.refusesStarts
          ? CloseHooks.ofVerticle(context).orElseThrow().close()
          : context.owner().undeploy(context.deploymentID());
    }
  }

  public int dataLoops() {
    return data.size();
  }

  public Future<Deployed> startOnDataLoop(int loop, Deployable verticle) {
    return start(data.get(loop), verticle);
  }

  /** A new context on a data loop. */
  public Context dataContext(int loop) {
    return Contexts.createOn(vertx, data.get(loop));
  }

  /** Runs an action on a data loop. */
  <T> Future<T> callOnDataLoop(int loop, Supplier<Future<T>> action) {
    return call(dataContext(loop), action::get);
  }

  /** Runs an action on the control loop. */
  public <T> Future<T> callOnControlLoop(Supplier<Future<T>> action) {
    return call(Contexts.createOn(vertx, control), action::get);
  }

  /** The future completes on the context. It is not bound to the context, and so may outlive it. */
  private static <T> Future<T> call(Context context, Callable<Future<T>> action) {
    Promise<T> done = Promise.promise();
    Promise<T> onContext = Contexts.promise(context);
    onContext.future().onComplete(done);
    context.runOnContext(
        v -> {
          try {
            action.call().onComplete(onContext);
          } catch (Exception failure) {
            onContext.fail(failure);
          }
        });
    return done.future();
  }

  Future<Deployed> startOnControlLoop(Deployable verticle) {
    return start(control, verticle);
  }

  Future<Deployed> startOnPageLoop(Deployable verticle) {
    return start(page, verticle);
  }

  /**
   * From now on, starts fail. A verticle whose start is under way stops as soon as it has started.
   */
  void refuseStarts() {
    refusesStarts = true;
  }

  private Future<Deployed> start(EventLoop loop, Deployable verticle) {
    if (refusesStarts) {
      return refused();
    }
    Context outside = Contexts.createOn(vertx, loop);
    return call(
        outside,
        () ->
            Deployments.open(outside)
                .compose(context -> new Deployed(this, verticle, context, outside).start())
                .compose(this::keepUnlessRefused));
  }

  private Future<Deployed> keepUnlessRefused(Deployed started) {
    return refusesStarts
        ? started.stop().transform(stopped -> refused())
        : Future.succeededFuture(started);
  }

  private static Future<Deployed> refused() {
    return Future.failedFuture(new IllegalStateException("the node is stopping"));
  }
}
