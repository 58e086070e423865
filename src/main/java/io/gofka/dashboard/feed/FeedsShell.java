package io.gofka.dashboard.feed;

import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Refused;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;

/** Polls the open views, and sends their changes. The messages are those of {@link Feed}. */
public final class FeedsShell {
  /** Begin of the addresses that browsers may listen to. */
  public static final String PREFIX = Feeds.PREFIX;

  private static final Logger LOG = Loggers.of(FeedsShell.class);

  /** Time without a viewer after which the nodes stop reporting; reloading a page takes less. */
  private static final long LINGER_MS = 10_000;

  /** Time after which all nodes have reported twice, so that there are rates. */
  private static final long WARM_UP_MS = 1_500;

  private static final long NEVER = -1;

  private final Vertx vertx;
  private final Feeds feeds;
  private final Consumer<Boolean> watched;
  private BiConsumer<String, JsonObject> listener = (address, news) -> {};
  private long clock = NEVER;
  private long lingering = NEVER;
  private long watchedSinceMs = NEVER;

  /**
   * @param watched called with true before the first view opens, and with false some time after the
   *     last one was closed
   */
  public FeedsShell(Vertx vertx, List<ViewType> types, Consumer<Boolean> watched) {
    this.vertx = vertx;
    this.watched = watched;
    this.feeds = new Feeds(types);
  }

  /**
   * Sets who gets the news of all views.
   *
   * @param newListener gets the key of the view and the message
   */
  public void listen(BiConsumer<String, JsonObject> newListener) {
    listener = newListener;
  }

  /**
   * What the view at an address shows.
   *
   * @throws io.gofka.dashboard.call.Refused when there is no such view
   */
  public Access access(String address) {
    return feeds.access(address);
  }

  /**
   * The key under which a caller sees a view. The methods below take it in place of the address.
   *
   * @throws io.gofka.dashboard.call.Refused when there is no such view, or the caller may not see
   *     it
   */
  public String admit(String address, Caller caller) {
    return feeds.admit(address, caller);
  }

  /** The address by which browsers know the view with this key. */
  public static String addressOf(String key) {
    return Feeds.addressOf(key);
  }

  /**
   * Somebody opens a view.
   *
   * @throws io.gofka.dashboard.call.Refused when there is no such view, its query makes no sense,
   *     or too many are open
   */
  public void open(String address, Caller caller) {
    boolean first = feeds.open(address, caller);
    watch();
    if (first) {
      look(address); // Nobody can be listening yet.
    }
  }

  private void watch() {
    if (lingering != NEVER) {
      vertx.cancelTimer(lingering);
      lingering = NEVER;
    }
    if (watchedSinceMs == NEVER) {
      watchedSinceMs = nowMs();
      watched.accept(true);
    }
    if (clock == NEVER) {
      clock = vertx.setPeriodic(ViewType.FAST_MS, id -> tick());
    }
  }

  private static long nowMs() {
    return Clock.SYSTEM.nowMs();
  }

  /** Other events of this loop may come between two views. */
  private void tick() {
    for (String address : feeds.due(nowMs())) {
      vertx.runOnContext(next -> publish(address));
    }
  }

  private void publish(String address) {
    if (feeds.isOpen(address)) {
      Feed.Look look = look(address);
      look.news().ifPresent(news -> listener.accept(address, news));
    }
  }

  private Feed.Look look(String address) {
    long beginMs = nowMs();
    Feed.Look look = feeds.look(address);
    look.bug().ifPresent(bug -> LOG.error("The view {} can't be shown", address, bug));
    long endMs = nowMs();
    feeds.rest(address, endMs, endMs - beginMs);
    return look;
  }

  /** Somebody closes a view that is open. */
  public void close(String address) {
    try {
      feeds.close(address);
    } catch (RuntimeException bug) { // The other views of the same browser are closed next.
      LOG.error("The view {} did not close cleanly", address, bug);
    }
    if (feeds.isEmpty()) {
      vertx.cancelTimer(clock);
      clock = NEVER;
      lingering = vertx.setTimer(LINGER_MS, id -> rest());
    }
  }

  private void rest() {
    lingering = NEVER;
    watchedSinceMs = NEVER;
    watched.accept(false);
  }

  /** The last message of an open view, for a browser that has seen none or has missed one. */
  public JsonObject whole(String address) {
    return feeds.whole(address);
  }

  /**
   * The state of a view, for somebody who doesn't want to see it change. Waits for the {@link
   * View#firstAnswer}.
   *
   * <p>Fails with {@link io.gofka.dashboard.call.Refused} like {@link #open}.
   */
  public Future<JsonObject> read(String address, Caller caller) {
    open(address, caller);
    long warmAtMs = watchedSinceMs + WARM_UP_MS;
    Promise<JsonObject> state = Promise.promise();
    vertx.setTimer(
        Math.max(1, warmAtMs - nowMs()),
        id -> {
          publish(address); // Others may look, too, and would miss this change.
          Future<Void> answer = feeds.firstAnswer(address);
          if (answer.isComplete()) {
            finishRead(address, state);
          } else {
            answer.onComplete(
                answered -> {
                  publish(address);
                  finishRead(address, state);
                });
          }
        });
    return state.future();
  }

  private void finishRead(String address, Promise<JsonObject> state) {
    JsonObject whole = feeds.whole(address);
    close(address);
    if (whole.containsKey("failed")) {
      state.fail(Refused.unavailable(whole.getString("failed")));
    } else {
      state.complete(whole.getJsonObject("state"));
    }
  }
}
