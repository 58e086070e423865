package io.gofka.system.reactive;

import static io.gofka.client.Position.earliest;
import static io.gofka.support.Hang.await;
import static io.gofka.system.KafkaClients.fresh;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.gofka.client.Codec;
import io.gofka.client.ConfigResource;
import io.gofka.client.ConsumerBuilder;
import io.gofka.client.ConsumerEvent;
import io.gofka.client.Delivery;
import io.gofka.client.FailurePolicy;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.GroupDetails;
import io.gofka.client.OffsetReset;
import io.gofka.client.RunningConsumer;
import io.gofka.client.Topic;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.gofka.testing.GofkaCluster;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.Cancellable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.LoggerFactory;

/** The reactive client's queues, and their administration. */
@InLongRuns
class ClientQueueIT {
  private static final int LOCK_MS = 4_000;

  @RegisterExtension
  static final BrokerFixture FIXTURE =
      new BrokerFixture(
          BrokerSettings.named("client-queue")
              .with("share.coordinator.state.topic.num.partitions", "1")
              .with("group.share.min.record.lock.duration.ms", "1000")
              .with("group.share.record.lock.duration.ms", Integer.toString(LOCK_MS)));

  private final Topic<String, String> jobs = Topic.ofStrings(fresh("jobs"));
  private final String queue = fresh("workers");
  private final List<String> handled = new CopyOnWriteArrayList<>();
  private Gofka kafka;

  @BeforeEach
  void connect() {
    use(FIXTURE.bootstrap(), 3);
  }

  private void use(String bootstrap, int partitions) {
    kafka = Gofka.connect(bootstrap);
    await(kafka.admin().ensureTopic(jobs.name(), partitions));
    await(
        kafka
            .admin()
            .ensureSettings(
                ConfigResource.group(queue), Map.of("share.auto.offset.reset", "earliest")));
  }

  @AfterEach
  void close() {
    kafka.close();
  }

  private void send(int from, int to) {
    await(
        kafka
            .sendAll(Multi.createFrom().range(from, to).map(i -> jobs.record("k" + i, "v" + i)))
            .collect()
            .asList());
  }

  private void awaitHandled(int records) {
    Await.until("all is handled", () -> Set.copyOf(handled).size() == records);
  }

  private void awaitNoLag() {
    Await.until("all is done", () -> await(kafka.admin().lag(queue)).records() == 0);
  }

  private RunningConsumer startWorker() {
    return kafka
        .consume(jobs)
        .queue(queue)
        .concurrency(4)
        .startBlocking(r -> handled.add(r.value()));
  }

  @Test
  void membersThatComeAndGoHandleEachRecordOnce() {
    send(0, 2_000);
    RunningConsumer first = startWorker();
    Await.until("the first member works", () -> handled.size() > 100);
    RunningConsumer second = startWorker();
    first.close();
    send(2_000, 4_000);
    awaitHandled(4_000);
    second.close();

    assertEquals(4_000, handled.size());
    awaitNoLag();
  }

  @Test
  void recordThatFailsInItsListComesAgainAndThenBecomesADeadLetter() {
    Topic<String, String> dead = Topic.ofStrings(fresh("dead"));
    await(kafka.admin().ensureTopic(dead.name(), 1));
    send(0, 50);
    List<Integer> attempts = new CopyOnWriteArrayList<>();
    kafka
        .consume(Pattern.compile(Pattern.quote(jobs.name())), Codec.string(), Codec.string())
        .queue(queue)
        .batches(10, Duration.ofMillis(20))
        .onFailure(FailurePolicy.deadLetter(dead.name()).retries(2))
        .onEvent(
            event -> {
              if (event instanceof ConsumerEvent.Failed failed) {
                attempts.add(failed.attempt());
              }
            })
        .startBlocking(
            list -> {
              if (list.stream().anyMatch(record -> record.value().equals("v7"))) {
                throw new IllegalStateException("poison");
              }
              list.forEach(record -> handled.add(record.value()));
            });

    assertEquals("v7", await(kafka.read(dead, earliest()).toUni()).value());
    awaitHandled(49);
    awaitNoLag();
    assertEquals(49, handled.size());
    assertEquals(Set.of(1, 2, 3), Set.copyOf(attempts));
  }

