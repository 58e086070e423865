package io.gofka.streams.status;

import io.gofka.streams.topology.Graph;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * What the topic {@code APP.streams} has.
 *
 * @param identity stays the same until a reset
 * @param versions the one that was written last comes last
 * @param reports the last of each instance, also of those that have died
 * @param unreadVersions why versions are missing above: a key and a reason each
 * @param unreadReports the same for reports
 */
public record Application(
    String name,
    Optional<UUID> identity,
    List<AppVersion> versions,
    List<InstanceReport> reports,
    Optional<LastStop> lastStop,
    List<String> unreadVersions,
    List<String> unreadReports) {
  /** A report this old is of an instance that has died. It isn't shown, and is deleted. */
  public static final long EXPIRES_AFTER_MS = 600_000;

  /** False for a topic that has only the name of an application's. */
  public boolean exists() {
    return identity.isPresent() || !versions.isEmpty();
  }

  /** Of all versions, each once. */
  public List<Graph.Name> names() {
    return versions.stream()
        .flatMap(version -> version.graph().names().stream())
        .distinct()
        .toList();
  }

  /** The instances for which one that runs writes {@link StatusRecords#gone}. */
  public List<String> expired(long timestampMs) {
    return reports.stream()
        .filter(report -> timestampMs - report.timestampMs() > EXPIRES_AFTER_MS)
        .map(InstanceReport::id)
        .toList();
  }

  /** The reports of instances whose version reads a topic. */
  public List<InstanceReport> readersOf(String internalTopic) {
    return reports.stream()
        .filter(
            report ->
                graphOf(report).anyMatch(graph -> graph.internalTopics().contains(internalTopic)))
        .toList();
  }

  /** The reports of instances whose tasks have written records to a topic. */
  public List<InstanceReport> writersOf(String topic) {
    return reports.stream()
        .filter(
            report ->
                graphOf(report)
                    .flatMap(graph -> graph.vertices().stream())
                    .anyMatch(
                        vertex ->
                            vertex.writes().equals(topic) && report.hasRecordsAt(vertex.id())))
        .toList();
  }

  private Stream<Graph> graphOf(InstanceReport report) {
    return versions.stream()
        .filter(version -> version.hash().equals(report.version()))
        .map(AppVersion::graph);
  }
}
