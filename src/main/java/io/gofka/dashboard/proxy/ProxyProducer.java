package io.gofka.dashboard.proxy;

import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.NewRecord;
import io.gofka.client.SentRecord;
import io.gofka.client.Topic;
import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.gofka.common.WarningInterval;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.admission.Claim;
import io.gofka.dashboard.admission.RequestKind;
import io.gofka.dashboard.area.message.WriteChecks;
import io.gofka.dashboard.area.topic.TopicDefaults;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.ClientAnswers;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.proxy.ProxyBody.Entry;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.slf4j.Logger;

/**
 * Sends the records of a request as its caller. A refused request has sent nothing; otherwise each
 * record has its own outcome. Confined to the loop of the HTTP server.
 */
public final class ProxyProducer {
  private static final Logger LOG = Loggers.of(ProxyProducer.class);
  private static final long WAIT_MS = 30_000;
  private static final long WARNING_INTERVAL_MS = 60_000;

  /** While the client has the record. */
  private static final int BYTES_OF_SENT_RECORD = 500;

  /** With its entry in the answer. */
  private static final int BYTES_OF_OUTCOME = 100;

  /**
   * @param partition that the path names
   * @param wantsSummary whether the answer is a {@link ProxyOutcomes#summary}
   */
  public record Request(
      Caller caller,
      String topic,
      OptionalLong partition,
      ProxyBody.Format format,
      Buffer body,
      boolean wantsSummary) {}

  /**
   * What a valid body holds.
   *
   * @param partitions those that a record names, or that its key chooses
   */
  private record Content(int records, Set<Long> partitions) {}

  private final DashboardContext context;
  private final ProxySettings settings;
  private final Function<Caller, Future<Gofka>> clients;
  private final WriteChecks checks;
  private final WarningInterval warningInterval = new WarningInterval(WARNING_INTERVAL_MS);

  public ProxyProducer(
      DashboardContext context, ProxySettings settings, Function<Caller, Future<Gofka>> clients) {
    this.clients = clients;
    this.context = context;
    this.settings = settings;
    this.checks =
        new WriteChecks(
            context.cluster(),
            new TopicDefaults(
                context.cluster(), new ClientAnswers(context.client()), context.logins().rule()));
  }

  public ProxySettings settings() {
    return settings;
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
    int partitions = checks.partitions(request.topic());
    return checks
        .prepare()
        .compose(
            prepared -> context.vertx().executeBlocking(() -> check(request, partitions), false))
        .compose(
            content ->
                clients
                    .apply(request.caller())
                    .compose(client -> sendAll(client, request, content, claim)))
        .map(outcomes -> request.wantsSummary() ? summary(request, outcomes) : outcomes.answer());
  }

  /** After status 200, Fluent Bit shows no error, so only the node can tell of refused records. */
  private JsonObject summary(Request request, ProxyOutcomes outcomes) {
    JsonObject summary = outcomes.summary();
    Optional<String> errors = outcomes.errors();
    if (errors.isPresent() && warningInterval.tryBegin(Clock.SYSTEM.nowMs())) {
      LOG.warn(
          "Fluent Bit will not send refused records again. In its chunk for {}, {}",
          request.topic(),
          errors.get());
    }
    return summary;
  }

  private ProxyBody body(Request request) {
    return new ProxyBody(request.body(), request.format(), request.partition(), settings);
  }

  /** Reads the whole body, so that a mistake in its last record keeps the first from being sent. */
  private Content check(Request request, int partitions) {
    ProxyBody body = body(request);
    Set<Long> used = new TreeSet<>();
    int records = 0;
    for (Optional<Entry> next = body.next(); next.isPresent(); next = body.next(), records++) {
      Entry entry = next.get();
      if (entry.partition().orElse(0) >= partitions) {
        throw ProxyCodes.refusal(
            ProxyCodes.PARTITION_NOT_FOUND,
            "%s has no partition %s, only 0 to %s."
                .formatted(request.topic(), entry.partition().orElse(0), partitions - 1));
      }
      WriteChecks.partition(partitions, entry.partition(), entry.key()).ifPresent(used::add);
    }
    return new Content(records, used);
  }

  private Future<ProxyOutcomes> sendAll(
      Gofka client, Request request, Content content, Claim claim) {
    String name = request.topic();
    requireWritable(name, content.partitions());
    claim.raiseTo(
        RequestKind.bytesOfRecords(request.body().length())
            + (long) BYTES_OF_OUTCOME * content.records());
    claim.grow(
        (long) BYTES_OF_SENT_RECORD * Math.min(content.records(), ProxySending.RECORDS_OF_PART));

    Topic<byte[], byte[]> topic = Topic.of(name, Codec.bytes(), Codec.bytes());
    Function<Entry, Future<SentRecord>> sender =
        entry -> {
          OptionalLong partition = checks.partition(name, entry.partition(), entry.key());
          NewRecord record = topic.record(entry.key(), entry.value());
          return Gofka.toFuture(
              client.send(
                  partition.isEmpty() ? record : record.partition((int) partition.getAsLong())));
        };
    return new ProxySending(context.vertx(), body(request), content.records(), sender)
        .run(context.vertx().timer(WAIT_MS), claim.handOver());
  }

  /**
   * Many programs look only at the status, so a failure that is known in advance refuses the
   * request.
   */
  private void requireWritable(String topic, Set<Long> partitions) {
    if (checks.partitions(topic) == 0) {
      throw ProxyCodes.refusal(ProxyCodes.TOPIC_NOT_FOUND, "There is no topic " + topic + ".");
    }
    partitions.stream()
        .flatMap(partition -> checks.ofPartition(topic, OptionalLong.of(partition), null).stream())
        .findFirst()
        .ifPresent(
            why -> {
              throw Refused.unavailable("Nothing was written. " + why);
            });
  }
}
