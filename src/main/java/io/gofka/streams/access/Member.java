package io.gofka.streams.access;

import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An instance in its group. A partition moves in two rounds (KIP-429): the assignor leaves it out
 * until its owner has joined without it.
 */
public interface Member {
  /**
   * What a member has told when it joined.
   *
   * @param generation in which it got what it owns; of two claims, the later one counts
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Joined(
      String memberId,
      Set<String> topics,
      Set<TopicPartition> owned,
      int generation,
      byte[] userData) {}

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Assigned(Set<TopicPartition> partitions, byte[] userData) {}

  /** Called on the loop. */
  interface Listener {
    /** Before each join. */
    byte[] userData();

    /**
     * On the member that leads the group.
     *
     * @param partitions of the topics of all members, as far as they exist
     * @return for each member, by its id
     */
    Map<String, Assigned> assign(List<Joined> members, Map<String, Integer> partitions);

    /** After each round, also when nothing has changed: all that this member owns from now on. */
    void onAssigned(Assigned assigned);

    /**
     * These partitions are to move. Their offsets can be committed until the future completes; then
     * the member joins again.
     */
    Future<Void> onRevoked(Set<TopicPartition> partitions);

    /** Others may have these partitions already. Nothing of them can be committed any more. */
    void onLost(Set<TopicPartition> partitions);

    /** The group refuses this member for good. */
    void onFailure(Throwable cause);
  }

  /** From any thread. */
  default boolean isRebalancing() {
    return false;
  }

  /**
   * Whether its session can't have ended: the coordinator has accepted a heartbeat that was sent
   * within the session timeout. Otherwise other members may have its partitions already.
   */
  boolean isConfirmed();

  /** Begins another round, or one more after that which is under way. */
  void joinAgain();

  /** A member with an instance id only goes silent, and keeps its partitions for its session. */
  Future<Void> leave();
}
