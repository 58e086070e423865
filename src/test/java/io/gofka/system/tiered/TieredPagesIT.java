package io.gofka.system.tiered;

import static io.gofka.system.TieredTopic.ONLY_IN_THE_BUCKET;

import io.gofka.platform.bucket.Bucket;
import io.gofka.support.InLongRuns;
import io.gofka.system.KafkaClients;
import io.gofka.system.TieredTopic;
import io.gofka.system.browser.Browser;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.S3Server;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The dashboard's pages of a tiered topic while its bucket has trouble. */
@InLongRuns
class TieredPagesIT {
  @RegisterExtension static final Browser BROWSER = new Browser();

  private static final BrokerSettings SETTINGS =
      BrokerSettings.named("tiered-pages")
          .with("log.retention.check.interval.ms", "200")
          .allowingInLog("can't be read from the bucket");

  @Test
  void pagesSayWhyRecordsDoNotArriveAndGoOnWhenTheyDo() throws Exception {
    try (S3Server server = S3Server.seaweedFs();
        Bucket bucket = server.open(Map.of());
        Broker node = server.node(SETTINGS);
        Admin admin = KafkaClients.admin(node.bootstrap())) {
      node.start();
      var clicks = uploaded(node, new TieredTopic("clicks", admin, bucket));
      clicks.set("local.retention.ms", "3600000");
      KafkaClients.send(node.bootstrap(), clicks.partition(), List.of("on the disk"));
      var damaged = uploaded(node, new TieredTopic("damaged", admin, bucket));
      String page = Browser.pageOf(node);

      damaged.set("gofka.remote.upload.ms", "3600000");
      KafkaClients.send(node.bootstrap(), damaged.partition(), List.of("waits", "waits too"));
      BROWSER.open(page + "/topics/damaged");
      BROWSER.see("3 records");
      BROWSER.open(page + "/topics/damaged#delete");
      BROWSER.type("Name", "damaged");
      BROWSER.see(
          "with gofka tiered restore damaged. Up to 2 records aren’t uploaded, and are lost.");

      server.pause();
      BROWSER.open(page + "/topics/clicks");
      BROWSER.see("Last uploaded");
      BROWSER.see("Its tiered storage fails.");
      BROWSER.open(page + "/topics/clicks/messages?from=1h");
      BROWSER.see("Records of clicks-0 don't arrive from the bucket. The bucket ");
      BROWSER.open(page + "/topics/clicks/messages?p=0&offset=1");
      BROWSER.see("on the disk"); // While the search by time still waits.
      BROWSER.open(page + "/topics/clicks/messages");
      BROWSER.see("The list goes on by itself");
      server.resume();
      BROWSER.see("in the archive");
      BROWSER.seeNot("don't arrive");

      damaged.keys().stream().filter(key -> key.endsWith(".log")).forEach(bucket::delete);
      BROWSER.open(page + "/topics/damaged/messages?from=1h");
      BROWSER.see("an object is missing or damaged");
      BROWSER.open("about:blank"); // The node stops while that search still asks for its offsets.
    }
  }

  private static TieredTopic uploaded(Broker node, TieredTopic topic) throws Exception {
    KafkaClients.createTopic(topic.admin(), topic.name(), 1, ONLY_IN_THE_BUCKET);
    KafkaClients.send(node.bootstrap(), topic.partition(), List.of("in the archive"));
    topic.awaitOffset(OffsetSpec.earliestLocal(), 1);
    return topic;
  }
}
