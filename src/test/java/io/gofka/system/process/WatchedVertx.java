package io.gofka.system.process;

import static io.gofka.support.Hang.LIMIT;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.read.ListAppender;
import io.gofka.node.EventLoops;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

/**
 * A Vert.x for clients under test. A test class that has blocked one of its event loops fails, by
 * the same rules as a broker: see {@link LogAudit}.
 */
public final class WatchedVertx implements BeforeAllCallback, AfterAllCallback {
  private static final String LIMIT_PROPERTY = "gofka.event.loop.blocked.ms";
  private static final String BLOCKED_MS = "200";

  private final ListAppender<ILoggingEvent> warnings = new ListAppender<>();
  private Vertx vertx;

  public Vertx vertx() {
    return vertx;
  }

  private static Logger logger() {
    return (Logger) LoggerFactory.getLogger("io.gofka.node.BlockedThreadLog");
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    warnings.start();
    logger().addAppender(warnings);
    System.setProperty(LIMIT_PROPERTY, BLOCKED_MS);
    try {
      vertx = Vertx.vertx(EventLoops.options(1).setPreferNativeTransport(false));
      EventLoops.of(vertx, 1); // Watches the loops as a node does.
    } finally {
      System.clearProperty(LIMIT_PROPERTY);
    }
  }

  @Override
  public void afterAll(ExtensionContext context) throws Exception {
    vertx.close().await(LIMIT.toSeconds(), TimeUnit.SECONDS);
    logger().detachAppender(warnings);
    StringBuilder log = new StringBuilder();
    for (ILoggingEvent warning : List.copyOf(warnings.list)) {
      log.append(warning.getFormattedMessage()).append('\n');
      if (warning.getThrowableProxy() != null) {
        log.append(ThrowableProxyUtil.asString(warning.getThrowableProxy())).append('\n');
      }
    }
    LogAudit.check(log.toString(), List.of(), Path.of(context.getDisplayName()));
  }
}
