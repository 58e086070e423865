package io.gofka.dashboard.proxy;

import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.NewRecord;
import io.gofka.client.SentRecord;
import io.gofka.client.Topic;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.admission.Claim;
import io.gofka.dashboard.area.message.WriteChecks;
import io.gofka.dashboard.area.topic.TopicDefaults;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.ClientAnswers;
import io.gofka.dashboard.call.Failures;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.proxy.ProxyBody.Entry;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Sends the records of a request as its caller. A refused request has sent nothing; otherwise each
 * record has its own outcome. Confined to the loop of the HTTP server.
 */
public final class ProxyProducer {
  private static final long WAIT_MS = 30_000;

  private static final int BYTES_OF_RECORD = 500;

  /**
   * @param partition that the path names
   */
  public record Request(
      Caller caller, String topic, OptionalLong partition, ProxyBody.Format format, Buffer body) {}

  private final DashboardContext context;
  private final Function<Caller, Future<Gofka>> clients;
  private final WriteChecks checks;

  public ProxyProducer(DashboardContext context, Function<Caller, Future<Gofka>> clients) {
    this.clients = clients;
    this.context = context;
    this.checks =
        new WriteChecks(
            context.cluster(),
            new TopicDefaults(
                context.cluster(), new ClientAnswers(context.client()), context.logins().rule()));
  }

  /**
   * The caller must be allowed to write to the topic: a refusal tells whether it exists.
   *
   * @param claim of the request; is held until the cluster has confirmed or refused each record
   */
  public Future<JsonObject> send(Request request, Claim claim) {
    checks
        .ofTopic(request.caller(), request.topic())
        .ifPresent(
            why -> {
              throw ProxyCodes.refusal(
                  checks.partitions(request.topic()) == 0
                      ? ProxyCodes.TOPIC_NOT_FOUND
                      : ProxyCodes.FORBIDDEN,
                  why);
            });
    return checks
        .prepare()
        .compose(
            prepared ->
                context
                    .vertx()
                    .executeBlocking(
                        () ->
                            ProxyBody.read(
                                request.body().getBytes(), request.format(), request.partition()),
                        false))
        .compose(
            records ->
                clients
                    .apply(request.caller())
                    .map(client -> sendAll(client, request, records, claim)))
        .compose(this::answerInTime);
  }

  private Future<JsonObject> answerInTime(List<Future<SentRecord>> sent) {
    var limit = context.vertx().timer(WAIT_MS);
    Future.join(sent).onComplete(over -> limit.cancel());
    return limit.otherwiseEmpty().map(over -> answer(sent));
  }

  private List<Future<SentRecord>> sendAll(
      Gofka client, Request request, List<Entry> records, Claim claim) {
    String name = request.topic();
    requirePartitions(name, records);
    requireWritable(name, records);
    Topic<byte[], byte[]> topic = Topic.of(name, Codec.bytes(), Codec.bytes());
    claim.grow((long) BYTES_OF_RECORD * records.size());

    List<Future<SentRecord>> sent = new ArrayList<>();
    for (Entry entry : records) {
      OptionalLong partition = checks.partition(name, entry.partition(), entry.key());

      NewRecord record = topic.record(entry.key(), entry.value());
      sent.add(
          Gofka.toFuture(
              client.send(
                  partition.isEmpty() ? record : record.partition((int) partition.getAsLong()))));
    }
    Claim untilConfirmed = claim.handOver();
    Future.join(sent).onComplete(over -> untilConfirmed.release());
    return sent;
  }

  /**
   * Many programs look only at the status, so a failure that is known in advance refuses the
   * request.
   */
  private void requireWritable(String topic, List<Entry> records) {
    records.stream()
        .map(entry -> checks.partition(topic, entry.partition(), entry.key()))
        .distinct()
        .flatMap(partition -> checks.ofPartition(topic, partition, null).stream())
        .findFirst()
        .ifPresent(
            why -> {
              throw Refused.unavailable("Nothing was written. " + why);
            });
  }

  private void requirePartitions(String topic, List<Entry> records) {
    int count = checks.partitions(topic);
    if (count == 0) {
      throw ProxyCodes.refusal(ProxyCodes.TOPIC_NOT_FOUND, "There is no topic " + topic + ".");
    }
    for (Entry entry : records) {
      if (entry.partition().orElse(0) >= count) {
        throw ProxyCodes.refusal(
            ProxyCodes.PARTITION_NOT_FOUND,
            "%s has no partition %s, only 0 to %s."
                .formatted(topic, entry.partition().getAsLong(), count - 1));
      }
    }
  }

  private static JsonObject answer(List<Future<SentRecord>> sent) {
    return JsonObject.of(
            "offsets", new JsonArray(sent.stream().map(ProxyProducer::outcome).toList()))
        .putNull("key_schema_id")
        .putNull("value_schema_id");
  }

  private static JsonObject outcome(Future<SentRecord> sent) {
    if (!sent.isComplete()) {
      return failure(
          ProxyCodes.RETRIABLE_KAFKA_ERROR,
          "The cluster has not confirmed the record for "
              + WAIT_MS / 1_000
              + " s. It can still be written within two minutes.");
    }
    if (sent.succeeded()) {
      return JsonObject.of("partition", sent.result().partition(), "offset", sent.result().offset())
          .putNull("error_code")
          .putNull("error");
    }
    Refused refused = Failures.refusal(sent.cause(), "The record was not written");
    return switch (refused.kind()) {
      case NO_ANSWER ->
          failure(
              ProxyCodes.RETRIABLE_KAFKA_ERROR,
              "The record may have been written. " + refused.getMessage());
      case FORBIDDEN, UNAVAILABLE -> failure(ProxyCodes.of(refused), refused.getMessage());
      default -> failure(ProxyCodes.KAFKA_ERROR, String.valueOf(sent.cause().getMessage()));
    };
  }

  private static JsonObject failure(int code, String message) {
    return new JsonObject()
        .putNull("partition")
        .putNull("offset")
        .put("error_code", code)
        .put("error", message);
  }
}
