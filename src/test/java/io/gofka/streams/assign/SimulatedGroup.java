package io.gofka.streams.assign;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.Topic;
import io.gofka.common.TopicPartition;
import io.gofka.streams.Aggregate;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Streams;
import io.gofka.streams.access.Member.Assigned;
import io.gofka.streams.access.Member.Joined;
import io.gofka.streams.topology.Description;
import io.gofka.streams.topology.Layout;
import io.gofka.streams.topology.TaskId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Members around the real {@link Membership} and {@link Assignor}. Each round checks that no input
 * and no state has two owners, also while the former one is still giving it up.
 */
final class SimulatedGroup {
  private static final int MAX_ROUNDS = 2000;

  final List<Instance> instances = new ArrayList<>();
  final Map<String, Integer> partitions;
  private final Map<TopicPartition, Long> changelogEnds = new HashMap<>();
  private int generation;
  private int started;

  /** Tasks that an instance has given up. */
  int moves;

  /** Tasks that an instance has got without having followed their state. */
  int coldStarts;

  SimulatedGroup(Map<String, Integer> partitions) {
    this.partitions = new HashMap<>(partitions);
  }

  final class Instance {
    final String id;
    final Layout layout;
    final int parallelism;
    final Membership membership;
    final Map<TopicPartition, Long> offsets = new HashMap<>();
    final Set<TaskId> caughtUp = new HashSet<>();
    Assigned assigned = new Assigned(Set.of(), new byte[0]);
    TaskAssignment tasks =
        new TaskAssignment(new TreeSet<>(), new TreeSet<>(), new TreeSet<>(), false, false);
    boolean wantsRound = true;

    private int assignedIn = -1;

    Instance(Layout layout, int parallelism, int standbys) {
      // Member ids are in no order.
      this.id = Integer.toHexString(++started * 0x9E3779B1);
      this.layout = layout;
      this.parallelism = parallelism;
      this.membership = new Membership(parallelism, standbys, started);
    }

    Joined joined() {
      byte[] told = membership.userData(layout, offsets, caughtUp);
      return new Joined(id, Set.of(), assigned.partitions(), assignedIn, told);
    }

    /** Its inputs and changelogs. */
    Set<TopicPartition> uses() {
      Set<TopicPartition> used = new HashSet<>(assigned.partitions());
      tasks.active().forEach(task -> used.addAll(layout.changelogs(task).keySet()));
      return used;
    }

    void onAssigned(Assigned next) {
      TaskAssignment before = tasks;
      wantsRound = !next.partitions().containsAll(assigned.partitions());
      assigned = next;
      assignedIn = generation;
      tasks = membership.read(layout, next);
      assertFalse(tasks.mustJoinAgain() || tasks.hasNewPartitions());
      assertTrue(tasks.warmUps().size() <= 2, "warm-ups: " + tasks.warmUps());
      moves += (int) before.active().stream().filter(task -> !runs(task)).count();
      for (TaskId task : tasks.active()) {
        if (!before.active().contains(task) && !caughtUp.contains(task) && isBehind(task)) {
          coldStarts++;
        }
      }
      caughtUp.retainAll(tasks.standbys());
    }

    boolean runs(TaskId task) {
      return tasks.active().contains(task);
    }

    private boolean isBehind(TaskId task) {
      return layout.changelogs(task).keySet().stream()
          .anyMatch(log -> offsets.getOrDefault(log, 0L) < changelogEnds.getOrDefault(log, 0L));
    }

    List<String> active() {
      return tasks.active().stream().map(TaskId::toString).toList();
    }

    long countOf(String subtopology) {
      return tasks.active().stream().filter(task -> task.subtopology().equals(subtopology)).count();
    }
  }

  /**
   * @param subtopologies such as "a" without state, "a:x" with the state x, and "a+b:x" with two
   *     inputs
   */
  Layout version(String... subtopologies) {
    Streams app = Streams.named("app");
    for (String subtopology : subtopologies) {
      String[] inputsAndState = subtopology.split(":", -1);
      KeyedStream<String, String> stream = null;
      for (String input : inputsAndState[0].split("\\+", -1)) {
        KeyedStream<String, String> next = app.stream(Topic.ofStrings(input));
        stream = stream == null ? next : stream.merge(next);
      }
      if (inputsAndState.length == 1) {
        stream.to(Topic.ofStrings("out"));
      } else {
        stream
            .aggregate(inputsAndState[1], Aggregate.count())
            .to(Topic.of("out", Codec.string(), Codec.int64()));
      }
    }
    return new Layout(Description.of(app).finish(), partitions);
  }

  Instance start(Layout version, int parallelism, int standbys) {
    Instance instance = new Instance(version, parallelism, standbys);
    instances.add(instance);
    return instance;
  }

  Instance start(Layout version) {
    return start(version, 1, 0);
  }

  List<Joined> joined() {
    return instances.stream().map(Instance::joined).toList();
  }

  void round() {
    Map<String, Assigned> assigned = Assignor.assign(joined(), partitions);
    generation++;
    Map<TopicPartition, Instance> users = new HashMap<>();
    instances.forEach(each -> each.uses().forEach(used -> users.put(used, each)));
    for (Instance instance : instances) {
      instance.onAssigned(assigned.get(instance.id));
      for (TopicPartition used : instance.uses()) {
        Instance other = users.put(used, instance);
        assertNull(instance.equals(other) ? null : other, used + " has two owners");
      }
    }
  }

  /** Active tasks write. The chosen standbys catch up, and the others get half of the way. */
  void work(Predicate<TaskId> catchesUp) {
    for (Instance instance : instances) {
      for (TaskId task : instance.tasks.active()) {
        for (TopicPartition log : instance.layout.changelogs(task).keySet()) {
          instance.offsets.put(log, changelogEnds.merge(log, 100L, Long::sum));
        }
      }
    }
    for (Instance instance : instances) {
      for (TaskId task : instance.tasks.standbys()) {
        if (catchesUp.test(task)) {
          instance.caughtUp.add(task);
        }
        boolean hasCaughtUp = instance.caughtUp.contains(task);
        instance.wantsRound |= hasCaughtUp && instance.tasks.warmUps().contains(task);
        for (TopicPartition log : instance.layout.changelogs(task).keySet()) {
          long end = changelogEnds.getOrDefault(log, 0L);
          instance.offsets.merge(log, hasCaughtUp ? Math.max(0, end - 1) : end / 2, Math::max);
        }
      }
    }
  }

  void work() {
    work(task -> true);
  }

  /** A round, and more for as long as a member asks for one. Returns their number. */
  int settle() {
    int rounds = 0;
    do {
      assertTrue(++rounds < MAX_ROUNDS, "the rounds don't end");
      round();
      work();
    } while (instances.stream().anyMatch(instance -> instance.wantsRound));
    return rounds;
  }

  void resetCounts() {
    moves = 0;
    coldStarts = 0;
  }

  List<Integer> activeCounts() {
    return instances.stream().map(instance -> instance.tasks.active().size()).toList();
  }

  List<Integer> standbyCounts() {
    return instances.stream().map(instance -> instance.tasks.standbys().size()).toList();
  }
}
