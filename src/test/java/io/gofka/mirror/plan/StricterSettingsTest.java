package io.gofka.mirror.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.platform.config.BrokerConfig;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StricterSettingsTest {
  private static Map<String, String> setting(String text) {
    return text == null ? Map.of() : Map.of(text.split("=", 2)[0], text.split("=", 2)[1]);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      min.insync.replicas=3                | min.insync.replicas=2               | min.insync.replicas=3
      min.insync.replicas=2                | min.insync.replicas=2               |
      min.insync.replicas=1                | min.insync.replicas=2               |
      min.insync.replicas=99999999999      | min.insync.replicas=1               |
      gofka.durability=fsync               | gofka.durability=os                 | gofka.durability=fsync
      gofka.durability=os                  |                                     |
      flush.messages=1                     | gofka.durability=os                 | gofka.durability=fsync
      flush.messages=2                     | gofka.durability=os                 |
      unclean.leader.election.enable=false | unclean.leader.election.enable=true | unclean.leader.election.enable=false
      unclean.leader.election.enable=true  |                                     |
      retention.ms=-1                      | unclean.leader.election.enable=true |
      """)
  void copyGetsOnlyWhatIsStricterThanItsDefault(String original, String brokers, String expected) {
    assertEquals(
        setting(expected),
        StricterSettings.of(setting(original), BrokerConfig.of(setting(brokers)), 3));
  }

  @Test
  void copyWithTwoReplicasDoesNotRelyOnTheClustersMinimum() {
    Map<String, String> two = setting("min.insync.replicas=2");
    assertEquals(two, StricterSettings.of(two, BrokerConfig.of(two), 2));
  }
}
