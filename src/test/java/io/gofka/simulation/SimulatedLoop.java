package io.gofka.simulation;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.impl.future.PromiseImpl;
import io.vertx.core.internal.ContextInternal;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;

/**
 * The event loop of one life of a simulated process, for verticles as they are: what they ask of
 * Vert.x (timers, turns, work that blocks) happens in virtual time. Anything else that they ask
 * fails.
 */
final class SimulatedLoop {
  /** How long blocking work takes on a worker. */
  private static final long WORK_MICROS = 2 * World.MILLIS;

  private final SimulatedProcess process;
  private final long leastPeriodMs;
  private final Set<Long> timers = new HashSet<>();
  private final Vertx vertx = proxy(Vertx.class, this::onVertx);
  private final ContextInternal context = proxy(ContextInternal.class, this::onContext);
  private long nextTimer;
  private LongUnaryOperator delays = LongUnaryOperator.identity();
  private Workers pools = (pool, work) -> executeBlocking(work);
  private Function<Callable<Object>, Future<Object>> workers = this::executeBlocking;
  private Consumer<Runnable> turns = Runnable::run;

  /** Runs the work of the pool with a name. */
  interface Workers {
    Future<Object> run(String pool, Callable<Object> work);
  }

  /** What a call comes to. */
  private interface Calls {
    Object on(String method, Object[] arguments);
  }

  /**
   * @param leastPeriodMs what is done at shorter intervals is done at these: a run of hours
   *     consists of little else otherwise
   */
  SimulatedLoop(SimulatedProcess process, long leastPeriodMs) {
    this.process = process;
    this.leastPeriodMs = leastPeriodMs;
  }

  /** For shells that aren't verticles. */
  Vertx vertx() {
    return vertx;
  }

  /** Who runs the work that verticles give to pools of their own. */
  void runPoolsBy(Workers workers) {
    pools = workers;
  }

  /** Who runs the work that verticles give to Vert.x's own pool. */
  void runWorkBy(Function<Callable<Object>, Future<Object>> runner) {
    workers = runner;
  }

  /** The runner gets each timer and each later turn when it is due. */
  void runTurnsBy(Consumer<Runnable> runner) {
    turns = runner;
  }

  /** For verticles whose clock runs fast: converts the delays of their timers, in ms. */
  void convertDelaysBy(LongUnaryOperator conversion) {
    delays = conversion;
  }

  /** Starts a verticle. A bug in what it does at once breaks the run. */
  Future<?> start(VerticleBase verticle) {
    verticle.init(vertx, context);
    try {
      return verticle.start();
    } catch (Violation found) {
      throw found;
    } catch (Exception thrown) {
      throw new Violation("verticles start", process.name() + ": " + thrown, thrown);
    }
  }

  @SuppressWarnings("unchecked") // It has just been made for this interface.
  private static <T> T proxy(Class<T> kind, Calls calls) {
    return (T)
        Proxy.newProxyInstance(
            SimulatedLoop.class.getClassLoader(),
            new Class<?>[] {kind},
            (self, method, arguments) -> calls.on(nameOf(method), arguments));
  }

  private static String nameOf(Method method) {
    return method.getName();
  }

  @SuppressWarnings("unchecked") // The arguments are those of the methods named.
  private Object onVertx(String method, Object[] arguments) {
    return switch (method) {
      case "setTimer" -> setTimer((long) arguments[0], (Handler<Long>) arguments[1]);
      case "setPeriodic" -> setPeriodic((long) arguments[0], (Handler<Long>) arguments[1]);
      case "getOrCreateContext" -> context;
      case "cancelTimer" -> timers.remove((long) arguments[0]);
      case "runOnContext" -> runOnContext((Handler<Void>) arguments[0]);
      case "executeBlocking" -> workers.apply((Callable<Object>) arguments[0]);
      case "createSharedWorkerExecutor" ->
          proxy(
              WorkerExecutor.class, (called, with) -> onPool((String) arguments[0], called, with));
      case "hashCode" -> System.identityHashCode(this);
      case "toString" -> "simulated";
      default -> throw new UnsupportedOperationException(method);
    };
  }

  @SuppressWarnings("unchecked") // As above.
  private Object onContext(String method, Object[] arguments) {
    return switch (method) {
      case "runOnContext" -> runOnContext((Handler<Void>) arguments[0]);
      case "promise" -> new PromiseImpl<>();
      case "owner" -> vertx;
      case "setTimer" -> onVertx(method, arguments);
      case "toString" -> "simulated";
      default -> throw new UnsupportedOperationException(method);
    };
  }

  @SuppressWarnings("unchecked") // As above.
  private Object onPool(String pool, String method, Object[] arguments) {
    if (method.equals("close")) {
      return Future.succeededFuture();
    }
    if (!method.equals("executeBlocking")) {
      throw new UnsupportedOperationException(method);
    }
    return pools.run(pool, (Callable<Object>) arguments[0]);
  }

  private long setTimer(long delayMs, Handler<Long> handler) {
    long id = nextTimer++;
    timers.add(id);
    process.afterMs(
        delays.applyAsLong(delayMs),
        () -> {
          if (timers.remove(id)) {
            turns.accept(() -> handler.handle(id));
          }
        });
    return id;
  }

  private long setPeriodic(long periodMs, Handler<Long> handler) {
    long id = nextTimer++;
    timers.add(id);
    again(id, Math.max(periodMs, leastPeriodMs), handler);
    return id;
  }

  private void again(long id, long periodMs, Handler<Long> handler) {
    process.afterMs(
        periodMs,
        () -> {
          if (timers.contains(id)) {
            turns.accept(() -> handler.handle(id));
            again(id, periodMs, handler);
          }
        });
  }

  private Object runOnContext(Handler<Void> handler) {
    process.afterwards(0, () -> turns.accept(() -> handler.handle(null)));
    return null;
  }

  private Future<Object> executeBlocking(Callable<Object> work) {
    Promise<Object> done = Promise.promise();
    process.afterwards(process.world().about(WORK_MICROS), () -> run(work, done));
    return done.future();
  }

  /** Does a worker's work as a whole. */
  static void run(Callable<Object> work, Promise<Object> done) {
    Object result;
    try {
      result = work.call();
    } catch (Violation found) {
      throw found;
    } catch (Throwable failed) {
      done.fail(failed);
      return;
    }
    done.complete(result);
  }
}
