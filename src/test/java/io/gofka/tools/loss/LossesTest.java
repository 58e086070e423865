package io.gofka.tools.loss;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicRisk;
import io.gofka.tools.loss.ValueChanges.Values;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LossesTest {
  private static Loss shorter(String topic, long records, int uncounted) {
    return new Loss(
        topic,
        TopicRisk.SHORTER_RETENTION,
        Optional.of("360000"),
        false,
        Optional.of(new Loss.Count(records, 200, uncounted)));
  }

  @Test
  void partitionsThatCannotBeCountedAreNoPromiseThatNothingGoes() {
    assertFalse(shorter("t", 0, 0).isImminent());
    assertTrue(shorter("t", 0, 2).isImminent());
    assertEquals(
        "retention.ms becomes 6 minutes, which can delete older records; the records of 2 partitions can't be counted",
        shorter("t", 0, 2).text());
  }

  @Test
  void stateOfTheClusterIsInDangerAlsoIfNothingGoesNow() {
    for (String topic : List.of("_schemas", "__transaction_state", "__share_group_state")) {
      assertTrue(shorter(topic, 0, 0).isImminent(), topic);
      assertTrue(shorter(topic, 0, 0).text().contains("This topic holds the"), topic);
    }
  }

  @Test
  void manyTopicsAreSummedAfterTheWorst() {
    List<Loss> all = IntStream.rangeClosed(1, 13).mapToObj(i -> shorter("t" + i, i, 0)).toList();
    List<String> sentences = new Losses(all, Optional.empty()).sentences();
    assertTrue(sentences.get(0).startsWith("Topic t13:"), sentences.get(0));
    assertEquals(
        List.of(
            "Not shown: warnings for 3 topics, which lose up to 6 records as far as they can be counted."),
        sentences.subList(10, sentences.size()));
  }

  @Test
  void localRetentionIsToldUnlessItOnlyFollowsTheRetention() {
    Map<String, String> before = tiered("true", "9", "-2");
    assertEquals(List.of(TopicRisk.SHORTER_RETENTION), risks(before, tiered("true", "5", "-2")));
    assertEquals(
        List.of(TopicRisk.SHORTER_LOCAL_RETENTION), risks(before, tiered("true", "9", "5")));
    assertEquals(List.of(TopicRisk.END_OF_TIERING), risks(before, tiered("false", "9", "5")));
  }

  private static Map<String, String> tiered(String isOn, String totalMs, String localMs) {
    return Map.of(
        "remote.storage.enable", isOn, "retention.ms", totalMs, "local.retention.ms", localMs);
  }

  private static List<TopicRisk> risks(Map<String, String> before, Map<String, String> after) {
    return LossCheck.risks(new Values("t", before, after));
  }
}
