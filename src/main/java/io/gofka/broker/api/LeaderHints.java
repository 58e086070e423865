package io.gofka.broker.api;

import io.gofka.common.ErrorCode;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.ReadResult;
import io.gofka.protocol.message.FetchResponse;
import io.gofka.protocol.message.ProduceResponse;
import java.util.List;
import java.util.function.Function;

/**
 * Tells a client that asked the wrong broker who leads the partition and where that broker is, so
 * that it need not ask for metadata first (KIP-951).
 */
public final class LeaderHints {
  private static final short FIRST_PRODUCE_VERSION = 10;
  private static final short FIRST_FETCH_VERSION = 12;
  private static final short FIRST_FETCH_VERSION_WITH_ENDPOINTS = 16;

  private LeaderHints() {}

  private static <R> boolean hasWrongLeader(List<R> results, Function<R, ErrorCode> errorOf) {
    for (R result : results) {
      if (CurrentLeaders.isWrongLeader(errorOf.apply(result))) {
        return true;
      }
    }
    return false;
  }

  public static void add(
      ProduceResponse response,
      List<AppendResult> results,
      BrokerContext broker,
      RequestContext context) {
    if (context.apiVersion() < FIRST_PRODUCE_VERSION
        || !hasWrongLeader(results, AppendResult::error)) {
      return;
    }
    CurrentLeaders leaders = new CurrentLeaders(broker, context);
    for (ProduceResponse.TopicProduceResponse topic : response.responses()) {
      for (ProduceResponse.PartitionProduceResponse partition : topic.partitionResponses()) {
        leaders
            .after(topic.name(), topic.topicId(), partition.index(), partition.errorCode())
            .ifPresent(
                leader ->
                    partition.currentLeader(
                        new ProduceResponse.LeaderIdAndEpoch()
                            .leaderId(leader.id())
                            .leaderEpoch(leader.epoch())));
      }
    }
    for (CurrentLeaders.Node node : leaders.nodes()) {
      response
          .nodeEndpoints()
          .add(
              new ProduceResponse.NodeEndpoint()
                  .nodeId(node.id())
                  .host(node.endpoint().host())
                  .port(node.endpoint().port())
                  .rack(node.rack().orElse(null)));
    }
  }

  public static void add(
      FetchResponse response,
      List<ReadResult> results,
      BrokerContext broker,
      RequestContext context) {
    if (context.apiVersion() < FIRST_FETCH_VERSION || !hasWrongLeader(results, ReadResult::error)) {
      return;
    }
    CurrentLeaders leaders = new CurrentLeaders(broker, context);
    for (FetchResponse.FetchableTopicResponse topic : response.responses()) {
      for (FetchResponse.PartitionData partition : topic.partitions()) {
        leaders
            .after(
                topic.topic(), topic.topicId(), partition.partitionIndex(), partition.errorCode())
            .ifPresent(
                leader ->
                    partition.currentLeader(
                        new FetchResponse.LeaderIdAndEpoch()
                            .leaderId(leader.id())
                            .leaderEpoch(leader.epoch())));
      }
    }
    if (context.apiVersion() < FIRST_FETCH_VERSION_WITH_ENDPOINTS) {
      return;
    }
    for (CurrentLeaders.Node node : leaders.nodes()) {
      response
          .nodeEndpoints()
          .add(
              new FetchResponse.NodeEndpoint()
                  .nodeId(node.id())
                  .host(node.endpoint().host())
                  .port(node.endpoint().port())
                  .rack(node.rack().orElse(null)));
    }
  }
}
