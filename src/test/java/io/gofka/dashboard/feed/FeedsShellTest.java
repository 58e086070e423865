package io.gofka.dashboard.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Permission;
import io.gofka.node.TestVertx;
import io.gofka.support.TestLoop;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class FeedsShellTest {
  private final Vertx vertx = TestVertx.forTest();

  /** Gets its answer only after somebody has begun to wait for it. */
  private final class SlowView implements View {
    private JsonObject shown = new JsonObject();

    @Override
    public JsonObject show() {
      return shown;
    }

    @Override
    public Future<Void> firstAnswer() {
      Promise<Void> answer = Promise.promise();
      vertx.runOnContext(
          later -> {
            shown = JsonObject.of("name", "shop");
            answer.complete();
          });
      return answer.future();
    }
  }

  @Test
  void singleReadWaitsForTheFirstAnswerOfItsView() throws Exception {
    ViewType type =
        ViewType.shared("slow", Permission.NONE, ViewType.SLOW_MS, query -> new SlowView());
    var feeds = new FeedsShell(vertx, List.of(type), watched -> {});

    JsonObject state =
        new TestLoop(vertx).run(() -> feeds.read(FeedsShell.PREFIX + "slow", Caller.ANYBODY));

    assertEquals(JsonObject.of("name", "shop"), state);
  }
}
