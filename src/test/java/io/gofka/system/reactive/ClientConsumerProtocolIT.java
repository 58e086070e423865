package io.gofka.system.reactive;

import io.gofka.client.group.GroupProtocol;
import io.gofka.support.InLongRuns;

/**
 * The same tests with members that choose their protocol. Kafka's own members are classic, so a
 * group with both clients has the type that its first member gave it.
 */
@InLongRuns
class ClientConsumerProtocolIT extends ClientGroupsIT {
  @Override
  GroupProtocol protocol() {
    return GroupProtocol.AUTO;
  }
}
