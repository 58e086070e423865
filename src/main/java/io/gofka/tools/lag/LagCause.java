package io.gofka.tools.lag;

import io.gofka.common.TopicPartition;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;

/**
 * Why a group lags.
 *
 * @param summary a sentence without its subject, which is the group's name
 * @param evidence what was seen
 * @param advice what to do; may be empty
 * @param positions where the group stands still: the first few partitions, the likeliest first
 */
public record LagCause(
    Kind kind, String summary, String evidence, String advice, List<Position> positions) {
  public enum Kind {
    /** The group wasn't watched for long enough, or some offsets are missing. */
    UNKNOWN,
    NO_MEMBERS,
    /** A partition stands still while the group reads newer records of other partitions. */
    STUCK_PARTITION,
    /** Offsets stand still, and nothing tells a failing consumer from rare commits. */
    NO_COMMITS,
    OPEN_TRANSACTION,
    HOT_PARTITION,
    SLOW_MEMBER,
    SLOW_GROUP,
    CATCHING_UP,
    UNOWNED_PARTITION,
    ABORTED_RECORDS,
    /**
     * A partition with older records has an owner, but no committed offset, and so no known lag.
     */
    NEVER_COMMITTED,
    RARE_COMMITS,
    KEEPING_UP
  }

  /**
   * @param offset of the first record that the group hasn't committed
   */
  public record Position(TopicPartition partition, long offset, String owner) {
    private JsonObject json() {
      return JsonObject.of(
          "topic",
          partition.topic(),
          "partition",
          partition.partition(),
          "offset",
          offset,
          "member",
          owner);
    }
  }

  public JsonObject json() {
    return new JsonObject()
        .put("cause", kind.name().toLowerCase(Locale.ROOT))
        .put("summary", summary)
        .put("evidence", evidence)
        .put("advice", advice)
        .put("positions", new JsonArray(positions.stream().map(Position::json).toList()));
  }
}
