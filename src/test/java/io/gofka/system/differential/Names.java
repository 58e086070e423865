package io.gofka.system.differential;

import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The names of one run of a sequence. Each run has a new prefix, so that it can share the clusters
 * with earlier runs.
 */
record Names(String prefix) {
  /**
   * These have the same hash code. So all runs of a seed have the same coordinators and the same
   * order in hash tables.
   */
  private static final List<String> SYLLABLES = List.of("an", "bO", "c0");

  private static final int LENGTH = 16;
  private static final Pattern ANY_PREFIX = Pattern.compile("s-?\\d+-(an|bO|c0){" + LENGTH + "}-");

  static Names fresh(long seed) {
    return new Names(
        new SplittableRandom()
            .ints(LENGTH, 0, SYLLABLES.size())
            .mapToObj(SYLLABLES::get)
            .collect(Collectors.joining("", "s" + seed + "-", "-")));
  }

  boolean isOfOtherRun(String name) {
    return !name.contains(prefix) && ANY_PREFIX.matcher(name).lookingAt();
  }

  String shorten(String text) {
    return text.replace(prefix, "~");
  }
}
