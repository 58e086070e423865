package io.gofka.dashboard.area.message;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Consumer;

/** A running search or tail, as its page sees it. May be used from any thread. */
interface ShownSearch {
  /** The latest state; must not be changed. */
  JsonObject shown();

  /** Reads these partitions from here on. Nothing is read before the first call. */
  void onPartitions(List<Integer> online);

  /** Pauses the search, or lets it go on. */
  default void steer(Consumer<Search> change) {}
}
