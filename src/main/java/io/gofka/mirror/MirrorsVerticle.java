package io.gofka.mirror;

import io.gofka.broker.api.BrokerContext;
import io.gofka.cluster.rpc.RpcSettings;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.log.message.LogShards;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.EffectiveConfigs;
import io.gofka.metadata.image.ImageVerticle;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.ToRecord;
import io.gofka.mirror.api.MirrorAddresses;
import io.gofka.mirror.login.LoginMachine;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.VertxLoop;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.BrokerLogKeys;
import io.gofka.protocol.message.DescribeMirrorsRequest;
import io.gofka.protocol.message.DescribeMirrorsResponse;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.PromoteMirrorRequest;
import io.gofka.protocol.message.PromoteMirrorResponse;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Runs this broker's part of all mirrors, on a data loop. Until the first mirror is asked for, it
 * loads no other class of the mirrors, and none of the client.
 */
public final class MirrorsVerticle extends ImageVerticle {
  /** How mirrors reach both clusters. Opened with the first mirror. */
  public interface Network {
    MirrorLinks.Connector open(Context context, BrokerContext broker);
  }

  private final int brokerId;
  private final LogShards shards;
  private final EffectiveConfigs configs;
  private final Clock clock;
  private final Network network;
  private VertxLoop loop;

  /** The image, as the mirrors see it. */
  private ClusterImage seen = ClusterImage.EMPTY;

  /** Null before the first mirror. */
  private RunningMirrors running;

  /**
   * @param passwords see {@link LoginMachine}, also for the keys
   * @param otherNodes for connections to them; empty when this node has none
   */
  public static Network clients(
      BrokerConfig config,
      UnaryOperator<String> passwords,
      UnaryOperator<String> keys,
      Consumer<Path> kerberosFiles,
      Optional<RpcSettings> otherNodes) {
    return (context, broker) ->
        new ClientConnector(
            context,
            new SourceClients(
                LoginMachine.ofBroker(
                    broker.brokerId(), config, passwords, keys, kerberosFiles, System.getenv())),
            broker,
            otherNodes);
  }

  public MirrorsVerticle(
      Bus bus, int brokerId, LogShards shards, BrokerConfig config, Clock clock, Network network) {
    super(bus);
    this.clock = clock;
    this.network = network;
    this.brokerId = brokerId;
    this.shards = shards;
    this.configs = new EffectiveConfigs(config, brokerId);
  }

  @Override
  public Future<?> start() {
    loop = new VertxLoop(context, bus, clock);
    return followMetadata()
        .compose(current -> handlers.serve(MirrorAddresses.MIRROR_PROGRESS, this::progress))
        .compose(served -> handlers.serve(MirrorAddresses.CHECK_PROMOTION, this::check))
        .compose(
            served ->
                handlers.serve(
                    MirrorAddresses.MIRROR_SOURCE_ID, request -> running().sourceId(request)));
  }

  private Future<PromoteMirrorResponse> check(PromoteMirrorRequest request) {
    return Optional.ofNullable(running)
        .flatMap(all -> all.checks(request.name()))
        .orElseThrow(
            () ->
                new ApiException(
                    ErrorCode.RESOURCE_NOT_FOUND, "there is no mirror '" + request.name() + "'"))
        .answer(request);
  }

  private RunningMirrors running() {
    if (running == null) {
      var broker =
          new BrokerContext(
              vertx, bus, brokerId, shards, () -> seen, () -> configs.broker(image()));
      running = new RunningMirrors(broker, loop, network.open(context, broker));
    }
    return running;
  }

  private Future<DescribeMirrorsResponse> progress(DescribeMirrorsRequest request) {
    return running == null
        ? Future.succeededFuture(
            new DescribeMirrorsResponse().metadataOffset(image().metadataOffset()))
        : running.progress(request);
  }

  @Override
  protected void onImage(ClusterImage next) {
    boolean isHeld =
        next.mirrors().hasReadOnlyTopic()
            && configs.broker(next).get(BrokerLogKeys.GOFKA_RECOVERY_HOLD);
    seen = isHeld ? withoutCopying(next) : next;
    if (running != null || !next.mirrors().byName().isEmpty()) {
      running().onImage(seen);
    }
  }

  /**
   * Recovered metadata may lack a promotion, after which clients have written records and offsets.
   */
  private static ClusterImage withoutCopying(ClusterImage image) {
    List<MetadataRecord> stops = new ArrayList<>();
    for (MirroredTopicImage topic : image.mirrors().topics().values()) {
      if (topic.state() == MirroredTopicImage.State.COPYING) {
        stops.add(
            ToRecord.mirroredTopic(
                topic.stopped(MirroredTopicImage.StopReason.NONE, "gofka.recovery.hold is set")));
      }
    }
    return ImageUpdate.apply(image, image.metadataOffset(), stops).image();
  }

  @Override
  public Future<?> stop() {
    return Future.join(
        super.stop(),
        running == null ? Future.succeededFuture() : running.close().eventually(loop::close));
  }
}
