package io.gofka.broker.network;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.broker.api.RequestContext.Connection;
import io.gofka.broker.network.ConnectionGate.Arrival;
import io.gofka.broker.network.ConnectionGate.Idlest;
import io.gofka.broker.network.ConnectionGate.Server;
import io.gofka.common.internals.Contexts;
import io.gofka.node.TestVertx;
import io.gofka.support.Hang;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The gate between a listener and connections that the test makes up. */
class ConnectionGateTest {
  private static final int MANY = 1_000;

  private final Vertx vertx = TestVertx.forTest();

  private static ConnectionLimits limits(int connections) {
    return new ConnectionLimits(connections, Map.of(), MANY, Map.of(), Optional.empty());
  }

  private record Admitted(Connection identity) implements Arrival {
    @Override
    public Channel acceptor() {
      throw new AssertionError("it doesn't wait");
    }

    @Override
    public void admit() {}

    @Override
    public void refuse(String why) {
      throw new AssertionError(why);
    }
  }

  /** The connections of a listener that closes go on until their requests are answered. */
  private static ConnectionGate gateWithNothingToClose(Context context, Runnable onAsked) {
    ConnectionGate gate = new ConnectionGate(context);
    gate.open(
        new Server() {
          @Override
          public String listener() {
            return "CLIENTS";
          }

          @Override
          public Future<Optional<Idlest>> idlest() {
            onAsked.run();
            return Future.succeededFuture(Optional.empty());
          }

          @Override
          public void evict(Eviction why) {
            throw new AssertionError(why);
          }
        });
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
    gate.arrive(new Admitted(new Connection(ConnectionGate.nextId(), "CLIENTS", address, address)));
    return gate;
  }

  @Test
  void loopIsNotKeptBusyWhileNothingCanBeClosedToMakeRoom() throws Exception {
    BlockingQueue<Long> askedNs = new LinkedBlockingQueue<>();
    gateWithNothingToClose(vertx.getOrCreateContext(), () -> askedNs.add(System.nanoTime()))
        .limit(limits(0));

    long firstNs = askedNs.take();
    askedNs.take();
    long pauseMs = TimeUnit.NANOSECONDS.toMillis(askedNs.take() - firstNs);
    assertTrue(pauseMs >= ConnectionGate.PAUSE_MS, pauseMs + " ms for two questions");
  }

  @Test
  void gateStopsAskingWhenItsLoopShutsDown() throws Exception {
    Context context = vertx.getOrCreateContext();
    EventLoop loop = Contexts.eventLoop(context);
    Promise<Void> asked = Promise.promise();
    Promise<Void> askedTooOften = Promise.promise();
    var lateQuestions = new AtomicInteger();
    ConnectionGate gate =
        gateWithNothingToClose(
            context,
            () -> {
              asked.tryComplete();
              if (loop.isShuttingDown() && lateQuestions.incrementAndGet() == MANY) {
                askedTooOften.complete();
              }
            });
    askedTooOften.future().onSuccess(spins -> gate.limit(limits(MANY))); // Lets the loop end.
    gate.limit(limits(0));
    Hang.await(asked.future());

    Hang.await(vertx.close());

    assertFalse(askedTooOften.future().isComplete(), lateQuestions + " questions");
  }
}
