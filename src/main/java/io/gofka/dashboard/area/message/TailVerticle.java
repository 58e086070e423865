package io.gofka.dashboard.area.message;

import io.gofka.client.Gofka;
import io.gofka.dashboard.area.message.Lane.Window;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Reads what a {@link Tail} asks for, four times a second at most. */
final class TailVerticle extends VerticleBase implements ShownSearch {
  private static final long ROUND_MS = 250;

  private final TopicReads reads;
  private final Selection selection;
  private final ReadBudget budget;
  private final Tail tail;
  private int attempt; // The rounds of earlier ones end.
  private boolean stopped;

  /** Read by the view's thread. */
  private volatile JsonObject shown = new JsonObject().put("state", "starting");

  TailVerticle(Gofka client, Selection selection, ReadBudget budget) {
    this.reads = selection.reads(client);
    this.selection = selection;
    this.budget = budget;
    this.tail = new Tail(selection.filters());
  }

  @Override
  public JsonObject shown() {
    return shown;
  }

  @Override
  public void onPartitions(List<Integer> online) {
    context.runOnContext(now -> round(online, ++attempt));
  }

  @Override
  public Future<?> stop() {
    stopped = true;
    return Future.succeededFuture();
  }

  /** With more partitions, their ends are asked for less often. */
  private void round(List<Integer> partitions, int mine) {
    if (stopped || mine != attempt) {
      return;
    }
    reads
        .ends(partitions)
        .compose(ends -> mine == attempt ? read(ends) : Future.succeededFuture())
        .onComplete(
            done -> {
              shown = tail.shown();
              vertx.setTimer(Math.max(ROUND_MS, partitions.size()), due -> round(partitions, mine));
            },
            cause -> {
              if (mine == attempt) {
                shown =
                    tail.shown()
                        .put("state", "failed")
                        .put("why", String.valueOf(cause.getMessage()));
              }
            });
  }

  private Future<Void> read(Map<Integer, Long> ends) {
    List<RecordRow> rows = new ArrayList<>();
    List<Future<?>> reading = new ArrayList<>();
    for (Window window : tail.round(ends)) {
      reading.add(
          new WindowReaderShell(vertx, budget, selection, window, part -> rows.addAll(part.rows()))
              .read(reads));
    }
    return Future.join(reading).onSuccess(all -> tail.onRows(rows)).mapEmpty();
  }
}
