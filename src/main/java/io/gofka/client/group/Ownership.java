package io.gofka.client.group;

import io.gofka.common.TopicPartition;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The partitions of a member, each in one of these phases:
 *
 * <ul>
 *   <li>STARTING: it is being found out where to go on. When it is no longer assigned, it is free
 *       at once.
 *   <li>RUNNING: the listener has it.
 *   <li>STOPPING: the listener finishes with it. When it is assigned again meanwhile, it starts
 *       again afterwards.
 * </ul>
 */
final class Ownership {
  private enum Phase {
    STARTING,
    RUNNING,
    STOPPING
  }

  /**
   * @param number of the change that began the phase, so that late answers are recognised
   */
  private record Holding(Phase phase, int number) {}

  /**
   * What has to be done about an assignment.
   *
   * @param number to be told when it is done
   */
  record Change(int number, Set<TopicPartition> starting, Set<TopicPartition> stopping) {}

  private final Map<TopicPartition, Holding> held = new HashMap<>();
  private Set<TopicPartition> assigned = Set.of();
  private int lastNumber;

  /** These, and only these, belong to the member from now on. */
  Change assign(Set<TopicPartition> partitions) {
    assigned = Set.copyOf(partitions);
    lastNumber++;
    Set<TopicPartition> stopping = new TreeSet<>();
    for (TopicPartition partition : Set.copyOf(held.keySet())) {
      Phase phase = held.get(partition).phase;
      if (!assigned.contains(partition) && phase == Phase.STARTING) {
        held.remove(partition);
      } else if (!assigned.contains(partition) && phase == Phase.RUNNING) {
        held.put(partition, new Holding(Phase.STOPPING, lastNumber));
        stopping.add(partition);
      }
    }
    return new Change(lastNumber, start(), stopping);
  }

  private Set<TopicPartition> start() {
    Set<TopicPartition> starting = new TreeSet<>();
    for (TopicPartition partition : assigned) {
      if (held.putIfAbsent(partition, new Holding(Phase.STARTING, lastNumber)) == null) {
        starting.add(partition);
      }
    }
    return starting;
  }

  /**
   * It is known where to go on in these partitions.
   *
   * @return those that the listener gets: the others have moved meanwhile
   */
  Set<TopicPartition> onStarted(int number, Collection<TopicPartition> partitions) {
    Set<TopicPartition> running = new TreeSet<>();
    for (TopicPartition partition : partitions) {
      if (isStarting(number, partition)) {
        held.put(partition, new Holding(Phase.RUNNING, number));
        running.add(partition);
      }
    }
    return running;
  }

  boolean isStarting(int number, TopicPartition partition) {
    return new Holding(Phase.STARTING, number).equals(held.get(partition));
  }

  /** The listener has finished with the partitions of a change. */
  Change onStopped(int number) {
    held.values().removeIf(new Holding(Phase.STOPPING, number)::equals);
    lastNumber++;
    return new Change(lastNumber, start(), Set.of());
  }

  /**
   * All partitions have moved.
   *
   * @return those that the listener had
   */
  Set<TopicPartition> loseAll() {
    Set<TopicPartition> lost = new TreeSet<>();
    held.forEach(
        (partition, holding) -> {
          if (holding.phase != Phase.STARTING) {
            lost.add(partition);
          }
        });
    held.clear();
    assigned = Set.of();
    return lost;
  }

  /** All that no other member may have yet. */
  Set<TopicPartition> held() {
    return Set.copyOf(held.keySet());
  }

  /** Whether the listener has it, so that its offsets may be committed. */
  boolean isWithListener(TopicPartition partition) {
    Holding holding = held.get(partition);
    return holding != null && holding.phase != Phase.STARTING;
  }

  /** Those that the listener has, and keeps. */
  Set<TopicPartition> running() {
    Set<TopicPartition> running = new TreeSet<>(held.keySet());
    running.removeIf(partition -> held.get(partition).phase != Phase.RUNNING);
    return running;
  }

  boolean isEmpty() {
    return held.isEmpty();
  }

  boolean isStopping() {
    return held.values().stream().anyMatch(holding -> holding.phase == Phase.STOPPING);
  }

  /** Those of the partitions that the member neither has nor gets. */
  Set<TopicPartition> givenAway(Set<TopicPartition> partitions) {
    Set<TopicPartition> free = new TreeSet<>(partitions);
    free.removeAll(held.keySet());
    free.removeAll(assigned);
    return free;
  }

  @Override
  public String toString() {
    return new TreeMap<>(held).toString();
  }
}
