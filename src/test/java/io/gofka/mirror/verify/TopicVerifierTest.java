package io.gofka.mirror.verify;

import static io.gofka.mirror.verify.MadeUpBatches.newBatch;
import static io.gofka.mirror.verify.MadeUpBatches.records;
import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.client.Position;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.Cluster;
import io.gofka.client.facade.ClientParts;
import io.gofka.common.Payload;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.ProduceRequest;
import io.gofka.protocol.message.ProduceRequest.PartitionProduceData;
import io.gofka.protocol.message.ProduceRequest.TopicProduceData;
import io.gofka.protocol.message.ProduceResponse;
import io.gofka.protocol.message.WriteTxnMarkersRequest;
import io.gofka.protocol.message.WriteTxnMarkersRequest.WritableTxnMarker;
import io.gofka.protocol.message.WriteTxnMarkersRequest.WritableTxnMarkerTopic;
import io.gofka.protocol.message.WriteTxnMarkersResponse;
import io.gofka.protocol.record.compression.Codec;
import io.gofka.protocol.record.compression.Compression;
import io.gofka.support.InCi;
import io.gofka.testing.GofkaCluster;
import io.netty.buffer.ByteBuf;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Two clusters that get the same batches. */
@InCi
class TopicVerifierTest {
  private static final int LAST_PRODUCE_WITH_NAMES = 11;
  private static Site source;
  private static Site here;

  private record Site(GofkaCluster cluster, Gofka client) {
    static Site start() {
      GofkaCluster cluster =
          GofkaCluster.builder()
              .setting("transaction.partition.verification.enable", "false")
              .start();
      return new Site(cluster, Gofka.connect(cluster.bootstrap()));
    }

    void create(String topic, int partitions, String policy) {
      cluster.createTopic(
          topic, partitions, Map.of("cleanup.policy", policy, "retention.ms", "-1"));
    }

    void write(String topic, String... records) {
      write(topic, 0, records(newBatch(), records));
    }

    void writeOpen(String topic, long producerId, String... records) {
      write(
          topic,
          0,
          records(newBatch().producer(producerId, (short) 0, 0).transactional(), records));
    }

    void write(String topic, int partition, ByteBuf batch) {
      var data = new PartitionProduceData().index(partition).records(Payload.of(batch));
      var request =
          new ProduceRequest()
              .transactionalId("writer")
              .acks((short) -1)
              .timeoutMs((int) LIMIT.toMillis())
              .topicData(List.of(new TopicProduceData().name(topic).partitionData(List.of(data))));
      ProduceResponse response =
          ask(
              new Call<>(
                  ApiKey.PRODUCE,
                  version -> request,
                  ProduceResponse.class,
                  0,
                  LAST_PRODUCE_WITH_NAMES));
      assertEquals(0, response.responses().get(0).partitionResponses().get(0).errorCode());
    }

    void end(String topic, long producerId, boolean commit) {
      var marker =
          new WritableTxnMarker()
              .producerId(producerId)
              .transactionResult(commit)
              .topics(
                  List.of(new WritableTxnMarkerTopic().name(topic).partitionIndexes(List.of(0))));
      var request = new WriteTxnMarkersRequest().markers(List.of(marker));
      WriteTxnMarkersResponse response =
          ask(
              new Call<>(
                  ApiKey.WRITE_TXN_MARKERS, version -> request, WriteTxnMarkersResponse.class));
      assertEquals(0, response.markers().get(0).topics().get(0).partitions().get(0).errorCode());
    }

    private <R extends ApiMessage> R ask(Call<R> call) {
      Cluster nodes = ClientParts.of(client).cluster();
      return nodes.loop().uni(() -> nodes.askOnce(call)).await().atMost(LIMIT);
    }

    void deleteBefore(String topic, long offset) {
      client
          .admin()
          .planDeleteRecords(topic, Position.offset(offset))
          .chain(plan -> plan.apply())
          .await()
          .atMost(LIMIT);
    }

    void close() {
      client.close();
      cluster.close();
    }
  }

  @BeforeAll
  static void start() {
    source = Site.start();
    here = Site.start();
  }

  @AfterAll
  static void stop() {
    both(Site::close);
  }

  private static void both(Consumer<Site> step) {
    step.accept(source);
    step.accept(here);
  }

  /** With room for two keys, so that most topics need several passes. */
  private static Verification verify(String topic) {
    try (TopicVerifier verifier = new TopicVerifier(source.client, here.client, 2)) {
      return verifier.verify(topic);
    }
  }

  private static void assertFinds(String topic, String found) {
    assertEquals(topic + ": " + found, verify(topic).sentence());
  }

