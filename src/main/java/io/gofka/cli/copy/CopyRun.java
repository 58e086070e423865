package io.gofka.cli.copy;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.consume.WholeRange;
import io.gofka.cli.record.CopySender;
import io.gofka.client.ConfigResource;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.KafkaRecord;
import io.gofka.client.NewTopic;
import io.gofka.common.Counts;
import io.gofka.common.ErrorCode;
import io.gofka.mirror.plan.StricterSettings;
import io.gofka.tools.admin.Tools;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Writes a range into the target topic, and says what the topic holds if that fails. */
final class CopyRun {
  /**
   * @param creation empty if the topic exists
   * @param keepsPartitions false if keys choose the partitions anew
   */
  record Target(
      String name, Optional<NewTopic> creation, CopiedSettings settings, boolean keepsPartitions) {}

  private final ClientConnection connection;
  private final Gofka kafka;
  private final Target target;

  /** Null until the first record has passed its check, so that a refusal leaves no topic behind. */
  private CopySender sender;

  CopyRun(ClientConnection connection, Gofka kafka, Target target) {
    this.connection = connection;
    this.kafka = kafka;
    this.target = target;
  }

  /**
   * Returns the number of records.
   *
   * @param check comes before the target is created
   * @param checkAtTarget comes afterwards
   */
  long copy(
      WholeRange range,
      Predicate<KafkaRecord<byte[], byte[]>> isWanted,
      Consumer<KafkaRecord<byte[], byte[]>> check,
      Consumer<KafkaRecord<byte[], byte[]>> checkAtTarget)
      throws InterruptedException {
    Consumer<KafkaRecord<byte[], byte[]>> copyIfWanted =
        record -> {
          if (isWanted.test(record)) {
            check.accept(record);
            CopySender ready = sender();
            checkAtTarget.accept(record);
            ready.send(record);
          }
        };
    try {
      if (!range.read(copyIfWanted)) {
        throw new GofkaException.Refused("The command was stopped", "STOPPED");
      }
    } catch (RuntimeException failure) {
      throw sender == null ? failure : incomplete(failure, sender.awaitAnswers());
    }
    long copied = sender().awaitAnswers();
    try {
      sender.check();
    } catch (GofkaException failure) {
      throw incomplete(failure, copied);
    }
    finishSettings();
    return copied;
  }

  private CopySender sender() {
    if (sender == null) {
      target.creation().ifPresent(this::create);
      sender = new CopySender(connection, kafka, target.name(), target.keepsPartitions());
    }
    return sender;
  }

  private void create(NewTopic topic) {
    if (!connection.await(Tools.of(kafka).topics().create(topic))) {
      throw exists(target.name());
    }
    connection.await(kafka.admin().ensureTopic(topic)); // Waits until the brokers know the topic.
    if (!target.settings().atLeast().isEmpty()) {
      keepStricterSettings();
    }
  }

  /** Only the new topic tells which defaults it has got, and which settings its cluster knows. */
  private void keepStricterSettings() {
    var topic = ConfigResource.topic(target.name());
    Map<String, String> inherited = new HashMap<>();
    try {
      connection
          .await(kafka.admin().settings(topic))
          .forEach((name, setting) -> setting.value().ifPresent(it -> inherited.put(name, it)));
      inherited.keySet().removeAll(target.settings().first().keySet());
      Map<String, String> stricter = StricterSettings.of(target.settings().atLeast(), inherited);
      if (!stricter.isEmpty()) {
        connection.await(kafka.admin().ensureSettings(topic, stricter));
      }
    } catch (GofkaException.AccessDenied denied) {
      connection.warn(
          "The target may be less durable than the source. To keep min.insync.replicas and the like, you need DescribeConfigs and AlterConfigs on it, or --config.");
    }
  }

  static GofkaException exists(String topic) {
    return new GofkaException.Refused(
        "The target '%s' exists already. Name another target, or give --append to add the records to it"
            .formatted(topic),
        ErrorCode.TOPIC_ALREADY_EXISTS.toString());
  }

  private void finishSettings() {
    Map<String, String> settings = target.settings().afterwards();
    if (settings.isEmpty()) {
      return;
    }
    try {
      connection.await(kafka.admin().ensureSettings(ConfigResource.topic(target.name()), settings));
    } catch (RuntimeException failure) {
      throw with(
          failure,
          "All records are copied, but %s still needs the settings %s."
              .formatted(target.name(), settings));
    }
  }

  private GofkaException incomplete(RuntimeException failure, long copied) {
    String remedy =
        target.creation().isPresent()
            ? "Delete that topic before you copy again."
            : "Copying again would repeat them.";
    return with(
        failure,
        "The copy is incomplete: %s has acknowledged %s. %s"
            .formatted(target.name(), Counts.of(copied, "record"), remedy));
  }

  private GofkaException with(RuntimeException failure, String outcome) {
    CommandError error = connection.error(failure);
    String end = error.message().endsWith(".") ? " " : ". ";
    return new GofkaException.Refused(error.message() + end + outcome, error.code());
  }
}
