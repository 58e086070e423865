package io.gofka.streams.topology;

import io.gofka.client.GofkaException;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Which changes of an application its stored state allows. */
public final class Upgrades {
  private Upgrades() {}

  /**
   * Each name as the last version with it has described it. One that a later version lacks follows
   * its tables no more, if that version has any of them: it has missed their changes.
   *
   * @param versions that have run, the one that was started last at the end
   */
  public static Collection<Graph.Name> namesAfter(List<Graph> versions) {
    Map<String, Graph.Name> names = new TreeMap<>();
    for (Graph version : versions) {
      Set<String> own = version.names().stream().map(Graph.Name::name).collect(Collectors.toSet());
      names.replaceAll(
          (name, before) ->
              Collections.disjoint(own, before.follows())
                  ? before
                  : new Graph.Name(name, before.kind(), before.windows(), List.of()));
      version.names().forEach(name -> names.put(name.name(), name));
    }
    return names.values();
  }

  /**
   * @param earlier the {@link #namesAfter} all versions that have run, as far as their topics exist
   * @throws GofkaException.Refused when {@code next} would misread their state, or miss rows
   */
  public static void check(Collection<Graph.Name> earlier, Graph next) {
    Map<String, Graph.Name> old = new HashMap<>();
    earlier.forEach(name -> old.put(name.name(), name));
    for (Graph.Name name : next.names()) {
      Graph.Name before = old.get(name.name());
      if (before != null
          && (before.kind() != name.kind() || !before.windows().equals(name.windows()))) {
        throw refused(
            next,
            "%s was %s, and is %s now. Give it another name"
                .formatted(name.name(), before.describe(), name.describe()));
      }
      if (before != null && !before.follows().equals(name.follows())) {
        throw refused(
            next,
            before.follows().isEmpty()
                ? name.name()
                    + " was gone for a version, and has missed changes of its tables. Make it from new tables, with another name"
                : "%s was made from %s, and is made from %s now. Give it another name"
                    .formatted(
                        name.name(),
                        String.join(" and ", before.follows()),
                        String.join(" and ", name.follows())));
      }
      for (String table : name.follows()) {
        if (before == null && old.containsKey(table)) {
          throw refused(
              next,
              "%s is new on the table %s, and would miss the rows that are there. Make it from a new table"
                  .formatted(name.name(), table));
        }
      }
    }
  }

  private static GofkaException refused(Graph next, String why) {
    return new GofkaException.Refused(
        "This version of %1$s can't use the state of the one before: %2$s, or compute everything again after: gofka streams reset %1$s"
            .formatted(next.application(), why),
        null);
  }
}
