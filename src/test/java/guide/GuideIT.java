package guide;

import static io.gofka.client.Position.earliest;
import static io.gofka.client.Position.latest;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import guide.Shop.InvalidOrder;
import guide.Shop.Order;
import guide.Shop.OrderTable;
import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.KafkaRecord;
import io.gofka.client.Topic;
import io.gofka.client.TopicPartition;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.WatchedVertx;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Deployable;
import io.vertx.core.Vertx;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the examples of docs/client.md against a broker. */
class GuideIT {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  @RegisterExtension
  static final BrokerFixture FIXTURE = new BrokerFixture(BrokerSettings.named("guide"));

  @RegisterExtension static final WatchedVertx WATCHED = new WatchedVertx();

  private Gofka kafka;

  /** Orders as they were saved, whatever example has saved them. */
  private final Set<Order> saved = ConcurrentHashMap.newKeySet();

  private final OrderTable table =
      new OrderTable() {
        @Override
        public void save(Order order) {
          saved.add(order);
        }

        @Override
        public void saveAll(List<Order> orders) {
          saved.addAll(orders);
        }
      };

  @BeforeEach
  void begin() {
    kafka = Gofka.builder(FIXTURE.bootstrap()).vertx(WATCHED.vertx()).connect();
    for (String topic : List.of("orders", "orders-eu", "orders.dead", "visits")) {
      kafka.admin().ensureTopic(topic, 3).await().atMost(LIMIT);
    }
  }

  /** Each test has the topics and groups for itself. */
  @AfterEach
  void end() throws Exception {
    kafka.close();
    try (var admin = Admin.create(Map.of("bootstrap.servers", FIXTURE.bootstrap()))) {
      admin.deleteTopics(admin.listTopics().names().get()).all().get(30, TimeUnit.SECONDS);
      Set<String> groups =
          admin.listGroups().all().get().stream()
              .map(GroupListing::groupId)
              .collect(Collectors.toSet());
      Await.until(
          "the groups are deleted",
          LIMIT,
          () -> {
            for (var group : admin.describeConsumerGroups(groups).all().get().values()) {
              if (!group.members().isEmpty()) { // Static members stay when they are closed.
                admin
                    .removeMembersFromConsumerGroup(
                        group.groupId(), new RemoveMembersFromConsumerGroupOptions())
                    .all()
                    .get();
              }
            }
            admin.deleteConsumerGroups(groups).all().get();
            return true;
          });
    }
  }

  private static Order order(int number) {
    return new Order("o-" + number, "ann", 100L * number);
  }

  private Set<Order> send(int count) {
    Set<Order> sent = new HashSet<>();
    for (int i = 1; i <= count; i++) {
      sent.add(order(i));
    }
    kafka
        .sendAll(Multi.createFrom().iterable(sent).map(each -> Shop.ORDERS.record(each.id(), each)))
        .collect()
        .asList()
        .await()
        .atMost(LIMIT);
    return sent;
  }

  private List<Order> stored(Topic<String, Order> topic) {
    return kafka.read(topic, earliest(), latest()).collect().asList().await().atMost(LIMIT).stream()
        .map(KafkaRecord::value)
        .toList();
  }

  @Test
  void queueChargesEachOrderOnceAndGivesUpTheInvalidOne() {
    Set<Order> valid = send(5);
    valid.remove(order(3));
    List<Order> charged = new CopyOnWriteArrayList<>();

    try (Gofka worker = Gofka.connect(FIXTURE.bootstrap())) {
      Queues.charge(
          worker,
          order ->
              valid.contains(order)
                  ? Uni.createFrom().item(charged.add(order)).replaceWithVoid()
                  : Uni.createFrom().failure(new Shop.InvalidOrder()));
      Await.until(
          "each order is charged or a dead letter",
          LIMIT,
          () ->
              charged.size() == 4
                  && kafka
                      .admin()
                      .offsets("orders.dead", latest())
                      .await()
                      .atMost(LIMIT)
                      .containsValue(1L));
    }

    assertEquals(valid, Set.copyOf(charged));
    assertEquals(0, kafka.admin().lag("charging").await().atMost(LIMIT).records());
    kafka.admin().planDeleteGroup("charging").chain(plan -> plan.apply()).await().atMost(LIMIT);
  }

  @Test
  void helloPrintsWhatTheTopicHolds() throws Exception {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    PrintStream before = System.out;
    System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
    try {
      Method main = onThisBroker("guide.Hello").getMethod("main", String[].class);
      main.setAccessible(true);
      main.invoke(null, (Object) new String[0]);
    } finally {
      System.setOut(before);
    }
    assertTrue(
        printed.toString(StandardCharsets.UTF_8).contains("greetings-0@0 ann: hello\n"),
        printed.toString(StandardCharsets.UTF_8));
  }

  @Test
  void transactionStoresAnOrderWithItsBill() {
    kafka.admin().ensureTopic("bills", 3).await().atMost(LIMIT);

    Transactions.sell(kafka, order(1)).await().atMost(LIMIT);

    assertEquals(
        order(1), kafka.read(Shop.ORDERS, earliest()).toUni().await().atMost(LIMIT).value());
    assertEquals("o-1", kafka.read(Shop.BILLS, earliest()).toUni().await().atMost(LIMIT).key());
  }

