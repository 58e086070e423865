package io.gofka.node;

import static io.gofka.support.Hang.await;

import io.gofka.common.internals.VertxWorkers;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.transport.Transport;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A Vert.x for tests that closes like a node's: its verticles stop, and then it waits for its
 * workers. A worker of a plain Vert.x may still write while JUnit deletes the test's folder.
 *
 * <p>Tests of the client and of Streams keep a plain Vert.x, because users have one. This extension
 * is registered for all tests in {@code META-INF/services}.
 */
public final class TestVertx implements AfterEachCallback {
  private static final Queue<Vertx> OF_TEST = new ConcurrentLinkedQueue<>();

  /** Closes after the current test and its {@code AfterEach} methods. */
  public static Vertx forTest() {
    return forTest(new VertxOptions());
  }

  public static Vertx forTest(VertxOptions options) {
    Vertx vertx = create(options);
    OF_TEST.add(vertx);
    return vertx;
  }

  /** The caller closes it. */
  public static Vertx create() {
    return create(new VertxOptions());
  }

  public static Vertx create(VertxOptions options) {
    if (options.getPreferNativeTransport()) {
      return NodeTransport.makeVertx(options, Optional.empty());
    }
    var threads = new NodeThreads(Optional.empty());
    var transport = new NodeTransport(Transport.NIO.implementation(), threads);
    return VertxWorkers.createVertx(options, transport, threads);
  }

  /** Starts a verticle. Returns its context, on which a test may call the verticle's methods. */
  public static Context deploy(Vertx vertx, Deployable verticle) throws Exception {
    Promise<Context> given = Promise.promise();
    await(
        vertx.deployVerticle(
            new Deployable() {
              @Override
              public Future<?> deploy(Context context) throws Exception {
                given.complete(context);
                return verticle.deploy(context);
              }

              @Override
              public Future<?> undeploy(Context context) throws Exception {
                return verticle.undeploy(context);
              }
            }));
    return given.future().result();
  }

  @Override
  public void afterEach(ExtensionContext context) throws Exception {
    while (!OF_TEST.isEmpty()) {
      await(OF_TEST.remove().close());
    }
  }
}
