package io.gofka.node;

import io.gofka.broker.api.TopicTraffic;
import io.gofka.broker.network.LoopTraffic;
import io.gofka.broker.network.NetworkAddresses;
import io.gofka.broker.network.NetworkAddresses.NodeParts;
import io.gofka.common.Clock;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What the data loops count of their clients, and how others in the node can ask for it. */
final class NodeTraffic {
  private final Bus bus;
  private final EventLoops loops;
  private final List<LoopTraffic> byLoop;
  private final List<TopicTraffic> topics;

  NodeTraffic(Bus bus, EventLoops loops) {
    this.bus = bus;
    this.loops = loops;
    this.byLoop = Stream.generate(LoopTraffic::new).limit(loops.dataLoops()).toList();
    this.topics = Stream.generate(TopicTraffic::new).limit(loops.dataLoops()).toList();
  }

  /** The counters of each data loop. */
  List<LoopTraffic> byLoop() {
    return byLoop;
  }

  TopicTraffic topics(int loop) {
    return topics.get(loop);
  }

  /**
   * Answers requests for the figures of this node.
   *
   * @param shards number of log shards
   */
  Future<Void> serve(int shards) {
    NodeParts parts = new NodeParts(shards, loops.dataLoops());
    List<Future<?>> served = new ArrayList<>();
    served.add(
        loops.callOnControlLoop(
            () -> bus.serve(NetworkAddresses.NODE_PARTS, asked -> Future.succeededFuture(parts))));
    for (int i = 0; i < loops.dataLoops(); i++) {
      int loop = i;
      LoopTraffic counted = byLoop.get(loop);
      served.add(
          loops.callOnDataLoop(
              loop,
              () ->
                  bus.serve(
                      NetworkAddresses.TRAFFIC_MEASURE.at(loop),
                      asked ->
                          Future.succeededFuture(counted.measure(asked, Clock.SYSTEM.nowMs())))));
      served.add(loops.callOnDataLoop(loop, () -> serveTopics(loop)));
    }
    return Future.all(served).mapEmpty();
  }

  private Future<Void> serveTopics(int loop) {
    TopicTraffic counters = topics.get(loop);
    return bus.listen(
            ImageAddresses.METADATA_CHANGED,
            change -> {
              if (!change.deletedTopics().isEmpty()) {
                counters.retain(change.image());
              }
            })
        .compose(
            listening ->
                bus.serve(
                    NetworkAddresses.TOPIC_TRAFFIC.at(loop),
                    asked -> Future.succeededFuture(counters.counted())));
  }
}
