package io.gofka.coordinator.share.session;

import static io.gofka.platform.config.ModernGroupKeys.GROUP_SHARE_MAX_SHARE_SESSIONS;

import io.gofka.common.HeapShare;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.share.ShareAddresses;
import io.gofka.coordinator.share.partition.message.ReleaseRecords;
import io.gofka.coordinator.share.partition.message.ShareMember;
import io.gofka.log.message.LogShards;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.gofka.platform.config.BrokerConfig;
import io.vertx.core.Future;
import java.util.List;

/** Shell of {@link ShareSessions}. */
public final class ShareSessionVerticle extends BusVerticle {
  private final LogShards shards;
  private final ShareSessions sessions;

  public ShareSessionVerticle(Bus bus, LogShards shards, BrokerConfig config) {
    super(bus);
    this.shards = shards;
    this.sessions =
        new ShareSessions(
            config.get(GROUP_SHARE_MAX_SHARE_SESSIONS),
            HeapShare.SHARE_SESSIONS.count(HeapShare.HEAP_BYTES, ShareSessions.PARTITION_BYTES));
  }

  @Override
  public Future<?> start() {
    return Future.all(
        handlers.serve(ShareAddresses.SHARE_SESSION, this::onRequest),
        handlers.serve(ShareAddresses.SHARE_CONNECTION_CLOSED, this::onConnectionClosed));
  }

  private Future<List<PartitionId>> onRequest(SessionRequest request) {
    ShareSessions.Accepted accepted = sessions.onRequest(request);
    // The release comes first; later it would also release what the new session has acquired.
    return accepted.connectionLost()
        ? release(request.member()).map(accepted.partitions())
        : Future.succeededFuture(accepted.partitions());
  }

  private Future<Void> onConnectionClosed(long connectionId) {
    return Future.all(
            sessions.onConnectionClosed(connectionId).stream().map(this::release).toList())
        .mapEmpty();
  }

  private Future<Void> release(ShareMember member) {
    return bus.request(
            ShareAddresses.SHARE_RELEASE.at(member.shard(shards)), new ReleaseRecords(member))
        .otherwiseEmpty(); // The broker is stopping, and its locks end with it.
  }
}
