package io.gofka.simulation.group;

import io.gofka.coordinator.group.table.GroupRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Who uses what in one group, and in which epoch. A <em>claim</em> names something that only one
 * member may use at a time: a partition, an active task, or the state of a task in one process.
 *
 * <p>Two members may use the same thing only if the coordinator had a reason to think that one of
 * them doesn't: it has removed that member, or the member has reported that it doesn't own it. The
 * report may be a delayed one, because the protocol can't tell that from a new one.
 */
final class OwnerHistory {
  private final Surroundings world;
  private final Membership membership;
  private final Map<String, Map<String, Long>> usersByClaim = new HashMap<>();
  private final Map<String, TreeMap<Integer, String>> ownersByClaim = new HashMap<>();
  private final Map<String, TreeMap<Long, Set<String>>> reports = new HashMap<>();
  private final Map<String, Long> removals = new HashMap<>();
  private final Map<String, Integer> epochs = new HashMap<>();

  /** Orders the arrivals of requests and the commits of removals. */
  private long ticks;

  private int restarts;

  OwnerHistory(Surroundings world) {
    this.world = world;
    this.membership = new Membership(world);
  }

  Membership membership() {
    return membership;
  }

  /** How often the group's epochs may have begun anew. */
  int restarts() {
    return restarts;
  }

  void onCommitted(List<GroupRecord> batch) {
    Membership.Change change = membership.apply(batch);
    change.removed().forEach(memberId -> removals.put(memberId, ++ticks));
    if (change.startsOver()) {
      restarts++;
      epochs.clear();
    }
    // After a downgrade, generations go on from the epoch of the members that have stayed.
    if (change.startsOver() || change.changesProtocol()) {
      ownersByClaim.clear();
    }
  }

  /** A request arrives at a broker; returns its tick. */
  long onArrival() {
    return ++ticks;
  }

  /** The same for a request that says what the member owns. */
  long onArrival(String memberId, Set<String> owned) {
    reports.computeIfAbsent(memberId, first -> new TreeMap<>()).put(++ticks, owned);
    return ticks;
  }

  /** A member gets its epoch, in the answer to the request with this tick. */
  void onEpoch(String memberId, int epoch, long tick) {
    if (isRemovedSince(memberId, tick)) {
      return;
    }
    Integer before = epochs.put(memberId, epoch);
    if (before != null && epoch < before) {
      throw world.violation(
          "a member's epoch never goes back",
          "%s gets %d after %d".formatted(memberId, epoch, before));
    }
  }

  /**
   * A member learns that it owns something in an epoch.
   *
   * @param owner the instance id of a static member, whose successor inherits the epoch
   */
  void onAssigned(String memberId, String owner, String claim, int epoch, long tick) {
    if (!isRemovedSince(memberId, tick)) {
      String other = owners(claim).put(epoch, owner);
      if (other != null && !other.equals(owner)) {
        throw world.violation(
            "one owner in an epoch",
            "%s belongs to %s and %s in epoch %d".formatted(claim, other, owner, epoch));
      }
    }
    users(claim).putIfAbsent(memberId, tick);
    List<String> entitled =
        users(claim).keySet().stream().filter(user -> !hasLost(user, claim)).toList();
    if (entitled.size() > 1) {
      throw world.violation(
          "nothing is assigned before its owner has given it up or is removed",
          "%s gets %s in epoch %d; it is used by %s".formatted(memberId, claim, epoch, entitled));
    }
  }

  /** From now on the member uses nothing but this. */
  void onUsesOnly(String memberId, Set<String> claims) {
    usersByClaim.forEach(
        (claim, users) -> {
          if (!claims.contains(claim)) {
            users.remove(memberId);
          }
        });
  }

  /** Somebody else who has owned this in a later epoch. */
  Optional<String> laterOwner(String claim, String owner, int epoch) {
    return owners(claim).tailMap(epoch, false).values().stream()
        .filter(other -> !other.equals(owner))
        .findFirst();
  }

  private boolean hasLost(String memberId, String claim) {
    long since = users(claim).get(memberId);
    return isRemovedSince(memberId, since)
        || reports.getOrDefault(memberId, new TreeMap<>()).tailMap(since, false).values().stream()
            .anyMatch(owned -> !owned.contains(claim));
  }

  private boolean isRemovedSince(String memberId, long tick) {
    return removals.getOrDefault(memberId, 0L) > tick;
  }

  private Map<String, Long> users(String claim) {
    return usersByClaim.computeIfAbsent(claim, first -> new TreeMap<>());
  }

  private NavigableMap<Integer, String> owners(String claim) {
    return ownersByClaim.computeIfAbsent(claim, first -> new TreeMap<>());
  }
}
