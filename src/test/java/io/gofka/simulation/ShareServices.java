package io.gofka.simulation;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.share.ShareAddresses;
import io.gofka.coordinator.share.deadletter.AppendDeadLetters;
import io.gofka.coordinator.share.deadletter.DeadLetterVerticle;
import io.gofka.coordinator.share.partition.SharePartitionCount;
import io.gofka.coordinator.share.partition.SharePartitionsVerticle;
import io.gofka.coordinator.share.state.ShareCoordinatorVerticle;
import io.gofka.coordinator.share.state.ShareStateAddresses;
import io.gofka.coordinator.share.state.ShareStateRouterVerticle;
import io.gofka.log.message.LogShards;
import io.gofka.platform.config.BrokerConfig;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;

/** What a simulated broker runs for share groups, besides the group coordinator. */
record ShareServices(ReplicationWorkload workload, LateCalls lateCalls, BrokerConfig config) {
  void start(SimulatedBroker broker) {
    SimulatedBus bus = broker.services().bus();
    SimulatedLoop loop = broker.services().loop();
    int id = workload.idOf(broker);
    LogShards shards = new LogShards(1);
    lateCalls.forward(broker, ShareStateAddresses.SHARE_STATE_HERE);
    lateCalls.forward(broker, GroupAddresses.END_OFFSETS_HERE);
    lateCalls.forward(broker, ShareAddresses.DEAD_LETTERS_APPEND, this::copyOrLose);
    loop.start(new ShareCoordinatorVerticle(new FarBus(bus, broker), id, shards, config, broker));
    loop.start(
        new ShareStateRouterVerticle(new FarBus(bus, broker), id, broker, image -> noCreation()));
    loop.start(new DeadLetterVerticle(bus, id, shards, config, broker, topic -> noCreation()));
    loop.start(
        new SharePartitionsVerticle(bus, 0, shards, id, config, broker, new SharePartitionCount()));
  }

  private static Future<Void> noCreation() {
    return Future.failedFuture(
        new ApiException(ErrorCode.COORDINATOR_NOT_AVAILABLE, "the clients create all topics"));
  }

  /** The sender releases its buffer when the call fails, which may be before it arrives. */
  private AppendDeadLetters copyOrLose(AppendDeadLetters asked) {
    if (!workload.isHealed() && workload.cluster().world().chance(0.2)) {
      throw new ApiException(ErrorCode.NETWORK_EXCEPTION, "the request is lost");
    }
    return new AppendDeadLetters(
        asked.brokerId(), asked.partition(), Unpooled.copiedBuffer(asked.batch()));
  }
}
