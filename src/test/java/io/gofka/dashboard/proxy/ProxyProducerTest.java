package io.gofka.dashboard.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.chaos.ChaosExtension;
import io.gofka.dashboard.AllAreas;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.cluster.TestCluster;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.node.TestVertx;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ProxyProducerTest {
  private final Vertx vertx = TestVertx.forTest();

  @Test
  void onlyARequestWithoutAnAnswerMayHaveBeenWritten() {
    assertEquals(
        "Late. The records may have been written.",
        ProxyCodes.message(new Refused(Refused.Kind.NO_ANSWER, "Late.")));
    assertEquals("No leader.", ProxyCodes.message(Refused.unavailable("No leader.")));
  }

  @Test
  void partitionWithoutALeaderRefusesTheRequestBeforeTheClientIsUsed() {
    var led = new PartitionImage(List.of(1), List.of(1), 1, 0, 0);
    var offline = new PartitionImage(List.of(2), List.of(2), PartitionImage.NO_LEADER, 0, 0);
    var cluster = new TestCluster();
    cluster.image =
        Images.with(cluster.image, new TopicImage(new UUID(1, 1), "orders", List.of(led, offline)));
    var producer =
        new ProxyProducer(
            AllAreas.context(vertx, cluster, new ChaosExtension(false, Optional.empty())),
            ProxySettings.DEFAULT,
            caller -> Future.succeededFuture());
    var request =
        new ProxyProducer.Request(
            Caller.ANYBODY,
            "orders",
            OptionalLong.empty(),
            ProxyBody.Format.JSON,
            Buffer.buffer("{\"records\":[{\"partition\":0},{\"partition\":1}]}"),
            false);

    Refused refused = assertThrows(Refused.class, () -> producer.send(request, null).await());

    assertEquals(50003, ProxyCodes.of(refused));
    assertTrue(refused.getMessage().startsWith("Nothing was written. Partition 1 has no leader."));
  }
}
