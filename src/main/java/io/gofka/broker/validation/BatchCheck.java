package io.gofka.broker.validation;

import io.gofka.broker.validation.ValidationCounts.Outcome;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.schema.SchemaQuery;
import io.gofka.coordinator.schema.SchemaQuery.Match;
import io.gofka.log.message.ContentCheck;
import io.gofka.platform.config.SchemaValidation;
import io.gofka.platform.config.SchemaValidation.Mode;
import io.gofka.platform.config.SchemaValidation.Rule;
import io.gofka.protocol.record.BatchValidator;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.protocol.record.RecordContent;
import io.gofka.protocol.record.RecordReader;
import io.gofka.protocol.record.RecordsRefusedException;
import io.gofka.protocol.record.RecordsRefusedException.Fault;
import io.gofka.schema.Envelope;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;

/**
 * Validates a batch. Cached answers of the registry can let the batch pass, but a refusal that a
 * registration could prevent needs an answer from after the batch's arrival.
 */
final class BatchCheck implements ContentCheck, RecordContent.Observer {
  private static final Logger LOG = Loggers.of(BatchCheck.class);

  /** Of a key or value in a compressed batch, unless the batch itself is larger. */
  static final int MAX_INFLATED_BYTES = 8 << 20;

  /** For reading the records of a batch, and for the wait before that. */
  static final long MAX_MS = 10_000;

  /** A record counts with at most this time, so that a pause of the process refuses no batch. */
  static final long MAX_COUNTED_MS = 2_000;

  /** A magic byte and a GUID. */
  private static final int MAX_ID_BYTES = 17;

  private static final int MAX_REASON_LENGTH = 500;
  private static final Verdict VALID = new Verdict(Optional.empty(), () -> {});

  private final Validator shared;
  private final TopicIdPartition partition;
  private final SchemaValidation settings;
  private final String clientId;
  private final PartCheck keys;
  private final PartCheck values;
  private final RecordContent ids;
  private final Set<SchemaQuery> queries = new HashSet<>();

  BatchCheck(
      Validator shared, TopicIdPartition partition, SchemaValidation settings, String clientId) {
    this.shared = shared;
    this.partition = partition;
    this.settings = settings;
    this.clientId = clientId;
    this.keys = new PartCheck(partition.topic(), "key", settings.key());
    this.values = new PartCheck(partition.topic(), "value", settings.value());
    this.ids = contentWith(MAX_ID_BYTES);
  }

  private RecordContent contentWith(int payloadBytes) {
    return new RecordContent(
        new RecordContent.Part(Envelope.KEY_HEADER, neededBytes(settings.key(), payloadBytes)),
        new RecordContent.Part(Envelope.VALUE_HEADER, neededBytes(settings.value(), payloadBytes)));
  }

  private static int neededBytes(Rule rule, int payloadBytes) {
    return switch (rule.level()) {
      case NONE -> 0;
      case ID -> MAX_ID_BYTES;
      case PAYLOAD, JSON -> payloadBytes;
    };
  }

  @Override
  public RecordContent.Observer observer() {
    return this;
  }

  @Override
  public RecordContent content() {
    return ids;
  }

  @Override
  public void onRecord() {
    if (!isTombstone(ids)) {
      keys.collect(ids.key());
      values.collect(ids.value());
    }
  }

  /** Its key passes too, or nobody could delete the keys from before the validation. */
  private static boolean isTombstone(RecordContent record) {
    return record.value().data().isNull();
  }

  @Override
  public CompletableFuture<Verdict> judge(RecordBatch batch) {
    queries.addAll(keys.queries());
    queries.addAll(values.queries());
    CompletableFuture<Verdict> verdict = new CompletableFuture<>();
    Future.succeededFuture(batch)
        .compose(this::find)
        .map(this::verdict)
        .onComplete(verdict::complete, cause -> verdict.complete(unchecked(batch, cause)));
    return verdict;
  }

  private Future<Findings> find(RecordBatch batch) {
    return findWithCache(batch)
        .orElseGet(
            () ->
                lookUp()
                    .compose(
                        fresh -> findWith(fresh, batch),
                        cause -> findWithCache(batch).orElse(Future.failedFuture(cause))));
  }

  private Optional<Future<Findings>> findWithCache(RecordBatch batch) {
    return shared
        .matches()
        .known(queries)
        .map(cached -> findWith(cached, batch).compose(found -> confirm(found, cached, batch)));
  }

