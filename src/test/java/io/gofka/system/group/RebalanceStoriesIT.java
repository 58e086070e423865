package io.gofka.system.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InLongRuns;
import io.gofka.system.JavaMember;
import io.gofka.system.KafkaClients;
import io.gofka.system.browser.Browser;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Kafka's clients form groups of all four types; log, command line, HTTP API, metrics and page tell
 * their rebalances.
 */
@InLongRuns
class RebalanceStoriesIT {
  @RegisterExtension
  static final BrokerFixture NODE =
      new BrokerFixture(
          BrokerSettings.named("rebalance-stories")
              .with("group.streams.initial.rebalance.delay.ms", "0")
              .with("share.coordinator.state.topic.num.partitions", "1"));

  @RegisterExtension static final Browser BROWSER = new Browser();

  private static final int PARTITIONS = 4;

  private static Admin admin;
  private static String page;

  /** An assignor with a bug: nobody gets the last partition. */
  public static final class ForgetfulAssignor extends RangeAssignor {
    @Override
    public GroupAssignment assign(
        org.apache.kafka.common.Cluster cluster, GroupSubscription subscriptions) {
      Map<String, Assignment> assignments = new HashMap<>();
      super.assign(cluster, subscriptions)
          .groupAssignment()
          .forEach(
              (member, all) ->
                  assignments.put(
                      member,
                      new Assignment(
                          all.partitions().stream()
                              .filter(one -> one.partition() < PARTITIONS - 1)
                              .toList())));
      return new GroupAssignment(assignments);
    }
  }

  @BeforeAll
  static void createTopic() throws Exception {
    page = Browser.pageOf(NODE.broker());
    admin = KafkaClients.admin(NODE.bootstrap());
    TopicPartition first = KafkaClients.createTopic(admin, "orders", PARTITIONS, Map.of());
    KafkaClients.send(NODE.bootstrap(), first, KafkaClients.values("order", 10));
  }

  @AfterAll
  static void close() {
    admin.close();
  }

  private static String gofka(String line) {
    CommandLineCalls calls = new CommandLineCalls();
    calls.run(List.of((line + " --bootstrap " + NODE.bootstrap()).split(" ", -1)));
    return calls.out + calls.err.toString();
  }

  /** Repeats a command until its output has all these patterns. */
  private static void prints(String line, String... patterns) {
    String[] last = {""};
    Await.until(
        () -> "'" + line + "' prints " + List.of(patterns) + ", not\n" + last[0],
        () -> {
          last[0] = gofka(line);
          return Stream.of(patterns).allMatch(one -> Pattern.compile(one).matcher(last[0]).find());
        });
  }

  private static HttpResponse<String> get(String path) throws Exception {
    return get(page, path);
  }

