package io.gofka.metadata.node;

import io.gofka.common.ProducerIds;
import io.gofka.metadata.command.ProducerIdBlock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Assigns producer ids, each only once, from blocks that the controller allocates to this broker.
 * The next block is requested before the current one is used up, so that producers rarely wait.
 * When the broker stops, the rest of its block is never used; nor is a block from before the first
 * mirror ({@link ProducerIds}), or from before {@code __transaction_state} may have lost epochs:
 * transaction coordinators would replace each of its ids again.
 *
 * <p>Confined to one thread, without I/O or clock.
 *
 * @param <W> identifies a request for an id
 */
final class ProducerIdSupply<W> {
  /** Limit of requests that wait for a block; further ones are refused. */
  static final int MAX_WAITING = 10_000;

  /** Number of remaining ids at which the next block is requested. */
  static final int ASK_AGAIN_AT = ProducerIdBlock.SIZE / 10;

  /** An action for the owner. */
  sealed interface Effect<W> {}

  /** The request gets this id. */
  record Given<W>(W asker, long producerId) implements Effect<W> {}

  /** The request fails, because no id is available at the moment. */
  record Refused<W>(W asker) implements Effect<W> {}

  /** Request a block from the controller, then call {@link #onBlock} or {@link #onNoBlock}. */
  record BlockWanted<W>() implements Effect<W> {}

  private final Deque<W> waiting = new ArrayDeque<>();
  private long next;
  private long end;
  private Optional<ProducerIdBlock> following = Optional.empty();
  private boolean asking;
  private long firstUnallocated;
  private long firstSafe;

  /**
   * The broker has started. It asks for its first block at once: so it can give ids to new
   * producers even if no controller answers later.
   */
  List<Effect<W>> onStart() {
    List<Effect<W>> effects = new ArrayList<>(1);
    give(effects);
    return effects;
  }

  /** A producer needs an id. */
  List<Effect<W>> onAsked(W asker) {
    List<Effect<W>> effects = new ArrayList<>(2);
    if (waiting.size() >= MAX_WAITING) {
      effects.add(new Refused<>(asker));
    } else {
      waiting.add(asker);
    }
    give(effects);
    return effects;
  }

  List<Effect<W>> onBlock(ProducerIdBlock block) {
    asking = false;
    following = Optional.of(block);
    List<Effect<W>> effects = new ArrayList<>();
    give(effects);
    return effects;
  }

  /**
   * The controller has allocated no block. All waiting requests fail; the next one requests a block
   * again.
   */
  List<Effect<W>> onNoBlock() {
    asking = false;
    List<Effect<W>> effects = new ArrayList<>();
    waiting.forEach(asker -> effects.add(new Refused<>(asker)));
    waiting.clear();
    return effects;
  }

  /** The image has changed, and has these values now. */
  List<Effect<W>> onImage(long nextProducerId, long firstSafeProducerId) {
    boolean jumped =
        ProducerIds.isOutdated(firstUnallocated, nextProducerId) || firstSafeProducerId > firstSafe;
    firstSafe = firstSafeProducerId;
    firstUnallocated = nextProducerId;
    List<Effect<W>> effects = new ArrayList<>(1);
    if (jumped) {
      give(effects);
    }
    return effects;
  }

  private void give(List<Effect<W>> effects) {
    dropOutdated();
    while (!waiting.isEmpty() && hasNext()) {
      effects.add(new Given<>(waiting.remove(), next++));
    }
    if (!asking && following.isEmpty() && end - next <= ASK_AGAIN_AT) {
      asking = true;
      effects.add(new BlockWanted<>());
    }
  }

  /** A block may be outdated already when it arrives. */
  private void dropOutdated() {
    following = following.filter(block -> !isOutdated(block.first()));
    if (isOutdated(next)) {
      next = end;
    }
  }

  private boolean isOutdated(long producerId) {
    return producerId < firstSafe || ProducerIds.isOutdated(producerId, firstUnallocated);
  }

  private boolean hasNext() {
    if (next == end && following.isPresent()) {
      next = following.get().first();
      end = next + following.get().count();
      following = Optional.empty();
    }
    return next < end;
  }
}
