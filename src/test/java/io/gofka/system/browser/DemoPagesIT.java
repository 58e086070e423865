package io.gofka.system.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.KafkaClients;
import io.gofka.system.browser.Browser.Kind;
import io.gofka.system.browser.PageCrawl.Names;
import io.gofka.system.process.Await;
import io.gofka.system.process.Demo;
import io.gofka.system.process.TestFolders;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What people do with the pages of a demo cluster: look, send, read, and break it on purpose. */
@Needs(Need.GOFKA_AS_BROKER)
@InLongRuns
class DemoPagesIT {

  /** Something that each page says when it has news of the cluster. */
  private static final Map<String, String> PAGES =
      Map.of(
          "/", "Every broker answers.",
          "/flow", "records a second.",
          "/events", "Drag the marker back",
          "/topics/orders", "Configuration",
          "/topics/orders/messages", "newest first",
          "/groups", "partition by partition",
          "/nodes", "All 6 nodes answer.",
          "/raft", "is active in term",
          "/chaos", "Ready scenarios");

  /** Retention and Streams may delete a record before its link is followed. */
  private static final String DELETED_RECORD = "It was deleted by age, size or key";

  @RegisterExtension static final Browser BROWSER = new Browser();

  private static Demo demo;
  private static String page;

  @BeforeAll
  static void start() {
    demo = Demo.start(TestFolders.create("demo-pages"));
    page = demo.page();
    demo.bootstrap();
  }

  @AfterAll
  static void stop() {
    if (demo != null) {
      demo.close();
    }
  }

  @Test
  void eachPageOpens() throws Exception {
    PAGES.forEach(
        (path, text) -> {
          BROWSER.open(page + path);
          BROWSER.see(text);
        });
    try (var admin = KafkaClients.admin(demo.bootstrap())) {
      // Another test creates this topic beside the demo's.
      boolean hasReturns = admin.listTopics().names().get().contains("returns");
      BROWSER.open(page + "/topics");
      BROWSER.see((hasReturns ? 14 : 13) + " topics receive");
    }
  }

  @Test
  void firstPageHasACellForEachReplica() {
    BROWSER.open(page + "/");
    BROWSER.see("Every broker answers.");
    String cells = "return document.querySelectorAll('.cells .cell').length";
    Await.until("48 partitions on 3 brokers", () -> (Long) BROWSER.run(cells) >= 48 * 3);
  }

  @Test
  void noLinkIsDeadNothingOverflowsAndAxeFindsNothing() {
    BROWSER.open(page + "/groups/sales-report");
    BROWSER.see("tumbling 5s");
    List<String> problems =
        new PageCrawl(BROWSER, Names.LONGEST_IN_A_CLUSTER)
                .problems(
                    "/groups/sales-report",
                    "/groups/couriers",
                    "/groups/billing",
                    "/nodes/broker-1",
                    "/nodes/controller-101",
                    "/topics/orders",
                    "/topics/orders/messages",
                    "/topics/sales-report.by-article.repartition",
                    "/topics/sales-report.by-article.repartition/messages",
                    "/chaos?table=1")
                .stream()
                .filter(problem -> !problem.contains(DELETED_RECORD))
                .toList();
    assertEquals("", String.join("\n", problems));
  }

  @Test
  void transactionShareGroupAndStreamsApplicationAreShown() {
    BROWSER.open(page + "/transactions");
    BROWSER.see("warehouse");
    BROWSER.open(page + "/groups/couriers");
    BROWSER.see("share group");
    BROWSER.see("courier-2");
    BROWSER.open(page + "/groups/sales-report");
    BROWSER.see("tumbling 5s");
  }

  @Test
  void controllerAndBrokerAreFenced() {
    for (String node : new String[] {"Controller 101", "Broker 3"}) {
      BROWSER.open(page + "/chaos?kind=fence&node=" + node.substring(node.indexOf(' ') + 1));
      BROWSER.click(Kind.BUTTON, "Until undo");
      BROWSER.click(Kind.BUTTON, "Fence " + node.toLowerCase(Locale.ROOT) + " until I undo it");
      BROWSER.click(Kind.LINK, "Now");
      BROWSER.see(node + " is fenced, on purpose.");
      BROWSER.click(Kind.BUTTON, "Undo all");
      BROWSER.seeNot(node + " is fenced, on purpose.");
    }
  }

