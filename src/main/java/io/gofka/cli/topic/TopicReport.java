package io.gofka.cli.topic;

import io.gofka.cli.text.Bytes;
import io.gofka.cli.text.TextTable;
import io.gofka.client.TopicDescription;
import io.gofka.client.TopicDescription.Partition;
import io.gofka.common.Counts;
import io.gofka.common.TopicPartition;
import io.gofka.tools.admin.PartitionHealth;
import io.gofka.tools.streams.ApplicationTopics;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Shows topics and their partitions. */
final class TopicReport {
  private static final String UNKNOWN = "?";
  private static final String HEALTHY = "ok";
  private static final String PROTECTED = ", protected";

  /** Users who may not describe the cluster never get a size. */
  private static final String NO_SIZE = "-";

  /**
   * A topic with the offsets of its partitions, by their numbers. Unknown offsets are missing.
   *
   * @param first of the oldest record
   * @param end of the next record
   * @param isProtected empty if that is unknown
   */
  record Detailed(
      TopicDescription topic,
      Map<Integer, Long> first,
      Map<Integer, Long> end,
      Optional<Boolean> isProtected) {
    private Optional<Long> records(Partition partition) {
      return endOf(partition).flatMap(to -> firstOf(partition).map(from -> to - from));
    }

    private Optional<Long> firstOf(Partition partition) {
      return Optional.ofNullable(first.get(partition.number()));
    }

    private Optional<Long> endOf(Partition partition) {
      return Optional.ofNullable(end.get(partition.number()));
    }

    private String total() {
      List<Long> known = topic.partitions().stream().flatMap(it -> records(it).stream()).toList();
      long sum = known.stream().mapToLong(Long::longValue).sum();
      if (known.size() == topic.partitions().size()) {
        return Counts.of(sum, "offset");
      }
      return sum == 0 ? "an unknown number of offsets" : "at least " + Counts.of(sum, "offset");
    }
  }

  private TopicReport() {}

  /**
   * @param records of each partition for which that is known
   * @param unreached the partitions that couldn't be asked
   * @param moving the replicas that reassignments are adding
   * @param applications whose healthy internal topics are only counted
   */
  static void printList(
      List<TopicDescription> topics,
      Map<TopicPartition, Long> records,
      Set<TopicPartition> unreached,
      Map<TopicPartition, List<Integer>> moving,
      ApplicationTopics applications,
      Set<String> protectedTopics,
      PrintWriter out) {
    TextTable table =
        new TextTable("TOPIC", "PARTITIONS", "REPLICAS", "OFFSETS", "SIZE", "STATE")
            .numbers("PARTITIONS", "REPLICAS", "OFFSETS", "SIZE");
    Map<String, Integer> folded = new TreeMap<>();
    for (TopicDescription topic : topics) {
      String state = state(topic, unreached, moving);
      Optional<String> application = applications.applicationOf(topic.name());
      if (application.isPresent() && state.equals(HEALTHY)) {
        folded.merge(application.get(), 1, Integer::sum);
        continue;
      }
      table.add(
          topic.name(),
          Counts.text(topic.partitions().size()),
          replicas(topic),
          number(totalRecords(topic, records)),
          size(totalBytes(topic), totalRecords(topic, records)),
          state + (protectedTopics.contains(topic.name()) ? PROTECTED : ""));
    }
    table.print(out);
    folded.forEach(
        (application, count) ->
            out.println(
                "+ %s of the application %s (see --internal)"
                    .formatted(Counts.of(count, "internal topic"), application)));
    explainSizes(topics.stream().filter(it -> totalRecords(it, records).isPresent()).toList(), out);
  }

  static void print(Detailed detailed, PrintWriter out) {
    TopicDescription topic = detailed.topic();

    OptionalLong bytes = totalBytes(topic);
    out.println(
        "%s: %s, %s%s%s"
            .formatted(
                topic.name(),
                Counts.of(topic.partitions().size(), "partition"),
                detailed.total(),
                bytes.isPresent() ? ", " + Bytes.text(bytes.getAsLong()) : "",
                detailed.isProtected().orElse(false) ? PROTECTED : ""));
    out.println();
    TextTable table =
        new TextTable(
                "PARTITION",
                "LEADER",
                "REPLICAS",
                "IN SYNC",
                "FIRST OFFSET",
                "END OFFSET",
                "OFFSETS",
                "SIZE")
            .numbers("PARTITION", "LEADER", "FIRST OFFSET", "END OFFSET", "OFFSETS", "SIZE");
    for (Partition partition : topic.partitions()) {
      table.add(
          partition.number(),
          partition.leader().isPresent() ? partition.leader().getAsInt() : "none",
          ids(partition.replicas()),
          ids(partition.inSync()),
          number(detailed.firstOf(partition)),
          number(detailed.endOf(partition)),
          number(detailed.records(partition)),
          size(partition.sizeBytes(), detailed.records(partition)));
    }
    table.print(out);
    if (detailed.end().size() == topic.partitions().size()) {
      explainSizes(List.of(topic), out);
    }
  }

