package io.gofka.dashboard.area.message;

import io.gofka.client.KafkaRecord;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.area.message.Lane.Window;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.ClientAnswers;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.platform.security.Operation;
import io.gofka.tools.inspect.DecodedRecord;
import io.gofka.tools.inspect.RecordDecoder;
import io.gofka.tools.inspect.SchemaText;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Single records, and the exact bytes of their keys and values. */
final class RecordQuestions {
  private static final int MAX_PART_BYTES = 512 * 1024;
  private static final long KEPT_MS = 30_000;
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  static final Field ISOLATION =
      Field.optional(
          "isolation",
          Field.Type.TEXT,
          "read_uncommitted also finds records of open and aborted transactions.");

  private static final List<Field> PLACE =
      List.of(
          Field.required("topic", Field.Type.TEXT, "Name of the topic."),
          Field.required("partition", Field.Type.WHOLE, "Number of the partition."),
          Field.required("offset", Field.Type.WHOLE, "Offset of the record."),
          ISOLATION);

  private final DashboardContext context;
  private final Vertx vertx;
  private final ClientAnswers client;
  private final Call batches;
  private final TopicSchemas schemas;

  /** A long value is asked for in parts; it isn't read again for each of them. */
  private KafkaRecord<byte[], byte[]> last;

  private boolean lastIsUncommitted;
  private long forget = -1;

  RecordQuestions(
      DashboardContext context, ClientAnswers client, Call batches, TopicSchemas schemas) {
    this.schemas = schemas;
    this.context = context;
    this.vertx = context.vertx();
    this.batches = batches;
    this.client = client;
  }

  List<Call> calls() {
    return List.of(
        new Call(
            "record",
            "GET",
            "/topics/{topic}/partitions/{partition}/records/{offset}",
            Access.RECORDS,
            Permission.onTopic(Operation.READ),
            "One record. Long values are cut; their bytes are at …/bytes.",
            SchemaChoices.withFields(
                Stream.concat(
                    PLACE.stream(),
                    Stream.of(
                        Field.optional(
                            "keyFormat", Field.Type.TEXT, "How to read the key, such as int64."),
                        Field.optional("valueFormat", Field.Type.TEXT, "How to read the value.")))),
            asked -> BucketWaits.limit(context, asked, show(asked))),
        new Call(
            "record.bytes",
            "GET",
            "/topics/{topic}/partitions/{partition}/records/{offset}/bytes",
            Access.RECORDS,
            Permission.onTopic(Operation.READ),
            "Some bytes of a record's key or value, in base64, and how many there are.",
            SchemaChoices.withFields(
                Stream.concat(
                    PLACE.stream(),
                    Stream.of(
                        Field.optional("of", Field.Type.TEXT, "key or value; value if missing."),
                        Field.optional(
                            "json",
                            Field.Type.TRUTH,
                            "Return the JSON that the schema decodes, instead of the stored bytes."),
                        Field.optional("from", Field.Type.WHOLE, "First byte; 0 if missing.")))),
            asked ->
                BucketWaits.limit(context, asked, bytes(asked)).map(bytes -> part(bytes, asked))));
  }

  private Future<JsonObject> show(Arguments asked) {
    RecordDecoder decoder = schemas.decoder(asked::optionalText, asked.caller());
    return batches
        .answer()
        .apply(asked)
        .transform(
            facts -> {
              if (facts.failed()) {
                return decoded(asked, decoder).map(RecordData::of);
              }
              Optional<String> hidden = whyHidden(facts.result(), asked.whole("offset"));
              boolean isWanted = isUncommitted(asked) && !facts.result().containsKey("marker");
              return hidden.isPresent() && !isWanted
                  ? Future.failedFuture(Refused.notFound(hidden.get()))
                  : decoded(asked, decoder)
                      .map(record -> RecordData.of(record).put("batch", facts.result()));
            })
        .map(shown -> TopicSchemas.withTrouble(shown, decoder));
  }

  private Future<DecodedRecord> decoded(Arguments asked, RecordDecoder decoder) {
    Context loop = vertx.getOrCreateContext();
    return find(asked)
        .compose(
            record ->
                decoder
                    .fetch(record)
                    .compose(ready -> loop.executeBlocking(() -> decoder.decode(record), false)));
  }

