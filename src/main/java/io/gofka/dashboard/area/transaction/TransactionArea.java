package io.gofka.dashboard.area.transaction;

import io.gofka.client.Admin;
import io.gofka.client.OpenTransaction;
import io.gofka.client.OpenTransaction.State;
import io.gofka.dashboard.Area;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.ClientAnswers;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.feed.Query;
import io.gofka.dashboard.feed.ViewType;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/** Open transactions, and ending one. */
public final class TransactionArea implements Area {
  private static final String UNDONE = "The transaction was not aborted.";

  private final DashboardContext context;
  private final OpenTransactions transactions;
  private final ClientAnswers client;

  public TransactionArea(DashboardContext context) {
    this.context = context;
    this.transactions = new OpenTransactions(context.cluster());
    this.client = new ClientAnswers(context.client());
    HangingEvents events = new HangingEvents(context.cluster());
    context.cluster().eachSecond(() -> events.onLook(transactions.look().open()));
  }

  @Override
  public List<ViewType> views() {
    return List.of(
        ViewType.shared(
            "transactions",
            Permission.DESCRIBE_ALL,
            ViewType.SLOW_MS,
            query ->
                new TransactionsView(
                    context.cluster(), transactions, context.lags(), chosen(query))));
  }

  private static Optional<String> chosen(Query query) {
    long producerId = query.number("producer", -1, 0, Long.MAX_VALUE);
    return producerId >= 0
        ? Optional.of(ShownTransaction.keyOfProducer(producerId))
        : query.text("id").map(ShownTransaction::keyOfId);
  }

  @Override
  public List<Call> calls() {
    return List.of(
        new Call(
            "transaction.end",
            "POST",
            "/transactions/end",
            Access.COMMAND,
            Permission.ifGiven(
                "id",
                Permission.on(Operation.WRITE, ResourceType.TRANSACTIONAL_ID, "id"),
                Permission.onCluster(Operation.ALTER)),
            "Aborts an open transaction, named by id or by producer, and fences its producer.",
            List.of(
                Field.optional("id", Field.Type.TEXT, "Its transactional id."),
                Field.optional(
                    "began",
                    Field.Type.WHOLE,
                    "With id: its begin as shown, so that no later transaction is ended."),
                Field.optional(
                    "producer",
                    Field.Type.WHOLE,
                    "The producer id of a transaction that no coordinator knows.")),
            this::end));
  }

  private Future<JsonObject> end(Arguments asked) {
    Optional<String> id = asked.optionalText("id");
    OptionalLong producerId = asked.optionalWhole("producer");
    OptionalLong beganMs = asked.optionalWhole("began");
    if (id.isPresent() == producerId.isPresent()) {
      throw Refused.badRequest("Name the transaction by either id or producer.");
    }
    Predicate<OpenTransaction> meant =
        open ->
            id.isPresent()
                ? isCoordinated(open) && open.transactionalId().equals(id) && began(open, beganMs)
                : !isCoordinated(open) && open.producerId() == producerId.getAsLong();
    return client
        .ask(asked.caller(), UNDONE, gofka -> find(gofka.admin(), meant))
        .compose(
            open ->
                client
                    .carryOut(
                        asked.caller(), UNDONE, gofka -> gofka.admin().planEndTransaction(open))
                    .map(open))
        .map(
            ended ->
                new JsonObject()
                    .put("producer", Long.toString(ended.producerId()))
                    .put("partitions", ended.partitions().size()));
  }

  private static Uni<OpenTransaction> find(Admin admin, Predicate<OpenTransaction> meant) {
    return admin
        .transactions()
        .map(
            all ->
                all.stream()
                    .filter(meant)
                    .findFirst()
                    .orElseThrow(() -> Refused.notFound(UNDONE + " It is not open.")));
  }

  private static boolean isCoordinated(OpenTransaction open) {
    return open.state() != State.ORPHANED && open.state() != State.UNKNOWN;
  }

  private static boolean began(OpenTransaction open, OptionalLong beganMs) {
    return beganMs.isEmpty()
        || open.began().equals(Optional.of(Instant.ofEpochMilli(beganMs.getAsLong())));
  }

  @Override
  public List<ReportSource<?>> sources() {
    return List.of(new TransactionSource(context.bus()));
  }
}
