package io.gofka.log.shard;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.Clock;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.VertxLoop;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ShardPoolsTest {
  @Test
  void readDoesNotWaitForAnEarlierDiskTask() throws Exception {
    Vertx vertx = Vertx.vertx();
    var sync = new CompletableFuture<String>();
    var read = new CompletableFuture<String>();
    try {
      var loop = new VertxLoop(vertx.getOrCreateContext(), new Bus(vertx), Clock.SYSTEM);
      ShardPools pools = ShardPools.of(0);
      loop.soon(
          () -> {
            loop.work(pools.ordered(), sync::get, done -> {}, read::completeExceptionally);
            loop.work(pools.reads(), () -> "records", read::complete, read::completeExceptionally);
          });

      assertEquals("records", read.get(20, SECONDS));
    } finally {
      sync.complete("synced");
      vertx.close().await();
    }
  }
}
