package io.gofka.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import io.gofka.common.Uuids;
import io.gofka.metadata.decision.Features;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ControllerImage;
import io.gofka.metadata.image.VersionRange;
import io.gofka.metadata.record.Images;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.config.BrokerConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RestrictionWarningsTest {
  private static final BrokerConfig RULE =
      BrokerConfig.of(Map.of("gofka.topic.policy.max.partitions", "9"));
  private static final BrokerConfig CORDON = BrokerConfig.of(Map.of("cordoned.log.dirs", "*"));

  private static ClusterImage withController(int gofkaVersion) {
    var features =
        new TreeMap<>(
            Map.of(Features.GOFKA_VERSION, new VersionRange((short) 0, (short) gofkaVersion)));
    return Images.apply(
        Images.cluster(1),
        ToRecord.controller(
            new ControllerImage(7, "n7", Uuids.ONE, List.of(), Optional.empty(), features)));
  }

  @Test
  void ruleInTheFileOfANodeWithoutAControllerIsReported() {
    assertLinesMatch(
        List.of(".*max.partitions.*no controller.*"),
        RestrictionWarnings.of(RULE, "n1", false, withController(3)));
    assertEquals(List.of(), RestrictionWarnings.of(RULE, "n1", true, withController(3)));
  }

  @Test
  void otherControllerThatWouldIgnoreARestrictionIsNamed() {
    ClusterImage mixed = withController(2);
    assertLinesMatch(
        List.of(".*n7.*max.partitions.*"), RestrictionWarnings.of(RULE, "n1", true, mixed));
    assertLinesMatch(
        List.of(".*n7.*cordoned.log.dirs.*"), RestrictionWarnings.of(CORDON, "n1", false, mixed));
    assertEquals(List.of(), RestrictionWarnings.of(RULE, "n7", true, mixed));
    assertEquals(List.of(), RestrictionWarnings.of(BrokerConfig.DEFAULTS, "n1", true, mixed));
  }
}
