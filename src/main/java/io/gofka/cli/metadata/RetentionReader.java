package io.gofka.cli.metadata;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.metadata.RetentionPreview.Expiry;
import io.gofka.cli.metadata.RetentionPreview.Limit;
import io.gofka.client.TopicDescription;
import io.gofka.client.admin.TopicSettings;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.loss.Excesses;
import io.gofka.tools.loss.Excesses.Excess;
import java.util.ArrayList;
import java.util.Comparator;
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
  private final Excesses excesses;
  private final Map<String, TopicDescription> topics = new TreeMap<>();
  private final List<Expiry> expiries = new ArrayList<>();
  private final Set<String> unchecked = new TreeSet<>();

  RetentionReader(ClientConnection connection, Tools tools) {
    this.connection = connection;
    this.tools = tools;
    this.excesses = new Excesses(tools);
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
    var partitions = limited.stream().flatMap(it -> partitions(it).stream()).toList();
    var found = connection.await(excesses.byTime(partitions, limits(limited, Limit.TIME)));
    limited.forEach(topic -> add(topic, Limit.TIME, found));
  }

  private void readSizes(List<TopicSettings> limited) {
    var described = limited.stream().map(it -> topics.get(it.topic())).toList();
    var found = connection.await(excesses.bySize(described, limits(limited, Limit.SIZE)));
    limited.forEach(topic -> add(topic, Limit.SIZE, found));
  }

  private static ToLongFunction<TopicPartition> limits(List<TopicSettings> limited, Limit limit) {
    Map<String, Long> values =
        limited.stream().collect(Collectors.toMap(TopicSettings::topic, it -> limit(it, limit)));
    return partition -> values.get(partition.topic());
  }

  private void add(TopicSettings topic, Limit limit, Map<TopicPartition, Excess> found) {
    long deleted = 0;
    long total = 0;
    for (TopicPartition partition : partitions(topic)) {
      if (found.containsKey(partition)) {
        deleted += found.get(partition).beyond();
        total += found.get(partition).total();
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

  private static long limit(TopicSettings topic, Limit limit) {
    return Long.parseLong(value(topic, limit.setting));
  }

  private static String value(TopicSettings topic, String name) {
    return topic.settings().get(name).setting().value().orElse("");
  }
}
