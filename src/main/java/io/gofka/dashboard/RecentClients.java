package io.gofka.dashboard;

import io.gofka.dashboard.call.Refused;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The clients of the callers who came last. */
final class RecentClients<C> {
  private record Used<C>(C client, long atMs) {}

  private final int maxClients;
  private final long minIdleMs;
  private final Consumer<C> close;
  private final Map<String, Used<C>> byCaller = new LinkedHashMap<>(16, 0.75f, true);

  /**
   * @param minIdleMs before a client is closed to make room
   */
  RecentClients(int maxClients, long minIdleMs, Consumer<C> close) {
    this.maxClients = maxClients;
    this.minIdleMs = minIdleMs;
    this.close = close;
  }

  /**
   * @throws Refused when there is no room for a new caller
   */
  C of(String caller, long nowMs, Supplier<C> connect) {
    Used<C> known = byCaller.get(caller);
    if (known == null && byCaller.size() >= maxClients) {
      var oldest = byCaller.entrySet().iterator().next();
      if (nowMs - oldest.getValue().atMs() < minIdleMs) {
        throw new Refused(
            Refused.Kind.TOO_MANY_ATTEMPTS,
            "This node serves "
                + maxClients
                + " pairs of user and address already. Use another node, or try again later.");
      }
      close.accept(byCaller.remove(oldest.getKey()).client());
    }
    C client = known == null ? connect.get() : known.client();
    byCaller.put(caller, new Used<>(client, nowMs));
    return client;
  }

  void close() {
    byCaller.values().forEach(used -> close.accept(used.client()));
  }
}
