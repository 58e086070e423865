package io.gofka.system.differential;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Requests that work on the same state, with the deviations that their answers may show. */
record Family(String name, Function<Session, Requests> requests, List<Deviation> deviations) {
  static final List<Family> ALL =
      List.of(
          new Family("offsets", GroupRequests::withoutMembers, List.of()),
          new Family("classic-groups", GroupRequests::classic, List.of()),
          new Family("consumer-groups", GroupRequests::consumer, List.of()),
          new Family("mixed-groups", GroupRequests::mixed, GroupDeviations.ALL),
          new Family("transactions", TransactionRequests::new, TransactionRequests.DEVIATIONS),
          new Family("acls", AclRequests::new, AclRequests.DEVIATIONS),
          new Family("users", UserRequests::new, UserRequests.DEVIATIONS),
          new Family("tokens", TokenRequests::new, TokenRequests.DEVIATIONS),
          new Family("quotas", QuotaRequests::new, QuotaRequests.DEVIATIONS),
          new Family("telemetry", TelemetryRequests::new, TelemetryRequests.DEVIATIONS),
          new Family("cluster", ClusterRequests::new, ClusterRequests.DEVIATIONS),
          new Family("replicas", ReplicaRequests::new, ReplicaRequests.DEVIATIONS),
          new Family("topics", TopicRequests::new, TopicRequests.DEVIATIONS),
          new Family("share-groups", ShareGroupRequests::new, ShareGroupRequests.DEVIATIONS),
          new Family("share-fetch", ShareFetchRequests::new, ShareFetchRequests.DEVIATIONS),
          new Family("streams-groups", StreamsGroupRequests::new, StreamsGroupRequests.DEVIATIONS),
          new Family("configs", ConfigRequests::new, ConfigRequests.DEVIATIONS),
          new Family("records", RecordRequests::new, RecordRequests.DEVIATIONS));

  static Family named(String name) {
    return ALL.stream()
        .filter(family -> family.name.equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "Unknown family "
                        + name
                        + ". Known are "
                        + ALL.stream().map(Family::name).toList()));
  }

  /** A deviation applies in all families, because they share APIs. */
  static Optional<Deviation> deviationFor(Difference difference) {
    return ALL.stream()
        .flatMap(family -> family.deviations.stream())
        .filter(deviation -> deviation.covers().test(difference))
        .findFirst();
  }
}
