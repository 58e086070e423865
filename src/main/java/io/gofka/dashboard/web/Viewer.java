package io.gofka.dashboard.web;

import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.feed.FeedsShell;
import io.gofka.dashboard.login.Session;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.handler.sockjs.SockJSSocket;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * One browser: the views that it has opened, and how it keeps up with them.
 *
 * <p>Changes that it doesn't read in time are left out. Nothing more is read from it meanwhile.
 * Once it has read everything, it gets the whole state of the views of which it has missed a
 * change.
 */
final class Viewer {
  static final int MAX_VIEWS = 32;

  /** More than this is written only in one piece. */
  private static final int MAX_UNREAD_BYTES = 256 * 1024;

  private final SockJSSocket socket;
  private final Set<String> views = new LinkedHashSet<>();
  private final Set<String> missed = new LinkedHashSet<>();
  private final Function<String, JsonObject> whole;
  private final Caller caller;
  private final Optional<Session> session;
  private long unreadBytes;
  private boolean waiting;

  /**
   * @param whole gives the whole state of an open view
   */
  Viewer(SockJSSocket socket, Function<String, JsonObject> whole) {
    this.caller = LoginRoutes.caller(socket.routingContext());
    this.session = LoginRoutes.session(socket.routingContext());
    this.socket = socket;
    this.whole = whole;
  }

  Caller caller() {
    return caller;
  }

  /** Empty on a page without a login. */
  Optional<Session> session() {
    return session;
  }

  /** Of the request that has opened the socket. */
  String path() {
    return socket.routingContext().normalizedPath();
  }

  void close() {
    socket.close();
  }

  /** The key of an open view. */
  Optional<String> keyOf(String address) {
    return views.stream().filter(key -> FeedsShell.addressOf(key).equals(address)).findFirst();
  }

  /** By their keys. */
  Set<String> views() {
    return views;
  }

  /**
   * Whether the view is a new one.
   *
   * @throws Refused when there are too many
   */
  boolean add(String view) {
    if (views.size() >= MAX_VIEWS && !views.contains(view)) {
      throw Refused.unavailable(
          "A page can show up to " + MAX_VIEWS + " views. Close some of them first.");
    }
    return views.add(view);
  }

  boolean remove(String view) {
    missed.remove(view);
    return views.remove(view);
  }

  /** Writes a message about a view, if the browser has opened it. */
  void show(String view, Buffer frame) {
    if (waiting && views.contains(view)) {
      missed.add(view);
    } else if (views.contains(view)) {
      write(frame);
    }
  }

  /** Writes the answer to a call. There are no more calls until the browser has read it. */
  void answer(JsonObject frame) {
    write(frame.toBuffer());
  }

  /** A message about a view, as all browsers get it. */
  static Buffer frame(String view, JsonObject message) {
    return new JsonObject()
        .put("type", "rec")
        .put("address", FeedsShell.addressOf(view))
        .put("body", message)
        .toBuffer();
  }

  /**
   * Says that a request was refused.
   *
   * @param address of the view, or for the reply to a call
   */
  void refuse(String address, Refused cause) {
    answer(
        new JsonObject()
            .put("type", "err")
            .put("address", address)
            .put("failureCode", cause.kind().status())
            .put("code", cause.code())
            .put("failureType", "RECIPIENT_FAILURE")
            .put("message", cause.getMessage()));
  }

  /** Answers a ping, by which a page learns that the node is there when nothing changes. */
  void pong() {
    answer(new JsonObject().put("type", "pong"));
  }

  private void write(Buffer frame) {
    unreadBytes += frame.length();
    if (!waiting && unreadBytes > MAX_UNREAD_BYTES) {
      waiting = true;
      socket.pause();
    }
    socket.write(frame).onComplete(written -> onRead(frame.length()));
  }

  private void onRead(int bytes) {
    unreadBytes -= bytes;
    if (waiting && unreadBytes == 0) {
      waiting = false;
      socket.resume();
      List<String> late = List.copyOf(missed);
      missed.clear();
      late.forEach(view -> show(view, frame(view, whole.apply(view))));
    }
  }

  @Override
  public String toString() {
    return String.valueOf(socket.remoteAddress());
  }
}