  @Test
  void transactionalConsumerWritesOneBillForEachOrder() {
    kafka.admin().ensureTopic("bills", 3).await().atMost(LIMIT);
    Set<Order> sent = send(10);

    Transactions.startBilling(kafka);

    List<KafkaRecord<String, Shop.Bill>> bills =
        kafka
            .read(Shop.BILLS, earliest())
            .select()
            .first(10)
            .collect()
            .asList()
            .await()
            .atMost(LIMIT);
    assertEquals(
        sent.stream().map(Order::id).sorted().toList(),
        bills.stream().map(KafkaRecord::key).sorted().toList());
  }

  @Test
  void sendingStoresEveryRecord() {
    Multi<Order> orders = Multi.createFrom().range(2, 102).map(GuideIT::order);
    List<Uni<?>> unis =
        Sending.send(kafka, order(1), orders, (refused, why) -> Uni.createFrom().failure(why));

    unis.get(0).await().atMost(LIMIT);
    assertEquals(100L, unis.get(1).await().atMost(LIMIT));
    unis.get(2).await().atMost(LIMIT);
    assertEquals(201, Sending.httpStatus(kafka, order(1)).await().atMost(LIMIT));

    assertEquals(202, stored(Shop.ORDERS).size());
    Await.until(
        "the visits are stored",
        LIMIT,
        () ->
            kafka
                    .read(Shop.VISITS, earliest(), latest())
                    .collect()
                    .asList()
                    .await()
                    .atMost(LIMIT)
                    .size()
                == 2);
  }

  @Test
  void orderThatIsTooLargeIsRefused() {
    Order huge = new Order("o-1", "x".repeat(2_000_000), 1);
    assertEquals(422, Sending.httpStatus(kafka, huge).await().atMost(LIMIT));
  }

  @Test
  void everyKindOfHandlerGetsEveryOrder() {
    Set<Order> sent = send(50);
    Consuming.blocking(kafka, table);
    awaitSaved(sent);

    Set<Order> charged = ConcurrentHashMap.newKeySet();
    Consuming.concurrent(
        kafka,
        order -> {
          charged.add(order);
          return Uni.createFrom().voidItem();
        });
    Await.until("every order is charged", LIMIT, () -> charged.equals(sent));
  }

  @Test
  void batchesHoldEveryOrder() {
    Set<Order> sent = send(50);
    Consuming.batches(kafka, table);
    awaitSaved(sent);
  }

  @Test
  void patternFindsTopicsOfThatName() {
    Order european = order(7);
    kafka
        .send(
            Topic.of("orders-eu", Codec.string(), Codec.json(Order.class))
                .record(european.id(), european))
        .await()
        .atMost(LIMIT);
    send(3);
    Consuming.pattern(kafka, table);
    awaitSaved(Set.of(european));
  }

  @Test
  void listHasTopicsWithTheirOwnCodecsAndOnePartitionIsReadAgain() {
    kafka.admin().ensureTopic("bills", 1).await().atMost(LIMIT);
    var bill = new Shop.Bill("o-1", 100);
    kafka.send(Shop.BILLS.record("o-1", bill)).await().atMost(LIMIT);
    Set<Order> sent = send(20);
    List<Shop.Bill> bills = new CopyOnWriteArrayList<>();
    var consumer = Consuming.several(kafka, table, bills);
    awaitSaved(sent);
    Await.until("the bill is there", LIMIT, () -> bills.equals(List.of(bill)));

    saved.clear();
    Consuming.replay(consumer);

    var first = kafka.read(Shop.ORDERS, 0, earliest(), latest()).map(KafkaRecord::value);
    awaitSaved(Set.copyOf(first.collect().asList().await().atMost(LIMIT)));
    assertEquals(List.of(bill), bills);
  }

  private void awaitSaved(Set<Order> sent) {
    Await.until(() -> saved + " contains " + sent, LIMIT, () -> saved.equals(sent));
  }

  @Test
  void deadLettersCanBeSentBack() {
    Set<Order> sent = send(3);
    AtomicInteger tries = new AtomicInteger();
    Consuming.deadLetters(
        kafka,
        order -> {
          if (order.equals(order(1))) {
            return Uni.createFrom().failure(new InvalidOrder());
          }
          if (order.equals(order(2))) {
            tries.incrementAndGet();
            return Uni.createFrom().failure(new IllegalStateException("timeout of the bank"));
          }
          return Uni.createFrom().voidItem();
        });
    Topic<String, Order> dead = Topic.of("orders.dead", Codec.string(), Codec.json(Order.class));
    Await.until("both are dead letters", LIMIT, () -> stored(dead).size() == 2);
    assertEquals(Set.of(order(1), order(2)), new HashSet<>(stored(dead)));
    assertEquals(6, tries.get());

    assertEquals(1, Consuming.sendBack(kafka).await().atMost(LIMIT));
    List<Order> all = stored(Shop.ORDERS);
    assertEquals(sent.size() + 1, all.size());
    assertEquals(2, Collections.frequency(all, order(2)));
  }

