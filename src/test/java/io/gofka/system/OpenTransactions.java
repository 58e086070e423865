package io.gofka.system;

import static io.gofka.system.KafkaClients.get;

import io.gofka.system.process.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.TopicPartition;

/** Looks for transactions that have not ended, at the coordinators and in all partitions. */
public final class OpenTransactions {
  private static final Set<TransactionState> ENDED =
      Set.of(
          TransactionState.EMPTY,
          TransactionState.COMPLETE_COMMIT,
          TransactionState.COMPLETE_ABORT);

  private OpenTransactions() {}

  public static void awaitNone(Admin admin) {
    var open = new AtomicReference<List<String>>();
    Await.until(
        () -> "no transaction is open: " + open,
        () -> {
          open.set(find(admin));
          return open.get().isEmpty();
        });
  }

  private static List<String> find(Admin admin) throws Exception {
    var open = new ArrayList<String>();
    for (var transaction : get(admin.listTransactions().all())) {
      if (!ENDED.contains(transaction.state())) {
        open.add(transaction.toString());
      }
    }
    get(admin.describeProducers(allPartitions(admin)).all())
        .forEach(
            (partition, state) ->
                state.activeProducers().stream()
                    .filter(producer -> producer.currentTransactionStartOffset().isPresent())
                    .forEach(producer -> open.add(partition + ": " + producer)));
    return open;
  }

  private static List<TopicPartition> allPartitions(Admin admin) throws Exception {
    Set<String> names = get(admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
    return get(admin.describeTopics(names).allTopicNames()).values().stream()
        .flatMap(
            topic -> TopicReader.partitionsOf(topic.name(), topic.partitions().size()).stream())
        .toList();
  }
}
