package io.gofka.dashboard.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.gofka.dashboard.feed.FeedsShell;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Announcement;
import io.gofka.support.InCi;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Queue;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What browsers can do over their socket. */
@InCi
class BridgeTest {
  private static final String STATE = FeedsShell.PREFIX + "state";

  private TestSite site = new TestSite(true);

  @AfterEach
  void stop() {
    site.close();
  }

  /** All addresses of a node, also as they are for single shards, and some that look public. */
  private static SortedSet<String> closedAddresses() throws IllegalAccessException {
    SortedSet<String> names = new TreeSet<>();
    List<Field> fields =
        new ClassFileImporter()
                .withImportOption(
                    location ->
                        !location.contains(".class") || location.contains("Addresses.class"))
                .importPackages("io.gofka")
                .stream()
                .flatMap(addresses -> Stream.of(addresses.reflect().getFields()))
                .filter(field -> Modifier.isStatic(field.getModifiers()))
                .toList();
    for (Field field : fields) {
      if (field.get(null) instanceof Address<?, ?> address) {
        names.add(address.name());
        names.add(address.name() + ".0");
      } else if (field.get(null) instanceof Announcement<?> announcement) {
        names.add(announcement.name());
      }
    }
    assertTrue(names.size() > 200, names.toString());
    names.addAll(
        List.of(
            "",
            "dashboard",
            "dashboard.call.",
            "dashboard.call.nothing",
            "dashboard.view.nothing",
            "dashboard.view.state.more",
            "x.dashboard.call.echo",
            "dashboard.call.echo.more",
            "vertx.anything"));
    return names;
  }

  @Test
  void addressesOfTheNodeAreRefusedBothWays() throws Exception {
    TestBrowser browser = site.browser();
    Queue<String> reached = new ConcurrentLinkedQueue<>();
    for (String address : closedAddresses()) {
      if (!address.isEmpty()) {
        TestSite.await(
            site.vertx
                .eventBus()
                .localConsumer(address, message -> reached.add(address))
                .completion());
      }
      for (String type : List.of("send", "publish")) {
        JsonObject refusal = browser.request(type, address, new JsonObject());
        assertEquals("err", refusal.getString("type"), address);
        assertTrue(refusal.getString("message").contains("no access"), refusal.encode());
      }
      browser.write("register", address);
      JsonObject refusal = browser.await(frame -> address.equals(frame.getString("address")));
      assertEquals("err", refusal.getString("type"), address);
      if (!address.isEmpty()) {
        site.vertx.eventBus().publish(address, new JsonObject().put("secret", true));
      }
    }
    for (JsonObject frame : browser.untilPong()) {
      assertFalse(frame.encode().contains("secret"), frame.encode());
    }
    reached.removeIf(address -> !address.startsWith("secret")); // Those are the test's own events.
    assertEquals(0, reached.size(), reached.toString());
  }

  @Test
  void viewerSeesTheWholeStateAndThenEveryChange() {
    TestBrowser browser = site.browser();
    browser.write("register", STATE);
    JsonObject whole = browser.whole(STATE).getJsonObject("body");
    assertEquals(new JsonObject().put("a", 1), whole.getJsonObject("state"));
    site.state.set(new JsonObject().put("a", 2));
    JsonObject change = browser.await(frame -> STATE.equals(frame.getString("address")));
    assertEquals(
        new JsonObject()
            .put("number", whole.getInteger("number") + 1)
            .put("change", new JsonObject().put("a", 2)),
        change.getJsonObject("body"));
    browser.write("unregister", STATE);
    assertEquals(404, browser.whole(STATE).getInteger("failureCode"));
  }

  @Test
  void viewThatFailsSaysSoAndOthersGoOn() {
    TestBrowser browser = site.browser();
    String broken = FeedsShell.PREFIX + "broken";
    browser.write("register", broken);
    assertTrue(browser.whole(broken).getJsonObject("body").getString("failed").contains("bug"));
    browser.write("register", STATE);
    browser.whole(STATE);
    site.state.set(new JsonObject().put("a", 2));
    browser.await(frame -> STATE.equals(frame.getString("address")));
  }

  @Test
  void callIsAnsweredOrRefusedWithAReason() {
    TestBrowser browser = site.browser();
    JsonObject word = new JsonObject().put("word", "a");
    assertEquals(
        "a",
        browser
            .request("send", "dashboard.call.echo", word)
            .getJsonObject("body")
            .getString("word"));
    assertEquals(
        "word is missing.",
        browser.request("send", "dashboard.call.echo", new JsonObject()).getString("message"));
    assertEquals(
        "There is nothing to delete.",
        browser.request("send", "dashboard.call.refuse", new JsonObject()).getString("message"));
    assertEquals(
        400, browser.request("send", "dashboard.call.echo", null).getInteger("failureCode"));
  }

  @Test
  void whereOnlyFiguresAreAllowedCommandsAndRecordsAreRefused() {
    site.close();
    site = new TestSite(false);
    TestBrowser browser = site.browser();
    JsonObject change = new JsonObject().put("to", new JsonObject().put("a", 9));
    JsonObject refusal = browser.request("send", "dashboard.call.change", change);
    assertTrue(refusal.getString("message").contains("http.commands"), refusal.encode());
    browser.write("register", FeedsShell.PREFIX + "records");
    assertEquals(
        403, browser.await(frame -> frame.containsKey("address")).getInteger("failureCode"));
    assertEquals(new JsonObject().put("a", 1), site.state.get());
    browser.write("register", STATE);
    assertEquals("rec", browser.whole(STATE).getString("type"));
  }

  @Test
  void numberOfViewsOfAPageIsLimited() {
    TestBrowser browser = site.browser();
    for (int i = 0; i <= Viewer.MAX_VIEWS; i++) {
      browser.write("register", STATE + "?number=" + i);
    }
    JsonObject refusal = browser.await(frame -> frame.getString("type").equals("err"));
    assertEquals(STATE + "?number=" + Viewer.MAX_VIEWS, refusal.getString("address"));
    assertEquals(503, refusal.getInteger("failureCode"));
  }

  @Test
  void browserThatDoesNotReadMissesChangesAndThenGetsTheWholeState() throws Exception {
    TestBrowser other = site.browser();
    String large = "x".repeat(200_000);
    int last = 10;
    try (SlowBrowser slow = new SlowBrowser(site.port(), STATE)) {
      other.write("register", STATE);
      other.whole(STATE);
      for (int i = 1; i <= last; i++) {
        String text = large + i;
        site.state.set(new JsonObject().put("a", text));
        other.await(frame -> frame.encode().contains(text + '"'));
      }
      String read = slow.readUntil("\"state\":{\"a\":\"" + large + last + '"');
      int changes = read.split("\"change\"", -1).length - 1;
      assertTrue(changes < last - 1, "the node has kept " + changes + " changes in memory");
    }
  }
}
