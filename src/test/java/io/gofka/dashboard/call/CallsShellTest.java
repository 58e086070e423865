package io.gofka.dashboard.call;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.tls.LogLines;
import io.gofka.node.TestVertx;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.impl.MessageConsumerImpl;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class CallsShellTest {
  @Test
  void callOnItsWayToAStoppingDashboardIsDroppedWithoutAWarning() throws Exception {
    Call call =
        new Call(
            "late",
            "GET",
            "/late",
            Access.FIGURES,
            Permission.DESCRIBE_ALL,
            "Arrives after the stop.",
            List.of(),
            request -> Future.succeededFuture(new JsonObject()));
    Vertx vertx = TestVertx.create();
    Deployable dashboard =
        new Deployable() {
          @Override
          public Future<?> deploy(Context context) {
            return Future.succeededFuture(new CallsShell(vertx, List.of(call), null, null));
          }

          @Override
          public Future<?> undeploy(Context context) {
            vertx.eventBus().send(Call.PREFIX + call.name(), new JsonObject());
            return Future.succeededFuture();
          }
        };
    try (LogLines lines = new LogLines(MessageConsumerImpl.class)) {
      await(vertx.deployVerticle(dashboard).compose(vertx::undeploy));
      await(vertx.close()); // The loop runs its remaining tasks first.

      assertEquals(0, lines.count("consumer is not registered"));
    }
  }
}