  @Test
  void policyWithMoreRetriesThanTheDeliveryLimitWritesItsDeadLetter() {
    Topic<String, String> dead = Topic.ofStrings(fresh("dead"));
    await(kafka.admin().ensureTopic(dead.name(), 1));
    await(
        kafka
            .admin()
            .ensureSettings(
                ConfigResource.group(queue), Map.of("share.delivery.count.limit", "2")));
    send(0, 1);

    kafka
        .consume(jobs)
        .queue(queue)
        .onFailure(FailurePolicy.deadLetter(dead.name()).retries(5)) // Pauses outlast the lock.
        .startBlocking(
            record -> {
              handled.add(record.value());
              throw new IllegalStateException("poison");
            });

    assertEquals("v0", await(kafka.read(dead, earliest()).toUni()).value());
    awaitNoLag();
    assertEquals(6, handled.size());
  }

  @Test
  void handlerThatTakesLongerThanTheLockKeepsItsRecord() {
    send(0, 1);
    List<ConsumerEvent> events = new CopyOnWriteArrayList<>();
    RunningConsumer consumer =
        kafka
            .consume(jobs)
            .queue(queue)
            .concurrency(2)
            .onEvent(events::add)
            .start(
                record ->
                    Uni.createFrom()
                        .item(handled.add(record.value()))
                        .onItem()
                        .delayIt()
                        .by(Duration.ofMillis(2L * LOCK_MS)));
    awaitHandled(1);
    consumer.close();

    assertEquals(List.of("v0"), handled);
    assertEquals(
        List.of(), events.stream().filter(ConsumerEvent.Failed.class::isInstance).toList());
    awaitNoLag();
  }

  @Test
  void deliveryComesAgainAfterReleaseAndAfterItsLockButNotAfterReject() {
    send(0, 1);
    List<Integer> counts = new CopyOnWriteArrayList<>();
    kafka.consume(jobs).queue(queue).stream()
        .subscribe()
        .with(
            delivery -> {
              counts.add(delivery.deliveryCount());
              if (delivery.deliveryCount() == 1) {
                delivery.release();
              } else if (delivery.deliveryCount() == 3) {
                delivery.reject();
              }
            });

    Await.until("it has come three times", () -> counts.size() >= 3);
    awaitNoLag();
    assertEquals(List.of(1, 2, 3), counts);
  }

  @Test
  void queueIsDescribedResetAndDeleted() {
    io.gofka.client.Admin admin = kafka.admin();
    send(0, 30);
    RunningConsumer consumer = startWorker();
    awaitHandled(30);
    GroupDetails group = await(admin.groupDetails(queue));
    assertEquals(GroupDetails.Type.SHARE, group.type());
    assertEquals(3, group.members().get(0).assignment().partitions().size());
    assertTrue(await(admin.groups()).stream().anyMatch(each -> each.name().equals(queue)));
    consumer.close();
    awaitNoLag();

    await(await(admin.planReset(queue, jobs.name(), earliest())).apply());
    assertEquals(30, await(admin.lag(queue)).records());
    handled.clear();
    consumer = startWorker();
    awaitHandled(30);
    consumer.close();

    await(await(admin.planDeleteOffsets(queue, jobs.name())).apply());
    assertEquals(List.of(), await(admin.lag(queue)).partitions());
    await(await(admin.planDeleteGroup(queue)).apply());
    assertThrows(GofkaException.Refused.class, () -> await(admin.group(queue)));
  }

