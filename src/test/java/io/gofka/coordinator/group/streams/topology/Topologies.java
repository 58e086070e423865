package io.gofka.coordinator.group.streams.topology;

import io.gofka.coordinator.group.streams.topology.Topology.CopartitionGroup;
import io.gofka.coordinator.group.streams.topology.Topology.InternalTopic;
import io.gofka.coordinator.group.streams.topology.Topology.Subtopology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Builds a subtopology for a test. */
public final class Topologies {
  private final String id;
  private final List<String> sources = new ArrayList<>();
  private final List<String> sinks = new ArrayList<>();
  private final List<InternalTopic> repartitions = new ArrayList<>();
  private final List<InternalTopic> changelogs = new ArrayList<>();
  private final List<CopartitionGroup> groups = new ArrayList<>();

  private Topologies(String id) {
    this.id = id;
  }

  public static Topology topology(Topologies... parts) {
    return new Topology(0, Stream.of(parts).map(Topologies::build).toList());
  }

  public static Topologies subtopology(String id, String... sourceTopics) {
    Topologies part = new Topologies(id);
    part.sources.addAll(List.of(sourceTopics));
    return part;
  }

  public Topologies writes(String repartitionTopic) {
    sinks.add(repartitionTopic);
    return this;
  }

  public Topologies reads(String repartitionTopic) {
    return reads(repartitionTopic, 0);
  }

  public Topologies reads(String repartitionTopic, int partitions) {
    repartitions.add(new InternalTopic(repartitionTopic, partitions, (short) 0, Map.of()));
    return this;
  }

  public Topologies logsTo(String changelog) {
    return logsTo(new InternalTopic(changelog, 0, (short) 3, Map.of("cleanup.policy", "compact")));
  }

  public Topologies logsTo(InternalTopic changelog) {
    changelogs.add(changelog);
    return this;
  }

  /** All inputs so far are copartitioned. */
  public Topologies joined() {
    return joined(new CopartitionGroup(indexes(sources), indexes(repartitions)));
  }

  public Topologies joined(CopartitionGroup group) {
    groups.add(group);
    return this;
  }

  private static List<Short> indexes(List<?> topics) {
    return IntStream.range(0, topics.size()).mapToObj(index -> (short) index).toList();
  }

  private Subtopology build() {
    return new Subtopology(id, sources, sinks, repartitions, changelogs, groups);
  }
}
