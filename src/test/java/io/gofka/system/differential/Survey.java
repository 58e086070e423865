package io.gofka.system.differential;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.utils.Utils;

/** What many sequences have compared, with the shortest example of each kind of difference. */
final class Survey {
  private final Map<String, String> examples = new TreeMap<>();
  private final Map<String, Integer> counts = new HashMap<>();
  private final Map<String, Map<String, Integer>> errorsByApi = new TreeMap<>();
  private final Map<Shape, Set<String>> kindsByShape = new HashMap<>();
  private final Set<String> versions = new HashSet<>();
  private final Map<Shape, Progress> progressByShape = new LinkedHashMap<>();

  private record Progress(long firstSeed, long lastSeed, int sequences, int answers) {
    Progress plus(Progress later) {
      return new Progress(
          firstSeed, later.lastSeed, sequences + later.sequences, answers + later.answers);
    }

    @Override
    public String toString() {
      return "seeds %d to %d, %d sequences, %d answers"
          .formatted(firstSeed, lastSeed, sequences, answers);
    }
  }

  void add(Shape shape, SequenceRun.Result result) {
    long seed = result.performed().seed();
    progressByShape.merge(
        shape, new Progress(seed, seed, 1, result.exchanges().size()), Progress::plus);
    for (Exchange exchange : result.exchanges()) {
      versions.add(exchange.apiAndVersion());
      var errors = errorsByApi.computeIfAbsent(exchange.api().name, api -> new TreeMap<>());
      exchange
          .answer()
          .findValuesAsText("errorCode")
          .forEach(it -> errors.merge(it, 1, Integer::sum));
    }
    if (!result.differences().stream().map(Difference::kind).allMatch(counts::containsKey)) {
      System.out.println("Trace of " + result.performed() + "\n" + result.trace());
    }
    for (Difference difference : result.differences()) {
      note(
          shape,
          difference.kind(),
          difference + "\n  -Dgofka.diff.shapes=" + shape + " " + result.performed());
    }
  }

  /** A sequence that can't be completed counts as a difference. */
  void addFailure(Shape shape, Family family, AssertionError failure) {
    note(
        shape,
        family.name() + " " + failure.getCause(),
        "-Dgofka.diff.shapes=" + shape + " " + Utils.stackTrace(failure));
  }

  private void note(Shape shape, String kind, String example) {
    kindsByShape.computeIfAbsent(shape, _ -> new HashSet<>()).add(kind);
    if (counts.merge(kind, 1, Integer::sum) == 1) {
      System.out.println("New difference: " + example);
    }
    examples.merge(kind, example, (old, next) -> next.length() < old.length() ? next : old);
  }

  String progress(Shape shape) {
    return "Compared on " + shape + ": " + progressByShape.get(shape);
  }

  Set<String> kindsOfDifferences(Shape shape) {
    return kindsByShape.getOrDefault(shape, Set.of());
  }

  /** Only brokers send the requests for share state. */
  private static Stream<ApiKeys> apisOfClients() {
    return ApiKeys.brokerApis().stream().filter(api -> !api.name.contains("ShareGroupState"));
  }

  List<String> missingApis() {
    return apisOfClients()
        .map(api -> api.name)
        .filter(name -> !errorsByApi.containsKey(name))
        .toList();
  }

  /** The released versions that no sequence has compared. */
  List<String> missingVersions() {
    return apisOfClients()
        .flatMap(
            api ->
                IntStream.rangeClosed(api.oldestVersion(), api.latestVersion(false))
                    .mapToObj(version -> api.name + " v" + version))
        .filter(version -> !versions.contains(version))
        .toList();
  }

  @Override
  public String toString() {
    var text = new StringBuilder();
    examples.forEach((kind, example) -> text.append(counts.get(kind) + " times " + example + "\n"));
    progressByShape.keySet().forEach(shape -> text.append(progress(shape) + "\n"));
    text.append("Kafka's error codes:\n");
    errorsByApi.forEach((api, errors) -> text.append("  " + api + " " + errors + "\n"));
    return text + "Not compared: " + missingVersions() + "\n";
  }
}
