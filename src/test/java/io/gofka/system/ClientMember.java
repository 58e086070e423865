package io.gofka.system;

import io.gofka.client.Position;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.ClientSettings;
import io.gofka.client.connection.Cluster;
import io.gofka.client.fetch.OffsetLookup;
import io.gofka.client.group.GroupMember;
import io.gofka.client.group.GroupSettings;
import io.gofka.client.group.MemberListener;
import io.gofka.client.group.Membership;
import io.gofka.client.group.StartingPoint;
import io.gofka.client.group.Subscription;
import io.gofka.client.value.Place;
import io.gofka.common.HostPort;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.VertxInternal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A group member of the reactive client, without a consumer around it: it only remembers. */
public final class ClientMember implements MemberListener, GroupShare, AutoCloseable {
  private final Vertx vertx;
  private final ClientLoop loop;
  private final Cluster cluster;
  private final GroupMember member;

  /** The partitions that it has, and where it was told to go on in them. */
  public final Map<TopicPartition, Long> positions = new ConcurrentSkipListMap<>();

  /** All that has happened, in order. */
  public final List<String> events = new CopyOnWriteArrayList<>();

  public volatile Throwable failure;

  private boolean ended;

  /** A member in a client of its own. */
  public ClientMember(
      String bootstrap,
      String group,
      Optional<String> instanceId,
      Subscription subscription,
      Position ifNoOffset,
      GroupSettings settings) {
    this(cluster(bootstrap), group, instanceId, subscription, ifNoOffset, settings);
  }

  /** A member that shares a client with others. */
  public ClientMember(
      Cluster cluster,
      String group,
      Optional<String> instanceId,
      Subscription subscription,
      Position ifNoOffset,
      GroupSettings settings) {
    this.cluster = cluster;
    loop = cluster.loop();
    vertx = loop.vertx();
    member =
        new GroupMember(
            cluster,
            new OffsetLookup(cluster, true),
            new Membership(group, instanceId, subscription, Place.of(ifNoOffset), ""),
            settings,
            this);
    loop.run(member::join);
  }

  public static Cluster cluster(String bootstrap) {
    Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    ClientLoop loop = new ClientLoop(vertx, ((VertxInternal) vertx).createEventLoopContext());
    return new Cluster(loop, List.of(HostPort.parse(bootstrap)), ClientSettings.defaults());
  }

  @Override
  public Set<TopicPartition> owned() {
    return new TreeSet<>(positions.keySet());
  }

  public Future<Void> commit(Map<TopicPartition, Long> offsets) {
    return loop.call(() -> member.commit(points(offsets)));
  }

  private static Map<TopicPartition, StartingPoint> points(Map<TopicPartition, Long> offsets) {
    Map<TopicPartition, StartingPoint> points = new TreeMap<>();
    offsets.forEach((partition, offset) -> points.put(partition, StartingPoint.at(offset)));
    return points;
  }

  /** Moves on by so many records in each partition. */
  public Map<TopicPartition, Long> advance(long records) {
    Map<TopicPartition, Long> next = new TreeMap<>();
    positions.forEach((partition, offset) -> next.put(partition, offset + records));
    positions.putAll(next);
    return next;
  }

  @Override
  public void onAssigned(Map<TopicPartition, StartingPoint> assigned) {
    events.add("assigned " + new TreeMap<>(assigned));
    assigned.forEach((partition, point) -> positions.put(partition, point.offset()));
  }

  @Override
  public Future<Void> onRevoked(Set<TopicPartition> partitions, String reason) {
    events.add("revoked " + new TreeSet<>(partitions) + ": " + reason);
    Map<TopicPartition, Long> last = new TreeMap<>(positions);
    last.keySet().retainAll(partitions);
    return member.commit(points(last)).onComplete(done -> positions.keySet().removeAll(partitions));
  }

  @Override
  public void onLost(Set<TopicPartition> partitions, String reason) {
    events.add("lost " + new TreeSet<>(partitions) + ": " + reason);
    positions.keySet().removeAll(partitions);
  }

  @Override
  public void onFailed(Throwable cause) {
    events.add("failed: " + cause.getMessage());
    failure = cause;
  }

  @Override
  public void close() {
    leave();
  }

  /** Leaves the group, unless it has done so or crashed. */
  public void leave() {
    if (ended) {
      return;
    }
    ended = true;
    await(loop.call(() -> member.leave().eventually(cluster::close)).eventually(vertx::close));
    positions.clear();
  }

  @Override
  public String toString() {
    return "ours " + positions + " after " + events;
  }

  private static void await(Future<Void> future) {
    future.toCompletionStage().toCompletableFuture().join();
  }

  /** Vanishes without a word. */
  public void crash() {
    ended = true;
    await(vertx.close());
    positions.clear();
  }
}
