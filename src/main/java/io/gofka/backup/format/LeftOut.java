package io.gofka.backup.format;

import java.util.Collections;
import java.util.SortedMap;

/**
 * What earlier points have, and the options of this point's round have left out. Each name has the
 * time of the last point that has the topic or the group.
 */
public record LeftOut(SortedMap<String, Long> topics, SortedMap<String, Long> groups) {
  public static final LeftOut NOTHING =
      new LeftOut(Collections.emptySortedMap(), Collections.emptySortedMap());
}
