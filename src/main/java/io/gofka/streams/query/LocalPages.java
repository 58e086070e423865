package io.gofka.streams.query;

import io.gofka.common.TopicPartition;
import io.gofka.streams.access.Threads;
import io.gofka.streams.state.StoredState;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Reads pages of this instance's state, on workers. Confined to the loop. */
final class LocalPages {
  /** Also bounds the pages in memory that are on their way to other instances. */
  private static final int MAX_READS = 32;

  private final LocalState state;
  private final Threads threads;
  private final Slots slots;

  /** Each with a number that changes when its task is opened again. */
  private final Map<TopicPartition, Long> readable = new HashMap<>();

  private long changes;

  LocalPages(LocalState state, Threads threads) {
    this.state = state;
    this.threads = threads;
    this.slots = new Slots(threads, MAX_READS);
  }

  void onReadable(Set<TopicPartition> states) {
    changes++;
    readable.keySet().retainAll(states);
    states.forEach(each -> readable.putIfAbsent(each, changes));
  }

  boolean isReadable(TopicPartition changelog) {
    return readable.containsKey(changelog);
  }

  /**
   * Of state that {@link #isReadable}.
   *
   * @param use gets the page, or the failure of the store; the read counts until it has ended
   * @return empty when the task was closed meanwhile, since its state may have been dropped
   */
  <T> Future<Optional<T>> read(Question question, Function<Future<Page>, Future<T>> use) {
    Long opened = readable.get(question.changelog());
    return state
        .committed(question)
        .compose(
            stored -> slots.run(() -> read(question, stored, opened, use)),
            closed -> Future.succeededFuture(Optional.empty()));
  }

  private <T> Future<Optional<T>> read(
      Question question, StoredState stored, Long opened, Function<Future<Page>, Future<T>> use) {
    if (!opened.equals(readable.get(question.changelog()))) {
      return Future.succeededFuture(Optional.empty());
    }
    Future<Page> page = threads.onWorker(() -> Page.of(stored, question.range()));
    return page.transform(
        any ->
            opened.equals(readable.get(question.changelog()))
                ? use.apply(page).map(Optional::ofNullable)
                : Future.succeededFuture(Optional.empty()));
  }
}
