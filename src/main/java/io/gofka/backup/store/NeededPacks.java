package io.gofka.backup.store;

import io.gofka.backup.format.PackName;
import io.gofka.backup.format.Point;
import io.gofka.backup.format.SavedTopic;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Tells which packs some points need. A chain's numbers don't tell: a round that has failed leaves
 * packs with the same numbers as the next round's packs. Without I/O.
 */
final class NeededPacks {
  private record Place(long chain, long number, long id) {}

  /** From the last pack back to the pack with the first number. */
  private record Span(Place last, long firstNumber) {}

  private final Map<String, Set<Span>> byFolder = new HashMap<>();

  /** With the oldest point first, each pack is visited about once. */
  void add(Point point) {
    for (SavedTopic topic : point.topics()) {
      var last = new Place(topic.chain().id(), topic.chain().lastNumber(), topic.chain().lastId());
      byFolder
          .computeIfAbsent(PackName.folderOf(topic.name()), any -> new LinkedHashSet<>())
          .add(new Span(last, topic.firstNumber()));
    }
  }

  /**
   * If a pack is missing, all packs of its span before it count as needed: it may be put back.
   *
   * @param listed all packs in the folder
   */
  Predicate<PackName> among(String folder, List<PackName> listed) {
    Map<Place, PackName> packs = new HashMap<>();
    listed.forEach(pack -> packs.put(placeOf(pack), pack));
    Map<Place, Long> followedTo = new HashMap<>();
    Set<Span> broken = new HashSet<>();
    for (Span span : byFolder.getOrDefault(folder, Set.of())) {
      Place at = span.last;
      while (at.number >= span.firstNumber
          && followedTo.getOrDefault(at, Long.MAX_VALUE) > span.firstNumber) {
        followedTo.put(at, span.firstNumber);
        if (!packs.containsKey(at)) {
          broken.add(new Span(at, span.firstNumber));
          break;
        }
        at = new Place(at.chain, at.number - 1, packs.get(at).previousId());
      }
    }
    return pack ->
        followedTo.containsKey(placeOf(pack))
            || broken.stream()
                .anyMatch(
                    span ->
                        span.last.chain == pack.chain()
                            && pack.number() >= span.firstNumber
                            && pack.number() < span.last.number);
  }

  private static Place placeOf(PackName pack) {
    return new Place(pack.chain(), pack.number(), pack.id());
  }
}
