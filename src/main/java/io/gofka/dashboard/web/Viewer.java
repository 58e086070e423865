package io.gofka.dashboard.web;

import io.gofka.dashboard.admission.Admission;
import io.gofka.dashboard.admission.Claim;
import io.gofka.dashboard.admission.RequestKind;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.feed.FeedsShell;
import io.gofka.dashboard.login.Session;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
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
 * <p>Changes that it doesn't read in time are left out. Once it has read everything, it gets the
 * whole state of the views of which it has missed a change. Its socket is closed if its unread
 * answers fill its user's share of the memory.
 */
final class Viewer {
  static final int MAX_VIEWS = 32;

  /** More than this is written only in one piece. */
  private static final int MAX_UNREAD_BYTES = 256 * 1024;

  /** So that many small frames count too. */
  private static final int BYTES_OF_FRAME = 256;

  /** Of the errors with which Vert.x answers malformed messages by itself. */
  private static final int MAX_ERROR_CHARS = 16 * 1024;

  private final SockJSSocket socket;
  private final Admission admission;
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
  Viewer(SockJSSocket socket, Admission admission, Function<String, JsonObject> whole) {
    this.admission = admission;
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

  /** SockJS keeps what it can't send to a browser that has no WebSocket, and doesn't poll. */
  void closeIfErrorsPileUp() {
    int expected = (int) Math.min(Integer.MAX_VALUE, unreadBytes + MAX_ERROR_CHARS);
    if (!path().endsWith("/websocket") && socket.setWriteQueueMaxSize(expected).writeQueueFull()) {
      close();
    }
  }

  /**
   * @throws Refused when the user's share of the memory has no room for the message
   */
  Claim claim(RequestKind kind, Buffer message) {
    return admission.claim(socket.routingContext().request(), caller, kind, message);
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

  void answer(JsonObject frame) {
    write(frame.toBuffer());
  }

  /** Writes the answer to a call. Its call was admitted, so it needs room only behind others. */
  void reply(String address, JsonObject answer) {
    write(message(address, answer), waiting);
  }

  /** A message about a view, as all browsers get it. */
  static Buffer frame(String view, JsonObject message) {
    return message(FeedsShell.addressOf(view), message);
  }

  private static Buffer message(String address, JsonObject body) {
    return JsonObject.of("type", "rec", "address", address, "body", body).toBuffer();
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
    write(frame, unreadBytes + frame.length() > MAX_UNREAD_BYTES);
  }

  private void write(Buffer frame, boolean needsRoom) {
    HttpServerRequest opener = socket.routingContext().request();
    int bytes = BYTES_OF_FRAME + frame.length();
    if (needsRoom && !admission.hasRoom(opener, caller, bytes)) {
      close();
      return;
    }
    unreadBytes += bytes;
    waiting |= unreadBytes > MAX_UNREAD_BYTES;
    admission.write(opener, caller, frame, socket::write).onComplete(written -> onRead(bytes));
  }

  private void onRead(int bytes) {
    unreadBytes -= bytes;
    if (waiting && unreadBytes == 0) {
      waiting = false;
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
