package io.gofka.protocol;

import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * A tagged field with text in UTF-8 that only Gofka has. In a request, it asks for the same field
 * in the response. Other brokers ignore unknown tagged fields (KIP-482).
 *
 * <p>In DescribeGroups for one group, it has the last rebalances as a JSON object. In
 * DescribeCluster, it has the URL of the broker's schema registry. In each partition of a mirror's
 * OffsetCommit, it tells what the offset replaces, and is not answered. In DescribeProducers, it
 * marks the topics that are read-only because they are mirrored. In UnregisterBroker and
 * RemoveRaftVoter, it asks the controller to check that the removal is safe. Only UnregisterBroker
 * is answered, and only if the broker leaves with a cordon. In a deletion of
 * AlterUserScramCredentials, it asks to remove the whole user: all passwords, delegation tokens,
 * connections and memberships. The user's result has the field if the controller knows it. In
 * DescribeShareGroupOffsets for one group, it asks any broker for the {@link StoppedPartition}s
 * that it leads, in place of the offsets.
 */
public final class GofkaField {
  /** The first version of DescribeGroups with tagged fields. */
  public static final short FIRST_DESCRIBE_GROUPS = 5;

  /** In DescribeCluster, asks for no answer while the registry has never had a schema. */
  public static final String IF_USED = "if-used";

  /** In the removal of a user, asks to keep the user in its groups. */
  public static final String KEEP_GROUPS = "keep-groups";

  /** In the result of that removal: nodes of an earlier release keep the user's connections. */
  public static final String INCOMPLETE = "incomplete";

  /** Far above Kafka's tags, which are assigned consecutively. */
  private static final int TAG = 10_000;

  private GofkaField() {}

  public static List<RawTaggedField> question() {
    return of("");
  }

  public static List<RawTaggedField> of(String text) {
    return List.of(
        new RawTaggedField(TAG, Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.UTF_8))));
  }

  public static boolean isIn(List<RawTaggedField> fields) {
    return fields.stream().anyMatch(field -> field.tag() == TAG);
  }

  /** Empty when there is no such field. */
  public static Optional<String> in(List<RawTaggedField> fields) {
    return fields.stream()
        .filter(field -> field.tag() == TAG)
        .findFirst()
        .map(field -> field.data().toString(StandardCharsets.UTF_8));
  }
}
