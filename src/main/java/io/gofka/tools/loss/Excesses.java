package io.gofka.tools.loss;

import io.gofka.client.TopicDescription;
import io.gofka.client.admin.Partial;
import io.gofka.client.admin.TopicSettings;
import io.gofka.client.fetch.OffsetRanges;
import io.gofka.common.Clock;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.DescribeTiersResponse;
import io.gofka.protocol.message.DescribeTiersResponse.DescribedTierPartition;
import io.gofka.protocol.message.DescribeTiersResponse.DescribedTierTopic;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.tiered.TieredTopic;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Measures how far partitions exceed a limit. A partition that can't be asked is missing from the
 * result. Records are counted by their offsets.
 */
public final class Excesses {
  /**
   * @param beyond an upper bound, because retention deletes only whole segments and uploads
   */
  public record Excess(long beyond, long total) {
    public Excess {
      beyond = Math.max(0, beyond);
    }
  }

  private final Tools tools;

  public Excesses(Tools tools) {
    this.tools = tools;
  }

  /** All records of the partitions. */
  Uni<Map<TopicPartition, Excess>> all(List<TopicPartition> partitions) {
    return ranges(partitions).map(ranges -> before(ranges.ends(), ranges));
  }

  /** The records that are only in the bucket. */
  Uni<Map<TopicPartition, Excess>> notOnDisk(List<TopicPartition> partitions) {
    return ranges(partitions)
        .chain(
            ranges ->
                tools
                    .topics()
                    .localStarts(List.copyOf(ranges.ends().keySet()))
                    .map(starts -> before(starts.value(), ranges)));
  }

  /** The records that are older than their partition's limit. */
  public Uni<Map<TopicPartition, Excess>> byTime(
      List<TopicPartition> partitions, ToLongFunction<TopicPartition> limitMs) {
    return ranges(partitions)
        .chain(
            ranges ->
                Multi.createFrom()
                    .iterable(
                        ranges.ends().keySet().stream()
                            .collect(Collectors.groupingBy(limitMs::applyAsLong))
                            .entrySet())
                    .onItem()
                    .transformToUniAndConcatenate(
                        alike ->
                            tools
                                .topics()
                                .offsetsAt(
                                    alike.getValue(), Clock.SYSTEM.timestampMs() - alike.getKey()))
                    .collect()
                    .<Map<TopicPartition, Excess>>in(
                        HashMap::new, (all, kept) -> all.putAll(before(kept.value(), ranges))));
  }

  private Uni<OffsetRanges> ranges(List<TopicPartition> partitions) {
    return tools.topics().writtenRanges(partitions).map(Partial::value);
  }

  private static Map<TopicPartition, Excess> before(
      Map<TopicPartition, Long> firstKept, OffsetRanges ranges) {
    Map<TopicPartition, Excess> found = new HashMap<>();
    firstKept.forEach(
        (partition, offset) -> {
          long start = ranges.starts().get(partition);
          long end = Math.max(offset, ranges.ends().get(partition));
          found.put(partition, new Excess(offset - start, end - start));
        });
    return found;
  }

  /** The bytes above their partition's limit, on the disks and in the bucket. */
  public Uni<Map<TopicPartition, Excess>> bySize(
      List<TopicDescription> topics, ToLongFunction<TopicPartition> limitBytes) {
    List<String> names = topics.stream().map(TopicDescription::name).toList();
    return tools
        .topics()
        .settings(names)
        .chain(settings -> sizes(topics, settings))
        .map(
            sizes -> {
              Map<TopicPartition, Excess> found = new HashMap<>();
              sizes.forEach(
                  (it, size) -> found.put(it, new Excess(size - limitBytes.applyAsLong(it), size)));
              return found;
            });
  }

  private Uni<Map<TopicPartition, Long>> sizes(
      List<TopicDescription> topics, List<TopicSettings> settings) {
    Set<String> tiered = with("remote.storage.enable", settings);
    Map<TopicPartition, Long> sizes = new HashMap<>();
    for (TopicDescription topic : topics) {
      for (var it : topic.partitions()) {
        if (!tiered.contains(topic.name()) && it.sizeBytes().isPresent()) {
          sizes.put(new TopicPartition(topic.name(), it.number()), it.sizeBytes().getAsLong());
        }
      }
    }
    if (tiered.isEmpty()) {
      return Uni.createFrom().item(sizes);
    }
    Set<String> withoutUploads = with("remote.log.copy.disable", settings);
    return tools
        .askBrokers(TieredTopic.describing(null))
        .onFailure()
        .recoverWithItem(List.of()) // Apache Kafka doesn't tell the size in its bucket.
        .invoke(answers -> answers.forEach(it -> addTiered(it, tiered, withoutUploads, sizes)))
        .replaceWith(sizes);
  }

  private static void addTiered(
      DescribeTiersResponse answer,
      Set<String> wanted,
      Set<String> withoutUploads,
      Map<TopicPartition, Long> sizes) {
    for (DescribedTierTopic topic : answer.topics()) {
      for (DescribedTierPartition it : topic.partitions()) {
        // While uploads are disabled, no bytes count as waiting.
        long notUploaded =
            withoutUploads.contains(topic.name()) ? it.localBytes() : it.waitingBytes();
        if (it.manifestRead() && wanted.contains(topic.name())) {
          sizes.put(new TopicPartition(topic.name(), it.index()), it.bucketBytes() + notUploaded);
        }
      }
    }
  }

  private static Set<String> with(String flag, List<TopicSettings> topics) {
    return topics.stream()
        .filter(it -> it.settings().containsKey(flag))
        .filter(it -> Boolean.parseBoolean(it.settings().get(flag).setting().value().orElse("")))
        .map(TopicSettings::topic)
        .collect(Collectors.toSet());
  }
}