  @Test
  void eventsTellOfPartitionsThatGoAway() {
    Set<Order> sent = send(5);
    Set<Order> updated = ConcurrentHashMap.newKeySet();
    Set<TopicPartition> forgotten = ConcurrentHashMap.newKeySet();
    Consuming.events(
        kafka,
        new Shop.Prices() {
          @Override
          public Uni<Void> update(int partition, Order order) {
            updated.add(order);
            return Uni.createFrom().voidItem();
          }

          @Override
          public void forget(Set<TopicPartition> partitions) {
            forgotten.addAll(partitions);
          }
        },
        text -> {});
    Await.until("every price is updated", LIMIT, () -> updated.equals(sent));
    kafka.close();
    assertEquals(3, forgotten.size());
  }

  @Test
  void deliveriesAreAcknowledgedByHand() {
    send(1);
    List<Order> big = Collections.synchronizedList(new ArrayList<>());
    var running = Consuming.byHand(kafka).subscribe().with(big::add, Throwable::printStackTrace);
    Order expensive = new Order("o-9", "ann", 1_000_000);
    Await.until(
        "an order that is sent after the group has begun arrives",
        LIMIT,
        () -> {
          kafka.send(Shop.ORDERS.record(expensive.id(), expensive)).await().atMost(LIMIT);
          return big.contains(expensive);
        });
    running.cancel();
  }

  @Test
  void readingTakesRanges() {
    Set<Order> sent = send(20);
    var reads = Reading.read(kafka);
    Set<Order> recent =
        reads.get(0).collect().asList().await().atMost(LIMIT).stream()
            .map(KafkaRecord::value)
            .collect(Collectors.toSet());
    assertEquals(sent, recent);
  }

  @Test
  void administrationResetsAStoppedGroup() {
    Set<Order> sent = send(20);
    try (Gofka other = Gofka.connect(FIXTURE.bootstrap())) {
      Consuming.concurrent(
          other,
          order -> {
            saved.add(order);
            return Uni.createFrom().voidItem();
          });
      awaitSaved(sent);
    }
    assertEquals(0, kafka.admin().lag("billing").await().atMost(LIMIT).records());

    Administering.administer(kafka, text -> {});

    assertEquals(20, kafka.admin().lag("billing").await().atMost(LIMIT).records());
  }

  @Test
  void settingsOfTheExampleAreAccepted() throws Exception {
    Vertx vertx = Vertx.vertx();
    try (Gofka configured = Configuring.connect(vertx, SSLContext.getDefault(), "secret")) {
      assertTrue(configured.admin() != null);
    } finally {
      vertx.close().await();
    }
  }

  @Test
  void verticleTakesOrdersFromTheTopic() throws Exception {
    Vertx vertx = Vertx.vertx();
    try {
      Set<Object> bills = ConcurrentHashMap.newKeySet();
      vertx
          .eventBus()
          .consumer(
              "bill",
              message -> {
                bills.add(message.body());
                message.reply(null);
              });
      var constructor = onThisBroker("guide.BillingVerticle").getDeclaredConstructor();
      constructor.setAccessible(true);
      String id = vertx.deployVerticle((Deployable) constructor.newInstance()).await();
      send(2);
      Await.until("both are billed", LIMIT, () -> bills.equals(Set.of("o-1", "o-2")));
      vertx.undeploy(id).await();
    } finally {
      vertx.close().await();
    }
  }

  @Test
  void serviceRunsUntilItsClientIsClosed() throws Exception {
    send(2);
    Class<?> consuming = onThisBroker("guide.Consuming");
    Class<?> tableType = consuming.getClassLoader().loadClass("guide.Shop$OrderTable");
    AtomicInteger calls = new AtomicInteger();
    Object counting =
        Proxy.newProxyInstance(
            consuming.getClassLoader(),
            new Class<?>[] {tableType},
            (proxy, method, arguments) -> {
              calls.incrementAndGet();
              return null;
            });
    Method service = consuming.getDeclaredMethod("service", tableType);
    service.setAccessible(true);
    Thread program =
        new Thread(
            () -> {
              try {
                service.invoke(null, counting);
              } catch (ReflectiveOperationException interrupted) {
                Thread.currentThread().interrupt();
              }
            });
    program.start();
    Await.until("both orders are saved", LIMIT, () -> calls.get() == 2);
    program.interrupt();
    program.join(TimeUnit.SECONDS.toMillis(60));
    assertTrue(!program.isAlive());
  }

  /** The examples connect to localhost:9092; this broker has another port. */
  private static Class<?> onThisBroker(String name) throws ClassNotFoundException {
    String port = FIXTURE.bootstrap().replaceAll(".*:", "");
    return new ChangedConstants("guide.", Map.of("localhost:9092", "localhost:" + port))
        .loadClass(name);
  }
}
