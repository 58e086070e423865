package io.gofka.system.operators;

import static io.gofka.support.Hang.LIMIT;

import io.gofka.system.KafkaClients;
import io.gofka.system.operators.PartitionModel.Content;
import io.gofka.system.operators.PartitionModel.Outcome;
import io.gofka.system.operators.Step.Delivery;
import io.gofka.system.operators.Step.Keys;
import io.gofka.system.operators.Step.Times;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidTimestampException;

/** Writes with Kafka's producer, and tells the models what was acknowledged. */
final class WriteSteps implements AutoCloseable {
  private static final int MAX_BATCH_RECORDS = 5;
  private static final String SLOW_ID = "slow";
  private static final List<Times> TIMES = List.of(Times.values());

  private record OpenTransaction(Producer<String, String> producer, TopicModel topic) {}

  private record Acknowledged(PartitionModel partition, Content content) {}

  private Optional<OpenTransaction> open = Optional.empty();
  private int serial;

  void write(Site site, TopicModel topic, Step.Write step) throws Exception {
    if (step.delivery() == Delivery.LEFT_OPEN) {
      endTransaction(true);
    }
    boolean isTransaction =
        step.delivery() != Delivery.PLAIN && step.delivery() != Delivery.IDEMPOTENT;
    var producer = producer(site, step, isTransaction);
    Outcome outcome = Outcome.COMMITTED;
    try {
      if (isTransaction) {
        producer.initTransactions();
        producer.beginTransaction();
      }
      List<Acknowledged> acknowledged = new ArrayList<>();
      boolean isAccepted = sendBatches(producer, topic, step, acknowledged);
      if (isTransaction && (!isAccepted || step.delivery() == Delivery.ABORTED)) {
        producer.abortTransaction();
        outcome = Outcome.ABORTED;
      } else if (step.delivery() == Delivery.COMMITTED) {
        producer.commitTransaction();
      } else if (isTransaction) {
        open = Optional.of(new OpenTransaction(producer, topic));
        outcome = Outcome.OPEN;
      }
      for (Acknowledged it : acknowledged) {
        it.partition.onAcknowledged(it.content, outcome);
      }
    } finally {
      if (outcome != Outcome.OPEN) {
        producer.close(Duration.ZERO);
      }
    }
  }

  /** Returns whether a transaction was open. */
  boolean endTransaction(boolean commit) {
    if (open.isEmpty()) {
      return false;
    }
    if (commit) {
      open.get().producer.commitTransaction();
    } else {
      open.get().producer.abortTransaction();
    }
    forget(commit ? Outcome.COMMITTED : Outcome.ABORTED);
    return true;
  }

  boolean hasOpenTransaction() {
    return open.isPresent();
  }

  /** Aborts the transaction that was open when the cluster's disks were copied. */
  static void abortCopiedTransaction(Site site) throws Exception {
    Site.request(() -> site.admin().fenceProducers(List.of(SLOW_ID)).all());
  }

  /** The cluster that coordinates this topic's transactions is gone. */
  void abandonTransaction(TopicModel topic) {
    if (open.isPresent() && open.get().topic.name.equals(topic.name)) {
      forget(Outcome.ABORTED);
    }
  }

  private void forget(Outcome outcome) {
    open.ifPresent(
        it -> {
          it.topic
              .partitions()
              .values()
              .forEach(partition -> partition.onTransactionEnded(outcome));
          it.producer.close(Duration.ZERO);
        });
    open = Optional.empty();
  }

  private Producer<String, String> producer(Site site, Step.Write step, boolean isTransaction) {
    long limitMs = LIMIT.toMillis();
    Map<String, String> settings =
        Scenario.pairs("linger.ms=60000 retry.backoff.ms=20 enable.metrics.push=false");
    settings.put("compression.type", step.codec());
    settings.put("max.block.ms", "" + limitMs);
    settings.put("request.timeout.ms", "" + limitMs);
    settings.put("delivery.timeout.ms", "" + (limitMs + 60_000));
    // Without idempotence, a change of the leader may store a batch twice.
    settings.put(
        "enable.idempotence", "" + (step.delivery() != Delivery.PLAIN || site.nodes.size() > 1));
    if (isTransaction) {
      // Commits and aborts share a producer id, so that a lost marker shows.
      settings.put("transactional.id", step.delivery() == Delivery.LEFT_OPEN ? SLOW_ID : "quick");
      settings.put("transaction.timeout.ms", "" + Scenario.Setup.DAY_MS);
    }
    return KafkaClients.producer(site.bootstrap(), settings);
  }

