package io.gofka.dashboard.feed;

import io.gofka.dashboard.call.Failures;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/**
 * One open view: its last state, the number of that state, and when to look at it again. Browsers
 * get one of three messages:
 *
 * <ul>
 *   <li>{@code {number, state}}: the whole state, for those that have just opened the view or have
 *       missed a change;
 *   <li>{@code {number, change}}: a {@link MergePatch} that leads from the state with the number
 *       before to this one;
 *   <li>{@code {failed}}: why there is no state. The next message has a whole one.
 * </ul>
 */
final class Feed {
  /** A view may use one twentieth of its event loop's time. */
  private static final int REST_FOR_WORK = 20;

  /** A single look may also have been slow because the whole machine was. */
  private static final long MAX_REST_MS = 2_000;

  /**
   * What a look at the state has brought.
   *
   * @param news for all browsers; empty when nothing has changed
   * @param bug to be logged, once for several looks that fail
   */
  record Look(Optional<JsonObject> news, Optional<RuntimeException> bug) {}

  private final View view;
  private final long everyMs;
  private JsonObject state = new JsonObject();
  private Optional<String> failed = Optional.empty();
  private long number;
  private int viewers;
  private long nextLookMs;

  Feed(View view, long everyMs) {
    this.view = view;
    this.everyMs = everyMs;
  }

  boolean isDue(long nowMs) {
    return nowMs >= nextLookMs;
  }

  /** Looks at the current state. */
  Look look() {
    JsonObject now;
    try {
      now = view.show();
    } catch (RuntimeException cause) {
      String told = Failures.refusal(cause, "This view can't be shown").getMessage();
      if (failed.filter(told::equals).isPresent()) {
        return new Look(Optional.empty(), Optional.empty());
      }
      failed = Optional.of(told);
      return new Look(
          Optional.of(whole()), Failures.isBug(cause) ? Optional.of(cause) : Optional.empty());
    }
    JsonObject change = MergePatch.between(state, now);
    state = now;
    if (failed.isPresent() || number == 0) {
      failed = Optional.empty();
      number++;
      return new Look(Optional.of(whole()), Optional.empty());
    }
    if (change.isEmpty()) {
      return new Look(Optional.empty(), Optional.empty());
    }
    number++;
    return new Look(
        Optional.of(new JsonObject().put("number", number).put("change", change)),
        Optional.empty());
  }

  /**
   * Decides when the state is looked at again.
   *
   * @param tookMs duration of the look that has just ended
   */
  void rest(long nowMs, long tookMs) {
    nextLookMs = nowMs + Math.max(everyMs, Math.min(REST_FOR_WORK * tookMs, MAX_REST_MS));
  }

  /** The last state as a whole, or why there is none. */
  JsonObject whole() {
    return failed
        .map(why -> new JsonObject().put("failed", why))
        .orElseGet(() -> new JsonObject().put("number", number).put("state", state));
  }

  Future<Void> firstAnswer() {
    return view.firstAnswer();
  }

  void join() {
    viewers++;
  }

  /** Whether nobody looks any more; then {@link #close} comes next. */
  boolean leave() {
    viewers--;
    return viewers == 0;
  }

  void close() {
    view.close();
  }
}
