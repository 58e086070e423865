package io.gofka.streams.assign;

import io.gofka.common.TopicPartition;
import io.gofka.protocol.WireException;
import io.gofka.streams.access.Member.Assigned;
import io.gofka.streams.access.Member.Joined;
import io.gofka.streams.assign.Group.Instance;
import io.gofka.streams.assign.Group.Task;
import io.gofka.streams.assign.Subscription.TaskNumber;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What the leader of the group does in a round. It needs no topology, so it can lead members of any
 * version of the application.
 *
 * <ol>
 *   <li>Of subtopologies that share an input or a state, only that of the version started last
 *       runs, and only on members that have it. If records wait in it for a join, the members must
 *       also have the same queues of joins.
 *   <li>Each subtopology is spread in proportion to {@code parallelism}, with the fewest moves.
 *   <li>A task with state stays with its owner until its target has caught up. Without an owner, it
 *       goes to the best copy first.
 *   <li>Nobody gets a task while another member owns one of its inputs or states (KIP-429).
 *   <li>Standbys go to other members, preferably to those with a copy.
 * </ol>
 */
public final class Assignor {
  private Assignor() {}

  /** For {@code Member.Listener.assign}. Doesn't fail, whatever members have told. */
  public static Map<String, Assigned> assign(
      List<Joined> members, Map<String, Integer> partitions) {
    Map<String, Assigned> assigned = new TreeMap<>();
    List<Instance> instances = new ArrayList<>();
    for (Joined member : members) {
      try {
        instances.add(new Instance(member, Subscription.decode(member.userData())));
      } catch (Subscription.TooOldException old) {
        assigned.put(member.memberId(), refusal(Share.TOO_OLD, old.startedAtMs));
      } catch (WireException unreadable) {
        assigned.put(member.memberId(), refusal(unreadable.getMessage(), Share.ANY_PROCESS));
      }
    }
    instances.sort(Comparator.comparing(Instance::id));
    Group group = new Group(members, instances, partitions);
    Moves.decide(group);
    group.tasks().forEach(Assignor::handOver);
    Standbys.decide(group);
    instances.forEach(each -> assigned.put(each.id(), assignedTo(each)));
    return assigned;
  }

  private static Assigned refusal(String why, long startedAtMs) {
    var share = new Share(why, 0, startedAtMs, false, List.of(), List.of(), List.of());
    return new Assigned(Set.of(), share.encode());
  }

  private static void handOver(Task task) {
    Instance holder = task.holder;
    if (task.owners.stream().allMatch(holder.id()::equals)) {
      holder.active.add(task);
    } else {
      holder.promised.add(task);
      if (task.hasState() && !task.owners.contains(holder.id())) {
        holder.standbys.add(task);
      }
    }
  }

  private static Assigned assignedTo(Instance instance) {
    Set<TopicPartition> partitions = new TreeSet<>();
    instance.active.forEach(task -> partitions.addAll(task.inputs));
    var share =
        new Share(
            "",
            instance.told.fingerprint(),
            instance.told.startedAtMs(),
            !partitions.containsAll(instance.joined.owned()),
            numbers(instance, instance.standbys),
            numbers(instance, instance.warmUps),
            numbers(instance, instance.promised));
    return new Assigned(partitions, share.encode());
  }

  private static List<TaskNumber> numbers(Instance instance, Collection<Task> tasks) {
    return tasks.stream()
        .map(task -> new TaskNumber(instance.numbers.get(task.part.shape), task.partition))
        .toList();
  }
}
