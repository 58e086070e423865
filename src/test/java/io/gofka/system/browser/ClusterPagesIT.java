package io.gofka.system.browser;

import io.gofka.support.InLongRuns;
import io.gofka.system.browser.Browser.Kind;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The page of one node shows the others, also one that dies and comes back while it is open. */
@InLongRuns
class ClusterPagesIT {

  @RegisterExtension static final Browser BROWSER = new Browser();

  private static Cluster cluster;

  @BeforeAll
  static void start() {
    cluster = Cluster.combined(3, BrokerSettings.ofCluster("cluster-pages", "256m"));
    cluster.start();
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void nodeThatDiesIsSeenAndComesBack() {
    Broker other = cluster.node(3);
    BROWSER.open(Browser.pageOf(cluster.node(1)) + "/events");
    BROWSER.see("Broker 3\nup");

    other.kill();
    BROWSER.see("Broker 3 was fenced: it sent no heartbeats, or its disk is stalled.");
    BROWSER.seeNot("Broker 3\nup");

    other.start();
    BROWSER.see("Broker 3 is back.");
    BROWSER.see("Broker 3\nup");

    BROWSER.click(Kind.BUTTON, "Earlier event");
    BROWSER.see("That was at");
    BROWSER.click(Kind.BUTTON, "Back to now");
    BROWSER.see("Drag the marker back");
  }
}
