package io.gofka.streams.topology;

import io.gofka.client.GofkaException;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;

/** Which changes of an application its stored state allows. */
public final class Upgrades {
  private Upgrades() {}

  /**
   * @param earlier the names of all versions that have run, as far as their topics still exist
   * @throws GofkaException.Refused when {@code next} would misread their state, or miss rows
   */
  public static void check(Collection<Graph.Name> earlier, Graph next) {
    Set<String> old = earlier.stream().map(Graph.Name::name).collect(Collectors.toSet());
    for (Graph.Name name : next.names()) {
      for (Graph.Name before : earlier) {
        if (before.name().equals(name.name())
            && (before.kind() != name.kind() || !before.windows().equals(name.windows()))) {
          throw refused(
              next,
              "%s was %s, and is %s now. Give it another name"
                  .formatted(name.name(), before.describe(), name.describe()));
        }
      }
      for (String table : name.follows()) {
        boolean hasFollowed =
            earlier.stream()
                .anyMatch(
                    before ->
                        before.name().equals(name.name()) && before.follows().contains(table));
        if (old.contains(table) && !hasFollowed) {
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
