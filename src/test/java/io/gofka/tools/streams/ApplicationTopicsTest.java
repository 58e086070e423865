package io.gofka.tools.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplicationTopicsTest {
  private final ApplicationTopics topics =
      new ApplicationTopics(
          Set.of("shop", "a.b", "words", "words-v2")::contains,
          Set.of("shop.streams", "a.b.streams", "video.streams")::contains);

  @ParameterizedTest
  @CsvSource({
    "shop.streams, shop",
    "shop.totals.changelog, shop",
    "shop.by.key.repartition, shop",
    "a.b.totals-changelog, a.b",
    "words-counts-changelog, words",
    "words-v2-counts-repartition, words-v2",
    "words-KTABLE-FK-JOIN-SUBSCRIPTION-RESPONSE-0000000014-topic, words",
    "words-join-subscription-registration-topic, words",
    "shop.orders,",
    "shop.requests,",
    "words.help.requests,",
    "words-changelog,",
    "video.streams,",
    "gone-counts-changelog,"
  })
  void onlyInternalTopicsOfAnExistingApplicationBelongToIt(String topic, String application) {
    assertEquals(Optional.ofNullable(application), topics.applicationOf(topic));
  }
}
