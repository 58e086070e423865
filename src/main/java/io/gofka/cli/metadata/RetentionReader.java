package io.gofka.cli.metadata;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.metadata.RetentionPreview.Expiry;
import io.gofka.cli.metadata.RetentionPreview.Limit;
import io.gofka.cli.tiered.TieredCommand;
import io.gofka.client.TopicDescription;
import io.gofka.client.admin.TopicSettings;
import io.gofka.client.fetch.OffsetRanges;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.DescribeTiersResponse;
import io.gofka.protocol.message.DescribeTiersResponse.DescribedTierPartition;
import io.gofka.protocol.message.DescribeTiersResponse.DescribedTierTopic;
import io.gofka.tools.admin.Tools;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Asks a cluster which records are beyond their topics' retention. Used once. */
final class RetentionReader {
  private final ClientConnection connection;
  private final Tools tools;
  private final Map<String, TopicDescription> topics = new TreeMap<>();
  private final List<Expiry> expiries = new ArrayList<>();
  private final Set<String> unchecked = new TreeSet<>();

  RetentionReader(ClientConnection connection, Tools tools) {
    this.connection = connection;
    this.tools = tools;
  }

  RetentionPreview read() {
    // The hold doesn't apply to internal topics.
    connection.await(tools.admin().topics()).stream()
        .filter(it -> !it.internal())
        .forEach(it -> topics.put(it.name(), it));
    List<TopicSettings> deleting = new ArrayList<>();
    List<String> compacted = new ArrayList<>();
    for (TopicSettings topic :
        connection.await(tools.topics().settings(List.copyOf(topics.keySet())))) {
      if (topic.error() != ErrorCode.NONE) {
        unchecked.add(topic.topic());
        continue;
      }
      if (value(topic, "cleanup.policy").contains("compact")) {
        compacted.add(topic.topic());
      }
      if (value(topic, "cleanup.policy").contains("delete")) {
        deleting.add(topic);
      }
    }
    readTimes(deleting.stream().filter(it -> limit(it, Limit.TIME) >= 0).toList());
    readSizes(deleting.stream().filter(it -> limit(it, Limit.SIZE) >= 0).toList());
    expiries.sort(Comparator.comparing(Expiry::topic));
    return new RetentionPreview(topics.size(), expiries, compacted, List.copyOf(unchecked));
  }

  private void readTimes(List<TopicSettings> limited) {
    OffsetRanges ranges =
        connection
            .await(
                tools.topics().ranges(limited.stream().map(it -> topics.get(it.topic())).toList()))
            .value();
    Map<TopicPartition, Long> firstKept = new HashMap<>();
    limited.stream()
        .collect(Collectors.groupingBy(it -> limit(it, Limit.TIME)))
        .forEach(
            (retentionMs, alike) -> {
              var led =
                  alike.stream()
                      .flatMap(it -> partitions(it).stream())
                      .filter(ranges.ends()::containsKey)
                      .toList();
              firstKept.putAll(
                  connection
                      .await(
                          tools.topics().offsetsAt(led, Clock.SYSTEM.timestampMs() - retentionMs))
                      .value());
            });
    for (TopicSettings topic : limited) {
      add(
          topic,
          Limit.TIME,
          firstKept.keySet(),
          it -> firstKept.get(it) - ranges.starts().get(it),
          it -> Math.max(firstKept.get(it), ranges.ends().get(it)) - ranges.starts().get(it));
    }
  }

  private void readSizes(List<TopicSettings> limited) {
    Map<TopicPartition, Long> sizes =
        limited.stream().anyMatch(RetentionReader::isTiered)
            ? tieredSizes(limited)
            : new HashMap<>();
    for (TopicSettings topic : limited) {
      if (!isTiered(topic)) {
        for (var partition : topics.get(topic.topic()).partitions()) {
          partition
              .sizeBytes()
              .ifPresent(
                  bytes -> sizes.put(new TopicPartition(topic.topic(), partition.number()), bytes));
        }
      }
      add(
          topic,
          Limit.SIZE,
          sizes.keySet(),
          it -> sizes.get(it) - limit(topic, Limit.SIZE),
          sizes::get);
    }
  }

  private Map<TopicPartition, Long> tieredSizes(List<TopicSettings> limited) {
    Set<String> withoutUploads =
        limited.stream()
            .filter(it -> Boolean.parseBoolean(value(it, "remote.log.copy.disable")))
            .map(TopicSettings::topic)
            .collect(Collectors.toSet());
    Map<TopicPartition, Long> sizes = new HashMap<>();
    for (DescribeTiersResponse answer :
        connection.await(tools.askBrokers(TieredCommand.describing(null)))) {
      for (DescribedTierTopic topic : answer.topics()) {
        for (DescribedTierPartition it : topic.partitions()) {
          // While uploads are disabled, no bytes count as waiting.
          long notUploaded =
              withoutUploads.contains(topic.name()) ? it.localBytes() : it.waitingBytes();
          if (it.manifestRead()) {
            sizes.put(new TopicPartition(topic.name(), it.index()), it.bucketBytes() + notUploaded);
          }
        }
      }
    }
    return sizes;
  }

  private void add(
      TopicSettings topic,
      Limit limit,
      Set<TopicPartition> known,
      ToLongFunction<TopicPartition> beyondLimit,
      ToLongFunction<TopicPartition> all) {
    long deleted = 0;
    long total = 0;
    for (TopicPartition partition : partitions(topic)) {
      if (known.contains(partition)) {
        deleted += Math.max(0, beyondLimit.applyAsLong(partition));
        total += all.applyAsLong(partition);
      } else {
        unchecked.add(partition.toString());
      }
    }
    if (deleted > 0) {
      expiries.add(new Expiry(topic.topic(), limit, limit(topic, limit), deleted, total));
    }
  }

  private List<TopicPartition> partitions(TopicSettings topic) {
    return topics.get(topic.topic()).partitions().stream()
        .map(it -> new TopicPartition(topic.topic(), it.number()))
        .toList();
  }

  private static boolean isTiered(TopicSettings topic) {
    return Boolean.parseBoolean(value(topic, "remote.storage.enable"));
  }

  private static long limit(TopicSettings topic, Limit limit) {
    return Long.parseLong(value(topic, limit.setting));
  }

  private static String value(TopicSettings topic, String name) {
    return topic.settings().get(name).setting().value().orElse("");
  }
}
