package io.gofka.chaos.area;

import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.Position;
import io.gofka.client.connection.ClientSecurity;
import io.gofka.client.connection.Relay;
import io.gofka.client.facade.ClientBuilder;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One more member of a consumer group, which falls silent like a crashed one: it doesn't leave the
 * group, and sends no heartbeats any more. Its event loop, which nobody else uses, simply stops for
 * a time. So the group has to notice by itself.
 */
final class SilentConsumerShell {
  /** Shorter than usual, so that the group notices soon; brokers allow no less. */
  private static final int SESSION_MS = 6_000;

  /** It joins within this time. */
  private static final long JOIN_MS = 5_000;

  private final Vertx vertx =
      Vertx.vertx(
          new VertxOptions()
              .setEventLoopPoolSize(1)
              .setUseDaemonThread(true)
              .setBlockedThreadCheckInterval(1)
              .setBlockedThreadCheckIntervalUnit(TimeUnit.HOURS));
  private final CountDownLatch over = new CountDownLatch(1);
  private final Gofka client;

  private SilentConsumerShell(String brokers, Optional<Relay> relay) {
    client =
        new ClientBuilder(brokers)
            .security(ClientSecurity.through(relay))
            .vertx(vertx)
            .properties(Map.of("client.id", "crashing", "session.timeout.ms", SESSION_MS))
            .connect();
  }

  /** Joins a group; completes when the member has partitions, or after some seconds. */
  static Future<SilentConsumerShell> join(
      Vertx caller,
      String brokers,
      Optional<Relay> relay,
      String group,
      Collection<String> topics) {
    SilentConsumerShell member = new SilentConsumerShell(brokers, relay);
    Promise<Void> joined = Promise.promise();
    String names = topics.stream().map(Pattern::quote).collect(Collectors.joining("|"));
    member
        .client
        .consume(Pattern.compile(names), Codec.bytes(), Codec.bytes())
        .group(group, Position.latest())
        .batches(500, Duration.ofMillis(20))
        .start(
            records -> {
              joined.tryComplete();
              return Uni.createFrom().voidItem();
            });
    Promise<SilentConsumerShell> back = Promise.promise();
    long timer = caller.setTimer(JOIN_MS, late -> joined.tryComplete());
    var context = caller.getOrCreateContext();
    joined
        .future()
        .onComplete(
            done ->
                context.runOnContext(
                    v -> {
                      caller.cancelTimer(timer);
                      back.complete(member);
                    }));
    return back.future();
  }

  /** Sends nothing any more, until {@link #end} or the time is over. */
  void fallSilent(long seconds) {
    vertx
        .getOrCreateContext()
        .runOnContext(
            v -> {
              try {
                over.await(seconds, TimeUnit.SECONDS);
              } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
              }
            });
  }

  /** Ends the member for good. */
  void end() {
    over.countDown();
    client.close();
    Gofka.toFuture(client.closed()).onComplete(closed -> vertx.close());
  }
}
