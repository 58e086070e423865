package io.gofka.tools.loss;

import io.gofka.common.Counts;
import io.gofka.common.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What a change of settings costs.
 *
 * @param unprotected the topics that lose their protection
 * @param gap why topics could not be checked, as a sentence
 */
public record Losses(List<Loss> each, List<String> unprotected, Optional<String> gap) {
  static final Losses NONE = new Losses(List.of(), Optional.empty());

  private static final int MAX_SENTENCES = 10;
  private static final int MAX_UNPROTECTED = 50;

  public Losses {
    each =
        each.stream()
            .sorted(
                Comparator.comparing(Loss::isImminent)
                    .thenComparingLong(Losses::records)
                    .reversed())
            .toList();
  }

  /** For a change that leaves the protection as it is. */
  Losses(List<Loss> each, Optional<String> gap) {
    this(each, List.of(), gap);
  }

  private static long records(Loss loss) {
    return loss.count().map(Loss.Count::records).orElse(0L);
  }

  /** Whether records go or may go although nothing fails, or a topic loses its protection. */
  public boolean areImminent() {
    return gap.isPresent() || !unprotected.isEmpty() || each.stream().anyMatch(Loss::isImminent);
  }

  /** The worst losses, a sum of the others, and the gap. */
  public List<String> sentences() {
    List<String> sentences = new ArrayList<>();
    if (!unprotected.isEmpty()) {
      sentences.add(
          (unprotected.size() == 1
                  ? "Topic %s loses its protection."
                  : "Topics %s lose their protection.")
              .formatted(Words.list(unprotected, MAX_UNPROTECTED)));
    }
    each.stream()
        .limit(MAX_SENTENCES)
        .forEach(it -> sentences.add("Topic " + it.topic() + ": " + it.text() + "."));
    List<Loss> rest = each.stream().skip(MAX_SENTENCES).toList();
    if (!rest.isEmpty()) {
      long records =
          rest.stream().filter(it -> it.risk().deletes()).mapToLong(Losses::records).sum();
      sentences.add(
          "Not shown: warnings for %s, which lose up to %s as far as they can be counted."
              .formatted(
                  Counts.of(rest.stream().map(Loss::topic).distinct().count(), "topic"),
                  Counts.of(records, "record")));
    }
    gap.ifPresent(sentences::add);
    return sentences;
  }
}