  @Test
  void onlyWhatBothSidesHaveIsCompared() {
    source.create("clicks", 3, "delete");
    here.create("clicks", 2, "delete");
    source.write("clicks", "gone=1");
    here.write("clicks", "gone=2");
    both(site -> site.write("clicks", "a=1", "b=2", "c=3"));
    source.deleteBefore("clicks", 2);
    source.write("clicks", "later=1");
    for (Codec codec : Codec.values()) {
      both(
          site ->
              site.write(
                  "clicks",
                  1,
                  records(newBatch().compression(Compression.of(codec)), "a=1", "b=2")));
    }
    assertFinds("clicks", "12 records are equal. Only at the source: 1 offset.");
    source.write("clicks", 2, records(newBatch(), "a=1", "b=2"));
    here.deleteBefore("clicks", 3);
    assertFinds("clicks", "8 records are equal. Only at the source: 7 offsets.");
  }

  @Test
  void differenceIsFoundAfterSeveralAnswers() {
    both(site -> site.create("large", 2, "delete"));
    String record = "a=" + "x".repeat(900_000);
    for (int i = 0; i < 6; i++) {
      both(site -> site.write("large", 1, records(newBatch(), record)));
    }
    assertFinds("large", "6 records are equal.");
    source.write("large", 1, records(newBatch(), "a=1", "b=2"));
    here.write("large", 1, records(newBatch(), "a=1", "b=x"));
    assertFinds("large", "offset 7 of partition 1 differs.");
  }

  @Test
  void openTransactionsAndMarkersAreCompared() {
    both(site -> site.create("orders", 1, "delete"));
    both(site -> site.writeOpen("orders", 7, "a=1", "b=2"));
    assertFinds("orders", "2 records are equal.");
    here.end("orders", 7, false);
    here.write("orders", "new=1");
    source.write("orders", "c=3", "d=4");
    assertFinds("orders", "offset 2 of partition 0 differs.");
  }

  @Test
  void copyIsNotWholeWhileItIsBehindOrLacksTheEndOfATransaction() {
    both(site -> site.create("rates", 1, "compact"));
    try (TopicVerifier verifier = new TopicVerifier(source.client, here.client)) {
      source.write("rates", "a=1");
      assertFalse(verifier.awaitCopy("rates", 0));
      here.write("rates", "a=1");
      both(site -> site.writeOpen("rates", 7, "b=1"));
      assertTrue(verifier.awaitCopy("rates", 0));
      source.end("rates", 7, true);
      here.write("rates", "c=1");
      assertFalse(verifier.awaitCopy("rates", 0));
    }
  }

  @Test
  void onlyCommittedValuesOfKeysCount() {
    both(site -> site.create("stock", 1, "compact"));
    both(site -> site.write("stock", "a=1", "b=1", "c=1"));
    source.writeOpen("stock", 7, "a=2");
    here.writeOpen("stock", 7, "a=3");
    both(site -> site.end("stock", 7, false));
    both(site -> site.writeOpen("stock", 8, "b=2"));
    here.end("stock", 8, false);
    assertFinds("stock", "3 keys have the same values.");
    source.end("stock", 8, true);
    assertFinds("stock", "key \"b\" at offset 5 of partition 0 has different values.");
  }

  @Test
  void compactionOnOneSideIsNoDifferenceButAMissedDeletionIs() {
    both(site -> site.create("prices", 1, "compact"));
    both(site -> site.create("missed", 1, "compact"));
    both(site -> site.write("prices", "a=1", "a=2", "b=1", "c=1", "c", "d=1", "hot=1"));
    source.write("prices", "hot=2");
    both(site -> site.write("missed", "a=1"));
    source.write("missed", "a");
    here.write("missed", "z");
    source.cluster.advance(Duration.ofDays(8));
    source.cluster.send("prices", "later", "1");
    source.cluster.advance(Duration.ofDays(2));
    assertEquals(
        List.of(1L, 2L, 5L, 7L),
        source.cluster.records("prices").stream()
            .filter(record -> record.value() != null)
            .map(record -> record.offset())
            .limit(4)
            .toList());
    assertFinds(
        "prices",
        "3 keys have the same values. Not compared: 1 key with newer records. Only at the source: 2 offsets.");
    assertFinds("missed", "key \"a\" at offset 1 of partition 0 has a value only here.");
  }

  @Test
  void keyThatIsNoTextIsShownShortAndInHexadecimal() {
    both(site -> site.create("binary", 1, "compact"));
    source.write("binary", "\n".repeat(500) + "=1");
    here.write("binary", "\n".repeat(500) + "=2");
    assertFinds(
        "binary",
        "key 0x" + "0a".repeat(49) + "… at offset 0 of partition 0 has different values.");
  }

  @Test
  void missingTopicIsNamedWithItsSide() {
    here.create("local", 1, "delete");
    Verification found = verify("local");
    assertFalse(found.isEqual());
    assertEquals("local: can't be read at the source: there is no topic local", found.sentence());
  }
}
