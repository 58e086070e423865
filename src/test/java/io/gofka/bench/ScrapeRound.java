package io.gofka.bench;

import static io.gofka.support.Hang.LIMIT;

import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Broker;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;

/**
 * How much a scrape of the metrics delays a steady producer. The node has 1,000 topics with ten
 * partitions each. Each topic has a group that is one record behind in all partitions.
 */
final class ScrapeRound {
  private static final ManyTopics TOPICS = new ManyTopics(Scale.hundreds(10_000), 10);
  private static final int TOPICS_PER_REQUEST = 100;
  private static final String TOPIC = "steady";

  private static final String SCRAPE = "scrape of " + TOPICS.inWords();
  private static final Measure TIME = Measure.forInformation("A " + SCRAPE + ": time", "ms");
  private static final Measure SIZE = Measure.forInformation("… its text", "kB");
  private static final Measure BETWEEN =
      Measure.forInformation("… produce p99 at 1,000 records/s between scrapes", "ms");
  private static final Measure DURING = Measure.forInformation("… during scrapes", "ms");
  private static final Measure FACTOR =
      new Measure("… during scrapes, against between them", "times", "Gofka ≤ 1.5 times")
          .asDetail();

  private static final int WARM_UP_RECORDS = Scale.of(10_000);
  private static final int MEASURED_RECORDS = Scale.of(15_000);

  /** After a scrape, the broker works off a backlog. These records count for neither figure. */
  private static final int SETTLING_RECORDS = 100;

  private static final int RECORDS_BETWEEN = 500;

  /**
   * A scrape and the pause after it.
   *
   * @param first the number of the first record that was sent during the scrape
   * @param end the number of the first record after the scrape
   */
  private record Scrape(int first, int end, double ms, long bytes) {
    int firstBetween() {
      return end + SETTLING_RECORDS;
    }

    int endBetween() {
      return firstBetween() + RECORDS_BETWEEN;
    }
  }

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final HttpRequest request;
  private final SteadyProducer producer;

  private ScrapeRound(URI metrics, SteadyProducer producer) {
    this.request = HttpRequest.newBuilder(metrics).timeout(LIMIT).build();
    this.producer = producer;
  }

  static Map<Measure, Double> run(Broker fresh) throws Exception {
    try (Broker broker = fresh) {
      broker.start();
      createTopicsAndGroups(broker);
      var load = new Load(broker.bootstrap());
      load.createTopic(TOPIC);
      URI metrics = metricsOf(broker);
      PageCache.empty();
      var producer = new SteadyProducer(broker.bootstrap(), TOPIC, Map.of("linger.ms", 0));
      var round = new ScrapeRound(metrics, producer);
      List<Scrape> scrapes;
      try (producer) {
        round.scrapeDuring(WARM_UP_RECORDS);
        scrapes = round.scrapeDuring(MEASURED_RECORDS);
      }
      load.checkStored(TOPIC, producer.acknowledged());
      round.checkText();
      return round.results(scrapes);
    }
  }

  private static void createTopicsAndGroups(Broker broker) throws Exception {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap()))) {
      TOPICS.create(admin, 1, TOPICS_PER_REQUEST);
      TOPICS.awaitEnds(admin, 0);
      TOPICS.fill(broker.bootstrap());
      TOPICS.awaitEnds(admin, 1);
      var commits = new ArrayList<KafkaFuture<Void>>();
      for (String topic : TOPICS.names()) {
        var offsets =
            TOPICS
                .partitionsOf(topic)
                .collect(Collectors.toMap(it -> it, it -> new OffsetAndMetadata(0)));
        commits.add(admin.alterConsumerGroupOffsets("group-of-" + topic, offsets).all());
      }
      for (KafkaFuture<Void> commit : commits) {
        commit.get();
      }
    }
  }

  private static URI metricsOf(Broker broker) throws Exception {
    return broker instanceof ApacheKafkaProcess
        ? JmxScrapeAgent.loadInto(broker.pid())
        : URI.create(HttpAddress.of(broker) + "/metrics");
  }

  private List<Scrape> scrapeDuring(int records) throws Exception {
    var scrapes = new ArrayList<Scrape>();
    int end = producer.sent() + records;
    do {
      Scrape scrape = scrape();
      scrapes.add(scrape);
      producer.awaitSent(scrape.endBetween());
    } while (producer.sent() < end);
    return scrapes;
  }

  private Scrape scrape() throws Exception {
    int first = producer.sent();
    long begin = System.nanoTime();
    var response = http.send(request, HttpResponse.BodyHandlers.ofInputStream());
    long bytes;
    try (var body = response.body()) {
      if (response.statusCode() != 200) {
        String text = new String(body.readAllBytes(), StandardCharsets.UTF_8);
        throw new AssertionError(
            request + " was answered with " + response.statusCode() + ": " + text);
      }
      // Keeping the text would make this JVM collect garbage, and so delay the producer.
      bytes = body.transferTo(OutputStream.nullOutputStream());
    }
    return new Scrape(first, producer.sent() + 1, Figures.sinceMs(begin), bytes);
  }

  private void checkText() throws Exception {
    try (var lines = http.send(request, HttpResponse.BodyHandlers.ofLines()).body()) {
      long series = lines.filter(line -> line.contains(ManyTopics.PREFIX)).count();
      if (series < TOPICS.names().size()) {
        throw new AssertionError(
            request + " has only " + series + " series for " + TOPICS.names().size() + " topics");
      }
    }
  }

  private Map<Measure, Double> results(List<Scrape> scrapes) {
    double between = p99(scrapes, it -> producer.nanosOf(it.firstBetween(), it.endBetween()));
    double during = p99(scrapes, it -> producer.nanosOf(it.first(), it.end()));
    var results = new LinkedHashMap<Measure, Double>();
    results.put(TIME, Figures.median(scrapes.stream().mapToDouble(Scrape::ms).toArray()));
    results.put(SIZE, scrapes.get(0).bytes() / 1e3);
    results.put(BETWEEN, between);
    results.put(DURING, during);
    results.put(FACTOR, during / between);
    return results;
  }

  private static double p99(List<Scrape> scrapes, Function<Scrape, LongStream> nanos) {
    return Load.p99Ms(scrapes.stream().flatMapToLong(nanos).sorted().toArray());
  }
}
