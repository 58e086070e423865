package io.gofka.cli;

import ch.qos.logback.classic.ClassicConstants;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.joran.spi.ConsoleTarget;
import ch.qos.logback.core.spi.ContextAwareBase;
import io.gofka.common.internals.VertxWarnings;
import org.slf4j.LoggerFactory;

/**
 * The default logging configuration: short lines on the standard output, from INFO for Gofka and
 * from WARN for libraries. Commands print their results and mistakes themselves: of them, only
 * errors that nobody expects and the loss of all brokers are logged, on the standard error. It is
 * code and not a logback.xml, because reading one takes a tenth of a second at each start. A file
 * given by {@code -Dlogback.configurationFile} replaces all but the {@link CredentialFilter};
 * conf/logging.xml is a template.
 */
@ConfiguratorRank(ConfiguratorRank.CUSTOM_HIGH_PRIORITY)
public final class StandardLogging extends ContextAwareBase implements Configurator {
  /**
   * Tells that no broker can be reached, which a command that goes on with new records survives.
   */
  private static final String REACHABILITY = "io.gofka.client.connection.Connector";

  private static final String CONSOLE = "gofka-console";

  @Override
  public ExecutionStatus configure(LoggerContext context) {
    CredentialFilter.install(context);
    if (System.getProperty(ClassicConstants.CONFIG_FILE_PROPERTY) != null) {
      return ExecutionStatus.INVOKE_NEXT_IF_ANY;
    }
    boolean command = LogStream.isStandardError();
    ShortLayout layout = new ShortLayout();
    layout.setContext(context);
    layout.start();
    LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
    encoder.setLayout(layout);
    ConsoleAppender<ILoggingEvent> console = console(context, encoder);
    if (command) {
      console.addFilter(new ConsumerRefusalFilter());
    }
    Level ofCommand = LogStream.showsWarnings() ? Level.WARN : Level.ERROR;
    context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(command ? ofCommand : Level.WARN);
    context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(console);
    context.getLogger("io.gofka").setLevel(command ? ofCommand : Level.INFO);
    context.getLogger(REACHABILITY).setLevel(Level.INFO);
    // Gofka's own classes report a broken connection where it matters.
    context.getLogger(VertxWarnings.CONNECTION_LOGGER).setLevel(Level.OFF);
    context.getLogger(VertxWarnings.BRIDGE_LOGGER).setLevel(Level.OFF);
    // Gofka reports the failures of the bucket itself.
    context.getLogger("software.amazon.awssdk").setLevel(Level.ERROR);
    context.getLogger("org.apache.hc").setLevel(Level.ERROR);
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }

  /**
   * Writes each further line as a JSON object. Logging begins before the settings are read.
   *
   * @return false if a configuration file has replaced this configuration
   */
  static boolean switchToJson() {
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    Appender<ILoggingEvent> text = root.getAppender(CONSOLE);
    if (text == null) {
      return false;
    }
    JsonEncoder json = new JsonEncoder();
    json.setWithFormattedMessage(true);
    json.setWithMessage(false);
    json.setWithArguments(false);
    json.setWithSequenceNumber(false);
    json.setWithNanoseconds(false);
    json.setWithContext(false);
    json.setWithMDC(false);
    root.addAppender(console(context, json));
    root.detachAppender(text);
    return true;
  }

  private static ConsoleAppender<ILoggingEvent> console(
      LoggerContext context, Encoder<ILoggingEvent> encoder) {
    encoder.setContext(context);
    encoder.start();
    ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
    console.setName(CONSOLE);
    console.setContext(context);
    console.setEncoder(encoder);
    console.addFilter(new LateHandshakeFilter());
    console.setTarget(
        (LogStream.isStandardError() ? ConsoleTarget.SystemErr : ConsoleTarget.SystemOut)
            .getName());
    console.start();
    return console;
  }
}
