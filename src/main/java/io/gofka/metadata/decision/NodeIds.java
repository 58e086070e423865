package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.ClusterImage;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;

/** Assigns numeric ids to nodes. An id never changes. */
public final class NodeIds {
  /** The first assigned id, as in Kafka's quick start. */
  static final int FIRST = 1;

  private NodeIds() {}

  /**
   * The id of a node, new or not.
   *
   * @param wanted the configured id
   * @throws ApiException INVALID_REGISTRATION when that belongs to another node, or the node has
   *     another id already
   */
  public static int idOf(ClusterImage image, String nodeId, OptionalInt wanted) {
    OptionalInt known = image.numericId(nodeId);
    if (known.isPresent()) {
      int id = known.getAsInt();
      if (wanted.isPresent() && wanted.getAsInt() != id) {
        throw new ApiException(
            ErrorCode.INVALID_REGISTRATION,
            String.format(
                Locale.ROOT,
                "node %s has been broker %d since it was first started; it can't become broker %d",
                nodeId,
                id,
                wanted.getAsInt()));
      }
      return id;
    }
    int highest = FIRST - 1;
    for (Map.Entry<String, Integer> other : image.nodeIds().entrySet()) {
      highest = Math.max(highest, other.getValue());
      if (wanted.isPresent() && wanted.getAsInt() == other.getValue()) {
        throw new ApiException(
            ErrorCode.INVALID_REGISTRATION,
            String.format(
                Locale.ROOT,
                "broker id %d belongs to node %s; server.id of %s must be another number, or be"
                    + " left out",
                other.getValue(),
                other.getKey(),
                nodeId));
      }
    }
    return wanted.orElse(highest + 1);
  }
}
