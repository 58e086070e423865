package io.gofka.dashboard.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FeedsTest {
  private static final String TOPIC = Feeds.PREFIX + "topic?name=orders";

  private final List<String> log = new ArrayList<>();

  private final Feeds feeds =
      new Feeds(
          List.of(
              ViewType.shared(
                  "topic",
                  Permission.DESCRIBE_ALL,
                  1_000,
                  query -> view(query.requiredText("name"))),
              ViewType.shared("messages", Permission.DESCRIBE_ALL, 250, query -> view("messages"))
                  .withRecords()));

  private View view(String name) {
    log.add("open " + name);
    return new View() {
      @Override
      public JsonObject show() {
        return new JsonObject().put("name", name);
      }

      @Override
      public void close() {
        log.add("close " + name);
      }
    };
  }

  @Test
  void viewersOfTheSameAddressShareAView() {
    assertTrue(feeds.open(TOPIC, Caller.ANYBODY));
    assertFalse(feeds.open(TOPIC, Caller.ANYBODY));
    assertTrue(feeds.open(Feeds.PREFIX + "topic?name=clicks", Caller.ANYBODY));
    feeds.close(TOPIC);
    assertEquals(List.of("open orders", "open clicks"), log);
    feeds.close(TOPIC);
    assertEquals(List.of("open orders", "open clicks", "close orders"), log);
    assertFalse(feeds.isOpen(TOPIC));
    assertFalse(feeds.isEmpty());
  }

  @Test
  void accessIsThatOfTheType() {
    assertEquals(Access.FIGURES, feeds.access(TOPIC));
    assertEquals(Access.RECORDS, feeds.access(Feeds.PREFIX + "messages"));
  }

  private Refused.Kind refusal(String address) {
    return assertThrows(Refused.class, () -> feeds.open(address, Caller.ANYBODY)).kind();
  }

  @Test
  void whatDoesNotExistOrMakesNoSenseIsRefused() {
    assertEquals(Refused.Kind.NOT_FOUND, refusal(Feeds.PREFIX + "nothing"));
    assertEquals(Refused.Kind.NOT_FOUND, refusal("raft.vote"));
    assertEquals(Refused.Kind.BAD_REQUEST, refusal(Feeds.PREFIX + "topic"));
    assertEquals(Refused.Kind.BAD_REQUEST, refusal(Feeds.PREFIX + "topic?name"));
    assertEquals(Refused.Kind.BAD_REQUEST, refusal(Feeds.PREFIX + "topic?name=%"));
    assertTrue(feeds.isEmpty());
    assertEquals(
        Refused.Kind.NOT_FOUND, assertThrows(Refused.class, () -> feeds.whole(TOPIC)).kind());
  }

  @Test
  void numberOfViewsIsLimited() {
    for (int i = 0; i < Feeds.MAX_OPEN; i++) {
      feeds.open(Feeds.PREFIX + "topic?name=" + i, Caller.ANYBODY);
    }
    assertEquals(Refused.Kind.UNAVAILABLE, refusal(TOPIC));
    assertFalse(
        feeds.open(Feeds.PREFIX + "topic?name=0", Caller.ANYBODY),
        "one that is open can be shared");
  }

  @Test
  void viewIsDueAfterItsOwnTime() {
    feeds.open(TOPIC, Caller.ANYBODY);
    feeds.open(Feeds.PREFIX + "messages", Caller.ANYBODY);
    assertEquals(List.of(TOPIC, Feeds.PREFIX + "messages"), feeds.due(0));
    feeds.rest(TOPIC, 0, 0);
    feeds.rest(Feeds.PREFIX + "messages", 0, 0);
    assertEquals(List.of(Feeds.PREFIX + "messages"), feeds.due(250));
  }
}
