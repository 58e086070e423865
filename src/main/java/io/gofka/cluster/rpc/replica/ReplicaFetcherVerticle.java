package io.gofka.cluster.rpc.replica;

import io.gofka.cluster.rpc.Greetings;
import io.gofka.cluster.rpc.Limits;
import io.gofka.cluster.rpc.NodeDialer;
import io.gofka.cluster.rpc.RpcSettings;
import io.gofka.cluster.rpc.metadata.Leaders;
import io.gofka.common.Backoff;
import io.gofka.common.NodeFaults;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.log.replica.ToLeader;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.ImageVerticle;
import io.gofka.platform.PlatformAddresses;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Keeps a stream to each broker that leads partitions which this broker follows. There is one such
 * verticle per log shard, on the shard's data loop; a stream belongs to the verticle with the
 * number {@code leaderId % shards}.
 */
public final class ReplicaFetcherVerticle extends ImageVerticle {
  private final RpcSettings settings;
  private final int brokerId;
  private final int number;
  private final ReplicaShards shards;
  private final FollowedLeaders followed;
  private final SortedMap<Integer, LeaderStream> streams = new TreeMap<>();
  private NodeDialer dialer;
  private Supplier<Backoff> backoffs;

  /**
   * @param settings for connections to other nodes
   * @param number of the log shard, from 0
   */
  public ReplicaFetcherVerticle(
      Bus bus, RpcSettings settings, int brokerId, int number, ReplicaShards shards) {
    super(bus);
    this.settings = settings;
    this.brokerId = brokerId;
    this.number = number;
    this.shards = shards;
    this.followed = new FollowedLeaders(brokerId);
  }

  /** Completes at once; the streams are opened in the background. */
  @Override
  public Future<?> start() {
    SplittableRandom random = new SplittableRandom();
    dialer =
        NodeDialer.forReplication(vertx, settings, new Greetings(bus, new Leaders(true)), random);
    backoffs = () -> new Backoff(Limits.REPLICA_BACKOFF_MS, Limits.MAX_REPLICA_BACKOFF_MS, random);
    return handlers
        .listen(PlatformAddresses.FAULTS_CHANGED, this::onFaults)
        .compose(v -> handlers.serve(ReplicaAddresses.REPLICA_TO_LEADER.at(number), this::send))
        .compose(v -> followMetadata());
  }

  @Override
  protected void onImage(ClusterImage first) {
    first.topicsByName().values().forEach(followed::onTopic);
    look();
  }

  @Override
  public Future<?> stop() {
    List<Future<?>> told = new ArrayList<>();
    streams.values().forEach(stream -> told.add(stream.close()));
    streams.clear();
    // Not removed: shards may still send messages for a stream until they know that it has ended.
    return Future.join(told)
        .transform(all -> super.stop())
        .transform(done -> dialer == null ? Future.succeededFuture() : dialer.close());
  }

  @Override
  protected void onChange(ImageChange change) {
    followed.onChange(change);
    look();
  }

  /** A silent broker hears nothing from leaders, but others go on reading from it. */
  private void onFaults(NodeFaults faults) {
    dialer.use(faults.brokerSilent() ? NodeFaults.CUT_OFF : faults);
  }

  private void look() {
    // A stream may have closed itself since the last image, and its leader may be needed again.
    streams.values().removeIf(LeaderStream::isOver);
    SortedSet<Integer> leaders = followed.all();
    for (int leader : leaders) {
      if (leader % shards.count() == number) {
        streams.computeIfAbsent(leader, this::stream);
      }
    }
    streams.forEach((leader, stream) -> stream.onImage(image(), leaders.contains(leader)));
    streams.values().removeIf(LeaderStream::isOver);
  }

  private LeaderStream stream(int leaderId) {
    return new LeaderStream(vertx, bus, dialer, backoffs.get(), brokerId, leaderId, shards);
  }

  private Future<Void> send(ToLeader message) {
    LeaderStream stream = streams.get(message.leaderId());
    return stream == null
        ? Future.failedFuture(LeaderStream.noStream(message.leaderId()))
        : stream.send(message.messages());
  }
}
