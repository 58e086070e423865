package io.gofka.client.transaction;

import io.gofka.client.Sender;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.Cluster;
import io.gofka.client.observe.Tracer;
import io.gofka.client.send.SendSettings;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** The transactional ids of a client. May be used from any thread. */
public final class Transactions {
  private final Cluster cluster;
  private final ClientLoop loop;
  private final SendSettings sending;
  private final TransactionSettings settings;

  /**
   * Only on the client's event loop. An id is never forgotten: without its epoch, this client would
   * take it back from a successor.
   */
  private final Map<String, TransactionShell> ids = new HashMap<>();

  private boolean isClosed;

  public Transactions(Cluster cluster, SendSettings sending, TransactionSettings settings) {
    this.cluster = cluster;
    this.loop = cluster.loop();
    this.sending = sending;
    this.settings = settings;
  }

  public TransactionSettings settings() {
    return settings;
  }

  /** As {@link io.gofka.client.Gofka#transaction}. */
  @SuppressWarnings("ReferenceEquality") // NONE is a single object.
  public <T> Uni<T> run(String id, Function<Sender, Uni<T>> work) {
    Objects.requireNonNull(work, "work");
    if (id == null || id.isBlank()) {
      throw new IllegalArgumentException(
          "a transaction needs an id, not " + (id == null ? "null" : "an empty one"));
    }
    if (id.getBytes(StandardCharsets.UTF_8).length > Short.MAX_VALUE) {
      throw new IllegalArgumentException(
          "a transactional id has at most " + Short.MAX_VALUE + " bytes");
    }
    Tracer tracer = loop.observer().tracer();
    if (tracer == Tracer.NONE) {
      return transaction(id, work);
    }
    return Uni.createFrom()
        .context(
            subscriber ->
                tracer
                    .current(() -> subscriber)
                    .<T>inChild(
                        "transaction",
                        span -> transaction(id, tx -> span.around(() -> work.apply(tx)))));
  }

  private <T> Uni<T> transaction(String id, Function<Sender, Uni<T>> work) {
    return Uni.createFrom()
        .emitter(
            emitter -> {
              loop.requireOpen();
              new TransactionRun<T>(loop, work, emitter).start(() -> begin(id));
            });
  }

  private Transaction begin(String id) {
    if (isClosed) {
      throw new IllegalStateException("the client is closed");
    }
    return ids.computeIfAbsent(id, this::separate).begin();
  }

  /** A producer that is not shared: its caller closes it. */
  public TransactionShell separate(String id) {
    return new TransactionShell(cluster, id, sending, settings);
  }

  /** Lets open transactions end, for so long at most, and closes their connections. */
  public Future<Void> close(long timeoutMs) {
    return loop.call(
        () -> {
          isClosed = true;
          return Future.join(
                  List.copyOf(ids.values()).stream().map(shell -> shell.close(timeoutMs)).toList())
              .mapEmpty();
        });
  }
}
