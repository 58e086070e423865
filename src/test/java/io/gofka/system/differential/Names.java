package io.gofka.system.differential;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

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

  /** Each process begins with another number, since a {@link RunningKafka} outlives the test. */
  private static final AtomicLong NEXT_RUN = new AtomicLong(ProcessHandle.current().pid() * 10_000);

  /** The prefix has the seed, and the number of the run with syllables as its digits. */
  static Names fresh(long seed) {
    var prefix = new StringBuilder("s" + seed + "-");
    long run = NEXT_RUN.getAndIncrement();
    for (int i = 0; i < LENGTH; i++) {
      prefix.append(SYLLABLES.get((int) (run % SYLLABLES.size())));
      run /= SYLLABLES.size();
    }
    return new Names(prefix + "-");
  }

  boolean isOfOtherRun(String name) {
    return !name.contains(prefix) && ANY_PREFIX.matcher(name).lookingAt();
  }

  String shorten(String text) {
    return text.replace(prefix, "~");
  }
}
