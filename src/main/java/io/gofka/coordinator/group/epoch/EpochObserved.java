package io.gofka.coordinator.group.epoch;

import io.gofka.common.GroupType;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.story.Observed;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A consumer, share or streams group for its story.
 *
 * @param <U> what is assigned
 */
public abstract class EpochObserved<U> implements Observed {
  /** Turns units into names and numbers. Must be immutable: other threads use it later. */
  public interface Names<U> {
    Map<String, List<Integer>> numbers(Collection<U> units);

    default Map<String, List<Integer>> partitions(Collection<U> units) {
      return numbers(units);
    }
  }

  private final EpochState<?, U> group;

  protected EpochObserved(EpochState<?, U> group) {
    this.group = group;
  }

  /** For the units that the members have now, or have in their target. */
  protected abstract Names<U> names();

  /** Of a group that assigns partitions. */
  public static Observed ofPartitions(EpochGroup<?, PartitionId> group) {
    return ofPartitions(group, () -> Patterns.NONE);
  }

  /** The same if its members can subscribe to patterns. */
  public static Observed ofPartitions(
      EpochGroup<?, PartitionId> group, Supplier<Patterns> patterns) {
    return new EpochObserved<>(group) {
      @Override
      public Patterns patterns() {
        return patterns.get();
      }

      @Override
      protected Names<PartitionId> names() {
        // Not the image itself, which must not be kept until the next rebalance.
        ClusterImage image = group.table().image();
        Map<UUID, String> topics = new HashMap<>();
        Function<UUID, String> lookUp =
            id -> image.topic(id).map(TopicImage::name).orElse("(deleted topic)");
        Consumer<PartitionId> add = one -> topics.computeIfAbsent(one.topicId(), lookUp);
        for (var member : group.members().all()) {
          member.current().assigned().keySet().forEach(add);
          member.current().revoking().keySet().forEach(add);
          member.target().forEach(add);
        }
        return byTopic(Map.copyOf(topics));
      }
    };
  }

  private static Names<PartitionId> byTopic(Map<UUID, String> topics) {
    return partitions ->
        partitions.stream()
            .collect(
                Collectors.groupingBy(
                    partition -> topics.get(partition.topicId()),
                    Collectors.mapping(PartitionId::partition, Collectors.toList())));
  }

  @Override
  public GroupType groupType() {
    return group.records().type();
  }

  @Override
  public int epoch() {
    return group.groupEpoch();
  }

  @Override
  public Set<String> topics() {
    return group.subscribedTopics().orElse(Set.of());
  }

  @Override
  public List<Observed.Member> members() {
    Names<U> names = names();
    List<Observed.Member> members = new ArrayList<>();
    for (var member : group.members().all()) {
      if (member.profileIfKnown().isEmpty()) {
        continue; // Left over by compaction; the group drops it when it is loaded.
      }
      Current<U> current = member.current();
      members.add(
          new Observed.Member(
              member.who(),
              member.epoch(),
              new Units<>(current.assigned().keySet(), current.revoking().keySet(), names),
              new Units<>(member.target(), Set.of(), names),
              group.waitsFor(member)));
    }
    return members;
  }

  /** A member may work on a unit until it has confirmed that it has given it up. */
  private record Units<U>(Set<U> assigned, Set<U> revoking, Names<U> names) implements Assigned {
    @Override
    public Map<String, List<Integer>> numbers() {
      return names.numbers(all());
    }

    @Override
    public Map<String, List<Integer>> partitions() {
      return names.partitions(all());
    }

    private Collection<U> all() {
      return revoking.isEmpty()
          ? assigned
          : Stream.concat(assigned.stream(), revoking.stream()).toList();
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Units<?> units
          && assigned.equals(units.assigned)
          && revoking.equals(units.revoking);
    }

    @Override
    public int hashCode() {
      return assigned.hashCode();
    }
  }
}
