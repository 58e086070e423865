package io.gofka.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A node that allows faults, and is not part of a demo. */
@InCi
class DiskFaultsInNodeTest {
  @RegisterExtension
  final TestNode node =
      new TestNode().with("server.node_id", "n1").with("http.port", 0).with("chaos.enabled", true);

  private HttpResponse<String> begin(String kind) throws Exception {
    String order = JsonObject.of("kind", kind, "node", "n1", "seconds", 0).encode();
    var request =
        HttpRequest.newBuilder(node.running().page().orElseThrow().resolve("/api/v1/faults"))
            .version(HttpClient.Version.HTTP_1_1)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(order));
    return HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  @Test
  void faultsThatDestroyDataAreRefusedByName() throws Exception {
    for (String kind : List.of("damage-record", "lose-disk")) {
      String answer = begin(kind).body();
      assertTrue(answer.contains(kind + " destroys data"), answer);
    }
  }

  @Test
  void stopEndsAHang() throws Exception {
    assertEquals(200, begin("hang-disk").statusCode());
    Await.until("the disk's probe blocks", DiskFaultsInNodeTest::isAThreadBlocked);

    Hang.await(node.running().stop());

    assertFalse(isAThreadBlocked());
  }

  private static boolean isAThreadBlocked() {
    return Thread.getAllStackTraces().entrySet().stream()
        .filter(thread -> thread.getKey().getName().contains("disk-probe"))
        .flatMap(thread -> Arrays.stream(thread.getValue()))
        .anyMatch(frame -> frame.getMethodName().equals("awaitEndOfHang"));
  }
}
