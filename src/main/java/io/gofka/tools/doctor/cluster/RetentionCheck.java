package io.gofka.tools.doctor.cluster;

import io.gofka.common.ShellCommand;
import io.gofka.common.Words;
import io.gofka.tools.admin.Retention;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.balance.Destinations;
import io.gofka.tools.doctor.Cause;
import io.gofka.tools.doctor.Check;
import io.gofka.tools.doctor.Finding;
import io.gofka.tools.doctor.cluster.ClusterFacts.BrokerDefaults;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Compares the defaults by which the brokers delete records. */
final class RetentionCheck {
  private RetentionCheck() {}

  static Uni<Known<BrokerDefaults>> ask(Tools tools, int brokerId) {
    return tools
        .settings()
        .ofBroker(brokerId, Retention.BROKER_SETTINGS)
        .map(settings -> Destinations.defaults(Map.of(brokerId, settings)).get(brokerId))
        .map(retention -> Known.all(List.of(new BrokerDefaults(brokerId, retention))));
  }

  static List<Finding> of(ClusterFacts facts) {
    Verdict verdict = new Verdict(Check.RETENTION);
    SortedMap<String, SortedMap<String, SortedSet<Integer>>> brokersByValue = new TreeMap<>();
    for (BrokerDefaults broker : verdict.use(facts.defaults())) {
      for (String name : broker.retention().values().keySet()) {
        brokersByValue
            .computeIfAbsent(name, first -> new TreeMap<>())
            .computeIfAbsent(broker.retention().text(name), first -> new TreeSet<>())
            .add(broker.brokerId());
      }
    }
    brokersByValue.forEach(
        (name, values) -> {
          if (values.size() > 1) {
            verdict.warn(
                Cause.DEFAULTS_DIFFER,
                "The default of %s is %s. A topic without that setting loses its records by the value that deletes most."
                    .formatted(
                        name,
                        values.entrySet().stream()
                            .map(it -> it.getKey() + " on " + Words.named("broker", it.getValue()))
                            .collect(Collectors.joining(", and "))),
                "Give %s the same value in all files, or run %s."
                    .formatted(
                        Retention.brokerSetting(name),
                        ShellCommand.of(
                                "gofka configs set broker all %s=VALUE",
                                Retention.brokerSetting(name))
                            .inQuotes()));
          }
        });
    return verdict.orPassed(
        "The running brokers have the same defaults for retention and compaction.");
  }
}
