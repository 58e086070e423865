package io.gofka.system.differential;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.ApiKeys;

/** Compares two answers field by field. */
final class Comparison {
  /** Text for people. */
  private static final Pattern MESSAGE = Pattern.compile(".*Message|documentation|statusDetail");

  /** The lists whose order has a meaning. */
  private static final Pattern ORDERED =
      Pattern.compile(
          ".*\\.(records|headers|synonyms|replicaNodes|replicas|acquiredRecords)"
              + "|CreateAcls results|DeleteAcls filterResults");

  /** Elements of other lists belong together if they agree in these fields. */
  private static final List<String> KEYS =
      List.of(
          "name",
          "topic",
          "topicName",
          "index",
          "partition",
          "partitionIndex",
          "resourceType",
          "resourceName",
          "groupId",
          "memberId",
          "transactionalId",
          "key",
          "apiKey",
          "nodeId",
          "brokerId",
          "user");

  static {
    Deviation.requireRow("list topics, partitions and other elements in the order");
    Deviation.requireRow("merge the entries of a repeated topic");
  }

  /** The fields of an answer that hold its topics, and a topic's partitions. */
  private record Grouping(String topics, String partitions) {}

  private static final Map<ApiKeys, Grouping> GROUPINGS =
      Map.of(
          ApiKeys.OFFSET_COMMIT,
          new Grouping("topics", "partitions"),
          ApiKeys.OFFSET_DELETE,
          new Grouping("topics", "partitions"),
          ApiKeys.PRODUCE,
          new Grouping("responses", "partitionResponses"),
          ApiKeys.FETCH,
          new Grouping("responses", "partitions"),
          ApiKeys.TXN_OFFSET_COMMIT,
          new Grouping("topics", "partitions"),
          ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
          new Grouping("responses", "partitions"),
          ApiKeys.ALTER_REPLICA_LOG_DIRS,
          new Grouping("results", "partitions"),
          ApiKeys.ELECT_LEADERS,
          new Grouping("replicaElectionResults", "partitionResult"));

  private Comparison() {}

  static List<Difference> of(Exchange kafka, Exchange gofka) {
    return within(new Difference(kafka, "", regrouped(kafka), regrouped(gofka), null));
  }

  /**
   * Gives each topic one entry. How often a topic occurs depends on the order of the partitions.
   */
  private static JsonNode regrouped(Exchange exchange) {
    Grouping grouping = GROUPINGS.get(exchange.api());
    if (grouping == null || !exchange.answer().isObject()) {
      return exchange.answer();
    }
    String field = grouping.partitions();
    ObjectNode answer = exchange.answer().deepCopy();
    Map<JsonNode, ObjectNode> topics = new LinkedHashMap<>();
    for (JsonNode topic : answer.get(grouping.topics())) {
      for (JsonNode partition : ((ObjectNode) topic).remove(field)) {
        topics.computeIfAbsent(topic, JsonNode::deepCopy).withArrayProperty(field).add(partition);
      }
    }
    answer.putArray(grouping.topics()).addAll(topics.values());
    return answer;
  }

  private static List<Difference> within(Difference pair) {
    if (pair.kafka().equals(pair.gofka())) {
      return List.of();
    }
    if (pair.kafka().isObject() && pair.gofka().isObject()) {
      return inFields(pair);
    }
    if (pair.kafka().isArray() && pair.gofka().isArray()) {
      boolean ordered = ORDERED.matcher(pair.exchange().api().name + " " + pair.path()).matches();
      return ordered ? inOrder(pair) : inAnyOrder(pair);
    }
    return List.of(pair);
  }

  private static List<Difference> inFields(Difference pair) {
    Set<String> names = new TreeSet<>(Set.of("errorCode"));
    // With another error code, the other fields differ as a consequence.
    if (pair.kafka().path("errorCode").equals(pair.gofka().path("errorCode"))) {
      pair.kafka().fieldNames().forEachRemaining(names::add);
      pair.gofka().fieldNames().forEachRemaining(names::add);
      names.removeIf(MESSAGE.asMatchPredicate());
    }
    List<Difference> found = new ArrayList<>();
    for (String name : names) {
      String path = pair.path().isEmpty() ? name : pair.path() + "." + name;
      found.addAll(
          within(
              new Difference(
                  pair.exchange(), path, pair.kafka().path(name), pair.gofka().path(name), pair)));
    }
    return found;
  }

  private static List<Difference> inOrder(Difference lists) {
    return IntStream.range(0, Math.max(lists.kafka().size(), lists.gofka().size()))
        .boxed()
        .flatMap(i -> inElements(lists, lists.kafka().path(i), lists.gofka().path(i)).stream())
        .toList();
  }

  private static List<Difference> inAnyOrder(Difference lists) {
    List<JsonNode> ofGofka = new ArrayList<>();
    lists.gofka().forEach(ofGofka::add);
    List<JsonNode> unmatched = new ArrayList<>();
    for (JsonNode element : lists.kafka()) {
      if (take(ofGofka, it -> sameKeys(element, it) && inElements(lists, element, it).isEmpty())
          .isMissingNode()) {
        unmatched.add(element);
      }
    }
    List<Difference> found = new ArrayList<>();
    for (JsonNode element : unmatched) {
      JsonNode partner =
          take(
              ofGofka,
              it -> sameKeys(element, it) && element.path("topicId").equals(it.path("topicId")));
      if (partner.isMissingNode()) {
        partner = take(ofGofka, it -> sameKeys(element, it));
      }
      found.addAll(inElements(lists, element, partner));
    }
    ofGofka.forEach(extra -> found.addAll(inElements(lists, MissingNode.getInstance(), extra)));
    return found;
  }

  private static List<Difference> inElements(Difference lists, JsonNode kafka, JsonNode gofka) {
    return within(new Difference(lists.exchange(), lists.path(), kafka, gofka, lists.parent()));
  }

  private static boolean sameKeys(JsonNode kafka, JsonNode gofka) {
    return KEYS.stream().allMatch(key -> kafka.path(key).equals(gofka.path(key)));
  }

  private static JsonNode take(List<JsonNode> elements, Predicate<JsonNode> wanted) {
    JsonNode first = elements.stream().filter(wanted).findFirst().orElse(MissingNode.getInstance());
    elements.remove(first);
    return first;
  }
}
