package io.gofka.broker.api.cluster;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.platform.config.ConfigOp;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import org.slf4j.ILoggerFactory;
import org.slf4j.LoggerFactory;

/**
 * The loggers of this process and their levels (KIP-412). Levels last as long as the process. A
 * program that has a node in it may log with something else than Logback: its loggers are its own
 * affair then, and none are listed.
 */
public interface BrokerLoggers {
  /** The level that holds for each logger there is. */
  SortedMap<String, String> levels();

  /**
   * Sets levels, or goes back to those inherited: all of them or, when one is refused, none.
   *
   * @throws ApiException INVALID_CONFIG for an unknown logger or level; INVALID_REQUEST for an
   *     operation that levels don't have, and when they can't be set here
   */
  void alter(List<ConfigOp> operations, boolean validateOnly);

  static BrokerLoggers ofThisProcess() {
    ILoggerFactory factory = LoggerFactory.getILoggerFactory();
    // By its name: where Logback is missing, nothing may need its classes.
    return factory.getClass().getName().equals("ch.qos.logback.classic.LoggerContext")
        ? new LogbackLoggers(factory)
        : new OfAnotherLibrary();
  }

  /** SLF4J itself has no way to ask for levels, or to set them. */
  final class OfAnotherLibrary implements BrokerLoggers {
    @Override
    public SortedMap<String, String> levels() {
      return Collections.emptySortedMap();
    }

    @Override
    public void alter(List<ConfigOp> operations, boolean validateOnly) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "this broker runs in a program that doesn't log with Logback; set levels there");
    }
  }
}
