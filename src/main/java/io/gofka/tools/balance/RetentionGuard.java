package io.gofka.tools.balance;

import io.gofka.tools.admin.Retention;
import io.gofka.tools.balance.ClusterLoad.Placement;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Keeps a topic off a broker whose defaults would delete records that a replica keeps now. Once
 * such a broker leads, all replicas lose these records. Pure; confined to one thread.
 */
public final class RetentionGuard {
  private record Pair(String topic, int from, int to) {}

  private final Map<Integer, Retention> defaults;
  private final Function<String, Map<String, String>> overrides;
  private final boolean differ;
  private final Map<Pair, Optional<String>> objections = new HashMap<>();

  /**
   * @param defaults by the ids of the brokers that have told them
   * @param overrides gives a topic's own settings
   */
  public RetentionGuard(
      Map<Integer, Retention> defaults, Function<String, Map<String, String>> overrides) {
    this.defaults = Map.copyOf(defaults);
    this.overrides = overrides;
    this.differ = Set.copyOf(defaults.values()).size() > 1;
  }

  /**
   * Why a move must not start although no {@link #objection} is known, with the remedy and without
   * a full stop. Empty if no broker has told its defaults, as when the user may not read them.
   */
  Optional<String> whyUnknown(List<Integer> replicas, int to) {
    boolean knowsBoth =
        defaults.containsKey(to) && replicas.stream().anyMatch(defaults::containsKey);
    return knowsBoth || defaults.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "broker %s doesn't tell its retention. Try again"
                .formatted(defaults.containsKey(to) ? replicas.get(0) : to));
  }

  /**
   * Why a broker must not get a replica, with the remedy and without a full stop. Only the brokers
   * that have told their defaults are compared.
   */
  public Optional<String> objection(String topic, List<Integer> replicas, int to) {
    if (!differ || !defaults.containsKey(to)) {
      return Optional.empty();
    }
    return replicas.stream()
        .filter(from -> defaults.containsKey(from) && !replicas.contains(to))
        .flatMap(from -> objections.computeIfAbsent(new Pair(topic, from, to), this::of).stream())
        .findFirst();
  }

  private Optional<String> of(Pair pair) {
    Map<String, String> own = overrides.apply(pair.topic());
    Retention kept = defaults.get(pair.from()).with(own);
    Retention target = defaults.get(pair.to()).with(own);
    return target
        .deletesMoreThan(kept)
        .map(
            name ->
                "broker %s would delete records of %s that broker %s keeps, because its default of %s is %s instead of %s. Give all brokers the same %s, or set %4$s for the topic"
                    .formatted(
                        pair.to(),
                        pair.topic(),
                        pair.from(),
                        name,
                        target.text(name),
                        kept.text(name),
                        Retention.brokerSetting(name)));
  }

  /** The first objection to any of the brokers, for any of the partitions that may move. */
  public Optional<String> anyObjection(Collection<Placement> partitions, Collection<Integer> to) {
    return to.stream()
        .filter(id -> differ)
        .flatMap(
            id ->
                partitions.stream()
                    .filter(it -> !it.fixed() && !it.replicas().contains(id))
                    .flatMap(it -> objection(it.partition().topic(), it.replicas(), id).stream())
                    .limit(1))
        .findFirst();
  }
}
