package io.gofka.dashboard.area.message;

import io.gofka.client.Gofka;
import io.gofka.client.NewRecord;
import io.gofka.client.SentRecord;
import io.gofka.client.send.Murmur2;
import io.gofka.common.Clock;
import io.gofka.dashboard.area.topic.Standards;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.ClientAnswers;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.platform.security.Operation;
import io.smallrye.mutiny.Multi;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Sends records that were written in a form. */
final class RecordCommands {
  private static final int MAX_AT_ONCE = 1_000;
  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final String UNDONE = "The record was not written.";

  private final Cluster cluster;
  private final ClientAnswers client;
  private final Standards standards;

  RecordCommands(Cluster cluster, ClientAnswers client, Standards standards) {
    this.cluster = cluster;
    this.client = client;
    this.standards = standards;
  }

  List<Call> calls() {
    return List.of(
        new Call(
            "record.send",
            "POST",
            "/topics/{topic}/records",
            Access.COMMAND,
            Permission.onTopic(Operation.WRITE),
            "Sends a record, or several alike. Answers when all in-sync replicas have them.",
            List.of(
                Field.required("topic", Field.Type.TEXT, "Name of the topic."),
                Field.optional(
                    "partition", Field.Type.WHOLE, "Partition; the key decides if missing."),
                Field.optional("key", Field.Type.TEXT, "Key; {n} becomes the record's number."),
                Field.optional(
                    "value",
                    Field.Type.TEXT,
                    "Value, with {n} as in the key; a tombstone if missing."),
                Field.optional("format", Field.Type.TEXT, "What the value is: text, json or hex."),
                Field.optional("headers", Field.Type.LIST, "Headers, each with name and value."),
                Field.optional(
                    "times", Field.Type.WHOLE, "Number of records, 1 if missing, up to 1000."),
                Field.optional(
                    "first", Field.Type.WHOLE, "Number of the first one, 1 if missing.")),
            this::send));
  }

  private Future<JsonObject> send(Arguments wanted) {
    WrittenRecord written = WrittenRecord.of(wanted);
    TopicImage topic =
        cluster
            .image()
            .topic(written.topic())
            .orElseThrow(() -> new Refused(UNDONE + " There is no topic " + written.topic() + "."));
    if (topic.internal()) {
      throw new Refused(UNDONE + " Only the cluster writes to " + topic.name() + ".");
    }
    long times = wanted.optionalWhole("times").orElse(1);
    if (times < 1 || times > MAX_AT_ONCE) {
      throw new Refused(UNDONE + " One call sends 1 to " + MAX_AT_ONCE + " records.");
    }
    long first = wanted.optionalWhole("first").orElse(1);
    List<NewRecord> records = new ArrayList<>();
    for (long number = first; number < first + times; number++) {
      records.add(written.numbered(number));
    }
    long begunAtMs = Clock.SYSTEM.timestampMs();
    return standards
        .renew()
        .compose(
            known -> {
              checkPartition(topic, written, first);
              return client.ask(wanted.caller(), UNDONE, gofka -> sendAll(gofka, records));
            })
        .map(
            last ->
                new JsonObject()
                    .put("topic", last.topic())
                    .put("partition", last.partition())
                    .put("offset", last.offset())
                    .put("sent", times)
                    .put("ms", Clock.SYSTEM.timestampMs() - begunAtMs));
  }

  private static io.smallrye.mutiny.Uni<SentRecord> sendAll(Gofka gofka, List<NewRecord> records) {
    return gofka
        .sendAll(Multi.createFrom().iterable(records))
        .collect()
        .last()
        .ifNoItem()
        .after(PATIENCE)
        .failWith(
            () ->
                new Refused(
                    "The cluster has not confirmed this for "
                        + PATIENCE.toSeconds()
                        + " s. It can still be written within two minutes."));
  }

  /** The client would try for two minutes what can't succeed now. */
  private void checkPartition(TopicImage topic, WrittenRecord written, long first) {
    int count = topic.partitions().size();
    if (written.partition().isPresent()
        && (written.partition().getAsLong() < 0 || written.partition().getAsLong() >= count)) {
      throw new Refused(
          UNDONE + " " + topic.name() + " has the partitions 0 to " + (count - 1) + ".");
    }
    Optional<Integer> partition =
        written.partition().isPresent()
            ? Optional.of((int) written.partition().getAsLong())
            : written.keyBytes(first).map(key -> (Murmur2.hash(key) & Integer.MAX_VALUE) % count);
    partition.ifPresent(number -> checkCopies(topic, number));
  }

  private void checkCopies(TopicImage topic, int number) {
    PartitionImage partition = topic.partitions().get(number);
    if (!partition.hasLeader()) {
      throw new Refused(
          UNDONE
              + " Partition "
              + number
              + " has no leader. It comes back with one of the brokers "
              + partition.replicas()
              + ".");
    }
    int required =
        standards
            .topic(cluster.image().overrides(ConfigResource.topic(topic.name())))
            .get(TopicConfigs.MIN_INSYNC_REPLICAS);
    int inSync = partition.isr().size();
    if (inSync < required) {
      throw new Refused(
          UNDONE
              + " Only "
              + inSync
              + " of "
              + required
              + " required replicas "
              + (inSync == 1 ? "is" : "are")
              + " in sync.");
    }
  }
}
