package io.gofka.cli.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import io.gofka.client.TopicDescription;
import io.gofka.client.TopicDescription.Partition;
import io.gofka.common.TopicPartition;
import io.gofka.tools.streams.ApplicationTopics;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TopicReportTest {
  private static final TopicDescription ORDERS =
      new TopicDescription(
          "orders",
          false,
          List.of(
              partition(0, OptionalInt.of(1), List.of(1, 2), OptionalLong.of(3 << 20)),
              partition(1, OptionalInt.of(2), List.of(2), OptionalLong.of(1 << 20))));

  private static final TopicDescription BROKEN =
      new TopicDescription(
          "broken",
          false,
          List.of(partition(0, OptionalInt.empty(), List.of(), OptionalLong.empty())));

  private static final ApplicationTopics APPLICATIONS =
      new ApplicationTopics("words"::equals, any -> true);

  private final StringWriter out = new StringWriter();

  private static Partition partition(
      int number, OptionalInt leader, List<Integer> inSync, OptionalLong sizeBytes) {
    return new Partition(number, leader, List.of(1, 2), inSync, sizeBytes);
  }

  @Test
  void listTellsWhatIsWrongWithATopic() {
    var records =
        Map.of(new TopicPartition("orders", 0), 12_480L, new TopicPartition("orders", 1), 5L);
    TopicReport.printList(
        List.of(BROKEN, ORDERS),
        records,
        Set.of(),
        Map.of(),
        APPLICATIONS,
        Set.of("orders"),
        new PrintWriter(out));
    assertEquals(
        """
        TOPIC   PARTITIONS  REPLICAS  OFFSETS     SIZE  STATE
        broken           1         2        ?        ?  1 partition without leader
        orders           2         2   12,485  4.0 MiB  1 partition with replicas out of sync, protected
        """,
        out.toString());
  }

  @Test
  void healthyInternalTopicsAreOnlyCounted() {
    var healthy =
        new TopicDescription("words-a-changelog", false, ORDERS.partitions().subList(0, 1));
    var broken = new TopicDescription("words-b-changelog", false, BROKEN.partitions());
    TopicReport.printList(
        List.of(healthy, broken),
        Map.of(),
        Set.of(),
        Map.of(),
        APPLICATIONS,
        Set.of(),
        new PrintWriter(out));
    assertLinesMatch(
        List.of(
            "TOPIC .*",
            "words-b-changelog .*",
            "+ 1 internal topic of the application words (see --internal)"),
        out.toString().lines().toList());
  }

  @Test
  void descriptionHasOffsetsAndSizes() {
    TopicReport.print(
        new TopicReport.Detailed(
            ORDERS, Map.of(0, 100L, 1, 0L), Map.of(0, 12_580L, 1, 5L), Optional.empty()),
        new PrintWriter(out));
    assertEquals(
        """
        orders: 2 partitions, 12,485 offsets, 4.0 MiB

        PARTITION  LEADER  REPLICAS  IN SYNC  FIRST OFFSET  END OFFSET  OFFSETS     SIZE
                0       1  1,2       1,2               100      12,580   12,480  3.0 MiB
                1       2  1,2       2                   0           5        5  1.0 MiB
        """,
        out.toString());
  }

  @Test
  void programsGetNullForWhatIsUnknown() {
    JsonObject partition = TopicReport.json(BROKEN).getJsonArray("partitions").getJsonObject(0);
    assertEquals(
        "{\"partition\":0,\"leader\":null,\"replicas\":[1,2],\"inSync\":[],\"sizeBytes\":null}",
        partition.encode());
  }

  @Test
  void missingTopicComesWithWhatWasProbablyMeant() {
    List<String> names = List.of("orders", "bills");
    Set<String> commands = Set.of("create", "list");
    assertEquals(
        "There is no topic 'ordrs'; did you mean 'orders'?",
        TopicLookup.missing("ordrs", names, commands));
    assertEquals(
        "There is no topic 'creat'; did you mean 'gofka topics create'?",
        TopicLookup.missing("creat", names, commands));
    assertEquals(
        "There is no topic 'visits'; create it with 'gofka topics create visits'",
        TopicLookup.missing("visits", names, Set.of()));
    assertEquals(
        "There is no topic 'visits'; 'gofka topics' lists all",
        TopicLookup.missingToDelete("visits", names));
  }
}
