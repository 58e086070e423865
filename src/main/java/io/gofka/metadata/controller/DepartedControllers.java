package io.gofka.metadata.controller;

import io.gofka.metadata.decision.Features;
import io.gofka.metadata.image.BrokerFacts;
import io.gofka.metadata.image.ControllerImage;
import io.gofka.metadata.image.VersionRange;
import io.gofka.metadata.raft.QuorumState;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.message.MetadataRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Clears the features of controllers that have left the cluster with another release. A
 * controller's registration stays until somebody unregisters it, and its features would hold back
 * new feature levels and the default of min.insync.replicas. A controller that starts again
 * registers its features again.
 *
 * <p>Confined to one thread, without I/O or clock; {@code nowMs} is monotonic.
 */
final class DepartedControllers {
  /** For this long, a controller must have neither had a vote nor followed the log. */
  static final long ABSENCE_MS = 60_000;

  private static final long CHECK_INTERVAL_MS = 1_000;

  /** The features of a controller that holds nothing back. */
  private static final Map<String, VersionRange> USUAL =
      BrokerFacts.withMinIsr(Features.supported(), BrokerConfig.DEFAULTS);

  private final Map<ControllerImage, Long> absentSinceMs = new HashMap<>();
  private long checkAtMs = Long.MIN_VALUE;

  /** This node has become the active controller. */
  void onActive() {
    absentSinceMs.clear();
  }

  /** The records for the active controller to propose. */
  List<MetadataRecord> onTick(
      Collection<ControllerImage> registered, Supplier<QuorumState> quorum, long nowMs) {
    if (nowMs < checkAtMs) {
      return List.of();
    }
    checkAtMs = nowMs + CHECK_INTERVAL_MS;
    List<ControllerImage> absent =
        registered.stream()
            .filter(it -> !it.features().isEmpty() && !it.features().equals(USUAL))
            .filter(it -> !takesPart(it.nodeId(), quorum.get()))
            .toList();
    absentSinceMs.keySet().retainAll(absent);
    List<MetadataRecord> records = new ArrayList<>();
    for (ControllerImage controller : absent) {
      if (nowMs - absentSinceMs.computeIfAbsent(controller, first -> nowMs) >= ABSENCE_MS) {
        records.add(ToRecord.controller(controller).features(List.of()));
      }
    }
    return records;
  }

  private static boolean takesPart(String nodeId, QuorumState quorum) {
    return quorum.voters().voters().containsKey(nodeId)
        || quorum.replicas().stream().anyMatch(replica -> replica.key().nodeId().equals(nodeId));
  }
}
