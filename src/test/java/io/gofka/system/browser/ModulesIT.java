package io.gofka.system.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.system.browser.Browser.Kind;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the tests in {@code dashboard/modules.js}: numbers, times, patches, rows, charts. */
@InLongRuns
class ModulesIT {
  @RegisterExtension
  static final BrokerFixture NODE = new BrokerFixture(BrokerSettings.named("modules"));

  @RegisterExtension static final Browser BROWSER = new Browser();

  @Test
  void modulesDoWhatTheirTestsSay() throws IOException {
    BROWSER.open(Browser.pageOf(NODE.broker()) + "/");
    Object results =
        BROWSER.run("return (async () => {" + resource("/dashboard/modules.js") + "})()");
    Map<Object, Object> failures = new TreeMap<>((Map<?, ?>) results);
    assertEquals(true, failures.size() > 5, "tests that have run: " + failures.keySet());
    failures.values().removeIf(""::equals);
    assertEquals(Map.of(), failures);
  }

  @Test
  void pageReadsUnitsAsTheNodeDoes() throws IOException {
    BROWSER.open(Browser.pageOf(NODE.broker()) + "/");
    for (String line : resource("/units.csv").lines().skip(1).toList()) {
      String[] cells = line.split(" \\| ", -1);
      for (String text : cells[1].split(";", -1)) {
        String script =
            "return import('/js/units.js').then(units => units.written('%s', '%s'))"
                .formatted(cells[0], text);
        assertEquals(cells[2].equals("-") ? text : cells[2], BROWSER.run(script), text);
      }
    }
  }

  @Test
  void emptyListLeadsToTheManualWhosePagesLinkToEachOther() {
    BROWSER.open(Browser.pageOf(NODE.broker()) + "/transactions");
    BROWSER.see("Read the manual");
    BROWSER.open((String) BROWSER.run("return document.querySelector('.help').href"));
    BROWSER.see("A transaction writes records to several partitions");
    BROWSER.click(Kind.LINK, "can be ended");
    BROWSER.see("Find and end a hanging transaction");
  }

  @Test
  void manualShowsItsTablesOnAPhone() {
    BROWSER.resize(360, 800);
    try {
      BROWSER.open(Browser.pageOf(NODE.broker()) + "/manual");
      BROWSER.click(Kind.LINK, "Production checklist");
      BROWSER.see("on separate Linux machines");
    } finally {
      BROWSER.resize(1440, 900);
    }
  }

  @Test
  void nodeServesTheDrawingsOfTheManual() {
    BROWSER.open(Browser.pageOf(NODE.broker()) + "/manual/learn-kafka");
    BROWSER.see("Replicas and leaders");
    assertEquals(
        true,
        BROWSER.run("return document.querySelector('.manual img').decode().then(() => true)"));
  }

  @Test
  void searchOfTheManualLeadsToASection() {
    BROWSER.open(Browser.pageOf(NODE.broker()) + "/manual/glossary");
    BROWSER.type("Search the manual", "IP_LOCAL_RESERVED_PORTS");
    BROWSER.see("1 section has all these words.");
    BROWSER.reload();
    BROWSER.click(Kind.LINK, "Deploy › Ports from 32768 on");
    BROWSER.see("Run nodes in containers");
    assertTrue(BROWSER.url().endsWith("/manual/deploy#ports-from-32768-on"), BROWSER.url());
  }

  @Test
  void longPageOfTheManualListsItsSections() {
    BROWSER.open(Browser.pageOf(NODE.broker()) + "/manual/deploy");
    BROWSER.click(Kind.LINK, "Sizing");
    assertTrue(BROWSER.url().endsWith("/manual/deploy#sizing"), BROWSER.url());
  }

  private static String resource(String name) throws IOException {
    try (InputStream stream = ModulesIT.class.getResourceAsStream(name)) {
      assertNotNull(stream);
      return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
