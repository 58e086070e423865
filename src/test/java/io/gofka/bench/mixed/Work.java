package io.gofka.bench.mixed;

import java.util.List;

/** What a thread of the load repeats. A wrong result is an {@link AssertionError}. */
interface Work extends AutoCloseable {
  /**
   * @param number counts from 0
   */
  void turn(long number) throws Exception;

  /** The checks after the last turn. */
  default void finish() throws Exception {}

  @Override
  default void close() {}

  /** Each turn has the parts in this order. */
  static Work inSequence(Work... parts) {
    List<Work> all = List.of(parts);
    return new Work() {
      @Override
      public void turn(long number) throws Exception {
        for (Work part : all) {
          part.turn(number);
        }
      }

      @Override
      public void finish() throws Exception {
        for (Work part : all) {
          part.finish();
        }
      }

      @Override
      public void close() {
        all.forEach(Work::close);
      }
    };
  }
}