  /** Returns false at the first batch that the topic's settings forbid. */
  private boolean sendBatches(
      Producer<String, String> producer,
      TopicModel topic,
      Step.Write step,
      List<Acknowledged> acknowledged)
      throws Exception {
    // A step writes the same keys when the shrinker has removed other steps.
    var random = new Random(Scenario.line(step).hashCode());
    for (int batch = 0; batch < step.batches(); batch++) {
      for (var partition : topic.partitions().entrySet()) {
        List<Content> contents =
            Stream.generate(() -> content(step, random))
                .limit(1 + random.nextInt(MAX_BATCH_RECORDS))
                .toList();
        var answers =
            contents.stream().map(it -> producer.send(record(partition.getKey(), it))).toList();
        producer.flush();
        for (int i = 0; i < contents.size(); i++) {
          if (mayRefuse(topic.settings(), step)
              && !Site.succeeds(
                  answers.get(i),
                  InvalidRecordException.class,
                  InvalidTimestampException.class,
                  KafkaException.class)) {
            return false;
          }
          RecordMetadata stored = answers.get(i).get();
          Content sent = contents.get(i);
          acknowledged.add(
              new Acknowledged(
                  partition.getValue(),
                  new Content(
                      stored.offset(),
                      stored.timestamp(),
                      sent.key(),
                      sent.value(),
                      sent.header())));
        }
      }
    }
    return true;
  }

  private static boolean mayRefuse(TopicSettings settings, Step.Write step) {
    boolean limitsTimes =
        settings.number("message.timestamp.before.max.ms") < Long.MAX_VALUE
            || settings.number("message.timestamp.after.max.ms") < Duration.ofHours(1).toMillis();
    return (settings.compacts() && step.keys() == Keys.NONE)
        || (limitsTimes && step.times() != Times.NOW);
  }

  private Content content(Step.Write step, Random random) {
    String id = "r" + serial++;
    String key =
        switch (step.keys()) {
          case UNIQUE -> id;
          case FEW, WITH_TOMBSTONES -> "k" + random.nextInt(6);
          case MOSTLY_SAME -> random.nextInt(8) == 0 ? id : "k0";
          case NONE -> null;
        };
    boolean isTombstone = step.keys() == Keys.WITH_TOMBSTONES && random.nextInt(3) == 0;
    String value =
        random.longs(random.nextInt(7)).mapToObj(Long::toHexString).collect(Collectors.joining());
    return new Content(-1, timestampMs(step.times(), random), key, isTombstone ? null : value, id);
  }

  private static long timestampMs(Times times, Random random) {
    return switch (times) {
      case NOW -> System.currentTimeMillis();
      case LAST_MONTH ->
          System.currentTimeMillis() - Duration.ofDays(30).toMillis() - random.nextInt(1_000);
      case YEAR_1970 -> random.nextInt(3);
      case FUTURE -> System.currentTimeMillis() + Duration.ofMinutes(55).toMillis();
      case NONE -> ConsumerRecord.NO_TIMESTAMP;
      case MIXED -> timestampMs(TIMES.get(random.nextInt(TIMES.size())), random);
    };
  }

  private static ProducerRecord<String, String> record(TopicPartition partition, Content content) {
    var record =
        new ProducerRecord<String, String>(
            partition.topic(), partition.partition(), content.key(), content.value()) {
          // The constructor refuses "no timestamp", which other clients send.
          @Override
          public Long timestamp() {
            return content.timestampMs();
          }
        };
    record.headers().add("id", content.header().getBytes(StandardCharsets.UTF_8));
    return record;
  }

  @Override
  public void close() {
    forget(Outcome.ABORTED);
  }
}
