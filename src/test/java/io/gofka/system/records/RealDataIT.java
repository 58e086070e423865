package io.gofka.system.records;

import static io.gofka.support.Hang.LIMIT;
import static org.apache.kafka.clients.consumer.CloseOptions.GroupMembershipOperation.REMAIN_IN_GROUP;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.KafkaClients;
import io.gofka.system.Kcat;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import java.io.IOException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Fifty megabytes of real text through kcat, out of a Java consumer group, over a kill -9. */
@Needs(Need.KCAT)
@InLongRuns
class RealDataIT {
  private static DataSet data;

  @BeforeAll
  static void collect() throws IOException {
    data = DataSet.collect();
    assertTrue(data.bytes() >= 50_000_000);
  }

  /** The text in one codec, and how far its group has read it. */
  private static final class Text {
    private final String codec;
    private final TopicPartition partition;
    private final MessageDigest digest = DataSet.sha256();
    private long next;

    Text(String codec) {
      this.codec = codec;
      this.partition = new TopicPartition("text-" + codec, 0);
    }
  }

  @Test
  void textComesOutByteForByteAcrossAKill() {
    List<Text> texts = Stream.of("none", "gzip", "snappy", "lz4", "zstd").map(Text::new).toList();
    try (Broker broker = Broker.create(BrokerSettings.named("real-data"))) {
      broker.start();
      for (Text text : texts) {
        write(broker, text);
        readHalf(broker, text);
      }
      broker.kill();
      broker.start();
      for (Text text : texts) {
        readRest(broker, text);
        assertArrayEquals(data.digest(), text.digest.digest(), "SHA-256, " + text.codec);
      }
    }
  }

  private static void write(Broker broker, Text text) {
    Kcat.run(
        broker.bootstrap(),
        data.file(),
        "-P",
        "-t",
        text.partition.topic(),
        "-p",
        "0",
        "-z",
        text.codec,
        "-D",
        DataSet.DELIMITER,
        "-X",
        "acks=all",
        "-X",
        "enable.idempotence=true");
  }

  /** By a member that goes without a word. */
  private static void readHalf(Broker broker, Text text) {
    try (var consumer = member(broker, text)) {
      text.next = consume(consumer, text.digest, 0, data.paragraphs() / 2);
      consumer.commitSync(Map.of(text.partition, new OffsetAndMetadata(text.next)));
      // Read, but not committed: the next member has to see these again.
      consume(consumer, DataSet.sha256(), text.next, 10);
      consumer.close(CloseOptions.groupMembershipOperation(REMAIN_IN_GROUP));
    }
  }

  private static void readRest(Broker broker, Text text) {
    try (var consumer = member(broker, text)) {
      assertEquals(
          text.next,
          consumer.committed(Set.of(text.partition)).get(text.partition).offset(),
          "committed");
      long end = consume(consumer, text.digest, text.next, data.paragraphs() - (int) text.next);
      assertEquals(data.paragraphs(), end);
      assertEquals(end, consumer.endOffsets(List.of(text.partition)).get(text.partition));
    }
  }

  private static Consumer<byte[], byte[]> member(Broker broker, Text text) {
    var consumer =
        KafkaClients.bytesConsumer(
            broker.bootstrap(),
            Map.of(
                "group.id",
                "readers-" + text.codec,
                "max.poll.records",
                "2000",
                "session.timeout.ms",
                "6000"));
    consumer.subscribe(List.of(text.partition.topic()));
    return consumer;
  }

  /** Reads at least {@code count} records from {@code from} on; gives the offset after the last. */
  private static long consume(
      Consumer<byte[], byte[]> consumer, MessageDigest digest, long from, int count) {
    long next = from;
    long deadline = System.nanoTime() + LIMIT.toNanos();
    while (next < from + count) {
      assertTrue(System.nanoTime() < deadline, "records come in time");
      for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(200))) {
        assertEquals(next++, record.offset());
        digest.update(record.value());
        digest.update(KafkaClients.bytes(DataSet.DELIMITER));
      }
    }
    return next;
  }
}
