package io.gofka.streams.task;

import io.gofka.client.value.StoredRecord;
import io.gofka.streams.operator.Element;
import io.gofka.streams.operator.TableView;
import io.gofka.streams.state.BatchedState;
import io.gofka.streams.state.Bytes;
import io.gofka.streams.state.KeyRange;
import io.gofka.streams.state.StateEntry;
import io.gofka.streams.state.UnknownFormatException;
import io.gofka.streams.topology.Feed;
import io.gofka.streams.topology.Fill;
import io.gofka.streams.topology.Node;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/**
 * Passes the stored rows of a table through a {@link Feed}, one row in each step. The table doesn't
 * change meanwhile.
 *
 * <p>The progress is an entry of the fill's state. Its key is the feed's port (1 byte). Its value
 * is 0 and the stored key of the last row that was passed on, or 1 at the end.
 */
final class Filling implements Step {
  private static final int PAGE_ROWS = 32;
  private static final byte BEGUN = 0;
  static final byte COMPLETE = 1;

  private final Feed<?, ?> feed;
  private final Stage storing;
  private final Stage follower;
  private final BatchedState progress;
  private final Bytes progressKey;
  private final int partition;
  private final long timestampMs;
  private final Deque<StateEntry> page = new ArrayDeque<>();
  private KeyRange rest;
  private boolean isComplete;

  /**
   * @param timestampMs for all rows, since a table stores no timestamps
   */
  Filling(Fill fill, Feed<?, ?> feed, Map<Node, Stage> stages, int partition, long timestampMs) {
    this.feed = feed;
    this.storing = stages.get(feed.storing());
    this.follower = stages.get(feed.node());
    this.progress = storing.state(fill.changelog());
    this.progressKey = new Bytes(new byte[] {(byte) feed.port()});
    this.partition = partition;
    this.timestampMs = timestampMs;
    byte[] stored = progress.get(progressKey);
    if (stored != null && (stored.length == 0 || (stored[0] != BEGUN && stored[0] != COMPLETE))) {
      throw new UnknownFormatException(fill.changelog() + " has an entry of an unknown kind");
    }
    KeyRange all = feed.table().view().format().allRows();
    this.rest =
        stored == null ? all : all.after(new Bytes(Arrays.copyOfRange(stored, 1, stored.length)));
    this.isComplete = stored != null && stored[0] == COMPLETE;
  }

  boolean isComplete() {
    return isComplete;
  }

  @Override
  public Stage stage() {
    return storing;
  }

  @Override
  public Object identity() {
    return rest;
  }

  @Override
  public void run() {
    storing.ifGivenUp(this::run);
    if (page.isEmpty()) {
      page.addAll(storing.state(feed.table().view().changelog()).stored().scan(rest, PAGE_ROWS));
    }
    if (page.isEmpty()) {
      progress.put(progressKey, new byte[] {COMPLETE}, false);
      return;
    }
    byte[] key = page.getFirst().key().array();
    progress.put(
        progressKey, ByteBuffer.allocate(1 + key.length).put(BEGUN).put(key).array(), false);
    feed.asAdded(page.getFirst(), timestampMs).ifPresent(this::passOn);
  }

  private void passOn(Element<?, ?> row) {
    follower.checkPlacement(feed.port(), row);
    follower.accept(feed.port(), row);
  }

  @Override
  public void finish() {
    isComplete = page.isEmpty();
    if (!isComplete) {
      rest = rest.after(page.removeFirst().key());
    }
  }

  @Override
  public StoredRecord origin() {
    TableView<?, ?, ?> table = feed.table().view();
    StateEntry row = page.getFirst();
    return new StoredRecord(
        table.changelog(),
        partition,
        -1,
        timestampMs,
        table.format().rowOf(row.key()),
        row.value(),
        List.of());
  }
}
