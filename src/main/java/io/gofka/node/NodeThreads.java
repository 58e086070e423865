package io.gofka.node;

import io.gofka.common.Clock;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelPromise;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import io.vertx.core.spi.ExecutorServiceFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The event loops and worker pools of a node's Vert.x, which end together. Vert.x's own threads end
 * independently, so a worker or a loop could hand a result to a loop that has ended.
 *
 * <p>When Vert.x closes, the loops work in rounds: each loop cancels its timers, empties its queue,
 * and waits for the other loops. They end after a round in which no worker was alive and no loop
 * had a task. {@link NodeStop} bounds how long a caller waits for that.
 */
final class NodeThreads implements ExecutorServiceFactory {
  /** Workers are interrupted only after this time, because an interrupt closes a file in use. */
  private static final long INTERRUPT_AFTER_MS = 5_000;

  /** The pause between rounds while a worker is alive. */
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  private final Optional<Connections> connections;
  private final List<Loop> loops = new CopyOnWriteArrayList<>();
  private final List<Pool> livePools = new CopyOnWriteArrayList<>();
  private final Rounds rounds = new Rounds();

  /**
   * @param connections learns of all channels, if the node can be killed
   */
  NodeThreads(Optional<Connections> connections) {
    this.connections = connections;
  }

  EventLoopGroup createLoops(int threads, ThreadFactory factory, IoHandlerFactory io) {
    return new MultiThreadIoEventLoopGroup(threads, factory, io) {
      @Override
      protected IoEventLoop newChild(Executor executor, IoHandlerFactory ioOfLoop, Object... more) {
        Loop loop = new Loop(this, executor, ioOfLoop);
        loops.add(loop);
        rounds.register();
        return loop;
      }
    };
  }

  @Override
  public ExecutorService createExecutor(ThreadFactory factory, Integer usual, Integer threads) {
    Pool pool = new Pool(threads, factory);
    livePools.add(pool);
    return pool;
  }

  /** A pool closes with its verticle. It then finishes running work, and begins no other work. */
  private final class Pool extends ThreadPoolExecutor {
    Pool(int threads, ThreadFactory factory) {
      super(
          threads,
          threads,
          0,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          factory,
          new DiscardPolicy());
    }

    /** Vert.x closes every pool with this method. */
    @Override
    public List<Runnable> shutdownNow() {
      List<Runnable> waiting = new ArrayList<>();
      getQueue().drainTo(waiting);
      shutdown();
      return waiting;
    }

    void interrupt() {
      super.shutdownNow();
    }

    @Override
    protected void terminated() {
      livePools.remove(this);
    }
  }

  private final class Loop extends SingleThreadIoEventLoop {
    Loop(IoEventLoopGroup group, Executor executor, IoHandlerFactory io) {
      super(group, executor, io);
    }

    @Override
    public ChannelFuture register(Channel channel) {
      return register(new DefaultChannelPromise(channel, this));
    }

    @Override
    public ChannelFuture register(ChannelPromise promise) {
      return connections.isEmpty() || connections.get().admit(promise, this)
          ? super.register(promise)
          : promise;
    }

    /** Netty asks this after each turn. The loop accepts tasks until the answer is true. */
    @Override
    protected boolean confirmShutdown() {
      if (!isShuttingDown()) {
        return false;
      }
      // Vert.x tells the other loops only when the acceptor's loop has ended.
      for (Loop loop : loops) {
        var _ = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
      }
      while (!rounds.isTerminated()) {
        cancelScheduledTasks();
        if (runAllTasks()) {
          rounds.hadTask = true;
        }
        rounds.arriveAndAwaitAdvance();
      }
      return super.confirmShutdown();
    }
  }

  private final class Rounds extends Phaser {
    private volatile boolean hadTask;
    private long interruptAtMs;

    /** Runs between two rounds, while all loops wait. Returns whether the loops end. */
    @Override
    protected boolean onAdvance(int round, int parties) {
      if (round == 0) {
        interruptAtMs = Clock.SYSTEM.nowMs() + INTERRUPT_AFTER_MS;
      }
      // A late task may have created a pool.
      livePools.forEach(Clock.SYSTEM.nowMs() < interruptAtMs ? Pool::shutdownNow : Pool::interrupt);
      if (!livePools.isEmpty()) {
        LockSupport.parkNanos(PAUSE_NANOS);
        return false;
      }
      boolean isQuiet = !hadTask && loops.stream().allMatch(loop -> loop.pendingTasks() == 0);
      hadTask = false;
      return isQuiet;
    }
  }
}
