package io.gofka.cli.consume;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.admin.HoldingTransaction;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.value.Place;
import io.gofka.common.TopicPartition;
import io.gofka.tools.lag.LagAdmin;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.TimeoutException;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import picocli.CommandLine.ParameterException;

/** Says why records don't come: an open transaction, an offline partition, a silent leader. */
final class ReadWatch {
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  /** The name of a transaction isn't worth a long wait. */
  private static final Duration NAME_TIMEOUT = Duration.ofSeconds(3);

  private final PartitionOffsets.Lookup lookup;
  private final ClientConnection connection;
  private final Gofka kafka;
  private final TopicChoice topics;
  private PartitionOffsets before;
  private Map<TopicPartition, Long> toldHeldBack = Map.of();

  ReadWatch(PartitionOffsets.Lookup lookup, TopicChoice topics, PartitionOffsets first) {
    this.lookup = lookup;
    this.connection = lookup.connection();
    this.kafka = lookup.kafka();
    this.topics = topics;
    this.before = first;
  }

  /** Looks again and again, on a thread that may wait; each item is the partitions at that time. */
  Multi<List<PartitionLayout>> looks() {
    before.problems().forEach(problem -> connection.err().println(problem.message()));
    return Multi.createBy()
        .repeating()
        .uni(
            () ->
                Uni.createFrom()
                    .voidItem()
                    .onItem()
                    .delayIt()
                    .by(INTERVAL)
                    .emitOn(Infrastructure.getDefaultWorkerPool())
                    .map(due -> look(partition -> true)))
        .indefinitely();
  }

  /** After a range has been read. */
  synchronized void tellWhatIsHeldBack() {
    if (!before.heldBack().isEmpty()) {
      look(each -> before.heldBack().containsKey(each.partition()));
    }
  }

  private synchronized List<PartitionLayout> look(Predicate<PartitionLayout> wanted) {
    try {
      List<PartitionLayout> partitions =
          topics.find(connection, kafka).stream().filter(wanted).toList();
      var latest = new Place.Latest();
      PartitionOffsets now = lookup.find(partitions, latest, latest);
      List<CommandError> news = new ArrayList<>(now.problems());
      news.removeAll(before.problems());
      news.forEach(problem -> connection.err().println(problem.message()));
      tellHeldBack(now);
      before = now;
      return partitions;
    } catch (GofkaException | TimeoutException | ParameterException failure) {
      return List.of(); // What matters also fails the reading itself.
    }
  }

  /** A transaction that has ended between two looks isn't worth a word. */
  private void tellHeldBack(PartitionOffsets now) {
    Map<TopicPartition, Long> stuck = new HashMap<>(now.heldBack());
    stuck.entrySet().retainAll(before.heldBack().entrySet());
    if (!toldHeldBack.entrySet().containsAll(stuck.entrySet())) {
      connection
          .err()
          .println(
              ("Records of %s are held back by %s. See 'gofka transactions', or read uncommitted"
                      + " records with --isolation-level read_uncommitted.")
                  .formatted(PartitionOffsets.names(stuck.keySet()), holders(stuck)));
    }
    toldHeldBack = stuck;
  }

  private String holders(Map<TopicPartition, Long> lastStableOffsets) {
    try {
      var named = new LagAdmin(kafka).holdingTransactions(lastStableOffsets);
      return HoldingTransaction.inWords(named.await().atMost(NAME_TIMEOUT).values());
    } catch (GofkaException | TimeoutException notTold) {
      return HoldingTransaction.inWords(List.of());
    }
  }
}
