package io.gofka.dashboard.area.figures;

import io.gofka.dashboard.report.ReportedRaft.Replica;
import io.gofka.protocol.NodeNames;
import io.gofka.protocol.message.DescribeQuorumResponse;
import io.gofka.protocol.message.DescribeQuorumResponse.PartitionData;
import io.gofka.protocol.message.DescribeQuorumResponse.ReplicaState;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The nodes that follow the metadata without a vote, as the active controller describes them. */
final class ObserverFigures {
  private ObserverFigures() {}

  /**
   * @param timestampMs wall clock
   */
  static Map<String, Replica> of(DescribeQuorumResponse quorum, long timestampMs) {
    Map<Integer, String> names = NodeNames.in(quorum.unknownTaggedFields());
    PartitionData log = quorum.topics().get(0).partitions().get(0);
    long end =
        log.currentVoters().stream()
            .mapToLong(ReplicaState::logEndOffset)
            .max()
            .orElse(Long.MAX_VALUE);
    Map<String, Replica> observers = new LinkedHashMap<>();
    for (ReplicaState observer : log.observers()) {
      observers.put(
          names.getOrDefault(observer.replicaId(), Integer.toString(observer.replicaId())),
          new Replica(
              Optional.of(observer.logEndOffset()).filter(offset -> offset >= 0),
              agoMs(observer.lastFetchTimestamp(), timestampMs),
              observer.logEndOffset() >= end
                  ? Optional.of(0L)
                  : agoMs(observer.lastCaughtUpTimestamp(), timestampMs)));
    }
    return observers;
  }

  private static Optional<Long> agoMs(long thenMs, long timestampMs) {
    return thenMs < 0 ? Optional.empty() : Optional.of(Math.max(0, timestampMs - thenMs));
  }
}
