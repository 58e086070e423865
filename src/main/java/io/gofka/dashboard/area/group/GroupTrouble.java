package io.gofka.dashboard.area.group;

import io.gofka.dashboard.report.ReportedGroup;
import io.gofka.dashboard.report.ReportedGroup.Position;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Why records don't reach a group. A rebalance is no such reason: the group has members during it,
 * and the coordinator waits before it reports partitions without an owner.
 *
 * @param sinceMs wall clock at which the group lost its members; 0 for the other kinds
 * @param detail such as {@code no member owns 1 partition (orders[2])}; empty for lost members
 */
public record GroupTrouble(Kind kind, long sinceMs, String detail) {
  /** Time for the only member to restart. */
  static final long GRACE_MS = 10_000;

  /** Topics that have got no record for this long are quiet. */
  static final long QUIET_MS = 3_600_000;

  /** Consumers that assign partitions themselves may commit this rarely, at their checkpoints. */
  static final long COMMIT_INTERVAL_MS = 600_000;

  /** The names that Kafka's tools and Spring Cloud Stream give to a group for a single run. */
  private static final Pattern ONE_OFF =
      Pattern.compile(
          "(console|perf)-consumer-\\d+|(console|perf)-share-consumer|anonymous\\.[0-9a-f-]{36}");

  /** The latest loss is first, so that a group that is abandoned for good hides no other. */
  static final Comparator<GroupTrouble> GRAVEST_LAST =
      Comparator.comparing(GroupTrouble::kind).thenComparingLong(GroupTrouble::sinceMs);

  /** The gravest last. */
  public enum Kind {
    /** A subscribed topic doesn't exist, or a pattern matches none. No record is left unread. */
    MISSING_TOPIC("missing topic"),
    UNOWNED("unread partitions"),
    LOST_MEMBERS("lost its members");

    private final String words;

    Kind(String words) {
      this.words = words;
    }

    /** For the column with the states; names no topic. */
    public String words() {
      return words;
    }
  }

  /**
   * @param arrivedMs the latest time at which a record that waits for the group is known to have
   *     been written; 0 when none waits
   */
  static Optional<GroupTrouble> of(String group, ReportedGroup report, long arrivedMs, long nowMs) {
    if (report.members() > 0) {
      return report
          .unowned()
          .map(
              unowned ->
                  new GroupTrouble(
                      unowned.count() > 0 ? Kind.UNOWNED : Kind.MISSING_TOPIC, 0, unowned.text()));
    }
    if (report.polledAt().isPresent() && report.emptySince().isEmpty()) {
      return Optional.empty(); // Nobody knows when its members left, or whether it still commits.
    }
    boolean neverHadMembers = report.protocol().isEmpty();
    if (neverHadMembers || nowMs - arrivedMs > QUIET_MS || ONE_OFF.matcher(group).matches()) {
      return Optional.empty();
    }
    long committedMs =
        report.positions().values().stream()
            .flatMap(topic -> topic.values().stream())
            .mapToLong(Position::at)
            .max()
            .orElse(0);
    long sinceMs = report.emptySince().orElse(committedMs);
    // A share group commits nothing; the time of its position is when the node noticed it.
    boolean commitsWithoutMembers =
        !report.type().equals("share")
            && committedMs > sinceMs
            && nowMs - committedMs < COMMIT_INTERVAL_MS;
    return arrivedMs < sinceMs || nowMs - sinceMs < GRACE_MS || commitsWithoutMembers
        ? Optional.empty()
        : Optional.of(new GroupTrouble(Kind.LOST_MEMBERS, sinceMs, ""));
  }

  /** What is wrong, without figures and without a full stop. */
  public String said(String group) {
    return group
        + (kind == Kind.LOST_MEMBERS
            ? " has lost its members"
            : " does not read all that it subscribes to");
  }
}
