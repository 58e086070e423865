package io.gofka.client.connection;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.internals.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class ClientThreadsTest {
  @Test
  void ownVertxKeepsItsLoopForTheResultOfAWorker() throws Exception {
    Vertx vertx = ClientThreads.ownVertx();
    Context loop = vertx.getOrCreateContext();
    Promise<Void> begun = Promise.promise();
    Promise<Boolean> loopHasEnded = Promise.promise();
    loop.executeBlocking(
            () -> {
              begun.complete();
              assertThrows(InterruptedException.class, new CountDownLatch(1)::await);
              return Contexts.eventLoop(loop).terminationFuture().await(200);
            })
        .onComplete(loopHasEnded);
    await(begun.future());

    await(vertx.close());

    assertEquals(false, loopHasEnded.future().result());
  }
}
