package io.gofka.streams.assign;

import io.gofka.common.TopicPartition;
import io.gofka.streams.access.Member.Joined;
import io.gofka.streams.assign.Subscription.Copy;
import io.gofka.streams.assign.Subscription.Shape;
import io.gofka.streams.assign.Subscription.TaskNumber;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A group at the beginning of a round: the subtopologies that run, their tasks, and who owns these
 * or has copies. The steps of the {@link Assignor} write their decisions into it.
 */
final class Group {
  /** A member whose subscription could be read. */
  static final class Instance {
    final Joined joined;
    final Subscription told;

    /** The indexes of its subtopologies, except those that run with other joins. */
    final Map<Shape, Integer> numbers = new HashMap<>();

    final List<Task> active = new ArrayList<>();
    final List<Task> promised = new ArrayList<>();
    final Set<Task> standbys = new LinkedHashSet<>();
    final List<Task> warmUps = new ArrayList<>();

    Instance(Joined joined, Subscription told) {
      this.joined = joined;
      this.told = told;
      for (int i = 0; i < told.subtopologies().size(); i++) {
        numbers.put(told.subtopologies().get(i), i);
      }
    }

    /** Only for a subtopology that it has. */
    int joinsOf(Shape shape) {
      return told.joins().get(numbers.get(shape));
    }

    String id() {
      return joined.memberId();
    }

    /** With so many tasks, in a measure that is comparable between instances. */
    double load(int tasks) {
      return (double) tasks / told.parallelism();
    }
  }

  /** A subtopology that runs, with the instances that have it. */
  static final class Part {
    final Shape shape;
    final List<Instance> instances = new ArrayList<>();
    final List<Task> tasks = new ArrayList<>();

    /** See {@link Subscription#joins}. */
    private final int joins;

    Part(Shape shape, int joins) {
      this.shape = shape;
      this.joins = joins;
    }

    Optional<Task> task(int partition) {
      return partition >= 0 && partition < tasks.size()
          ? Optional.of(tasks.get(partition))
          : Optional.empty();
    }
  }

  static final class Task {
    final Part part;
    final int partition;
    final List<TopicPartition> inputs = new ArrayList<>();

    /** The ids of the members that own one of its inputs, or run a task with one of its states. */
    final Set<String> owners = new HashSet<>();

    final Map<Instance, Copy> copies = new LinkedHashMap<>();
    private long highestOffsets;

    /** Who runs it, now or once its owners have given it up; {@code null} until that is known. */
    Instance holder;

    Task(Part part, int partition) {
      this.part = part;
      this.partition = partition;
    }

    boolean hasState() {
      return partition < part.shape.tasksWithState();
    }

    long offsetsOf(Instance instance) {
      return copies.containsKey(instance) ? copies.get(instance).offsets() : 0;
    }

    boolean isFollowedBy(Instance instance) {
      return copies.containsKey(instance) && copies.get(instance).hasCaughtUp();
    }

    /** Whether it has caught up, or nobody has more of the state. */
    boolean isReady(Instance instance) {
      return !hasState() || isFollowedBy(instance) || offsetsOf(instance) >= highestOffsets;
    }

    /** Higher for a better copy, the same for all that are ready. */
    long rank(Instance instance) {
      return isReady(instance) ? Long.MAX_VALUE : offsetsOf(instance);
    }
  }

  final List<Instance> instances;
  private final Map<Shape, Part> parts = new LinkedHashMap<>();

  private final Map<String, Part> partsByInput = new HashMap<>();
  private final Map<String, Part> partsByChangelog = new HashMap<>();

  /**
   * @param members all, since also one that isn't understood may own partitions
   */
  Group(List<Joined> members, List<Instance> instances, Map<String, Integer> partitions) {
    this.instances = instances;
    for (Instance instance : latestVersionFirst()) {
      instance.told.subtopologies().forEach(shape -> maybeRun(shape, instance, partitions));
    }
    instances.forEach(this::add);
    findOwners(members);
  }

  List<Part> parts() {
    return List.copyOf(parts.values());
  }

  List<Task> tasks() {
    return parts.values().stream().flatMap(part -> part.tasks.stream()).toList();
  }

