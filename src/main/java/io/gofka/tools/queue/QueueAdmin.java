package io.gofka.tools.queue;

import io.gofka.client.Codec;
import io.gofka.client.ConfigResource;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.Position;
import io.gofka.client.Setting;
import io.gofka.client.Topic;
import io.gofka.client.connection.Call;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.GofkaField;
import io.gofka.protocol.GofkaField.Flag;
import io.gofka.protocol.StoppedPartition;
import io.gofka.protocol.message.DescribeShareGroupOffsetsRequest;
import io.gofka.protocol.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Uni;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Changes and describes a share group. Any thread may call it. */
public final class QueueAdmin {
  /**
   * @param settings empty for a user without {@code DescribeConfigs} on the group
   * @param stopped only of topics that the user may read, and of leaders that answer
   */
  public record Status(Optional<QueueSettings> settings, List<StoppedPartition> stopped) {}

  private static final String TAKES_DEAD_LETTERS = "errors.deadletterqueue.group.enable";

  private final Gofka kafka;

  public QueueAdmin(Gofka kafka) {
    this.kafka = kafka;
  }

  /**
   * Changes settings of a group, which needn't exist yet.
   *
   * @return the main settings afterwards; empty if the user may not see them
   */
  public Uni<Optional<QueueSettings>> change(String group, Map<String, String> changed) {
    return kafka
        .admin()
        .ensureSettings(ConfigResource.group(group), changed)
        .chain(() -> settings(group, changed));
  }

  /** Empty if the user may not see them. */
  public Uni<Optional<QueueSettings>> settings(String group) {
    return settings(group, Map.of());
  }

  private Uni<Optional<QueueSettings>> settings(String group, Map<String, String> changed) {
    return kafka
        .admin()
        .settings(ConfigResource.group(group))
        .map(all -> Optional.of(QueueSettings.of(all, changed)))
        .onFailure(GofkaException.AccessDenied.class)
        .recoverWithItem(Optional.empty());
  }

  public Uni<Status> status(String group) {
    return settings(group)
        .chain(this::checkDeadLetterTopic)
        .chain(
            settings ->
                settings.map(QueueSettings::keyOrder).orElse(true)
                    ? stopped(group).map(stopped -> new Status(settings, stopped))
                    : Uni.createFrom().item(new Status(settings, List.of())));
  }

  private Uni<Optional<QueueSettings>> checkDeadLetterTopic(Optional<QueueSettings> settings) {
    Optional<String> topic = settings.flatMap(QueueSettings::deadLetterTopic);
    if (topic.isEmpty()) {
      return Uni.createFrom().item(settings);
    }
    QueueSettings known = settings.orElseThrow();
    boolean isAutomatic = known.deadLettersAreAutomatic();
    String refuses =
        "lacks " + TAKES_DEAD_LETTERS + "=true" + (isAutomatic ? ", so dlq._other gets them" : "");
    return kafka
        .admin()
        .settings(ConfigResource.topic(topic.get()))
        .map(all -> takesDeadLetters(all) ? known : known.withDeadLetterProblem(refuses))
        .onFailure(QueueAdmin::isUnknownTopic)
        .recoverWithItem(isAutomatic ? known : known.withDeadLetterProblem("doesn't exist"))
        .onFailure(GofkaException.class)
        .recoverWithItem(known)
        .map(Optional::of);
  }

  /** Whether a topic with these settings allows dead letters. */
  public static boolean takesDeadLetters(Map<String, Setting> ofTopic) {
    return Optional.ofNullable(ofTopic.get(TAKES_DEAD_LETTERS))
        .flatMap(Setting::value)
        .map(Boolean::valueOf)
        .orElse(false);
  }

  private static boolean isUnknownTopic(Throwable cause) {
    return cause instanceof GofkaException failure
        && failure.code().equals(Optional.of(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.toString()));
  }

  /** Brokers that don't know the question answer without the field. */
  private Uni<List<StoppedPartition>> stopped(String group) {
    var asked = new DescribeShareGroupOffsetsRequestGroup().groupId(group).topics(List.of());
    var request =
        new DescribeShareGroupOffsetsRequest()
            .groups(List.of(asked))
            .unknownTaggedFields(Flag.ASKS_STOPPED_PARTITIONS.fields());
    return Tools.of(kafka)
        .askBrokers(Call.of(request))
        .map(
            answers ->
                answers.stream()
                    .flatMap(
                        answer ->
                            GofkaField.STOPPED_PARTITIONS.in(answer.unknownTaggedFields()).stream())
                    .flatMap(List::stream)
                    .sorted(Comparator.comparing(StoppedPartition::partition))
                    .toList());
  }

  /** The key of the record that holds a partition. Empty if it has none, or can't be read now. */
  public Uni<Optional<byte[]>> key(StoppedPartition stopped) {
    return kafka
        .read(
            Topic.of(stopped.partition().topic(), Codec.bytes(), Codec.bytes()),
            stopped.partition().partition(),
            Position.offset(stopped.offset()),
            Position.offset(stopped.offset() + 1))
        .toUni()
        .map(
            record ->
                Optional.ofNullable(record)
                    .filter(found -> found.offset() == stopped.offset())
                    .map(found -> found.key()))
        .ifNoItem()
        .after(Tools.of(kafka).patience())
        .recoverWithItem(Optional.empty())
        .onFailure(GofkaException.class)
        .recoverWithItem(Optional.empty());
  }
}
