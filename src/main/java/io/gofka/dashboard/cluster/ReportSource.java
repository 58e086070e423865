package io.gofka.dashboard.cluster;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.function.Supplier;

/**
 * One section of the report that a node sends to those whose page is open. Nothing is read while
 * nobody looks.
 *
 * @param <T> the content of the section
 */
public interface ReportSource<T> {
  /** Time between two reports. */
  long FAST_MS = 250;

  /** A source that needs no interest, and measures nothing between two reads. */
  static <T> ReportSource<T> of(Section<T> section, Supplier<Future<T>> content) {
    return of(section, FAST_MS, content);
  }

  static <T> ReportSource<T> of(Section<T> section, long everyMs, Supplier<Future<T>> content) {
    return new ReportSource<>() {
      @Override
      public Section<T> section() {
        return section;
      }

      @Override
      public Future<T> read(JsonObject interest) {
        return content.get();
      }

      @Override
      public long everyMs() {
        return everyMs;
      }
    };
  }

  Section<T> section();

  /**
   * The current content, without {@code null}; it must not be changed later. Only what has changed
   * is sent, so maps with stable keys are better than lists.
   *
   * @param interest what the viewers want to know beside the usual, by the name of the section;
   *     {@link Cluster#interest} sets it
   */
  Future<T> read(JsonObject interest);

  /** Least time between two reads, for what need not be as fresh as {@link #FAST_MS}. */
  default long everyMs() {
    return FAST_MS;
  }

  /** Nobody looks any more: stop measuring. */
  default void rest() {}
}
