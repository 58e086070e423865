package io.gofka.dashboard.area.group;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Refused;
import io.vertx.core.Promise;
import org.junit.jupiter.api.Test;

class KafkaStreamsViewTest {
  @Test
  void firstAnswerIsAwaitedUntilThereIsSomethingToShow() {
    Promise<Gofka> client = Promise.promise();
    var context =
        new DashboardContext(
            null, null, null, null, null, caller -> client.future(), null, null, null, null, null);
    var view = new KafkaStreamsView(context, "shop", Caller.ANYBODY);

    view.show();
    assertFalse(view.firstAnswer().isComplete());

    client.fail(Refused.unavailable("No broker is known."));
    assertTrue(view.firstAnswer().succeeded());
    assertTrue(view.show().containsKey("failure"));
  }
}
