package io.gofka.dashboard.area.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Position;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.feed.Query;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SelectionTest {
  private static Selection of(String query) {
    Query asked = Query.parse("topic=orders&" + query);
    return Selection.of(asked, Selection.decoder(asked::text));
  }

  @Test
  void addressTellsWhereToBegin() {
    assertEquals(Position.ago(Duration.ofHours(2)), of("from=2h").from());
    assertEquals(
        Position.at(Instant.parse("2026-01-31T09:14:00Z")), of("from=2026-01-31T09:14:00Z").from());
    assertEquals(Position.offset(4711), of("p=3&offset=4711").from());
    assertEquals(Position.latest(), of("p=3").until());
  }

  @Test
  void newestComeFirstUnlessAnOffsetIsGiven() {
    assertTrue(of("q=x").newestFirst());
    assertEquals(false, of("offset=0").newestFirst());
    assertEquals(false, of("order=oldest").newestFirst());
  }

  @Test
  void partitionsWithoutALeaderAreToldApart() {
    var led = new PartitionImage(List.of(1), List.of(1), 1, 0, 0);
    var offline = new PartitionImage(List.of(2), List.of(2), -1, 0, 0);
    TopicImage topic = new TopicImage(new UUID(1, 1), "orders", List.of(led, offline, led));
    ClusterImage none = ClusterImage.EMPTY;
    ClusterImage image =
        new ClusterImage(
            "c",
            1,
            1,
            none.brokers(),
            none.topicsByName().plus("orders", topic),
            none.topicsById(),
            none.configs());
    assertEquals(
        new SelectedPartitions(List.of(0, 2), List.of(1)), SelectedPartitions.of(image, of("q=x")));
    assertEquals(
        new SelectedPartitions(List.of(2), List.of()), SelectedPartitions.of(image, of("p=2")));
    assertThrows(Refused.class, () -> SelectedPartitions.of(image, of("p=3")));
  }

  @ParameterizedTest
  @CsvSource({
    "from=yesterday, from must be a time such as",
    "until=12, until must be a time such as",
    "isolation=all, isolation must be read_committed or read_uncommitted",
    "keyFormat=long, keyFormat must be one of",
    "zone=Mars, zone must be",
    "filter=status, Mistake in the filter",
    "p=-1, p must be a whole number",
    "p=all, p must be a whole number",
    "offset=1e3, offset must be a whole number",
    "offset=1&from=2h, give either an offset or a time",
    "order=random, 'order must be newest or oldest, not random'"
  })
  void mistakesAreNamed(String query, String message) {
    var refused = assertThrows(IllegalArgumentException.class, () -> of(query));
    assertTrue(refused.getMessage().startsWith(message), refused.getMessage());
  }

  @Test
  void agesHaveTheFormsOfAllDurations() {
    assertEquals(Position.ago(Duration.ofMinutes(90)), of("from=1h30m").from());
    assertEquals(Position.ago(Duration.ofDays(7)), of("until=1w").until());
    assertThrows(IllegalArgumentException.class, () -> of("from=10M")); // It may mean months.
  }
}
