package io.gofka.platform.bus;

/**
 * Worker threads for {@link Loop#work}. All loops of a node share the pool of a name. Its threads
 * start with the first work.
 */
public record Pool(String name, int threads, Kind kind) {
  /** Explained at the factory methods. */
  public enum Kind {
    PARALLEL,
    ORDERED,
    RESIZABLE,
    BACKGROUND
  }

  /** Work starts as soon as a thread is free. */
  public static Pool parallel(String name, int threads) {
    return new Pool(name, threads, Kind.PARALLEL);
  }

  /** Work starts after the loop's earlier work in any ordered pool has ended. */
  public static Pool ordered(String name) {
    return new Pool(name, 1, Kind.ORDERED);
  }

  /** A parallel pool whose size is a dynamic setting. Earlier work ends on the old threads. */
  public static Pool resizable(String name, int threads) {
    return new Pool(name, threads, Kind.RESIZABLE);
  }

  /**
   * A parallel pool for work that the next start can repeat. A stop waits briefly for running work,
   * and drops waiting work without a callback.
   */
  public static Pool background(String name, int threads) {
    return new Pool(name, threads, Kind.BACKGROUND);
  }

  String threadName() {
    return kind == Kind.RESIZABLE ? name + "-" + threads : name;
  }
}
