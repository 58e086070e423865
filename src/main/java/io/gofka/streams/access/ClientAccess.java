package io.gofka.streams.access;

import io.gofka.client.Gofka;
import io.gofka.client.admin.ClientAdmin;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.UserContext;
import io.gofka.client.connection.Verticles;
import io.gofka.client.facade.ClientParts;
import io.gofka.streams.RunningStreams;
import io.vertx.core.Future;
import io.vertx.core.Promise;

/** What one instance gets from the client that it runs on. May be used from any thread. */
public final class ClientAccess {
  private final ClientParts parts;
  private final UserContext callers;
  private final Threads threads;
  private final ClusterAccess cluster;

  /**
   * Call it on the thread that starts the instance: it takes that thread's context. Nothing is
   * connected yet.
   *
   * @throws IllegalStateException when the client is closed
   */
  public ClientAccess(Gofka kafka, String application) {
    this.parts = ClientParts.of(kafka);
    parts.dependents().requireOpen();
    ClientLoop loop = parts.cluster().loop();
    this.callers = loop.handlersContext();
    this.threads = new ClientThreading(loop, parts.dependents(), callers);
    this.cluster = new KafkaCluster(parts, ClientAdmin.of(kafka), application, threads);
  }

  public ClusterAccess cluster() {
    return cluster;
  }

  public Threads threads() {
    return threads;
  }

  /**
   * Closes the instance with the client, before its producers; or with the verticle that has
   * started it. Both call {@code close()} on the loop, and wait for {@code closed()}.
   */
  public void closeWithClient(RunningStreams instance) {
    Promise<Void> promise = Promise.promise();
    threads.onLoop( // There, closing doesn't depend on a user's executor.
        () -> instance.closed().subscribe().with(promise::complete, stopped -> promise.complete()));
    Future<Void> ended = promise.future();
    parts.dependents().add(instance::close, ended);
    Verticles.endWith(
        callers,
        () -> {
          threads.onLoop(instance::close);
          return ended;
        },
        ended);
  }
}