  /**
   * @param reached topics whose leaders have all answered
   */
  private static void explainSizes(List<TopicDescription> reached, PrintWriter out) {
    if (!reached.isEmpty()
        && reached.stream()
            .flatMap(topic -> topic.partitions().stream())
            .allMatch(partition -> partition.sizeBytes().isEmpty())) {
      out.println("The brokers tell no sizes; that needs Describe on the cluster.");
    }
  }

  /** What is wrong with a topic, the worst first. */
  private static String state(
      TopicDescription topic,
      Set<TopicPartition> unreached,
      Map<TopicPartition, List<Integer>> moving) {
    long leaderless = count(topic, moving, PartitionHealth.LEADERLESS);
    if (leaderless > 0) {
      return Counts.of(leaderless, "partition") + " without leader";
    }
    long silent =
        topic.partitions().stream()
            .filter(it -> unreached.contains(new TopicPartition(topic.name(), it.number())))
            .count();
    if (silent > 0) {
      return Counts.of(silent, "partition") + " without an answer";
    }
    long behind = count(topic, moving, PartitionHealth.BEHIND);
    return behind > 0 ? Counts.of(behind, "partition") + " with replicas out of sync" : HEALTHY;
  }

  /** How many partitions of a topic have this health. */
  static long count(
      TopicDescription topic, Map<TopicPartition, List<Integer>> moving, PartitionHealth health) {
    return topic.partitions().stream()
        .map(
            it ->
                PartitionHealth.of(
                    it.leader().isPresent(),
                    it.replicas(),
                    it.inSync(),
                    moving.getOrDefault(new TopicPartition(topic.name(), it.number()), List.of())))
        .filter(health::equals)
        .count();
  }

  private static String replicas(TopicDescription topic) {
    return topic.partitions().stream()
        .map(partition -> partition.replicas().size())
        .distinct()
        .sorted()
        .map(String::valueOf)
        .collect(Collectors.joining("-"));
  }

  /** Empty when the number of one partition is unknown. */
  private static Optional<Long> totalRecords(
      TopicDescription topic, Map<TopicPartition, Long> records) {
    List<TopicPartition> all =
        topic.partitions().stream()
            .map(it -> new TopicPartition(topic.name(), it.number()))
            .toList();
    return records.keySet().containsAll(all)
        ? Optional.of(all.stream().mapToLong(records::get).sum())
        : Optional.empty();
  }

  /** Of one replica of each partition; empty when the size of one of them is unknown. */
  private static OptionalLong totalBytes(TopicDescription topic) {
    return topic.partitions().stream().allMatch(it -> it.sizeBytes().isPresent())
        ? OptionalLong.of(
            topic.partitions().stream().mapToLong(it -> it.sizeBytes().getAsLong()).sum())
        : OptionalLong.empty();
  }

  private static String number(Optional<Long> value) {
    return value.map(Counts::text).orElse(UNKNOWN);
  }

  private static String size(OptionalLong bytes, Optional<Long> records) {
    if (bytes.isPresent()) {
      return Bytes.text(bytes.getAsLong());
    }
    return records.isPresent() ? NO_SIZE : UNKNOWN;
  }

  private static String ids(Collection<Integer> ids) {
    return ids.isEmpty()
        ? "none"
        : ids.stream().map(String::valueOf).collect(Collectors.joining(","));
  }

  static JsonObject jsonDetailed(Detailed detailed) {
    JsonObject json = json(detailed.topic()).put("protected", detailed.isProtected().orElse(null));
    List<Partition> partitions = detailed.topic().partitions();
    for (int i = 0; i < partitions.size(); i++) {
      json.getJsonArray("partitions")
          .getJsonObject(i)
          .put("firstOffset", detailed.firstOf(partitions.get(i)).orElse(null))
          .put("endOffset", detailed.endOf(partitions.get(i)).orElse(null));
    }
    return json;
  }

  static JsonObject json(TopicDescription topic, Map<TopicPartition, Long> records) {
    return json(topic).put("records", totalRecords(topic, records).orElse(null));
  }

  static JsonObject json(TopicDescription topic) {
    JsonArray partitions = new JsonArray();
    for (Partition partition : topic.partitions()) {
      partitions.add(
          new JsonObject()
              .put("partition", partition.number())
              .put(
                  "leader",
                  partition.leader().isPresent() ? (Integer) partition.leader().getAsInt() : null)
              .put("replicas", new JsonArray(partition.replicas()))
              .put("inSync", new JsonArray(partition.inSync()))
              .put(
                  "sizeBytes",
                  partition.sizeBytes().isPresent()
                      ? (Long) partition.sizeBytes().getAsLong()
                      : null));
    }
    return new JsonObject()
        .put("topic", topic.name())
        .put("internal", topic.internal())
        .put("partitions", partitions);
  }
}
