package io.gofka;

import static io.gofka.support.Hang.LIMIT_MS;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.gofka.support.TestRun;
import io.netty.buffer.AbstractByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.util.ResourceLeakDetector;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.slf4j.LoggerFactory;

/**
 * Fails each test class that loses a buffer which nobody has released. It is there for all of them,
 * so that a loss is blamed on the class that made it, and not on one that comes later. That takes a
 * full collection, so it is done only after a class that leaves a buffer unreleased, and not in the
 * quick run.
 */
public final class LeakWatch implements BeforeAllCallback, AfterAllCallback {

  private static final Logger DETECTOR =
      (Logger) LoggerFactory.getLogger(ResourceLeakDetector.class);

  private record Watch(ListAppender<ILoggingEvent> reports, Set<?> unreleasedBefore) {}

  @Override
  public void beforeAll(ExtensionContext context) throws ReflectiveOperationException {
    if (TestRun.CURRENT == TestRun.QUICK) {
      return;
    }
    ListAppender<ILoggingEvent> reports = new ListAppender<>();
    reports.start();
    DETECTOR.addAppender(reports);
    store(context).put(LeakWatch.class, new Watch(reports, unreleasedBuffers()));
  }

  @Override
  public void afterAll(ExtensionContext context)
      throws InterruptedException, ReflectiveOperationException {
    if (TestRun.CURRENT == TestRun.QUICK) {
      return;
    }
    Watch watch = store(context).get(LeakWatch.class, Watch.class);
    if (!watch.unreleasedBefore.containsAll(unreleasedBuffers())) {
      collect();
    }
    // Reports are made when a buffer is allocated after an earlier one was collected.
    PooledByteBufAllocator.DEFAULT.directBuffer(1).release();
    PooledByteBufAllocator.DEFAULT.compositeBuffer().release();
    DETECTOR.detachAppender(watch.reports);
    List<String> leaks =
        List.copyOf(watch.reports.list).stream().map(ILoggingEvent::getFormattedMessage).toList();
    if (!leaks.isEmpty()) {
      throw new AssertionError(
          context.getDisplayName() + " loses " + leaks.size() + " buffers: " + leaks);
    }
  }

  /** Netty's tracker of each buffer that is neither released nor reported. No method tells them. */
  private static Set<?> unreleasedBuffers() throws ReflectiveOperationException {
    Field detector = AbstractByteBuf.class.getDeclaredField("leakDetector");
    Field trackers = ResourceLeakDetector.class.getDeclaredField("allLeaks");
    detector.setAccessible(true);
    trackers.setAccessible(true);
    return Set.copyOf((Set<?>) trackers.get(detector.get(null)));
  }

  /** Until what was unreachable is known to be. */
  @SuppressWarnings("ReferenceEquality") // The very reference.
  private static void collect() throws InterruptedException {
    ReferenceQueue<Object> collected = new ReferenceQueue<>();
    WeakReference<Object> mark = new WeakReference<>(new Object(), collected);
    System.gc();
    if (collected.remove(LIMIT_MS) != mark) {
      throw new AssertionError("nothing is collected within " + LIMIT_MS + " ms");
    }
  }

  private static ExtensionContext.Store store(ExtensionContext context) {
    return context.getStore(Namespace.create(LeakWatch.class, context.getUniqueId()));
  }
}
