package io.gofka.system.differential;

import java.util.List;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Finds coordinators, and lists, describes and deletes groups. */
final class GroupAdminRequests implements Requests {
  private final Session session;
  private final Draw draw;
  private final ObservedGroup group;

  GroupAdminRequests(Session session, ObservedGroup group) {
    this.session = session;
    this.draw = session.draw();
    this.group = group;
  }

  @Override
  public List<Action> actions() {
    return List.of(
        new Action(2, this::findCoordinator),
        new Action(2, this::list),
        new Action(5, this::describe),
        new Action(1, this::delete));
  }

  private void findCoordinator() {
    int version = draw.version(ApiKeys.FIND_COORDINATOR);
    var request = new FindCoordinatorRequestData();
    if (version >= 1) {
      request.setKeyType(draw.mostly(draw.between(0, 2), 3, -1).byteValue());
    }
    if (version >= 4) {
      request.setCoordinatorKeys(draw.some(this::key));
    } else {
      request.setKey(key());
    }
    session.compare(session.anyNode(), request, version);
  }

  private String key() {
    String topicId = Session.UNKNOWN_ID.toString();
    return draw.from(group.allIds())
        + (draw.oneIn(2)
            ? ""
            : ":"
                + draw.mostly(topicId, "x", "x:" + topicId)
                + ":"
                + draw.mostly("1", "-1", "01", "x", ""));
  }

  private void list() {
    int version = draw.version(ApiKeys.LIST_GROUPS);
    var request = new ListGroupsRequestData();
    if (version >= 4 && draw.oneIn(2)) {
      request.setStatesFilter(
          draw.some(
              () ->
                  draw.oneOf(
                      "Stable",
                      "EMPTY",
                      " empty ",
                      "PreparingRebalance",
                      "completingrebalance",
                      "Reconciling",
                      "Assigning",
                      "Dead",
                      "")));
    }
    if (version >= 5 && draw.oneIn(2)) {
      request.setTypesFilter(
          draw.some(() -> draw.oneOf("classic", "Consumer", " classic", "share", "unknown", "")));
    }
    session.compare(draw.oneOf(group.coordinator(), session.anyNode()), request, version);
  }

  private void describe() {
    List<String> ids = draw.some(group::anyId);
    int node = group.mostlyCoordinator(group.id());
    if (group.isConsumerGroup() == draw.oneIn(5)) {
      int version = draw.version(ApiKeys.DESCRIBE_GROUPS);
      session.compare(
          node,
          new DescribeGroupsRequestData()
              .setGroups(ids)
              .setIncludeAuthorizedOperations(version >= 3 && draw.oneIn(2)),
          version);
    } else {
      session.compare(
          node,
          new ConsumerGroupDescribeRequestData()
              .setGroupIds(ids)
              .setIncludeAuthorizedOperations(draw.oneIn(2)),
          draw.version(ApiKeys.CONSUMER_GROUP_DESCRIBE));
    }
  }

  private void delete() {
    var request = new DeleteGroupsRequestData().setGroupsNames(draw.some(group::anyId));
    var answer =
        session.compare(
            group.mostlyCoordinator(group.anyId()),
            request,
            draw.version(ApiKeys.DELETE_GROUPS),
            DeleteGroupsResponseData.class);
    if (answer.results().stream()
        .anyMatch(it -> it.groupId().equals(group.id()) && it.errorCode() == 0)) {
      group.pendingIds().clear();
    }
    group.refresh();
  }
}
