package io.gofka.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import io.gofka.metadata.record.Images;
import io.gofka.platform.config.BrokerConfig;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RestrictionWarningsTest {
  private static final BrokerConfig RULE =
      BrokerConfig.of(Map.of("gofka.topic.policy.max.partitions", "9"));

  @Test
  void ruleInTheFileOfANodeWithoutAControllerIsReported() {
    assertLinesMatch(
        List.of(".*max.partitions.*no controller.*"),
        RestrictionWarnings.of(RULE, "n1", false, Images.cluster(1)));
    assertEquals(List.of(), RestrictionWarnings.of(RULE, "n1", true, Images.cluster(1)));
  }
}
