package io.gofka.system;

import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.clients.StreamsApplication.COUNTS;
import static io.gofka.system.clients.StreamsApplication.LINES;
import static io.gofka.system.clients.StreamsApplication.ORDERS;
import static io.gofka.system.clients.StreamsApplication.PAID_ORDERS;
import static io.gofka.system.clients.StreamsApplication.PAYMENTS;

import io.gofka.system.clients.StreamsApplication;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;

/** The input of {@link StreamsApplication}, in steps, and the results that follow from it. */
public final class StreamsRecords {
  public static final int PARTITIONS = 2;
  public static final int FEW_STEPS = 20;

  /** The step whose line has {@link #RARE_WORD}. */
  public static final int RARE_STEP = 2 * FEW_STEPS;

  public static final String RARE_WORD = "rare";

  private StreamsRecords() {}

  public static void createTopics(Admin admin, int replicas) throws Exception {
    var topics =
        Stream.of(LINES, COUNTS, ORDERS, PAYMENTS, PAID_ORDERS)
            .map(name -> new NewTopic(name, PARTITIONS, (short) replicas));
    get(admin.createTopics(topics.toList()).all());
  }

  public static void send(String bootstrap, int fromStep, int endStep) throws Exception {
    try (var producer = KafkaClients.producer(bootstrap, Map.of())) {
      var records = IntStream.range(fromStep, endStep).boxed().flatMap(s -> recordsOf(s).stream());
      for (var sent : records.map(producer::send).toList()) {
        sent.get();
      }
    }
  }

  public static List<ProducerRecord<String, String>> recordsOf(int step) {
    String key = Integer.toString(step);
    return List.of(
        new ProducerRecord<>(LINES, key, String.join(" ", wordsOf(step))),
        new ProducerRecord<>(ORDERS, key, "order" + step),
        new ProducerRecord<>(PAYMENTS, key, "payment" + step));
  }

  private static List<String> wordsOf(int step) {
    return List.of("a" + step % 3, "b" + step % 7, step == RARE_STEP ? RARE_WORD : "common");
  }

  /** For each word: 1, 2, 3 and so on, up to the number of times that it occurs. */
  public static Map<String, List<String>> expectedCounts(int steps) {
    var expected = new TreeMap<String, List<String>>();
    for (int step = 0; step < steps; step++) {
      for (String word : wordsOf(step)) {
        List<String> counts = expected.computeIfAbsent(word, first -> new ArrayList<>());
        counts.add(Integer.toString(counts.size() + 1));
      }
    }
    return expected;
  }

  public static Map<String, List<String>> expectedPaidOrders(int steps) {
    var expected = new TreeMap<String, List<String>>();
    for (int step = 0; step < steps; step++) {
      expected.put(Integer.toString(step), List.of("order" + step + "+payment" + step));
    }
    return expected;
  }
}
