package io.gofka.coordinator.group.epoch;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.epoch.EpochRecord.CurrentRecord;
import io.gofka.coordinator.group.epoch.EpochRecord.ProfileRecord;
import io.gofka.coordinator.group.epoch.EpochRecord.TargetRecord;
import io.gofka.coordinator.runtime.HeapUse;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The members of one {@link EpochGroup}, and who holds which unit. */
public final class Members<P extends Profile, U> {
  private final Map<String, Member<P, U>> byId = new TreeMap<>();
  private final Map<String, Member<P, U>> byInstance = new HashMap<>();

  /** Counted, because a compacted log may give a unit to its new holder first. */
  private final Map<U, Integer> numHolders = new HashMap<>();

  /** In the order of their ids. */
  public Collection<Member<P, U>> all() {
    return Collections.unmodifiableCollection(byId.values());
  }

  public int size() {
    return byId.size();
  }

  public Optional<Member<P, U>> find(String memberId) {
    return Optional.ofNullable(byId.get(memberId));
  }

  public Optional<Member<P, U>> ofInstance(String instanceId) {
    return Optional.ofNullable(byInstance.get(instanceId));
  }

  /** Whether a member other than this one may be using the unit. */
  public boolean isHeldByOther(Member<P, U> member, U unit) {
    return numHolders.getOrDefault(unit, 0) > (member.current().holds(unit) ? 1 : 0);
  }

  /**
   * The member that a request names.
   *
   * @throws ApiException UNKNOWN_MEMBER_ID; FENCED_INSTANCE_ID when another member has the instance
   *     id
   */
  public Member<P, U> named(String memberId, Optional<String> instanceId) {
    if (instanceId.isPresent()) {
      Member<P, U> holder =
          ofInstance(instanceId.get())
              .orElseThrow(() -> unknown("instance id " + instanceId.get()));
      if (!holder.memberId().equals(memberId)) {
        throw new ApiException(
            ErrorCode.FENCED_INSTANCE_ID,
            "Static member was fenced: another member has taken over the instance id "
                + instanceId.get()
                + "; give each process its own group.instance.id");
      }
    }
    return find(memberId).orElseThrow(() -> unknown("id " + memberId));
  }

  private static ApiException unknown(String which) {
    return new ApiException(
        ErrorCode.UNKNOWN_MEMBER_ID, "the group has no member with the " + which);
  }

  /** What these target assignments, by member id, add to the memory. */
  HeapUse growth(Map<String, Set<U>> targets) {
    long bytes = 0;
    for (Member<P, U> member : byId.values()) {
      int units = targets.getOrDefault(member.memberId(), Set.of()).size();
      bytes += member.heapBytes(Math.min(units, RecordSizes.MAX_UNITS)) - member.heapBytes();
    }
    return HeapUse.ofValues(bytes);
  }

  // ---- records

  void apply(ProfileRecord<P> record) {
    changed(record, record.memberId())
        .ifPresent(
            member -> {
              member
                  .profileIfKnown()
                  .flatMap(known -> known.client().instanceId())
                  .ifPresent(id -> byInstance.remove(id, member));
              if (record.value().isPresent()) {
                member.setProfile(record.value().get());
                member.profile().client().instanceId().ifPresent(id -> byInstance.put(id, member));
              } else {
                count(member.current(), -1);
                byId.remove(member.memberId());
              }
            });
  }

  void apply(TargetRecord<U> record) {
    changed(record, record.memberId())
        .ifPresent(member -> member.setTarget(record.value().orElse(Set.of())));
  }

  void apply(CurrentRecord<U> record) {
    changed(record, record.memberId())
        .ifPresent(
            member -> {
              count(member.current(), -1);
              member.setCurrent(record.value().orElseGet(Current::none));
              count(member.current(), 1);
            });
  }

  /** Drops members of which the log has no profile, and returns their ids. */
  List<String> dropIncomplete() {
    List<Member<P, U>> incomplete =
        byId.values().stream().filter(member -> member.profileIfKnown().isEmpty()).toList();
    for (Member<P, U> member : incomplete) {
      count(member.current(), -1);
      byId.remove(member.memberId());
    }
    return incomplete.stream().map(Member::memberId).toList();
  }

  private Optional<Member<P, U>> changed(EpochRecord record, String memberId) {
    return record.value().isPresent()
        ? Optional.of(byId.computeIfAbsent(memberId, Member::new))
        : find(memberId);
  }

  private void count(Current<U> current, int by) {
    for (Map<U, Integer> units : List.of(current.assigned(), current.revoking())) {
      units
          .keySet()
          .forEach(
              unit ->
                  numHolders.merge(
                      unit, by, (before, more) -> before + more == 0 ? null : before + more));
    }
  }
}
