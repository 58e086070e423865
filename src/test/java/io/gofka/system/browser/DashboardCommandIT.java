package io.gofka.system.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.dashboard.web.SecuredNode;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.system.browser.Browser.Kind;
import io.gofka.system.process.DashboardProcess;
import io.gofka.system.process.Ports;
import io.gofka.system.process.Visitor;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** {@code gofka dashboard} as a process, for a cluster with logins and ACLs. */
@InLongRuns
class DashboardCommandIT {
  @RegisterExtension static final Browser BROWSER = new Browser();

  private final String bootstrap = "127.0.0.1:" + Ports.free();
  private final Visitor program = new Visitor(Optional.empty());
  @TempDir private Path folder;
  private SecuredNode node;
  private DashboardProcess dashboard;

  @BeforeEach
  void startNode() {
    node = new SecuredNode(folder, SecuredNode.LOCKED.replace("127.0.0.1:0", bootstrap));
    node.done("admin", "POST", "/topics", "{'name':'orders','partitions':2}");
    node.done("admin", "POST", "/topics/orders/records", "{'value':'two books'}");
    node.allow("ann", "read", "topic", "orders");
  }

  @AfterEach
  void stop() {
    BROWSER.open("about:blank");
    if (dashboard != null) {
      dashboard.close();
    }
    node.close();
  }

  private DashboardProcess start(String user, String option) throws IOException {
    Path password = Files.writeString(folder.resolve("password"), user + user);
    return DashboardProcess.start(
        "SASL_PLAINTEXT://" + bootstrap,
        "--user",
        user,
        "--password-file",
        password.toString(),
        option);
  }

  private String open(String user, String option) throws IOException {
    dashboard = start(user, option);
    BROWSER.open(dashboard.page() + "/");
    return dashboard.page();
  }

  private static void follow(String link, String... texts) {
    BROWSER.click(Kind.LINK, link);
    List.of(texts).forEach(BROWSER::see);
  }

  private static void assertNotShown(String text) {
    assertFalse(BROWSER.text().contains(text), BROWSER::text);
  }

  @Test
  void everyPageOpensWithTheTokenAndNothingChangesWithoutCommands() throws IOException {
    String page = open("admin", "--registry-login");
    BROWSER.see("All 2 partitions are healthy.");
    assertEquals(
        "now events topics schemas groups transactions connectors nodes security doctor",
        BROWSER.run(
            "return [...document.querySelectorAll('.nav li')].map(li => li.dataset.nav).join(' ')"));
    follow("Events", "Changes between two polls");
    follow("Schemas", "No subject yet.");
    follow("Groups", "No consumer group yet.");
    follow("Transactions", "No transaction is open.");
    follow("Nodes", "The node answers.", "log.retention.bytes");
    assertNotShown("No client is connected.");
    follow("Security", "The brokers enforce 1 ACL.", "may read orders");
    follow("Doctor", "Checked at");
    follow("Topics", "7 days");
    follow("orders", "don’t tell clients who writes");
    follow("Messages", "two books");
    BROWSER.run("document.querySelector('tr[data-id]').click()");
    BROWSER.see("Who has read it");
    follow("Export", "Export records");
    assertNotShown("read-only");
    BROWSER.open(page + "/flow#create");
    BROWSER.see("doesn't tell which clients write");
    BROWSER.see("start gofka dashboard again with --commands");

    HttpResponse<String> deletion =
        program.send("DELETE", page + "/api/v1/topics/orders", Map.of(), "");
    assertEquals(403, deletion.statusCode());
    assertTrue(deletion.body().contains("--commands"), deletion.body());
    node.done("admin", "GET", "/topics/orders", "");
    String origin = "http://127.0.0.1:" + URI.create(page).getPort();
    for (String wrong : List.of(origin, page + "x", page.substring(0, page.length() - 1))) {
      for (String path : List.of("/", "/api/v1/topics", "/live/info")) {
        assertEquals(403, program.get(wrong + path).statusCode(), wrong + path);
      }
    }
    // Without the brokers' authorizer, the answer would always be yes.
    String question = "/api/v1/permission?user=bob&operation=read&kind=topic&name=orders";
    assertEquals(404, program.get(page + question).statusCode());
    assertEquals("", dashboard.process().err());
  }

  @Test
  void whatAUserMayNotSeeLooksNeitherEmptyNorHealthy() throws IOException {
    node.addUser("ann");
    open("ann", "--commands");
    BROWSER.see("lacks the permission");
    assertEquals("unknown", BROWSER.run("return document.querySelector('.health').dataset.level"));
    follow("Groups", "The groups are not known.");
    follow("Transactions", "It is not known whether a transaction hangs.");
    follow(
        "Security", "The ACLs are not known.", "The ACLs are unknown.", "The quotas are unknown.");
    assertNotShown("No quota is set.");
    follow("Topics", "disks are unknown.", "not disclosed", "that your login may describe");
    assertNotShown("empty");
    assertNotShown("nobody");
    follow("orders", "Its readers are not known.");
    assertNotShown("empty");
    follow("Messages", "two books");
  }

  @Test
  void commandsChangeTheClusterAndAnOutageOutdatesThePage() throws IOException {
    open("admin", "--commands");
    BROWSER.click(Kind.BUTTON, "Create topic");
    BROWSER.type("Name", "payments");
    BROWSER.click(Kind.BUTTON, "Create payments");
    BROWSER.see("Send a first record.");
    node.done("admin", "GET", "/topics/payments", "");
    follow("Now", "All 8 partitions are healthy.");

    node.close();
    BROWSER.see("No news from the cluster.");
    assertNotShown("healthy");
  }

  @Test
  void wrongLoginAndPortInUseEndTheCommand() throws IOException {
    assertFails(start("nobody", "--commands"), "password");
    assertFails(
        start("admin", "--http-port=" + node.page().getPort()), "Choose another --http-port");
  }

  private static void assertFails(DashboardProcess command, String reason) {
    try (command) {
      var result = command.process().await(Hang.LIMIT);
      assertEquals(1, result.exitCode(), result.all());
      assertEquals("", result.out());
      assertEquals(1, result.err().lines().count(), result.err());
      assertTrue(result.err().contains(reason), result.err());
    }
  }

  @Test
  void noLinkIsDeadNothingOverflowsAndAxeFindsNothing() throws IOException {
    open("admin", "--registry-login");
    BROWSER.see("All 2 partitions are healthy.");
    assertEquals(
        List.of(), new PageCrawl(BROWSER, PageCrawl.Names.LONGEST_IN_A_CLUSTER).problems("/flow"));
  }
}
