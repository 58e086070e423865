package io.gofka.chaos.demo;

import java.util.HashSet;
import java.util.Set;
import java.util.function.IntPredicate;

/** Gives each port once: the one that is asked for, or the next one after it that is free. */
public final class FreePorts {
  private static final int LAST = 65_535;

  private final IntPredicate free;
  private final Set<Integer> given = new HashSet<>();

  /**
   * @param free whether a port can be opened now
   */
  public FreePorts(IntPredicate free) {
    this.free = free;
  }

  /**
   * @throws IllegalStateException when neither this port nor one after it is free
   */
  public int from(int wanted) {
    for (int port = wanted; port <= LAST; port++) {
      if (!given.contains(port) && free.test(port)) {
        given.add(port);
        return port;
      }
    }
    throw new IllegalStateException("No port from " + wanted + " on is free.");
  }
}
