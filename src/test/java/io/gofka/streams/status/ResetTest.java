package io.gofka.streams.status;

import static io.gofka.streams.status.Shop.NOW_MS;
import static io.gofka.streams.status.Shop.RECORDS;
import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.client.Admin;
import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.Plan;
import io.gofka.client.Topic;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.support.InCi;
import io.gofka.testing.GofkaCluster;
import io.smallrye.mutiny.Uni;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** On a real node. */
@InCi
class ResetTest {
  private static final Topic<byte[], byte[]> STATUS =
      Topic.of("shop.streams", Codec.bytes(), Codec.bytes());

  @Test
  void eachResetThatFailsHalfwayEndsTheIdentityAndCanBeRepeated() {
    try (GofkaCluster node = GofkaCluster.start();
        Gofka kafka = Gofka.connect(node.bootstrap())) {
      await(kafka.admin().ensureTopic(STATUS.name(), 1));
      for (EncodedRecord record :
          List.of(RECORDS.identity(Shop.ID, NOW_MS), RECORDS.version(Shop.VERSION, NOW_MS))) {
        await(kafka.send(STATUS.record(record.key(), record.value())));
      }

      UUID second = identityAfterFailedReset(kafka);
      assertNotEquals(Shop.ID, second);
      assertNotEquals(second, identityAfterFailedReset(kafka));

      await(await(Reset.plan(kafka, "shop")).apply());
      assertEquals(Optional.empty(), await(new Applications(kafka).read("shop")));
    }
  }

  /** It fails at its last deletion. */
  private static UUID identityAfterFailedReset(Gofka kafka) {
    Plan fails =
        () -> Uni.createFrom().failure(new GofkaException.Unavailable("away", null, false));
    Admin admin =
        answering(Admin.class, kafka.admin(), "planDeleteTopic", Uni.createFrom().item(fails));
    Plan reset = await(Reset.plan(answering(Gofka.class, kafka, "admin", admin), "shop"));

    assertThrows(GofkaException.Unavailable.class, () -> await(reset.apply()));

    return await(new Applications(kafka).read("shop")).flatMap(Application::identity).orElseThrow();
  }

  /** As the real one, but for one method. */
  private static <T> T answering(Class<T> type, T real, String method, Object answer) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, called, arguments) ->
                called.getName().equals(method) ? answer : called.invoke(real, arguments)));
  }
}
