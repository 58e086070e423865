package io.gofka.chaos.traffic;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Gofka;
import io.gofka.client.facade.ClientBuilder;
import io.gofka.testing.GofkaCluster;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class GroupShellTest {
  private final List<Object> connected = new ArrayList<>();
  private final List<Future<Void>> closed = new ArrayList<>();

  @Test
  void changeOfTheNumberOfMembersRestartsNoMember() throws Exception {
    try (var cluster = GofkaCluster.start("orders", "clicks")) {
      var group = new GroupShell(null, settings -> connect(cluster, settings), plan("orders", 2));
      group.start();
      try {
        await(group.set(plan("orders", 3)));
        assertEquals(List.of("g-1", "g-2", "g-3"), connected);

        await(group.set(plan("orders", 1)));
        await(Future.all(closed.get(1), closed.get(2)));
        assertEquals(List.of(false, true, true), closed.stream().map(Future::isComplete).toList());

        await(group.set(plan("clicks", 1)));
        assertEquals(List.of("g-1", "g-2", "g-3", "g-1"), connected, "another topic restarts");
      } finally {
        await(group.stop());
      }
    }
  }

  private Gofka connect(GofkaCluster cluster, Map<String, ?> settings) {
    Gofka client = new ClientBuilder(cluster.bootstrap()).properties(settings).connect();
    connected.add(settings.get("client.id"));
    closed.add(Gofka.toFuture(client.closed()));
    return client;
  }

  private static GroupPlan plan(String topic, int members) {
    return new GroupPlan("g", List.of(topic), members, 0, false);
  }

  private static void await(Future<?> done) throws Exception {
    done.toCompletionStage().toCompletableFuture().get(LIMIT.toSeconds(), TimeUnit.SECONDS);
  }
}
