package io.gofka.dashboard.proxy;

import io.gofka.client.SentRecord;
import io.gofka.dashboard.admission.Claim;
import io.gofka.dashboard.proxy.ProxyBody.Entry;
import io.vertx.core.Future;
import io.vertx.core.Timer;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Sends the records of a valid body in parts. A part is read when the part before it has its
 * outcomes, so only a part is in memory as records. Confined to the loop of the HTTP server.
 */
final class ProxySending {
  static final int RECORDS_OF_PART = 10_000;
  private static final int BYTES_OF_PART = 2 << 20;

  private final Vertx vertx;
  private final ProxyBody body;
  private final Function<Entry, Future<SentRecord>> sender;
  private final ProxyOutcomes outcomes;
  private List<Future<SentRecord>> unconfirmed = List.of();
  private boolean isLate;

  ProxySending(
      Vertx vertx, ProxyBody body, int records, Function<Entry, Future<SentRecord>> sender) {
    this.vertx = vertx;
    this.body = body;
    this.sender = sender;
    this.outcomes = new ProxyOutcomes(records);
  }

  /**
   * Completes when each record has its outcome, or else at the limit. No part is begun after that.
   *
   * @param claim is released when the cluster has confirmed or refused each record that was sent
   */
  Future<ProxyOutcomes> run(Timer limit, Claim claim) {
    Future<Void> sent = sendRest();
    sent.onComplete(
        over -> {
          limit.cancel();
          claim.release();
        });
    return limit
        .otherwiseEmpty()
        .compose(
            over -> {
              isLate = true;
              takeOutcomes();
              outcomes.giveUp();
              return sent.failed()
                  ? Future.failedFuture(sent.cause())
                  : Future.succeededFuture(outcomes);
            });
  }

  private Future<Void> sendRest() {
    int most = Math.min(RECORDS_OF_PART, outcomes.missing());
    return most == 0
        ? Future.succeededFuture()
        : vertx.executeBlocking(() -> read(most), false).compose(this::send);
  }

  private List<Entry> read(int most) {
    List<Entry> part = new ArrayList<>();
    for (long bytes = 0; part.size() < most && bytes < BYTES_OF_PART; ) {
      Entry entry = body.next().orElseThrow();
      part.add(entry);
      bytes += entry.bytes();
    }
    return part;
  }

  private Future<Void> send(List<Entry> part) {
    if (isLate) {
      return Future.succeededFuture();
    }
    unconfirmed = part.stream().map(sender).toList();
    return Future.join(unconfirmed)
        .transform(
            over -> {
              takeOutcomes();
              return sendRest();
            });
  }

  private void takeOutcomes() {
    unconfirmed.forEach(outcomes::add);
    unconfirmed = List.of();
  }
}
