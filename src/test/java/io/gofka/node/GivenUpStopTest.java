package io.gofka.node;

import static io.gofka.support.Hang.NEVER_MS;
import static io.gofka.support.Hang.await;

import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class GivenUpStopTest {
  private final Vertx vertx = TestVertx.forTest(EventLoops.options(1));
  private final Stages stages = new Stages(EventLoops.of(vertx, 1));

  @Test
  void remainingStagesKeepTheirWorkersIfTheHungStageEndsFirst() throws Exception {
    Promise<Void> hung = Promise.promise();
    Promise<Object> filesClosed = Promise.promise();
    Deployable remaining =
        stoppingBy(
            () -> {
              hung.complete();
              return closeFiles().onComplete(filesClosed);
            });
    await(stages.control(remaining));
    await(stages.control(stoppingBy(hung::future)));
    NodeStop stop = new NodeStop(stages, vertx, /* directories= */ null);
    stop.begin(OptionalLong.empty());

    stop.giveUp(NEVER_MS);

    await(filesClosed.future());
  }

  private Future<Object> closeFiles() {
    Future<Object> work = Future.succeededFuture();
    for (int file = 0; file < 1_000; file++) {
      work = work.compose(closed -> vertx.executeBlocking(Object::new));
    }
    return work;
  }

  private static Deployable stoppingBy(Supplier<Future<?>> action) {
    return new VerticleBase() {
      @Override
      public Future<?> stop() {
        return action.get();
      }
    };
  }
}
