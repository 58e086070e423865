package io.gofka.system.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.dashboard.web.SecuredNode;
import io.gofka.support.Amount;
import io.gofka.system.browser.Browser.Kind;
import io.gofka.system.browser.PageCrawl.Names;
import io.gofka.system.process.Ports;
import io.gofka.tools.connect.MockWorker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** All pages and dialogs of a node with long names and many items: links, layout, and axe. */
class EveryPageIT {
  private static final int TOPICS = 200;
  private static final int GROUPS = 1_000;
  private static final String SETTINGS =
      """
      login.users: {admin: adminadmin, %1$s: secret-of-it}
      chaos.enabled: true
      visualizer.connect.url: %3$s
      kafka.listeners: SASL_PLAINTEXT://%2$s
      kafka.authorizer.class.name: StandardAuthorizer
      kafka.super.users: User:admin;User:%1$s
      kafka.group.initial.rebalance.delay.ms: 0
      kafka.offsets.topic.num.partitions: 2
      kafka.transaction.state.log.num.partitions: 1
      """;

  @RegisterExtension static final Browser BROWSER = new Browser();

  private static SecuredNode node;
  private static Crowd crowd;
  private static MockWorker worker;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    String address = "127.0.0.1:" + Ports.free();
    String connector = "connector".repeat(20);
    worker =
        new MockWorker()
            .with("source", MockWorker.SOURCE, "topic", Crowd.LONGEST_TOPIC)
            .with(
                connector,
                MockWorker.SINK,
                "topics",
                Crowd.LONGEST_TOPIC,
                "pin",
                "4711",
                connector,
                connector)
            .fail(connector, "a.Refused: <b>" + "cause ".repeat(200) + "\n\tat " + connector);
    node = new SecuredNode(folder, SETTINGS.formatted(Crowd.USER, address, worker.url()));
    String login =
        "org.apache.kafka.common.security.plain.PlainLoginModule required"
            + " username=admin password=adminadmin;";
    Map<String, Object> connection =
        Map.of(
            "bootstrap.servers",
            address,
            "security.protocol",
            "SASL_PLAINTEXT",
            "sasl.mechanism",
            "PLAIN",
            "sasl.jaas.config",
            login);
    crowd = new Crowd(connection, TOPICS, GROUPS);
    node.allow(Crowd.USER + "_2", "read", "topic", Crowd.LONGEST_TOPIC);
    node.allow(Crowd.USER + "_2", "read", "group", Crowd.GROUP);
    String shared = "shared/" + "Address".repeat(30);
    register(shared, "Address", "", "");
    String uses = "'Address=" + shared + "'";
    String field = "{\\'name\\':\\'" + "to".repeat(100) + "\\',\\'type\\':\\'Address\\'}";
    register(Crowd.LONGEST_TOPIC + "-value", "Order", field, uses);
    register(Crowd.LONGEST_TOPIC + "-value", "Order", "", "");
  }

  private static void register(String subject, String name, String fields, String references) {
    String schema = "{\\'type\\':\\'record\\',\\'name\\':\\'%s\\',\\'fields\\':[%s]}";
    String body =
        "{'schema':'" + schema.formatted(name, fields) + "','references':[" + references + "]}";
    node.done("admin", "POST", "/schemas/" + subject.replace("/", "%2F"), body);
  }

  @AfterAll
  static void stop() {
    if (crowd != null) {
      crowd.close();
    }
    node.close();
    worker.close();
  }

  @Test
  void noLinkIsDeadNothingOverflowsAndAxeFindsNothing() throws IOException {
    BROWSER.open(node.page().toString());
    BROWSER.see("Password");
    assertEquals(List.of(), new PageCrawl(BROWSER, Names.ALL).problemsOfThisPage());
    BROWSER.type("User", Crowd.USER);
    BROWSER.type("Password", "secret-of-it");
    BROWSER.click(Kind.BUTTON, "Log in");
    BROWSER.see("Furthest behind");
    var crawl = new PageCrawl(BROWSER, Amount.includesAllTests() ? Names.ALL : Names.LONGEST);
    String topic = "/topics/" + Crowd.LONGEST_TOPIC;
    String flow = "/flow?topic=" + Crowd.LONGEST_TOPIC;
    List<String> first =
        new ArrayList<>(List.of(topic, topic + "/messages?at=0-0", flow, "/groups/" + Crowd.GROUP));
    if (Amount.includesAllTests()) {
      first.addAll(List.of("/?table=1", flow + "&table=1", "/events?table=1"));
    }

    List<String> problems = crawl.problems(first.toArray(String[]::new));

    assertEquals("", String.join("\n", problems));
    assertEquals(
        List.of(),
        dialogs().stream().filter(dialog -> !crawl.seen().contains(dialog)).toList(),
        "dialogs to which no link has led");

    BROWSER.open(node.page().resolve(topic + "/messages").toString());
    BROWSER.click(Kind.BUTTON, "Options");
    BROWSER.see("Export");
    assertEquals(List.of(), new PageCrawl(BROWSER, Names.LONGEST).problemsOfThisPage());
  }

  private static List<String> dialogs() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("webroot/js/forms"))) {
      return files.map(file -> "#" + file.getFileName().toString().replace(".js", "")).toList();
    }
  }
}
