package io.gofka.system.browser;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.StringValue;
import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.RegistryCalls;
import io.gofka.system.browser.Browser.Kind;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A topic and its records, from creating to deleting it, as somebody does it on the pages. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@InLongRuns
class TopicPagesIT {
  @RegisterExtension
  static final BrokerFixture NODE = new BrokerFixture(BrokerSettings.named("topic-pages"));

  @RegisterExtension static final Browser BROWSER = new Browser();

  @Test
  @Order(1) // While there is no topic.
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
    gofka(0, "topics protect invoices -b " + NODE.bootstrap());
    BROWSER.see("It can’t be emptied or deleted until you run");
    gofka(0, "topics unprotect invoices -b " + NODE.bootstrap());
    BROWSER.click(Kind.BUTTON, "Delete invoices");
    BROWSER.type("Type its name", "invoice");
    BROWSER.click(Kind.BUTTON, "Delete invoices");
    BROWSER.see("invoices was not deleted.");
    BROWSER.see("You typed “invoice”.");
    BROWSER.type("Type its name", "invoices");
    BROWSER.click(Kind.BUTTON, "Delete invoices");
    BROWSER.see("No topic yet.");
  }

  @Test
  void linksToADeletedRecordSayThatItIsDeleted() throws Exception {
    Map<String, Object> connection = Map.of("bootstrap.servers", NODE.bootstrap());
    gofka(0, "topics create receipts -b " + NODE.bootstrap());
    try (var producer =
            new KafkaProducer<>(connection, new StringSerializer(), new StringSerializer());
        Admin admin = Admin.create(connection)) {
      producer.send(new ProducerRecord<>("receipts", 0, "a", "deleted")).get();
      producer.send(new ProducerRecord<>("receipts", 0, "b", "kept")).get();
      admin
          .deleteRecords(Map.of(new TopicPartition("receipts", 0), RecordsToDelete.beforeOffset(1)))
          .all()
          .get();
    }
    String page = Browser.pageOf(NODE.broker());
    String missing = "receipts-0 has no record at offset 0.";

    BROWSER.open(page + "/topics/receipts/messages?at=0-0");
    BROWSER.see(missing);

    BROWSER.open(page + "/topics#resend?topic=receipts&p=0&offset=0");
    BROWSER.see(missing);
    assertEquals(
        true,
        BROWSER.run("return document.querySelector('dialog:modal .main')?.disabled"),
        "a dialog is open, and can't send");
    BROWSER.see("It was deleted by age, size or key");
    BROWSER.click(Kind.BUTTON, "Close");
    BROWSER.seeNot(missing);
    gofka(0, "topics delete receipts --yes -b " + NODE.bootstrap());
  }

  @Test
  void settingWithTheDefaultsValueDoesNotDiffer() throws Exception {
    Map<String, String> settings = Map.of("cleanup.policy", "delete", "retention.ms", "86400000");
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", NODE.bootstrap()))) {
      admin
          .createTopics(List.of(new NewTopic("restored", 1, (short) 1).configs(settings)))
          .all()
          .get();
    }
    BROWSER.open(Browser.pageOf(NODE.broker()) + "/topics/restored");
    BROWSER.see("differs from the default");
    BROWSER.see("1 of ");
    gofka(0, "topics delete restored --yes -b " + NODE.bootstrap());
  }

  @Test
  void deadLettersAreOfferedOnce() throws Exception {
    gofka(0, "topics create jobs -b " + NODE.bootstrap());
    gofka(0, "topics create dlq.jobs -b " + NODE.bootstrap());
    try (var producer = KafkaClients.producer(NODE.bootstrap(), Map.of())) {
      for (String value : new String[] {null, "a", "b"}) {
        var letter = new ProducerRecord<String, String>("dlq.jobs", 0, null, value);
        letter.headers().add("__dlq.errors.topic", "jobs".getBytes(UTF_8));
        producer.send(letter).get();
      }
    }
    BROWSER.open(Browser.pageOf(NODE.broker()) + "/topics/dlq.jobs/messages");
    BROWSER.click(Kind.BUTTON, "Send dead letters back");
    BROWSER.see("They lack the content of their records");
    BROWSER.click(Kind.BUTTON, "Send 2 letters back");
    BROWSER.see("2 letters sent back.");
    BROWSER.reload();
    BROWSER.see("They were sent back earlier.");
    BROWSER.see("Nothing will be sent back.");
    BROWSER.run(
        "const repeat = document.querySelector('[name=repeat]'); repeat.value = 'all'; repeat.dispatchEvent(new Event('change'))");
    BROWSER.see("Send 2 letters back");

    BROWSER.open(Browser.pageOf(NODE.broker()) + "/topics#resend?topic=dlq.jobs&p=0&offset=0");
    BROWSER.see("This dead letter lacks the value of its record.");
    gofka(0, "topics delete jobs dlq.jobs __sent_back.dlq.jobs --yes -b " + NODE.bootstrap());
  }

  /** A link to a record makes the page call the node while the page loads. */
  @Test
  void callWaitsForTheFirstConnection() {
    BROWSER.open(Browser.pageOf(NODE.broker()) + "/topics");
    String callOfANewFeed =
        """
        return import('/js/feed.js?new').then(feed => feed.call('clock'))
          .then(() => 'answered', refused => refused.message);
        """;

    assertEquals("answered", BROWSER.run(callOfANewFeed));
  }

  private static void recordIsEditedSentAgainAndFoundByAField() {
    BROWSER.click(Kind.BUTTON, "Show all records");
    BROWSER.see("Gdańsk");
    BROWSER.seeNot("Copy value");
    BROWSER.seeNot("Filter");
    chooseFirstRecord();
    BROWSER.click(Kind.BUTTON, "Send again");
    BROWSER.see("Nothing is edited.");
    BROWSER.type("Value", "{\"city\": \"Москва\"}");
    BROWSER.see("You have edited the value.");
    BROWSER.click(Kind.BUTTON, "Send it");
    BROWSER.see("Written after");
    BROWSER.click(Kind.BUTTON, "Close");
    BROWSER.click(Kind.BUTTON, "Hide the record");
    BROWSER.seeNot("Copy value");
    BROWSER.click(Kind.BUTTON, "Options");
    BROWSER.type("Filter", "value.city contains москва and key = customer-4711");
    BROWSER.type("Columns", "value.city");
    BROWSER.click(Kind.BUTTON, "Search");
    BROWSER.see("1 record found");
    assertTrue(BROWSER.url().contains("columns=value.city"), BROWSER.url());
    BROWSER.click(Kind.BUTTON, "Options");
    BROWSER.see("filter value.city contains москва and key = customer-4711 · columns value.city");
  }

  private static void chooseFirstRecord() {
    String click = "const row = document.querySelector('tr[data-id]'); row?.click(); return !!row";
    Await.until("a record is listed", () -> (Boolean) BROWSER.run(click));
  }

  private static void recordWithASchemaIsSentFoundAndEdited() {
    BROWSER.open(Browser.pageOf(NODE.broker()) + "/topics");
    BROWSER.click(Kind.BUTTON, "Create topic");
    BROWSER.type("Name", "invoices");
    BROWSER.click(Kind.BUTTON, "Create invoices");
    BROWSER.see("Send a first record.");
    String schema = "syntax='proto3'; message Invoice {} message Credit { string reason = 1; }";
    RegistryCalls.register(NODE.broker(), "invoices-value", "PROTOBUF", schema);
    BROWSER.click(Kind.BUTTON, "Send message");
    BROWSER.type("Value", "{\"reason\": \"damaged\"}");
    BROWSER.see("The subject invoices-value has a schema");
    BROWSER.run("document.querySelector('[name=format][value=schema]').click()");
    BROWSER.type("Message", "Credit");
    BROWSER.click(Kind.BUTTON, "Send to invoices");
    BROWSER.click(Kind.LINK, "invoices-");
    BROWSER.see("invoices-value, version 1");
    BROWSER.see("Credit)");

    BROWSER.click(Kind.BUTTON, "Send again");
    BROWSER.see("Nothing is edited.");
    BROWSER.type("Value", "{\"reason\": \"lost\"}");
    BROWSER.click(Kind.BUTTON, "Send it");
    BROWSER.see("Written after");
    BROWSER.open(
        Browser.pageOf(NODE.broker()) + "/topics/invoices/messages?filter=value.reason+exists");
    BROWSER.see("2 records found");
    chooseFirstRecord();
    BROWSER.click(Kind.LINK, "invoices-value, version 1");
    BROWSER.see("Version 1 is Protobuf");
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
      BROWSER.see("An open transaction holds back up to 1 record.");
      BROWSER.see("import-7");
      BROWSER.click(Kind.BUTTON, "Show uncommitted records");
      BROWSER.see("not committed yet");
    }
  }

  @Test
  void schemasAreRegisteredCheckedComparedAndDeletedOnThePageAndByTheCommand(@TempDir Path folder)
      throws IOException {
    String order =
        "{\"type\":\"record\",\"name\":\"O\",\"fields\":[{\"name\":\"n\",\"type\":\"%s\"}]}";
    BROWSER.open(Browser.pageOf(NODE.broker()) + "/schemas?topic=orders");
    BROWSER.see("No subject of orders yet.");
    BROWSER.click(Kind.BUTTON, "Register schema");
    BROWSER.type("Schema", order.formatted("int"));
    BROWSER.click(Kind.BUTTON, "Register under orders-value");
    BROWSER.see("Version 1 is Avro with the id 1.");

    Path file = Files.writeString(folder.resolve("order.txt"), order.formatted("string"), UTF_16);
    assertTrue(schemas(1, "check orders-value " + file).contains("The field n "));
    BROWSER.click(Kind.BUTTON, "Check or register");
    BROWSER.type("Schema", order.formatted("string"));
    BROWSER.see("The schema is not compatible with orders-value at the level BACKWARD.");
    BROWSER.click(Kind.BUTTON, "Close");
    BROWSER.click(Kind.BUTTON, "Settings");
    BROWSER.type("Compatibility", "NONE");
    BROWSER.click(Kind.BUTTON, "Change settings");
    BROWSER.see("The settings are changed.");
    assertTrue(schemas(0, "register orders-value " + file).contains("registered as version 2"));
    assertTrue(schemas(0, "register orders-value " + file).contains("is already version 2"));

    String added = "+     {\"name\": \"n\", \"type\": \"string\"}";
    assertTrue(schemas(0, "compare orders-value").contains(added));
    BROWSER.open(Browser.pageOf(NODE.broker()) + "/schemas?subject=orders-value&from=1");
    BROWSER.see(added);
    BROWSER.click(Kind.BUTTON, "Delete");
    BROWSER.click(Kind.BUTTON, "Delete version 2 of orders-value");
    BROWSER.see("1 subject");

    schemas(0, "delete orders-value --permanent --dry-run");
    assertEquals("orders-value\n", schemas(0, "--names"));
    schemas(0, "delete orders-value --permanent --yes");
    schemas(1, "show orders-value 2");
    recordWithASchemaIsSentFoundAndEdited();
    schemas(0, "delete invoices-value --permanent --yes");
    schemas(0, "set --mode import");
    assertTrue(schemas(0, "register copy " + file + " --id 70 --json").contains("\"id\" : 70"));
    schemas(0, "set --mode readwrite");
  }

  @Test
  void mirroredTopicIsMarkedAndReadOnlyAndInTheHeadlineWhenStopped() {
    String page = Browser.pageOf(NODE.broker());
    try (Broker source = Broker.create(BrokerSettings.named("topic-pages-source"))) {
      source.start();
      gofka(0, "topics create clicks -b " + source.bootstrap());
      gofka(
          0,
          "mirror create old --topics clicks --source %s -b %s"
              .formatted(source.bootstrap(), NODE.bootstrap()));
      BROWSER.open(page + "/topics");
      BROWSER.see("0 offsets, ");
      BROWSER.click(Kind.LINK, "clicks");
      BROWSER.see(source.bootstrap());
      BROWSER.see("set by the mirror");
      BROWSER.seeNot("Send message");
      BROWSER.seeNot("Add partitions");

      gofka(0, "topics delete clicks --yes -b " + source.bootstrap());
      gofka(0, "mirror set old --throttle 9 -b " + NODE.bootstrap()); // Begins a round at once.
      BROWSER.see("delete the topic here to copy it again");
      BROWSER.seeNot("set by the mirror");
      BROWSER.click(Kind.LINK, "Now");
      BROWSER.see("The mirror of clicks is stopped.");
      gofka(0, "mirror remove old --delete-topics --yes -b " + NODE.bootstrap());
      BROWSER.see("Mirror old was removed.");
    }
  }

  @Test
  @Order(Integer.MAX_VALUE) // Another test expects the first schema id.
  void fileIsSentByThePageAndByTheCommandOnlyIfEveryRowIsGood(@TempDir Path folder)
      throws IOException {
    String cluster = " -b " + NODE.bootstrap();
    gofka(0, "topics create prices --partitions 1" + cluster);
    RegistryCalls.register(
        NODE.broker(),
        "prices-value",
        "JSON",
        "{\"properties\":{\"note\":{\"type\":\"string\"},\"price\":{\"type\":\"number\"}}}");
    // More than one piece of the page.
    String note = "Grüße ".repeat(8);
    String sheet =
        IntStream.range(0, 3_000)
            .mapToObj(i -> "00" + i + ";\"" + note + "\n\";19,90\r\n")
            .collect(Collectors.joining("", "\uFEFFPrices;;\r\n;;\r\nid;note;price\r\n", ""));
    Path good = Files.writeString(folder.resolve("good.csv"), sheet);
    Path bad = Files.writeString(folder.resolve("bad.csv"), sheet + "x;y;free\r\n");

    BROWSER.open(Browser.pageOf(NODE.broker()) + "/topics/prices");
    BROWSER.click(Kind.BUTTON, "Send file");
    BROWSER.type("Key column", "id");
    BROWSER.choose("File", bad);
    BROWSER.see("Line 6004: 'free' in the column 'price' is not a number");
    BROWSER.choose("File", good);
    BROWSER.see("Every row can be sent.");
    BROWSER.click(Kind.BUTTON, "Send 3,000 records to prices");
    BROWSER.see("3,000 records sent to prices.");
    String options = " --csv --key-column id --value-schema" + cluster;
    gofka(2, "produce prices " + good + " --csv" + cluster);
    gofka(1, "produce prices " + bad + options);
    assertTrue(
        gofka(0, "produce prices " + good + options + " --dry-run")
            .startsWith("Line 4: key 000, value {\"note\""));
    gofka(0, "produce prices " + good + options);

    var partition = new TopicPartition("prices", 0);
    List<String> stored = new ArrayList<>();
    try (var consumer = KafkaClients.consumer(NODE.bootstrap(), Map.of())) {
      consumer.assign(List.of(partition));
      consumer.seek(partition, 0);
      assertEquals(Map.of(partition, 6_000L), consumer.endOffsets(List.of(partition)));
      Await.until(
          () -> "all records are read",
          () -> {
            consumer
                .poll(Duration.ofMillis(100))
                .forEach(record -> stored.add(record.key() + record.value().substring(5)));
            return stored.size() == 6_000;
          });
    }
    assertEquals(
        IntStream.range(0, 6_000)
            .mapToObj(i -> "00" + i % 3_000 + "{\"note\":\"" + note + "\\n\",\"price\":19.90}")
            .toList(),
        stored);
  }

  private static String schemas(int exitCode, String words) {
    return gofka(exitCode, "schemas " + words + " -b " + NODE.bootstrap());
  }

  private static String gofka(int exitCode, String line) {
    CommandLineCalls calls = new CommandLineCalls();
    assertEquals(exitCode, calls.run(List.of(line.split(" ", -1))), calls.err::toString);
    return calls.out.toString();
  }

  @Test
  void resultIsCountedByAField() throws Exception {
    gofka(0, "topics create visits --partitions 2 -b " + NODE.bootstrap());
    // The long notes make the node count in two steps.
    try (var producer = KafkaClients.producer(NODE.bootstrap(), Map.of())) {
      for (int id = 0; id < 60; id++) {
        String country = id % 2 == 0 ? "\"DE\"" : id % 3 == 0 ? "null" : "\"<b>PL</b>\"";
        String value =
            "{\"id\":%s,\"country\":%s,\"note\":\"%s\"}"
                .formatted(id, country, "n".repeat(300_000));
        producer.send(new ProducerRecord<>("visits", id % 2, null, value));
      }
    }
    BROWSER.open(Browser.pageOf(NODE.broker()) + "/topics/visits/messages?filter=value.id>0");
    BROWSER.click(Kind.BUTTON, "Count");
    BROWSER.type("By field", "country");
    BROWSER.click(Kind.BUTTON, "Count the records");
    BROWSER.see("Mistake in the fields");
    BROWSER.type("By field", "value.country");
    BROWSER.click(Kind.BUTTON, "Count the records");
    BROWSER.see("59 records counted, with 3 different values.");
    assertEquals(
        List.of("DE", "29", "", "\"<b>PL</b>\"", "20", "", "none", "10", ""),
        BROWSER.run("return [...document.querySelectorAll('.counts td')].map(td => td.innerText)"));
    gofka(0, "topics delete visits --yes -b " + NODE.bootstrap());
  }

  @Test
  void recordsWithoutASchemaIdAreSearchedByFiles() throws Exception {
    gofka(0, "topics create notes -b " + NODE.bootstrap());
    try (var producer =
        new KafkaProducer<>(
            Map.<String, Object>of("bootstrap.servers", NODE.bootstrap()),
            new StringSerializer(),
            new ByteArraySerializer())) {
      for (String text : List.of("early", "late")) {
        producer.send(new ProducerRecord<>("notes", StringValue.of(text).toByteArray())).get();
      }
    }
    BROWSER.open(Browser.pageOf(NODE.broker()) + "/topics/notes/messages#send?topic=notes");
    BROWSER.see("{n} stays as it is.");
    BROWSER.type("Value", "You have {n} messages");
    BROWSER.click(Kind.BUTTON, "Send to notes");
    BROWSER.see("Written after");
    BROWSER.click(Kind.BUTTON, "Close");

    BROWSER.click(Kind.BUTTON, "Options");
    BROWSER.click(Kind.BUTTON, "Choose a schema");
    BROWSER.see("Nothing is registered");
    BROWSER.run(
        """
        const chosen = new DataTransfer(), input = document.querySelector('dialog [type=file]');
        chosen.items.add(new File(['message Tag {}'], 'tag.proto'));
        chosen.items.add(new File(['import "shop/tag.proto"; message Box {} message Note { optional string text = 1; optional Tag tag = 2; }'], 'note.proto'));
        input.files = chosen.files;
        input.dispatchEvent(new Event('input', { bubbles: true }));
        """);
    BROWSER.type("Main file", "note.proto");
    BROWSER.click(Kind.BUTTON, "Show values by this schema");
    BROWSER.see("The schema has the messages Box, Note.");
    BROWSER.type("Message", "Note");
    BROWSER.click(Kind.BUTTON, "Show values by this schema");
    BROWSER.see("note.proto, doesn't fit: You have {n} messages");
    BROWSER.type("Filter", "value.text = late");
    BROWSER.click(Kind.BUTTON, "Search");
    BROWSER.see("1 record found");
    chooseFirstRecord();
    BROWSER.see("(chosen, Note)");
    BROWSER.see("Records that don’t fit the chosen schema");
    gofka(0, "topics delete notes --yes -b " + NODE.bootstrap());
  }
}