  private static HttpResponse<String> get(String page, String path) throws Exception {
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(URI.create(page + path)).build(),
            HttpResponse.BodyHandlers.ofString());
  }

  private static JavaMember member(String group, String client, Map<String, String> more) {
    Map<String, String> settings = new HashMap<>(more);
    settings.put("client.id", client);
    return new JavaMember(NODE.bootstrap(), group, "orders", settings);
  }

  private static void awaitOwned(JavaMember member, int partitions) {
    Await.until("a member owns " + partitions, () -> member.owned().size() == partitions);
  }

  @ParameterizedTest
  @ValueSource(strings = {"classic", "consumer"})
  void joinIsToldEverywhereAndAStoppedStaticMemberCanBeRemoved(String protocol) throws Exception {
    String group = "billing-" + protocol;
    try (var first = member(group, "first", Map.of("group.protocol", protocol))) {
      awaitOwned(first, PARTITIONS);
      try (var second =
          member(
              group, "second", Map.of("group.protocol", protocol, "group.instance.id", "pod-2"))) {
        awaitOwned(second, 2);
        prints(
            "groups history --last 1 " + group,
            "members 1 -> 2",
            "cause +second#\\S{4} at 127.0.0.1 joined",
            "result +2 partitions moved\n +orders\\[\\S+] from first#\\S{4} to second#");
        prints("groups", group + " +stable +2 +" + protocol);
        JsonObject latest =
            new JsonObject(get("/api/v1/groups/" + group + "/history").body())
                .getJsonArray("rebalances")
                .getJsonObject(0);
        assertEquals(2, latest.getJsonObject("moves").getInteger("moved"));
        assertTrue(
            get("/metrics")
                .body()
                .contains("gofka_group_moved_partitions_total{type=\"" + protocol + "\"} 2\n"));
        BROWSER.open(page + "/groups/" + group);
        BROWSER.see(protocol + " group · Stable");
        BROWSER.see("2 partitions moved");
      }
      prints(
          "groups remove --yes " + group + " pod-3",
          "has no member with the id or instance id pod-3");
      BROWSER.click(Browser.Kind.BUTTON, "Remove pod-2");
      BROWSER.click(Browser.Kind.BUTTON, "Remove member");
      awaitOwned(first, PARTITIONS);
      prints(
          "groups history --last 1 " + group,
          "second#.* was removed .an administrator",
          "members 2 -> 1");
    }
    assertTrue(
        NODE.broker().log().contains("Group " + group + " (" + protocol + ") rebalanced in"));
  }

  @Test
  void partitionThatAnAssignorLeavesOutIsToldEverywhere() throws Exception {
    String told = "no member owns 1 partition (orders[3])";
    try (var member =
        member(
            "forgetful",
            "one",
            Map.of("partition.assignment.strategy", ForgetfulAssignor.class.getName()))) {
      awaitOwned(member, PARTITIONS - 1);
      prints("groups forgetful", Pattern.quote("Warning: " + told));
      assertTrue(
          get("/metrics")
              .body()
              .contains("gofka_group_unowned_partitions{group=\"forgetful\"} 1\n"));
      assertTrue(
          NODE.broker()
              .log()
              .lines()
              .anyMatch(line -> line.contains("WARN") && line.contains(told)));
      BROWSER.open(page + "/groups/forgetful");
      BROWSER.see("forgetful does not read all that it subscribes to.");
      BROWSER.see("unread partitions");
      BROWSER.open(page + "/");
      BROWSER.see(told);
      BROWSER.open(page + "/events");
      BROWSER.see(told);
    }
  }

  @Test
  void shareGroupHasAStoryStartOffsetsAndLagAndCanBeReset() throws Exception {
    KafkaClients.createTopic(admin, "jobs", 1, Map.of());
    gofka("configs set group workers share.auto.offset.reset=earliest");
    KafkaClients.send(
        NODE.bootstrap(), new TopicPartition("jobs", 0), KafkaClients.values("job", 7));
    Map<String, Object> settings =
        Map.of("bootstrap.servers", NODE.bootstrap(), "group.id", "workers", "client.id", "worker");
    try (var worker =
        new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      worker.subscribe(List.of("jobs"));
      AtomicInteger read = new AtomicInteger();
      Await.until(
          "all is read", () -> read.addAndGet(worker.poll(Duration.ofMillis(100)).count()) == 7);
      worker.commitSync();
      prints("groups workers", "share group, Stable", "START", "jobs +0 +7 +0", "jobs\\[0]");
      prints("groups history workers", "worker#\\S{4} at 127.0.0.1 joined", "jobs\\[0] to worker#");
      prints("groups remove --yes workers any", "share group can't be removed");
      String reset = "groups reset workers --topic jobs --to earliest ";
      prints(
          reset + "--yes", "\\A.*workers has running members; stop its consumers first.*\\s*\\z");
      prints(reset + "--dry-run", "7 records", "Nothing has been changed");
    }
    prints("groups reset workers --topic jobs --to 2 --yes", "5 records");
    prints("groups list --lag", "workers +empty +0 +5 .*share");
    BROWSER.open(page + "/groups/workers");
    BROWSER.see("5 records wait for its next member.");
    BROWSER.open(page + "/topics/__share_group_state/messages");
    BROWSER.see("snapshot: start offset 2");
    prints("groups delete workers --yes", "workers");
    prints("groups history workers", "There is no group 'workers'");
    assertEquals(404, get("/api/v1/groups/workers/history").statusCode());
  }

  @Test
  void everyNodeAnswersWithTheHistoryThatTheCoordinatorHas() throws Exception {
    BrokerSettings settings =
        BrokerSettings.ofCluster("stories-cluster", "256m")
            .with("group.initial.rebalance.delay.ms", "0");
    try (var cluster = Cluster.combined(2, settings)) {
      cluster.start();
      try (Admin two = KafkaClients.admin(cluster.bootstrap())) {
        KafkaClients.createTopic(two, "orders", PARTITIONS, Map.of());
      }
      try (var member =
          new JavaMember(
              cluster.bootstrap(), "audit", "orders", Map.of("group.protocol", "consumer"))) {
        awaitOwned(member, PARTITIONS);
        for (Broker node : cluster.nodes()) {
          for (String path :
              List.of("/api/v1/groups/audit/history", "/api/v1/views/group?group=audit")) {
            Await.until(
                path + " has the story",
                () ->
                    get(Browser.pageOf(node), path).body().contains("4 partitions newly assigned"));
          }
        }
      }
    }
  }

  @Test
  void streamsGroupTellsItsTasks(@TempDir Path state) throws Exception {
    StreamsBuilder topology = new StreamsBuilder();
    topology.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
        .foreach((key, value) -> {});
    Properties settings = new Properties();
    settings.putAll(
        Map.of(
            "bootstrap.servers", NODE.bootstrap(),
            "application.id", "shop",
            "group.protocol", "streams",
            "commit.interval.ms", "100",
            "state.dir", state.toString()));
    try (KafkaStreams streams = new KafkaStreams(topology.build(), settings)) {
      streams.start();
      prints("groups shop", "streams group, Stable", "ACTIVE", "0_\\[0-3]");
      prints("groups history shop", "4 tasks newly assigned\n +0_\\[0-3] to shop-");
      BROWSER.open(page + "/groups/shop");
      BROWSER.see("streams group · Stable");
      BROWSER.see("4 partitions");
      BROWSER.see("4 tasks newly assigned");
      gofka("configs set group shop streams.num.standby.replicas=1");
      prints("groups history shop", "the settings changed");
    }
  }
}
