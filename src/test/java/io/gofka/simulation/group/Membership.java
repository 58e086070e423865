package io.gofka.simulation.group;

import io.gofka.coordinator.group.epoch.EpochRecord;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupRecord.GroupMetadataRecord;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The members of one group according to the committed records of {@code __consumer_offsets}. */
final class Membership {
  private final Surroundings world;
  private final Set<String> classic = new TreeSet<>();
  private final Set<String> others = new TreeSet<>();

  /**
   * What one batch has changed.
   *
   * @param startsOver whether no member has stayed, so that epochs may begin at 1 again
   */
  record Change(Set<String> removed, boolean startsOver, boolean changesProtocol) {}

  Membership(Surroundings world) {
    this.world = world;
  }

  Set<String> members() {
    Set<String> all = new TreeSet<>(classic);
    all.addAll(others);
    return all;
  }

  boolean isClassic() {
    return !classic.isEmpty();
  }

  /** A change of the protocol deletes all members and writes them again, in one batch. */
  Change apply(List<GroupRecord> batch) {
    Set<String> before = members();
    boolean wasClassic = isClassic();
    Set<String> deleted = new TreeSet<>();
    for (GroupRecord record : batch) {
      if (record instanceof GroupMetadataRecord group) {
        classic.clear();
        group.value().ifPresent(saved -> saved.members().forEach(m -> classic.add(m.memberId())));
      } else if (record instanceof EpochRecord.ProfileRecord<?> profile) {
        if (profile.value().isPresent()) {
          others.add(profile.memberId());
        } else if (others.remove(profile.memberId())) {
          deleted.add(profile.memberId());
        }
      }
    }
    Set<String> removed = new TreeSet<>(before);
    removed.removeAll(members());
    deleted.stream().filter(others::contains).forEach(removed::add);
    boolean startsOver = removed.containsAll(before);
    boolean changesProtocol = wasClassic != isClassic();
    if (changesProtocol && !startsOver) {
      world.count(wasClassic ? Tally.UPGRADED : Tally.DOWNGRADED);
    }
    return new Change(removed, startsOver, changesProtocol);
  }
}
