package io.gofka.broker.validation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Clock;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.schema.SchemaQuery;
import io.gofka.coordinator.schema.SchemaQuery.Match;
import io.gofka.log.message.ContentCheck.Verdict;
import io.gofka.log.partition.LogConfig;
import io.gofka.platform.config.ValidationKeys;
import io.gofka.protocol.record.BatchValidator;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordsRefusedException;
import io.gofka.schema.SchemaId;
import io.gofka.schema.SchemaType;
import io.gofka.schema.WireFormat;
import io.gofka.schema.language.Languages;
import io.gofka.schema.language.ParsedSchema;
import io.gofka.schema.language.SchemaSource;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

/** The test answers for the registry, and moves the clock. */
class BatchCheckTest {
  private static final TopicIdPartition PARTITION = new TopicIdPartition(new UUID(1, 1), "t", 0);
  private static final Match FIRST = new Match(1, SchemaType.JSON, Set.of("t-value"));
  private static final SchemaQuery ID_1 = new SchemaQuery.InSubject(new SchemaId.Id(1), "t-value");
  private static final SchemaQuery LATEST = new SchemaQuery.Latest("t-value");
  private static final byte[] TEXT = "\"a\"".getBytes(UTF_8);
  private static final byte[] WITH_ID = WireFormat.write(1, TEXT);

  private final Map<String, String> settings = new HashMap<>();
  private final Deque<Promise<Map<SchemaQuery, Match>>> lookups = new ArrayDeque<>();
  private long nowMs;
  private long tickMs;
  private int workerRuns;

  private final Clock clock =
      new Clock() {
        @Override
        public long nowMs() {
          nowMs += tickMs;
          return nowMs;
        }

        @Override
        public long timestampMs() {
          return 0;
        }
      };

  private final Validator validator =
      new Validator(
          new MatchCache(queries -> Future.future(lookups::add), clock),
          BatchCheckTest::schema,
          this::work,
          new ValidationCounts(),
          clock);

  /** Schema 1 takes strings, and schema 2 numbers. */
  private static Future<ParsedSchema> schema(int id) {
    String text = id == 1 ? "{\"type\": \"string\"}" : "{\"type\": \"number\"}";
    return Future.succeededFuture(
        Languages.parse(new SchemaSource(SchemaType.JSON, text, List.of())));
  }

  private Future<Findings> work(Callable<Findings> work) {
    workerRuns++;
    try {
      return Future.succeededFuture(work.call());
    } catch (Exception failure) {
      return Future.failedFuture(failure);
    }
  }

  private CompletableFuture<Verdict> send(String level, byte[]... values) throws Exception {
    settings.put("gofka.value.schema.validation", level);
    var records =
        MemoryRecords.withRecords(
            Compression.gzip().build(),
            Stream.of(values).map(SimpleRecord::new).toArray(SimpleRecord[]::new));
    var batch = new RecordBatch(Unpooled.wrappedBuffer(records.buffer()), 0);
    var check =
        new BatchCheck(validator, PARTITION, ValidationKeys.read(settings).orElseThrow(), "app");
    BatchValidator.checkRecords(batch, LogConfig.DEFAULT.rules(), 0, Optional.of(check.observer()));
    return check.judge(batch);
  }

  private void learnId() throws Exception {
    var first = send("id", WITH_ID);
    lookups.remove().complete(Map.of(ID_1, FIRST));
    assertEquals("passes", outcome(first));
  }

  private static String outcome(CompletableFuture<Verdict> verdict) {
    return verdict.isDone()
        ? verdict.join().refusal().map(refusal -> refusal.errorCode().name()).orElse("passes")
        : "waits";
  }

  private static RecordsRefusedException refusal(CompletableFuture<Verdict> verdict) {
    assertEquals("INVALID_RECORD", outcome(verdict));
    return verdict.join().refusal().orElseThrow();
  }

  @Test
  void knownIdNeedsNeitherRegistryNorWorker() throws Exception {
    learnId();
    assertEquals("passes", outcome(send("id", WITH_ID, null, WITH_ID)));
    assertEquals(List.of(0, 0), List.of(lookups.size(), workerRuns));
  }

