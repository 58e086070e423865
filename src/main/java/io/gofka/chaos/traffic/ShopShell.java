package io.gofka.chaos.traffic;

import io.gofka.client.Gofka;
import io.gofka.client.NewRecord;
import io.gofka.client.NewTopic;
import io.gofka.client.Position;
import io.gofka.client.Sender;
import io.gofka.client.SentRecord;
import io.gofka.client.Topic;
import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.slf4j.Logger;

/**
 * The clients of the demo's shop that aren't plain producers and groups: a warehouse that writes
 * parcels and its stock in transactions, couriers that take the parcels as a share group, and the
 * Streams application {@link Sales}.
 *
 * <p>They share an event loop of their own. One that fails begins again with a new client, since a
 * client whose transaction has timed out stays fenced.
 */
public final class ShopShell {
  private static final Logger LOG = Loggers.of(ShopShell.class);

  private static final Topic<String, String> PARCELS = Topic.ofStrings("parcels");
  private static final String COURIERS = "couriers";
  private static final int PARTITIONS = 3;

  /** A transaction stays open long enough to be seen. */
  private static final long OPEN_MS = 3_000;

  private static final long DELIVER_MS = 100;
  private static final Duration COMMIT_EVERY = Duration.ofSeconds(1);
  private static final long RESTART_MS = 2_000;

  private final Vertx vertx =
      Vertx.vertx(
          new VertxOptions().setEventLoopPoolSize(1).setWorkerPoolSize(2).setUseDaemonThread(true));
  private final Context loop = vertx.getOrCreateContext();
  private final SplittableRandom random = new SplittableRandom(Clock.SYSTEM.timestampMs());
  private final Map<String, Gofka> clients = new HashMap<>();
  private final String bootstrap;
  private boolean closed;

  private ShopShell(String bootstrap) {
    this.bootstrap = bootstrap;
  }

  /** Doesn't wait for the cluster. */
  public static ShopShell start(String bootstrap) {
    ShopShell shop = new ShopShell(bootstrap);
    shop.loop.runOnContext(
        begun -> {
          shop.keepRunning("warehouse", shop::pack);
          shop.keepRunning("courier-1", shop::deliver);
          shop.keepRunning("courier-2", shop::deliver);
          shop.keepRunning("sales-report", ShopShell::report);
        });
    return shop;
  }

  private void keepRunning(String clientId, Function<Gofka, Uni<Void>> work) {
    if (closed) {
      return;
    }
    Gofka kafka =
        Gofka.builder(bootstrap).vertx(vertx).properties(Map.of("client.id", clientId)).connect();
    clients.put(clientId, kafka);
    Gofka.toFuture(work.apply(kafka))
        .onFailure(failure -> LOG.info("{} has stopped: {}", clientId, failure.getMessage()))
        .transform(ended -> close(kafka))
        .transform(ended -> vertx.timer(RESTART_MS))
        .onSuccess(paused -> keepRunning(clientId, work));
  }

  private Uni<Void> pack(Gofka kafka) {
    return kafka
        .admin()
        .ensureTopic(PARCELS.name(), PARTITIONS)
        .chain(() -> ensureStock(kafka))
        .onItem()
        .transformToMulti(
            ready -> kafka.transaction("warehouse", this::packEachArticle).repeat().indefinitely())
        .onItem()
        .ignoreAsUni();
  }

  private Uni<SentRecord> packEachArticle(Sender transaction) {
    List<NewRecord> records = new ArrayList<>();
    for (String article : Orders.ARTICLES) {
      var parcel = new JsonObject().put("article", article).put("count", random.nextInt(1, 10));
      records.add(PARCELS.record(article, parcel.encode()));
      records.add(Sales.STOCK.record(article, random.nextLong(500, 5_000)));
    }
    return transaction
        .sendAll(Multi.createFrom().iterable(records))
        .collect()
        .last()
        .call(() -> pause(OPEN_MS));
  }

  private Uni<Void> deliver(Gofka kafka) {
    return kafka.consume(PARCELS).queue(COURIERS).start(parcel -> pause(DELIVER_MS)).closed();
  }

  private static Uni<Void> report(Gofka kafka) {
    return kafka
        .admin()
        .ensureTopic(Sales.SALES.name(), PARTITIONS)
        .chain(() -> ensureStock(kafka))
        .chain(
            () ->
                Sales.describe()
                    .on(kafka)
                    .instanceId("demo")
                    .startAt(Position.latest())
                    .commitEvery(COMMIT_EVERY)
                    .parallelism(1)
                    .start()
                    .closed());
  }

  private static Uni<Void> ensureStock(Gofka kafka) {
    return kafka.admin().ensureTopic(NewTopic.of(Sales.STOCK.name(), PARTITIONS).compacted());
  }

  private Uni<Void> pause(long ms) {
    return Gofka.toUni(() -> vertx.timer(ms));
  }

  private static Future<Void> close(Gofka kafka) {
    kafka.close();
    return Gofka.toFuture(kafka.closed());
  }

  /** Completes when all clients are closed. */
  public Future<Void> close() {
    Promise<Void> done = Promise.promise();
    loop.runOnContext(
        begun -> {
          closed = true;
          Future.join(clients.values().stream().map(ShopShell::close).toList())
              .transform(ended -> vertx.close())
              .onComplete(done);
        });
    return done.future();
  }
}
