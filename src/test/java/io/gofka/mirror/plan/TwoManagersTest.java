package io.gofka.mirror.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicPartition;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.support.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Two managers read both clusters at different times; their steps are late, lost or repeated. The
 * group coordinator is the real one, and its image lags.
 */
class TwoManagersTest {
  private static final Seeds SEEDS = Seeds.of(1, 100, 3);
  private static final int EVENTS = 300;
  private static final List<String> TOPICS = List.of("a", "b", "c");
  private static final List<String> GROUPS = List.of("g", "h");

  @Test
  void
      offsetsStayWithinTheLogAndFallOnlyWithTheSourcesOnlyDeletedTopicsStopAndOneManagerMakesBothEqual() {
    int commits = 0;
    for (long seed : SEEDS) {
      commits += new Run(seed).run();
    }
    if (SEEDS.isFullSample()) {
      assertTrue(commits > SEEDS.count(), "commits: " + commits);
    }
  }

  private record Sent(long version, Step step) {}

  private static final class Run {
    private final TwoClusters both = new TwoClusters();
    private final LaggingCoordinator coordinator = new LaggingCoordinator(both);
    private final Map<List<?>, Long> lastOffsets = new HashMap<>();
    private final List<Sent> sent = new ArrayList<>();
    private final Map<Integer, LocalView> reading = new HashMap<>();
    private final Random random;
    private final boolean sourceRewinds;
    private int commits;
    private long latestOffset;

    Run(long seed) {
      random = new Random(seed);
      sourceRewinds = seed % 2 == 0;
    }

    int run() {
      for (int i = 0; i < EVENTS; i++) {
        String topic = TOPICS.get(random.nextInt(TOPICS.size()));
        switch (random.nextInt(9)) {
          case 0 -> changeSource(topic);
          case 1 -> commitAtSource(topic);
          case 2 -> changeHere(topic);
          case 3, 4 -> advanceManager(random.nextInt(2));
          case 5 -> coordinator.catchUp();
          default -> deliver();
        }
        check();
      }
      settle();
      return commits;
    }

    private Optional<SourceView.Topic> there(String topic) {
      return Optional.ofNullable(both.topics.get(topic)).flatMap(Listing::value);
    }

    private void changeSource(String topic) {
      if (random.nextInt(8) == 0) {
        both.topics.remove(topic);
      } else {
        int partitions = there(topic).map(SourceView.Topic::partitions).orElse(1);
        both.atSource(topic, partitions + random.nextInt(2), "retention.ms=" + random.nextInt(3));
      }
    }

    private void commitAtSource(String topic) {
      latestOffset = sourceRewinds ? random.nextInt(200) : latestOffset + random.nextInt(3);
      both.sourceGroups.put(
          GROUPS.get(random.nextInt(GROUPS.size())),
          TwoClusters.group(random.nextInt(2), topic, latestOffset, ""));
    }

    private void changeHere(String topic) {
      if (random.nextInt(20) == 0) {
        both.select(".*", "", ".*", false);
      } else if (both.image.topic(topic).isPresent()) {
        if (random.nextInt(6) == 0) {
          both.deleteHere(topic);
        } else {
          both.copied(topic, 0, highWatermark(topic) + random.nextInt(30));
        }
      }
    }

    private long highWatermark(String topic) {
      LocalView.Progress progress = both.progress.get(both.partition(topic, 0));
      return progress == null ? 0 : progress.highWatermark();
    }

    /** It reads this cluster in one event, and the source in a later one. */
    private void advanceManager(int manager) {
      LocalView local = reading.remove(manager);
      if (local == null) {
        reading.put(manager, both.local());
        return;
      }
      Listing<SourceView> source = random.nextInt(8) == 0 ? Listing.failed("away") : both.source();
      var mirror = local.image().mirrors().mirror(TwoClusters.MIRROR).orElseThrow();
      MirrorPlan plan = MirrorPlan.of(mirror, source, local, both.timestampMs);
      plan.steps().forEach(step -> sent.add(new Sent(plan.version(), step)));
    }

    private void deliver() {
      if (!sent.isEmpty()) {
        int index = random.nextInt(sent.size());
        Sent next = random.nextInt(4) == 0 ? sent.get(index) : sent.remove(index);
        if (random.nextInt(8) > 0) {
          commits += next.step instanceof Step.CommitOffsets ? 1 : 0;
          carryOut(next.version, next.step);
        }
      }
    }

    private void carryOut(long version, Step step) {
      if (step instanceof Step.CommitOffsets commit) {
        coordinator.commit(commit);
      } else {
        both.carryOut(version, step);
      }
    }

    private void checkNoneFalls(String name, GroupView group) {
      group
          .offsets()
          .forEach(
              (at, it) -> {
                Long before = lastOffsets.put(List.of(name, both.id(at.topic())), it.offset());
                assertTrue(before == null || before <= it.offset(), "offset fell from " + before);
              });
    }

    private void round() {
      coordinator.catchUp();
      MirrorPlan plan = both.plan();
      plan.steps().forEach(step -> carryOut(plan.version(), step));
    }

    private void check() {
      if (!sourceRewinds) {
        both.localGroups.forEach(this::checkNoneFalls);
      }
      for (GroupView group : both.localGroups.values()) {
        group
            .offsets()
            .forEach(
                (at, it) ->
                    assertTrue(it.offset() <= highWatermark(at.topic()), "offset beyond the end"));
      }
      for (TopicImage topic : both.image.topicsByName().values()) {
        MirroredTopicImage state = both.state(topic.name());
        var same = there(topic.name()).filter(it -> it.id().equals(state.sourceTopicId()));
        assertTrue(same.isEmpty() || both.isCopying(topic.id()), "stopped without cause");
        same.ifPresent(it -> assertTrue(topic.partitions().size() <= it.partitions()));
      }
    }

    private void settle() {
      round();
      for (TopicImage topic : both.image.topicsByName().values()) {
        if (!both.isCopying(topic.id())) {
          both.deleteHere(topic.name());
        }
      }
      round();
      both.topics.keySet().forEach(topic -> both.copied(topic, 0, highWatermark(topic) + 200));
      round();
      assertEquals(List.of(), both.plan().steps());
      assertEquals(both.topics.keySet(), both.image.topicsByName().keySet());
      for (String name : both.topics.keySet()) {
        SourceView.Topic topic = there(name).orElseThrow();
        assertEquals(topic.id(), both.state(name).sourceTopicId());
        assertEquals(topic.partitions(), both.image.topic(name).orElseThrow().partitions().size());
        assertEquals(
            topic.settings().value().orElseThrow().effective().get("retention.ms"),
            both.overrides(name).get("retention.ms"));
      }
      both.sourceGroups.forEach(
          (name, group) -> group.offsets().forEach((at, it) -> checkCopied(name, group, at)));
    }

    private void checkCopied(String name, GroupView group, TopicPartition at) {
      if (both.topics.containsKey(at.topic())) {
        long here = both.localGroups.get(name).offsets().get(at).offset();
        long there = group.offsets().get(at).offset();
        assertTrue(group.members() > 0 ? here == there : here >= there, here + " for " + there);
      }
    }
  }
}
