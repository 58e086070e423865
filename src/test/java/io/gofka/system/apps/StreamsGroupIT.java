package io.gofka.system.apps;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.StreamsRecords.FEW_STEPS;
import static io.gofka.system.StreamsRecords.PARTITIONS;
import static io.gofka.system.StreamsRecords.createTopics;
import static io.gofka.system.StreamsRecords.expectedCounts;
import static io.gofka.system.StreamsRecords.expectedPaidOrders;
import static io.gofka.system.StreamsRecords.recordsOf;
import static io.gofka.system.StreamsRecords.send;
import static io.gofka.system.clients.StreamsApplication.COUNTS;
import static io.gofka.system.clients.StreamsApplication.COUNT_STORE;
import static io.gofka.system.clients.StreamsApplication.ORDERS;
import static io.gofka.system.clients.StreamsApplication.PAID_ORDERS;
import static io.gofka.system.clients.StreamsApplication.PAYMENTS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.SteadyInput;
import io.gofka.system.TopicReader;
import io.gofka.system.clients.StreamsApplication;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.FrameworkProcess;
import io.gofka.system.process.KafkaTool;
import io.gofka.system.process.TestFolders;
import io.gofka.system.transaction.TransactionFailoverIT;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeStreamsGroupsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberAssignment;
import org.apache.kafka.clients.admin.StreamsGroupTopologyDescription;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyQueryMetadata;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.streams.state.HostInfo;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.junit.jupiter.api.Test;

/** Kafka Streams with {@code group.protocol=streams}: a word count and a join. */
@InLongRuns
class StreamsGroupIT {
  private static final String APPLICATION_ID = "shop";

  /** Three subtopologies; the count and the join have state. */
  private static final int TASKS = 3 * PARTITIONS;

  private static final int STATEFUL_TASKS = 2 * PARTITIONS;

  private final List<KafkaStreams> instances = new ArrayList<>();

  @Test
  void internalTopicsAreCreatedAndWordsCounted() throws Exception {
    onOneNode(
        (bootstrap, admin) -> {
          send(bootstrap, 0, FEW_STEPS);
          start(settings(bootstrap));

          assertResults(bootstrap, FEW_STEPS);
          assertEquals(TASKS, count(describe(admin), StreamsGroupMemberAssignment::activeTasks));
          var changelog =
              new ConfigResource(
                  ConfigResource.Type.TOPIC, APPLICATION_ID + "-" + COUNT_STORE + "-changelog");
          var configs = get(admin.describeConfigs(List.of(changelog)).all()).get(changelog);
          assertEquals("compact", configs.get("cleanup.policy").value());
        });
  }

  @Test
  void topologyIsDescribedAlsoByTheNextCoordinator() throws Exception {
    try (Broker broker = Broker.create(quick(BrokerSettings.named("streams-description")))) {
      broker.start();
      try (Admin admin = KafkaClients.admin(broker.bootstrap())) {
        createTopics(admin, 1);
        start(settings(broker.bootstrap()));
        awaitStable(admin, 1, 0);
        await("there is a description", () -> description(admin).isPresent());
        var first = description(admin);
        assertEquals(3, first.orElseThrow().subtopologies().size());

        broker.kill();
        broker.start();
        await("the description is back", () -> description(admin).equals(first));
      } finally {
        instances.forEach(StreamsGroupIT::close);
      }
    }
  }

  private static Optional<StreamsGroupTopologyDescription> description(Admin admin)
      throws Exception {
    var options = new DescribeStreamsGroupsOptions().includeTopologyDescription(true);
    return get(admin.describeStreamsGroups(List.of(APPLICATION_ID), options).all())
        .get(APPLICATION_ID)
        .topologyDescription();
  }

  @Test
  void staticInstanceIsRestartedWithoutARebalance() throws Exception {
    onOneNode(
        (bootstrap, admin) -> {
          Map<String, String> settings = exactlyOnce(bootstrap);
          settings.put("group.instance.id", "only");
          settings.remove("dsl.store.suppliers.class"); // Only state on disk keeps the process id.
          send(bootstrap, 0, FEW_STEPS);
          KafkaStreams first = start(settings);
          assertResults(bootstrap, FEW_STEPS);
          int epoch = describe(admin).groupEpoch();
          first.close();

          start(settings);
          send(bootstrap, FEW_STEPS, 2 * FEW_STEPS);
          assertResults(bootstrap, 2 * FEW_STEPS);
          StreamsGroupDescription group = describe(admin);
          assertEquals(epoch, group.groupEpoch());
          assertEquals(Optional.of("only-1"), group.members().iterator().next().instanceId());
        });
  }

