package io.gofka.dashboard.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.cluster.TestCluster;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.Images;
import io.gofka.schema.RegistryException;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrokerTransportTest {
  private static BrokerImage broker(int id) {
    return new BrokerImage(
        id,
        "broker-" + id,
        1,
        new UUID(0, id),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        false,
        false,
        List.of(),
        new TreeMap<>());
  }

  @ParameterizedTest
  @CsvSource({
    "POST, /subjects/a/versions?normalize=true, 50002 No answer. It is unknown whether the change was made. Check that before you try again.",
    "PUT, /config, 50002 No answer. It is unknown whether the change was made. Check that before you try again.",
    "DELETE, /subjects/a, 50002 No answer. It is unknown whether the change was made. Check that before you try again.",
    "POST, /subjects/a, 50003 Nothing was done.",
    "POST, /compatibility/subjects/a/versions, 50003 Nothing was done.",
    "GET, /subjects/a/versions, 50003 Nothing was done."
  })
  void changeThatABrokerHasNotAnsweredStaysUnknownWhenTheNextBrokerIsDown(
      String method, String uri, String expected) {
    TestCluster cluster = new TestCluster();
    cluster.image =
        Images.withBrokers(ClusterImage.EMPTY, new TreeMap<>(Map.of(1, broker(1), 2, broker(2))));
    cluster.refusals.put(
        "broker-1", new Refused(Refused.Kind.CONFLICT, "REQUEST_TIMED_OUT", "No answer."));
    cluster.refusals.put("broker-2", new Refused("Nothing was done."));

    var refusal =
        (RegistryException)
            new BrokerTransport(() -> Future.succeededFuture(cluster))
                .send(HttpMethod.valueOf(method), uri, Optional.empty())
                .cause();

    assertEquals(expected, refusal.code() + " " + refusal.getMessage());
  }
}
