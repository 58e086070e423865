package io.gofka.dashboard.feed;

import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Refused;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The open views, by their address: {@link #PREFIX}, the type, and a question mark with the query
 * if there is one. A view whose content depends on who looks is open once for each caller, under a
 * key of its own. Confined to one thread; has no clock.
 */
final class Feeds {
  static final String PREFIX = "dashboard.view.";

  /** Each may hold a large state. */
  static final int MAX_OPEN = 200;

  private final Map<String, ViewType> types;
  private final Map<String, Feed> open = new LinkedHashMap<>();

  Feeds(List<ViewType> types) {
    this.types = types.stream().collect(Collectors.toMap(ViewType::name, Function.identity()));
  }

  /**
   * What the view at an address shows.
   *
   * @throws Refused when there is no such view
   */
  Access access(String address) {
    return type(address).access();
  }

  /**
   * The key under which a caller sees a view; for a shared view it is the address.
   *
   * @throws Refused when there is no such view, or the caller may not see it
   */
  String admit(String address, Caller caller) {
    ViewType type = type(address);
    type.permission().check(caller, name -> query(address).text(name));
    return caller.isLoggedIn() && type.personal() ? caller.id() + '\n' + address : address;
  }

  static String addressOf(String key) {
    return key.startsWith(PREFIX) ? key : key.substring(key.indexOf('\n') + 1);
  }

  private static Query query(String address) {
    int question = address.indexOf('?');
    try {
      return Query.parse(question < 0 ? "" : address.substring(question + 1));
    } catch (IllegalArgumentException senseless) {
      throw Refused.badRequest(String.valueOf(senseless.getMessage()));
    }
  }

  private ViewType type(String address) {
    String name = address.startsWith(PREFIX) ? address.substring(PREFIX.length()) : "";
    int question = name.indexOf('?');
    ViewType type = types.get(question < 0 ? name : name.substring(0, question));
    if (type == null) {
      throw Refused.notFound("There is no view at " + address + ".");
    }
    return type;
  }

  /**
   * Somebody opens a view. Whether it is the first one; then {@link #look} comes next.
   *
   * @throws Refused when there is no such view, its query makes no sense, or too many are open
   */
  boolean open(String key, Caller caller) {
    String address = addressOf(key);
    Feed known = open.get(key);
    if (known != null) {
      known.join();
      return false;
    }
    ViewType type = type(address);
    if (open.size() >= MAX_OPEN) {
      throw Refused.unavailable(
          "This node shows " + MAX_OPEN + " views already. Close other pages and try again.");
    }
    Feed feed =
        new Feed(
            view(type, query(address).of(key.equals(address) ? Caller.ANYBODY : caller)),
            type.everyMs());
    feed.join();
    open.put(key, feed);
    return true;
  }

  private static View view(ViewType type, Query query) {
    try {
      return type.opener().apply(query);
    } catch (IllegalArgumentException senseless) {
      throw Refused.badRequest(String.valueOf(senseless.getMessage()));
    }
  }

  /** Somebody closes a view that is open. */
  void close(String address) {
    Feed feed = open.get(address);
    if (feed.leave()) {
      open.remove(address);
      feed.close();
    }
  }

  boolean isEmpty() {
    return open.isEmpty();
  }

  boolean isOpen(String address) {
    return open.containsKey(address);
  }

  /** The open views to look at now. */
  List<String> due(long nowMs) {
    return open.entrySet().stream()
        .filter(entry -> entry.getValue().isDue(nowMs))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Looks at the state of an open view. */
  Feed.Look look(String address) {
    return open.get(address).look();
  }

  /** See {@link View#firstAnswer}. */
  Future<Void> firstAnswer(String address) {
    return open.get(address).firstAnswer();
  }

  void rest(String address, long nowMs, long tookMs) {
    open.get(address).rest(nowMs, tookMs);
  }

  /**
   * The last message of an open view, for somebody who has seen none.
   *
   * @throws Refused when it isn't open
   */
  JsonObject whole(String address) {
    Feed feed = open.get(address);
    if (feed == null) {
      throw Refused.notFound("This view isn't open.");
    }
    return feed.whole();
  }
}
