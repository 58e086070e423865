package io.gofka.cli.consume;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.text.Sentences;
import io.gofka.cli.topic.TopicLookup;
import io.gofka.client.Codec;
import io.gofka.client.ConsumerBuilder;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.KafkaRecord;
import io.gofka.client.Topic;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.facade.ClientParts;
import io.gofka.common.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options that say which topics and partitions {@code consume} reads. */
final class TopicChoice {
  @Parameters(paramLabel = "TOPIC", arity = "0..*", description = "The topics to read.")
  private List<String> names = List.of();

  @Option(
      names = {"--pattern", "--include"},
      paramLabel = "REGEX",
      description = "Read the topics whose whole name matches, such as 'orders-.*'.")
  private String pattern;

  @Option(
      names = {"-p", "--partition"},
      paramLabel = "N",
      split = ",",
      description = "Only these partitions.")
  private List<Integer> partitions = List.of();

  boolean hasAllPartitions() {
    return partitions.isEmpty();
  }

  void check(ClientConnection connection) {
    if (names.isEmpty() == (pattern == null)) {
      throw connection.mistake(
          names.isEmpty()
              ? "Missing required parameter: 'TOPIC'"
              : "Name topics or give --pattern, not both");
    }
    for (String name : names) {
      if (name.contains("%") || name.contains("*")) {
        throw connection.mistake(
            "'%s' is no topic; write %s before it"
                .formatted(name, name.contains("%") ? "--format" : "--pattern"));
      }
      connection.checked(() -> Topic.ofStrings(name));
    }
    try {
      regex();
    } catch (PatternSyntaxException wrong) {
      throw connection.mistake(
          "--pattern takes a regular expression such as 'orders-.*'; '%s' is invalid: %s"
              .formatted(pattern, wrong.getDescription()));
    }
  }

  private Pattern regex() {
    return Pattern.compile(
        Optional.ofNullable(pattern)
            .orElseGet(() -> names.stream().map(Pattern::quote).collect(Collectors.joining("|"))));
  }

  /** The chosen partitions with their leaders, as they are now. */
  List<PartitionLayout> find(ClientConnection connection, Gofka kafka) {
    List<TopicLayout> topics =
        pattern == null
            ? names.stream().distinct().map(name -> named(connection, kafka, name)).toList()
            : matching(connection, kafka);
    for (TopicLayout topic : topics) {
      for (int partition : partitions) {
        if (partition < 0 || partition >= topic.partitions().size()) {
          throw connection.mistake(
              Sentences.noPartition(topic.name(), partition, topic.partitions().size()));
        }
      }
    }
    return topics.stream()
        .flatMap(topic -> topic.partitions().stream())
        .filter(each -> partitions.isEmpty() || partitions.contains(each.partition().partition()))
        .toList();
  }

  private static TopicLayout named(ClientConnection connection, Gofka kafka, String name) {
    Cluster cluster = ClientParts.of(kafka).cluster();
    try {
      return connection.await(cluster.loop().uni(() -> cluster.refreshNow(name)));
    } catch (GofkaException.Refused refused) {
      TopicLookup.find(connection, kafka, name); // Fails with the name that was probably meant.
      throw refused;
    }
  }

  private List<TopicLayout> matching(ClientConnection connection, Gofka kafka) {
    Cluster cluster = ClientParts.of(kafka).cluster();
    Pattern regex = regex();
    List<TopicLayout> topics =
        connection.await(cluster.loop().uni(cluster::allTopics)).values().stream()
            .filter(topic -> !topic.internal() && regex.matcher(topic.name()).matches())
            .toList();
    if (topics.isEmpty()) {
      throw new GofkaException.Refused(
          "The pattern '" + pattern + "' matches no topic's whole name; 'gofka topics' lists all",
          ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.toString());
    }
    return topics;
  }

  ConsumerBuilder<KafkaRecord<byte[], byte[]>> consumer(Gofka kafka) {
    if (names.size() > 1 && names.stream().anyMatch(name -> name.startsWith("__"))) {
      throw new IllegalArgumentException(
          "With --group or --queue, an internal topic can't be read together with other topics");
    }
    return names.size() == 1
        ? kafka.consume(Topic.of(names.get(0), Codec.bytes(), Codec.bytes()))
        : kafka.consume(regex(), Codec.bytes(), Codec.bytes());
  }
}
