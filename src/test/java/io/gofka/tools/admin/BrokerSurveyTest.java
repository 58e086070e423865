package io.gofka.tools.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import io.gofka.client.connection.Fault;
import io.gofka.common.HostPort;
import io.gofka.tools.admin.ClusterDescription.Broker;
import io.gofka.tools.admin.ClusterDescription.Node;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BrokerSurveyTest {
  @Test
  void fencedBrokerIsNotTakenForStopped() {
    var broker = new Broker(new HostPort("b3", 1), Optional.empty(), true);
    var fenced = new Node(3, Optional.empty(), Optional.of(broker), Optional.empty());

    List<Fault> faults =
        new BrokerSurvey("Broker %s is left out", "upgrade it")
            .ask(List.of(fenced), id -> fail("a fenced broker is asked"))
            .await()
            .indefinitely()
            .faults();

    assertEquals(
        List.of(
            "Broker 3 is left out: the broker is fenced; start it, or check its network and its"
                + " disk if it runs"),
        faults.stream().map(Fault::message).toList());
  }
}
