package io.gofka.dashboard.web;

import io.gofka.cluster.internals.RoutedBodies;
import io.gofka.common.Loggers;
import io.gofka.dashboard.admission.Admission;
import io.gofka.dashboard.admission.Claim;
import io.gofka.dashboard.admission.RequestKind;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.CallsShell;
import io.gofka.dashboard.call.Failures;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.call.Rights;
import io.gofka.dashboard.feed.FeedsShell;
import io.gofka.dashboard.login.LoginsShell;
import io.gofka.dashboard.login.Session;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.bridge.BridgeEventType;
import io.vertx.ext.bridge.PermittedOptions;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.sockjs.BridgeEvent;
import io.vertx.ext.web.handler.sockjs.SockJSBridgeOptions;
import io.vertx.ext.web.handler.sockjs.SockJSHandler;
import io.vertx.ext.web.handler.sockjs.SockJSHandlerOptions;
import io.vertx.ext.web.handler.sockjs.SockJSSocket;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * Connects browsers to the event bus: they may listen to views and send calls, and nothing else.
 *
 * <p>A browser that has begun to listen to a view asks for its whole state with {@code {"view":
 * address}} at {@link #SNAPSHOT}, and then gets the changes; it asks again when it has missed one.
 * Errors have the address of the view, or the reply address of the call.
 *
 * <p>Sessions and permissions are checked for each message of a browser, and each second for what
 * it has open.
 */
final class Bridge {
  /** Answered with the last message of a view that the browser listens to. */
  static final String SNAPSHOT = "dashboard.snapshot";

  /** Open pages. */
  static final int MAX_SOCKETS = 100;

  /** Views and unanswered snapshots of one browser. */
  private static final int MAX_HANDLERS = 2 * Viewer.MAX_VIEWS;

  /** Topics, groups and texts to search for are part of addresses. */
  private static final int MAX_ADDRESS_LENGTH = 4_000;

  /** Browsers let hidden pages send something once a minute only. */
  private static final long IDLE_MS = 90_000;

  private static final long CHECK_MS = 1_000;

  private static final Logger LOG = Loggers.of(Bridge.class);

  private final Vertx vertx;
  private final Admission admission;
  private final FeedsShell feeds;
  private final CallsShell calls;
  private final Rights rights;
  private final Guard guard;
  private final LoginsShell logins;
  private final IdentityHashMap<SockJSSocket, Viewer> viewers = new IdentityHashMap<>();
  private long checks;

  Bridge(
      Vertx vertx,
      Admission admission,
      FeedsShell feeds,
      CallsShell calls,
      Rights rights,
      Guard guard,
      LoginsShell logins) {
    this.logins = logins;
    this.vertx = vertx;
    this.admission = admission;
    this.feeds = feeds;
    this.calls = calls;
    this.rights = rights;
    this.guard = guard;
    feeds.listen(this::show);
    Bus.<JsonObject>consumerOf(vertx.eventBus(), SNAPSHOT)
        .handler(
            asked -> {
              try {
                asked.reply(feeds.whole(asked.body().getString("view")));
              } catch (Refused closed) {
                asked.fail(closed.kind().status(), closed.getMessage());
              }
            });
  }

  /** The bridge's own routes. */
  Router router() {
    // Other pages could read what the transports left out here send.
    SockJSHandlerOptions transports =
        new SockJSHandlerOptions()
            // That cookie would replace the session of another application on the same host.
            .setInsertJSESSIONID(false)
            .addDisabledTransport("EVENT_SOURCE")
            .addDisabledTransport("HTML_FILE")
            .addDisabledTransport("JSON_P");
    SockJSBridgeOptions options =
        new SockJSBridgeOptions()
            .setMaxAddressLength(MAX_ADDRESS_LENGTH)
            .setMaxHandlersPerSocket(MAX_HANDLERS)
            .setPingTimeout(IDLE_MS);
    options
        .addInboundPermitted(new PermittedOptions().setAddress(SNAPSHOT))
        .addOutboundPermitted(new PermittedOptions().setAddressRegex("dashboard\\.view\\..+"));
    return SockJSHandler.create(vertx, transports).bridge(options, this::onEvent);
  }

  /** The messages of a WebSocket count for its user while they arrive. */
  void admitSocket(RoutingContext context) {
    if (context.normalizedPath().endsWith("/websocket")) {
      admission.openSocket(context.request(), LoginRoutes.caller(context));
    }
    context.next();
  }

  /** Without a WebSocket, messages arrive in bodies. Each message then makes its own claim. */
  void admitBody(RoutingContext context) {
    admission
        .admit(
            context.request(),
            LoginRoutes.caller(context),
            RequestKind.CALL,
            (body, claim) -> Future.succeededFuture(body))
        .onComplete(
            body -> {
              RoutedBodies.set(context, body);
              context.next();
              // The first request of a socket stays in memory as long as the socket.
              RoutedBodies.set(context, Buffer.buffer());
              vertx.runOnContext(
                  handled -> List.copyOf(viewers.values()).forEach(Viewer::closeIfErrorsPileUp));
            },
            cause -> Answers.refuse(context, cause));
  }

  boolean isFull() {
    return viewers.size() >= MAX_SOCKETS;
  }

  /**
   * Whether a request goes to the socket of another session. Without a WebSocket, the path is all
   * that names a socket: {@code /live/server/socket/transport}.
   */
  boolean isOfAnother(String path, Optional<Session> session) {
    return viewers.values().stream()
        .anyMatch(
            viewer ->
                !viewer.session().equals(session)
                    && socketOf(path).isPresent()
                    && socketOf(path).equals(socketOf(viewer.path())));
  }

  private static Optional<String> socketOf(String path) {
    return Arrays.stream(path.split("/", -1)).skip(3).findFirst();
  }

  /** When a renewed token has other groups, the socket is closed, and the page opens a new one. */
  private boolean isAdmitted(Viewer viewer) {
    return viewer
        .session()
        .map(
            session ->
                logins.keep(session) && session.principal().equals(viewer.caller().principal()))
        .orElseGet(() -> !logins.rule().isRequired());
  }

  private void check() {
    for (Viewer viewer : List.copyOf(viewers.values())) {
      if (!isAdmitted(viewer)) {
        closeViews(viewer);
        viewer.close();
      }
      for (String key : List.copyOf(viewer.views())) {
        try {
          feeds.admit(FeedsShell.addressOf(key), viewer.caller());
        } catch (Refused noLonger) {
          close(key, viewer);
          viewer.refuse(FeedsShell.addressOf(key), noLonger);
        }
      }
    }
  }

  private void closeViews(Viewer viewer) {
    List.copyOf(viewer.views()).forEach(key -> close(key, viewer));
  }

  private void close(String key, Viewer viewer) {
    viewer.remove(key);
    feeds.close(key);
  }

  private void show(String view, JsonObject message) {
    Buffer frame = Viewer.frame(view, message);
    viewers.values().forEach(viewer -> viewer.show(view, frame));
  }

  private void onEvent(BridgeEvent event) {
    if (event.type() == BridgeEventType.SOCKET_CREATED) {
      if (isFull()) {
        event.complete(false); // Which closes it.
        return;
      }
      if (viewers.isEmpty()) {
        checks = vertx.setPeriodic(CHECK_MS, id -> check());
      }
      viewers.put(event.socket(), new Viewer(event.socket(), admission, feeds::whole));
    }
    Viewer viewer = viewers.get(event.socket());
    if (viewer == null) { // The socket is closed, and this is what was on its way.
      event.complete(true);
      return;
    }
    try {
      if (event.type() == BridgeEventType.SEND && !address(event).equals(SNAPSHOT)) {
        call(event.getRawMessage(), viewer); // The event stays open: Vert.x has nothing to do.
      } else {
        event.complete(allows(event, viewer));
      }
    } catch (RuntimeException cause) {
      Refused refused = Failures.refusal(cause, "This was not done");
      if (Failures.isBug(cause)) {
        LOG.error("A message of a browser can't be handled because of a bug", cause);
      } else if (!isOrdinary(event, refused)) {
        guard.log(viewer.toString(), refused.getMessage());
      }
      viewer.refuse(sender(event.getRawMessage()), refused);
      event.complete(false);
    }
  }

  /**
   * The page asks for a view and for its snapshot without knowing whether the user may see the
   * view. The audit log has the missing permission.
   */
  private static boolean isOrdinary(BridgeEvent event, Refused refused) {
    return switch (event.type()) {
      case REGISTER ->
          refused.kind() == Refused.Kind.FORBIDDEN && address(event).startsWith(FeedsShell.PREFIX);
      case SEND -> refused.kind() == Refused.Kind.NOT_FOUND && address(event).equals(SNAPSHOT);
      default -> false;
    };
  }

  /** Where the browser waits for an answer. */
  private static String sender(JsonObject message) {
    return message.getString("replyAddress", message.getString("address", ""));
  }

  private boolean allows(BridgeEvent event, Viewer viewer) {
    switch (event.type()) {
      case SEND -> checkSnapshot(event.getRawMessage(), viewer);
      case PUBLISH -> throw forbidden(address(event));
      case REGISTER -> register(address(event), viewer);
      case SOCKET_PING -> viewer.pong();
      case UNREGISTER -> unregister(address(event), viewer);
      case RECEIVE -> {
        viewer.answer(event.getRawMessage());
        return false; // It is written already.
      }
      case SOCKET_CLOSED, SOCKET_ERROR -> {
        closeViews(viewer);
        viewers.remove(event.socket());
        if (viewers.isEmpty()) {
          vertx.cancelTimer(checks);
        }
      }
      default -> {}
    }
    return true;
  }

  private static String address(BridgeEvent event) {
    return event.getRawMessage().getString("address", "");
  }

  private static Refused forbidden(String address) {
    return new Refused(
        Refused.Kind.FORBIDDEN, "Browsers have no access to the address " + address + ".");
  }

  private void requireAdmitted(Viewer viewer) {
    if (!isAdmitted(viewer)) {
      throw logins.notLoggedIn();
    }
  }

  private JsonObject body(JsonObject message, Viewer viewer) {
    requireAdmitted(viewer);
    if (!(message.getValue("body") instanceof JsonObject body)
        || !(message.getValue("headers", new JsonObject()) instanceof JsonObject)) {
      throw Refused.badRequest("The body of a message must be an object, and its headers, too.");
    }
    return body;
  }

  private void checkSnapshot(JsonObject message, Viewer viewer) {
    String key =
        viewer
            .keyOf(String.valueOf(body(message, viewer).getValue("view")))
            .orElseThrow(() -> Refused.notFound("This view isn't open."));
    message.put("body", new JsonObject().put("view", key)).remove("headers");
  }

  /** The event bus would copy the message, and would not tell when its memory is free again. */
  private void call(JsonObject message, Viewer viewer) {
    JsonObject body = body(message, viewer);
    String address = message.getString("address", "");
    Call call =
        calls
            .find(address.startsWith(Call.PREFIX) ? address.substring(Call.PREFIX.length()) : "")
            .orElseThrow(() -> forbidden(address));
    rights.require(call.access(), "The command " + call.name());
    Optional<String> reply = Optional.ofNullable(message.getString("replyAddress"));
    Claim claim = viewer.claim(HttpApi.kindOf(call), message.toBuffer());
    calls
        .answer(call, body, viewer.caller(), claim::raiseTo)
        .andThen(done -> claim.release())
        .onComplete(
            answer -> reply.ifPresent(to -> viewer.reply(to, answer)),
            cause -> reply.ifPresent(to -> viewer.refuse(to, (Refused) cause)));
  }

  private void register(String address, Viewer viewer) {
    if (!address.startsWith(FeedsShell.PREFIX)) {
      throw forbidden(address);
    }
    requireAdmitted(viewer);
    rights.require(feeds.access(address), "The content of records");
    String key = HttpApi.admit(feeds, address, viewer.caller(), logins);
    if (viewer.add(key)) {
      try {
        feeds.open(key, viewer.caller());
      } catch (RuntimeException refused) {
        viewer.remove(key);
        throw refused;
      }
    }
  }

  private void unregister(String address, Viewer viewer) {
    if (!address.startsWith(FeedsShell.PREFIX)) {
      throw forbidden(address);
    }
    viewer.keyOf(address).ifPresent(key -> close(key, viewer));
  }
}
