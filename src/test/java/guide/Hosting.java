package guide;

import io.gofka.client.ConsumerStatus;
import io.gofka.client.Gofka;
import io.gofka.client.RunningConsumer;
import io.vertx.core.Context;
import io.vertx.core.Vertx;

/** A client inside a framework, as docs/client.md describes it. {@code ExecutorTest} runs it. */
public final class Hosting {
  private Hosting() {}

  public static Gofka connect(String bootstrap) {
    Gofka kafka =
        Gofka.builder(bootstrap)
            .callerExecutor(
                () -> {
                  Context context = Vertx.currentContext();
                  return context == null ? null : task -> context.runOnContext(v -> task.run());
                })
            .connect();
    return kafka;
  }

  public static boolean isReady(RunningConsumer consumer) {
    ConsumerStatus status = consumer.status();
    boolean ready = status.failure().isEmpty() && status.isConnected() && status.stuck().isEmpty();
    return ready;
  }
}
