package io.gofka.broker.api.scrub;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.Uuids;
import io.gofka.log.message.DescribeDamage;
import io.gofka.log.message.DescribeDamage.Damage;
import io.gofka.log.message.DescribeDamage.Report;
import io.gofka.log.message.DescribeDamage.Unscrubbed;
import io.gofka.log.message.LogAddresses;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.message.DescribeDamageRequest;
import io.gofka.protocol.message.DescribeDamageResponse;
import io.gofka.protocol.message.DescribeDamageResponse.ListedRange;
import io.gofka.protocol.message.DescribeDamageResponse.ListedReplica;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * DescribeDamage, Gofka's own key 20071, version 0: this broker's damaged records, and the progress
 * of its scrubs. Like DescribeLogDirs, it needs Describe on the cluster.
 */
public final class DescribeDamageHandler implements ApiHandler<DescribeDamageRequest> {
  private final BrokerContext broker;

  public DescribeDamageHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(DescribeDamageRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.DESCRIBE);
    return new TopicShards(broker)
        .ask(LogAddresses.LOG_DESCRIBE_DAMAGE, request.topic(), DescribeDamage::new)
        .map(shards -> Reply.of(response(Report.ofAll(shards))));
  }

  private DescribeDamageResponse response(Report report) {
    Optional<BrokerImage> self = broker.image().get().broker(broker.brokerId());
    return new DescribeDamageResponse()
        .incarnationId(self.map(BrokerImage::incarnationId).orElse(Uuids.ZERO))
        .waitingReplicas(report.waitingLogs())
        .waitingBytes(report.waitingBytes())
        .scrubbedBytes(report.counts().scrubbedBytes())
        .foundRanges(report.counts().foundRanges())
        .repairedRanges(report.counts().repairedRanges())
        .damagedReplicas(report.damagedLogs())
        .damage(report.damage().stream().map(DescribeDamageHandler::range).toList())
        .unscrubbed(report.unscrubbed().stream().map(DescribeDamageHandler::replica).toList());
  }

  private static ListedRange range(Damage damage) {
    return new ListedRange()
        .topic(damage.partition().topic())
        .partition(damage.partition().partition())
        .startOffset(damage.startOffset())
        .endOffset(damage.endOffset())
        .problem(damage.problem().orElse(null));
  }

  private static ListedReplica replica(Unscrubbed log) {
    return new ListedReplica()
        .topic(log.partition().topic())
        .partition(log.partition().partition())
        .problem(log.problem())
        .damagedOffset(log.damagedOffset().orElse(-1));
  }
}