  @Test
  void resetToTheStartOffsetRepeatsTheRecordsThatAreDoneAfterIt() {
    IntStream.range(0, 5).forEach(i -> await(kafka.send(jobs.record("v" + i).partition(0))));
    Cancellable subscription =
        kafka.consume(jobs).queue(queue).stream()
            .filter(delivery -> delivery.item().offset() > 0)
            .invoke(Delivery::ack)
            .subscribe()
            .with(delivery -> handled.add(delivery.item().value()));
    awaitHandled(4);
    subscription.cancel();
    Await.until("it has left", () -> await(kafka.admin().group(queue)).members().isEmpty());
    assertEquals(1, await(kafka.admin().lag(queue)).records());

    OffsetReset reset = await(kafka.admin().planReset(queue, jobs.name(), earliest()));
    await(reset.apply());

    assertTrue(reset.toString().contains("4 records"), reset::toString);
    assertEquals(5, await(kafka.admin().lag(queue)).records());
  }

  @Test
  void nameOfAnotherTypeOfGroupIsRefusedWithTheRemedy() {
    send(0, 1);
    String group = fresh("billing");
    kafka.consume(jobs).group(group, earliest()).startBlocking(record -> handled.add("group"));
    startWorker();
    awaitHandled(2);

    assertStopsWithOneLine(
        kafka.consume(jobs).queue(group),
        "queue " + group + ": it is a consumer group; join it as a consumer group");
    assertStopsWithOneLine(
        kafka.consume(jobs).group(queue, earliest()),
        "group " + queue + ": it is a share group; join it as a queue");
  }

  private void assertStopsWithOneLine(ConsumerBuilder<?> wrong, String start) {
    List<ILoggingEvent> lines =
        logOf(
            () -> {
              RunningConsumer consumer = wrong.startBlocking(record -> {});
              String message =
                  assertThrows(GofkaException.Refused.class, () -> await(consumer.closed()))
                      .getMessage();
              assertTrue(message.startsWith(start) && message.contains("use another"), message);
            });
    lines.removeIf(line -> line.getFormattedMessage().contains("This member has got"));
    assertEquals(1, lines.size(), lines::toString);
    assertTrue(lines.get(0).getFormattedMessage().startsWith(start), lines::toString);
    assertNull(lines.get(0).getThrowableProxy());
  }

  @Test
  void logCallsAQueueAQueueInEachLine() {
    send(0, 1);

    List<ILoggingEvent> log =
        logOf(
            () -> {
              RunningConsumer consumer =
                  kafka
                      .consume(jobs)
                      .queue(queue)
                      .onFailure(FailurePolicy.stop().retries(0))
                      .startBlocking(
                          record -> {
                            throw new IllegalStateException("poison");
                          });
              assertThrows(IllegalStateException.class, () -> await(consumer.closed()));
            });

    List<String> lines =
        log.stream()
            .map(ILoggingEvent::getFormattedMessage)
            .filter(line -> line.contains(queue))
            .toList();
    assertTrue(lines.size() >= 4, "assigned, failed, stopped and revoked: " + lines);
    lines.forEach(line -> assertTrue(line.startsWith("queue " + queue + ": "), line));
  }

  /** What the client logs meanwhile, from the level INFO on. */
  private static List<ILoggingEvent> logOf(Runnable action) {
    Logger logger = (Logger) LoggerFactory.getLogger("io.gofka.client");
    Level before = logger.getLevel();
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.list = new CopyOnWriteArrayList<>();
    log.start();
    logger.setLevel(Level.INFO);
    logger.addAppender(log);
    try {
      action.run();
    } finally {
      logger.detachAppender(log);
      logger.setLevel(before);
    }
    return log.list;
  }

  @Test
  void consumerGoesOnWhenItsBrokerIsBack() throws Exception {
    send(0, 100);
    startWorker();
    awaitHandled(100);

    FIXTURE.broker().kill();
    FIXTURE.broker().start();
    send(100, 200);

    awaitHandled(200);
    awaitNoLag();
  }

  @Test
  void consumerFollowsItsPartitionsToTheirNextLeaders() {
    kafka.close();
    try (var cluster = GofkaCluster.builder().nodes(3).start()) {
      use(cluster.bootstrap(), 6);
      send(0, 3_000);
      startWorker();
      Await.until("the member works", () -> handled.size() > 200);

      cluster.kill(cluster.leader(jobs.name(), 0));
      send(3_000, 4_000);

      awaitHandled(4_000);
      kafka.close();
    }
  }
}
