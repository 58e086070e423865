package io.gofka.system;

import io.gofka.client.group.GroupProtocol;
import io.gofka.client.group.GroupSettings;
import io.gofka.support.InLongRuns;

/**
 * The same tests with members that choose their protocol. Kafka's own members are classic, so a
 * group with both clients has the type that its first member gave it.
 */
@InLongRuns
class ClientConsumerProtocolIT extends ClientGroupsIT {
  @Override
  GroupSettings settings() {
    return new GroupSettings(45_000, 500, 10_000, GroupProtocol.AUTO);
  }
}
