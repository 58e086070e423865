package io.gofka.coordinator.group.streams.topology;

import static io.gofka.coordinator.group.streams.topology.Topologies.subtopology;
import static io.gofka.coordinator.group.streams.topology.Topologies.topology;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.coordinator.group.streams.topology.Status.Code;
import io.gofka.coordinator.group.streams.topology.Topology.InternalTopic;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TopologyResolverTest {
  private static final Topology WORD_COUNT =
      topology(
          subtopology("0", "lines", "notes").writes("words"),
          subtopology("1").reads("words").logsTo("counts"));

  private static ResolvedTopology resolve(Topology topology, Map<String, Integer> topics) {
    TopologyRules.check(topology);
    return TopologyResolver.resolve(topology, name -> topics.getOrDefault(name, 0));
  }

  private static void assertProblem(Code code, String detail, ResolvedTopology resolved) {
    Status problem = resolved.problem().orElseThrow();
    assertEquals(code, problem.code());
    assertTrue(problem.detail().contains(detail), problem.detail());
    assertEquals(Map.of(), resolved.numTasks());
  }

  @Test
  void nothingIsCreatedWhileASourceTopicIsMissing() {
    ResolvedTopology resolved = resolve(WORD_COUNT, Map.of("lines", 2));
    assertProblem(Code.MISSING_SOURCE_TOPICS, "notes", resolved);
    assertEquals(List.of(), resolved.missingTopics());
  }

  @Test
  void statusNamesOnlyTheFirstMissingTopics() {
    assertProblem(
        Code.MISSING_SOURCE_TOPICS,
        "a, b, c and 2 more",
        resolve(topology(subtopology("0", "e", "d", "c", "b", "a")), Map.of()));
  }

  @Test
  void internalTopicsGetThePartitionsOfTheLargestInput() {
    ResolvedTopology resolved = resolve(WORD_COUNT, Map.of("lines", 2, "notes", 5));
    assertProblem(Code.MISSING_INTERNAL_TOPICS, "counts, words", resolved);
    assertEquals(
        List.of(
            new InternalTopic("counts", 5, (short) 3, Map.of("cleanup.policy", "compact")),
            new InternalTopic("words", 5, (short) 0, Map.of())),
        resolved.missingTopics());
  }

  @Test
  void tasksExistOnceAllTopicsDo() {
    ResolvedTopology resolved =
        resolve(WORD_COUNT, Map.of("lines", 2, "notes", 5, "words", 5, "counts", 5));
    assertTrue(resolved.isReady());
    assertEquals(Map.of("0", 5, "1", 5), resolved.numTasks());
  }

  @Test
  void internalTopicWithAnotherNumberOfPartitionsIsReported() {
    assertProblem(
        Code.INCORRECTLY_PARTITIONED_TOPICS,
        "counts has 2 partitions, but the topology needs 5",
        resolve(WORD_COUNT, Map.of("lines", 2, "notes", 5, "counts", 2)));
  }

  @Test
  void fixedNumberOfPartitionsIsPassedOnAgainstTheOrderOfIds() {
    Topology chain =
        topology(
            subtopology("0").reads("c"),
            subtopology("1").reads("b").writes("c"),
            subtopology("2").reads("a", 7).writes("b"),
            subtopology("3", "in").writes("a"));
    assertEquals(
        Map.of("in", 2, "a", 7, "b", 7, "c", 7), resolve(chain, Map.of("in", 2)).partitions());
  }

  @Test
  void joinedSourceTopicsMustHaveTheSameNumberOfPartitions() {
    assertProblem(
        Code.INCORRECTLY_PARTITIONED_TOPICS,
        "left has 2, right has 3",
        resolve(
            topology(subtopology("0", "left", "right").joined()), Map.of("left", 2, "right", 3)));
  }

  @Test
  void fixedRepartitionTopicMustFitTheSourceTopicThatItIsJoinedWith() {
    Topology join =
        topology(
            subtopology("0", "in").writes("r"), subtopology("1", "table").reads("r", 4).joined());
    assertProblem(
        Code.INCORRECTLY_PARTITIONED_TOPICS,
        "table has 3, r has 4",
        resolve(join, Map.of("in", 4, "table", 3)));
  }

  @Test
  void joinedRepartitionTopicsTakeTheLargestNumberUnlessOneIsFixed() {
    Topologies left = subtopology("0", "left").writes("l");
    Topologies right = subtopology("1", "right").writes("r");
    Map<String, Integer> topics = Map.of("left", 2, "right", 6);
    Topology derived = topology(left, right, subtopology("2").reads("l").reads("r").joined());
    Topology fixed = topology(left, right, subtopology("2").reads("l", 3).reads("r").joined());
    assertEquals(6, resolve(derived, topics).partitions().get("l"));
    assertEquals(3, resolve(fixed, topics).partitions().get("r"));
  }

  @Test
  void cycleOfAForeignKeyJoinIsResolved() {
    Topology join =
        topology(
            subtopology("0", "orders").reads("responses").joined().writes("subscriptions"),
            subtopology("1", "customers")
                .reads("subscriptions")
                .joined()
                .writes("responses")
                .logsTo("store"));
    assertEquals(
        Map.of("orders", 8, "responses", 8, "customers", 3, "subscriptions", 3, "store", 3),
        resolve(join, Map.of("orders", 8, "customers", 3)).partitions());
  }

  @Test
  void sourceTopicThatIsAChangelogIsNoInternalTopic() {
    Topology optimized = topology(subtopology("0", "table", "larger").logsTo("table"));
    assertEquals(Map.of("0", 4), resolve(optimized, Map.of("table", 2, "larger", 4)).numTasks());
  }

  @Test
  void tooManyTasksAreReportedBeforeATopicIsCreated() {
    ResolvedTopology resolved = resolve(WORD_COUNT, Map.of("lines", 50_001, "notes", 1));
    assertProblem(Code.INCORRECTLY_PARTITIONED_TOPICS, "100002 tasks", resolved);
    assertEquals(List.of(), resolved.missingTopics());
  }
}
