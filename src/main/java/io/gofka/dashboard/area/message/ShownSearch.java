package io.gofka.dashboard.area.message;

import io.gofka.dashboard.area.message.Lane.Window;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Consumer;

/** A running search or tail, as its page sees it. May be used from any thread. */
interface ShownSearch {
  /** The latest state; must not be changed. */
  JsonObject shown();

  /** Reads these partitions from here on. Nothing is read before the first call. */
  void onPartitions(List<Integer> online);

  /** What is being read, if nothing has arrived for {@link BucketWaits#SLOW_MS}. */
  default List<Window> stalled() {
    return List.of();
  }

  /** Pauses the search, or lets it go on. */
  default void steer(Consumer<Search> change) {}
}
