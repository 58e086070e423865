package io.gofka.coordinator.group.table;

/** A timer of a {@link Group}; each kind of group has its own timers. */
public interface GroupTimer {
  String groupId();
}
