package io.gofka.cluster.rpc;

import io.gofka.common.Clock;
import io.gofka.common.NodeFaults.LinkFault;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * Holds back what a connection to another node receives or sends, as long as a fault on purpose
 * says so. Nothing is lost or reordered: TCP would send it again until the connection is closed.
 *
 * <p>It is the handler next to the socket, and in the pipeline only while there is a fault.
 * Received bytes are bounded because reading stops; sent ones by the HTTP/2 windows.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write completes its promise.
final class LinkFaultHandler extends ChannelDuplexHandler {
  /** Received bytes that wait; above this, nothing is read. */
  private static final long MAX_HELD_BYTES = Limits.WINDOW_BYTES;

  /**
   * @param promise null for received ones
   */
  private record Held(Object message, ChannelPromise promise, long dueMs) {}

  private final Deque<Held> received = new ArrayDeque<>();
  private final Deque<Held> sent = new ArrayDeque<>();
  private LinkFault fault;
  private long receivedBytes;
  private ChannelHandlerContext context;
  private boolean over;

  LinkFaultHandler(LinkFault fault) {
    this.fault = fault;
  }

  /** Runs on the connection's event loop. */
  void change(LinkFault changed) {
    fault = changed;
    release();
  }

  /**
   * Passes on what was held, and what others send because of that, and leaves the pipeline. Runs on
   * the connection's event loop.
   */
  void end() {
    over = true;
    release();
    if (!context.isRemoved()) {
      context.channel().config().setAutoRead(true);
      context.pipeline().remove(this);
    }
  }

  @Override
  public void handlerAdded(ChannelHandlerContext added) {
    context = added;
    updateReading();
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    boolean passes = over || (!fault.cutIn() && fault.delayInMs() == 0);
    if (passes && received.isEmpty()) {
      ctx.fireChannelRead(message);
      return;
    }
    received.add(new Held(message, null, nowMs() + fault.delayInMs()));
    receivedBytes += bytes(message);
    updateReading();
    releaseLater(fault.delayInMs());
  }

  @Override
  public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
    boolean passes = over || (!fault.cutOut() && fault.delayOutMs() == 0);
    if (passes && sent.isEmpty()) {
      ctx.write(message, promise);
      return;
    }
    sent.add(new Held(message, promise, nowMs() + fault.delayOutMs()));
    releaseLater(fault.delayOutMs());
  }

  private static long bytes(Object message) {
    return message instanceof ByteBuf buffer ? buffer.readableBytes() : 0;
  }

  private void releaseLater(long delayMs) {
    if (delayMs > 0) {
      Runnable due = () -> LinkFaults.onLoopOf(context.channel(), this::release);
      context.executor().schedule(due, delayMs, TimeUnit.MILLISECONDS);
    }
  }

  private void release() {
    long nowMs = nowMs();
    boolean read = false;
    while (!received.isEmpty() && isDue(received.peek(), fault.cutIn(), nowMs)) {
      Held held = received.remove();
      receivedBytes -= bytes(held.message);
      context.fireChannelRead(held.message);
      read = true;
    }
    if (read) {
      context.fireChannelReadComplete();
    }
    boolean written = false;
    while (!sent.isEmpty() && isDue(sent.peek(), fault.cutOut(), nowMs)) {
      Held held = sent.remove();
      context.write(held.message, held.promise);
      written = true;
    }
    if (written) {
      context.flush();
    }
    if (!over) {
      updateReading();
    }
  }

  private boolean isDue(Held held, boolean cut, long nowMs) {
    return over || (!cut && held.dueMs <= nowMs);
  }

  private void updateReading() {
    boolean reads = !fault.cutIn() && receivedBytes <= MAX_HELD_BYTES;
    if (context.channel().config().isAutoRead() != reads) {
      context.channel().config().setAutoRead(reads);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    drop();
    ctx.fireChannelInactive();
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext ctx) {
    drop();
  }

  private void drop() {
    received.forEach(held -> ReferenceCountUtil.release(held.message));
    received.clear();
    receivedBytes = 0;
    for (Held held = sent.poll(); held != null; held = sent.poll()) {
      ReferenceCountUtil.release(held.message);
      held.promise.tryFailure(new ClosedChannelException());
    }
  }

  private static long nowMs() {
    return Clock.SYSTEM.nowMs();
  }
}
