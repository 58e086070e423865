package io.gofka.streams.assign;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toCollection;

import io.gofka.client.GofkaException;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.WireException;
import io.gofka.streams.access.Member.Assigned;
import io.gofka.streams.assign.Subscription.Copy;
import io.gofka.streams.assign.Subscription.Shape;
import io.gofka.streams.assign.Subscription.TaskNumber;
import io.gofka.streams.topology.JoinPlan;
import io.gofka.streams.topology.Layout;
import io.gofka.streams.topology.Node;
import io.gofka.streams.topology.Source;
import io.gofka.streams.topology.StateSpec;
import io.gofka.streams.topology.Subtopology;
import io.gofka.streams.topology.TaskId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;

/**
 * One instance's side of the assignment: what it tells its group, and what the answer means. One
 * for the life of the instance, confined to one thread.
 */
public final class Membership {
  /** Part of the version. With the same version, an upgraded static member needs no round. */
  private static final String EXTENDED = "extended";

  private final int parallelism;
  private final int standbys;
  private final long startedAtMs;
  private List<TaskNumber> promised = List.of();

  /**
   * @param startedAtMs wall clock; decides which of two versions is the later one
   */
  public Membership(int parallelism, int standbys, long startedAtMs) {
    this.parallelism = parallelism;
    this.standbys = standbys;
    this.startedAtMs = startedAtMs;
  }

  /**
   * For {@code Member.Listener.userData}.
   *
   * @param offsets how far the store has each changelog partition: of active tasks, of standbys and
   *     of copies that are no longer assigned. Those that the layout lacks are left out.
   * @param caughtUp the standbys that are close to the ends of their changelogs
   */
  public byte[] userData(Layout layout, Map<TopicPartition, Long> offsets, Set<TaskId> caughtUp) {
    List<String> names = names(layout);
    List<Copy> copies = new ArrayList<>();
    for (TaskId task : layout.tasks()) {
      long sum =
          layout.changelogs(task).keySet().stream()
              .mapToLong(changelog -> offsets.getOrDefault(changelog, 0L))
              .sum();
      if (sum > 0 || caughtUp.contains(task)) {
        var number = new TaskNumber(names.indexOf(task.subtopology()), task.partition());
        copies.add(new Copy(number, sum, caughtUp.contains(task)));
      }
    }
    return subscription(layout, copies).encode();
  }

  private Subscription subscription(Layout layout, List<Copy> copies) {
    JoinPlan plan = layout.topology().joins();
    String queues = plan.delayed().stream().map(plan::nameOf).sorted().collect(joining(","));
    byte[] graph = (layout.topology().graph() + EXTENDED + queues).getBytes(StandardCharsets.UTF_8);
    // A join waits only for the queues that its own version has, also in other subtopologies.
    List<Integer> joins =
        layout.topology().subtopologies().stream()
            .map(each -> each.nodes().stream().anyMatch(Node::keepsWaitingRecords))
            .map(hasJoin -> hasJoin ? queues.hashCode() : 0)
            .toList();
    return new Subscription(
        UUID.nameUUIDFromBytes(graph).getLeastSignificantBits(),
        startedAtMs,
        parallelism,
        standbys,
        layout.topology().subtopologies().stream().map(each -> shape(layout, each)).toList(),
        copies,
        promised,
        joins);
  }

  private static Shape shape(Layout layout, Subtopology subtopology) {
    SortedSet<String> changelogs =
        subtopology.nodes().stream()
            .flatMap(node -> node.state().stream())
            .map(StateSpec::changelog)
            .collect(toCollection(TreeSet::new));
    layout
        .fills(new TaskId(subtopology.name(), 0))
        .forEach(fill -> changelogs.add(fill.changelog()));
    return new Shape(
        subtopology.sources().stream().map(Source::topicName).collect(toCollection(TreeSet::new)),
        changelogs,
        changelogs.stream().mapToInt(layout::partitions).max().orElse(0));
  }

  /**
   * For {@code Member.Listener.onAssigned}. May be called again for the same assignment.
   *
   * @throws GofkaException.Refused when this instance and the leader don't understand each other
   */
  public TaskAssignment read(Layout layout, Assigned assigned) {
    Share share = decode(layout, assigned);
    if (!share.refusal().isEmpty()
        || share.fingerprint() != subscription(layout, List.of()).fingerprint()) {
      // A static member gets the assignment of the process before it, without a round (KIP-345).
      promised = List.of();
      SortedSet<TaskId> none = Collections.emptySortedSet();
      return new TaskAssignment(none, none, none, true, false);
    }
    promised = share.promised();
    // The others wait for a round that the process before this one had to begin.
    boolean mustJoinAgain = share.mustRelease() && share.startedAtMs() != startedAtMs;
    SortedSet<TaskId> active = new TreeSet<>();
    Set<TopicPartition> unknown = new HashSet<>(assigned.partitions());
    for (TaskId task : layout.tasks()) {
      Set<TopicPartition> inputs = layout.inputs(task).keySet();
      if (assigned.partitions().containsAll(inputs)) {
        active.add(task);
      } else if (inputs.stream().anyMatch(unknown::contains)) {
        mustJoinAgain = true;
      }
      unknown.removeAll(inputs);
    }
    SortedSet<TaskId> followed = tasks(layout, share.standbys());
    followed.removeAll(active);
    SortedSet<TaskId> warmUps = tasks(layout, share.warmUps());
    warmUps.retainAll(followed);
    return new TaskAssignment(active, followed, warmUps, mustJoinAgain, !unknown.isEmpty());
  }

  /** Throws at a refusal, unless that was meant for a static member's earlier process. */
  private Share decode(Layout layout, Assigned assigned) {
    String problem;
    try {
      Share share = Share.decode(assigned.userData());
      boolean isForThisProcess =
          share.startedAtMs() == startedAtMs || share.startedAtMs() == Share.ANY_PROCESS;
      if (share.refusal().isEmpty() || !isForThisProcess) {
        return share;
      }
      problem = share.refusal();
    } catch (WireException unreadable) {
      problem = unreadable.getMessage();
    }
    throw new GofkaException.Refused(
        "This instance and the leader of the group %s don't understand each other: %s. Stop the members that are no instances of this application, or that use another release of Gofka"
            .formatted(layout.topology().name(), problem),
        null);
  }

  /** Those that the layout has, and that have state. */
  private static SortedSet<TaskId> tasks(Layout layout, List<TaskNumber> numbers) {
    List<String> names = names(layout);
    return numbers.stream()
        .filter(number -> number.subtopology() < names.size() && number.partition() >= 0)
        .map(number -> new TaskId(names.get(number.subtopology()), number.partition()))
        .filter(task -> !layout.changelogs(task).isEmpty())
        .collect(toCollection(TreeSet::new));
  }

  private static List<String> names(Layout layout) {
    return layout.topology().subtopologies().stream().map(Subtopology::name).toList();
  }
}
