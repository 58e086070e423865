package io.gofka.system.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.system.browser.Browser.Kind;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** What every page has, and the pages Now, Nodes and Raft of a small cluster. */
@InLongRuns
class ShellPagesIT {
  private static final String BROKER_IN_PALETTE = "Broker 1\nnode";
  private static final String CHOSEN_IN_PALETTE =
      "return document.querySelector('.palette [aria-selected=true]').textContent";
  private static final String HAS_ITS_SENTENCE =
      "return !!document.querySelector('#main:not(.coming) .said')?.textContent.trim()";

  @RegisterExtension
  static final BrokerFixture NODE = new BrokerFixture(BrokerSettings.named("shell-pages"));

  @RegisterExtension static final Browser BROWSER = new Browser();

  @BeforeEach
  void openStartPage() {
    BROWSER.open(Browser.pageOf(NODE.broker()) + "/");
    BROWSER.see("Live");
  }

  private static void address(String end) {
    Await.until("the address ends with " + end, () -> BROWSER.url().endsWith(end));
  }

  private static void openPalette() {
    BROWSER.see("The broker answers.");
    BROWSER.press(Keys.chord(Keys.CONTROL, "k"));
  }

  @Test
  void keysOpenPagesTheTableAndThePalette() {
    BROWSER.see("The broker answers.");
    BROWSER.press("t");
    BROWSER.see("No topic yet.");
    address("/?table=1");
    BROWSER.reload();
    BROWSER.see("No topic yet.");
    BROWSER.press(Keys.chord(Keys.CONTROL, "k"));
    BROWSER.type("Search", "raf");
    BROWSER.press(Keys.ENTER);
    address("/raft");
    BROWSER.see("is active in term");
    BROWSER.press("g", "n");
    BROWSER.see("Furthest behind");
    BROWSER.press("?");
    BROWSER.see("Undo all faults");
    BROWSER.press(Keys.ESCAPE);
  }

  @Test
  void paletteDropsWhatTheNodeFoundForAnEarlierText() {
    openPalette();
    BROWSER.see(BROKER_IN_PALETTE);
    HeldCalls.during(
        BROWSER,
        "find",
        () -> {
          BROWSER.type("Search", "raf");
          BROWSER.press(Keys.ENTER);
        });
    address("/raft");
  }

  @Test
  void enterInAnEmptyPaletteWaitsForTheNodesAnswer() {
    HeldCalls.during(
        BROWSER,
        "find",
        () -> {
          openPalette();
          BROWSER.type("Search", "broker 1");
          assertFalse(BROWSER.text().contains("Nothing is named"));
          BROWSER.press(Keys.ENTER);
        });
    BROWSER.see("requests by API");
  }

  @Test
  void entryChosenWithTheArrowKeysStaysChosenWhenTheNodeAnswers() {
    AtomicReference<Object> chosenBefore = new AtomicReference<>();
    HeldCalls.during(
        BROWSER,
        "find",
        () -> {
          openPalette();
          BROWSER.type("Search", "e");
          BROWSER.press(Keys.ARROW_UP); // To the last entry.
          chosenBefore.set(BROWSER.run(CHOSEN_IN_PALETTE));
        });
    BROWSER.see(BROKER_IN_PALETTE);
    assertEquals(chosenBefore.get(), BROWSER.run(CHOSEN_IN_PALETTE));
  }

  @Test
  void theMenuOfABrokerOpensItsPage() {
    BROWSER.click(Kind.BUTTON, "Broker 1");
    BROWSER.click(Kind.LINK, "Open broker 1");
    BROWSER.see("requests by API");
    BROWSER.see(NODE.broker().pid() + "");
  }

  @Test
  void aPausedPageStaysAsItIs() {
    BROWSER.click(Kind.BUTTON, "Pause live updates");
    BROWSER.see("Paused");
    BROWSER.click(Kind.BUTTON, "Resume live updates");
    BROWSER.see("Live");
  }

  @Test
  void nothingScrollsSidewaysOnASmallScreen() {
    BROWSER.resize(360, 740);
    try {
      for (String page : new String[] {"/", "/nodes", "/raft"}) {
        BROWSER.open(Browser.pageOf(NODE.broker()) + page);
        Await.until(page + " is drawn", () -> (Boolean) BROWSER.run(HAS_ITS_SENTENCE));
        assertTrue(
            (Boolean) BROWSER.run("return document.documentElement.scrollWidth <= innerWidth"),
            page);
      }
    } finally {
      BROWSER.resize(1440, 990);
    }
  }

  @Test
  void fontComesFromTheNode() {
    assertEquals(
        List.of("loaded"),
        BROWSER.run(
            "return document.fonts.load('1em Inter').then(all => all.map(it => it.status))"));
    assertEquals(
        "font/woff2",
        BROWSER.run("return fetch('/inter.woff2').then(it => it.headers.get('Content-Type'))"));
  }

  @Test
  void theFirstLoadIsSmall() {
    BROWSER.see("The broker answers.");
    Object bytes =
        BROWSER.run(
            "return performance.getEntriesByType('resource').reduce((sum, one) => sum +"
                + " one.encodedBodySize, 0)");
    assertEquals(true, ((Number) bytes).longValue() < 150_000, bytes + " bytes");
  }
}
