package io.gofka.cli;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.AppenderBase;
import io.gofka.common.Loggers;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.SoftReference;
import java.nio.charset.StandardCharsets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the process of a node that has run out of heap, as {@code -XX:+ExitOnOutOfMemoryError} does,
 * which a jar can't set for itself. Event loops catch the error and go on, so the node would keep
 * its ports and its partitions without answering. Only for a process that belongs to the node.
 *
 * <p>There are two signs. The JVM clears all soft references before it throws the error; that, or a
 * heap that stays full, is checked by allocating some memory. And an error that has cleared the
 * heap by ending its task is found in the log, or where it ends a thread.
 */
public final class MemoryWatch {
  /** That of the JVM's option. */
  static final int EXIT_CODE = 3;

  private static final long LOOK_INTERVAL_MS = 1_000;

  /** The heap counts as full when less than this part of it is free. */
  private static final int FREE_PART = 32;

  /** Garbage fills the heap, too, but rarely in so many looks in a row. */
  private static final int FULL_LOOKS = 10;

  private static final long MAX_PROBE_BYTES = 64 << 20;
  private static final int PIECE_BYTES = 16 << 10;

  // Everything that ending needs exists before the memory is gone.
  private final Runtime runtime = Runtime.getRuntime();
  private final FileOutputStream errors = new FileOutputStream(FileDescriptor.err);
  private final byte[] lastWords =
      ("The node is out of memory and ends. Its heap has "
              + (runtime.maxMemory() >> 20)
              + " MB; start it with a larger one (-Xmx in KAFKA_HEAP_OPTS, or before -jar).\n")
          .getBytes(StandardCharsets.UTF_8);

  // A field, so that the compiler can't leave the allocation out.
  @SuppressWarnings("UnusedVariable")
  private volatile byte[][] probe;

  private MemoryWatch() {}

  /** Starts to watch the heap, and threads that end. */
  public static MemoryWatch begin() {
    MemoryWatch watch = new MemoryWatch();
    Thread thread = new Thread(watch::watch, "memory-watch");
    thread.setDaemon(true);
    thread.start();
    return watch;
  }

  /** To be called when logging is set up. */
  public void watchLog() {
    if (Loggers.isLogback()) {
      LoggedErrors.watch(this);
    }
  }

  private void watch() {
    try {
      Class.forName("java.lang.Shutdown"); // Runtime.halt would have to load it.
      Thread.setDefaultUncaughtExceptionHandler(this::onUncaught);
      ReferenceQueue<Object> cleared = new ReferenceQueue<>();
      while (true) {
        awaitSign(new SoftReference<>(new Object(), cleared), cleared);
        probe();
      }
    } catch (OutOfMemoryError full) {
      end();
    } catch (InterruptedException | ClassNotFoundException unexpected) {
      throw new IllegalStateException("the heap can't be watched", unexpected);
    }
  }

  /** Each look uses the reference, which keeps the collector from clearing it for its age. */
  private void awaitSign(SoftReference<Object> sign, ReferenceQueue<Object> cleared)
      throws InterruptedException {
    int fullLooks = 0;
    while (fullLooks < FULL_LOOKS && sign.get() != null) {
      cleared.remove(LOOK_INTERVAL_MS);
      long freeBytes = runtime.maxMemory() - runtime.totalMemory() + runtime.freeMemory();
      fullLooks = freeBytes < runtime.maxMemory() / FREE_PART ? fullLooks + 1 : 0;
    }
  }

  private void probe() {
    long bytes = Math.min(runtime.maxMemory() / FREE_PART, MAX_PROBE_BYTES);
    probe = new byte[(int) (bytes / PIECE_BYTES)][PIECE_BYTES];
    probe = null;
  }

  private void onUncaught(Thread thread, Throwable failure) {
    if (failure instanceof OutOfMemoryError) {
      end();
    }
    Terminal terminal = Terminal.of(System.err);
    terminal.print("Exception in thread \"" + thread.getName() + "\" ");
    terminal.printStackTrace(failure);
  }

  /** Without a clean stop, which needs memory. The next start recovers as after a crash. */
  private synchronized void end() {
    try {
      errors.write(lastWords);
    } catch (IOException closed) {
      // The exit code remains.
    } finally {
      runtime.halt(EXIT_CODE);
    }
  }

  /** A class of its own, because Logback may be missing. */
  private static final class LoggedErrors extends AppenderBase<ILoggingEvent> {
    private final MemoryWatch watch;

    private LoggedErrors(MemoryWatch watch) {
      this.watch = watch;
    }

    static void watch(MemoryWatch watch) {
      LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
      LoggedErrors appender = new LoggedErrors(watch);
      appender.setContext(context);
      appender.start();
      context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(appender);
    }

    /** Not for direct memory: that closes one connection, which gives its buffers back. */
    @Override
    protected void append(ILoggingEvent event) {
      for (IThrowableProxy cause = event.getThrowableProxy();
          cause != null;
          cause = cause.getCause()) {
        if (cause.getClassName().equals(OutOfMemoryError.class.getName())
            && !String.valueOf(cause.getMessage()).contains("direct")) {
          watch.end();
        }
      }
    }
  }
}
