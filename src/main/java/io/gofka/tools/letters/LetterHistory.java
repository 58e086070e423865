package io.gofka.tools.letters;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What the journal says about some letters. Keeps nothing about other letters. */
final class LetterHistory {
  private final Map<Integer, TreeMap<Long, Letter>> letters = new HashMap<>();
  private final Set<Letter> sent = new HashSet<>();

  /** The offsets of the claims without a result, for each batch, the oldest batch first. */
  private final Map<LetterBatch, Set<Long>> openClaims = new LinkedHashMap<>();

  LetterHistory(Collection<Letter> of) {
    for (Letter letter : of) {
      letters
          .computeIfAbsent(letter.partition(), first -> new TreeMap<>())
          .put(letter.offset(), letter);
    }
  }

  /** Takes the entries in the order of the journal. */
  void onEntry(long offset, JournalEntry entry) {
    for (LetterBatch batch : entry.claimed()) {
      if (offset == entry.claimOffset() && !lettersOf(batch).isEmpty()) {
        openClaims.computeIfAbsent(batch, first -> new HashSet<>()).add(offset);
      }
    }
    for (LetterBatch batch : entry.written()) {
      sent.addAll(lettersOf(batch));
      openClaims.remove(batch);
    }
    for (LetterBatch batch : entry.refused()) {
      Set<Long> claims = openClaims.get(batch);
      if (claims != null && claims.remove(entry.claimOffset()) && claims.isEmpty()) {
        openClaims.remove(batch);
      }
    }
  }

  private List<Letter> lettersOf(LetterBatch batch) {
    TreeMap<Long, Letter> ofPartition =
        letters.getOrDefault(batch.letterPartition(), new TreeMap<>());
    return batch.spans().stream()
        .flatMap(span -> ofPartition.subMap(span.first(), span.end()).values().stream())
        .filter(batch::has)
        .toList();
  }

  boolean isSent(Letter letter) {
    return sent.contains(letter);
  }

  /** The letters that may have been written, each with its latest batch. */
  Map<Letter, LetterBatch> inDoubt() {
    Map<Letter, LetterBatch> found = new HashMap<>();
    openClaims
        .keySet()
        .forEach(batch -> lettersOf(batch).forEach(letter -> found.put(letter, batch)));
    found.keySet().removeAll(sent);
    return found;
  }
}
