package io.gofka.client.connection;

import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.common.Words;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A part of the cluster that is missing, so that waiting some seconds longer wouldn't help.
 *
 * @param message names the part and the remedy; it begins with no name, and has no full stop
 * @param partitions that can't be asked because of the fault
 */
public record Fault(ErrorCode code, String message, Set<TopicPartition> partitions) {
  private static final int MAX_NAMED = 10;

  public Fault {
    partitions = Set.copyOf(partitions);
  }

  public static Fault noLeader(Collection<PartitionLayout> offline) {
    List<TopicPartition> partitions = offline.stream().map(PartitionLayout::partition).toList();
    List<String> brokers =
        offline.stream()
            .flatMap(each -> each.replicas().stream())
            .distinct()
            .sorted()
            .map(String::valueOf)
            .toList();
    return new Fault(
        ErrorCode.LEADER_NOT_AVAILABLE,
        "%s %s no leader; start %s %s%s"
            .formatted(
                subject(partitions),
                partitions.size() == 1 ? "has" : "have",
                brokers.size() == 1 ? "broker" : "the missing brokers among",
                String.join(", ", brokers),
                brokers.size() == 1 ? "" : ", or ask 'gofka doctor' for the cause"),
        Set.copyOf(partitions));
  }

  /**
   * @param offsets the group's partition of {@code __consumer_offsets}
   */
  public static Fault noCoordinator(String group, PartitionLayout offsets) {
    return new Fault(
        ErrorCode.COORDINATOR_NOT_AVAILABLE,
        "group " + group + " has no coordinator: " + noLeader(List.of(offsets)).message,
        Set.of());
  }

  public static Fault noController() {
    return new Fault(
        ErrorCode.NOT_CONTROLLER,
        "no active controller answers; a majority of the controllers must run",
        Set.of());
  }

  /** The leader answers, but can't read the records, as when a bucket fails. */
  public static Fault unreadable(Collection<TopicPartition> partitions) {
    return new Fault(
        ErrorCode.KAFKA_STORAGE_ERROR,
        "the records of %s can't be read; the leader's log says why, and for a tiered topic so does 'gofka tiered'"
            .formatted(names(partitions)),
        Set.copyOf(partitions));
  }

  /**
   * @param node such as {@code broker 2 at host:9092}
   */
  static Fault silent(String node, String reason) {
    return new Fault(
        ErrorCode.BROKER_NOT_AVAILABLE,
        "%s doesn't answer (%s); check that it runs, and that its address can be reached from here"
            .formatted(node, reason),
        Set.of());
  }

  /** The fault that has caused a failure, as the client or its user gets the failure. */
  public static Optional<Fault> of(Throwable failure) {
    return Failures.original(failure) instanceof ClientException known
        ? known.fault()
        : Optional.empty();
  }

  /** The fault of a broker, with the partitions that it leads. */
  public Fault leading(Collection<TopicPartition> led) {
    return new Fault(code, subject(led) + " can't be reached: " + message, Set.copyOf(led));
  }

  /**
   * @param consequence such as {@code groups may be missing}
   */
  public Fault causing(String consequence) {
    return new Fault(code, consequence + ": " + message, partitions);
  }

  /** The failure of a request that has changed nothing. */
  public ClientException failure() {
    return new ClientException(Kind.UNREACHABLE, this);
  }

  private static String subject(Collection<TopicPartition> partitions) {
    return (partitions.size() == 1 ? "partition " : "partitions ") + names(partitions);
  }

  /** The first partitions, and the number of the others. */
  public static String names(Collection<TopicPartition> partitions) {
    return Words.plainList(partitions.stream().sorted().toList(), MAX_NAMED);
  }
}
