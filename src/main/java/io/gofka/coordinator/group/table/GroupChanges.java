package io.gofka.coordinator.group.table;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Which groups have changed; remembered only while somebody follows them. */
public final class GroupChanges {
  private final Set<String> changed = new LinkedHashSet<>();
  private boolean followed;

  /** From now on, changes are remembered; these groups count as changed. */
  public void begin(Collection<String> groupIds) {
    followed = true;
    changed.clear();
    changed.addAll(groupIds);
  }

  public void end() {
    followed = false;
    changed.clear();
  }

  public boolean isFollowed() {
    return followed;
  }

  public void add(String groupId) {
    if (followed) {
      changed.add(groupId);
    }
  }

  /** Takes out those that have waited longest. */
  public List<String> take(int atMost) {
    List<String> taken = new ArrayList<>();
    Iterator<String> waiting = changed.iterator();
    while (waiting.hasNext() && taken.size() < atMost) {
      taken.add(waiting.next());
      waiting.remove();
    }
    return taken;
  }
}
