package io.gofka.broker.api.group;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.message.ListGroups;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.message.ListGroupsRequest;
import io.gofka.protocol.message.ListGroupsResponse;
import io.gofka.protocol.message.ListGroupsResponse.ListedGroup;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * ListGroups, key 16, versions 0 to 5: the groups that this broker coordinates. v3 flexible; v4
 * only groups in certain states (KIP-518); v5 only groups of certain types (KIP-848). Case doesn't
 * count in either.
 */
public final class ListGroupsHandler implements ApiHandler<ListGroupsRequest> {
  private final BrokerContext broker;

  public ListGroupsHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public boolean releasesEarly() {
    return true;
  }

  @Override
  public Future<Reply> handle(ListGroupsRequest request, RequestContext context) {
    ListGroups wanted =
        new ListGroups(
            lowerCase(request.statesFilter().stream().map(String::trim).toList()),
            lowerCase(request.typesFilter()));
    boolean describesAll =
        broker.mayQuietly(
            context, Operation.DESCRIBE, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    return broker
        .bus()
        .request(GroupAddresses.GROUP_LIST, wanted)
        .map(
            result -> {
              ListGroupsResponse response = new ListGroupsResponse();
              for (ListGroups.Listed group : result.groups()) {
                if (describesAll
                    || broker.mayQuietly(
                        context, Operation.DESCRIBE, ResourceType.GROUP, group.groupId())) {
                  response
                      .groups()
                      .add(
                          new ListedGroup()
                              .groupId(group.groupId())
                              .protocolType(group.protocolType())
                              .groupState(group.state())
                              .groupType(group.type()));
                }
              }
              return Reply.of(response);
            });
  }

  private static Set<String> lowerCase(List<String> names) {
    Set<String> lower = new HashSet<>();
    names.forEach(name -> lower.add(name.toLowerCase(Locale.ROOT)));
    return lower;
  }
}
