package io.gofka.coordinator.group.streams;

import static io.gofka.coordinator.group.CoordinatorDriver.GROUP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.broker.api.group.HistoryJson;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.story.FailedCreation;
import io.gofka.coordinator.group.story.GroupStory;
import io.gofka.coordinator.group.story.Stories;
import io.gofka.coordinator.group.story.Unowned;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A streams group whose changelog topic can't be created. */
class FailedCreationTest extends StreamsGroupFixture {
  private static final String TEXT = "1 topic does not exist (store); store can't be created: ";

  private final StreamThread member = thread("a-1");

  @BeforeEach
  void join() {
    driver.topic("in", 2);
    member.beatAndObey();
  }

  private void report(String topic, String reason) {
    var report = new ReportFailedCreation(GROUP, new FailedCreation(topic, reason));
    driver.answer(
        driver.request(
            (groups, step, id) -> groups.streams().reportFailedCreation(step, id, report)),
        ErrorCode.class);
  }

  private GroupStory story() {
    return driver.core().tell(GROUP, driver.now().nowMs()).story().orElseThrow();
  }

  private List<String> warnings() {
    return driver.reports().stream()
        .filter(line -> line.contains(TEXT))
        .map(line -> line.substring(line.indexOf(TEXT) + TEXT.length()))
        .toList();
  }

  @Test
  void topicAndReasonAreLoggedOnceAndShownUntilTheTopicExists() {
    report("store", "against\nthe rule.");
    driver.advance(Stories.SETTLED_GRACE_MS);
    report("store", "against\nthe rule.");

    assertEquals(List.of("against the rule"), warnings());
    assertEquals(
        TEXT + "against the rule",
        HistoryJson.of(GROUP, story(), true).getJsonObject("unowned").getString("text"));

    driver.topic("store", 2);
    settle(member);
    assertEquals(Unowned.NONE, story().unowned());
  }

  @Test
  void changingReasonsAreLoggedOnceInAnInterval() {
    List.of("first", "second", "third").forEach(reason -> report("store", reason));
    assertEquals(List.of("first"), warnings());

    driver.advance(Stories.SETTLED_GRACE_MS);
    assertEquals(List.of("first", "third"), warnings());
  }

  @Test
  void reportAboutATopicThatIsNotMissingIsIgnored() {
    report("in", "late");
    assertEquals(Unowned.NONE, story().unowned());
  }

  @Test
  void topicAndReasonAreHiddenFromAUserWhoMayNotDescribeTheTopic() {
    report("store", "store is against the rule");

    assertTrue(story().namedTopics().contains("store"));
    String hidden = HistoryJson.of(GROUP, story(), false).encode();
    assertFalse(hidden.contains("store"), hidden);
  }
}
