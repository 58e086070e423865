package io.gofka.coordinator.group.streams.topology;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.streams.topology.Topology.CopartitionGroup;
import io.gofka.coordinator.group.streams.topology.Topology.InternalTopic;
import io.gofka.coordinator.group.streams.topology.Topology.Subtopology;
import io.netty.buffer.ByteBufUtil;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Refuses topologies that can't work, whichever topics exist. */
public final class TopologyRules {
  static final int MAX_SUBTOPOLOGIES = 1_000;

  /** Of topics, their settings and the entries of copartition groups, counted at each mention. */
  static final int MAX_ENTRIES = 20_000;

  /** Of all names and settings. The topology is one record, and a batch holds 1 MiB. */
  static final int MAX_TEXT_BYTES = 768 * 1024;

  /** An id is repeated in the assignment of each member. */
  static final int MAX_ID_BYTES = 64;

  private TopologyRules() {}

  /**
   * Does nothing if the topology is valid. Topic names are not checked here.
   *
   * @throws ApiException STREAMS_INVALID_TOPOLOGY
   */
  public static void check(Topology topology) {
    checkSize(topology);
    Set<String> ids = new HashSet<>();
    for (Subtopology subtopology : topology.subtopologies()) {
      require(ids.add(subtopology.id()), "Two subtopologies have the id %s.", subtopology.id());
      check(subtopology);
    }
    checkSourceTopics(topology);
    checkRepartitionTopics(topology);
  }

  /** Two subtopologies that read one topic would overwrite each other's offsets. */
  private static void checkSourceTopics(Topology topology) {
    Set<String> seen = new HashSet<>();
    for (Subtopology subtopology : topology.subtopologies()) {
      for (String topic : subtopology.sourceTopics()) {
        require(
            seen.add(topic), "Source topic %s is the input of the topology more than once.", topic);
      }
    }
  }

  /**
   * The part of {@link #check} that has to come before any work for each topic.
   *
   * @throws ApiException STREAMS_INVALID_TOPOLOGY
   */
  public static void checkSize(Topology topology) {
    require(
        topology.subtopologies().size() <= MAX_SUBTOPOLOGIES,
        "The topology has more than %d subtopologies. Split the application.",
        MAX_SUBTOPOLOGIES);
    long entries = 0;
    long textBytes = 0;
    for (Subtopology subtopology : topology.subtopologies()) {
      require(
          ByteBufUtil.utf8Bytes(subtopology.id()) <= MAX_ID_BYTES,
          "The id of a subtopology has more than %d bytes.",
          MAX_ID_BYTES);
      entries += subtopology.topics().count();
      textBytes += subtopology.topics().mapToLong(ByteBufUtil::utf8Bytes).sum();
      for (CopartitionGroup group : subtopology.copartitionGroups()) {
        entries += 1 + group.sourceTopics().size() + group.repartitionSources().size();
      }
      for (Map.Entry<String, String> config : configs(subtopology)) {
        entries++;
        textBytes += ByteBufUtil.utf8Bytes(config.getKey());
        textBytes += ByteBufUtil.utf8Bytes(config.getValue());
      }
    }
    require(
        entries <= MAX_ENTRIES && textBytes <= MAX_TEXT_BYTES,
        "The topology has more than %d topics and settings, or more than %d bytes of them. Split the application.",
        MAX_ENTRIES,
        MAX_TEXT_BYTES);
  }

  private static List<Map.Entry<String, String>> configs(Subtopology subtopology) {
    return Stream.concat(
            subtopology.repartitionSources().stream(), subtopology.changelogs().stream())
        .flatMap(topic -> topic.configs().entrySet().stream())
        .toList();
  }

  private static void check(Subtopology subtopology) {
    require(
        subtopology.inputs().findAny().isPresent(),
        "Subtopology %s reads no topic.",
        subtopology.id());
    for (InternalTopic changelog : subtopology.changelogs()) {
      require(
          changelog.partitions() == 0,
          "Changelog topic %s has %d partitions in the topology. Send 0: it gets one for each task.",
          changelog.name(),
          changelog.partitions());
    }
    for (InternalTopic topic : subtopology.repartitionSources()) {
      require(
          topic.partitions() >= 0 && topic.partitions() <= TopologyResolver.MAX_TASKS,
          "Repartition topic %s has %d partitions in the topology; the limit is %d.",
          topic.name(),
          topic.partitions(),
          TopologyResolver.MAX_TASKS);
    }
    for (CopartitionGroup group : subtopology.copartitionGroups()) {
      require(
          pointInto(group.sourceTopics(), subtopology.sourceTopics())
              && pointInto(group.repartitionSources(), subtopology.repartitionSources()),
          "A copartition group of subtopology %s has an index of no topic.",
          subtopology.id());
    }
  }

  private static boolean pointInto(List<Short> indexes, List<?> topics) {
    return indexes.stream().allMatch(index -> index >= 0 && index < topics.size());
  }

  /**
   * A cycle is valid if a source topic or a fixed number leads into it; every foreign-key join has
   * one. Whether that is so doesn't depend on how many partitions the source topics have.
   */
  private static void checkRepartitionTopics(Topology topology) {
    Map<String, Integer> counts = new HashMap<>();
    topology.sourceTopics().forEach(topic -> counts.put(topic, 1));
    Set<String> seen = new HashSet<>(counts.keySet());
    TopologyResolver.deriveRepartitionTopics(topology, counts);
    for (Subtopology subtopology : topology.subtopologies()) {
      for (InternalTopic topic : subtopology.repartitionSources()) {
        require(
            seen.add(topic.name()),
            "Repartition topic %s is the input of the topology more than once.",
            topic.name());
        require(
            counts.containsKey(topic.name()),
            "The number of partitions of repartition topic %s follows from no source topic: no subtopology writes it, or it is in a cycle.",
            topic.name());
      }
    }
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation's library is no dependency.
  private static void require(boolean holds, String format, Object... values) {
    if (!holds) {
      throw new ApiException(
          ErrorCode.STREAMS_INVALID_TOPOLOGY, String.format(Locale.ROOT, format, values));
    }
  }
}