  @Test
  void instancesHaveStandbysAndKnowWhereEachKeyIs() throws Exception {
    onOneNode(
        (bootstrap, admin) -> {
          Map<HostInfo, KafkaStreams> byHost = new HashMap<>();
          for (int port : List.of(1, 2)) { // Only names: nothing listens there or connects.
            Map<String, String> settings = settings(bootstrap);
            settings.put("application.server", "127.0.0.1:" + port);
            settings.put("num.stream.threads", "2");
            byHost.put(new HostInfo("127.0.0.1", port), start(settings));
          }
          awaitStable(admin, 4, 0);
          setStandbys(admin);
          awaitStable(admin, 4, STATEFUL_TASKS);
          send(bootstrap, 0, FEW_STEPS);
          assertResults(bootstrap, FEW_STEPS);

          for (KafkaStreams instance : byHost.values()) {
            await("a standby is known", () -> whereIsCommon(instance).standbyHosts().size() == 1);
            await("the store has the count", () -> countOfCommon(instance) == FEW_STEPS);
          }
          KeyQueryMetadata where = whereIsCommon(instances.get(0));
          assertEquals(where, whereIsCommon(instances.get(1)));
          HostInfo standby = where.standbyHosts().iterator().next();
          assertNotEquals(standby, where.activeHost());

          close(byHost.get(where.activeHost()));
          send(bootstrap, FEW_STEPS, 2 * FEW_STEPS);
          assertResults(bootstrap, 2 * FEW_STEPS);
          await(
              "the standby is active",
              () -> whereIsCommon(byHost.get(standby)).activeHost().equals(standby));
        });
  }

  @Test
  void stoppedApplicationChangesItsProtocolAndBack() throws Exception {
    onOneNode(
        (bootstrap, admin) -> {
          int steps = 0;
          for (GroupType type : List.of(GroupType.CLASSIC, GroupType.STREAMS, GroupType.CLASSIC)) {
            Map<String, String> settings = settings(bootstrap);
            settings.put("group.protocol", type.name().toLowerCase(Locale.ROOT));
            KafkaStreams instance = start(settings);
            send(bootstrap, steps, steps + FEW_STEPS);
            steps += FEW_STEPS;
            assertResults(bootstrap, steps); // Lost offsets would count words twice.
            close(instance);
            var listed =
                get(admin.listGroups().all()).stream()
                    .filter(group -> group.groupId().equals(APPLICATION_ID));
            assertEquals(List.of(type), listed.map(group -> group.type().orElseThrow()).toList());
          }
        });
  }

  @Test
  void toolListsDescribesResetsAndDeletes() throws Exception {
    onOneNode(
        (bootstrap, admin) -> {
          send(bootstrap, 0, FEW_STEPS);
          KafkaStreams instance = start(settings(bootstrap));
          assertResults(bootstrap, FEW_STEPS);
          assertTool("shop\\s+Stable", bootstrap, "--list --state");
          assertTool("ACTIVE: \\d:\\[0,1]", bootstrap, "--describe --group shop --members");
          assertTool("shop\\s+lines\\s+0\\s+0", bootstrap, "--describe --group shop --offsets");
          close(instance);
          assertTool(
              "shop\\s+lines\\s+1\\s+0",
              bootstrap,
              "--reset-offsets --group shop --input-topic lines --to-earliest --execute");
          assertTool("successful", bootstrap, "--delete --group shop --delete-all-internal-topics");

          assertInstanceOf(
              GroupIdNotFoundException.class,
              KafkaClients.failureOf(admin.describeStreamsGroups(List.of(APPLICATION_ID)).all()));
          assertEquals(
              List.of(),
              get(admin.listTopics().names()).stream()
                  .filter(name -> name.startsWith(APPLICATION_ID))
                  .toList());
        });
  }

  @Test
  void resultsAreTheSameWhenAnInstanceAndTheCoordinatorAreKilled() throws Exception {
    BrokerSettings node =
        quick(TransactionFailoverIT.NODE)
            .with("group.streams.num.standby.replicas", "1")
            .with("group.streams.min.session.timeout.ms", "15000")
            .with("group.streams.session.timeout.ms", "15000");
    try (var cluster = Cluster.combined(3, node, Broker::create);
        var other = new FrameworkProcess("streams", StreamsApplication.class.getName())) {
      cluster.start();
      String bootstrap = cluster.bootstrap();
      try (Admin admin = KafkaClients.admin(bootstrap)) {
        createTopics(admin, 3);
        start(exactlyOnce(bootstrap));
        other.launch(exactlyOnce(bootstrap));
        awaitStable(admin, 2, STATEFUL_TASKS);
        int steps;
        try (var input = new SteadyInput(bootstrap, step -> recordsOf(step));
            var paid = TopicReader.committed(bootstrap, PAID_ORDERS, PARTITIONS)) {
          awaitRecords(paid, input.steps() + FEW_STEPS);
          other.kill();
          awaitRecords(paid, input.steps() + FEW_STEPS);
          Broker coordinator = cluster.node(describe(admin).coordinator().id());
          coordinator.kill();
          other.launch(exactlyOnce(bootstrap));
          awaitStable(admin, 2, STATEFUL_TASKS);
          awaitRecords(paid, input.steps() + FEW_STEPS);
          coordinator.start();
          steps = input.finish();
        }
        assertResults(bootstrap, steps);
        other.stop();
      } finally {
        instances.forEach(StreamsGroupIT::close);
      }
    }
  }

