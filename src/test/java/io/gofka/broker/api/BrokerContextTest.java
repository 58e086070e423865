package io.gofka.broker.api;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Principal;
import io.gofka.log.message.LogShards;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.CommandResult;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.ImageChange;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.CreateTopicsResponse;
import io.gofka.support.TestLoop;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class BrokerContextTest {
  private static final int TIMEOUT_MS = 30_000;

  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);
  private final TestLoop loop = new TestLoop(vertx);
  private final BrokerContext context =
      new BrokerContext(
          vertx,
          bus,
          1,
          new LogShards(1),
          () -> ClusterImage.EMPTY,
          () -> BrokerConfig.of(Map.of()));

  // The client's next request may come on a connection of the busy loop, which reads its sockets
  // before it takes in what was announced.
  @Test
  void changeIsAnsweredWhenEveryLoopHasTakenItIn() throws Exception {
    TestLoop busy = new TestLoop(vertx);
    AtomicBoolean takenIn = new AtomicBoolean();
    busy.run(() -> bus.listen(ImageAddresses.METADATA_CHANGED, change -> takenIn.set(true)));
    loop.run(
        () ->
            bus.serve(
                CommandAddresses.ASK_CONTROLLER,
                request -> {
                  bus.announce(
                      ImageAddresses.METADATA_CHANGED,
                      new ImageChange(ClusterImage.EMPTY, List.of(), List.of(), Set.of()));
                  return Future.succeededFuture(new CommandResult<>(new CreateTopicsResponse(), 1));
                }));
    CountDownLatch work = new CountDownLatch(1);
    busy.begin(
        () -> {
          work.await();
          return Future.succeededFuture();
        });
    Future<CreateTopicsResponse> answer =
        loop.begin(
            () ->
                context.askController(
                    Commands.CREATE_TOPICS,
                    new CreateTopicsRequest(),
                    TIMEOUT_MS,
                    new RequestContext(
                        (short) 7, "test", AdminBroker.CONNECTION, Principal.ANONYMOUS)));
    try {
      for (int i = 0; i < 100; i++) { // More turns of the loop than an answer needs.
        loop.run(Future::succeededFuture);
      }
      assertFalse(answer.isComplete());
    } finally {
      work.countDown();
    }
    TestLoop.await(answer);
    assertTrue(takenIn.get());
  }
}
