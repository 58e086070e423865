package io.gofka.broker.network;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.broker.api.RequestContext.Connection;
import io.gofka.broker.network.ConnectionGate.Arrival;
import io.gofka.broker.network.ConnectionGate.Idlest;
import io.gofka.broker.network.ConnectionGate.Server;
import io.gofka.node.TestVertx;
import io.netty.channel.Channel;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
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
  @Test
  void loopIsNotKeptBusyWhileNothingCanBeClosedToMakeRoom() throws Exception {
    BlockingQueue<Long> askedNs = new LinkedBlockingQueue<>();
    ConnectionGate gate = new ConnectionGate(vertx.getOrCreateContext());
    gate.open(
        new Server() {
          @Override
          public String listener() {
            return "CLIENTS";
          }

          @Override
          public Future<Optional<Idlest>> idlest() {
            askedNs.add(System.nanoTime());
            return Future.succeededFuture(Optional.empty());
          }

          @Override
          public void evict(Eviction why) {
            throw new AssertionError(why);
          }
        });
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
    gate.arrive(new Admitted(new Connection(ConnectionGate.nextId(), "CLIENTS", address, address)));
    gate.limit(limits(0));

    long firstNs = askedNs.take();
    askedNs.take();
    long pauseMs = TimeUnit.NANOSECONDS.toMillis(askedNs.take() - firstNs);
    gate.limit(limits(MANY)); // Otherwise the gate keeps asking, and Vert.x can't close.
    assertTrue(pauseMs >= ConnectionGate.PAUSE_MS, pauseMs + " ms for two questions");
  }
}
