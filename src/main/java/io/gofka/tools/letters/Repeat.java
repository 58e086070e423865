package io.gofka.tools.letters;

import java.util.Optional;
import java.util.stream.Stream;

/** Which dead letters are sent although that can make duplicates. */
public enum Repeat {
  NONE,
  /**
   * The letters of a run that was interrupted so long ago that the leader may have forgotten it.
   */
  UNKNOWN,
  /** Also the letters that have arrived. Needs no access to the journal. */
  ALL;

  public static Optional<Repeat> named(String name) {
    return Stream.of(values()).filter(each -> each.name().equalsIgnoreCase(name)).findFirst();
  }
}
