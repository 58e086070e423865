package io.gofka.dashboard.area.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.transaction.MeasureTransactions.Measures;
import io.gofka.coordinator.transaction.MeasureTransactions.Totals;
import io.gofka.coordinator.transaction.TransactionDescription;
import io.gofka.coordinator.transaction.TransactionState;
import io.gofka.dashboard.area.group.GroupLags;
import io.gofka.dashboard.area.group.GroupWorld;
import io.gofka.dashboard.cluster.ClusterEvent;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.report.ReportedTransactions;
import io.gofka.log.message.FindOpenTransactions.Found;
import io.gofka.log.message.FindOpenTransactions.Open;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.TopicImage;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TransactionsViewTest {
  private static final TopicPartition A = new TopicPartition("orders", 0);
  private static final TopicPartition B = new TopicPartition("orders", 1);

  private final GroupWorld world =
      new GroupWorld().topic("orders", 2).topic(TopicImage.TRANSACTION_STATE, 1);
  private final OpenTransactions transactions = new OpenTransactions(world.cluster);
  private final TransactionsView view =
      new TransactionsView(
          world.cluster, transactions, new GroupLags(world.cluster), Optional.empty());

  private static TransactionDescription known(
      long producerId, TransactionState state, long ageMs, TopicPartition... partitions) {
    var producer = new ProducerIdAndEpoch(producerId, (short) 0);
    long beganMs = GroupWorld.START_MS - ageMs;
    return new TransactionDescription(
        "app-" + producerId, state, producer, 900_000, beganMs, beganMs, List.of(partitions), "");
  }

  private static Open written(long producerId, TopicPartition partition, long ageMs) {
    long beganMs = GroupWorld.START_MS - ageMs;
    return new Open(partition, producerId, (short) 0, 40, 60, beganMs, beganMs);
  }

  private void report(List<TransactionDescription> known, Open... written) {
    report(Optional.of(new Measures(0, known, List.of(), new Totals(0, 0, 0, 0))), written);
  }

  private void report(Optional<Measures> coordinator, Open... written) {
    ReportedTransactions section =
        TransactionReport.section(coordinator, List.of(new Found(List.of(written), 0, 0)));
    world.section("transactions", new JsonObject(RecordJson.of(section).encode()));
  }

  /** Key, state and held back records of each row. */
  private List<String> rows() {
    JsonObject shown = view.show();
    return shown.getJsonArray("order").stream()
        .map(
            key -> {
              JsonObject row = shown.getJsonObject("rows").getJsonObject((String) key);
              String hanging = row.getBoolean("hanging") ? " hanging " : " ";
              return key + hanging + row.getString("state") + " " + row.getLong("held");
            })
        .toList();
  }

  private List<String> rowsWhenConfirmed() {
    view.show();
    world.pass(OpenTransactions.CONFIRM_MS);
    return rows();
  }

  @Test
  void transactionInAMirroredTopicIsTheSourcesAndNotOrphaned() {
    world.cluster.image = Images.mirrored(world.cluster.image, "orders", topic -> topic);
    report(List.of(), written(1, A, 61_000));
    assertEquals(List.of(), rowsWhenConfirmed());
  }

  @Test
  void hangingTransactionComesFirstWithTheGroupsBeforeIt() {
    world.log("orders", 0, 0, 100).commit("billing", "orders", 0, 40).members("billing", 1);
    world.commit("nightly", "orders", 0, 3).commit("audit", "orders", 0, 41);
    report(
        List.of(
            known(1, TransactionState.ONGOING, 10), known(2, TransactionState.ONGOING, 61_000, A)),
        written(2, A, 61_000));
    assertEquals(List.of("id:app-2 hanging ongoing 60", "id:app-1 ongoing 0"), rows());
    assertEquals(
        Map.of("billing", "waits", "nightly", "idle", "audit", "passed"),
        view.show()
            .getJsonObject("details")
            .getJsonObject("id:app-2")
            .getJsonObject("groups")
            .getMap());
  }

  @Test
  void transactionIsOrphanedOnlyWhenSeveralReportsSaySo() {
    report(List.of(known(1, TransactionState.ONGOING, 10, A)), written(1, B, 5_000));
    assertEquals(List.of("id:app-1 ongoing 0"), rows());
    assertEquals(
        List.of("producer:1 hanging orphaned 60", "id:app-1 ongoing 0"), rowsWhenConfirmed());
  }

  @Test
  void transactionThatIsEndingOwnsAllItsPartitions() {
    report(List.of(known(1, TransactionState.PREPARE_COMMIT, 10, A)), written(1, B, 10));
    assertEquals(List.of("id:app-1 committing 60"), rowsWhenConfirmed());
  }

  @Test
  void nothingIsOrphanedWhileACoordinatorDoesNotReport() {
    report(Optional.empty(), written(1, A, 5_000));
    assertEquals(List.of("producer:1 unknown 60"), rowsWhenConfirmed());
  }

  @Test
  void brokerOfTheReleaseBeforeHasNoSection() {
    assertEquals(List.of(), rowsWhenConfirmed());
    assertEquals(true, view.show().getBoolean("known"));
  }

  @Test
  void transactionThatWasLeftOutOfAReportIsNotOrphaned() {
    int many = TransactionReport.MOST_OPEN + 1;
    report(
        IntStream.rangeClosed(1, many)
            .mapToObj(i -> known(i, TransactionState.ONGOING, 1_000 - i, A))
            .toList(),
        written(many, A, 1_000 - many));
    assertEquals("id:app-1 ongoing 0", rowsWhenConfirmed().get(0));
    assertEquals(many, view.show().getInteger("open"));
  }

  @Test
  void hangingTransactionIsOneEventHoweverManyNodesLook() {
    report(List.of(known(1, TransactionState.ONGOING, 59_000, A)));
    HangingEvents here = new HangingEvents(world.cluster);
    here.onLook(transactions.look().open());
    assertEquals(List.of(), world.cluster.events);
    world.pass(2_000);
    for (HangingEvents node : List.of(here, here, new HangingEvents(world.cluster))) {
      node.onLook(transactions.look().open());
    }
    assertEquals(
        List.of("app-1 keeps a transaction open for more than a minute."),
        world.cluster.events.stream().map(ClusterEvent::text).toList());
  }
}
