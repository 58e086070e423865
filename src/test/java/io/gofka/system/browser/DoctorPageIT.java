package io.gofka.system.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.system.browser.Browser.Kind;
import java.util.List;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The page Doctor. */
@InLongRuns
class DoctorPageIT {
  @RegisterExtension static final Browser BROWSER = new Browser();

  @RegisterExtension
  static final TestNode NODE = TestNode.inMemory().with("http.port", 0).with("chaos.enabled", true);

  @Test
  void findingsAreShownTheWorstFirstAndRenewedOnDemand() throws Exception {
    BROWSER.open(NODE.running().page().orElseThrow().toString());
    BROWSER.click(Kind.LINK, "Doctor");
    BROWSER.see("2 warnings, 1 not checked.");
    BROWSER.see("Remove chaos.enabled");

    NODE.admin().createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
    BROWSER.click(Kind.BUTTON, "Check again");
    BROWSER.see("one failed disk loses the records: topic orders.");
    assertEquals(
        List.of("nodes", "replicas", "min_insync_replicas", "access", "racks"),
        BROWSER.run(
            "return [...document.querySelectorAll('#findings li')].slice(0, 5).map(li => li.dataset.check)"));
    assertEquals(
        "/manual/cluster#change-the-replication-factor",
        BROWSER.run(
            "return document.querySelector('[data-check=replicas] a').getAttribute('href')"));
  }
}
