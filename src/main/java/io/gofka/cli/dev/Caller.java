package io.gofka.cli.dev;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The program that has started this process, such as a test runner. A script or {@code cmd.exe} may
 * stand between the two, so the parent alone doesn't tell whether the program has ended.
 */
final class Caller {
  private static final int MAX_ANCESTORS = 4;

  private final List<Long> ancestors = ancestors();

  /** Since this object was made. The children of an ended process have another parent, or none. */
  boolean hasEnded() {
    return !ancestors.equals(ancestors());
  }

  private static List<Long> ancestors() {
    List<Long> ids = new ArrayList<>();
    Optional<ProcessHandle> next = ProcessHandle.current().parent();
    while (next.isPresent() && ids.size() < MAX_ANCESTORS) {
      ids.add(next.get().pid());
      next = next.get().parent();
    }
    return ids;
  }
}
