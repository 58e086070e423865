package io.gofka.client.admin;

import io.gofka.client.GroupDetails;
import io.gofka.common.ApiException;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.ListGroupsResponse.ListedGroup;
import io.vertx.core.Future;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the groups of one broker in portions, for a caller that paces and repeats the requests
 * itself. Confined to the client's event loop.
 */
public final class CoordinatorReader {
  /**
   * @param offsets the committed offsets, or the start offsets of a share group
   * @param lags the records that a share group has not finished, where the broker tells them
   */
  public record Group(
      GroupDetails details, Map<TopicPartition, Long> offsets, Map<TopicPartition, Long> lags) {}

  /**
   * @param groups without the groups that have been deleted
   * @param refused the errors of the groups that the broker doesn't describe, by group id
   */
  public record Portion(List<Group> groups, Map<String, ApiException> refused) {}

  private final GroupReader groups;
  private final ProgressReader progress;

  public CoordinatorReader(AdminParts parts) {
    this.groups = parts.groups();
    this.progress = parts.progress().withoutTopicIds();
  }

  /** Brokers before Kafka 3.8 name no type, and have only classic groups. */
  public static GroupDetails.Type typeOf(ListedGroup group) {
    return Arrays.stream(GroupDetails.Type.values())
        .filter(type -> type.name().equalsIgnoreCase(group.groupType()))
        .findFirst()
        .orElse(GroupDetails.Type.CLASSIC);
  }

  /**
   * @param listed groups of one type that this broker has listed
   */
  public Future<Portion> read(int brokerId, List<ListedGroup> listed) {
    Map<String, ApiException> refused = new HashMap<>();
    return groups
        .describe(brokerId, typeOf(listed.get(0)), listed, refused::put)
        .compose(described -> progress.of(brokerId, described))
        .map(read -> new Portion(read.stream().map(CoordinatorReader::group).toList(), refused));
  }

  private static Group group(ProgressReader.Listed read) {
    return new Group(read.group(), read.progress().offsets(), read.progress().lags());
  }
}
