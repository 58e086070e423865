package io.gofka.system.browser;

import static io.gofka.client.Position.earliest;
import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Gofka;
import io.gofka.client.RunningConsumer;
import io.gofka.client.Topic;
import io.gofka.support.InLongRuns;
import io.gofka.system.FailingConsumer;
import io.gofka.system.KafkaClients;
import io.gofka.system.ShareQueue;
import io.gofka.system.browser.Browser.Kind;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** The pages Groups and Flow, with groups that have read everything and stopped. */
@TestMethodOrder(OrderAnnotation.class)
@InLongRuns
class GroupPagesIT {
  private static final Topic<String, String> ORDERS = Topic.ofStrings("orders");
  private static final Topic<String, String> MAIL = Topic.ofStrings("mail");
  private static final int RECORDS = 20;

  @RegisterExtension
  static final BrokerFixture NODE = new BrokerFixture(BrokerSettings.named("group-pages"));

  @RegisterExtension static final Browser BROWSER = new Browser();

  private static Gofka kafka;
  private static String page;
  private static int sent;

  @BeforeAll
  static void aGroupReadsEverythingAndStops() {
    page = Browser.pageOf(NODE.broker());
    kafka = Gofka.connect(NODE.bootstrap());
    kafka.admin().ensureTopic("orders", 2).await().atMost(LIMIT);
    for (int i = 0; i < RECORDS; i++) {
      send();
    }
    RunningConsumer billing = read(ORDERS, "billing");
    awaitLag("billing", 0);
    billing.close();
    kafka.admin().ensureTopic(MAIL.name(), 1).await().atMost(LIMIT);
    kafka.send(MAIL.record("ann", "read")).await().atMost(LIMIT);
    RunningConsumer mailer = read(MAIL, "mailer");
    awaitLag("mailer", 0);
    mailer.close();
  }

  private static void send() {
    kafka.send(ORDERS.record("customer-" + sent, "an order")).await().atMost(LIMIT);
    sent++;
  }

  private static RunningConsumer read(Topic<String, String> topic, String group) {
    return kafka
        .consume(topic)
        .group(group, earliest())
        .start(record -> Uni.createFrom().voidItem());
  }

  private static long lag(String group) {
    return kafka.admin().lag(group).await().atMost(LIMIT).records();
  }

  private static void awaitLag(String group, long records) {
    Await.until(
        group + " is " + records + " records behind",
        () ->
            kafka.admin().groups().await().atMost(LIMIT).stream()
                    .anyMatch(known -> known.name().equals(group))
                && !kafka.admin().lag(group).await().atMost(LIMIT).partitions().isEmpty()
                && lag(group) == records);
  }

  @AfterAll
  static void close() {
    kafka.close();
  }

  @Test
  void aStoppedGroupIsMovedAfterAPreview() {
    BROWSER.open(page + "/groups/billing#reset?group=billing");
    BROWSER.see("Reset the offsets of a group");
    BROWSER.run("document.querySelector('dialog [value=start]').click()");
    BROWSER.see("billing would read up to " + RECORDS + " records again.");
    BROWSER.run("document.querySelector('dialog .btn.main').click()");
    BROWSER.see("The offsets of billing are reset.");
    assertEquals(sent, lag("billing"));
    BROWSER.see("behind and has no members.");
  }

  @Test
  void queueShowsItsSettingsAndTheKeyThatStopsAPartition() throws Exception {
    try (var queue = new ShareQueue(NODE.bootstrap()).create(Map.of());
        var producer = KafkaClients.producer(NODE.bootstrap(), Map.of("linger.ms", "100"))) {
      queue.set("gofka.share.key.order", "true").set("share.record.lock.duration.ms", "60000");
      for (int i = 0; i < 31_000; i++) {
        var _ = producer.send(new ProducerRecord<>(queue.name, "customer-7", "a job"));
      }
      producer.flush();
      queue.set("gofka.share.retry.backoff.ms", "900000");
      var member = queue.member(ShareQueue.EXPLICIT);
      ShareQueue.acknowledge(member, ShareQueue.next(member), record -> AcknowledgeType.RELEASE);

      BROWSER.open(page + "/groups/" + queue.name);
      BROWSER.see("15 minutes, doubling up to 15 minutes");
      Await.until(
          "the page names the key",
          () ->
              member.poll(ShareQueue.POLL).isEmpty()
                  && BROWSER.text().contains("Offset 0 with the key “customer-7” holds back"));
    }
  }

  @Test
  void whatWouldBeLostIsShownFirst() {
    BROWSER.open(page + "/groups/mailer");
    BROWSER.see("mailer would");
    BROWSER.click(Kind.BUTTON, "Delete mailer");
    BROWSER.see("gofka groups reset --topic=mail --to 0=1 mailer");

    BROWSER.open(page + "/topics/mail");
    BROWSER.type("Retention time", "1 ms");
    BROWSER.press(Keys.TAB);
    BROWSER.see(
        "retention.ms becomes 1 millisecond, which deletes the records at up to 1 of 1 offset.");
    BROWSER.type("Retention time", "3 days");
    BROWSER.press(Keys.TAB);
    BROWSER.see("retention.ms becomes 3 days, which deletes no record now.");
    BROWSER.click(Kind.BUTTON, "Change 1 setting");
    BROWSER.see("mail has 1 new setting.");
  }

