package io.gofka.dashboard.area.transaction;

import io.gofka.coordinator.transaction.MeasureTransactions.Ended;
import io.gofka.coordinator.transaction.MeasureTransactions.Measures;
import io.gofka.coordinator.transaction.TransactionDescription;
import io.gofka.log.message.FindOpenTransactions.Found;
import io.gofka.log.message.FindOpenTransactions.Open;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The section {@code transactions} of a broker's report. Times are milliseconds since 1970.
 *
 * <ul>
 *   <li>{@code partitions: {"topic-0 7": {topic, partition, producer, epoch, first, held, began,
 *       wrote}}}: the oldest open transactions in the partitions that it leads
 *   <li>{@code coordinator}, missing while it loads: {@code {count, open: {id: {state, producer,
 *       epoch, timeout, began, client, count, partitions: ["topic-0"]}}, cutAt, ended: [{id,
 *       outcome, partitions, began, at}]}}. {@code open} has the oldest ones; {@code cutAt} is the
 *       begin of the first one that is left out.
 * </ul>
 */
final class TransactionReport {
  static final String SECTION = "transactions";
  static final int MOST_IN_PARTITIONS = 500;
  static final int MOST_OPEN = 200;
  static final int MOST_PARTITIONS = 100;
  static final int MOST_ENDED = 8;

  private TransactionReport() {}

  static JsonObject section(Optional<Measures> coordinator, List<Found> shards) {
    JsonObject partitions = new JsonObject();
    shards.stream()
        .flatMap(shard -> shard.oldest().stream())
        .sorted(Comparator.comparingLong(Open::beganTimestampMs))
        .limit(MOST_IN_PARTITIONS)
        .forEach(open -> partitions.put(open.partition() + " " + open.producerId(), write(open)));
    JsonObject section = new JsonObject().put("partitions", partitions);
    coordinator.ifPresent(measures -> section.put("coordinator", write(measures)));
    return section;
  }

  private static JsonObject write(Open open) {
    return new JsonObject()
        .put("topic", open.partition().topic())
        .put("partition", open.partition().partition())
        .put("producer", open.producerId())
        .put("epoch", (int) open.epoch())
        .put("first", open.firstOffset())
        .put("held", open.heldBack())
        .put("began", open.beganTimestampMs())
        .put("wrote", open.lastAppendTimestampMs());
  }

  private static JsonObject write(Measures measures) {
    List<TransactionDescription> oldestFirst =
        measures.open().stream()
            .sorted(Comparator.comparingLong(TransactionDescription::startTimestampMs))
            .toList();
    JsonObject open = new JsonObject();
    oldestFirst.stream()
        .limit(MOST_OPEN)
        .forEach(each -> open.put(each.transactionalId(), write(each)));
    JsonArray ended = new JsonArray();
    measures.ended().stream()
        .skip(Math.max(0, measures.ended().size() - MOST_ENDED))
        .forEach(each -> ended.add(write(each)));
    JsonObject written =
        new JsonObject().put("count", oldestFirst.size()).put("open", open).put("ended", ended);
    return oldestFirst.size() > MOST_OPEN
        ? written.put("cutAt", oldestFirst.get(MOST_OPEN).startTimestampMs())
        : written;
  }

  private static JsonObject write(TransactionDescription open) {
    JsonArray partitions = new JsonArray();
    open.partitions().stream()
        .limit(MOST_PARTITIONS)
        .forEach(one -> partitions.add(one.toString()));
    return new JsonObject()
        .put("state", open.state().toString())
        .put("producer", open.producer().producerId())
        .put("epoch", (int) open.producer().epoch())
        .put("timeout", open.timeoutMs())
        .put("began", open.startTimestampMs())
        .put("client", open.client())
        .put("count", open.partitions().size())
        .put("partitions", partitions);
  }

  private static JsonObject write(Ended ended) {
    return new JsonObject()
        .put("id", ended.transactionalId())
        .put("outcome", ended.outcome().name().toLowerCase(Locale.ROOT))
        .put("partitions", ended.numPartitions())
        .put("began", ended.startTimestampMs())
        .put("at", ended.endTimestampMs());
  }
}
