package io.gofka.system.browser;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.system.browser.Browser.Kind;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A topic and its records, from creating to deleting it, as somebody does it on the pages. */
class TopicPagesIT {
  @RegisterExtension
  static final BrokerFixture NODE = new BrokerFixture(BrokerSettings.named("topic-pages"));

  @RegisterExtension static final Browser BROWSER = new Browser();

  @Test
  void topicIsCreatedFilledSearchedAndDeleted() {
    BROWSER.open(Browser.pageOf(NODE.broker()) + "/topics");
    BROWSER.see("No topic yet.");
    BROWSER.click(Kind.BUTTON, "Create topic");
    BROWSER.type("Name", "invoices");
    BROWSER.type("Partitions", "3");
    BROWSER.click(Kind.BUTTON, "Create invoices");
    BROWSER.see("Send a first record.");

    BROWSER.click(Kind.BUTTON, "Send message");
    BROWSER.type("Key", "customer-4711");
    BROWSER.type("Value", "{\"id\": 9007199254740993, \"city\": \"Gdańsk\"}");
    BROWSER.click(Kind.BUTTON, "Send to invoices");
    BROWSER.click(Kind.LINK, "invoices-");
    BROWSER.see("9007199254740993");
    assertTrue(BROWSER.url().contains("/topics/invoices/messages?p="), BROWSER.url());

    BROWSER.reload();
    BROWSER.see("customer-4711");
    BROWSER.see("9007199254740993");

    BROWSER.open(Browser.pageOf(NODE.broker()) + "/topics/invoices/messages");
    BROWSER.type("Text in key, value or headers", "gdańsk");
    BROWSER.click(Kind.BUTTON, "Search");
    BROWSER.see("1 record found");
    BROWSER.type("Text in key, value or headers", "Porto");
    BROWSER.click(Kind.BUTTON, "Search");
    BROWSER.see("No record contains “Porto”.");
    recordIsEditedSentAgainAndFoundByAField();
    recordsOfAnOpenTransactionAreOffered();

    BROWSER.click(Kind.LINK, "Overview");
    BROWSER.click(Kind.BUTTON, "Delete invoices");
    BROWSER.type("Type its name", "invoice");
    BROWSER.click(Kind.BUTTON, "Delete invoices");
    BROWSER.see("invoices was not deleted.");
    BROWSER.see("You typed “invoice”.");
    BROWSER.type("Type its name", "invoices");
    BROWSER.click(Kind.BUTTON, "Delete invoices");
    BROWSER.see("No topic yet.");
  }

  private static void recordIsEditedSentAgainAndFoundByAField() {
    BROWSER.click(Kind.BUTTON, "Show all records");
    BROWSER.click(Kind.BUTTON, "Send again");
    BROWSER.see("Nothing is edited.");
    BROWSER.type("Value", "{\"city\": \"Москва\"}");
    BROWSER.see("You have edited the value.");
    BROWSER.click(Kind.BUTTON, "Send it");
    BROWSER.see("Written after");
    BROWSER.click(Kind.BUTTON, "Close");
    BROWSER.type("Filter", "value.city contains москва and key = customer-4711");
    BROWSER.type("Columns", "value.city");
    BROWSER.click(Kind.BUTTON, "Search");
    BROWSER.see("1 record found");
    assertTrue(BROWSER.url().contains("columns=value.city"), BROWSER.url());
  }

  private static void recordsOfAnOpenTransactionAreOffered() {
    try (var producer =
        new KafkaProducer<>(
            Map.<String, Object>of(
                "bootstrap.servers", NODE.bootstrap(), "transactional.id", "import-7"),
            new StringSerializer(),
            new StringSerializer())) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("invoices", 0, "late", "not committed yet"));
      producer.flush();
      BROWSER.open(Browser.pageOf(NODE.broker()) + "/topics/invoices/messages?key=late");
      BROWSER.see("An open transaction holds back 1 record.");
      BROWSER.see("import-7");
      BROWSER.click(Kind.BUTTON, "Show uncommitted records");
      BROWSER.see("not committed yet");
    }
  }
}
