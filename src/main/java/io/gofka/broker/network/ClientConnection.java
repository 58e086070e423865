package io.gofka.broker.network;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext.Connection;
import io.gofka.broker.api.data.FetchHandler;
import io.gofka.broker.api.share.ShareFetchHandler;
import io.gofka.broker.network.MeasureTraffic.Connected;
import io.gofka.common.ApiException;
import io.gofka.common.ClientName;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.Principal;
import io.gofka.common.ReadableRegion;
import io.gofka.platform.quota.RequestQuota;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.ThrottledResponse;
import io.gofka.protocol.Wire;
import io.gofka.protocol.WireException;
import io.gofka.protocol.message.AlterUserScramCredentialsRequest;
import io.gofka.protocol.message.ApiVersionsRequest;
import io.gofka.protocol.message.FetchResponse;
import io.gofka.protocol.message.ResponseHeader;
import io.gofka.protocol.message.ShareFetchResponse;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.FileRegion;
import io.netty.util.concurrent.ScheduledFuture;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * One client's connection: requests come in as frames, responses go out in the order of their
 * requests.
 *
 * <p>Reading pauses while the client doesn't read its responses ({@link #MAX_UNSENT_BYTES}), while
 * {@link #MAX_PENDING} of its requests are unanswered, while the loop's {@link RequestMemory} is
 * used up, and while the {@link RequestQuota} mutes the connection. Confined to its event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the channel: see onClosed.
final class ClientConnection implements RequestMemory.Reader, FrameDecoder.Owner {
  private static final Logger LOG = Loggers.of(ClientConnection.class);

  /**
   * Responses that were handed to the socket and that the client has not taken yet, bytes of files
   * included.
   */
  static final long MAX_UNSENT_BYTES = 4 * 1024 * 1024;

  /**
   * Requests of one connection that wait or run, or whose response the client has not taken yet:
   * small responses cost more memory than their bytes.
   */
  static final int MAX_PENDING = 256;

  /** A socket that isn't read may not notice that its client has gone. */
  private static final int MAX_MUTE_MS = 600_000;

  private final Connection identity;
  private final ChannelHandlerContext channel;
  private final ListenerLoop loop;
  private final FrameDecoder decoder;
  private final Consumer<ClientConnection> onClosed;

  private final Deque<PendingRequest> running = new ArrayDeque<>();
  private final Deque<PendingRequest> waiting = new ArrayDeque<>();
  private Principal principal = Principal.ANONYMOUS;

  /** Null on a listener without SASL. */
  private ConnectionLogin login;

  private final long sinceMs;
  private String clientId = "";
  private String software = "";
  private boolean carriesRecords;
  private long receivedBytes;
  private long sentBytes;
  private long unsentBytes;
  private int unsentResponses;
  private long lastActivityMs;
  private long mutedUntilMs;

  /** Ends the time for which the connection is muted; null when it isn't. */
  private ScheduledFuture<?> unmuting;

  private boolean pausedForMemory;
  private boolean reading = true;
  private boolean flushScheduled;
  private boolean draining;
  private boolean closed;

  /**
   * @param onClosed is told once the socket is closed
   */
  ClientConnection(
      Connection identity,
      ChannelHandlerContext channel,
      ListenerLoop loop,
      Consumer<ClientConnection> onClosed) {
    this.identity = identity;
    this.channel = channel;
    this.loop = loop;
    this.decoder = new FrameDecoder(loop.settings().maxRequestBytes(), this);
    this.onClosed = onClosed;
    this.lastActivityMs = nowMs();
    this.sinceMs = loop.clock().timestampMs();
    loop.traffic().opened(this);
  }

  private long nowMs() {
    return loop.clock().nowMs();
  }

  Connection identity() {
    return identity;
  }

  /**
   * The client has proved who it is, for the first time or again. Holds for requests that begin
   * from now on, also if they have been read already.
   */
  void authenticated(Principal principal) {
    this.principal = principal;
  }

  /** Serves no request but those of a login until that is complete. Called before any frame. */
  void requireLogin(ListenerLogin listener) {
    login = new ConnectionLogin(listener, this, channel.executor(), loop.clock());
    decoder.limitForLogin(login.session().maxFrameBytes());
  }

  /** What cuts the frames for {@link #onFrame}. */
  FrameDecoder decoder() {
    return decoder;
  }

  /** A frame has arrived; the reference to it is taken over. */
  void onFrame(ByteBuf frame) {
    lastActivityMs = nowMs();
    if (closed) {
      frame.release();
      return;
    }
    int frameBytes = frame.readableBytes();
    loop.memory().changed(this, frameBytes);
    PendingRequest pending;
    try {
      pending = login == null ? loop.requests().read(frame) : login.read(frame, loop.requests());
    } catch (RequestReader.RefusedException refused) {
      frame.release();
      loop.memory().changed(this, -frameBytes);
      close(refused.getMessage());
      return;
    }
    received(pending);
    if (mayStart(pending)) {
      start(pending);
    } else {
      waiting.add(pending);
    }
    updateReading();
  }

  /** Remembers what the client tells about itself. */
  private void received(PendingRequest pending) {
    receivedBytes += pending.frameBytes;
    carriesRecords |= pending.key == ApiKey.PRODUCE || pending.key == ApiKey.FETCH;
    clientId = ClientName.shown(pending.clientId());
    if (pending.request instanceof ApiVersionsRequest hello) {
      String name = hello.clientSoftwareName() + " " + hello.clientSoftwareVersion();
      software = ClientName.shown(name.strip());
    }
  }

  /** Whether the client has produced or fetched. */
  boolean carriesRecords() {
    return carriesRecords;
  }

  /** For people. */
  Connected describe() {
    return new Connected(
        identity.id(),
        clientId,
        software,
        identity.remote().getAddress().getHostAddress() + ":" + identity.remote().getPort(),
        sinceMs,
        receivedBytes,
        sentBytes);
  }

  private boolean mayStart(PendingRequest next) {
    return !muted()
        && (running.isEmpty() || (waiting.isEmpty() && next.mayOverlap(running.peekLast())));
  }

  private void start(PendingRequest pending) {
    running.add(pending);
    Future<Reply> reply;
    try {
      reply =
          hasEndedLogin()
              ? Future.succeededFuture(new Reply.Close(endOfLogin()))
              : pending.start(identity, principal, login != null && login.byToken());
    } catch (RuntimeException | Error failure) {
      reply = Future.failedFuture(failure);
    }
    if (pending.handler.releasesEarly()) {
      loop.memory().changed(this, -pending.releaseFrame());
    }
    reply.onComplete(
        answer -> onLoop(() -> onAnswer(pending, answer)),
        failure -> onLoop(() -> onFailure(pending, failure)));
  }

  private void onLoop(Runnable action) {
    if (channel.executor().inEventLoop()) {
      action.run();
    } else {
      channel.executor().execute(action);
    }
  }

  private void onFailure(PendingRequest pending, Throwable failure) {
    ApiException error;
    if (failure instanceof ApiException refused) {
      error = refused;
    } else {
      LOG.error("{} of {} failed by a bug", pending, identity.remote(), failure);
      error = new ApiException(ErrorCode.UNKNOWN_SERVER_ERROR, failure.toString());
    }
    onAnswer(pending, Reply.of(pending.handler.errorResponse(pending.request, error)));
  }

  private void onAnswer(PendingRequest pending, Reply reply) {
    pending.answer(reply);
    loop.memory().changed(this, -pending.releaseFrame());
    if (closed) {
      running.remove(pending);
      discard(reply);
      return;
    }
    while (!closed && !running.isEmpty() && running.peekFirst().answered()) {
      send(running.pollFirst());
    }
    if (login != null && login.session().hasFailed() && running.isEmpty()) {
      drain();
    }
    startWaiting();
    updateReading();
    closeIfDrained();
  }

  private void startWaiting() {
    while (!closed && !muted() && !waiting.isEmpty() && mayStartWaiting()) {
      start(waiting.pollFirst());
    }
  }

  private boolean mayStartWaiting() {
    return running.isEmpty() || waiting.peekFirst().mayOverlap(running.peekLast());
  }

  private boolean hasEndedLogin() {
    return login != null && login.isEnded();
  }

  private String endOfLogin() {
    return "the removal of a user has ended its login as " + ClientName.shown(principal.toString());
  }

  /** Users who remove themselves still get the answer. */
  private static boolean altersUsers(PendingRequest pending) {
    return pending.request instanceof AlterUserScramCredentialsRequest;
  }

  void closeIfLoginEnded() {
    if (hasEndedLogin() && running.stream().noneMatch(ClientConnection::altersUsers)) {
      close(endOfLogin());
    }
  }

  private void send(PendingRequest answered) {
    if (hasEndedLogin() && !altersUsers(answered)) {
      discard(answered.reply()); // It may have a delegation token that is newer than the removal.
      close(endOfLogin());
    } else {
      switch (answered.reply()) {
        case Reply.Response(ApiMessage message, boolean isLast) -> {
          draining |= isLast;
          write(answered, message);
        }
        case Reply.Nothing _ -> charge(answered, 0, 0);
        case Reply.Close close -> close(close.reason());
      }
    }
  }

  private void write(PendingRequest answered, ApiMessage message) {
    if (answered.bare && login.session().hasFailed()) {
      return; // A bare message has no place for an error: the connection is only closed.
    }
    List<Object> parts;
    try {
      parts = answered.bare ? ConnectionLogin.bareFrame(message) : frame(answered, message);
    } catch (RuntimeException bug) {
      LOG.error("The response to {} of {} cannot be written", answered, identity.remote(), bug);
      close("its response cannot be written");
      return;
    }
    long bytes = bytes(parts);
    unsentBytes += bytes;
    sentBytes += bytes;
    unsentResponses++;
    int last = parts.size() - 1;
    for (int i = 0; i < last; i++) {
      channel.write(sent(parts.get(i)), channel.voidPromise());
    }
    channel
        .write(sent(parts.get(last)))
        .addListener(
            (ChannelFutureListener)
                written -> {
                  unsentBytes -= bytes;
                  unsentResponses--;
                  if (written.isSuccess()) {
                    updateReading();
                  } else {
                    channel.close(); // The client would take the next response for the rest of this
                    // one.
                  }
                  closeIfDrained();
                });
    scheduleFlush();
  }

  private Object sent(Object part) {
    return loop.settings().recordTransfer() == RecordTransfer.READ
            && part instanceof ReadableRegion region
        ? new RegionReader(region)
        : part;
  }

  private List<Object> frame(PendingRequest answered, ApiMessage message) {
    short version = answered.apiVersion;
    try {
      int bodyBytes = message.size(version);
      int ofHandlerMs = message instanceof ThrottledResponse own ? own.throttleTimeMs() : 0;
      int throttleMs = charge(answered, Integer.BYTES + bodyBytes, ofHandlerMs);
      if (throttleMs > 0 && message instanceof ThrottledResponse throttled) {
        throttled.throttleTimeMs(throttleMs);
      }
      return Wire.frame(
          channel.alloc(),
          new ResponseHeader().correlationId(answered.correlationId),
          answered.key.responseHeaderVersion(version),
          message,
          version,
          bodyBytes);
    } catch (WireException nothingTakenOver) {
      release(message);
      throw nothingTakenOver;
    }
  }

  /**
   * Mutes the connection if the request has cost too much; returns the throttle time.
   *
   * @param ofHandlerMs the throttle time that the handler has put into the response
   */
  private int charge(PendingRequest answered, int responseBytes, int ofHandlerMs) {
    long nowMs = nowMs();
    loop.traffic().answered(answered, responseBytes, nowMs);
    int throttleMs =
        Math.max(ofHandlerMs, loop.quota().muteMs(answered.cost(responseBytes), nowMs));
    int muteMs = Math.min(throttleMs, MAX_MUTE_MS);
    if (muteMs > 0 && !draining && (!muted() || nowMs + muteMs > mutedUntilMs)) {
      cancelUnmuting();
      mutedUntilMs = nowMs + muteMs;
      unmuting = channel.executor().schedule(this::unmute, muteMs, TimeUnit.MILLISECONDS);
    }
    return throttleMs;
  }

  private boolean muted() {
    return unmuting != null;
  }

  private void cancelUnmuting() {
    if (muted()) {
      unmuting.cancel(false);
      unmuting = null;
    }
  }

  private void unmute() {
    unmuting = null;
    lastActivityMs = nowMs(); // The client could not be heard until now.
    loop.context()
        .execute(
            () -> {
              startWaiting();
              updateReading();
            });
  }

  private static long bytes(List<Object> parts) {
    long bytes = 0;
    for (Object part : parts) {
      bytes +=
          part instanceof ByteBuf buffer ? buffer.readableBytes() : ((FileRegion) part).count();
    }
    return bytes;
  }

  /** One flush for all responses that become ready in this turn of the loop. */
  private void scheduleFlush() {
    if (!flushScheduled) {
      flushScheduled = true;
      channel
          .executor()
          .execute(
              () -> {
                flushScheduled = false;
                channel.flush();
              });
    }
  }

  private void updateReading() {
    boolean loggingIn = login != null && login.session().inProgress();
    if (login != null) {
      decoder.limitForLogin(loggingIn ? login.session().maxFrameBytes() : Integer.MAX_VALUE);
    }
    boolean mayRead =
        !closed
            // During a login, the answer to a frame decides what the next one may be.
            && (!loggingIn || (running.isEmpty() && waiting.isEmpty()))
            && !draining
            && !pausedForMemory
            // The rest of a frame that has begun is read: others may wait for the memory it takes.
            && (!muted() || midFrame())
            && unsentBytes <= MAX_UNSENT_BYTES
            && running.size() + waiting.size() + unsentResponses < MAX_PENDING;
    if (mayRead != reading) {
      reading = mayRead;
      if (mayRead) {
        decoder.resume();
      } else {
        decoder.hold();
      }
    }
  }

  @Override
  public void pauseForMemory() {
    pausedForMemory = true;
    updateReading();
  }

  @Override
  public void resumeFromMemory() {
    pausedForMemory = false;
    lastActivityMs = nowMs(); // The client could not be heard until now.
    updateReading();
  }

  @Override
  public boolean midFrame() {
    return decoder.midFrame();
  }

  @Override
  public void onArrived() {
    lastActivityMs = nowMs();
  }

  @Override
  public void onBuffered(long bytes) {
    loop.memory().changed(this, bytes);
  }

  @Override
  public long roomBytes() {
    return loop.memory().roomBytes(this);
  }

  /** A frame has begun, and its rest is missing because the client hasn't sent it. */
  boolean waitsForRestOfFrame() {
    return midFrame() && !pausedForMemory && running.isEmpty() && waiting.isEmpty();
  }

  /** No request waits or runs, no response is on its way, and the connection isn't muted. */
  boolean idle() {
    return running.isEmpty() && waiting.isEmpty() && unsentBytes == 0 && !muted();
  }

  long lastActivityMs() {
    return lastActivityMs;
  }

  /** Reads no more requests, and closes once those that were read are answered. */
  void drain() {
    draining = true;
    cancelUnmuting();
    startWaiting();
    updateReading();
    closeIfDrained();
  }

  private void closeIfDrained() {
    if (draining && idle()) {
      Channel socket = channel.channel();
      socket.eventLoop().execute(() -> socket.flush().close());
    }
  }

  void close(String reason) {
    if (!closed) {
      loop.closings()
          .info(lastActivityMs, "Closing the connection of {}: {}", identity.remote(), reason);
      channel.close();
    }
  }

  /** The socket is broken, or what came through it can't be cut into frames. */
  void onException(Throwable cause) {
    if (cause instanceof IOException) {
      LOG.debug("The connection of {} broke", identity.remote(), cause); // Clients come and go.
      channel.close();
    } else {
      close(cause.getMessage());
    }
  }

  /** The socket is closed, by the client or by this node. */
  void onClosed() {
    if (closed) {
      return;
    }
    closed = true;
    loop.traffic().closed(this);
    if (login != null) {
      login.onClosed();
    }
    cancelUnmuting();
    for (PendingRequest pending : waiting) {
      loop.memory().changed(this, -pending.releaseFrame());
    }
    waiting.clear();
    for (PendingRequest pending : running) {
      if (pending.answered()) {
        discard(pending.reply());
      }
    }
    running.removeIf(PendingRequest::answered);
    loop.memory().forget(this);
    for (ApiHandler<?> handler : loop.handlers()) {
      handler.connectionClosed(identity.id());
    }
    onClosed.accept(this);
  }

  private static void discard(Reply reply) {
    if (reply instanceof Reply.Response response) {
      release(response.message());
    }
  }

  /** Gives back the payloads of a message that isn't sent. */
  private static void release(ApiMessage message) {
    if (message instanceof FetchResponse fetched) {
      FetchHandler.release(fetched);
    } else if (message instanceof ShareFetchResponse fetched) {
      ShareFetchHandler.release(fetched);
    }
  }
}