  private Future<Findings> confirm(
      Findings found, Map<SchemaQuery, Match> cached, RecordBatch batch) {
    if (found.faults().isEmpty()
        || !(keys.dependsOnRegistrations() || values.dependsOnRegistrations())) {
      return Future.succeededFuture(found);
    }
    return lookUp()
        .compose(
            fresh ->
                fresh.entrySet().containsAll(cached.entrySet())
                    ? Future.succeededFuture(found)
                    : findWith(fresh, batch));
  }

  /** Counting must not hold up each batch for as long as the registry is unavailable. */
  private Future<Map<SchemaQuery, Match>> lookUp() {
    Future<Map<SchemaQuery, Match>> answer = shared.matches().lookUp(queries);
    return settings.mode() == Mode.COUNT && shared.matches().isRegistryUnavailable()
        ? Future.failedFuture("The schema registry is unavailable.")
        : answer;
  }

  private Future<Findings> findWith(Map<SchemaQuery, Match> matches, RecordBatch batch) {
    return keys.resolve(matches, shared.schemas())
        .compose(resolved -> values.resolve(matches, shared.schemas()))
        .compose(
            resolved ->
                keys.passesUnread() && values.passesUnread()
                    ? Future.succeededFuture(Findings.NONE)
                    : readOnWorker(batch));
  }

  private Future<Findings> readOnWorker(RecordBatch batch) {
    long queuedAtMs = shared.clock().nowMs();
    return shared
        .workers()
        .run(
            () -> {
              if (shared.clock().nowMs() - queuedAtMs > MAX_MS) {
                throw new TimeoutException("The broker is busy validating other records.");
              }
              try (RecordReader reader = new RecordReader(batch)) {
                return read(reader, contentWith(Math.max(MAX_INFLATED_BYTES, batch.sizeInBytes())));
              } catch (RuntimeException | Error bug) {
                LOG.error("Failed to validate records for {}", partition, bug);
                throw bug;
              }
            });
  }

  private Findings read(RecordReader reader, RecordContent record) {
    List<Fault> faults = new ArrayList<>();
    int invalid = 0;
    long spentMs = 0;
    long lastMs = shared.clock().nowMs();
    while (reader.next()) {
      int index = reader.index();
      if (spentMs > MAX_MS) {
        faults.add(
            new Fault(
                index,
                "Validating the batch took too long, and ended before record "
                    + index
                    + ". Send smaller batches, or simplify the schema."));
        return new Findings(invalid + 1, faults);
      }
      reader.readInto(record);
      Optional<String> fault =
          isTombstone(record)
              ? Optional.empty()
              : keys.fault(record.key(), index).or(() -> values.fault(record.value(), index));
      if (fault.isPresent() && ++invalid <= BatchValidator.MAX_FAULTS) {
        faults.add(new Fault(index, shortened(fault.get())));
      }
      long nowMs = shared.clock().nowMs();
      spentMs += Math.min(nowMs - lastMs, MAX_COUNTED_MS);
      lastMs = nowMs;
    }
    return new Findings(invalid, faults);
  }

  private static String shortened(String text) {
    return text.length() > MAX_REASON_LENGTH ? text.substring(0, MAX_REASON_LENGTH) + "…" : text;
  }

  private Verdict verdict(Findings found) {
    if (found.faults().isEmpty()) {
      return VALID;
    }
    var refusal =
        new RecordsRefusedException(
            ErrorCode.INVALID_RECORD, found.faults().get(0).message(), found.faults());
    return verdict(
        refusal,
        settings.mode() == Mode.REFUSE ? Outcome.REFUSED : Outcome.STORED,
        found.invalidRecords());
  }

  /** All clients retry after this error, and know that nothing was written. */
  private Verdict unchecked(RecordBatch batch, Throwable cause) {
    var refusal =
        new RecordsRefusedException(
            ErrorCode.NOT_ENOUGH_REPLICAS,
            shortened("The records can't be validated now. " + cause.getMessage()));
    return verdict(refusal, Outcome.UNCHECKED, batch.recordsCount());
  }

  private Verdict verdict(RecordsRefusedException refusal, Outcome outcome, int records) {
    var reason =
        new ValidationCounts.Reason(
            shared.clock().timestampMs(),
            partition.partition(),
            shortened(clientId),
            refusal.getMessage());
    return new Verdict(
        settings.mode() == Mode.REFUSE ? Optional.of(refusal) : Optional.empty(),
        () -> shared.counts().add(partition.topicId(), outcome, records, reason));
  }
}
