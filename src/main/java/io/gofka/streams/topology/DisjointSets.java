package io.gofka.streams.topology;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Union-find: each member begins in a group of its own, and groups are joined two at a time. */
final class DisjointSets<T> {
  private final Map<T, List<T>> groupOf = new LinkedHashMap<>();

  DisjointSets(List<T> members) {
    members.forEach(member -> groupOf.put(member, new ArrayList<>(List.of(member))));
  }

  void join(T one, T other) {
    List<T> group = groupOf.get(one);
    List<T> absorbed = groupOf.get(other);
    if (!group.contains(other)) {
      group.addAll(absorbed);
      absorbed.forEach(member -> groupOf.put(member, group));
    }
  }

  /** Groups and members are in the order in which the members were given. */
  List<List<T>> all() {
    Map<T, List<T>> ordered = new LinkedHashMap<>();
    groupOf.forEach(
        (member, group) ->
            ordered.computeIfAbsent(group.get(0), any -> new ArrayList<>()).add(member));
    return ordered.values().stream().map(List::copyOf).toList();
  }
}
