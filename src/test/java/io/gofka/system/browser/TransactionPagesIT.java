package io.gofka.system.browser;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.client.Topic;
import io.gofka.support.InLongRuns;
import io.gofka.system.OrphanedTransaction;
import io.gofka.system.browser.Browser.Kind;
import io.gofka.system.process.BrokerFixture;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The page Transactions, and transactions in the list of messages. */
@InLongRuns
class TransactionPagesIT {

  @RegisterExtension
  static final BrokerFixture NODE =
      new BrokerFixture(OrphanedTransaction.brokerNamed("transaction-pages"));

  @RegisterExtension static final Browser BROWSER = new Browser();

  private static Gofka kafka;
  private static String page;

  @BeforeAll
  static void connect() {
    page = Browser.pageOf(NODE.broker());
    kafka = Gofka.connect(NODE.bootstrap());
  }

  @AfterAll
  static void close() {
    kafka.close();
  }

  private static KafkaProducer<String, String> producer(String id) {
    var producer =
        new KafkaProducer<>(
            Map.<String, Object>of(
                "bootstrap.servers",
                NODE.bootstrap(),
                "transactional.id",
                id,
                "transaction.timeout.ms",
                900_000),
            new StringSerializer(),
            new StringSerializer());
    producer.initTransactions();
    return producer;
  }

  private static void write(KafkaProducer<String, String> producer, String topic, String value)
      throws Exception {
    producer.beginTransaction();
    producer.send(new ProducerRecord<>(topic, 0, "key", value)).get();
  }

  private static Object fetch(String path) {
    return BROWSER.run("return fetch(arguments[0]).then(answer => answer.text())", path);
  }

  @Test
  void orphanedTransactionIsMentionedOnNowAndEndedWithOneClick() throws Exception {
    kafka.admin().ensureTopic("payments", 1).await().atMost(LIMIT);
    OrphanedTransaction.open(NODE.bootstrap(), "payments", 900_001);
    kafka.send(Topic.ofStrings("payments").record("key", "behind")).await().atMost(LIMIT);
    BROWSER.open(page + "/");
    BROWSER.see("Producer 900001 has left a transaction open in payments-0");
    assertTrue(fetch("/metrics").toString().contains("gofka_last_stable_offset_lag_offsets 2\n"));
    BROWSER.press("g", "r");
    BROWSER.see("It holds back 2");
    BROWSER.click(Kind.BUTTON, "Abort transaction of producer 900001");
    BROWSER.seeNot("orphaned");
    assertTrue(
        kafka.admin().transactions().await().atMost(LIMIT).stream()
            .noneMatch(open -> open.producerId() == 900_001));
  }

  @Test
  void workingTransactionIsLeftAloneByThePageAndEndedByTheApi() throws Exception {
    kafka.admin().ensureTopic("stock", 1).await().atMost(LIMIT);
    try (var producer = producer("import/7")) {
      write(producer, "stock", "open");
      BROWSER.open(page + "/transactions?id=import%2F7");
      BROWSER.see("Abort transaction of import/7");
      BROWSER.see("stock-0");
      Object status =
          BROWSER.run(
              "return fetch('/api/v1/transactions/end', {method: 'POST', body: arguments[0],"
                  + " headers: {'Content-Type': 'application/json'}}).then(it => it.status)",
              "{\"id\": \"import/7\"}");
      assertEquals(200L, status);
      BROWSER.see("It has no open transaction");
      BROWSER.see("fenced");
    }
  }

  @Test
  void messagesShowMarkersAndWhatBecameOfARecord() throws Exception {
    kafka.admin().ensureTopic("orders", 1).await().atMost(LIMIT);
    try (var producer = producer("shop")) {
      write(producer, "orders", "first");
      producer.commitTransaction();
      write(producer, "orders", "dropped");
      producer.abortTransaction();
      write(producer, "orders", "last");
      producer.commitTransaction();
      write(producer, "orders", "open");
      BROWSER.open(page + "/topics/orders/messages?at=0-0");
      BROWSER.see("committed at offset 1");
      BROWSER.see("abort marker of producer");
      BROWSER.run("document.querySelector('[data-id=\"0-3\"]').click()");
      BROWSER.see("Consumers of committed records skip");
      BROWSER.open(page + "/topics/orders/messages?at=0-2");
      BROWSER.see("was aborted at offset 3");
      BROWSER.open(page + "/topics/orders/messages?at=0-6");
      BROWSER.see("is still open");
      producer.abortTransaction();
    }
  }
}
