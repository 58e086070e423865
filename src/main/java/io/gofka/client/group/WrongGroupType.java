package io.gofka.client.group;

import io.gofka.client.connection.Call;
import io.gofka.common.GroupType;
import io.gofka.protocol.message.ListGroupsRequest;
import io.gofka.protocol.message.ListGroupsResponse;
import io.vertx.core.Future;
import java.util.Arrays;
import java.util.Optional;

/** A member has asked to join a group of another type. */
public final class WrongGroupType {
  private WrongGroupType() {}

  /**
   * Asks the coordinator for the group's type. Empty if the coordinator doesn't tell it in time.
   */
  public static Future<Optional<GroupType>> actualType(
      CoordinatorLink coordinator, String group, int timeoutMs) {
    if (coordinator.isClosed()) {
      return Future.succeededFuture(Optional.empty());
    }
    return coordinator
        .sendWithin(timeoutMs, Call.of(new ListGroupsRequest()))
        .map(listing -> typeIn(listing, group))
        .otherwise(Optional.empty());
  }

  static Optional<GroupType> typeIn(ListGroupsResponse listing, String group) {
    return listing.groups().stream()
        .filter(listed -> listed.groupId().equals(group))
        .flatMap(
            listed ->
                Arrays.stream(GroupType.values())
                    .filter(type -> type.name().equalsIgnoreCase(listed.groupType())))
        .findFirst();
  }

  /** What the group is, and what the user of a program or of the command line can do. */
  public static String explain(GroupType actual) {
    String remedy =
        switch (actual) {
          case CLASSIC, CONSUMER -> "join it as a consumer group, or use another name";
          case SHARE -> "join it as a queue, or use another name";
          case STREAMS -> "only its Kafka Streams application can join it, so use another name";
        };
    return "it is a " + actual + " group; " + remedy;
  }
}
