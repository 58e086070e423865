package io.gofka.system.differential;

import java.util.List;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.common.message.ShareFetchResponseData;

/**
 * Who holds the records of a share partition, according to the cluster's answers. It tells whether
 * a fetch has records to wait for.
 */
final class Deliveries {
  /** Has one type for all offsets, or one for each. */
  record Acknowledgement(long first, long last, List<Byte> types) {}

  private static final String AVAILABLE = "(available)";
  private static final String DONE = "(done)";

  private record State(String holder, int deliveryCount) {}

  private final TreeMap<Long, State> states = new TreeMap<>();
  private final int deliveryLimit;

  Deliveries(int deliveryLimit) {
    this.deliveryLimit = deliveryLimit;
  }

  int endOffset() {
    return states.size();
  }

  boolean hasAvailable() {
    return !heldBy(AVAILABLE).isEmpty();
  }

  boolean hasReleased() {
    return heldBy(AVAILABLE).stream().anyMatch(offset -> states.get(offset).deliveryCount > 0);
  }

  /** Whether an available record has used half of its deliveries. */
  boolean hasSuspects() {
    int half = Math.max(2, (deliveryLimit + 1) / 2);
    return heldBy(AVAILABLE).stream().anyMatch(offset -> states.get(offset).deliveryCount >= half);
  }

  boolean holdsLastDelivery(String member) {
    return heldBy(member).stream()
        .anyMatch(offset -> states.get(offset).deliveryCount == deliveryLimit);
  }

  List<Long> heldBy(String member) {
    return states.keySet().stream()
        .filter(offset -> states.get(offset).holder.equals(member))
        .toList();
  }

  void onProduced(int records) {
    for (int i = 0; i < records; i++) {
      states.put((long) endOffset(), new State(AVAILABLE, 0));
    }
  }

  void onStartOffset(long startOffset) {
    states.headMap(startOffset).replaceAll((offset, state) -> new State(DONE, 0));
  }

  void onAcquired(String member, ShareFetchResponseData.AcquiredRecords range) {
    states
        .subMap(range.firstOffset(), range.lastOffset() + 1)
        .replaceAll((offset, state) -> new State(member, range.deliveryCount()));
  }

  void onAcknowledged(String member, Acknowledgement batch) {
    for (long offset : heldBy(member)) {
      if (offset >= batch.first && offset <= batch.last) {
        apply(offset, batch.types.get((int) (offset - batch.first) % batch.types.size()));
      }
    }
  }

  void onSessionClosed(String member) {
    heldBy(member).forEach(offset -> apply(offset, AcknowledgeType.RELEASE.id));
  }

  private void apply(long offset, byte type) {
    int count = states.get(offset).deliveryCount;
    if (type != AcknowledgeType.RENEW.id) {
      boolean returns = type == AcknowledgeType.RELEASE.id && count < deliveryLimit;
      states.put(offset, new State(returns ? AVAILABLE : DONE, count));
    }
  }
}
