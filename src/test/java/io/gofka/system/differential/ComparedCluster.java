package io.gofka.system.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Hang;
import io.gofka.support.WireClient;
import io.gofka.system.process.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;

/**
 * Kafka or Gofka, with the requests that prepare and observe it. Their answers are not compared.
 */
final class ComparedCluster implements AutoCloseable {
  static final String ADMIN = "admin";
  static final int INTERNAL_PARTITIONS = 3;

  private static final String MARKER_SETTING = "retention.bytes";

  private final List<String> addresses;
  private final Map<Integer, WireClient> connections = new HashMap<>();

  /** A setting of this topic shows how far a node has read the metadata. */
  private final String markerTopic = Names.fresh(0).prefix() + "marker";

  private long marker;

  /**
   * @param bootstrap the addresses of the nodes from 1 on
   */
  ComparedCluster(String bootstrap) {
    addresses = List.of(bootstrap.split(",", -1));
    for (int node : nodes()) {
      Await.until(
          "node " + node + " knows all brokers",
          () -> metadata(node).brokers().size() == addresses.size());
    }
    awaitControllers();
    createTopic(markerTopic, 1, Map.of());
    // With the same replicas, both clusters have the same coordinators.
    createTopic(
        Topic.GROUP_METADATA_TOPIC_NAME, INTERNAL_PARTITIONS, Map.of("cleanup.policy", "compact"));
    createTopic(
        Topic.TRANSACTION_STATE_TOPIC_NAME,
        INTERNAL_PARTITIONS,
        Map.of("cleanup.policy", "compact"));
    createTopic(
        Topic.SHARE_GROUP_STATE_TOPIC_NAME, INTERNAL_PARTITIONS, Map.of("retention.ms", "-1"));
    awaitMetadata();
  }

  /** Kafka refuses each update of the features until all controllers have registered. */
  private void awaitControllers() {
    var request = new UpdateFeaturesRequestData().setTimeoutMs(Hang.LIMIT_MS).setValidateOnly(true);
    for (var feature : apiVersions().supportedFeatures()) {
      request
          .featureUpdates()
          .add(
              new FeatureUpdateKey()
                  .setFeature(feature.name())
                  .setMaxVersionLevel(feature.maxVersion()));
    }
    Await.until(
        "all controllers have registered",
        () -> ask(1, request, UpdateFeaturesResponseData.class).errorCode() == 0);
  }

  ApiVersionsResponseData apiVersions() {
    var request =
        new ApiVersionsRequestData().setClientSoftwareName("test").setClientSoftwareVersion("1");
    return ask(1, request, ApiVersionsResponseData.class);
  }

  List<Integer> nodes() {
    return IntStream.rangeClosed(1, addresses.size()).boxed().toList();
  }

  /** Opens a connection without a login. */
  WireClient connect(int node) {
    try {
      return new WireClient(addresses.get(node - 1));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  WireClient logIn(int node, String user) {
    WireClient client = connect(node);
    byte[] password = Utils.utf8("\0" + user + "\0" + user);
    try {
      client.ask(new SaslHandshakeRequestData().setMechanism("PLAIN"), 1, ApiMessage.class);
      var answer =
          client.ask(
              new SaslAuthenticateRequestData().setAuthBytes(password),
              2,
              SaslAuthenticateResponseData.class);
      assertEquals(0, answer.errorCode(), answer::toString);
      return client;
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Asks as the administrator, in the newest version. */
  <R> R ask(int node, ApiMessage request, Class<R> answer) {
    return ask(node, request, ApiKeys.forId(request.apiKey()).latestVersion(false), answer);
  }

  <R> R ask(int node, ApiMessage request, int version, Class<R> answer) {
    try {
      return connections
          .computeIfAbsent(node, id -> logIn(id, ADMIN))
          .ask(request, version, answer);
    } catch (IOException failure) {
      Utils.closeQuietly(connections.remove(node), "connection");
      throw new UncheckedIOException(
          addresses.get(node - 1) + " did not answer " + request, failure);
    }
  }

  MetadataResponseData metadata(int node) {
    return ask(node, new MetadataRequestData().setTopics(null), MetadataResponseData.class);
  }

  /** All nodes have a replica. Node 1 leads partition 0, the next node partition 1, and so on. */
  List<Integer> replicasOf(int partition) {
    List<Integer> replicas = new ArrayList<>(nodes());
    Collections.rotate(replicas, -partition);
    return replicas;
  }

  /** Leaves an existing topic as it is. */
  void createTopic(String name, int partitions, Map<String, String> settings) {
    var topic =
        new CreatableTopic().setName(name).setNumPartitions(-1).setReplicationFactor((short) -1);
    for (int partition = 0; partition < partitions; partition++) {
      topic
          .assignments()
          .add(
              new CreatableReplicaAssignment()
                  .setPartitionIndex(partition)
                  .setBrokerIds(replicasOf(partition)));
    }
    settings.forEach(
        (key, value) ->
            topic.configs().add(new CreatableTopicConfig().setName(key).setValue(value)));
    var request = new CreateTopicsRequestData().setTimeoutMs(Hang.LIMIT_MS);
    request.topics().add(topic);
    var result = ask(1, request, CreateTopicsResponseData.class).topics().find(name);
    assertTrue(
        result.errorCode() == 0 || result.errorCode() == Errors.TOPIC_ALREADY_EXISTS.code(),
        result::toString);
  }

  void deleteTopics(List<String> names) {
    ask(
        1,
        new DeleteTopicsRequestData().setTopicNames(names).setTimeoutMs(Hang.LIMIT_MS),
        5,
        ApiMessage.class);
  }

  /**
   * Waits until all nodes have acted on all committed metadata. A node shows a change before its
   * logs and coordinators have it, so only a second marker proves that the first was applied.
   */
  void awaitMetadata() {
    passMarker();
    passMarker();
  }

  private void passMarker() {
    String value = Long.toString(++marker);
    var resource =
        new AlterConfigsResource()
            .setResourceType(ConfigResource.Type.TOPIC.id())
            .setResourceName(markerTopic);
    resource.configs().add(new AlterableConfig().setName(MARKER_SETTING).setValue(value));
    var request = new IncrementalAlterConfigsRequestData();
    request.resources().add(resource);
    var answer = ask(1, request, IncrementalAlterConfigsResponseData.class);
    assertEquals(0, answer.responses().get(0).errorCode(), answer::toString);
    for (int node : nodes()) {
      Await.until(
          addresses.get(node - 1) + " has the newest metadata", () -> showsMarker(node, value));
    }
  }

  private boolean showsMarker(int node, String value) {
    var resource =
        new DescribeConfigsResource()
            .setResourceType(ConfigResource.Type.TOPIC.id())
            .setResourceName(markerTopic)
            .setConfigurationKeys(List.of(MARKER_SETTING));
    return ask(
            node,
            new DescribeConfigsRequestData().setResources(List.of(resource)),
            DescribeConfigsResponseData.class)
        .results()
        .get(0)
        .configs()
        .stream()
        .anyMatch(setting -> value.equals(setting.value()));
  }

  @Override
  public void close() {
    deleteTopics(List.of(markerTopic));
    connections.values().forEach(connection -> Utils.closeQuietly(connection, "connection"));
  }
}
