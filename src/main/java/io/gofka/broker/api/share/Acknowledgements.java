package io.gofka.broker.api.share;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.share.partition.message.AcknowledgeRecords;
import io.gofka.coordinator.share.partition.message.AcknowledgeRecords.Batch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The acknowledgements of one request. A mistake refuses those of its partition only. The partition
 * checks whether the member holds the records.
 */
final class Acknowledgements {
  /** A batch of either API, with the codes of its types. */
  record Sent(long firstOffset, long lastOffset, List<Byte> types) {}

  /** What the client is told about the acknowledgements of a partition. */
  record Outcome(ErrorCode error, Optional<String> message) {
    static final Outcome APPLIED = new Outcome(ErrorCode.NONE, Optional.empty());
  }

  private final boolean renews;
  private final Map<PartitionId, List<Sent>> sent = new LinkedHashMap<>();
  private final Map<PartitionId, Outcome> outcomes = new LinkedHashMap<>();

  /**
   * @param renews the request's IsRenewAck, which is false in version 1
   */
  Acknowledgements(boolean renews) {
    this.renews = renews;
  }

  /** Adds to the batches of a partition, which a request can name several times. */
  void add(PartitionId partition, List<Sent> batches) {
    sent.computeIfAbsent(partition, first -> new ArrayList<>()).addAll(batches);
  }

  boolean isEmpty() {
    return sent.isEmpty();
  }

  /** Those to pass on to the partitions. The others have their outcome now. */
  List<AcknowledgeRecords.Partition> check(ShareTopics topics) {
    List<AcknowledgeRecords.Partition> valid = new ArrayList<>(sent.size());
    sent.forEach(
        (id, batches) -> {
          try {
            // Kafka's order of errors: the topic id, the form, the rights, the partition.
            topics.topic(id.topicId());
            List<Batch> parsed = batches.stream().map(this::read).toList();
            Batch.checkForm(parsed);
            TopicIdPartition partition = topics.find(id);
            if (batches.isEmpty()) {
              outcomes.put(id, Outcome.APPLIED);
            } else {
              valid.add(new AcknowledgeRecords.Partition(partition, parsed));
            }
          } catch (ApiException refused) {
            outcomes.put(id, new Outcome(refused.errorCode(), Optional.of(refused.getMessage())));
          }
        });
    return valid;
  }

  /** The outcomes of all partitions, with the results for those that {@link #check} returned. */
  Map<PartitionId, Outcome> outcomes(List<AcknowledgeRecords.Result> results) {
    for (AcknowledgeRecords.Result result : results) {
      outcomes.put(
          ShareTopics.idOf(result.partition()), new Outcome(result.error(), result.message()));
    }
    return outcomes;
  }

  private Batch read(Sent batch) {
    return new Batch(
        batch.firstOffset(), batch.lastOffset(), batch.types().stream().map(this::type).toList());
  }

  private AcknowledgeRecords.Type type(byte code) {
    Optional<AcknowledgeRecords.Type> type = AcknowledgeRecords.Type.of(code);
    if (type.isEmpty()) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST, "the acknowledge type is " + code + ", allowed are 0 to 4");
    }
    if (type.get() == AcknowledgeRecords.Type.RENEW && !renews) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST, "to renew a lock, a request needs version 2 and IsRenewAck");
    }
    return type.get();
  }
}
