package io.gofka.cluster.rpc.replica;

import io.gofka.log.replica.FollowerMessage;
import io.gofka.log.replica.FollowerMessage.Acked;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Messages that wait to be sent to a leader. For each partition it keeps only the latest start or
 * end of a session and the latest acknowledged offset, so its size is bounded by the number of
 * partitions.
 */
final class FollowerQueue {
  private record Key(UUID topicId, int partition) {}

  /** Either may be null, not both. */
  private record Waiting(FollowerMessage turn, Acked acked) {}

  private final Map<Key, Waiting> waiting = new LinkedHashMap<>();

  void add(FollowerMessage message) {
    Key key = new Key(message.topicId(), message.partition());
    if (message instanceof Acked acked) {
      Waiting before = waiting.get(key);
      waiting.put(key, new Waiting(before == null ? null : before.turn(), acked));
    } else {
      waiting.put(key, new Waiting(message, null)); // Replaces all earlier messages.
    }
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** Removes and returns all messages, partitions in the order in which they were added. */
  List<FollowerMessage> take() {
    List<FollowerMessage> taken = new ArrayList<>(waiting.size());
    for (Waiting one : waiting.values()) {
      if (one.turn() != null) {
        taken.add(one.turn());
      }
      if (one.acked() != null) {
        taken.add(one.acked());
      }
    }
    waiting.clear();
    return taken;
  }

  void clear() {
    waiting.clear();
  }
}
