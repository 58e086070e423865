package io.gofka.system.operators;

import static io.gofka.support.Hang.LIMIT;

import io.gofka.system.KafkaClients;
import io.gofka.system.operators.PartitionModel.Content;
import io.gofka.system.operators.Violation.Rule;
import io.gofka.system.process.Await;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** Reads a topic with Kafka's consumer, and lets the model judge the records. */
final class TopicCheck {
  /** After so many empty polls in a row, the cluster is asked whether it lacks an object. */
  private static final int EMPTY_POLLS = 250;

  private static final int PASSES = 3;
  private static final Duration POLL = Duration.ofMillis(20);

  private final Site site;
  private final TopicModel topic;

  TopicCheck(Site site, TopicModel topic) {
    this.site = site;
    this.topic = topic;
  }

  void run() throws Exception {
    run(IsolationLevel.READ_UNCOMMITTED);
    run(IsolationLevel.READ_COMMITTED);
    for (TopicPartition partition : topic.partitions().keySet()) {
      searchByTime(partition);
    }
  }

  /** Reads several times, so that the reads meet work in the background at different stages. */
  void runRepeatedly() throws Exception {
    for (int pass = 0; pass < PASSES; pass++) {
      run();
    }
  }

  void run(IsolationLevel isolation) {
    var consumer = consumer(isolation);
    try {
      topic
          .partitions()
          .forEach(
              (partition, model) -> {
                Set<String> stale = new TreeSet<>();
                // Retention or compaction may overtake a pass. The next pass then has to be right.
                Await.until(
                    () -> "a whole pass over " + partition + " without deleted keys " + stale,
                    () -> {
                      long end =
                          isolation == IsolationLevel.READ_COMMITTED
                              ? model.stableEndOffset()
                              : model.endOffset();
                      List<Content> read = read(consumer, partition, isolation, end);
                      topic.allowCleanup();
                      model.check(read, isolation);
                      stale.clear();
                      if (isolation == IsolationLevel.READ_COMMITTED) {
                        stale.addAll(model.staleKeys(read));
                      }
                      return stale.isEmpty();
                    });
              });
    } finally {
      consumer.close(CloseOptions.timeout(Duration.ZERO));
    }
  }

  /** Reads a partition that may end before its model does. */
  List<Content> readWhatIsLeft(TopicPartition partition) {
    try (var consumer = consumer(IsolationLevel.READ_UNCOMMITTED)) {
      return read(consumer, partition, IsolationLevel.READ_UNCOMMITTED, 0);
    }
  }

  private Consumer<String, String> consumer(IsolationLevel isolation) {
    return KafkaClients.consumer(
        site.bootstrap(),
        Map.of(
            "isolation.level",
            isolation.toString(),
            "auto.offset.reset",
            "none",
            "allow.auto.create.topics",
            "false",
            "enable.metrics.push",
            "false",
            "fetch.max.wait.ms",
            "20",
            "retry.backoff.ms",
            "20",
            // One reader begins its fetches in the middle of segments and objects.
            "max.partition.fetch.bytes",
            isolation == IsolationLevel.READ_COMMITTED ? "1500" : "1000000"));
  }

  private List<Content> read(
      Consumer<String, String> consumer,
      TopicPartition partition,
      IsolationLevel isolation,
      long leastEnd) {
    consumer.assign(List.of(partition));
    consumer.seekToBeginning(List.of(partition));
    long end = Math.max(consumer.endOffsets(List.of(partition)).get(partition), leastEnd);
    List<Content> read = new ArrayList<>();
    long start = System.nanoTime();
    int emptyPolls = 0;
    while (consumer.position(partition) < end) {
      var records = consumer.poll(POLL);
      records.forEach(it -> read.add(content(it)));
      emptyPolls = records.isEmpty() ? emptyPolls + 1 : 0;
      if (emptyPolls == EMPTY_POLLS) {
        emptyPolls = 0;
        String status = site.attempt("tiered " + topic.name).out();
        Violation.unless(
            !status.contains("is missing") && System.nanoTime() - start < LIMIT.toNanos(),
            Rule.RECORD_UNREADABLE,
            "%s stays at offset %s of %s with %s\n%s"
                .formatted(partition, consumer.position(partition), end, isolation, status));
      }
    }
    return read;
  }

  private static Content content(ConsumerRecord<String, String> record) {
    String header =
        Stream.of(record.headers().toArray())
            .map(it -> new String(it.value(), StandardCharsets.UTF_8))
            .collect(Collectors.joining(","));
    return new Content(record.offset(), record.timestamp(), record.key(), record.value(), header);
  }

  /** A consumer that starts at a record's time must get that record. */
  private void searchByTime(TopicPartition partition) throws Exception {
    PartitionModel model = topic.partitions().get(partition);
    List<Content> timed = model.required().filter(it -> it.timestampMs() >= 0).toList();
    if (timed.isEmpty()) {
      return;
    }
    Content sought = timed.get(timed.size() / 2);
    long found = site.offset(partition, OffsetSpec.forTimestamp(sought.timestampMs()));
    topic.allowCleanup();
    Violation.unless(
        (model.deletedBefore() <= found && found <= sought.offset())
            || model.required().noneMatch(sought::equals),
        Rule.WRONG_ANSWER,
        "a search in " + partition + " for the time of " + sought + " finds offset " + found);
  }
}
