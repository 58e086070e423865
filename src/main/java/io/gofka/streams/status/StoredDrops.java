package io.gofka.streams.status;

import io.gofka.streams.task.Drops;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * What the topic {@code APP.dropcounts} has.
 *
 * @param problem why counts may be missing
 */
public record StoredDrops(List<Opening> openings, Optional<String> problem) {
  public static final StoredDrops NONE = new StoredDrops(List.of(), Optional.empty());

  /**
   * What one opening of a task has committed.
   *
   * @param drops by the names of the operators
   */
  public record Opening(String name, Map<String, Drops> drops) {}

  public static StoredDrops unreadable(Throwable cause) {
    return new StoredDrops(List.of(), Optional.of(String.valueOf(cause.getMessage())));
  }

  public StoredDrops only(Predicate<String> nameOfOpening) {
    return new StoredDrops(
        openings.stream().filter(each -> nameOfOpening.test(each.name())).toList(), problem);
  }

  /** A new map, by the names of the operators. */
  public Map<String, Drops> totals() {
    Map<String, Drops> totals = new TreeMap<>();
    for (Opening opening : openings) {
      opening.drops().forEach((operator, drops) -> totals.merge(operator, drops, Drops::plus));
    }
    return totals;
  }
}