  @Test
  void internalTopicsThatTheClassicProtocolHasCreatedFit() throws Exception {
    onOneNode(
        (bootstrap, admin) -> {
          get(admin.createTopics(List.of(new NewTopic("customers", 5, (short) 1))).all());
          for (String protocol : List.of("classic", "streams")) {
            Map<String, String> settings = settings(bootstrap);
            settings.put("group.protocol", protocol);
            settings.put("topology.optimization", "all");
            KafkaStreams instance = start(settings, StreamsGroupIT::joinByForeignKey);
            try (var producer = KafkaClients.producer(bootstrap, Map.of());
                var joined = TopicReader.committed(bootstrap, PAID_ORDERS, PARTITIONS)) {
              producer.send(new ProducerRecord<>("customers", "of-" + protocol, "name")).get();
              producer.send(new ProducerRecord<>(ORDERS, protocol, "of-" + protocol)).get();
              await(
                  "the order is joined",
                  () -> joined.poll().stream().anyMatch(result -> result.key().equals(protocol)));
            }
            close(instance);
          }
        });
  }

  /** Has a cycle, source topics as changelogs, a fixed number of partitions, and a global table. */
  private static void joinByForeignKey(StreamsBuilder builder) {
    KTable<String, String> customers = builder.table("customers");
    builder.globalTable(PAYMENTS);
    builder
        .<String, String>table(ORDERS)
        .join(customers, (String customerId) -> customerId, (customerId, name) -> name)
        .toStream()
        .repartition(Repartitioned.numberOfPartitions(3))
        .to(PAID_ORDERS);
  }

  @Test
  void instanceThatFailsShutsTheOthersDown() throws Exception {
    onOneNode(
        (bootstrap, admin) -> {
          var failed =
              new AtomicBoolean(); // Only once, so the other instance has no failure of its own.
          for (int i = 0; i < 2; i++) {
            start(
                settings(bootstrap),
                builder ->
                    builder.stream(ORDERS)
                        .foreach(
                            (key, value) ->
                                assertTrue(failed.getAndSet(true), "fails on purpose")));
          }
          await(
              "both run",
              () ->
                  instances.stream().allMatch(each -> each.state() == KafkaStreams.State.RUNNING));
          send(bootstrap, 0, 1);
          Await.until(
              "both have stopped",
              () -> instances.stream().allMatch(each -> each.state() == KafkaStreams.State.ERROR));
        });
  }

  private interface Scenario {
    void run(String bootstrap, Admin admin) throws Exception;
  }

  private void onOneNode(Scenario scenario) throws Exception {
    try (Broker broker = Broker.create(quick(BrokerSettings.named("streams-group")))) {
      broker.start();
      try (Admin admin = KafkaClients.admin(broker.bootstrap())) {
        createTopics(admin, 1);
        scenario.run(broker.bootstrap(), admin);
      } finally {
        instances.forEach(StreamsGroupIT::close);
      }
    }
  }

  private static BrokerSettings quick(BrokerSettings settings) {
    return settings.with("group.streams.initial.rebalance.delay.ms", "300");
  }

  private static Map<String, String> settings(String bootstrap) {
    var settings = new HashMap<String, String>();
    settings.put("bootstrap.servers", bootstrap);
    settings.put("application.id", APPLICATION_ID);
    settings.put("group.protocol", "streams");
    settings.put("state.dir", TestFolders.create("streams-state").toString());
    settings.put(
        "dsl.store.suppliers.class",
        BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class.getName());
    settings.put("statestore.cache.max.bytes", "0"); // Every change of a count is a result.
    settings.put("commit.interval.ms", "100");
    return settings;
  }

  private static Map<String, String> exactlyOnce(String bootstrap) {
    Map<String, String> settings = settings(bootstrap);
    settings.put("processing.guarantee", "exactly_once_v2");
    return settings;
  }

