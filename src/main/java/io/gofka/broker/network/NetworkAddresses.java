package io.gofka.broker.network;

import io.gofka.broker.api.TopicTraffic;
import io.gofka.platform.bus.Address;
import io.vertx.core.buffer.Buffer;

/** The addresses of the Kafka listeners. */
public final class NetworkAddresses {
  /**
   * What the clients on one data loop have sent and received. Answered by NodeTraffic for each data
   * loop. No errors.
   */
  public static final Address<MeasureTraffic, MeasureTraffic.Traffic> TRAFFIC_MEASURE =
      new Address<>("network.measure");

  /** The same for each topic. Answered by NodeTraffic for each data loop. No errors. */
  public static final Address<CountTopics, TopicTraffic.Counted> TOPIC_TRAFFIC =
      new Address<>("network.topic-traffic");

  /** How many parts this node has that can be asked one by one. Answered by NodeTraffic. */
  public static final Address<AskParts, NodeParts> NODE_PARTS = new Address<>("node.parts");

  /**
   * Answers a Kafka request of a dashboard's user, or of a mirror: the bytes of a {@link
   * io.gofka.broker.network.RelayedRequest}, and those of the response. Answered by the
   * RequestRelay of a broker.
   */
  public static final Address<Buffer, Buffer> RELAYED_REQUEST = new Address<>("network.relayed");

  private NetworkAddresses() {}

  /** Request for {@link #TOPIC_TRAFFIC}. */
  public record CountTopics() {}

  /** Request for {@link #NODE_PARTS}. */
  public record AskParts() {}

  /**
   * The parts of a node.
   *
   * @param shards number of log shards, 0 without the role of a broker
   * @param dataLoops number of event loops with connections of clients
   */
  public record NodeParts(int shards, int dataLoops) {}
}
