package io.gofka.system.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

/** The comparison overlooks only what it is meant to overlook. */
class ComparisonTest {
  private final Names names = Names.fresh(1);
  private final MessageTrees kafka = new MessageTrees(names);
  private final MessageTrees gofka = new MessageTrees(names);

  private List<String> differingFields(ApiMessage ofKafka, ApiMessage ofGofka) {
    return Comparison.of(exchange(kafka, ofKafka), exchange(gofka, ofGofka)).stream()
        .map(Difference::path)
        .toList();
  }

  private static Exchange exchange(MessageTrees trees, ApiMessage answer) {
    return new Exchange(
        ApiKeys.forId(answer.apiKey()),
        0,
        "admin",
        1,
        MissingNode.getInstance(),
        trees.of(answer),
        Set.of());
  }

  private static MetadataResponseData metadata(MetadataResponseTopic... topics) {
    var answer = new MetadataResponseData();
    answer.topics().addAll(List.of(topics));
    return answer;
  }

  private MetadataResponseTopic topic(String name, Integer... replicas) {
    return new MetadataResponseTopic()
        .setName(names.prefix() + name)
        .setPartitions(List.of(new MetadataResponsePartition().setReplicaNodes(List.of(replicas))));
  }

  @Test
  void orderCountsForReplicasButNotForTopics() {
    assertEquals(
        List.of(),
        differingFields(metadata(topic("a"), topic("b")), metadata(topic("b"), topic("a"))));
    assertEquals(
        Collections.nCopies(2, "topics.partitions.replicaNodes"),
        differingFields(metadata(topic("a", 1, 2)), metadata(topic("a", 2, 1))));
  }

  @Test
  void missingAndRepeatedElementsDiffer() {
    assertEquals(List.of("topics"), differingFields(metadata(topic("a")), metadata()));
    assertEquals(
        List.of("topics"), differingFields(metadata(topic("a")), metadata(topic("a"), topic("a"))));
  }

  @Test
  void idOfADeletedTopicDiffersFromTheIdOfItsSuccessor() {
    kafka.alias("a", new Uuid(1, 1));
    gofka.alias("a", new Uuid(2, 1));
    gofka.alias("a", new Uuid(2, 2));
    var first = metadata(topic("a").setTopicId(new Uuid(1, 1)));

    assertEquals(
        List.of(), differingFields(first, metadata(topic("a").setTopicId(new Uuid(2, 1)))));
    assertEquals(
        List.of("topics.topicId"),
        differingFields(first, metadata(topic("a").setTopicId(new Uuid(2, 2)))));
  }

  @Test
  void recordsAreComparedByTheirContent() {
    assertEquals(
        List.of("responses.partitions.records.records.value"),
        differingFields(fetched("x"), fetched("y")));
  }

  private static FetchResponseData fetched(String value) {
    var partition =
        new FetchResponseData.PartitionData()
            .setRecords(
                MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(Utils.utf8(value))));
    return new FetchResponseData()
        .setResponses(List.of(new FetchableTopicResponse().setPartitions(List.of(partition))));
  }

  @Test
  void runsOfASeedHaveTheSameCoordinators() {
    assertEquals(names.prefix().hashCode(), Names.fresh(1).prefix().hashCode());
  }

  @Test
  void deviationNeedsItsRowInTheProtocolPage() {
    Family.ALL.forEach(
        family -> family.deviations().forEach(it -> Deviation.requireRow(it.quote())));
    assertThrows(AssertionError.class, () -> Deviation.inAnswer("words of no row", any -> true));
  }
}
