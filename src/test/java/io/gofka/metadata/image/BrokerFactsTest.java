package io.gofka.metadata.image;

import static io.gofka.platform.config.BrokerLogKeys.CORDONED_LOG_DIRS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.platform.config.BrokerConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class BrokerFactsTest {
  private static final BrokerSecurity SECURITY = new BrokerSecurity(false, Set.of("SASL"));
  private static final Map<String, String> RETENTION = Map.of("log.retention.ms", "5");
  private static final Map<String, VersionRange> STORED =
      Map.of(
          "gofka.log.dir./a", only(1),
          "gofka.log.dir./b", only(2),
          "gofka.remote.at.archive", only(1),
          "gofka.remote.resolved.s3/archive", only(1),
          "gofka.remote.delay.7000", only(1),
          "gofka.default.log.retention.ms=5", only(1),
          "gofka.security.authorizer", only(0),
          "gofka.security.login.SASL", only(1));

  private static VersionRange only(int level) {
    return new VersionRange((short) level, (short) level);
  }

  @Test
  void factsAreWrittenInTheirStoredForm() {
    var features =
        BrokerFacts.withDirectories(Map.of(), List.of("/a", "/b"), CORDONED_LOG_DIRS.parse("/b"));
    features = BrokerFacts.withBucket(features, "archive", "s3/archive");
    features = BrokerFacts.withDeleteDelay(features, new DeleteDelay(7_000));
    features = BrokerFacts.withRetention(features, BrokerConfig.of(RETENTION));

    assertEquals(STORED, BrokerFacts.withSecurity(features, SECURITY));
  }

  @Test
  void factsAreReadFromTheirStoredForm() {
    assertEquals(
        new BrokerFacts(
            new TreeMap<>(STORED),
            List.of("/a", "/b"),
            List.of("/b"),
            Optional.of("archive"),
            Optional.of("s3/archive"),
            Optional.of(new DeleteDelay(7_000)),
            RETENTION,
            Optional.of(SECURITY)),
        BrokerFacts.of(STORED));
  }
}
