package io.gofka.client.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.ClientSettings;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.ScriptedCluster;
import io.gofka.client.group.GroupSettings;
import io.gofka.client.group.Membership;
import io.gofka.client.group.Subscription;
import io.gofka.client.value.Place;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.ShareGroupHeartbeatRequest;
import io.gofka.protocol.message.ShareGroupHeartbeatResponse;
import io.gofka.support.Hang;
import io.gofka.support.TestLoop;
import io.gofka.system.process.Await;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The heartbeats of a share group's member, with a scripted coordinator. */
class ShareMemberTest {
  private final Vertx vertx = Vertx.vertx();
  private final ClientLoop loop = new ClientLoop(vertx, vertx.getOrCreateContext());
  private final List<ShareGroupHeartbeatRequest> heartbeats = new CopyOnWriteArrayList<>();
  private final List<Throwable> failures = new CopyOnWriteArrayList<>();
  private ScriptedCluster nodes;

  @AfterEach
  void stop() throws Exception {
    TestLoop.await(vertx.close());
  }

  /** Only the answer to a heartbeat with the subscription is sure to have the assignment. */
  @Test
  void assignmentThatWentToADelayedHeartbeatIsAskedForAgain() throws Exception {
    nodes =
        new ScriptedCluster(
            vertx,
            1,
            (id, asked) ->
                asked.request() instanceof ShareGroupHeartbeatRequest heartbeat
                    ? answer(heartbeat)
                    : nodes.coordinator(1, asked));
    var member =
        new ShareMember(
            new Cluster(loop, nodes.addresses(), ClientSettings.defaults()),
            new Membership(
                "workers",
                Optional.empty(),
                new Subscription.ToTopic("jobs"),
                new Place.Earliest(),
                ""),
            "m",
            new GroupSettings(Hang.NEVER_MS, 1, Hang.NEVER_MS),
            assigned -> {},
            failures::add);
    loop.run(() -> member.subscribe(Set.of("jobs")));

    Await.until("21 heartbeats", () -> heartbeats.size() > 20);
    assertEquals(
        List.of(0, 10, 20),
        IntStream.rangeClosed(0, 20)
            .filter(beat -> heartbeats.get(beat).subscribedTopicNames() != null)
            .boxed()
            .toList());
    assertEquals(List.of(), failures);
  }

  private ApiMessage answer(ShareGroupHeartbeatRequest heartbeat) {
    heartbeats.add(heartbeat);
    return new ShareGroupHeartbeatResponse().memberId("m").memberEpoch(1).heartbeatIntervalMs(1);
  }
}