  private KafkaStreams start(Map<String, String> settings) {
    var properties = new Properties();
    properties.putAll(settings);
    KafkaStreams instance = StreamsApplication.create(properties);
    instances.add(instance);
    instance.start();
    return instance;
  }

  private KafkaStreams start(Map<String, String> settings, Consumer<StreamsBuilder> topology) {
    var properties = new Properties();
    properties.putAll(settings);
    KafkaStreams instance = StreamsApplication.create(properties, topology);
    instance.setUncaughtExceptionHandler(
        failure -> StreamThreadExceptionResponse.SHUTDOWN_APPLICATION);
    instances.add(instance);
    instance.start();
    return instance;
  }

  private static void close(KafkaStreams instance) {
    instance.close(
        CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP)
            .withTimeout(LIMIT));
  }

  private static void setStandbys(Admin admin) throws Exception {
    var set =
        new AlterConfigOp(
            new ConfigEntry("streams.num.standby.replicas", "1"), AlterConfigOp.OpType.SET);
    var group = new ConfigResource(ConfigResource.Type.GROUP, APPLICATION_ID);
    get(admin.incrementalAlterConfigs(Map.of(group, List.of(set))).all());
  }

  private static StreamsGroupDescription describe(Admin admin) throws Exception {
    return get(admin.describeStreamsGroups(List.of(APPLICATION_ID)).all()).get(APPLICATION_ID);
  }

  private static int count(
      StreamsGroupDescription group,
      Function<StreamsGroupMemberAssignment, List<StreamsGroupMemberAssignment.TaskIds>> role) {
    return group.members().stream()
        .flatMap(member -> role.apply(member.assignment()).stream())
        .mapToInt(ids -> ids.partitions().size())
        .sum();
  }

  private void awaitStable(Admin admin, int members, int standbys) {
    await(
        members + " members have " + standbys + " standby tasks",
        () -> {
          StreamsGroupDescription group;
          try {
            group = describe(admin);
          } catch (ExecutionException failure) {
            assertInstanceOf(GroupIdNotFoundException.class, failure.getCause());
            return false; // No member has joined yet.
          }
          return group.groupState() == GroupState.STABLE
              && group.members().size() == members
              && count(group, StreamsGroupMemberAssignment::activeTasks) == TASKS
              && count(group, StreamsGroupMemberAssignment::standbyTasks) == standbys;
        });
  }

  private static KeyQueryMetadata whereIsCommon(KafkaStreams instance) {
    return Objects.requireNonNullElse(
        instance.queryMetadataForKey(COUNT_STORE, "common", new StringSerializer()),
        KeyQueryMetadata.NOT_AVAILABLE);
  }

  /** From the active task or the standby; 0 while the instance has neither. */
  private static long countOfCommon(KafkaStreams instance) {
    var query =
        StoreQueryParameters.fromNameAndType(
            COUNT_STORE, QueryableStoreTypes.<String, Long>keyValueStore());
    try {
      return Objects.requireNonNullElse(
          instance.store(query.enableStaleStores()).get("common"), 0L);
    } catch (InvalidStateStoreException rebalancing) {
      return 0;
    }
  }

  private void assertResults(String bootstrap, int steps) {
    Map<String, List<String>> expectedCounts = expectedCounts(steps);
    try (var counts = TopicReader.committed(bootstrap, COUNTS, PARTITIONS);
        var paid = TopicReader.committed(bootstrap, PAID_ORDERS, PARTITIONS)) {
      awaitRecords(counts, expectedCounts.values().stream().mapToInt(List::size).sum());
      awaitRecords(paid, steps);
      assertEquals(expectedCounts, counts.valuesByKey());
      assertEquals(expectedPaidOrders(steps), paid.valuesByKey());
    }
  }

  private void awaitRecords(TopicReader reader, int count) {
    await(count + " results are committed", () -> reader.poll().size() >= count);
  }

  private void await(String what, Callable<Boolean> condition) {
    Await.until(
        () -> what,
        () -> {
          instances.forEach(
              instance -> assertNotEquals(KafkaStreams.State.ERROR, instance.state()));
          return condition.call();
        });
  }

  private static void assertTool(String regex, String bootstrap, String args) {
    List<String> all = List.of(("--bootstrap-server " + bootstrap + " " + args).split(" "));
    var command =
        KafkaTool.command(bootstrap, "org.apache.kafka.tools.streams.StreamsGroupCommand", all);
    try (var tool = ForkedProcess.start(command, Map.of(), null)) {
      var result = tool.await(LIMIT);
      assertEquals(0, result.exitCode(), result::all);
      assertTrue(Pattern.compile(regex).matcher(result.out()).find(), result::all);
    }
  }
}