  @Test
  void recordsAreSentAndReadUntilSomebodyStopsThem() {
    BROWSER.open(page + "/topics");
    BROWSER.click(Kind.BUTTON, "Create topic");
    BROWSER.type("Name", "returns");
    BROWSER.type("Partitions", "2");
    BROWSER.click(Kind.BUTTON, "Create returns");
    BROWSER.see("Send a first record.");

    BROWSER.open(page + "/flow?topic=clicks");
    BROWSER.click(Kind.BUTTON, "Add producer");
    BROWSER.type("Name", "desk");
    BROWSER.click(Kind.BUTTON, "Start desk");
    BROWSER.click(Kind.LINK, "desk");
    BROWSER.type("Topic", "returns");
    BROWSER.click(Kind.BUTTON, "Change desk");
    BROWSER.seeNot("desk");
    BROWSER.type("Topic", "returns");
    BROWSER.see("returns receives");
    BROWSER.see("Nobody reads it now.");

    BROWSER.click(Kind.BUTTON, "Add group");
    BROWSER.type("Name", "refunds");
    BROWSER.click(Kind.BUTTON, "Start refunds");
    BROWSER.see("refunds keeps up.");
    BROWSER.inOtherWindow(
        () -> {
          BROWSER.open(page + "/flow?topic=returns");
          BROWSER.see("refunds keeps up.");
          BROWSER.click(Kind.BUTTON, "Stop refunds");
          BROWSER.see("Nobody reads it now.");
        });
    BROWSER.see("Nobody reads it now.");
    BROWSER.click(Kind.BUTTON, "Start refunds");
    BROWSER.see("refunds keeps up.");

    BROWSER.click(Kind.BUTTON, "Stop desk");
    BROWSER.see("Nobody writes to returns now.");
    BROWSER.click(Kind.BUTTON, "Start desk");
    BROWSER.see("returns receives");
  }

  @Test
  void groupReadsTheTopicsThatAreChosen() {
    BROWSER.open(page + "/flow?topic=payments");
    BROWSER.click(Kind.BUTTON, "Add group");
    BROWSER.type("Name", "audit");
    BROWSER.click(Kind.BUTTON, "Start audit");
    BROWSER.click(Kind.LINK, "audit");
    BROWSER.click(Kind.BUTTON, "More topics");
    BROWSER.click(Kind.FIELD, "orders");
    BROWSER.click(Kind.BUTTON, "Change audit");
    BROWSER.type("Topic", "orders");
    BROWSER.see("orders receives");
    BROWSER.see("audit");
    BROWSER.seeNot("has read nothing yet");
    BROWSER.click(Kind.LINK, "audit");
    BROWSER.click(Kind.FIELD, "orders");
    BROWSER.click(Kind.BUTTON, "Change audit");
    BROWSER.seeNot("audit");
  }

  @Test
  void aKilledBrokerCostsNoRecord() {
    BROWSER.open(page + "/");
    BROWSER.click(Kind.BUTTON, "Broker 1");
    BROWSER.click(Kind.BUTTON, "Kill broker 1 for 10 s");
    BROWSER.click(Kind.LINK, "Chaos");
    BROWSER.see("Broker 1 was killed from the dashboard.");
    BROWSER.see("lead");
    BROWSER.see("The cluster recovered. No checked record was lost.");
    BROWSER.see("Records lost\n0");
    BROWSER.press("t");
    BROWSER.see("Second");
    BROWSER.reload();
    BROWSER.see("Records lost\n0");
    BROWSER.see("Second");
    assertTrue(BROWSER.url().endsWith("?table=1"), BROWSER.url());
  }

  @Test
  void aPageWithoutConnectionComesBackByItself() {
    BROWSER.open(page + "/");
    BROWSER.see("Every broker answers.");
    demo.pause();
    try {
      BROWSER.see("No news from the cluster for");
      BROWSER.see("Trying again every second.");
      BROWSER.seeNot("Every broker answers.");
    } finally {
      demo.resume();
    }
    BROWSER.see("Every broker answers.");
    BROWSER.seeNot("No news");
  }
}
