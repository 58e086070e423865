package io.gofka.dashboard.area.message;

import io.gofka.client.KafkaRecord;
import io.gofka.common.Clock;
import io.gofka.dashboard.area.message.ReadPiece.Placed;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.tools.inspect.SchemaEncoder;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;

/** Sends records that were written in a form, and stored ones again. */
final class RecordCommands {
  private static final int MAX_AT_ONCE = 1_000;
  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final String UNDONE = WrittenRecord.UNDONE;

  private final WriteChecks checks;
  private final RecordQuestions stored;
  private final TopicSchemas schemas;

  RecordCommands(WriteChecks checks, RecordQuestions stored, TopicSchemas schemas) {
    this.schemas = schemas;
    this.checks = checks;
    this.stored = stored;
  }

  List<Call> calls() {
    return List.of(
        new Call(
            "record.send",
            "POST",
            "/topics/{topic}/records",
            Access.COMMAND,
            Permission.onTopic(Operation.WRITE)
                .and(
                    Permission.ifGiven(
                        "source",
                        Permission.on(Operation.READ, ResourceType.TOPIC, "source"),
                        Permission.NONE)),
            "Sends a record, or several alike. Answers when all in-sync replicas have them.",
            TopicSchemas.withFields(
                Field.required("topic", Field.Type.TEXT, "Name of the topic."),
                Field.optional(
                    "partition", Field.Type.WHOLE, "Partition; the key decides if missing."),
                Field.optional("key", Field.Type.TEXT, "Key; {n} becomes the record's number."),
                Field.optional(
                    "value",
                    Field.Type.TEXT,
                    "Value, with {n} as in the key; a tombstone if missing."),
                Field.optional(
                    "format",
                    Field.Type.TEXT,
                    "What the value is: text, json, hex, base64, a number such as int64, or schema for JSON that a schema encodes."),
                Field.optional("keyFormat", Field.Type.TEXT, "What the key is; see format."),
                Field.optional("source", Field.Type.TEXT, "Topic of a record that is sent again."),
                Field.optional("sourcePartition", Field.Type.WHOLE, "Its partition."),
                Field.optional("sourceOffset", Field.Type.WHOLE, "Its offset."),
                RecordQuestions.ISOLATION,
                Field.optional(
                    "keep",
                    Field.Type.LIST,
                    "Which of its key, value and headers are taken unchanged."),
                Field.optional(
                    "headers",
                    Field.Type.LIST,
                    "Headers, each with name and value, or with source: the index of one to take from there."),
                Field.optional(
                    "placeholders",
                    Field.Type.TRUTH,
                    "false stores {n} as it is. If missing: true, but false with a source."),
                Field.optional(
                    "times", Field.Type.WHOLE, "Number of records, 1 if missing, up to 1000."),
                Field.optional(
                    "first", Field.Type.WHOLE, "Value of {n} in the first record, 1 if missing.")),
            this::send));
  }

  private Future<JsonObject> send(Arguments wanted) {
    checks.ofTopic(wanted.caller(), wanted.text("topic")).ifPresent(RecordCommands::refuse);
    Future<Optional<SchemaEncoder>> ofKey = schemas.encoder(wanted, "key", "keyFormat");
    Future<Optional<SchemaEncoder>> ofValue = schemas.encoder(wanted, "value", "format");
    return Future.all(checks.prepare(), ofKey, ofValue)
        .compose(prepared -> source(wanted))
        .map(source -> new WrittenRecord(wanted, source, ofKey.result(), ofValue.result()))
        .compose(written -> send(wanted, written));
  }

  private static void refuse(String why) {
    throw new Refused(UNDONE + " " + why);
  }

  private Future<Optional<KafkaRecord<byte[], byte[]>>> source(Arguments wanted) {
    Optional<String> topic = wanted.optionalText("source");
    OptionalLong partition = wanted.optionalWhole("sourcePartition");
    OptionalLong offset = wanted.optionalWhole("sourceOffset");
    if (topic.isPresent() != partition.isPresent() || topic.isPresent() != offset.isPresent()) {
      refuse("Give source, sourcePartition and sourceOffset together.");
    }
    return topic.isEmpty()
        ? Future.succeededFuture(Optional.empty())
        : stored
            .find(wanted, topic.get(), partition.getAsLong(), offset.getAsLong())
            .map(Optional::of);
  }

  private Future<JsonObject> send(Arguments wanted, WrittenRecord written) {
    long times = wanted.optionalWhole("times").orElse(1);
    if (times < 1 || times > MAX_AT_ONCE) {
      throw new Refused(UNDONE + " One call sends 1 to " + MAX_AT_ONCE + " records.");
    }
    long first = wanted.optionalWhole("first").orElse(1);
    checks
        .ofPartition(wanted.text("topic"), wanted.optionalWhole("partition"), written.key(first))
        .ifPresent(RecordCommands::refuse);
    var leaders = new MissingLeaders(schemas.context(), wanted.caller(), wanted.text("topic"));
    OptionalLong partition =
        checks.partition(
            wanted.text("topic"), wanted.optionalWhole("partition"), written.key(first));
    return (partition.isEmpty()
            ? Future.<Void>succeededFuture()
            : leaders.require((int) partition.getAsLong(), UNDONE))
        .compose(answers -> requireMemory(wanted, written, first + times - 1, times))
        .compose(
            room ->
                onWorker(
                    () ->
                        LongStream.range(first, first + times)
                            .mapToObj(
                                number -> new Placed("record " + number, written.numbered(number)))
                            .toList()))
        .compose(records -> send(wanted, records));
  }

  /** The last record of a series is the largest, because its number is the longest. */
  private Future<?> requireMemory(Arguments wanted, WrittenRecord written, long last, long times) {
    return times == 1
        ? Future.succeededFuture()
        : onWorker(() -> Sending.bytes(written.numbered(last)))
            .andThen(size -> wanted.requireMemory(size.succeeded() ? times * size.result() : 0));
  }

  private <T> Future<T> onWorker(Callable<T> work) {
    return schemas.context().vertx().executeBlocking(work, false);
  }

  private Future<JsonObject> send(Arguments wanted, List<Placed> records) {
    long begunAtMs = Clock.SYSTEM.timestampMs();
    return Sending.all(schemas.context(), wanted.caller(), records, UNDONE, PATIENCE)
        .map(sent -> sent.get(sent.size() - 1))
        .map(
            last ->
                new JsonObject()
                    .put("topic", last.topic())
                    .put("partition", last.partition())
                    .put("offset", last.offset())
                    .put("sent", records.size())
                    .put("ms", Clock.SYSTEM.timestampMs() - begunAtMs));
  }
}
