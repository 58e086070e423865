package io.gofka.streams.topology;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An application without its functions and codecs, as it is shown and stored.
 *
 * @param vertices by subtopology, and in each after their inputs
 */
public record Graph(
    String application, List<Vertex> vertices, List<Name> names, List<String> globalTables) {
  /**
   * A {@link Node}. The names of topics are empty where there is none.
   *
   * @param inputs their ids
   */
  public record Vertex(
      int id,
      int subtopology,
      String label,
      List<Integer> inputs,
      String reads,
      String writes,
      String changelog) {}

  /**
   * State or a repartitioning.
   *
   * @param windows and all else that must stay as long as its state does: the kind and distance of
   *     a join, and whose partitioner places its keys. May be empty.
   * @param follows the names of the tables of which it must have seen every change
   * @param codecs of the key, then of the values, as {@link KnownCodecs} names them; release 0.2.0
   *     has stored none
   */
  public record Name(
      String name, NameKind kind, String windows, List<String> follows, List<String> codecs) {
    public Name(String name, NameKind kind, String windows, List<String> follows) {
      this(name, kind, windows, follows, List.of());
    }

    Name withCodecs(List<String> names) {
      return new Name(name, kind, windows, follows, names);
    }

    String describe() {
      return kind.text() + (windows.isEmpty() ? "" : " (" + windows + ")");
    }
  }

  /**
   * One line of the text.
   *
   * @param vertices those that it names, in its order
   */
  public record Line(String text, List<Vertex> vertices) {}

  /** Each input with what follows it, indented. What has two inputs stands below the last. */
  public List<Line> lines() {
    Map<Integer, List<Vertex>> next = new HashMap<>();
    vertices.forEach(
        vertex ->
            new LinkedHashSet<>(vertex.inputs())
                .forEach(
                    input -> next.computeIfAbsent(input, any -> new ArrayList<>()).add(vertex)));
    List<Line> lines = new ArrayList<>();
    Map<Integer, Integer> visits = new HashMap<>();
    vertices.stream()
        .filter(vertex -> vertex.inputs().isEmpty())
        .forEach(source -> addLines(source, 0, next, visits, lines));
    return lines;
  }

  private static void addLines(
      Vertex first,
      int depth,
      Map<Integer, List<Vertex>> next,
      Map<Integer, Integer> visits,
      List<Line> lines) {
    String indent = "  ".repeat(depth);
    if (visits.merge(first.id(), 1, Integer::sum) < Set.copyOf(first.inputs()).size()) {
      lines.add(new Line(indent + first.label() + " (below)", List.of()));
      return;
    }
    List<Vertex> chain = new ArrayList<>(List.of(first));
    List<Vertex> following = next.getOrDefault(first.id(), List.of());
    while (isPlain(first) && following.size() == 1 && isPlain(following.get(0))) {
      chain.add(following.get(0));
      following = next.getOrDefault(following.get(0).id(), List.of());
    }
    lines.add(
        new Line(
            indent + chain.stream().map(Vertex::label).collect(Collectors.joining(", ")), chain));
    following.forEach(vertex -> addLines(vertex, depth + 1, next, visits, lines));
  }

  /** Several of these share a line. */
  private static boolean isPlain(Vertex vertex) {
    return vertex.inputs().size() == 1 && vertex.changelog().isEmpty();
  }

  /**
   * Whether the records of a topic lead to an output or a state that the other version has, too.
   */
  public boolean leadsToResultsOf(Graph other, String topic) {
    if (vertices.isEmpty()) {
      // A very large version is read without its vertices, so its topics may lead anywhere.
      return internalTopics().contains(topic);
    }
    Set<String> topics = reachedFrom(topic);
    return other.vertices.stream().flatMap(Graph::resultsOf).anyMatch(topics::contains);
  }

  /** A topic, and the topics and changelogs that its records reach. */
  private Set<String> reachedFrom(String topic) {
    Set<String> topics = new HashSet<>(Set.of(topic));
    Set<Integer> reached = new HashSet<>();
    for (Vertex vertex : vertices.stream().sorted(Comparator.comparingInt(Vertex::id)).toList()) {
      if (topics.contains(vertex.reads()) || vertex.inputs().stream().anyMatch(reached::contains)) {
        reached.add(vertex.id());
        resultsOf(vertex).forEach(topics::add);
      }
    }
    return topics;
  }

  /** The topics of {@code send} are unknown, and count as one topic. */
  private static Stream<String> resultsOf(Vertex vertex) {
    return Stream.of(vertex.label().equals("send") ? "*" : vertex.writes(), vertex.changelog())
        .filter(topic -> !topic.isEmpty());
  }

  public List<String> internalTopics() {
    return Stream.concat(
            names.stream().flatMap(name -> InternalTopics.of(application, name).stream()),
            waitingStates().map(state -> InternalTopics.changelog(application, state)))
        .toList();
  }

  private Stream<String> waitingStates() {
    return vertices.stream()
        .filter(vertex -> !vertex.reads().isEmpty() && !vertex.changelog().isEmpty())
        .map(vertex -> vertex.label() + InternalTopics.WAITING);
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(application).append("\n\n");
    lines().forEach(line -> text.append(line.text()).append('\n'));
    globalTables.forEach(table -> text.append(table).append(" (global)\n"));
    if (!names.isEmpty()) {
      text.append("\nInternal topics:\n");
      internalTopics().forEach(topic -> text.append("  ").append(topic).append('\n'));
    }
    return text.toString();
  }
}
