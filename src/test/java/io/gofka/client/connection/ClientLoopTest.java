package io.gofka.client.connection;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Answers arrive where their subscriber can take them. */
class ClientLoopTest {

  private final Vertx vertx = Vertx.vertx();
  private final ClientLoop loop =
      new ClientLoop(vertx, ((VertxInternal) vertx).createEventLoopContext());

  @AfterEach
  void close() throws Exception {
    vertx.close().await(LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  private Uni<String> question() {
    return loop.uni(() -> loop.pause(1).map("answer"));
  }

  @Test
  void workerVerticleCanWaitForItsAnswers() throws Exception {
    Context worker = ((VertxInternal) vertx).createContext(ThreadingModel.WORKER);
    Promise<String> answered = Promise.promise();
    worker.runOnContext(
        v -> {
          try {
            answered.complete(question().await().atMost(LIMIT));
          } catch (RuntimeException late) {
            answered.fail(late);
          }
        });
    assertEquals("answer", answered.future().await(LIMIT.toSeconds(), TimeUnit.SECONDS));
  }

  @Test
  void answersOfAWorkerVerticleComeOnWorkerThreads() throws Exception {
    Context worker = ((VertxInternal) vertx).createContext(ThreadingModel.WORKER);
    Promise<Boolean> onWorker = Promise.promise();
    worker.runOnContext(
        v -> question().subscribe().with(text -> onWorker.complete(Context.isOnWorkerThread())));
    assertTrue(onWorker.future().await(LIMIT.toSeconds(), TimeUnit.SECONDS));
  }

  @Test
  void answersOfAnEventLoopComeOnItsContext() throws Exception {
    Context caller = ((VertxInternal) vertx).createEventLoopContext();
    Future<Context> answeredOn =
        Future.future(
            promise ->
                caller.runOnContext(
                    v ->
                        question()
                            .subscribe()
                            .with(text -> promise.complete(Vertx.currentContext()))));
    assertSame(caller, answeredOn.await(LIMIT.toSeconds(), TimeUnit.SECONDS));
  }
}
