package io.gofka.cli.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.cli.mirror.PromotionRisks.Risk;
import io.gofka.common.TopicPartition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PromotionRisksTest {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final TopicPartition STATE = new TopicPartition("shop-counts-changelog", 0);

  private final Map<TopicPartition, Long> ends = new HashMap<>(Map.of(ORDERS, 10L));
  private final Set<String> staying = new HashSet<>();
  private final Map<String, Map<TopicPartition, Long>> groups = new HashMap<>();
  private final Map<String, Map<TopicPartition, Long>> shareGroups = new HashMap<>();
  private final PromotionRisks risks = new PromotionRisks(ends, staying, groups, shareGroups);

  private static List<String> brief(List<Risk> found) {
    return found.stream().map(it -> it.kind() + " " + it.group() + " " + it.topics()).toList();
  }

  /** The risks that name a group. */
  private List<String> forced() {
    List<Risk> all = risks.ofForced(Set.of(), Set.of(), Optional.empty());
    return brief(all.stream().filter(it -> !it.group().isEmpty()).toList());
  }

  @Test
  void forceWarnsOfShareGroupsThatThisClusterDoesNotKnow() {
    assertEquals(
        List.of("UNCOPIED_SHARE_GROUPS  [orders]"),
        brief(risks.ofForced(Set.of(), Set.of(), Optional.empty())));
    assertEquals(List.of(), risks.ofPlanned());
  }

  @Test
  void forceNamesAShareGroupWithoutAnyStartOffsetInThePromotedTopics() {
    ends.put(new TopicPartition("empty", 0), 0L);
    shareGroups.put("elsewhere", Map.of(new TopicPartition("clicks", 0), 1L));
    shareGroups.put("new", Map.of());
    assertEquals(
        List.of("NO_START_OFFSET elsewhere [orders]", "NO_START_OFFSET new [orders]"), forced());
    assertEquals(List.of(), risks.ofPlanned());
  }

  @Test
  void forceNamesEachGroupOfThePromotedTopicsOnce() {
    ends.put(STATE, 3L);
    groups.put("shop", Map.of(ORDERS, 10L));
    groups.put("100%", Map.of(ORDERS, 1L, new TopicPartition("clicks", 0), 1L));
    groups.put("elsewhere", Map.of(new TopicPartition("clicks", 0), 1L));
    assertEquals(
        List.of("APPLICATION shop [orders, shop-counts-changelog]", "GROUP 100% [orders]"),
        forced());
    assertEquals(List.of(), risks.ofPlanned());
  }

  @Test
  void applicationWhoseStateStaysReadOnlyIsNamed() {
    staying.addAll(List.of(STATE.topic(), "other-counts-changelog"));
    groups.put("shop", Map.of(ORDERS, 10L));
    groups.put("other", Map.of(new TopicPartition("clicks", 0), 1L));
    assertEquals(
        List.of("SPLIT_APPLICATION shop [shop-counts-changelog]"), brief(risks.ofPlanned()));
  }

  @Test
  void shareGroupRepeatsOnlyBeforeTheEnd() {
    shareGroups.put("done", Map.of(ORDERS, 10L));
    shareGroups.put("busy", Map.of(ORDERS, 9L));
    assertEquals(List.of("SHARE_GROUP busy [orders]"), brief(risks.ofPlanned()));
  }

  @Test
  void partitionWithRecordsAndWithoutAStartOffsetMayBeRepeated() {
    shareGroups.put("workers", Map.of(ORDERS, 10L));
    ends.put(new TopicPartition("orders", 1), 0L);
    assertEquals(List.of(), forced());
    ends.put(new TopicPartition("orders", 1), 5L);
    assertEquals(List.of("SHARE_GROUP workers [orders]"), forced());
  }
}
