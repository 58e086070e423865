package io.gofka.coordinator.group.story;

import io.gofka.common.GroupType;
import io.gofka.common.HeapShare;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * The finished stories of all groups of one broker, and the totals for its metrics. Shared by the
 * partitions of {@code __consumer_offsets}, which are on one thread.
 *
 * <p>A group keeps its last {@link #MAX_PER_GROUP} stories. If all together need more than the
 * limit, the oldest of any group are dropped.
 */
public final class StoryStore {
  public static final int MAX_PER_GROUP = 20;

  /** For 10,000 small groups, that is about three stories each. */
  public static final long MAX_BYTES = 32L << 20;

  /** A small object with the reference to it, or a string without its characters. */
  static final int OBJECT_BYTES = 40;

  /** Compared by identity. */
  static final class Kept {
    private final Deque<Kept> ofGroup;
    private final Rebalance story;

    private Kept(Deque<Kept> ofGroup, Rebalance story) {
      this.ofGroup = ofGroup;
      this.story = story;
    }

    Rebalance story() {
      return story;
    }
  }

  /**
   * Of the finished rebalances of one type of group.
   *
   * @param byCause by what began them
   * @param moved partitions or tasks that went from one member to another
   */
  public record Totals(Map<Cause.Kind, Long> byCause, long durationMs, long moved) {
    static final Totals NONE = new Totals(Map.of(), 0, 0);

    private Totals plus(Rebalance story) {
      Map<Cause.Kind, Long> more = new EnumMap<>(Cause.Kind.class);
      more.putAll(byCause);
      more.merge(story.cause().kind(), 1L, Long::sum);
      return new Totals(
          Collections.unmodifiableMap(more),
          durationMs + story.durationMs(),
          moved + story.moves().map(Moves::moved).orElse(0));
    }
  }

  private final long maxBytes;
  private final Set<Kept> oldestFirst = new LinkedHashSet<>();
  private final Map<GroupType, Totals> totals = new EnumMap<>(GroupType.class);
  private long bytes;

  public StoryStore() {
    this(Math.min(MAX_BYTES, HeapShare.STORIES.of(HeapShare.HEAP_BYTES)));
  }

  StoryStore(long maxBytes) {
    this.maxBytes = maxBytes;
    for (GroupType type : GroupType.values()) {
      totals.put(type, Totals.NONE);
    }
  }

  /**
   * @param ofGroup the group's stories, the oldest first; only this class changes it
   */
  void add(Deque<Kept> ofGroup, Rebalance story) {
    totals.put(story.type(), totals.get(story.type()).plus(story));
    if (ofGroup.size() == MAX_PER_GROUP) {
      dropOldest(ofGroup);
    }
    Kept kept = new Kept(ofGroup, story);
    ofGroup.add(kept);
    oldestFirst.add(kept);
    bytes += story.estimatedBytes();
    while (bytes > maxBytes) {
      dropOldest(oldestFirst.iterator().next().ofGroup);
    }
  }

  void dropAll(Deque<Kept> ofGroup) {
    while (!ofGroup.isEmpty()) {
      dropOldest(ofGroup);
    }
  }

  private void dropOldest(Deque<Kept> ofGroup) {
    Kept oldest = ofGroup.remove();
    oldestFirst.remove(oldest);
    bytes -= oldest.story.estimatedBytes();
  }

  /** Since the broker's start. */
  public Map<GroupType, Totals> totals() {
    return Collections.unmodifiableMap(new EnumMap<>(totals));
  }
}