  @Test
  void aGroupWithMembersTellsWhatToDoFirst() {
    RunningConsumer audit = read(ORDERS, "audit");
    awaitLag("audit", 0);
    BROWSER.open(page + "/groups/audit");
    BROWSER.see("1 member");
    BROWSER.see("Stop its member first");
    BROWSER.see("Remove …");
    BROWSER.click(Kind.BUTTON, "Delete audit");
    BROWSER.see("audit can’t be deleted now.");
    audit.close();
  }

  @Test
  void aStuckPartitionLeadsToItsRecordWhichIsSkipped() {
    kafka.admin().ensureTopic("parcels", 2).await().atMost(LIMIT);
    try (var producer = KafkaClients.producer(NODE.bootstrap(), Map.of())) {
      List.of("before", "poison", "after")
          .forEach(value -> producer.send(new ProducerRecord<>("parcels", 1, null, value)));
    }
    try (var consumer = new FailingConsumer(NODE.bootstrap(), "courier", "parcels")) {
      BROWSER.open(page + "/groups/courier");
      BROWSER.see("courier is stuck at offset 1 of parcels-1.");
      BROWSER.click(Kind.LINK, "Show the record");
      BROWSER.see("poison");
      BROWSER.open(page + "/groups/courier");
      BROWSER.click(Kind.LINK, "Skip the record");
      BROWSER.see("courier has 1 member.");
      assertEquals(List.of("before"), consumer.processed());
    }
    BROWSER.see("courier skips the record at offset 1 of parcels-1");
    BROWSER.click(Kind.BUTTON, "Skip offset 1");
    BROWSER.seeNot("Let courier skip a record");
    try (var consumer = new FailingConsumer(NODE.bootstrap(), "courier", "parcels")) {
      Await.until("the consumer goes on", () -> !consumer.processed().isEmpty());
      assertEquals(List.of("after"), consumer.processed());
    }
    // Otherwise, it could be the headline as a group that has lost its members.
    kafka.admin().planDeleteGroup("courier").chain(plan -> plan.apply()).await().atMost(LIMIT);
  }

  /** The last one, because the group has ten seconds to come back. */
  @Test
  @Order(Integer.MAX_VALUE)
  void aGroupThatHasLostItsMembersIsTheHeadlineUntilOneIsBack() {
    kafka.send(MAIL.record("ann", "unread")).await().atMost(LIMIT);
    BROWSER.open(page + "/groups/mailer");
    BROWSER.click(Kind.BUTTON, "Table of offsets");
    BROWSER.see("Committed");
    String cells = "return [...document.querySelectorAll('.offsets td')].map(td => td.innerText)";
    Await.until(
        () -> "the table has the new record: " + BROWSER.run(cells),
        () -> List.of("mail", "0", "1", "2", "1", "nobody").equals(BROWSER.run(cells)));
    BROWSER.open(page + "/");
    BROWSER.see("1 record waits.");
    Await.until(
        "there is an event",
        () ->
            BROWSER
                .run("return document.querySelector('#events')?.textContent ?? ''")
                .toString()
                .contains("mailer has lost its members"));
    RunningConsumer mailer = read(MAIL, "mailer");
    BROWSER.see("mailer has members again.");
    BROWSER.seeNot("1 record waits.");
    mailer.close();
  }

  @Test
  void ofManyGroupsTheOneThatIsClickedIsInView() {
    for (int i = 0; i < 30; i++) {
      kafka
          .admin()
          .planReset("many-" + i, "orders", earliest())
          .chain(plan -> plan.apply())
          .await()
          .atMost(LIMIT);
    }
    BROWSER.open(page + "/groups?q=many&sort=name");
    BROWSER.click(Kind.LINK, "many-9");
    BROWSER.see("many-9, partition by partition");
    assertEquals(
        true,
        BROWSER.run(
            "const { top } = document.querySelector('#details').getBoundingClientRect(); return top > 0 && top < 400"));
    BROWSER.click(Kind.LINK, "Back to the list of 30");
    BROWSER.see("many-29");
  }

  @Test
  void flowShowsTheWayOfRecordsAsPictureAndAsTable() {
    BROWSER.open(page + "/flow?topic=orders");
    BROWSER.see("Broker 1");
    BROWSER.see("billing");
    BROWSER.press("t");
    BROWSER.see("High watermark");
    assertEquals(
        "orders-1", BROWSER.run("return document.querySelectorAll('td.named')[1].textContent"));
    assertEquals(page + "/flow?topic=orders&table=1", BROWSER.url());
    BROWSER.reload();
    BROWSER.see("★ broker 1");
    Await.until(
        "a record is followed",
        () -> {
          send();
          return BROWSER.text().contains("by broker 1, the leader");
        });
  }
}
