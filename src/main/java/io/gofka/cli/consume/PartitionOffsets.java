package io.gofka.cli.consume;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.Fault;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.facade.ClientParts;
import io.gofka.client.fetch.OffsetLookup;
import io.gofka.client.fetch.OffsetRanges;
import io.gofka.client.value.Place;
import io.gofka.common.ErrorCode;
import io.gofka.common.ShellCommand;
import io.gofka.common.TopicPartition;
import io.smallrye.mutiny.TimeoutException;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Where a range lies in the partitions that can be read, and why the others can't.
 *
 * @param heldBack the last stable offsets of the partitions whose range goes on behind them
 * @param problems one for each leader that hasn't answered, and one for the offline partitions
 */
record PartitionOffsets(
    OffsetRanges ranges, Map<TopicPartition, Long> heldBack, List<CommandError> problems) {

  /** A partition that is new, or changes its leader, has none for a moment. */
  private static final Duration ELECTION_WAIT = Duration.ofSeconds(1);

  /** Asks each leader on its own, so that one that is silent doesn't take the others with it. */
  record Lookup(ClientConnection connection, Gofka kafka, boolean readCommitted) {
    PartitionOffsets find(List<PartitionLayout> partitions, Place from, Place to) {
      Map<Integer, List<TopicPartition>> byLeader = new TreeMap<>();
      partitions.forEach(
          each ->
              byLeader
                  .computeIfAbsent(each.leaderId(), id -> new ArrayList<>())
                  .add(each.partition()));
      var answers =
          byLeader.entrySet().stream()
              .map(each -> ask(each.getKey(), each.getValue(), from, to))
              .toList();
      var all = without(List.of());
      if (!answers.isEmpty()) {
        Uni.join().all(answers).andFailFast().await().indefinitely().forEach(all::add);
      }
      return all;
    }

    private Uni<PartitionOffsets> ask(
        int leader, List<TopicPartition> partitions, Place from, Place to) {
      Cluster cluster = ClientParts.of(kafka).cluster();
      boolean byTime =
          Stream.of(from, to).anyMatch(it -> it instanceof Place.At || it instanceof Place.Ago);
      return cluster
          .loop()
          .uni(() -> ask(cluster, partitions, from, to))
          .ifNoItem()
          .after(leader < 0 ? ELECTION_WAIT : connection.timeout())
          .fail()
          .onFailure(
              cause ->
                  cause instanceof TimeoutException || cause instanceof GofkaException.Unavailable)
          .recoverWithUni(
              cause ->
                  cluster
                      .loop()
                      .uni(
                          () ->
                              Future.succeededFuture(
                                  without(
                                      List.of(
                                          Fault.of(cause)
                                              .filter(
                                                  fault ->
                                                      fault.code() == ErrorCode.KAFKA_STORAGE_ERROR)
                                              .map(CommandError::of)
                                              .orElseGet(
                                                  () ->
                                                      problem(
                                                          cluster,
                                                          leader,
                                                          partitions,
                                                          byTime)))))));
    }

    /** The end of all records is asked for first, so that a new record doesn't seem held back. */
    private Future<PartitionOffsets> ask(
        Cluster cluster, List<TopicPartition> partitions, Place from, Place to) {
      var connections = cluster.adminConnections();
      var visible =
          new OffsetLookup(cluster, readCommitted, Optional.of(connections)).failingAtFaults();
      var written =
          new OffsetLookup(cluster, false, Optional.of(connections))
              .failingAtFaults()
              .findEnd(partitions, to);
      var ends = written.compose(known -> visible.findEnd(partitions, to));
      return ends.compose(known -> visible.find(partitions, from))
          .map(
              starts -> {
                Map<TopicPartition, Long> heldBack = new TreeMap<>(ends.result());
                heldBack
                    .entrySet()
                    .removeIf(end -> end.getValue() >= written.result().get(end.getKey()));
                return new PartitionOffsets(
                    new OffsetRanges(starts, ends.result()), heldBack, List.of());
              })
          .eventually(connections::close);
    }

    private static CommandError problem(
        Cluster cluster, int leader, List<TopicPartition> partitions, boolean byTime) {
      if (leader < 0) {
        return new CommandError(
            ErrorCode.LEADER_NOT_AVAILABLE.toString(),
            "Offline and not read: %s. Start a broker with a replica; %s names them."
                .formatted(
                    names(partitions),
                    ShellCommand.of("gofka topics %s", partitions.get(0).topic()).inQuotes()));
      }
      String address = cluster.knownAddress(leader).map(known -> " at " + known).orElse("");
      String bucket = " A search by time in a tiered topic needs the bucket: see 'gofka tiered'.";
      return new CommandError(
          "TIMED_OUT",
          ("No answer in time from broker %s%s, so not read: %s. Check that it runs, and that its"
                  + " advertised address can be reached from here.%s")
              .formatted(leader, address, names(partitions), byTime ? bucket : ""));
    }
  }

  private static PartitionOffsets without(List<CommandError> problems) {
    return new PartitionOffsets(
        new OffsetRanges(new TreeMap<>(), new TreeMap<>()),
        new TreeMap<>(),
        new ArrayList<>(problems));
  }

  private void add(PartitionOffsets other) {
    ranges.starts().putAll(other.ranges.starts());
    ranges.ends().putAll(other.ranges.ends());
    heldBack.putAll(other.heldBack);
    problems.addAll(other.problems);
  }

  /** All problems as one error. */
  Optional<CommandError> error() {
    List<String> all = problems.stream().map(CommandError::message).toList();
    return problems.stream().findFirst().map(first -> new CommandError(first.code(), all));
  }

  static String names(Collection<TopicPartition> partitions) {
    return Fault.names(partitions);
  }
}
