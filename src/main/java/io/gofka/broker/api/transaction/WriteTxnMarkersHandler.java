package io.gofka.broker.api.transaction;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.PartitionLookup;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.transaction.TransactionAddresses;
import io.gofka.log.message.WriteTransactionMarkers;
import io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.WriteTxnMarkersRequest;
import io.gofka.protocol.message.WriteTxnMarkersRequest.WritableTxnMarker;
import io.gofka.protocol.message.WriteTxnMarkersRequest.WritableTxnMarkerTopic;
import io.gofka.protocol.message.WriteTxnMarkersResponse;
import io.gofka.protocol.message.WriteTxnMarkersResponse.WritableTxnMarkerPartitionResult;
import io.gofka.protocol.message.WriteTxnMarkersResponse.WritableTxnMarkerResult;
import io.gofka.protocol.message.WriteTxnMarkersResponse.WritableTxnMarkerTopicResult;
import io.gofka.protocol.record.EndTxnMarker;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * WriteTxnMarkers, key 27, versions 1 and 2: ends transactions in partitions that this broker
 * leads, without their coordinator. v2 names the transaction version, by which a late marker is
 * recognised (KIP-1228).
 *
 * <p>Only administrators send it, to abort a hanging transaction (KIP-664): coordinators write
 * their markers through gRPC.
 */
public final class WriteTxnMarkersHandler implements ApiHandler<WriteTxnMarkersRequest> {
  /** From this transaction version on, a marker has a higher epoch than its records. */
  private static final int VERSION_WITH_NEXT_EPOCH = 2;

  private final BrokerContext broker;

  public WriteTxnMarkersHandler(BrokerContext broker) {
    this.broker = broker;
  }

  /** One partition of the request, and its place in the response. */
  private record Entry(
      WritableTxnMarker marker, String topic, WritableTxnMarkerPartitionResult answer) {}

  @Override
  public boolean releasesEarly() {
    return true;
  }

  @Override
  public Future<Reply> handle(WriteTxnMarkersRequest request, RequestContext context) {
    if (!broker.mayQuietly(
        context, Operation.ALTER, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME)) {
      broker.requireOnCluster(context, Operation.CLUSTER_ACTION);
    }
    ClusterImage image = broker.image().get();
    WriteTxnMarkersResponse response = new WriteTxnMarkersResponse();
    List<PartitionMarker> markers = new ArrayList<>();
    List<Entry> awaiting = new ArrayList<>();
    for (Entry entry : entries(request, response)) {
      Optional<TopicIdPartition> partition =
          PartitionLookup.partition(image, entry.topic(), entry.answer().partitionIndex());
      if (entry.marker().producerId() < 0 || entry.marker().producerEpoch() < 0) {
        entry.answer().errorCode(ErrorCode.INVALID_REQUEST.code());
      } else if (partition.isEmpty()) {
        entry.answer().errorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
      } else {
        markers.add(marker(entry.marker(), partition.get()));
        awaiting.add(entry);
      }
    }
    if (markers.isEmpty()) {
      return Future.succeededFuture(Reply.of(response));
    }
    return broker
        .bus()
        .request(
            TransactionAddresses.TRANSACTION_WRITE_MARKERS, new WriteTransactionMarkers(markers))
        .map(
            results -> {
              for (int i = 0; i < results.size(); i++) {
                awaiting.get(i).answer().errorCode(forClients(results.get(i).error()).code());
              }
              return Reply.of(response);
            });
  }

  /** A client has asked a leader, also for {@code __consumer_offsets}, and looks for another. */
  private static ErrorCode forClients(ErrorCode error) {
    return switch (error) {
      case NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS ->
          ErrorCode.NOT_LEADER_OR_FOLLOWER;
      default -> error;
    };
  }

  private static PartitionMarker marker(WritableTxnMarker wanted, TopicIdPartition partition) {
    return new PartitionMarker(
        partition,
        wanted.producerId(),
        wanted.producerEpoch(),
        wanted.transactionVersion() >= VERSION_WITH_NEXT_EPOCH
            ? MarkerEpoch.NEXT
            : MarkerEpoch.SAME,
        wanted.coordinatorEpoch(),
        wanted.transactionResult() ? EndTxnMarker.Type.COMMIT : EndTxnMarker.Type.ABORT);
  }

  /** Gives the response the structure of the request. */
  private static List<Entry> entries(
      WriteTxnMarkersRequest request, WriteTxnMarkersResponse response) {
    List<Entry> entries = new ArrayList<>();
    for (WritableTxnMarker marker : request.markers()) {
      var ofMarker = new WritableTxnMarkerResult().producerId(marker.producerId());
      response.markers().add(ofMarker);
      for (WritableTxnMarkerTopic topic : marker.topics()) {
        var ofTopic = new WritableTxnMarkerTopicResult().name(topic.name());
        ofMarker.topics().add(ofTopic);
        for (int index : topic.partitionIndexes()) {
          var answer = new WritableTxnMarkerPartitionResult().partitionIndex(index);
          ofTopic.partitions().add(answer);
          entries.add(new Entry(marker, topic.name(), answer));
        }
      }
    }
    return entries;
  }

  @Override
  public ApiMessage errorResponse(WriteTxnMarkersRequest request, ApiException error) {
    WriteTxnMarkersResponse response = new WriteTxnMarkersResponse();
    entries(request, response)
        .forEach(entry -> entry.answer().errorCode(forClients(error.errorCode()).code()));
    return response;
  }
}
