package io.gofka.bench.mixed;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Checks that a share group gets each record. A record may come again with a higher delivery count,
 * until its acknowledgement is confirmed. The check remembers each record, so its topic must be
 * small.
 */
final class DeliveryCheck {
  private final Written written;
  private final Map<Numbered, Short> deliveryCounts = new HashMap<>();
  private final Set<Numbered> confirmed = new HashSet<>();

  DeliveryCheck(Written written) {
    this.written = written;
  }

  void onRecord(ConsumerRecord<String, String> record) {
    Numbered numbered = Numbered.of(record);
    written.requireReadable(numbered);
    if (numbered.number() != record.offset()) {
      throw new AssertionError(Numbered.placeOf(record) + " has record " + numbered.number());
    }
    if (confirmed.contains(numbered)) {
      throw new AssertionError(numbered + " has come again after its confirmed acknowledgement");
    }
    short count = record.deliveryCount().orElseThrow();
    Short before = deliveryCounts.put(numbered, count);
    if (before != null && count <= before) {
      throw new AssertionError(numbered + " has delivery count " + count + " after " + before);
    }
  }

  void onConfirmed(ConsumerRecord<String, String> record) {
    confirmed.add(Numbered.of(record));
  }

  long missing() {
    return written.readable() - deliveryCounts.size();
  }
}
