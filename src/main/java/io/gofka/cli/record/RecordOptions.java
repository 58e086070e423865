package io.gofka.cli.record;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.text.Sentences;
import io.gofka.client.Header;
import io.gofka.client.NewRecord;
import io.gofka.client.TopicDescription;
import io.gofka.client.TopicDescription.Partition;
import io.gofka.client.connection.Fault;
import io.gofka.common.TopicPartition;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.input.JsonLines;
import io.gofka.tools.input.RecordInput;
import io.gofka.tools.inspect.TimeText;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Option;

/** The options that apply to every record that is sent. */
final class RecordOptions {
  @Option(
      names = {"-H", "--header"},
      paramLabel = "NAME=VALUE",
      description = "A header for all records. May be repeated.")
  private List<String> headers = List.of();

  @Option(
      names = {"-p", "--partition"},
      paramLabel = "N",
      description = "Send all records to this partition. Default: the key decides.")
  private Integer partition;

  @Option(
      names = "--timestamp",
      paramLabel = "TIME",
      description = "Timestamp of the records, such as 2026-01-01T09:14. Default: now.")
  private String timestamp;

  /** Adds to a record what the options say. */
  RecordInput.Step additions(ClientConnection connection, TopicDescription topic) {
    checkPartition(connection, topic);
    List<Header> added = headers(connection);
    Optional<Instant> time = time(connection);
    return read -> {
      NewRecord record = read.headers(added);
      record = time.isPresent() ? record.timestamp(time.get()) : record;
      return partition == null ? record : record.partition(partition);
    };
  }

  /**
   * Fails if no partition that the records may go to has a leader that answers, and warns of other
   * missing leaders. Asks only leaders that seem to be missing.
   */
  void checkLeaders(ClientConnection connection, Tools tools, TopicDescription topic) {
    List<Partition> chosen =
        topic.partitions().stream()
            .filter(each -> partition == null || partition == each.number())
            .toList();
    Set<Integer> silent =
        connection
            .await(
                tools.silentBrokers(
                    chosen.stream()
                        .flatMap(each -> each.leader().stream().boxed())
                        .distinct()
                        .toList()))
            .keySet();
    List<TopicPartition> suspects =
        chosen.stream()
            .filter(each -> each.leader().isEmpty() || silent.contains(each.leader().getAsInt()))
            .map(each -> new TopicPartition(topic.name(), each.number()))
            .toList();
    if (suspects.isEmpty()) {
      return;
    }
    List<Fault> faults = connection.await(tools.topics().missingLeaders(suspects));
    if (faults.stream().mapToInt(fault -> fault.partitions().size()).sum() == chosen.size()) {
      throw faults.get(0).failure();
    }
    faults.forEach(fault -> connection.note(fault.causing("some records may not be sent")));
    connection.printWarnings();
  }

  private void checkPartition(ClientConnection connection, TopicDescription topic) {
    int partitions = topic.partitions().size();
    if (partition != null && (partition < 0 || partition >= partitions)) {
      throw connection.mistake(Sentences.noPartition(topic.name(), partition, partitions));
    }
  }

  private List<Header> headers(ClientConnection connection) {
    List<Header> added = new ArrayList<>();
    for (String header : headers) {
      int equals = header.indexOf('=');
      if (equals < 1) {
        throw connection.mistake("A header is written NAME=VALUE, not '" + header + "'");
      }
      byte[] value = header.substring(equals + 1).getBytes(StandardCharsets.UTF_8);
      added.add(new Header(header.substring(0, equals), value));
    }
    return added;
  }

  private Optional<Instant> time(ClientConnection connection) {
    if (timestamp == null) {
      return Optional.empty();
    }
    Optional<Instant> time = TimeText.parse(timestamp, ZoneId.systemDefault());
    if (time.isEmpty() || !JsonLines.isTimestamp(time.get())) {
      throw connection.mistake(
          "--timestamp takes a time such as 2026-01-01T09:14; not '" + timestamp + "'");
    }
    return time;
  }
}
