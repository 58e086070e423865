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
 *   <li>Members of release 0.2.0 get no task while any task may have deferred work: see {@link
 *       Deferral}.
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
      } catch (WireException unreadable) {
        assigned.put(
            member.memberId(),
            new Assigned(Set.of(), Share.refused(unreadable.getMessage()).encode()));
      }
    }
    instances.sort(Comparator.comparing(Instance::id));
    Deferral deferral = deferralOf(members, instances, partitions);
    if (deferral != Deferral.FORBIDDEN) {
      instances = withAllChangelogs(instances);
    }
    Group group = new Group(members, instances, partitions);
    Moves.decide(group);
    group.tasks().forEach(Assignor::handOver);
    Standbys.decide(group);
    boolean allReadBeans = instances.stream().allMatch(each -> each.told.readsBeans());
    instances.forEach(each -> assigned.put(each.id(), assignedTo(each, deferral, allReadBeans)));
    return assigned;
  }

  private static Deferral deferralOf(
      List<Joined> members, List<Instance> instances, Map<String, Integer> partitions) {
    if (instances.stream().noneMatch(each -> each.told.isOfOldRelease())) {
      return Deferral.ALLOWED;
    }
    boolean mustWait =
        instances.stream().anyMatch(each -> each.told.mayHaveDeferred())
            || (instances.stream().noneMatch(Assignor::isOldWithTasks)
                && hasAbandonedState(new Group(members, withAllChangelogs(instances), partitions)));
    return mustWait ? Deferral.ENDING : Deferral.FORBIDDEN;
  }

  /** Such a member shows that an earlier round has found no deferred work. */
  private static boolean isOldWithTasks(Instance instance) {
    return instance.told.isOfOldRelease()
        && !(instance.joined.owned().isEmpty() && instance.told.promised().isEmpty());
  }

  /** An owner that has crashed or left can't tell whether its tasks have deferred work. */
  private static boolean hasAbandonedState(Group group) {
    return group.tasks().stream()
        .anyMatch(task -> task.hasState() && task.holder == null && task.owners.isEmpty());
  }

  private static List<Instance> withAllChangelogs(List<Instance> instances) {
    return instances.stream()
        .map(each -> new Instance(each.joined, each.told.withAllChangelogs()))
        .toList();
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

  private static Assigned assignedTo(Instance instance, Deferral deferral, boolean allReadBeans) {
    Set<TopicPartition> partitions = new TreeSet<>();
    instance.active.forEach(task -> partitions.addAll(task.inputs));
    // A task that moves brings its deferred work along.
    boolean hasEnded =
        deferral == Deferral.ENDING
            && !instance.told.mayHaveDeferred()
            && instance.promised.isEmpty()
            && instance.joined.owned().containsAll(partitions);
    var share =
        new Share(
            "",
            instance.told.fingerprint(),
            instance.told.startedAtMs(),
            !partitions.containsAll(instance.joined.owned()),
            numbers(instance, instance.standbys),
            numbers(instance, instance.warmUps),
            numbers(instance, instance.promised),
            hasEnded ? Deferral.FORBIDDEN : deferral,
            allReadBeans);
    return new Assigned(partitions, share.encode());
  }

  private static List<TaskNumber> numbers(Instance instance, Collection<Task> tasks) {
    return tasks.stream()
        .map(task -> new TaskNumber(instance.numbers.get(task.part.shape), task.partition))
        .toList();
  }
}
