package io.gofka.dashboard.area.transaction;

import io.gofka.dashboard.area.group.GroupLag;
import io.gofka.dashboard.area.group.GroupLag.PartitionLag;
import io.gofka.dashboard.area.group.GroupLags;
import io.gofka.dashboard.area.transaction.OpenTransactions.Picture;
import io.gofka.dashboard.area.transaction.ShownTransaction.Coordinated;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.feed.View;
import io.gofka.dashboard.report.ReportedTransactions.Part;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The open transactions, the worst first, and those that have just ended.
 *
 * <p>{@code {known, open, hanging, checking, silent: [broker], order: [key], rows: {key: {name, id,
 * producer, epoch, state, hanging, began, wrote, timeout, client, partitions, held}}, details:
 * {key: {parts: [{topic, partition, first, held, began}], groups: {name: waits|idle|passed}}},
 * ended: [{id, outcome, partitions, began, at}]}}. The first transaction and the chosen one have
 * details. {@code checking}: a partition has a transaction that no coordinator has reported so far.
 */
final class TransactionsView implements View {
  private static final int MOST_ROWS = 50;
  private static final int MOST_PARTS = 60;
  private static final int MOST_GROUPS = 20;

  /** A broker that has not reported by then is no longer waited for. */
  private static final long PATIENCE_MS = 1_200;

  private final Cluster cluster;
  private final OpenTransactions transactions;
  private final GroupLags lags;
  private final Optional<String> chosenKey;
  private final long openedMs;

  TransactionsView(
      Cluster cluster, OpenTransactions transactions, GroupLags lags, Optional<String> chosenKey) {
    this.cluster = cluster;
    this.transactions = transactions;
    this.lags = lags;
    this.chosenKey = chosenKey;
    this.openedMs = cluster.nowMs();
  }

  @Override
  public JsonObject show() {
    long nowMs = cluster.nowMs();
    Picture picture = transactions.look();
    JsonArray order = new JsonArray();
    JsonObject rows = new JsonObject();
    JsonObject details = new JsonObject();
    for (ShownTransaction open : picture.open()) {
      boolean chosen = chosenKey.filter(open.key()::equals).isPresent();
      if (chosen || order.isEmpty()) {
        details.put(open.key(), details(open));
      }
      if (chosen || order.size() < MOST_ROWS) {
        order.add(open.key());
        rows.put(open.key(), row(open, nowMs));
      }
    }
    return new JsonObject()
        .put("known", picture.silent().isEmpty() || nowMs > openedMs + PATIENCE_MS)
        .put("open", picture.count())
        .put("hanging", picture.open().stream().filter(each -> each.isHanging(nowMs)).count())
        .put("checking", picture.unconfirmed())
        .put("silent", new JsonArray(picture.silent()))
        .put("order", order)
        .put("rows", rows)
        .put("details", details)
        .put("ended", RecordJson.list(picture.ended()));
  }

  private static JsonObject row(ShownTransaction open, long nowMs) {
    JsonObject row =
        new JsonObject()
            .put("name", open.name())
            .put("producer", Long.toString(open.producerId()))
            .put("epoch", open.epoch())
            .put("state", open.state().name().toLowerCase(Locale.ROOT))
            .put("hanging", open.isHanging(nowMs))
            .put("began", open.beganMs())
            .put(
                "partitions",
                open.coordinated().map(Coordinated::numPartitions).orElse(open.parts().size()))
            .put("held", open.heldBack());
    open.parts().stream().mapToLong(Part::wroteMs).max().ifPresent(at -> row.put("wrote", at));
    open.coordinated()
        .ifPresent(
            known ->
                row.put("id", known.transactionalId())
                    .put("timeout", known.timeoutMs())
                    .put("client", known.client()));
    return row;
  }

  private JsonObject details(ShownTransaction open) {
    List<Part> shown = open.parts().stream().limit(MOST_PARTS).toList();
    JsonArray parts = new JsonArray();
    for (Part part : shown) {
      parts.add(
          new JsonObject()
              .put("topic", part.topic())
              .put("partition", part.partition())
              .put("first", Long.toString(part.firstOffset()))
              .put("held", part.heldBack())
              .put("began", part.beganMs()));
    }
    JsonObject groups = new JsonObject();
    for (GroupLag group : lags.all()) {
      if (groups.size() < MOST_GROUPS) {
        standing(group, shown).ifPresent(word -> groups.put(group.group(), word));
      }
    }
    return new JsonObject().put("parts", parts).put("groups", groups);
  }

  /**
   * Brokers don't know a group's isolation level. But one that has committed an offset behind the
   * first record of an open transaction does not wait for it.
   */
  private static Optional<String> standing(GroupLag group, List<Part> parts) {
    boolean reads = false;
    for (Part part : parts) {
      PartitionLag position = group.partitions().get(part.topicPartition());
      if (position != null && position.offset() > part.firstOffset()) {
        return Optional.of("passed");
      }
      reads |= position != null;
    }
    return reads ? Optional.of(group.members() > 0 ? "waits" : "idle") : Optional.empty();
  }
}
