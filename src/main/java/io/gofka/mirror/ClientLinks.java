package io.gofka.mirror;

import io.gofka.client.ConfigResource;
import io.gofka.client.connection.Cluster;
import io.gofka.common.Clock;
import io.gofka.common.TopicPartition;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.mirror.copy.ClientSourceLogs;
import io.gofka.mirror.copy.SourceLogs;
import io.gofka.mirror.plan.GroupView;
import io.gofka.mirror.plan.Listing;
import io.gofka.mirror.plan.PlannedPromotion.Ends;
import io.gofka.mirror.plan.SourceReader;
import io.gofka.mirror.plan.SourceView;
import io.gofka.mirror.plan.Step;
import io.gofka.platform.security.acl.Acl;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;

/** Sends a mirror's requests with two of Gofka's clients. Confined to their event loop. */
final class ClientLinks implements MirrorLinks {
  private final Cluster sourceCluster;
  private final Cluster ownCluster;
  private final Tools source;
  private final Tools own;

  /**
   * @param ownCluster acts under the mirror's identity
   */
  ClientLinks(Cluster sourceCluster, Cluster ownCluster) {
    this.sourceCluster = sourceCluster;
    this.ownCluster = ownCluster;
    this.source = Tools.of(sourceCluster);
    this.own = Tools.of(ownCluster);
  }

  @Override
  public SourceLogs openSourceLogs() {
    return new ClientSourceLogs(sourceCluster);
  }

  @Override
  public Uni<Listing<SourceView>> readSource(
      MirrorImage mirror, ClusterImage image, boolean stable) {
    return new SourceReader(source, mirror).read(image, stable);
  }

  @Override
  public Uni<Ends> sourceEnds(MirrorImage mirror, List<TopicPartition> partitions, Clock clock) {
    return new SourceReader(source, mirror).ends(partitions, clock);
  }

  @Override
  public Uni<Listing<Map<String, GroupView>>> localGroups(MirrorImage mirror) {
    return new SourceReader(source, mirror).localGroups(own);
  }

  @Override
  public Uni<Listing<Map<String, GroupView>>> localShareGroups(MirrorImage mirror) {
    return new SourceReader(source, mirror).localShareGroups(own);
  }

  @Override
  public Uni<DescribedMirror> localProgress(String mirror) {
    return own.mirrors().progress(mirror);
  }

  @Override
  public Uni<Void> createAcls(List<Acl> acls) {
    return own.acls().create(acls.stream().map(SourceReader::forClient).toList());
  }

  @Override
  public Uni<Void> deleteAcls(List<Acl> acls) {
    return own.acls().delete(acls.stream().map(SourceReader::forClient).toList());
  }

  @Override
  public Uni<Void> commit(Step.CommitOffsets step) {
    return own.groups().commitOffsets(step.request());
  }

  @Override
  public Uni<Void> setStartOffsets(Step.SetStartOffsets step) {
    return own.groups().setStartOffsets(step.group(), step.topic(), step.offsets());
  }

  @Override
  public Uni<Void> setGroupSetting(Step.SetGroupSetting step) {
    return own.settings()
        .alter(ConfigResource.group(step.group()), Map.of(step.name(), step.value()), List.of());
  }

  @Override
  public Future<Void> close() {
    return Future.<Void>succeededFuture()
        .eventually(source::close)
        .eventually(sourceCluster::close)
        .eventually(own::close)
        .eventually(ownCluster::close);
  }
}