  @Test
  void lookupFromBeforeItsArrivalRefusesNoBatch() throws Exception {
    var early = send("id", WITH_ID);
    var late = send("id", WITH_ID);
    var later = send("id", WITH_ID);
    lookups.remove().complete(Map.of());
    assertEquals(List.of("INVALID_RECORD", "waits"), List.of(outcome(early), outcome(late)));
    lookups.remove().complete(Map.of(ID_1, FIRST));
    assertEquals(List.of("passes", "passes"), List.of(outcome(late), outcome(later)));
  }

  @Test
  void deletedIdIsNoticedInTheBackgroundOrAfterAPause() throws Exception {
    learnId();
    nowMs += MatchCache.REFRESH_MS;
    assertEquals("passes", outcome(send("id", WITH_ID)));
    lookups.remove().complete(Map.of());
    assertEquals("waits", outcome(send("id", WITH_ID)));
    lookups.remove().complete(Map.of(ID_1, FIRST));
    nowMs += MatchCache.MAX_AGE_MS;
    assertEquals("waits", outcome(send("id", WITH_ID)));
  }

  @Test
  void withoutRegistryKnownIdsPassAndOthersAreRetried() throws Exception {
    learnId();
    nowMs += MatchCache.MAX_AGE_MS;
    var known = send("id", WITH_ID);
    var unknown = send("id", WireFormat.write(2, TEXT));
    lookups.remove().fail("no leader");
    lookups.remove().fail("no leader");
    assertEquals(
        List.of("passes", "NOT_ENOUGH_REPLICAS"), List.of(outcome(known), outcome(unknown)));
    assertEquals("passes", outcome(send("id", WITH_ID)));
  }

  @Test
  void countingDoesNotWaitForAnUnavailableRegistryAgain() throws Exception {
    settings.put("gofka.schema.validation.mode", "count");
    var first = send("id", WITH_ID);
    lookups.remove().fail("no leader");
    var second = send("id", WITH_ID, WITH_ID);
    assertEquals(List.of("passes", "passes"), List.of(outcome(first), outcome(second)));
    second.join().onApplied().run();
    assertEquals(2, validator.counts().byTopicId().get(PARTITION.topicId()).unchecked());
  }

  @Test
  void outdatedLatestVersionRefusesNoBatch() throws Exception {
    assertEquals("waits", outcome(send("json", TEXT)));
    lookups.remove().complete(Map.of(LATEST, FIRST));
    var number = send("json", "1".getBytes(UTF_8));
    lookups.remove().complete(Map.of(LATEST, new Match(2, SchemaType.JSON, Set.of("t-value"))));
    assertEquals("passes", outcome(number));
  }

  @Test
  void idCutOffIsNotTakenForTheIdBeforeIt() throws Exception {
    learnId();
    var faults = refusal(send("id", WITH_ID, new byte[4], new byte[0])).faults();
    assertEquals(
        List.of(1, 2), faults.stream().map(RecordsRefusedException.Fault::batchIndex).toList());
  }

  @Test
  void inflatedSizeIsBoundedOnlyForPayloads() throws Exception {
    learnId();
    byte[] large = Arrays.copyOf(WITH_ID, BatchCheck.MAX_INFLATED_BYTES + 1);
    assertEquals("passes", outcome(send("id", large)));
    assertTrue(refusal(send("payload", large)).getMessage().contains("too large to validate"));
  }

  @Test
  void allInvalidRecordsAreCountedButOnlyTheFirstAreNamed() throws Exception {
    var verdict =
        send(
            "id",
            IntStream.range(0, 2 * PartCheck.MAX_IDS)
                .mapToObj(id -> WireFormat.write(id, TEXT))
                .toArray(byte[][]::new));
    lookups.remove().complete(Map.of(ID_1, FIRST));
    assertEquals(BatchValidator.MAX_FAULTS, refusal(verdict).faults().size());
    verdict.join().onApplied().run();
    assertEquals(
        2 * PartCheck.MAX_IDS - 1,
        validator.counts().byTopicId().get(PARTITION.topicId()).refused());
  }

  @Test
  void slowBatchEndsAtTheTimeLimit() throws Exception {
    learnId();
    tickMs = 500;
    var verdict = send("payload", Collections.nCopies(100, WITH_ID).toArray(byte[][]::new));
    assertTrue(refusal(verdict).getMessage().contains("ended before record 21"));
  }
}
