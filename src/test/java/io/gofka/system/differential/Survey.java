package io.gofka.system.differential;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/** What many sequences have compared, with the shortest example of each kind of difference. */
final class Survey {
  private final Map<String, String> examples = new TreeMap<>();
  private final Map<String, Integer> counts = new HashMap<>();
  private final Map<String, Map<String, Integer>> errorsByApi = new TreeMap<>();
  private final Set<String> versions = new HashSet<>();
  private int sequences;
  private int answers;

  void add(Shape shape, SequenceRun.Result result) {
    sequences++;
    for (Exchange exchange : result.exchanges()) {
      answers++;
      versions.add(exchange.apiAndVersion());
      var errors = errorsByApi.computeIfAbsent(exchange.api().name, api -> new TreeMap<>());
      exchange
          .answer()
          .findValuesAsText("errorCode")
          .forEach(it -> errors.merge(it, 1, Integer::sum));
    }
    for (Difference difference : result.differences()) {
      String example = difference + "\n  -Dgofka.diff.shapes=" + shape + " " + result.performed();
      if (counts.merge(difference.kind(), 1, Integer::sum) == 1) {
        System.out.println("New difference: " + example);
      }
      examples.merge(
          difference.kind(), example, (old, next) -> next.length() < old.length() ? next : old);
    }
  }

  Set<String> kindsOfDifferences() {
    return examples.keySet();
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
    text.append(
        "Compared %d answers in %d sequences. Kafka's error codes:\n"
            .formatted(answers, sequences));
    errorsByApi.forEach((api, errors) -> text.append("  " + api + " " + errors + "\n"));
    return text + "Not compared: " + missingVersions() + "\n";
  }
}
