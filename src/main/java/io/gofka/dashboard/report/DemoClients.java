package io.gofka.dashboard.report;

import io.gofka.dashboard.cluster.Section;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The producers and consumer groups that a node runs for show and for tests. All parts are missing
 * until the node gets its first command about them.
 */
public record DemoClients(
    Optional<Map<String, Producer>> producers,
    Optional<Map<String, Group>> groups,
    Optional<Check> checker) {
  public static final Section<DemoClients> SECTION = new Section<>("clients") {};

  public static final DemoClients NONE =
      new DemoClients(Optional.empty(), Optional.empty(), Optional.empty());

  /** The id of a producer is also its {@code client.id}. */
  public Map<String, Producer> producersById() {
    return producers.orElse(Map.of());
  }

  /** The {@code client.id} of a member is the group's id, a dash and a number from 1. */
  public Map<String, Group> groupsById() {
    return groups.orElse(Map.of());
  }

  /** A producer or a group. */
  public interface Client {
    String state();

    /** The reason for the state {@code failing}. */
    String why();

    boolean uses(String topic);
  }

  /**
   * @param rate what is wanted, in records a second
   * @param size bytes of each value
   * @param state {@code sending}, {@code waiting} (for two seconds, no record was acknowledged),
   *     {@code failing} or {@code stopped}
   */
  public record Producer(
      String topic,
      long rate,
      long size,
      String keys,
      String acks,
      String state,
      String why,
      long sent,
      long acked,
      long failed)
      implements Client {
    @Override
    public boolean uses(String other) {
      return topic.equals(other);
    }
  }

  /**
   * @param speed records a second of each member; 0 without a limit
   * @param from {@code earliest} or {@code latest}
   * @param state {@code reading}, {@code failing} or {@code stopped}
   */
  public record Group(
      List<String> topics,
      long members,
      long speed,
      String from,
      String state,
      String why,
      long read)
      implements Client {
    @Override
    public boolean uses(String topic) {
      return topics.contains(topic);
    }
  }

  /**
   * What the checker has found. Records are counted since the node's start; times are milliseconds.
   *
   * @param unread records that were sent, but not yet seen in the topic
   * @param behind all records that were acknowledged longer ago than this were looked for
   * @param pending for how long the oldest record without an acknowledgement has been waiting
   * @param p99 time to the acknowledgement
   */
  public record Check(
      long acked, long lost, long duplicates, long unread, long behind, long pending, long p99) {
    public Check plus(Check other) {
      return new Check(
          acked + other.acked,
          lost + other.lost,
          duplicates + other.duplicates,
          unread + other.unread,
          behind + other.behind,
          pending + other.pending,
          p99 + other.p99);
    }
  }
}
