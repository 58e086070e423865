package io.gofka.node.login;

import static io.gofka.platform.config.BrokerNetworkKeys.LISTENERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.gofka.common.Loggers;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.config.BrokerConfig;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ListenerWarningsTest {
  /** What two checks of these listeners log; none of them is opened. */
  private static List<String> warnings(String listeners) {
    return warnings(Map.of("listeners", listeners));
  }

  private static List<String> warnings(Map<String, String> settings) {
    BrokerConfig config = BrokerConfig.of(settings);
    Logger logger = (Logger) Loggers.of(ListenerWarnings.class);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.addAppender(log);
    ListenerWarnings warnings = new ListenerWarnings();
    warnings.check(config, config.get(LISTENERS), ClusterImage.EMPTY);
    warnings.check(config, config.get(LISTENERS), ClusterImage.EMPTY);
    logger.detachAppender(log);
    return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"PLAINTEXT://:9092", "PLAINTEXT://0.0.0.0:9092", "SSL://broker:9092"})
  void listenerOnTheNetworkWithoutALoginIsWarnedOfOnce(String listener) {
    List<String> warnings = warnings(listener);

    assertEquals(1, warnings.size());
    assertTrue(warnings.get(0).contains(listener) && warnings.get(0).contains("login.users.admin"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"localhost", "127.0.0.2", "[::1]"})
  void listenerForThisMachineIsNot(String host) {
    assertEquals(List.of(), warnings("PLAINTEXT://" + host + ":9092"));
  }

  @ParameterizedTest
  @CsvSource({
    "expected.issuer, shop, audience",
    "allow.unverified.issuer, true, audience",
    "expected.audience, kafka, issuer",
    "allow.unverified.audience, true, issuer"
  })
  void missingCheckOfTokensIsWarnedOfOnce(String setting, String value, String missing) {
    List<String> warnings =
        warnings(
            Map.of(
                "listeners",
                "SASL_PLAINTEXT://:9092",
                "sasl.oauthbearer.jwks.endpoint.url",
                "https://127.0.0.1/keys",
                "sasl.oauthbearer." + setting,
                value));

    assertEquals(1, warnings.size());
    assertTrue(warnings.get(0).contains("Set sasl.oauthbearer.expected." + missing));
  }

  @Test
  void saslListenerIsWarnedOfOnlyBecauseNobodyCanLogIn() {
    List<String> warnings = warnings("SASL_PLAINTEXT://:9092");

    assertEquals(1, warnings.size());
    assertTrue(warnings.get(0).startsWith("Nobody can log in at SASL_PLAINTEXT://:9092"));
  }
}
