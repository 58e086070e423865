package io.gofka.tools.admin;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.ScriptedNode;
import io.gofka.client.connection.ScriptedNode.Asked;
import io.gofka.node.TestVertx;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.ListPartitionReassignmentsResponse;
import io.vertx.core.Vertx;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What becomes of a question when the node that was asked goes away. */
class PartitionAdminTest {
  private final Vertx vertx = TestVertx.forTest();

  private ScriptedNode node(ApiKey offered, Consumer<Asked> script) throws Exception {
    return new ScriptedNode(
        vertx,
        asked -> {
          if (asked.key() == ApiKey.API_VERSIONS) {
            asked.offer(0, Short.MAX_VALUE, offered);
          } else {
            script.accept(asked);
          }
        });
  }

  private static void answer(Asked asked) {
    asked.answer(new ListPartitionReassignmentsResponse().errorMessage(null));
  }

  private static Set<?> moving(ScriptedNode... nodes) {
    String bootstrap =
        Stream.of(nodes).map(node -> node.address().toString()).collect(Collectors.joining(","));
    try (Gofka kafka = Gofka.connect(bootstrap)) {
      return Tools.of(kafka).partitions().moving().await().atMost(LIMIT);
    }
  }

  @Test
  void anotherNodeIsAskedWhenTheFirstOneGoesAway() throws Exception {
    ScriptedNode first = node(ApiKey.LIST_PARTITION_REASSIGNMENTS, asked -> asked.from().close());
    ScriptedNode second = node(ApiKey.LIST_PARTITION_REASSIGNMENTS, PartitionAdminTest::answer);
    assertEquals(Set.of(), moving(first, second));
    assertEquals(ApiKey.LIST_PARTITION_REASSIGNMENTS, second.asked.get(1).key());
  }

  @Test
  void sameNodeIsAskedAgainWhenThereIsNoOther() throws Exception {
    int[] times = {0};
    ScriptedNode node =
        node(
            ApiKey.LIST_PARTITION_REASSIGNMENTS,
            asked -> {
              if (times[0]++ == 0) {
                asked.from().close();
              } else {
                answer(asked);
              }
            });
    assertEquals(Set.of(), moving(node));
    assertEquals(2, times[0]);
  }

  @Test
  void nodeThatDoesNotOfferItIsNotAskedAgain() throws Exception {
    ScriptedNode node = node(ApiKey.METADATA, PartitionAdminTest::answer);
    var failure = assertThrows(GofkaException.Refused.class, () -> moving(node));
    ClientException refused = (ClientException) failure.getCause();
    assertEquals(Kind.UNSUPPORTED, refused.kind());
  }
}
