package io.gofka.cli.tiered;

import io.gofka.cli.text.Ages;
import io.gofka.client.ConfigResource;
import io.gofka.client.Plan;
import io.gofka.client.Setting;
import io.gofka.client.admin.Partial;
import io.gofka.client.fetch.OffsetRanges;
import io.gofka.common.Counts;
import io.gofka.common.ShellCommand;
import io.gofka.protocol.message.DescribeTiersResponse;
import io.gofka.protocol.message.DescribeTiersResponse.DescribedTierPartition;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.tiered.TieredTopic;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The plan to delete a tiered topic, which also says what a restore can bring back.
 *
 * @param outlook sentences, without the last full stop
 */
public record TieredDeletion(Plan deletion, String outlook) implements Plan {
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(10);
  private static final long UNKNOWN = -1;

  /**
   * The unchanged plan unless the brokers promise a restore. Apache Kafka doesn't, and no broker
   * tells a user who may not describe the cluster.
   */
  public static Plan of(Tools tools, String topic, Plan deletion) {
    return mayBeTiered(tools, topic)
        .chain(may -> may ? outlook(tools, topic) : Uni.createFrom().item(Optional.<String>empty()))
        .map(
            outlook ->
                outlook.<Plan>map(text -> new TieredDeletion(deletion, text)).orElse(deletion))
        .ifNoItem()
        .after(LONGEST_WAIT)
        .fail()
        .onFailure()
        .recoverWithItem(deletion)
        .await()
        .indefinitely();
  }

  /** Spares other topics the wait for every broker. */
  private static Uni<Boolean> mayBeTiered(Tools tools, String topic) {
    return tools
        .admin()
        .settings(ConfigResource.topic(topic))
        .map(
            settings ->
                Optional.ofNullable(settings.get("remote.storage.enable"))
                    .flatMap(Setting::value)
                    .filter(Boolean::parseBoolean)
                    .isPresent())
        .onFailure()
        .recoverWithItem(true);
  }

  private static Uni<Optional<String>> outlook(Tools tools, String topic) {
    return tools
        .askBrokers(TieredTopic.describing(topic))
        .chain(
            answers ->
                tools
                    .admin()
                    .topic(topic)
                    .chain(found -> tools.topics().ranges(List.of(found)))
                    .map(ranges -> outlook(topic, answers, endOffsets(ranges))));
  }

  private static Map<Integer, Long> endOffsets(Partial<OffsetRanges> ranges) {
    Map<Integer, Long> ends = new HashMap<>();
    ranges.value().ends().forEach((partition, end) -> ends.put(partition.partition(), end));
    ranges.unknownPartitions().forEach(partition -> ends.put(partition.partition(), UNKNOWN));
    return ends;
  }

  /**
   * @param endOffsets by partition; -1 if unknown
   */
  static Optional<String> outlook(
      String topic, List<DescribeTiersResponse> answers, Map<Integer, Long> endOffsets) {
    long delayMs =
        answers.stream().mapToLong(DescribeTiersResponse::deleteDelayMs).min().orElse(-1);
    if (delayMs < 0) {
      return Optional.empty();
    }
    Map<Integer, DescribedTierPartition> led = new HashMap<>();
    answers.stream()
        .sorted(Comparator.comparingLong(DescribeTiersResponse::metadataOffset))
        .flatMap(answer -> answer.topics().stream())
        .flatMap(described -> described.partitions().stream())
        .forEach(partition -> led.put(partition.index(), partition));
    String restore =
        "Its uploaded records can be restored for %s with `%s`. "
            .formatted(
                Ages.text(Duration.ofMillis(delayMs)),
                ShellCommand.of("gofka tiered restore %s", topic));
    if (!led.keySet().equals(endOffsets.keySet()) || endOffsets.containsValue(UNKNOWN)) {
      return Optional.of(
          restore
              + "All other records are lost; they can't be counted, because a leader doesn't answer");
    }
    if (led.values().stream().allMatch(it -> it.uploadedEndOffset() <= it.startOffset())) {
      return Optional.of("No record is uploaded, so none can be restored from the bucket");
    }
    long waiting =
        led.values().stream()
            .mapToLong(
                it ->
                    Math.max(
                        0,
                        endOffsets.get(it.index())
                            - Math.max(it.startOffset(), it.uploadedEndOffset())))
            .sum();
    return Optional.of(
        restore
            + (waiting == 0
                ? "All records are uploaded"
                : "Up to "
                    + Counts.of(waiting, "record")
                    + (waiting == 1
                        ? " isn't uploaded, and is lost"
                        : " aren't uploaded, and are lost")));
  }

  @Override
  public Uni<Void> apply() {
    return deletion.apply();
  }

  @Override
  public String toString() {
    return deletion + ". " + outlook;
  }
}
