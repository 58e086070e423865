package io.gofka.streams.query;

import io.gofka.common.TopicPartition;
import io.gofka.streams.access.Threads;
import io.gofka.streams.state.Store;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Reads pages of this instance's state, on workers. Confined to the loop. */
final class LocalPages {
  private final Threads threads;
  private final Map<TopicPartition, Opened> readable = new HashMap<>();

  /** A state from one opening until it is closed. Afterwards it may be dropped or fall behind. */
  private static final class Opened {
    final LocalState state;
    boolean isClosed;

    Opened(LocalState state) {
      this.state = state;
    }
  }

  LocalPages(Threads threads) {
    this.threads = threads;
  }

  /** Returns what closes them. */
  Runnable open(Set<TopicPartition> states, LocalState state) {
    Opened opened = new Opened(state);
    states.forEach(each -> readable.put(each, opened));
    return () -> {
      opened.isClosed = true;
      states.forEach(each -> readable.remove(each, opened));
    };
  }

  /** Whether a read that begins now sees all that any instance has committed. */
  boolean isReadable(TopicPartition changelog) {
    return readable.containsKey(changelog) && !mayHaveMoved(changelog);
  }

  boolean mayHaveMoved(TopicPartition changelog) {
    return readable.containsKey(changelog) && readable.get(changelog).state.mayHaveMoved();
  }

  /**
   * Of state that {@link #isReadable}.
   *
   * @param use gets the page, or the failure of the store; the read keeps its slot until that has
   *     ended
   * @return empty when the state was closed meanwhile
   */
  <T> Future<Optional<T>> read(
      Question question, Slots slots, Function<Future<Page>, Future<T>> use) {
    Opened opened = readable.get(question.changelog());
    return opened
        .state
        .committed(question)
        .compose(store -> slots.run(() -> read(question, store, opened, use)), closed -> nothing());
  }

  private <T> Future<Optional<T>> read(
      Question question, Store store, Opened opened, Function<Future<Page>, Future<T>> use) {
    if (opened.isClosed) {
      return nothing();
    }
    Future<Page> page =
        threads.onWorker(() -> Page.of(store.state(question.changelog()), question.range()));
    return page.transform(
        any -> opened.isClosed ? nothing() : use.apply(page).map(Optional::ofNullable));
  }

  private static <T> Future<Optional<T>> nothing() {
    return Future.succeededFuture(Optional.empty());
  }
}
