package io.gofka.streams.task;

import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.operator.Envelope;
import io.gofka.streams.topology.TaskId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a task has done since its last batch. It counts when one transaction has committed it all.
 *
 * @param records output in order, then the changelogs; each has its partition
 * @param offsets of all inputs, also those that haven't moved
 */
public record SealedBatch(
    TaskId task,
    List<EncodedRecord> records,
    List<Mark> marks,
    Map<TopicPartition, InputOffset> offsets) {
  /**
   * The time of the task for some partitions of a repartition topic.
   *
   * @param senders the number of tasks that write to the topic
   */
  public record Mark(String topic, BitSet partitions, int senders, Envelope.SenderTime time) {}

  /** The records of one transaction. A mark follows the records that it covers. */
  public static List<EncodedRecord> recordsOf(List<SealedBatch> batches, long timestampMs) {
    List<EncodedRecord> records =
        new ArrayList<>(batches.stream().mapToInt(batch -> batch.records().size()).sum());
    Map<TopicPartition, List<Mark>> marks = new TreeMap<>();
    for (SealedBatch batch : batches) {
      records.addAll(batch.records());
      for (Mark mark : batch.marks()) {
        mark.partitions().stream()
            .forEach(
                partition ->
                    marks
                        .computeIfAbsent(
                            new TopicPartition(mark.topic(), partition), any -> new ArrayList<>())
                        .add(mark));
      }
    }
    marks.forEach(
        (partition, ofTasks) -> {
          var mark =
              new Envelope.Mark(
                  ofTasks.get(0).senders(), ofTasks.stream().map(Mark::time).toList());
          records.add(
              Output.record(
                  partition.topic(),
                  partition.partition(),
                  null,
                  mark.encode(),
                  mark.headers(),
                  timestampMs));
        });
    return records;
  }
}