  /** The part of a record, or with {@code json} what its schema has read of it. */
  private Future<byte[]> bytes(Arguments asked) {
    String of = asked.optionalText("of").orElse("value");
    if (!of.equals("key") && !of.equals("value")) {
      throw new Refused("There are only bytes of the key and the value, not of " + of + ".");
    }
    if (!asked.truth("json", false)) {
      return find(asked).map(record -> of.equals("key") ? record.key() : record.value());
    }
    return decoded(asked, schemas.decoder(asked::optionalText, asked.caller()))
        .map(record -> of.equals("key") ? record.keySchema() : record.valueSchema())
        .map(
            schema ->
                schema
                    .flatMap(SchemaText::json)
                    .orElseThrow(
                        () -> new Refused("No schema reads the " + of + " of this record."))
                    .getBytes(StandardCharsets.UTF_8));
  }

  /** Why a consumer of committed records gets nothing at an offset of this batch. */
  static Optional<String> whyHidden(JsonObject batch, long offset) {
    if (batch.containsKey("marker")) {
      return Optional.of(
          "Offset "
              + offset
              + " holds no record. It is the marker that ended a transaction: "
              + batch.getString("marker")
              + ".");
    }
    JsonObject transaction = batch.getJsonObject("transaction", new JsonObject());
    String outcome = transaction.getString("outcome", "");
    String record = "The record at offset " + offset;
    String whose = "The transaction of producer " + batch.getLong("producerId");
    if (outcome.equals("abort")) {
      return Optional.of(
          record
              + " was dropped. "
              + whose
              + " was aborted at offset "
              + transaction.getLong("marker")
              + ".");
    }
    if (outcome.equals("open")) {
      return Optional.of(record + " is not committed. " + whose + " is still open.");
    }
    return batch.getBoolean("stable", true)
        ? Optional.empty()
        : Optional.of(record + " is held back. A transaction that began before it is still open.");
  }

  private Future<KafkaRecord<byte[], byte[]>> find(Arguments asked) {
    return find(asked, asked.text("topic"), asked.whole("partition"), asked.whole("offset"));
  }

  private static boolean isUncommitted(Arguments asked) {
    return Selection.isUncommitted(asked.optionalText("isolation"));
  }

  /** The caller must be allowed to read the topic: the record may have been read for another. */
  Future<KafkaRecord<byte[], byte[]>> find(
      Arguments asked, String topic, long partition, long offset) {
    boolean uncommitted = isUncommitted(asked);
    Window window = new Window(Math.toIntExact(partition), offset, offset + 1);
    if (last != null
        && lastIsUncommitted == uncommitted
        && last.topic().equals(topic)
        && last.partition() == partition
        && last.offset() == offset) {
      return Future.succeededFuture(last);
    }
    String place = topic + "-" + partition + " has no record at offset " + offset + ".";
    return client
        .ask(
            asked.caller(),
            "The record can't be shown.",
            gofka ->
                new TopicReads(gofka, topic, uncommitted)
                    .read(window)
                    .toUni()
                    .ifNoItem()
                    .after(PATIENCE)
                    .failWith(
                        () ->
                            new Refused(
                                "The record can't be shown. The leader of "
                                    + topic
                                    + "-"
                                    + partition
                                    + " has not answered for "
                                    + PATIENCE.toSeconds()
                                    + " s.")))
        .map(
            record -> {
              if (record == null || record.offset() != offset) {
                throw Refused.notFound(
                    place
                        + " It was deleted by age, size or key, or nothing was written there."
                        + otherCauses());
              }
              lastIsUncommitted = uncommitted;
              keep(record);
              return record;
            });
  }

  /** A node tells these cases apart by the batch, before it reads the record. */
  private String otherCauses() {
    return context.cluster().gap(Gap.Part.INTERNALS).isEmpty()
        ? ""
        : " The offset may also be a transaction's marker, or hidden by an open or aborted transaction.";
  }

  private void keep(KafkaRecord<byte[], byte[]> record) {
    last = record;
    vertx.cancelTimer(forget);
    forget = vertx.setTimer(KEPT_MS, due -> last = null);
  }

  private static JsonObject part(byte[] bytes, Arguments asked) {
    if (bytes == null) {
      throw new Refused("This record has no " + asked.optionalText("of").orElse("value") + ".");
    }
    int from = (int) Math.min(bytes.length, Math.max(0, asked.optionalWhole("from").orElse(0)));
    int to = Math.min(bytes.length, from + MAX_PART_BYTES);
    return new JsonObject()
        .put("size", bytes.length)
        .put("from", from)
        .put("base64", Base64.getEncoder().encodeToString(Arrays.copyOfRange(bytes, from, to)));
  }
}
