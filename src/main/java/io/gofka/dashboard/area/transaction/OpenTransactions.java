package io.gofka.dashboard.area.transaction;

import io.gofka.client.OpenTransaction.State;
import io.gofka.coordinator.transaction.TransactionState;
import io.gofka.dashboard.area.node.NodeName;
import io.gofka.dashboard.area.transaction.ShownTransaction.Coordinated;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.dashboard.cluster.NodeState;
import io.gofka.dashboard.report.ReportedTransactions;
import io.gofka.dashboard.report.ReportedTransactions.Coordinator;
import io.gofka.dashboard.report.ReportedTransactions.Ended;
import io.gofka.dashboard.report.ReportedTransactions.Open;
import io.gofka.dashboard.report.ReportedTransactions.Part;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The open transactions of the whole cluster, from the reports of its brokers.
 *
 * <p>Those in mirrored topics are the source's, which ends them; they are left out.
 *
 * <p>Reports are read at different moments, so a partition may still report a transaction that its
 * coordinator has finished. It is shown as orphaned only when that has lasted {@link #CONFIRM_MS}.
 */
final class OpenTransactions {
  /** More than two reports of each node. */
  static final long CONFIRM_MS = 2_500;

  /** After a longer time without a look, what was seen before says nothing. */
  private static final long MAX_GAP_MS = 5_000;

  /**
   * @param open hanging ones first, then the oldest
   * @param count of open ones, with those that were left out of the reports
   * @param ended as reported, the latest first
   * @param silent names of brokers whose transactions are missing
   * @param unconfirmed whether something is left out that may turn out to be orphaned
   */
  record Picture(
      List<ShownTransaction> open,
      int count,
      List<Ended> ended,
      List<String> silent,
      boolean unconfirmed) {}

  private final Cluster cluster;
  private Map<String, Long> unownedSinceMs = Map.of();
  private long lookedMs;

  OpenTransactions(Cluster cluster) {
    this.cluster = cluster;
  }

  Picture look() {
    long nowMs = cluster.nowMs();
    Map<Integer, Coordinator> coordinators = new TreeMap<>();
    Map<String, Part> parts = new HashMap<>();
    List<String> silent = new ArrayList<>();
    for (NodeState node : cluster.nodes().values()) {
      Optional<ReportedTransactions> reported =
          node.find(ReportedTransactions.SECTION).filter(last -> node.lost().isEmpty());
      reported.map(ReportedTransactions::partitions).ifPresent(parts::putAll);
      Optional<Coordinator> coordinator = reported.flatMap(ReportedTransactions::coordinator);
      if (coordinator.isPresent()) {
        coordinators.put(node.id(), coordinator.get());
      } else if (cluster.image().broker(node.id()).filter(it -> it.isActive()).isPresent()) {
        silent.add(NodeName.of(node));
      }
    }
    Map<Long, List<Part>> unowned =
        parts.values().stream()
            .filter(part -> cluster.image().mirrored(part.topic()).isEmpty())
            .sorted(Comparator.comparingLong(Part::beganMs).thenComparing(Part::topicPartition))
            .collect(Collectors.groupingBy(Part::producerId));
    Map<String, ShownTransaction> open = new HashMap<>();
    int leftOut = 0;
    long cutAtMs = Long.MAX_VALUE;
    for (Coordinator coordinator : coordinators.values()) {
      // While it moves, two coordinators may report it.
      coordinator
          .open()
          .forEach(
              (id, reported) -> open.computeIfAbsent(id, first -> claim(id, reported, unowned)));
      leftOut += coordinator.count() - coordinator.open().size();
      cutAtMs = Math.min(cutAtMs, coordinator.cutAt().orElse(Long.MAX_VALUE));
    }
    boolean complete =
        coordinators.keySet().containsAll(coordinatorIds(cluster.image()))
            && cluster.gap(Gap.Part.TRANSACTIONS).isEmpty();
    List<ShownTransaction> all = new ArrayList<>(open.values());
    all.addAll(confirmed(unowned, cutAtMs, complete ? State.ORPHANED : State.UNKNOWN, nowMs));
    all.sort(
        Comparator.comparing((ShownTransaction each) -> !each.isHanging(nowMs))
            .thenComparingLong(ShownTransaction::beganMs)
            .thenComparing(ShownTransaction::key));
    boolean unconfirmed = unownedSinceMs.values().stream().anyMatch(at -> nowMs - at < CONFIRM_MS);
    return new Picture(all, all.size() + leftOut, ended(coordinators), silent, unconfirmed);
  }

  /** With a negative id when a partition of the state topic has no leader. */
  private static Set<Integer> coordinatorIds(ClusterImage image) {
    return image.topic(TopicImage.TRANSACTION_STATE).stream()
        .flatMap(topic -> topic.partitions().stream())
        .map(PartitionImage::leader)
        .collect(Collectors.toSet());
  }

  /** Takes the parts that belong to this transaction out of {@code unowned}. */
  private ShownTransaction claim(String id, Open reported, Map<Long, List<Part>> unowned) {
    long producerId = reported.producerId();
    State state = state(reported.state());
    List<String> named = reported.partitions();
    int count = reported.numPartitions();
    boolean namesAll = state == State.ONGOING && named.size() == count;
    Map<Boolean, List<Part>> owned =
        unowned.getOrDefault(producerId, List.of()).stream()
            .collect(
                Collectors.partitioningBy(
                    part -> !namesAll || named.contains(part.topicPartition().toString())));
    unowned.put(producerId, owned.get(false));
    long beganMs = reported.beganMs();
    return new ShownTransaction(
        Optional.of(new Coordinated(id, reported.timeoutMs(), reported.client(), count)),
        producerId,
        reported.epoch(),
        state,
        beganMs < 0 ? cluster.nowMs() : beganMs,
        owned.get(true));
  }

  private static State state(String name) {
    return switch (TransactionState.named(name).orElse(TransactionState.PREPARE_ABORT)) {
      case ONGOING -> State.ONGOING;
      case PREPARE_COMMIT -> State.COMMITTING;
      default -> State.ABORTING;
    };
  }

  /**
   * @param cutAtMs a transaction that began later may be known to a coordinator that has left it
   *     out
   */
  private List<ShownTransaction> confirmed(
      Map<Long, List<Part>> unowned, long cutAtMs, State state, long nowMs) {
    Map<String, Long> before = nowMs - lookedMs > MAX_GAP_MS ? Map.of() : unownedSinceMs;
    Map<String, Long> since = new HashMap<>();
    List<ShownTransaction> found = new ArrayList<>();
    unowned.forEach(
        (producerId, parts) -> {
          List<Part> lasting = new ArrayList<>();
          for (Part part : parts) {
            if (part.beganMs() < cutAtMs - CONFIRM_MS) {
              long sinceMs = before.getOrDefault(part.key(), nowMs);
              since.put(part.key(), sinceMs);
              if (nowMs - sinceMs >= CONFIRM_MS) {
                lasting.add(part);
              }
            }
          }
          if (!lasting.isEmpty()) {
            Part first = lasting.get(0);
            found.add(
                new ShownTransaction(
                    Optional.empty(), producerId, first.epoch(), state, first.beganMs(), lasting));
          }
        });
    unownedSinceMs = since;
    lookedMs = nowMs;
    return found;
  }

  private static List<Ended> ended(Map<Integer, Coordinator> coordinators) {
    return coordinators.values().stream()
        .flatMap(each -> each.ended().stream())
        .sorted(Comparator.comparingLong(Ended::at).reversed())
        .limit(TransactionReport.MOST_ENDED)
        .toList();
  }
}
