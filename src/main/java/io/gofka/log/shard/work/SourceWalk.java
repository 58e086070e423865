package io.gofka.log.shard.work;

import io.gofka.log.message.CopyBatches.Copy;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Goes from one source of a repair to the next, and remembers how each source has answered. The
 * walk waits at a source until its user calls {@link #next}, so a user that has a good copy just
 * stops. On the shard's thread.
 *
 * @param <S> identifies a source
 */
public final class SourceWalk<S> {
  private final Consumer<S> ask;
  private final Runnable exhausted;
  private final Set<S> silent = new HashSet<>();
  private final Set<S> undamaged = new HashSet<>();
  private Iterator<S> remaining = Collections.emptyIterator();
  private S current;

  /**
   * @param ask is called when the walk reaches a source
   * @param exhausted is called when no source is left
   */
  public SourceWalk(Consumer<S> ask, Runnable exhausted) {
    this.ask = ask;
    this.exhausted = exhausted;
  }

  /** May be called again. The walk then leaves out the sources that were silent before. */
  public void start(List<S> sources) {
    remaining = sources.iterator();
    next();
  }

  public void next() {
    while (remaining.hasNext()) {
      current = remaining.next();
      if (!silent.contains(current)) {
        ask.accept(current);
        return;
      }
    }
    exhausted.run();
  }

  /**
   * Notes the current source's answer.
   *
   * @param answer empty if the source can't be reached; then the walk goes on
   * @param offered gets the copy, and decides whether the walk goes on
   */
  public void onAnswer(Optional<Copy> answer, Consumer<Copy> offered) {
    if (answer.isEmpty()) {
      silent.add(current);
      next();
      return;
    }
    if (!answer.get().source().isDamaged()) {
      undamaged.add(current);
    }
    offered.accept(answer.get());
  }

  /** The sources that couldn't be reached. */
  public Set<S> silent() {
    return Collections.unmodifiableSet(silent);
  }

  /** The sources that have answered, and know of no damage in their log. */
  public Set<S> undamaged() {
    return Collections.unmodifiableSet(undamaged);
  }
}
