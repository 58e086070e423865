package io.gofka.mirror;

import io.gofka.common.Clock;
import io.gofka.common.TopicPartition;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.mirror.copy.SourceLogs;
import io.gofka.mirror.plan.GroupView;
import io.gofka.mirror.plan.Listing;
import io.gofka.mirror.plan.PlannedPromotion.Ends;
import io.gofka.mirror.plan.SourceReader;
import io.gofka.mirror.plan.SourceView;
import io.gofka.mirror.plan.Step;
import io.gofka.platform.security.acl.Acl;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;

/**
 * Everything that one mirror asks over the network: it reads the source, and reads and changes this
 * cluster. Answers come on the mirror's event loop. Brokers use {@link ClientLinks}.
 */
public interface MirrorLinks {
  /** Makes the links of all mirrors on one broker. */
  interface Connector {
    /** Doesn't fail: problems show in the answers to requests. */
    MirrorLinks connect(MirrorImage mirror);

    /** Asks the source that the request names for its cluster id. */
    Future<String> sourceId(AlterMirrorRequest request);

    Future<Void> close();
  }

  SourceLogs openSourceLogs();

  /** See {@link SourceReader#read(ClusterImage, boolean)}. */
  Uni<Listing<SourceView>> readSource(MirrorImage mirror, ClusterImage image, boolean stable);

  Uni<Ends> sourceEnds(MirrorImage mirror, List<TopicPartition> partitions, Clock clock);

  Uni<Listing<Map<String, GroupView>>> localGroups(MirrorImage mirror);

  Uni<Listing<Map<String, GroupView>>> localShareGroups(MirrorImage mirror);

  /** What this cluster's brokers report. Fails only if no broker answers. */
  Uni<DescribedMirror> localProgress(String mirror);

  Uni<Void> createAcls(List<Acl> acls);

  Uni<Void> deleteAcls(List<Acl> acls);

  Uni<Void> commit(Step.CommitOffsets step);

  Uni<Void> setStartOffsets(Step.SetStartOffsets step);

  Uni<Void> setGroupSetting(Step.SetGroupSetting step);

  Future<Void> close();
}
