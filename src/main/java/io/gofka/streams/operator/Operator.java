package io.gofka.streams.operator;

import io.gofka.streams.Origin;
import io.gofka.streams.state.EntryKind;
import io.gofka.streams.state.TimedEntry;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** One operator in one task. */
@FunctionalInterface
public interface Operator<K, V> {
  void onRecord(Element<K, V> record);

  /** For a join that can't take a change which its table has kept: leaves no outdated result. */
  default void dropResults(Element<K, ?> change) {}

  /** The time of its output, when it has done all that is due at {@code timeMs}. */
  default long timePassedOn(long timeMs) {
    return timeMs;
  }

  /**
   * The entries of its state that become due. Of one time and key, those of the first come first.
   */
  default List<Expiry> expiries() {
    return List.of();
  }

  /** An operator that leaves work for later steps. The task does those before its next record. */
  interface Paged {
    /** The entry of its state that tells where the work goes on. Only between steps. */
    Optional<TimedEntry> nextPage();

    void onPage(TimedEntry page);
  }

  /** The entries of its state that become due by the wall clock. */
  default Optional<Expiry> wallClockExpiry() {
    return Optional.empty();
  }

  /** The input record that a due entry holds; {@code null} when there is none. */
  default Origin originOf(TimedEntry entry) {
    return null;
  }

  /** One with a second input. */
  interface WithSecond<K, V, T> extends Operator<K, V> {
    void onSecond(Element<K, T> record);
  }

  /**
   * What happens to the entries of one kind when they are due. The task has deleted them by then.
   *
   * @param delayMs from the time of an entry to its last millisecond
   * @param onGivenUp instead of {@code onDue}, when that has failed for good
   */
  record Expiry(
      EntryKind kind, long delayMs, Consumer<TimedEntry> onDue, Consumer<TimedEntry> onGivenUp) {
    public Expiry(EntryKind kind, long delayMs, Consumer<TimedEntry> onDue) {
      this(kind, delayMs, onDue, entry -> {});
    }

    /** They are only deleted. */
    public Expiry(EntryKind kind, long delayMs) {
      this(kind, delayMs, entry -> {});
    }
  }
}
