package io.gofka.dashboard.area.message;

import io.gofka.client.Gofka;
import io.gofka.common.Clock;
import io.gofka.dashboard.area.message.Lane.Window;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Reads what a {@link Search} asks for. Runs on worker threads, because it looks at each byte. */
final class SearchVerticle extends VerticleBase implements ShownSearch {
  private static final long SHOW_MS = 200;

  private final TopicReads reads;
  private final Selection selection;
  private final ReadBudget budget;
  private final Set<WindowReaderShell> reading = new HashSet<>();
  private Search search;
  private TopicReads.Extent extent;
  private int attempt; // Answers for earlier ones are ignored.
  private boolean stopped;
  private boolean changed;

  /** Read by the view's thread. */
  private volatile JsonObject shown = new JsonObject().put("state", "starting");

  private volatile List<Window> awaited = List.of();
  private volatile long awaitedSinceMs;

  SearchVerticle(Gofka client, Selection selection, ReadBudget budget) {
    this.reads = selection.reads(client);
    this.selection = selection;
    this.budget = budget;
  }

  @Override
  public JsonObject shown() {
    return shown;
  }

  @Override
  public List<Window> stalled() {
    return Clock.SYSTEM.nowMs() - awaitedSinceMs < BucketWaits.SLOW_MS ? List.of() : awaited;
  }

  private void await(List<Window> windows) {
    awaitedSinceMs = Clock.SYSTEM.nowMs();
    awaited = windows;
  }

  @Override
  public Future<?> start() {
    vertx.setPeriodic(SHOW_MS, due -> show());
    return Future.succeededFuture();
  }

  @Override
  public Future<?> stop() {
    stopped = true;
    reads.abandon();
    reading.forEach(WindowReaderShell::cancel);
    return Future.succeededFuture();
  }

  /** Begins again, because the order of the rows depends on all partitions. */
  @Override
  public void onPartitions(List<Integer> online) {
    context.runOnContext(
        now -> {
          int mine = ++attempt;
          reading.forEach(WindowReaderShell::cancel);
          reading.clear();
          search = null;
          await(BucketWaits.beginnings(selection, online));
          reads
              .extent(selection, online)
              .onComplete(
                  found -> {
                    if (mine == attempt && found.succeeded()) {
                      begin(found.result());
                    } else if (mine == attempt) {
                      fail(found.cause());
                    }
                  });
        });
  }

  private void begin(TopicReads.Extent found) {
    extent = found;
    search = new Search(extent.ranges(), selection.newestFirst(), selection.filters());
    changed = true;
    readOn();
    show();
  }

  private void readOn() {
    while (!stopped && search != null) {
      Optional<Window> next = search.next();
      if (next.isEmpty()) {
        return;
      }
      Window window = next.get();
      Search owner = search;
      WindowReaderShell reader =
          new WindowReaderShell(
              vertx,
              budget,
              selection,
              window,
              part -> {
                owner.onPart(part);
                changed = true;
              });
      reading.add(reader);
      reader
          .read(reads)
          .onComplete(
              edge -> {
                reading.remove(reader);
                owner.onWindowOver(window, edge);
                changed = true;
                readOn();
              },
              cause -> {
                if (reading.contains(reader)) {
                  fail(cause);
                }
              });
    }
  }

  @Override
  public void steer(Consumer<Search> change) {
    context.runOnContext(
        now -> {
          if (search != null) {
            change.accept(search);
            changed = true;
            readOn();
            show();
          }
        });
  }

  private void show() {
    if (changed && search != null && !stopped) {
      changed = false;
      await(reading.stream().map(WindowReaderShell::window).toList());
      JsonObject next = search.shown();
      selection.partition().stream()
          .filter(extent.firstOffsets()::containsKey)
          .forEach(only -> next.put("firstOffset", extent.firstOffsets().get(only)));
      next.put("held", extent.heldBack());
      next.put("deleted", extent.firstOffsets().values().stream().mapToLong(first -> first).sum());
      shown = next;
    }
  }

  private void fail(Throwable cause) {
    if (!stopped) {
      stopped = true;
      reading.forEach(WindowReaderShell::cancel);
      shown =
          (search == null ? new JsonObject() : search.shown())
              .put("state", "failed")
              .put("why", String.valueOf(cause.getMessage()));
    }
  }
}