  /** A version has started with its first instance, so an old one may restart in an upgrade. */
  private List<Instance> latestVersionFirst() {
    Map<Long, Long> started = new HashMap<>();
    instances.forEach(
        each -> started.merge(each.told.version(), each.told.startedAtMs(), Math::min));
    return instances.stream()
        .sorted(
            Comparator.<Instance>comparingLong(each -> started.get(each.told.version()))
                .thenComparingLong(each -> each.told.version())
                .reversed())
        .toList();
  }

  private void maybeRun(Shape shape, Instance latest, Map<String, Integer> partitions) {
    if (shape.inputs().isEmpty()
        || !partitions.keySet().containsAll(shape.inputs())
        || shape.inputs().stream().anyMatch(partsByInput::containsKey)
        || shape.changelogs().stream().anyMatch(partsByChangelog::containsKey)) {
      return;
    }
    Part part = new Part(shape, latest.joinsOf(shape));
    parts.put(shape, part);
    shape.changelogs().forEach(changelog -> partsByChangelog.put(changelog, part));
    for (String input : shape.inputs()) {
      partsByInput.put(input, part);
      for (int partition = 0; partition < partitions.get(input); partition++) {
        if (partition == part.tasks.size()) {
          part.tasks.add(new Task(part, partition));
        }
        part.tasks.get(partition).inputs.add(new TopicPartition(input, partition));
      }
    }
  }

  private void add(Instance instance) {
    for (Part part : parts.values()) {
      if (instance.numbers.containsKey(part.shape) && instance.joinsOf(part.shape) != part.joins) {
        instance.numbers.remove(part.shape);
      }
      if (instance.numbers.containsKey(part.shape)) {
        part.instances.add(instance);
      }
    }
    for (Copy copy : instance.told.copies()) {
      task(instance, copy.task())
          .ifPresent(
              task -> {
                task.copies.put(instance, copy);
                task.highestOffsets = Math.max(task.highestOffsets, copy.offsets());
              });
    }
    for (TaskNumber promised : instance.told.promised()) {
      task(instance, promised).ifPresent(task -> task.holder = instance);
    }
  }

  private Optional<Task> task(Instance instance, TaskNumber number) {
    List<Shape> shapes = instance.told.subtopologies();
    return number.subtopology() < shapes.size()
        ? Optional.ofNullable(parts.get(shapes.get(number.subtopology())))
            .filter(part -> instance.numbers.containsKey(part.shape))
            .flatMap(part -> part.task(number.partition()))
        : Optional.empty();
  }

  private void findOwners(List<Joined> members) {
    Map<TopicPartition, Integer> latest = new HashMap<>();
    members.forEach(
        member ->
            member.owned().forEach(owned -> latest.merge(owned, member.generation(), Math::max)));
    Map<String, Instance> byId = new HashMap<>();
    instances.forEach(instance -> byId.put(instance.id(), instance));
    for (Joined member : members) {
      Instance instance = byId.get(member.memberId());
      Map<String, Set<Part>> sharingState = instance == null ? Map.of() : sharingState(instance);
      for (TopicPartition owned : member.owned()) {
        if (latest.get(owned) == member.generation()) {
          Stream.concat(
                  Stream.ofNullable(partsByInput.get(owned.topic())),
                  sharingState.getOrDefault(owned.topic(), Set.of()).stream())
              .flatMap(part -> part.task(owned.partition()).stream())
              .forEach(task -> task.owners.add(member.memberId()));
        }
      }
    }
    for (Task task : tasks()) {
      Instance owner = task.owners.size() == 1 ? byId.get(task.owners.iterator().next()) : null;
      if (owner != null && owner.numbers.containsKey(task.part.shape)) {
        task.holder = owner;
      }
    }
  }

  /** For each input of an instance, what runs with a state that the instance fills from it. */
  private Map<String, Set<Part>> sharingState(Instance instance) {
    Map<String, Set<Part>> byInput = new HashMap<>();
    for (Shape shape : instance.told.subtopologies()) {
      Set<Part> sharing = new HashSet<>();
      shape.changelogs().forEach(changelog -> sharing.add(partsByChangelog.get(changelog)));
      sharing.remove(null);
      shape.inputs().forEach(input -> byInput.put(input, sharing));
    }
    return byInput;
  }
}
