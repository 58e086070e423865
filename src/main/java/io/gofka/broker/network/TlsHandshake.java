package io.gofka.broker.network;

import io.gofka.common.Principal;
import io.gofka.common.tls.TlsException;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import java.nio.channels.ClosedChannelException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * The TLS handshake of one connection, as the first handler of its pipeline. It leaves an {@link
 * SslHandler} there. Signatures and key exchanges are computed on threads of their own; all else is
 * confined to the connection's loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Nobody waits for the connection to be closed.
final class TlsHandshake extends ChannelInboundHandlerAdapter {
  /** Far more than a handshake with a long chain of certificates takes. */
  static final int MAX_BYTES = 96 * 1024;

  /**
   * What the JDK puts into one record of TLS 1.3. If it is given more, the rest is copied together
   * with what follows.
   */
  static final int RECORD_BYTES = 16_367;

  private static final byte HANDSHAKE_RECORD = 0x16;

  private enum State {
    SILENT,
    WAITING,
    RUNNING,
    SECURED,
    CLOSED
  }

  private final TlsHandshakes owner;
  private final TlsEngines engines;
  private final Channel channel;
  private final long admittedMs;
  private final Consumer<Optional<Principal>> secured;
  private final AtomicInteger tasks = new AtomicInteger();
  private State state = State.SILENT;
  private ChannelHandlerContext context;
  private SslHandler handler;

  /** What has arrived before the handshake had a place. */
  private ByteBuf early;

  private long runningSinceMs;
  private volatile long answeredMs;
  private int receivedBytes;

  /** Whether the client's first message has arrived completely. */
  private boolean greeted;

  TlsHandshake(
      TlsHandshakes owner,
      TlsEngines engines,
      Channel channel,
      long admittedMs,
      Consumer<Optional<Principal>> secured) {
    this.owner = owner;
    this.engines = engines;
    this.channel = channel;
    this.admittedMs = admittedMs;
    this.secured = secured;
  }

  long admittedMs() {
    return admittedMs;
  }

  long runningSinceMs() {
    return runningSinceMs;
  }

  /** For how long the next step has been the client's. */
  long clientsTurnMs(long nowMs) {
    return tasks.get() > 0 ? 0 : nowMs - answeredMs;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext added) {
    context = added;
  }

  @Override
  public void channelRead(ChannelHandlerContext ignored, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    receivedBytes += bytes.readableBytes();
    if (receivedBytes > MAX_BYTES) {
      refuse("it has sent more than " + MAX_BYTES + " bytes during the TLS handshake");
    } else if (state == State.SILENT
        && bytes.isReadable()
        && bytes.getByte(bytes.readerIndex()) != HANDSHAKE_RECORD) {
      refuse(
          "it speaks plaintext, but this listener expects TLS; set the client's security.protocol"
              + " to "
              + (engines.tls().rules().isPresent() ? "SSL" : "SASL_SSL"));
    }
    if (state == State.CLOSED || !bytes.isReadable()) {
      bytes.release();
    } else if (state == State.RUNNING && early == null) {
      context.fireChannelRead(bytes);
    } else {
      keep(bytes);
    }
  }

  private void keep(ByteBuf bytes) {
    if (early == null) {
      early = context.alloc().heapBuffer(bytes.readableBytes());
    }
    early.writeBytes(bytes);
    bytes.release();
    if (state == State.SILENT) {
      state = State.WAITING;
      channel.config().setAutoRead(false);
      owner.onBegun(this);
    }
  }

  /** The handshake has a place. */
  void run(long nowMs) {
    state = State.RUNNING;
    runningSinceMs = nowMs;
    answeredMs = nowMs;
    // Not at once: the caller may be in the midst of another connection's handshake.
    channel.eventLoop().execute(this::begin);
  }

  private void begin() {
    if (state != State.RUNNING) {
      return;
    }
    handler = engines.newHandler(context.alloc(), early, this::compute);
    handler.setHandshakeTimeoutMillis(0); // TlsHandshakes watches the time.
    channel.pipeline().addAfter(context.name(), "tls", handler);
    channel.pipeline().addAfter("tls", "tls-outcome", new Outcome());
    ByteBuf first = early;
    early = null;
    channel.config().setAutoRead(true);
    context.fireChannelRead(first).fireChannelReadComplete();
  }

  private void compute(Runnable task) {
    if (state != State.SECURED) {
      greeted = true;
      tasks.incrementAndGet();
      owner.compute(
          () -> {
            try {
              if (channel.isOpen()) {
                task.run();
              }
            } finally {
              answeredMs = owner.nowMs();
              tasks.decrementAndGet();
            }
          });
    } else if (handler.engine().getSession().getProtocol().equals("TLSv1.3")) {
      task.run(); // An update of the keys, which costs little.
    } else {
      refuseSecondHandshake();
    }
  }

  private void refuseSecondHandshake() {
    owner.logRefusal(channel, "it wants a second TLS handshake, which isn't supported");
    channel.eventLoop().execute(context::close);
    channel.config().setAutoRead(false);
  }

  private void onSuccess() {
    Optional<Principal> principal;
    try {
      principal = engines.tls().principalOf(handler.engine().getSession());
    } catch (TlsException unnamed) {
      refuse(unnamed.getMessage());
      return;
    }
    state = State.SECURED;
    owner.onEnded(this);
    channel.pipeline().remove(this);
    secured.accept(principal);
  }

  /** Closes the connection, with a line in the log. */
  void refuse(String reason) {
    if (state != State.CLOSED) {
      owner.logRefusal(channel, reason);
      end();
      channel.close();
    }
  }

  private void end() {
    state = State.CLOSED;
    ReferenceCountUtil.release(early);
    early = null;
    owner.onEnded(this);
  }

  /** Netty sends the alert, and closes the connection. */
  private void onFailure(Throwable cause) {
    if (state != State.CLOSED) {
      HandshakeFailure.reason(cause, greeted)
          .ifPresent(reason -> owner.logRefusal(channel, reason));
      end();
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ignored, Throwable cause) {
    onFailure(cause);
    channel.close();
  }

  @Override
  public void channelInactive(ChannelHandlerContext ignored) {
    onFailure(new ClosedChannelException());
    context.fireChannelInactive();
  }

  /** Behind the {@link SslHandler}: nothing passes until the client is accepted. */
  private final class Outcome extends ChannelInboundHandlerAdapter {
    @Override
    public void userEventTriggered(ChannelHandlerContext next, Object event) {
      if (state == State.SECURED) {
        next.fireUserEventTriggered(event);
      } else if (event instanceof SslHandshakeCompletionEvent completion
          && state == State.RUNNING) {
        if (completion.isSuccess()) {
          onSuccess();
        } else {
          onFailure(completion.cause());
        }
      }
    }

    @Override
    public void channelRead(ChannelHandlerContext next, Object message) {
      if (state == State.SECURED) {
        next.fireChannelRead(message);
      } else {
        ReferenceCountUtil.release(message);
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext next, Throwable cause) {
      if (state != State.SECURED) {
        onFailure(cause);
        channel.close();
      } else if (String.valueOf(cause.getMessage()).contains("NO_RENEGOTIATION")) {
        refuseSecondHandshake(); // BoringSSL has refused it by itself.
      } else {
        next.fireExceptionCaught(cause);
      }
    }
  }
}
